package server

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// signing is a fixture that checks signatures, and a signer that it knows.
func signing(t *testing.T, cfg Config) (*fixture, auth.Signer) {
	t.Helper()
	f := newFixture(t, cfg)
	err := f.db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKIAEXAMPLE", Secret: "secret", Account: account, User: "root"})
	})
	require.NoError(t, err)
	f.Server.auth = Signed(&auth.Verifier{Lookup: auth.FromStore(f.db)})
	return f, auth.Signer{AccessKey: "AKIAEXAMPLE", Secret: "secret", Region: "eu-central-1", Service: "ec2"}
}

// begin sends a request's headers, which announce a body of size bytes, and the given part of the body.
func begin(t *testing.T, to string, head http.Header, size int, body []byte) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", to)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	var b bytes.Buffer
	fmt.Fprintf(&b, "POST / HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n", to, size)
	_ = head.Write(&b)
	b.WriteString("\r\n")
	if _, err := c.Write(b.Bytes()); err != nil {
		t.Fatal(err)
	}
	_, _ = c.Write(body) // the server may have refused it by now
	return c
}

// An error in the headers is reported even if the body never arrives.
func TestHeadIsCheckedFirst(t *testing.T) {
	f, key := signing(t, Config{})
	l := listenLocal(t)
	serving(t, f.Server, l)
	old := httptest.NewRequest(http.MethodPost, "http://"+l.Addr().String(), nil)
	require.NoError(t, key.Sign(old, nil, time.Now().Add(-time.Hour)))
	for want, head := range map[string]http.Header{"MissingAuthenticationToken": {}, "RequestExpired": old.Header} {
		c := begin(t, l.Addr().String(), head, 1<<20, nil)
		resp, err := http.ReadResponse(bufio.NewReader(c), nil)
		require.NoError(t, err)
		if text, _ := io.ReadAll(resp.Body); !strings.Contains(string(text), want) {
			t.Errorf("%s, want %s: %s", resp.Status, want, text)
		}
	}
}

// Requests with an unknown key, each one byte short of complete, hold no more memory than the limit for one address. A
// user at the same address is served normally.
func TestFloodBesideAUser(t *testing.T) {
	const size, flood = 64 << 10, 20
	f, key := signing(t, Config{MaxBody: size})
	l := listenLocal(t)
	serving(t, f.Server, l)
	to := l.Addr().String()
	nobody := key
	nobody.AccessKey = "AKIANOBODY"
	head := httptest.NewRequest(http.MethodPost, "http://"+to, nil)
	require.NoError(t, nobody.Sign(head, nil, time.Now()))
	refused := make(chan struct{}, flood)
	for range flood {
		c := begin(t, to, head.Header, size, make([]byte, size-1))
		go func() {
			_, _ = c.Read(make([]byte, 1)) // an answer, or the end of the connection
			refused <- struct{}{}
		}()
	}
	testkit.Wait(t, 20*time.Second, "those over the bound to be refused", func() bool { return len(refused) >= flood-strangerBodies-1 })
	f.bodies.mu.Lock()
	if held := f.bodies.used["strangers"]; held == 0 || held > strangerBodies*size {
		t.Errorf("strangers hold %d bytes", held)
	}
	f.bodies.mu.Unlock()
	for _, length := range []int64{0, -1} { // announced, and chunked
		const body = "Action=DescribeKeyPairs&Version=2016-11-15"
		r, err := http.NewRequest(http.MethodPost, "http://"+to, strings.NewReader(body))
		require.NoError(t, err)
		if length < 0 {
			r.ContentLength = length
		}
		require.NoError(t, key.Sign(r, []byte(body), time.Now()))
		resp, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		_ = resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			t.Errorf("the user beside the flood got %s", resp.Status)
		}
	}
}

// slowReader is a client that does not read its response.
type slowReader struct {
	*httptest.ResponseRecorder
	taken, resume chan struct{}
}

func (s slowReader) Write(b []byte) (int, error) {
	s.taken <- struct{}{}
	<-s.resume
	return len(b), nil
}

// An account that does not read its responses blocks only itself.
func TestSlowReadersKeepNobodyOut(t *testing.T) {
	f := newFixture(t, Config{MaxInFlight: 2})
	slow := slowReader{httptest.NewRecorder(), make(chan struct{}), make(chan struct{})}
	defer close(slow.resume)
	for range 2 {
		r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader("Action=DescribeKeyPairs"))
		r.Header.Set("Authorization", account+" eu-central-1 ec2")
		go f.ServeHTTP(slowReader{httptest.NewRecorder(), slow.taken, slow.resume}, r)
		<-slow.taken
	}
	if a := f.as("210987654321 eu-central-1 ec2", "Action=DescribeKeyPairs"); a.status != http.StatusOK {
		t.Errorf("another account got %d %s", a.status, a.code)
	}
	if a := f.post("Action=DescribeKeyPairs"); a.status != http.StatusServiceUnavailable {
		t.Errorf("the account with two unread answers got %d", a.status)
	}
}

// All connections of a guest have the same origin. Guests with the same address in two VPCs have different origins.
func TestOrigin(t *testing.T) {
	for remote, want := range map[string]string{
		"192.88.99.1:1000": "192.88.99.1", "[::ffff:192.88.99.1]:1000": "192.88.99.1", "[2001:db8:1:2:3::4]:1": "2001:db8:1:2::/64", "[fe80::1%eth0]:1": "fe80::/64",
		"10.0.0.5%vpc-1:1000": "10.0.0.5%vpc-1", "10.0.0.5%vpc-2:1001": "10.0.0.5%vpc-2", "@": "@",
	} {
		if got := origin(remote); got != want {
			t.Errorf("%s is from %s, want %s", remote, got, want)
		}
	}
}
