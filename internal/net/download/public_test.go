package download

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// An allowed server cannot redirect an import to an address that is not allowed.
func TestPublicChecksRedirects(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.2:0")
	require.NoError(t, err)
	inner := &httptest.Server{Listener: l, Config: &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("the server that is not allowed was reached")
	})}}
	inner.Start()
	defer inner.Close()
	allowed := httptest.NewServer(http.RedirectHandler(inner.URL, http.StatusFound))
	defer allowed.Close()
	g := Public([]netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}, func(string) {})
	if _, err := g.Open(t.Context(), allowed.URL); !errors.Is(err, ErrInner) {
		t.Errorf("got %v, want ErrInner", err)
	}
}
