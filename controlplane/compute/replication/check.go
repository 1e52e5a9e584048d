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
		keeper := readerOf(v, x, s)
		if now.Sub(s.Verified) < checkEvery || keeper == nil || s.IsHeld() {
			continue
		}
		r.checking.Store(id, s.Moment)
		defer r.checking.Delete(id)

		damage, err := r.readBack(ctx, v, keeper.ID, s, false)
		if err == nil {
			err = db.Update(ctx, store.Meta{Action: "CheckReplica", Actor: "control"}, func(tx *store.Tx) error { return noteCheck(tx, s, damage, now) })
		}
		if err != nil {
			return 0, err
		}
	}
	return 0, nil
}

// readerOf returns the peer that can read a snapshot of a recovery point now, or nil.
func readerOf(v store.Reader, x lifecycle.Replicated, s *model.Snapshot) *model.Host {
	keeper := lifecycle.HostWithRepository(v, s.Repository, x.Home.ID)
	if !keeper.Up || !keeper.Mounts(s.Repository) || keeper.Hypervisor == "sim" {
		return nil
	}
	return keeper
}

// hintCompleted names an instance when a snapshot of its replica is complete.
func hintCompleted(_ store.View, w store.Write, hint func(string)) {
	before, after, ok := store.Snapshots.In(w)
	if ok && before != nil && after != nil && after.Replica != "" && before.State != after.State && after.Usable() {
		hint(after.Replica)
	}
}

// findSharedBlocks has the peer list the blocks that a new replica shares with earlier ones. Its host has not sent them, and does
// not know whether they still exist.
func (r *Replicator) findSharedBlocks(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	x := lifecycle.ReplicatedOf(v, id)
	point := x.RecoveryPoint(v)
	if point == nil {
		r.listed.Delete(id)
		return 0, nil
	}
	if moment, _ := r.listed.Load(id); moment == point[0].Moment {
		return 0, nil
	}

	for _, s := range point {
		if s.Line == s.ID {
			continue
		}
		keeper := readerOf(v, x, s)
		if keeper == nil {
			return 0, nil
		}
		damage, err := r.readBack(ctx, v, keeper.ID, s, true)
		if err != nil {
			return 0, err
		}
		if damage != "" {
			return 0, db.Update(ctx, store.Meta{Action: "CheckReplica", Actor: "control"}, func(tx *store.Tx) error {
				return noteCheck(tx, s, damage, now)
			})
		}
	}

	r.listed.Store(id, point[0].Moment)
	return 0, nil
}

// readBack has a host check a snapshot. With quick, the host only lists the blocks.
func (r *Replicator) readBack(ctx context.Context, v store.Reader, host string, s *model.Snapshot, quick bool) (damage string, err error) {
	key := s.Key
	if s.KMSKey != "" {
		if key, err = envelope.DataKey(v, r.Keys, s.Key); err != nil {
			return "", err
		}
	}
	check := &agentpb.RepositoryCall_Check{Folder: s.ID, Key: key, Quick: quick}
	call := &agentpb.RepositoryCall{Id: s.Repository, Operation: &agentpb.RepositoryCall_Check_{Check: check}}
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
		if s.State == model.SnapshotDeleted || (damage == "" && s.Damage != "") { // the other check has found it meanwhile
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
