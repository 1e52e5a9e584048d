package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// A move to the host that has the replica would leave both copies on one machine. The previous host therefore holds its disks, and
// converts them into the next replica. They count as a recovery point from the transaction that ends the move.

// canHoldDisks reports whether a host keeps the disks of volumes that move away. The host may be nil.
func canHoldDisks(r store.Reader, h *model.Host) bool {
	if h == nil || h.Storage != "" || h.Retiring {
		return false
	}
	return r.Knows(schema.HeldDisks) && slices.Contains(h.Features, model.FeatureHeldDisks)
}

// holdCopiedDisk is holdDisks for a volume whose copy from another host is complete.
func holdCopiedDisk(tx *store.Tx, v *model.Volume) error {
	if v.IsCD() {
		return nil
	}
	return holdDisks(tx, cmp.Or(v.Instance, v.FileSystem), v.From, v.Host, []*model.Volume{v})
}

// holdDisks records the files that some volumes of an instance or a file system leave behind as its replica, unless another replica
// survives their new host. No guest may have written to them on that host yet.
func holdDisks(tx *store.Tx, id, from, to string, volumes []*model.Volume) error {
	x, source := ReplicatedOf(tx, id), store.Hosts.Get(tx, from)
	if !canHoldDisks(tx, source) || !needsHeldDisks(tx, x, to) {
		return nil
	}

	moment, at := ids.New(ids.Snapshot), heldTime(tx, x)
	if begun := unfinishedMove(tx, x, from, volumes); begun != nil {
		moment, at = begun.Moment, begun.Created
	}

	for _, v := range volumes {
		repository := repositoryForHeld(source, x, v)
		if v.Holder() != from || v.Arriving || Usable(v) != nil || repository == "" {
			continue
		}

		left := *v
		left.Host = from
		held := model.HeldDisk{File: ids.New(ids.Volume), ImageDigest: v.ImageDigest, EncryptedAs: v.PassphraseID()}
		s, err := BeginFullSnapshot(tx, &left, model.Snapshot{Replica: id, Moment: moment, Repository: repository, Held: held})
		if err != nil {
			return err
		}

		dated := *s
		dated.Created, dated.Begun = at, true
		if err := store.Snapshots.Put(tx, &dated); err != nil {
			return err
		}
	}
	return nil
}

// needsHeldDisks reports whether an instance or a file system would lack a replica on the local disks of a host.
func needsHeldDisks(r store.Reader, x Replicated, host string) bool {
	if h := store.Hosts.Get(r, host); x.Every == 0 || h == nil || h.Storage != "" {
		return false
	}
	if x.Plan.OverQuota != "" && ReplicatedGiB(r, x.ID) == 0 {
		return false
	}
	return x.replicaWithout(r, host) == nil
}

// heldTime returns the time of the disks that a move leaves. The guest runs on its new host only after the move is recorded, so they
// have all writes until now. A volume that has no file to leave must count as attached later, or no failover would accept them.
func heldTime(tx *store.Tx, x Replicated) time.Time {
	at := tx.Now()
	for _, v := range x.Volumes {
		if (v.Arriving || !written(v)) && !v.Attached.After(at) {
			at = v.Attached.Add(-time.Nanosecond)
		}
	}
	return at
}

// unfinishedMove returns a snapshot of the held replica to which some volumes belong, or nil. The volumes of a stopped instance arrive
// one by one, but are from one moment as long as no guest has run.
func unfinishedMove(r store.Reader, x Replicated, from string, volumes []*model.Volume) *model.Snapshot {
	for _, replica := range Replicas(r, x.ID) {
		first := replica[0]
		if first.Held.File == "" {
			continue
		}

		joins := func(v *model.Volume) bool {
			isPart := slices.ContainsFunc(replica, func(s *model.Snapshot) bool { return s.Volume == v.ID })
			return !isPart && !first.Created.Before(v.Attached) && !first.Created.Before(v.Filled)
		}
		if first.Host == from && len(volumes) == 1 && joins(volumes[0]) && !hasRunSince(r, x.ID, first.Created) {
			return first
		}
		break
	}
	return nil
}

// hasRunSince reports whether a guest of an instance has begun to run at a time or later.
func hasRunSince(r store.Reader, instance string, since time.Time) bool {
	for b := range store.BootsByInstance.All(r, instance) {
		if !b.RunTime.Began.Before(since) {
			return true
		}
	}
	return false
}

// repositoryForHeld returns the repository into which a host converts its file of a volume, or "".
func repositoryForHeld(h *model.Host, x Replicated, v *model.Volume) string {
	chosen := ""
	if x.Plan.Peer == h.ID {
		chosen = h.RepositoryIn(x.Plan.Pool)
	}
	return cmp.Or(chosen, h.RepositoryIn(v.Pool), h.RepositoryIn(model.DefaultPool))
}

// returnToHeldDisk stores a volume that returns to a disk which is still held. The file itself becomes the volume again, so the guest
// needs neither the conversion nor the room for it.
func returnToHeldDisk(tx *store.Tx, next *model.Volume, s *model.Snapshot) error {
	next.Host, next.Renames, next.Made = s.Host, s.Held.File, true
	next.SnapshotID, next.ImageDigest = "", s.Held.ImageDigest
	next.Restore, next.Loading = "", false
	next.Leftovers = slices.DeleteFunc(slices.Clone(next.Leftovers), func(host string) bool { return host == s.Host })

	if err := store.Volumes.Put(tx, next); err != nil {
		return err
	}
	return DeleteSnapshot(tx, s)
}

// returnedTo returns the snapshot of the held disk to which a volume is returning, or nil.
func returnedTo(r store.Reader, v *model.Volume) *model.Snapshot {
	for s := range store.SnapshotsByVolume.All(r, v.ID) {
		if v.Renames != "" && s.Held.File == v.Renames {
			return s
		}
	}
	return nil
}

// placeMove chooses among the hosts of a request for an instance that leaves its host. It prefers the peer, which has most of the data
// already. If the instance's host cannot hold the disks, it avoids the peer instead, so that the replica stays a second copy.
func placeMove(tx *store.Tx, i *model.Instance, request scheduler.Request, policy scheduler.Policy) (scheduler.Placement, scheduler.Explanation) {
	view := View(tx, i.Region, policy)
	x := ReplicatedOf(tx, i.ID)
	if x.RecoveryPoint(tx) == nil {
		return scheduler.Place(view, request)
	}

	preferred, holds := request, canHoldDisks(tx, x.Home)
	preferred.Hosts = slices.DeleteFunc(append([]string{}, request.Hosts...), func(host string) bool {
		isPeer := x.replicaWithout(tx, host) == nil
		return isPeer != holds
	})
	if place, why := scheduler.Place(view, preferred); len(place.Assignments) > 0 {
		return place, why
	}
	return scheduler.Place(view, request)
}
