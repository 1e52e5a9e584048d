package operator

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

func TestRefusalsKeepTheirTextAndHaveACode(t *testing.T) {
	c := Client{Socket: filepath.Join(t.TempDir(), "s"), Advice: func(error) string { return "" }}
	get := func(path string) error { return c.Do(t.Context(), http.MethodGet, path, nil, nil) }
	if err := get("/"); !IsNoServer(err) {
		t.Errorf("without a server: %v", err)
	}

	refusals := map[string]error{
		"Host.NotFound": apierr.New("Host.NotFound", "no host 404"),
		NotLeader:       fmt.Errorf("remove: %w", store.ErrNotLeader),
		"NotFound":      errors.New("not the leader's key"),
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/new/{code}", func(w http.ResponseWriter, r *http.Request) {
		Refuse(w, http.StatusNotFound, refusals[r.PathValue("code")])
	})
	mux.HandleFunc("/old", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "404: not the leader", http.StatusServiceUnavailable)
	})
	l, err := net.Listen("unix", c.Socket)
	require.NoError(t, err)
	defer l.Close()
	go http.Serve(l, mux)

	for code, sent := range refusals {
		err := get("/new/" + code)
		if !apierr.Is(err, code) || err.Error() != sent.Error() || IsUnknownRoute(err) || OlderServerSays(err, "") {
			t.Errorf("%s: got %#v", code, err)
		}
	}
	if err := get("/old"); !OlderServerSays(err, "not the leader") || IsUnknownRoute(err) {
		t.Errorf("from an older server: %#v", err)
	}
	if err := get("/missing"); !IsUnknownRoute(err) {
		t.Errorf("an unknown route: %#v", err)
	}
}
