package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathImportTargets is followed by the ID of an import's temporary snapshot.
const PathImportTargets = "/v1/import-targets"

// ImportTarget lets mica import write a snapshot's blocks itself, if it runs as root beside the repository. It is empty unless
// the snapshot belongs to an import, accepts blocks, and has no KMS key.
type ImportTarget struct {
	Place, Repository string
	Key               []byte // seals only this snapshot
	// Gone means that the upload was given up, so no host may be left to remove blocks that were written late.
	Gone bool
}

func (a *API) importTarget(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	s := store.Snapshots.Get(v, r.PathValue("id"))
	if s == nil || !s.Upload.Temporary || !s.Open() || s.KMSKey != "" {
		return ImportTarget{Gone: s == nil || (s.State == model.SnapshotDeleted && s.Upload.Temporary && !s.Upload.Sent)}, nil
	}

	h := store.Hosts.Get(v, lifecycle.SnapshotReaderHost(v, s))
	if h == nil {
		return ImportTarget{}, nil
	}
	return ImportTarget{Place: h.RepositoryPlace, Repository: s.Repository, Key: s.Key}, nil
}
