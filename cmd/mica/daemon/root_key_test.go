package daemon

import (
	"context"
	"os"
	"slices"
	"testing"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The operator's account gets a key automatically only when it is created. A key that an earlier release stored in a
// file stays valid.
func TestRootKeyIsMadeOnce(t *testing.T) {
	c := &settings.Config{Common: settings.Common{DataDir: t.TempDir()}}
	if id, secret, err := c.RootCredentials(); id != "" || secret != "" || err != nil {
		t.Errorf("nobody has said one: %q %q %v", id, secret, err)
	}
	db := store.NewMemory()
	for range 2 {
		require.NoError(t, db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error { return ensureRoot(tx, "000000000001", "", "") }))
	}
	if keys := slices.Collect(store.AccessKeysByAccount.All(db.Stale(), "000000000001")); len(keys) != 1 || len(keys[0].ID) != 20 || len(keys[0].Secret) != 40 {
		t.Errorf("the account's keys are %v", keys)
	}
	require.NoError(t, os.WriteFile(c.RootKeyFile(), []byte("AKIAOLD old\n"), 0o600))
	if id, secret, err := c.RootCredentials(); id != "AKIAOLD" || secret != "old" || err != nil {
		t.Errorf("of an earlier program: %q %q %v", id, secret, err)
	}
}

func TestSettingsWithoutTheRootKey(t *testing.T) {
	out, had, err := without([]byte(`{"region":["r"],"root-access-key":"AKIA","root-secret-key":"s"}`), rootSettings...)
	if string(out) != `{"region":["r"]}` || !had || err != nil {
		t.Errorf("%s %t %v", out, had, err)
	}
}
