// Package ebsdirect implements the EBS direct APIs, which read and write snapshots block by block. The blocks map one
// to one to the blocks in the hosts' repository, and pass through a host that can reach the repository.
package ebsdirect

import (
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// blockSize is the size of every block, in bytes.
const blockSize = 512 << 10

// blocksPerGiB is the number of blocks in a GiB.
const blocksPerGiB = 1 << 30 / blockSize

type api struct {
	env    *kit.Env
	quotas map[string]int
}

// With returns the constructor of the service. quotas has the limits that the operator set for all accounts.
func With(quotas map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		return kit.Service{
			API: ebs.Service, Register: (&api{env, quotas}).register,
			Title: "Amazon Elastic Block Store (Amazon EBS)",
		}
	}
}

func (a *api) register(r *kit.Registry) {
	spec := func(name string) wire.Spec { return wire.Spec{Service: "ebs", Name: name, Resource: "snapshot"} }
	hosts := func(name string) wire.Spec { s := spec(name); s.Hosts = true; return s }
	mutates := func(name string) wire.Spec { s := spec(name); s.Mutates = true; return s }
	wire.Handle(r, hosts("ListSnapshotBlocks"), a.listSnapshotBlocks)
	wire.Handle(r, hosts("ListChangedBlocks"), a.listChangedBlocks)
	wire.Handle(r, hosts("GetSnapshotBlock"), a.getSnapshotBlock)
	wire.Handle(r, mutates("StartSnapshot"), a.startSnapshot)
	put := hosts("PutSnapshotBlock")
	put.Data, put.Bulk = true, true
	wire.Handle(r, put, a.putSnapshotBlock)
	wire.Handle(r, mutates("CompleteSnapshot"), completeSnapshot)
	r.ResourcesOf("ebs", resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// unavailable returns a retryable error for an operation that failed on a host.
func unavailable(id string, err error) error {
	return apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailableException", "Cannot access the blocks of the snapshot '%s': %v", id, err)
}

// readable returns a snapshot whose blocks the caller may read.
func readable(c *action.Call, id string) (*model.Snapshot, error) {
	if !ids.Valid(ids.Snapshot, id) {
		return nil, invalid("The snapshot ID '%.100s' is not valid.", id)
	}
	s := visible(c, id)
	if s == nil {
		for i := range store.ImagesByAccount.All(c, c.Account) {
			if i.SnapshotID == id && i.Region == c.Region && i.Digest != "" {
				return nil, invalid("The snapshot '%s' belongs to the imported image %s and cannot be read by block. "+
					"Create a volume from it, then snapshot that volume.", id, i.ID)
			}
		}
		return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The snapshot '%s' does not exist.", id)
	}
	switch {
	case s.State != model.SnapshotCompleted:
		return nil, invalid("The snapshot '%s' is %s. Only completed snapshots can be read.", id, s.State)
	case s.Tier.Away(c.Now()):
		return nil, invalid("The snapshot '%s' is in the archive tier: restore it with RestoreSnapshotTier first.", id)
	}
	return s, nil
}

// tokenLife is how long block tokens are valid.
const tokenLife = 7 * 24 * time.Hour

// expiry returns the expiry time of tokens that are issued now.
func expiry(c *action.Call) *time.Time { return new(c.Now().Add(tokenLife).Truncate(time.Second)) }
