package lifecycle

import (
	"encoding/json"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// CephOutage returns the storage name of the managed Ceph, and why it cannot serve its data. The reason is empty if it can.
// It reads a part of cephcluster.Status, for the actions that must not import that package.
func CephOutage(r store.Reader) (storage, reason string) {
	var status struct{ Storage, Outage string }
	if row := store.Ceph.Get(r, model.CephID); row != nil {
		_ = json.Unmarshal(row.Status, &status) // it is empty until the leader has looked
	}
	return status.Storage, status.Outage
}
