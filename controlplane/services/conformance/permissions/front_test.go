package permissions

import (
	"bytes"
	"context"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/services/conformance/oversized"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/require"
)

// front is the API server of a world, with an audit trail and a log. Its transactions are discarded, so every request finds
// the fixture as it was.
type front struct {
	*world
	model  *oversized.Model
	server *server.Server
	log    bytes.Buffer

	trail *trail.Journal
}

type discarding struct{ store.DB }

func (d discarding) Update(_ context.Context, _ store.Meta, fn func(*store.Tx) error) error {
	_, err := store.Rehearse(d.Stale(), fn)
	return err
}

func newFront(t *testing.T, w *world, s kit.Service) *front {
	f := &front{world: w}
	var err error
	if f.model, err = oversized.Load(s.API); err != nil {
		t.Fatal(err)
	}
	f.model.Values = w.value

	// The account has a student's quotas.
	w.update(func(tx *store.Tx) error {
		a := *store.Accounts.Get(tx, account)
		a.Limited = true
		return store.Accounts.Put(tx, &a)
	})

	log := slog.New(slog.NewTextHandler(&f.log, nil))
	f.trail = trail.New(&trail.Journal{Dir: t.TempDir(), What: trail.What{Changes: true, Refused: true, Reads: true}, Log: log})
	cfg := server.Config{Regions: []string{region}, Access: w.Access, Audit: f.trail, Log: log}
	f.server, err = server.New(cfg, discarding{w.db}, w.Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(w.db)}))
	require.NoError(t, err)
	return f
}

// records returns the audit trail so far, and empties it.
func (f *front) records() (text []byte) {
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	f.trail.Run(ended) // flushes the pending records
	files, _ := filepath.Glob(filepath.Join(f.trail.Dir, "*", "*"))
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err == nil {
			err = os.Remove(file)
		}
		text = append(text, content...)
		if err != nil {
			f.t.Fatal(err)
		}
	}
	return text
}

// send returns a request's response, and the bytes that the server allocated for it.
func (f *front) send(r *oversized.Request) (response *httptest.ResponseRecorder, allocated int) {
	f.t.Helper()
	request, err := r.HTTP("http://mica")
	if err == nil {
		err = auth.Signer{AccessKey: "AK" + account, Secret: "secret", Region: region, Service: r.Signs}.Sign(request, r.Body, time.Now())
	}
	if err != nil {
		f.t.Fatalf("%s: %v", r.Name, err)
	}
	request.RequestURI, response = request.URL.RequestURI(), httptest.NewRecorder()

	return response, boundedtest.Allocated(func() { f.server.ServeHTTP(response, request) })
}

func (f *front) suspend() {
	f.update(func(tx *store.Tx) error {
		a := *store.Accounts.Get(tx, account)
		a.Suspension = model.Suspension{Since: tx.Now()}
		return store.Accounts.Put(tx, &a)
	})
}
