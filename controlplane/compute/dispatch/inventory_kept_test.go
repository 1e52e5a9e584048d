package dispatch

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestARestoredStateRenamesAKeptDiskOnlyOnce(t *testing.T) {
	db, failover := store.NewMemory(), time.Unix(1e9, 0)
	require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return store.Volumes.Put(tx, &model.Volume{ID: "kept", Host: "h1", Renames: "vol", Created: failover})
	}))
	old := &agentpb.Volume{Id: "vol", Label: toLabel(&model.Volume{})}
	returned := &agentpb.Volume{Id: "vol", Label: toLabel(&model.Volume{Filled: failover})}

	for name, c := range map[string]struct {
		has              []*agentpb.Volume
		renamed, hidesIt bool
	}{
		"the host has not heard of the failover":   {has: []*agentpb.Volume{old}, hidesIt: true},
		"the renaming is under way":                {has: []*agentpb.Volume{returned, {Id: "kept", Renames: "vol"}}},
		"the volume has returned":                  {has: []*agentpb.Volume{returned, {Id: "kept"}}, renamed: true},
		"it has returned, and the old one is gone": {has: []*agentpb.Volume{returned}, renamed: true},
	} {
		listed := map[string]bool{"vol": true}
		renamed := matchKeptVolumes(db.Stale(), "h1", &agentpb.Inventory{Volumes: c.has}, listed)
		if (len(renamed) == 1) != c.renamed || listed["vol"] == c.hidesIt {
			t.Errorf("%s: %v are renamed, and %v are listed", name, renamed, listed)
		}
	}
}
