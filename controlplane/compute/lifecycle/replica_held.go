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

// A replica is a set of snapshots that another host, the peer, keeps for a failover. If an instance moves to its peer,
// the disks and the replica end up on one machine. The previous host therefore keeps its old files, called held disks,
// and converts them into the next replica. A failover can use held disks as soon as the move is recorded.

// canHoldDisks reports whether a host can keep the files of volumes that move away, as held disks. h may be nil.
func canHoldDisks(r store.Reader, h *model.Host) bool {
	if h == nil || h.Storage != "" || h.Retiring {
		return false
	}
	return r.Knows(schema.HeldDisks) && slices.Contains(h.Features, model.FeatureHeldDisks)
}

// holdCopiedDisk keeps the old file of a volume that has just been copied to another host as a held disk, if one is
// needed.
func holdCopiedDisk(tx *store.Tx, v *model.Volume) error {
	if v.IsCD() {
		return nil
	}
	return holdDisks(tx, cmp.Or(v.Instance, v.FileSystem), v.From, v.Host, []*model.Volume{v})
}

// holdDisks records the files that the volumes leave on their previous host, from, as a replica of the instance or file
// system with the given ID. It does nothing if another replica would survive the loss of the new host, to. Call it
// before a guest has written to the volumes on the new host.
func holdDisks(tx *store.Tx, id, from, to string, volumes []*model.Volume) error {
	x, source := ReplicatedOf(tx, id), store.Hosts.Get(tx, from)
	if !canHoldDisks(tx, source) || !needsHeldDisks(tx, x, to) {
		return nil
	}

	moment, at := ids.New(ids.Snapshot), heldReplicaTimestamp(tx, x)
	if begun := heldReplicaToJoin(tx, x, from, volumes); begun != nil {
		moment, at = begun.Moment, begun.Created
	}

	for _, v := range volumes {
		repository := repositoryForHeld(source, x, v)
		if v.Holder() != from || v.Arriving || CheckVolumeUsable(v) != nil || repository == "" {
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

// needsHeldDisks reports whether a replicated instance or file system would have no replica on another machine after
// moving to a host's local disks.
func needsHeldDisks(r store.Reader, x Replicated, host string) bool {
	if h := store.Hosts.Get(r, host); x.Every == 0 || h == nil || h.Storage != "" {
		return false
	}
	if x.Plan.OverQuota != "" && ReplicatedGiB(r, x.ID) == 0 {
		return false
	}
	return x.replicaSurviving(r, host) == nil
}

// heldReplicaTimestamp returns the creation time for a replica of held disks. That is normally now, because the guest
// runs on its new host only after the move is recorded. But a failover rejects a replica that lacks a volume which was
// attached at its creation time. If a volume leaves no file behind, the replica is therefore dated just before that
// volume was attached.
func heldReplicaTimestamp(tx *store.Tx, x Replicated) time.Time {
	at := tx.Now()
	for _, v := range x.Volumes {
		if (v.Arriving || !mayHaveData(v)) && !v.Attached.After(at) {
			at = v.Attached.Add(-time.Nanosecond)
		}
	}
	return at
}

// heldReplicaToJoin returns a snapshot of the replica of held disks to which the given volumes should be added, or nil.
// The volumes of a stopped instance move one by one, but represent one point in time as long as no guest has run.
func heldReplicaToJoin(r store.Reader, x Replicated, from string, volumes []*model.Volume) *model.Snapshot {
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

// hasRunSince reports whether a guest of an instance began to run at or after the given time.
func hasRunSince(r store.Reader, instance string, since time.Time) bool {
	for b := range store.BootsByInstance.All(r, instance) {
		if !b.RunTime.Began.Before(since) {
			return true
		}
	}
	return false
}

// repositoryForHeld returns the ID of the repository (a store of snapshot blocks) into which a host converts a volume's
// held disk, or "".
func repositoryForHeld(h *model.Host, x Replicated, v *model.Volume) string {
	chosen := ""
	if x.Plan.Peer == h.ID {
		chosen = h.RepositoryIn(x.Plan.Pool)
	}
	return cmp.Or(chosen, h.RepositoryIn(v.Pool), h.RepositoryIn(model.DefaultPool))
}

// restoreFromHeldDisk restores the volume next from s, a held disk that has not been converted yet. The host renames
// the held file to become the volume again, so the restore needs neither a conversion nor additional space.
func restoreFromHeldDisk(tx *store.Tx, next *model.Volume, s *model.Snapshot) error {
	next.Host, next.Renames, next.Made = s.Host, s.Held.File, true
	next.SnapshotID, next.ImageDigest = "", s.Held.ImageDigest
	next.Restore, next.Loading = "", false
	next.Leftovers = slices.DeleteFunc(slices.Clone(next.Leftovers), func(host string) bool { return host == s.Host })

	if err := store.Volumes.Put(tx, next); err != nil {
		return err
	}
	return DeleteSnapshot(tx, s)
}

// heldDiskBeingRestored returns the snapshot row of the held disk from which a volume is being restored, or nil.
func heldDiskBeingRestored(r store.Reader, v *model.Volume) *model.Snapshot {
	for s := range store.SnapshotsByVolume.All(r, v.ID) {
		if v.Renames != "" && s.Held.File == v.Renames {
			return s
		}
	}
	return nil
}

// placeMove chooses the destination for an instance that leaves its host. It prefers the host with the instance's
// replica, which already has most of the data. If the current host cannot keep the old files as the next replica,
// placeMove avoids the replica's host instead, so that the replica stays on a second machine.
func placeMove(tx *store.Tx, i *model.Instance, request scheduler.Request, policy scheduler.Policy) (scheduler.Placement, scheduler.Explanation) {
	view := View(tx, i.Region, policy)
	x := ReplicatedOf(tx, i.ID)
	if x.RecoveryPoint(tx) == nil {
		return scheduler.Place(view, request)
	}

	preferred, holds := request, canHoldDisks(tx, x.Home)
	preferred.Hosts = slices.DeleteFunc(append([]string{}, request.Hosts...), func(host string) bool {
		isPeer := x.replicaSurviving(tx, host) == nil
		return isPeer != holds
	})
	if place, why := scheduler.Place(view, preferred); len(place.Assignments) > 0 {
		return place, why
	}
	return scheduler.Place(view, request)
}
