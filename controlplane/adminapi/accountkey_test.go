package adminapi

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// TestReplaceKey: a new root key replaces the old keys, immediately or after a grace period. The server's configuration
// does not restore them.
func TestReplaceKey(t *testing.T) {
	const me = "000000000001"
	db := store.NewMemory()
	ensure := func(tx *store.Tx) error { return control.EnsureRootAccount(tx, me, "AKIAOLD", "old secret") }
	if err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(ensure(tx), store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKIAAMY", Secret: "hers", Account: me, User: "amy", Created: tx.Now()}))
	}); err != nil {
		t.Fatal(err)
	}
	call := bench(t, &API{DB: db, Access: Access{Account: me, AccessKey: "AKIAOLD", SecretKey: "old secret"}})
	good := func(id string) bool {
		t.Helper()
		require.NoError(t, db.Update(t.Context(), store.Meta{}, ensure))
		k, err := auth.FromStore(db)(t.Context(), id)
		require.NoError(t, err)
		return k != nil && (k.Until.IsZero() || time.Now().Before(k.Until))
	}
	replace := func(path string) (out NewKey) {
		t.Helper()
		status, body := call("POST", path, "")
		if err := json.Unmarshal([]byte(body), &out); err != nil || status != http.StatusOK {
			t.Fatalf("%s: %d %s", path, status, body)
		}
		return out
	}
	used := func() (a Access) {
		t.Helper()
		_, body := call("GET", "/v1/access", "")
		if err := json.Unmarshal([]byte(body), &a); err != nil {
			t.Fatal(body)
		}
		return a
	}

	if a := used(); a.AccessKey != "AKIAOLD" {
		t.Errorf("clients get %s first", a.AccessKey)
	}
	first := replace("/v1/accounts/root/key?keep=1h") // by its name
	if !good("AKIAOLD") || !good(first.AccessKey) || first.Others != 1 || first.Ends.IsZero() || strings.Join(first.Ended, " ") != "AKIAOLD" {
		t.Errorf("while both are good: %+v", first)
	}
	if a := used(); a.AccessKey != first.AccessKey || a.SecretKey != first.SecretKey {
		t.Errorf("clients get %s while both are good", a.AccessKey)
	}
	second := replace("/v1/accounts/" + me + "/key")
	if good("AKIAOLD") || good(first.AccessKey) || !good(second.AccessKey) || !good("AKIAAMY") || len(second.Ended) != 2 {
		t.Errorf("after the second: %+v", second)
	}
	if a := used(); a.AccessKey != second.AccessKey {
		t.Errorf("clients get %s, want %s", a.AccessKey, second.AccessKey)
	}

	for _, id := range []string{"AKIAAMY", second.AccessKey} {
		if status, body := call("DELETE", "/v1/keys/"+id, ""); status != http.StatusOK || good(id) {
			t.Errorf("end %s: %d %s", id, status, body)
		}
		if status, _ := call("DELETE", "/v1/keys/"+id, ""); status != http.StatusNotFound {
			t.Errorf("end %s again: %d", id, status)
		}
	}
	if status, body := call("GET", "/v1/access", ""); status != http.StatusNotFound || !strings.Contains(body, "mica account key") {
		t.Errorf("without any key: %d %s", status, body)
	}
	if last := replace("/v1/accounts/" + me + "/key"); !good(last.AccessKey) || used().AccessKey != last.AccessKey {
		t.Error("there is no way back")
	}
	for _, bad := range []string{"/v1/accounts/nobody/key", "/v1/accounts/root/key?keep=-1s", "/v1/accounts/root/key?keep=9000h", "/v1/accounts/root/key?keep=x"} {
		if status, body := call("POST", bad, ""); status != http.StatusNotFound && status != http.StatusBadRequest {
			t.Errorf("%s: %d %s", bad, status, body)
		}
	}
}
