package dispatch

import (
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// addSnapshot tells this host about a snapshot that it must create, or must receive from another host as a replica (a
// copy of a volume, kept in case the volume's host fails). It reports whether there is such work.
func (a *assigner) addSnapshot(id string) (exists bool) {
	s := store.Snapshots.Get(a.r, id)
	if s != nil && s.State == model.SnapshotPending && s.Peer == a.host {
		a.put("replica/"+id, &agentpb.Item{Value: &agentpb.Item_IncomingReplica{IncomingReplica: &agentpb.IncomingReplica{Host: s.Host}}})
		return true
	}

	if s == nil || s.Host != a.host || s.State != model.SnapshotPending || s.Open() {
		return false
	}
	if s.IsHeld() {
		a.addHeldDisk(s)
		return true
	}

	out := &agentpb.Snapshot{Id: id, VolumeId: s.Volume, Parent: s.Parent, Source: s.Source, Key: keyUnlessKMS(s), Rebooted: s.Rebooted, Begun: s.Begun, Moment: s.Moment}
	out.ReportVariables, out.Replica = a.needsUEFIVariables(s), s.Replica != ""
	out.Resumable, out.Reuses, out.BandwidthKib = s.Transfer.Resumable, s.Transfer.Reuses, int64(s.Transfer.BandwidthKiB)

	if s.Peer != "" {
		out.To = &agentpb.PeerRepository{Host: s.Peer, Id: s.Repository}
		if peer := store.Hosts.Get(a.r, s.Peer); peer != nil {
			out.To.Address = peer.Migration
		}
	}
	if source := store.Snapshots.Get(a.r, s.Source); source != nil {
		out.SourceAt = a.snapshotPeer(source)
	}

	if s.Copied {
		out.VolumeId = ""
	}
	if s.Import.Is() {
		out.VolumeId, out.Import = "", &agentpb.Import{
			Url: s.Import.URL, Reach: s.Import.Reach, Place: s.Import.Place, Object: s.Import.Object, Digest: s.Import.Digest, Format: s.Import.Format, Bootable: s.Import.Bootable,
			Upload: s.Import.Upload, Checksum: s.Import.Checksum, ChecksumList: s.Import.ChecksumList, FromServer: s.Import.Grant.Is(),
			AllDisks: s.Import.OVA.All, Described: s.Import.Stage == "converting", Disk: int32(s.Import.OVA.Index), Root: s.Import.OVA.Root,
		}
	}
	if u := s.Upload; u.Sent {
		out.VolumeId, out.Upload = "", &agentpb.Upload{SizeGib: int64(s.SizeGiB), Blocks: u.Blocks, Checksum: u.Checksum, Temporary: u.Temporary}
	}

	a.put("snapshot/"+id, &agentpb.Item{Value: &agentpb.Item_Snapshot{Snapshot: out}})
	return true
}

// addHeldDisk tells this host about a held disk: the old file of a volume that has moved to another host. This host
// must keep the file, and convert it into the snapshot s, which serves as the volume's replica.
func (a *assigner) addHeldDisk(s *model.Snapshot) {
	out := &agentpb.HeldDisk{
		Snapshot:   &agentpb.Snapshot{Id: s.ID, VolumeId: s.Volume, Parent: s.Parent, Key: keyUnlessKMS(s), Replica: true},
		Repository: s.Repository,
		File:       &agentpb.Volume{Id: s.Held.File, ImageDigest: s.Held.ImageDigest, SizeGib: int32(s.SizeGiB), Encrypted: s.KMSKey != ""},
	}
	a.put("held/"+s.ID, &agentpb.Item{Value: &agentpb.Item_HeldDisk{HeldDisk: out}})
}

// addExport tells this host about a task that exports a disk image to an S3 bucket. It reports whether this host has to
// run that task.
func (a *assigner) addExport(id string) (exists bool) {
	t := store.ImageTasks.Get(a.r, id)
	if t == nil || !t.Exports() || t.Host != a.host {
		return false
	}
	out := &agentpb.Export{Id: id, Snapshot: t.SnapshotID, Digest: t.Digest, Format: strings.ToLower(t.Format), Place: t.Place, Object: t.Object}
	out.ToServer = t.Grant.Is()
	if s := store.Snapshots.Get(a.r, t.SnapshotID); s != nil {
		out.Key = keyUnlessKMS(s)
	}
	a.put("export/"+id, &agentpb.Item{Value: &agentpb.Item_Export{Export: out}})
	return true
}

// addSnapshotLine tells this host which snapshots it must delete from a line, which is a chain of snapshots that share
// blocks. The message also lists the heirs: the snapshots whose blocks must be kept. A deleted snapshot counts as an
// heir while a pending snapshot or a volume still reads from it. addSnapshotLine reports whether the line has any
// deleted snapshot that this host must remove, now or later.
func (a *assigner) addSnapshotLine(id string) (exists bool) {
	out := &agentpb.Line{Id: id}
	for s := range store.SnapshotsByLine.All(a.r, id) {
		// When the replication of an instance's volumes is interrupted, even its completed snapshots are marked as
		// failed. Their data still exists, and other snapshots may depend on it.
		wasCompleted := s.State == model.SnapshotError && s.Replica != "" && !s.Completed.IsZero()
		switch {
		case s.State == model.SnapshotCompleted, (s.State == model.SnapshotDeleted || wasCompleted) && lifecycle.HasDependents(a.r, s):
			// Skip a snapshot whose data was lost with its host. It has no list of blocks, so as an heir it would make
			// every deletion in the line fail.
			if s.Damage != model.DamageNotCopied {
				out.Heirs = append(out.Heirs, s.ID)
			}
		case s.State == model.SnapshotDeleted && s.Host == a.host:
			out.Deleted, out.Key = append(out.Deleted, s.ID), keyUnlessKMS(s)
			out.Repository = replicaRepository(s)
		}
		exists = exists || (s.State == model.SnapshotDeleted && s.Host == a.host)
	}

	if len(out.Deleted) > 0 {
		a.put("line/"+id, &agentpb.Item{Value: &agentpb.Item_Line{Line: out}})
	}
	return exists
}

// snapshotStates maps the state that a host reports for a snapshot to the state that is stored.
var snapshotStates = map[agentpb.SnapshotStatus_State]model.SnapshotState{
	agentpb.SnapshotStatus_PENDING: model.SnapshotPending, agentpb.SnapshotStatus_COMPLETED: model.SnapshotCompleted,
	agentpb.SnapshotStatus_FAILED: model.SnapshotError, agentpb.SnapshotStatus_GONE: model.SnapshotDeleted,
}

func fromSnapshotStatus(x *agentpb.SnapshotStatus) lifecycle.SnapshotReport {
	return lifecycle.SnapshotReport{
		ID: x.Id, State: snapshotStates[x.State], Progress: int(x.Progress), Message: x.Message, Stored: x.Stored, Begun: x.Begun, Written: fromUnixSeconds(x.Written),
		Appliance: fromAppliance(x.Appliance), DataMiB: int(x.DataMib), NoRoom: x.NoRoom, Interrupted: x.Interrupted,
		SizeGiB: int(x.SizeGib), Bytes: x.Bytes, Stage: x.Stage, BootMode: x.BootMode, Checksum: x.Checksum, ISO: x.Iso, UefiData: x.UefiData,
	}
}

// fromUnixSeconds converts a Unix time that a host reports. Zero becomes the zero Time.
func fromUnixSeconds(unix int64) time.Time {
	if unix == 0 {
		return time.Time{}
	}
	return time.Unix(unix, 0)
}
