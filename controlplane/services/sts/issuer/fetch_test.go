package issuer

import (
	"bytes"
	"crypto/sha1"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// Neither an issuer's URL nor the URL of its keys leads to an address that the operator has not allowed.
func TestIssuersOutsideTheReachAreRefused(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.2:0")
	require.NoError(t, err)
	var reached atomic.Bool
	inner := &httptest.Server{Listener: l, Config: &http.Server{ConnState: func(net.Conn, http.ConnState) { reached.Store(true) }}}
	inner.StartTLS()
	defer inner.Close()
	allowed := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `{"issuer": "https://%s", "jwks_uri": %q}`, r.Host, inner.URL)
	}))
	defer allowed.Close()
	thumbprints := []string{fmt.Sprintf("%x", sha1.Sum(allowed.Certificate().Raw))}

	for _, issuer := range []string{inner.URL, allowed.URL} {
		var log bytes.Buffer
		v := &Verifier{Reach: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}, Log: slog.New(slog.NewTextHandler(&log, nil))}
		for range 2 {
			_, err := v.SignInAt(t.Context(), issuer, thumbprints)
			if !errors.Is(err, ErrUnreachable) || !strings.Contains(err.Error(), "ask the operator to allow it with --issuer-reach") {
				t.Errorf("%s: %v", issuer, err)
			}
		}
		if strings.Count(log.String(), "--issuer-reach") != 1 || !strings.Contains(log.String(), "address=127.0.0.2") {
			t.Errorf("%s: want one log line with the flag and the address, got %q", issuer, &log)
		}
	}
	if reached.Load() {
		t.Error("the server that is not allowed was reached")
	}
}
