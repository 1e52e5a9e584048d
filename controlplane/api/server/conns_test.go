package server

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// from dials as a client at an address of the loopback network.
func from(t *testing.T, address, to string) net.Conn {
	t.Helper()
	d := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(address)}}
	c, err := d.Dial("tcp", to)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// A client opens five times the connection limit. Its connections are silent, send unsigned requests, or leave a
// request unfinished. Users at another address and at the same address are not affected.
func TestConnectionsBesideAUser(t *testing.T) {
	const places = 40
	f, key := signing(t, Config{MaxConns: places})
	l := listenLocal(t)
	serving(t, f.Server, l)
	to := l.Addr().String()
	ask := func(c *http.Client) error {
		const body = "Action=DescribeKeyPairs&Version=2016-11-15"
		r, err := http.NewRequest(http.MethodPost, "http://"+to, strings.NewReader(body))
		if err != nil {
			return err
		}
		if err := key.Sign(r, []byte(body), time.Now()); err != nil {
			return err
		}
		resp, err := c.Do(r)
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		if answer, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK {
			return fmt.Errorf("%s %s %w", resp.Status, answer, err)
		}
		return nil
	}
	user := func(address string) *http.Client {
		d := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(address)}}
		c := &http.Client{Transport: &http.Transport{DialContext: d.DialContext}}
		t.Cleanup(c.CloseIdleConnections)
		return c
	}
	const flooding = "127.0.0.2"
	elsewhere, beside := user("127.0.0.3"), user(flooding)
	for n := range 5 * places {
		c := from(t, flooding, to)
		_, _ = io.WriteString(c, []string{
			"", "GET /?Action=DescribeKeyPairs HTTP/1.1\r\nHost: mica\r\n\r\n", "POST / HTTP/1.1\r\nHost: mica\r\nContent-Le",
		}[n%3])
		if n%10 != 0 {
			continue
		}
		// A new connection queues behind the flood, so its answer also shows that the server has accepted all of it.
		// Otherwise the flood can arrive in one burst, which rightly evicts the idle connection from the same address.
		newcomer := user("127.0.0.4")
		if err := ask(newcomer); err != nil {
			t.Fatalf("a new connection after %d of another client: %v", n+1, err)
		}
		newcomer.CloseIdleConnections()
		if err := ask(elsewhere); err != nil {
			t.Fatalf("with %d connections of another client: %v", n+1, err)
		}
		if err := ask(beside); err != nil {
			t.Fatalf("with %d connections from the same address: %v", n+1, err)
		}
	}
}

// fakeConn is a connection that records when it is closed.
type fakeConn struct {
	net.Conn
	name, address string
	closed        *[]string
}

func (c *fakeConn) RemoteAddr() net.Addr { return address(c.address) }
func (c *fakeConn) Close() error         { *c.closed = append(*c.closed, c.name); return nil }

type address string

func (address) Network() string  { return "tcp" }
func (a address) String() string { return string(a) }

func TestWhoGivesUpAPlace(t *testing.T) {
	const a, b, network = "192.88.99.1:1", "192.88.99.2:1", "[2001:db8::1]:1"
	s := &conns{places: 4}
	var closed []string
	for _, step := range []struct {
		reason, name, address string
		busy                  bool // it sends a request at once
		closes                string
	}{
		{"there is room", "a1", a, true, ""},
		{"there is room", "a2", a, false, ""},
		{"there is room", "a3", a, false, ""},
		{"there is room", "b1", b, true, ""},
		{"a has most, and a2 has waited longest", "n1", network, true, "a2"},
		{"a has most, and a3 waits", "b2", b, true, "a3"},
		{"b has most, and nothing of it waits: its newest request", "n2", "[2001:db8::2]:1", true, "b2"},
		{"the network of 64 bits has most itself, and nothing waits", "n3", "[2001:db8::3]:1", false, "n3"},
	} {
		c := &fakeConn{name: step.name, address: step.address, closed: &closed}
		closed = nil
		s.changed(c, http.StateNew)
		if step.busy {
			s.changed(c, http.StateActive)
		}
		if got := strings.Join(closed, " "); got != step.closes {
			t.Errorf("%s comes, and %s: closed %q, want %q", step.name, step.reason, got, step.closes)
		}
	}
	for c := range s.all {
		s.changed(c, http.StateClosed)
	}
	if len(s.all)+len(s.from) != 0 {
		t.Errorf("%d connections of %d addresses are left", len(s.all), len(s.from))
	}
}
