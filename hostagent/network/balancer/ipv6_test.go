package balancer

import (
	"io"
	"net"
	"net/http"
	"regexp"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestDualStack has clients of both families reach a target that listens only on IPv6, and that was added at run time.
func TestDualStack(t *testing.T) {
	s := newSite(t)
	var l net.Listener
	require.NoError(t, s.ns.Do(func() (err error) { l, err = net.Listen("tcp6", "[::1]:0"); return err }))
	defer l.Close()
	go http.Serve(l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, r.Header.Get("X-Forwarded-For")) }))
	check := func(host, want string) {
		t.Helper()
		s.client.CloseIdleConnections()
		got := "refused"
		if answer, err := s.client.Get("http://" + host); err == nil {
			body, _ := io.ReadAll(answer.Body)
			answer.Body.Close()
			got = string(body)
		}
		if !regexp.MustCompile("^" + want + "$").MatchString(got) {
			t.Errorf("through %s: got %q, want %s", host, got, want)
		}
	}
	s.web()
	check("[::1]", "refused")
	s.change(func(b *agentpb.Balancer) { b.DualStack = true })
	s.change(func(b *agentpb.Balancer) {
		b.Groups[0].Targets = []*agentpb.Balancer_Target{{Id: "six", Address: l.Addr().String()}}
	})
	if state := s.status.Load().Targets["six"].GetState(); state != healthy {
		t.Errorf("the target is %s", state)
	}
	check("[::1]", "::1")
	check("127.0.0.1", "127.0.0.1")
	s.change(func(b *agentpb.Balancer) {
		b.Attributes = map[string]string{"routing.http.xff_client_port.enabled": "true"}
	})
	s.until("the previous worker has stopped listening", func() bool {
		s.client.CloseIdleConnections()
		return s.ask("GET", "/") != "200 127.0.0.1"
	})
	check("[::1]", `\[::1\]:\d+`)
	check("127.0.0.1", `127.0.0.1:\d+`)
}
