package daemon

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestOnlyANewCloudDeletesDataVolumes(t *testing.T) {
	for hasAccount, want := range map[bool]string{false: model.DataVolumesDelete, true: model.DataVolumesKeep} {
		db := store.NewMemory()
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			if hasAccount {
				require.NoError(t, store.Accounts.Put(tx, &model.Account{ID: "111111111111"}))
			}
			return settleNewCloud(tx)
		}))

		if got := store.CloudSetting(db.Stale(), model.OptionDataVolumes); got != want {
			t.Errorf("with an account: %t; data-volumes is %s, want %s", hasAccount, got, want)
		}
	}
}
