package daemon

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
)

func TestOnlyTrustedProxiesAreBelieved(t *testing.T) {
	handler := trustedProxies{netip.MustParsePrefix("10.0.0.0/24")}.wrap(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, r.RemoteAddr, " ", r.TLS != nil, " ", r.Host)
	}))
	for _, c := range []struct{ reason, peer, forwardedFor, want string }{
		{"a proxy", "10.0.0.1:5", "192.88.99.1", "192.88.99.1:0 true public.example"},
		{"another peer", "10.0.1.1:5", "192.88.99.1", "10.0.1.1:5 false inner"},
		{"a guest with the proxy's address", "[10.0.0.1%vpc-1]:5", "192.88.99.1", "[10.0.0.1%vpc-1]:5 false inner"},
		{"two proxies, after the client's own header", "10.0.0.1:5", "127.0.0.1, 192.88.99.1:77, 10.0.0.2", "192.88.99.1:0 true"},
		{"a zone is not a VPC", "10.0.0.1:5", "fe80::1%vpc-1", "[fe80::1]:0 true"},
		{"no address", "10.0.0.1:5", "unknown", "the proxy sent"},
	} {
		r, w := httptest.NewRequest(http.MethodGet, "http://inner/", nil), httptest.NewRecorder()
		r.RemoteAddr = c.peer
		r.Header = http.Header{"X-Forwarded-For": {c.forwardedFor}, "X-Forwarded-Proto": {"https"}, "X-Forwarded-Host": {"public.example"}}
		handler.ServeHTTP(w, r)
		if !strings.HasPrefix(w.Body.String(), c.want) {
			t.Errorf("%s: got %q, want %q", c.reason, w.Body, c.want)
		}
	}
}
