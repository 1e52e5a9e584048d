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

// A ReplicaTarget says where a replica goes.
type ReplicaTarget struct {
	Peer *model.Host
	// Repositories has one of the peer's repositories for each volume, by the volume's ID.
	Repositories map[string]string
}

// BeginReplica has a host write a replica into repositories of another host. Both may mount the same repository.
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

// nextTransfer returns what all snapshots of a new replica have in common.
func nextTransfer(tx *store.Tx, x Replicated) (t model.ReplicaTransfer) {
	if !tx.Knows(schema.PlacedReplicas) {
		return t
	}
	t.Resumable = slices.Contains(x.Home.Features, model.FeatureResumableReplicas)
	t.BandwidthKiB = ReplicationSettings(tx).BandwidthKiB

	if all := Replicas(tx, x.ID); len(all) > 0 && all[0].Has(model.SnapshotError) {
		t.Furthest, t.Stalls = max(all[0][0].Transfer.Furthest, all[0].Percent()), all[0].Stalls()
	}
	return t
}

// Stalls counts the replicas in a row that have ended early without getting further than an earlier one.
func (r Replica) Stalls() int {
	before := r[0].Transfer
	switch {
	case r.Has(model.SnapshotPending):
		return before.Stalls
	case !r.Has(model.SnapshotError) || r.Percent() > before.Furthest:
		return 0
	case slices.ContainsFunc(r, func(s *model.Snapshot) bool { return s.Transfer.NoRoom }): // that has its own remedy
		return 0
	}
	return before.Stalls + 1
}

// Percent returns how much of a replica's disks has been dealt with.
func (r Replica) Percent() int {
	done, size := 0, 0
	for _, s := range r {
		done += s.Progress * s.SizeGiB
		size += s.SizeGiB
	}
	return done / max(size, 1)
}

// HasReusableBlocks reports whether a snapshot is part of a replica that has ended early, and has left blocks for the next one.
func HasReusableBlocks(s *model.Snapshot) bool {
	return s.State == model.SnapshotError && s.Transfer.Resumable && s.Stored > 0 && s.Damage == ""
}

// maxReuses limits how many interrupted snapshots a replica looks at for each block. Those with the most blocks are kept.
const maxReuses = 100

// reuseInterrupted lets the new snapshot of a replica refer to the blocks of interrupted ones. Without a parent, it joins their
// line, because only that line's key opens them.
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

// InterruptReplica ends a replica that is not complete. Its blocks stay for the next replica, unless its host cannot reuse them.
//
// Its completed snapshots fail too, so that no restore takes them together with disks from another moment.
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

// cancelReplica interrupts the replica that is being made of an instance, so that other work gets the guest's disks.
// The conversion of held disks does not need those.
func cancelReplica(tx *store.Tx, instance string) error {
	if all := Replicas(tx, instance); len(all) > 0 && all[0].Has(model.SnapshotPending) && !all[0].IsHeld() {
		return InterruptReplica(tx, all[0])
	}
	return nil
}

// reportTransfer applies what a host's report says about the copy of a replica's snapshot. next has the reported state already.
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
	if r.NoRoom { // its host has removed the blocks
		next.Stored, next.Progress = 0, 0
	}
}

// ReplicaGiB returns the total size of an account's volumes in a region that have replicas.
func ReplicaGiB(r store.Reader, account, region string) (gib int) {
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

// ReplicatedGiB is ReplicaGiB for one instance or file system. Each volume counts once, however many replicas have it.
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
