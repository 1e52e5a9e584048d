package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestAnyoneGetsTheIdentityCertificate(t *testing.T) {
	f := newFixture(t, Config{})
	want := func(file string, status int, text string) {
		t.Helper()
		a := f.do(httptest.NewRequest(http.MethodGet, identityCertificates+file, nil))
		if a.status != status || !strings.Contains(a.text, text) {
			t.Errorf("%s: %d %s", file, a.status, a.text)
		}
	}

	want("eu-central-1.pem", 404, "no certificate yet")
	want("mars-1.pem", 404, "eu-central-1")

	require.NoError(t, f.db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return store.IdentityKeys.Put(tx, &model.IdentityKey{ID: "1", Region: "eu-central-1", Certificate: []byte("abc")})
	}))
	want("eu-central-1.pem", 200, "-----BEGIN CERTIFICATE-----\nYWJj\n")
}
