package server

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func listenLocal(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	return l
}

// serving runs Serve until the test ends or stop is called. stop returns Serve's error.
func serving(t *testing.T, s *Server, listeners ...net.Listener) (stop func() error) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Serve(ctx, listeners...) }()
	var err error
	var done bool
	stop = func() error {
		cancel()
		if !done {
			err, done = <-ended, true
		}
		return err
	}
	t.Cleanup(func() { _ = stop() })
	return stop
}

func TestServeHTTPS(t *testing.T) {
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	cert, err := ca.Server("127.0.0.1")
	require.NoError(t, err)
	f := newFixture(t, Config{})
	plain, secure := listenLocal(t), listenLocal(t)
	stop := serving(t, f.Server, plain, TLS(secure, cert.GetCertificate))
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: ca.Pool()}, ForceAttemptHTTP2: true}}
	defer client.CloseIdleConnections()
	for url, proto := range map[string]string{"http://" + plain.Addr().String(): "HTTP/1.1", "https://" + secure.Addr().String(): "HTTP/2.0"} {
		r, _ := http.NewRequest(http.MethodPost, url, strings.NewReader("Action=DescribeKeyPairs"))
		r.Header.Set("Authorization", account+" eu-central-1 ec2")
		resp, err := client.Do(r)
		require.NoError(t, err)
		body, _ := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if resp.StatusCode != 200 || resp.Proto != proto || !strings.Contains(string(body), "DescribeKeyPairsResponse") {
			t.Errorf("%s: %s %s %s", url, resp.Status, resp.Proto, body)
		}
	}
	if err := stop(); err != nil {
		t.Errorf("Serve: %v", err)
	}
	if c, err := net.Dial("tcp", plain.Addr().String()); err == nil {
		_ = c.Close()
		t.Error("the port is still open")
	}
}

// A request that is under way when the server stops is answered; no new one is taken.
func TestServeDrains(t *testing.T) {
	f := newFixture(t, Config{Drain: time.Minute})
	f.hold = make(chan struct{})
	l := listenLocal(t)
	stop := serving(t, f.Server, l)
	answered := make(chan int, 1)
	go func() {
		r, _ := http.NewRequest(http.MethodPost, "http://"+l.Addr().String(), strings.NewReader("Action=DescribeVpcs"))
		r.Header.Set("Authorization", account+" eu-central-1 ec2")
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			answered <- 0
			return
		}
		_ = resp.Body.Close()
		answered <- resp.StatusCode
	}()
	testkit.Wait(t, 10*time.Second, "the request to be in", func() bool { return len(f.slots) == 1 })
	stopped := make(chan error, 1)
	go func() { stopped <- stop() }()
	testkit.Wait(t, 10*time.Second, "the port to close", func() bool {
		c, err := net.Dial("tcp", l.Addr().String())
		if err == nil {
			_ = c.Close()
		}
		return err != nil
	})
	close(f.hold)
	if status := <-answered; status != 200 {
		t.Errorf("the request under way got %d", status)
	}
	if err := <-stopped; err != nil {
		t.Error(err)
	}
}

func TestServeFailsWithItsListener(t *testing.T) {
	f := newFixture(t, Config{})
	l := listenLocal(t)
	_ = l.Close()
	if err := f.Serve(t.Context(), l, listenLocal(t)); err == nil {
		t.Error("a closed listener is no reason to go on quietly")
	}
}

func TestAdmin(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run", "mica.sock")
	l, err := Listen(path)
	require.NoError(t, err)
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info.Mode(), err)
	}
	a := NewAdmin(slog.New(slog.DiscardHandler))
	a.HandleFunc("GET /hello", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "hello") })
	a.HandleFunc("GET /panic", func(http.ResponseWriter, *http.Request) { panic("oh") })
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- a.Serve(ctx, l) }()
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", path)
	}}}
	for path, want := range map[string]struct {
		status int
		text   string
	}{"/hello": {200, "hello"}, "/healthz": {200, "ok\n"}, "/panic": {500, "internal error: oh\n"}, "/nothing": {404, "404 page not found\n"}} {
		resp, err := client.Get("http://mica" + path)
		require.NoError(t, err)
		text, _ := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if resp.StatusCode != want.status || string(text) != want.text {
			t.Errorf("%s: %d %q", path, resp.StatusCode, text)
		}
	}
	if _, err := Listen(path); err == nil || !strings.Contains(err.Error(), "in use") {
		t.Errorf("a second server on the socket: %v", err)
	}
	cancel()
	if err := <-ended; err != nil {
		t.Error(err)
	}
	// The socket of a server that was killed is still there; the next one takes its place.
	l, err = Listen(path)
	require.NoError(t, err)
	_ = l.Close()
	require.NoError(t, os.WriteFile(path+".not", []byte("precious"), 0o600))
	if _, err := Listen(path + ".not"); err == nil {
		t.Error("a file that is no socket was replaced")
	}
}

// The socket's mode already keeps other users out. This check is a second defense.
func TestAdminRefusesOtherUsers(t *testing.T) {
	a := NewAdmin(slog.New(slog.DiscardHandler))
	for _, c := range []struct {
		peer peer
		want int
	}{{peer{uid: 0}, 200}, {peer{uid: uint32(os.Geteuid())}, 200}, {peer{uid: 4242}, 403}, {peer{err: io.EOF}, 403}} {
		r, _ := http.NewRequestWithContext(context.WithValue(t.Context(), peerKey{}, c.peer), http.MethodGet, "/healthz", nil)
		w := &recorder{header: http.Header{}}
		a.serveHTTP(w, r)
		if w.status != c.want && !(c.want == 200 && w.status == 0) {
			t.Errorf("%+v got %d, want %d", c.peer, w.status, c.want)
		}
	}
}

type recorder struct {
	header http.Header
	status int
}

func (r *recorder) Header() http.Header         { return r.header }
func (r *recorder) Write(b []byte) (int, error) { return len(b), nil }
func (r *recorder) WriteHeader(status int)      { r.status = status }
