package download

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/net/redirect"
)

func TestRedirects(t *testing.T) {
	var plainRequests atomic.Int64
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.TLS == nil {
			plainRequests.Add(1)
		}
		switch to := r.FormValue("to"); {
		case r.URL.Path == "/loop":
			http.Redirect(w, r, "/loop", http.StatusFound)
		case to != "":
			http.Redirect(w, r, to, http.StatusFound)
		default:
			_, _ = io.WriteString(w, "file")
		}
	})
	plain, secure := httptest.NewServer(handler), httptest.NewTLSServer(handler)
	defer plain.Close()
	defer secure.Close()
	public := Public([]netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}, func(string) {})
	for name, g := range map[string]*Getter{"New": getter(t), "Public": public} {
		g.Client.Transport.(*http.Transport).TLSClientConfig = secure.Client().Transport.(*http.Transport).TLSClientConfig
		downgrade := secure.URL + "?to=" + plain.URL + "/signature"
		if b, err := fetch(t, g.AllowHTTPMirrors(), downgrade); err != nil || string(b) != "file" {
			t.Errorf("%s with HTTP mirrors: %q, %v", name, b, err)
		}
		for _, source := range []string{secure.URL + "?to=" + secure.URL, plain.URL + "?to=" + secure.URL, plain.URL + "?to=" + plain.URL} {
			if b, err := g.Small(t.Context(), source, time.Minute); err != nil || string(b) != "file" {
				t.Errorf("%s, %s: %q, %v", name, source, b, err)
			}
		}
		plainRequests.Store(0)
		for _, source := range []string{downgrade, secure.URL + "?to=" + downgrade} {
			_, err := g.Small(t.Context(), source, time.Minute)
			if !errors.Is(err, redirect.ErrDowngrade) || strings.Contains(err.Error(), "signature") || plainRequests.Load() != 0 {
				t.Errorf("%s, %s: %v after %d requests over HTTP", name, source, err, plainRequests.Load())
			}
		}
		if _, err := g.Small(t.Context(), secure.URL+"/loop", time.Minute); err == nil || !strings.Contains(err.Error(), "10 redirects") {
			t.Errorf("%s, a loop: %v", name, err)
		}
	}
}
