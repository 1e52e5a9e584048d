package lifecycle

import (
	"encoding/json"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// CephOutage returns the storage name of the Ceph cluster that Mica manages, and the reason why that cluster cannot
// serve data. The reason is empty if there is no outage. It decodes two fields of cephcluster.Status, for callers that
// must not import that package.
func CephOutage(r store.Reader) (storage, reason string) {
	var status struct{ Storage, Outage string }
	if row := store.Ceph.Get(r, model.CephID); row != nil {
		// An error is expected until Ceph has been checked for the first time, because Status is still empty.
		_ = json.Unmarshal(row.Status, &status)
	}
	return status.Storage, status.Outage
}
