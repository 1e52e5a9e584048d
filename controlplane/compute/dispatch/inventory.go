package dispatch

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// rejoinWindow applies to a host that was removed from the cluster and has joined again. For this long after it
// registers, the host is asked for its inventory, the list of the guests and volumes that it still has.
const rejoinWindow = 10 * time.Minute

// needsInventory reports whether a host may have guests or volumes that the cluster's database does not know. That
// happens after the database is restored from a backup, and when a removed host rejoins.
func (s *Server) needsInventory(hello *agentpb.Hello) bool {
	v := s.DB.Stale()
	was, h := hello.History, store.Hosts.Get(v, hello.HostId)
	if was == nil || h == nil || was.Cluster != s.history(v).Cluster || !v.Knows(schema.Copies) {
		return false
	}

	restores := v.Version().Epoch / store.Generation
	return was.Epoch/store.Generation < restores || (hello.Rejoined && (restores > 0 || v.Now().Sub(h.Registered) < rejoinWindow))
}

// takeInventory asks a host for its guests and volumes, and records them before the host is told what to run. It
// returns the volumes whose files on this host are obsolete, because the volumes have since been restored on another
// host.
func (s *Server) takeInventory(stream agentpb.Control_SessionServer, hello *agentpb.Hello) (obsolete []string, err error) {
	if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_SendInventory{SendInventory: true}}); err != nil {
		return nil, err
	}
	answer, err := stream.Recv()
	if err != nil {
		return nil, err
	}
	in := answer.GetInventory()
	if in == nil {
		return nil, errors.New("the host did not send its inventory")
	}

	// listed is true for each volume that the host has, unless the volume is being deleted or is still being copied
	// from another host.
	ctx, host, listed := stream.Context(), hello.HostId, map[string]bool{}
	for _, v := range in.Volumes {
		listed[v.Id] = !v.Deleted && !v.Incoming && v.From == nil
	}

	regained := matchLostVolumes(s.DB.Stale(), in, listed)
	renamed := matchKeptVolumes(s.DB.Stale(), host, in, listed)

	for _, v := range in.Volumes {
		// Label dates the file's content; old releases saved none, so their files are judged only on a rejoined host.
		dated := v.Label != nil || hello.Rejoined
		if row := store.Volumes.Get(s.DB.Stale(), v.Id); listed[v.Id] && dated && lifecycle.Obsolete(row, host, fromNanos(v.Label.GetFilled())) {
			obsolete = append(obsolete, v.Id)
		}
	}

	err = s.updateInventory(ctx, host, func(tx *store.Tx) error {
		if err := markRenamed(tx, renamed); err != nil {
			return err
		}
		if err := regainKeptVolumes(tx, host, regained); err != nil {
			return err
		}
		return lifecycle.MarkUnlistedMissing(tx, host, listed)
	})
	if err != nil {
		return nil, err
	}

	for _, found := range s.groupInventory(host, in, listed) {
		if err := s.recordFound(ctx, host, found); err != nil {
			return nil, err
		}
	}

	if len(obsolete) > 0 {
		s.Log.Warn("a host has files of volumes that were restored elsewhere, and renames them to *.before-restore-*", "host_id", host, "volumes", obsolete)
	}
	s.Log.Info("compared a host's guests and volumes with the state", "host_id", host, "volumes", len(in.Volumes), "boots", len(in.Boots))
	return obsolete, nil
}

// updateInventory runs fn in a database transaction that is attributed to a host's inventory.
func (s *Server) updateInventory(ctx context.Context, host string, fn func(*store.Tx) error) error {
	return s.DB.Update(ctx, store.Meta{Action: "TakeInventory", Actor: host}, fn)
}

// recordFound writes to the database one instance with its volumes, or one detached volume, that a host has reported.
// If the guest's rows cannot be recreated, for example because its subnet is unknown, recordFound writes the rest
// without the guest.
func (s *Server) recordFound(ctx context.Context, host string, found lifecycle.InventoryEntry) error {
	take := func(tx *store.Tx) error { return lifecycle.ApplyInventoryEntry(tx, host, found) }
	err := s.updateInventory(ctx, host, take)
	if err == nil || found.Guest == nil || ctx.Err() != nil || errors.Is(err, store.ErrNotLeader) || errors.Is(err, store.ErrUnknownOutcome) {
		return err
	}

	s.Log.Warn("cannot adopt a guest", "host_id", host, "instance_id", found.Instance, "err", err)
	found.Guest = nil
	return s.updateInventory(ctx, host, take)
}

// groupInventory splits an inventory into one entry for each instance with its volumes, and one entry for each detached
// volume. It leaves out the volumes that are not true in listed.
func (s *Server) groupInventory(host string, in *agentpb.Inventory, listed map[string]bool) (out []lifecycle.InventoryEntry) {
	groups, volumes := map[string]lifecycle.InventoryEntry{}, map[string]*agentpb.Volume{}
	for _, v := range in.Volumes {
		volumes[v.Id] = v
	}

	for _, b := range in.Boots {
		found := lifecycle.InventoryEntry{
			Instance: b.InstanceId, Epoch: b.Epoch, LastEpoch: b.LastEpoch, Cause: model.EndCause(b.Cause), DiskDeleted: b.DiskDeleted,
			Assigned: b.Assigned != nil,
		}
		if b.Assigned != nil && found.Cause != model.EndMoved {
			found.Guest = adoptionOf(host, b.Assigned, volumes)
		}
		groups[b.InstanceId] = found
	}

	for _, v := range in.Volumes {
		if !listed[v.Id] || v.Label == nil || !ids.Valid(ids.Volume, v.Id) {
			continue
		}
		key := cmp.Or(v.Label.Instance, v.Id)
		found := groups[key]
		found.Instance = v.Label.Instance
		found.Volumes = append(found.Volumes, lifecycle.FoundVolume{
			Volume: volumeFromLabel(host, v), Copying: v.To != "", BaseRepository: v.SnapshotRepository, BaseKey: v.SnapshotKey,
		})
		groups[key] = found
	}

	for _, key := range slices.Sorted(maps.Keys(groups)) {
		out = append(out, groups[key])
	}
	return out
}

// adoptionOf rebuilds a guest's database rows from b, the description of the guest that its host last received from a
// server. volumes contains the host's volumes by ID. It returns nil if the description is incomplete.
func adoptionOf(host string, b *agentpb.Boot, volumes map[string]*agentpb.Volume) *lifecycle.Adoption {
	g := &agentpb.KeptGuest{Boot: b, Volume: volumes[b.RootVolume], Phase: int32(model.PhaseRunning)}
	for _, d := range b.Disks {
		if v := volumes[d.VolumeId]; v != nil {
			g.Disks = append(g.Disks, v)
		}
	}

	stray, err := toStray(host, g)
	if err != nil {
		return nil
	}
	rows, _ := adoption(stray) // rows is nil if there is an error
	return rows
}
