package lifecycle

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// A ReplicaTarget is the destination of a replica, which is a set of snapshots that another host keeps for a failover.
type ReplicaTarget struct {
	Peer *model.Host // the host that keeps the replica
	// Repositories maps each volume's ID to the ID of the repository (a store of snapshot blocks) on Peer that receives
	// its snapshot.
	Repositories map[string]string
}

// BeginReplica tells the host of an instance or a file system to write a new replica into the target's repositories.
// The host writes directly to a repository that it mounts itself, and otherwise sends the data to the peer.
func BeginReplica(tx *store.Tx, x Replicated, to ReplicaTarget) error {
	moment, transfer := ids.New(ids.Snapshot), nextTransfer(tx, x)
	for _, v := range x.Volumes {
		s := model.Snapshot{Replica: x.ID, Moment: moment, Repository: to.Repositories[v.ID], Transfer: transfer}
		if !x.Home.Mounts(s.Repository) {
			s.Peer = to.Peer.ID
		}
		if _, err := beginSnapshot(tx, v, s, false); err != nil {
			return err
		}
	}
	return nil
}

// nextTransfer returns the transfer settings for all snapshots of a new replica. If the previous attempt failed, they
// include its progress.
func nextTransfer(tx *store.Tx, x Replicated) (t model.ReplicaTransfer) {
	if !tx.Knows(schema.PlacedReplicas) {
		return t
	}
	t.Resumable = slices.Contains(x.Home.Features, model.FeatureResumableReplicas)
	t.BandwidthKiB = ReplicationSettings(tx).BandwidthKiB

	if all := Replicas(tx, x.ID); len(all) > 0 && all[0].Has(model.SnapshotError) {
		t.Furthest, t.Stalls = max(all[0][0].Transfer.Furthest, all[0].Percent()), all[0].StalledAttempts()
	}
	return t
}

// StalledAttempts returns how many consecutive attempts, up to this replica, have failed without getting further than
// an earlier attempt.
func (r Replica) StalledAttempts() int {
	before := r[0].Transfer
	switch {
	case r.Has(model.SnapshotPending):
		return before.Stalls
	case !r.Has(model.SnapshotError) || r.Percent() > before.Furthest:
		return 0
	// Lack of space on the destination does not count as a stall.
	case slices.ContainsFunc(r, func(s *model.Snapshot) bool { return s.Transfer.NoRoom }):
		return 0
	}
	return before.Stalls + 1
}

// Percent returns the progress of a replica, weighted by the sizes of its disks.
func (r Replica) Percent() int {
	done, size := 0, 0
	for _, s := range r {
		done += s.Progress * s.SizeGiB
		size += s.SizeGiB
	}
	return done / max(size, 1)
}

// HasReusableBlocks reports whether a snapshot is part of a failed replica whose stored blocks the next attempt can
// reuse.
func HasReusableBlocks(s *model.Snapshot) bool {
	return s.State == model.SnapshotError && s.Transfer.Resumable && s.Stored > 0 && s.Damage == ""
}

// maxReuses limits the number of interrupted snapshots whose blocks a new snapshot may reuse. The snapshots with the
// most blocks are preferred.
const maxReuses = 100

// reuseInterrupted lets next, a replica's new snapshot, reuse the blocks that interrupted snapshots have stored. Blocks
// are shared only within a line, which is a series of snapshots with one encryption key. If next is not incremental,
// and so has no line yet, it therefore joins the line of the interrupted snapshots.
func reuseInterrupted(r store.Reader, v *model.Volume, next *model.Snapshot) {
	var found []*model.Snapshot
	for s := range store.SnapshotsByVolume.All(r, v.ID) {
		sameKey := s.KMSKey == v.KMSKey && (v.KMSKey == "" || bytes.Equal(s.Key, v.DataKey))
		if HasReusableBlocks(s) && sameKey && s.Replica == next.Replica && s.Repository == next.Repository {
			found = append(found, s)
		}
	}
	slices.SortFunc(found, func(a, b *model.Snapshot) int { return cmp.Compare(b.Stored, a.Stored) })

	for _, s := range found {
		if next.Parent == "" && next.Transfer.Reuses == nil && !isDamagedLine(r, s.Line) {
			next.Line, next.Key = s.Line, s.Key
		}
		if s.Line == next.Line && len(next.Transfer.Reuses) < maxReuses {
			next.Transfer.Reuses = append(next.Transfer.Reuses, s.ID)
		}
	}
}

// InterruptReplica stops the transfer of an incomplete replica. The blocks already sent are kept for the next replica
// if the sending host can resume transfers.
//
// The replica's completed snapshots are marked as failed too, so that no restore combines them with disks from another
// point in time.
func InterruptReplica(tx *store.Tx, r Replica) error {
	if !r[0].Transfer.Resumable {
		return DeleteReplica(tx, r)
	}
	for _, s := range r {
		if s.State == model.SnapshotError {
			continue
		}
		next := *s
		next.State, next.Message = model.SnapshotError, "it gave way to other work"
		next.Transfer.Interrupted, next.Transfer.Failed, next.Transfer.Reuses = true, tx.Now(), nil
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// cancelReplica interrupts an instance's replica in progress, so that another operation can use the guest's disks. A
// replica that is being converted from files left on a previous host does not use those disks, and continues.
func cancelReplica(tx *store.Tx, instance string) error {
	if all := Replicas(tx, instance); len(all) > 0 && all[0].Has(model.SnapshotPending) && !all[0].IsHeld() {
		return InterruptReplica(tx, all[0])
	}
	return nil
}

// reportTransfer copies the transfer details of a host's report into next, if that snapshot is part of a replica. The
// caller must already have set next.State from the report.
func reportTransfer(tx *store.Tx, next *model.Snapshot, r SnapshotReport) {
	if next.Replica == "" || !tx.Knows(schema.PlacedReplicas) {
		return
	}
	t := &next.Transfer
	t.DataMiB = cmp.Or(r.DataMiB, t.DataMiB)
	next.Stored = max(next.Stored, r.Stored)
	if next.State != model.SnapshotError {
		return
	}

	t.Interrupted, t.NoRoom, t.Failed, t.Reuses = r.Interrupted, r.NoRoom, tx.Now(), nil
	if r.NoRoom { // the destination was full, so the partial data was deleted
		next.Stored, next.Progress = 0, 0
	}
}

// AccountReplicatedGiB returns the total size of an account's replicated volumes in a region.
func AccountReplicatedGiB(r store.Reader, account, region string) (gib int) {
	for i := range store.InstancesByAccount.All(r, account) {
		if i.Region == region {
			gib += ReplicatedGiB(r, i.ID)
		}
	}
	for f := range store.FileSystemsByAccount.All(r, account) {
		if f.Region == region {
			gib += ReplicatedGiB(r, f.ID)
		}
	}
	return gib
}

// ReplicatedGiB returns the total size of the volumes of one instance or file system that have replicas. Each volume
// counts once, even if it is in several replicas.
func ReplicatedGiB(r store.Reader, id string) (gib int) {
	sizes := map[string]int{}
	for s := range store.SnapshotsByReplica.All(r, id) {
		if s.State != model.SnapshotError || HasReusableBlocks(s) {
			sizes[s.Volume] = max(sizes[s.Volume], s.SizeGiB)
		}
	}
	for _, size := range sizes {
		gib += size
	}
	return gib
}
