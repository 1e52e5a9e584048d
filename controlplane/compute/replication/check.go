package replication

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// checkEvery is how often all blocks of an instance's replica are read back. Most blocks are from its first replica, and nothing
// else would read them before a failover.
const checkEvery = 7 * 24 * time.Hour

// check has the peer read an instance's replica back, after the first copy and then regularly.
func (r *Replicator) check(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	x := lifecycle.ReplicatedOf(v, id)
	for _, s := range x.RecoveryPoint(v) {
		keeper := lifecycle.KeeperOf(v, s.Repository, x.Home.ID)
		if now.Sub(s.Verified) < checkEvery || !keeper.Up || keeper.Hypervisor == "sim" {
			continue
		}
		r.checking.Store(id, s.Moment)
		defer r.checking.Delete(id)

		damage, err := r.readBack(ctx, v, keeper.ID, s)
		if err == nil {
			err = db.Update(ctx, store.Meta{Action: "CheckReplica", Actor: "control"}, func(tx *store.Tx) error { return noteCheck(tx, s, damage, now) })
		}
		if err != nil {
			return 0, err
		}
	}
	return 0, nil
}

func (r *Replicator) readBack(ctx context.Context, v store.Reader, host string, s *model.Snapshot) (damage string, err error) {
	key := s.Key
	if s.KMSKey != "" {
		if key, err = envelope.DataKey(v, r.Keys, s.Key); err != nil {
			return "", err
		}
	}
	call := &agentpb.RepositoryCall{Id: s.Repository, Operation: &agentpb.RepositoryCall_Check_{Check: &agentpb.RepositoryCall_Check{Folder: s.ID, Key: key}}}
	reply, err := r.Hosts.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_RepositoryCall{RepositoryCall: call}})
	if err != nil {
		return "", err
	}
	var result agentpb.RepositoryResult
	err = proto.Unmarshal(reply.Data, &result)
	return result.Damage, err
}

// noteCheck records a result for all replicas that share the snapshot's blocks. After damage, the next replica is a full copy.
func noteCheck(tx *store.Tx, checked *model.Snapshot, damage string, began time.Time) error {
	if now := store.Snapshots.Get(tx, checked.ID); now == nil || now.State != model.SnapshotCompleted { // its blocks were deleted meanwhile
		return nil
	}
	for _, s := range slices.Collect(store.SnapshotsByLine.All(tx, checked.Line)) {
		if s.State == model.SnapshotDeleted {
			continue
		}
		next := *s
		next.Verified, next.Damage = began, damage
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}
