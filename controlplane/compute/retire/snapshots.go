package retire

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// moveSnapshots moves the snapshots that only this host has to another host's repository. Snapshots of one line share
// blocks, so they move together.
func (s *step) moveSnapshots(ctx context.Context, h *model.Host) error {
	if (copies.Machine{Host: h.ID}).HasBackups(s.db.Stale()) {
		return errors.New("the backups and all snapshots are on its disk; move them with `mica backup on PLACE`")
	}

	var errs []error
	tried, elsewhere := map[string]bool{}, copies.Repositories(s.db.Stale(), h.ID)
	for x := range store.Snapshots.List(s.db.Stale()) {
		needed := (x.State == model.SnapshotCompleted && x.Replica == "") || keptForAVolume(s.db.Stale(), x)
		if needed && h.Mounts(x.Repository) && !elsewhere[x.Repository] && !tried[x.Line] {
			tried[x.Line] = true
			errs = append(errs, s.moveLine(ctx, x))
		}
	}
	if h.Repository == "" && StatusOf(s.db.Stale(), h).Snapshots > 0 {
		return fmt.Errorf("its snapshots cannot be read: %s", h.RepositoryPlace)
	}
	return errors.Join(errs...)
}

// keptForAVolume reports whether a snapshot was deleted or is a replica, but a volume has yet to read it.
func keptForAVolume(r store.Reader, s *model.Snapshot) bool {
	return (s.State == model.SnapshotDeleted || s.Replica != "") && store.VolumesByLoading.First(r, s.ID) != nil
}

// moveLine copies a line, changes its rows, and only then deletes the originals.
func (s *step) moveLine(ctx context.Context, first *model.Snapshot) error {
	v := s.db.Stale()
	from, to := store.Hosts.Get(v, s.host), destination(v, s.host, first)
	folders, busy := lineIn(v, first, s.host)
	switch {
	case from == nil || !from.Retiring || busy:
		return nil
	case to == nil:
		return fmt.Errorf("snapshot %s cannot move: no other host is up, uncordoned and able to read this host's repository", first.ID)
	}

	_, err := s.hosts.Command(ctx, to.ID, &agentpb.Command{Kind: &agentpb.Command_CopySnapshots{CopySnapshots: &agentpb.CopySnapshots{
		From: &agentpb.PeerRepository{Host: from.ID, Address: from.Migration, Id: first.Repository}, To: to.Repository, Folders: folders,
	}}})
	if err != nil {
		return fmt.Errorf("host %s cannot copy snapshot %s: %w", to.Name, first.ID, err)
	}

	var moved []string
	err = s.update(ctx, func(tx *store.Tx, _ *model.Host) (err error) {
		moved, err = recordMove(tx, first, s.host, to, folders)
		return err
	})
	if err != nil || moved == nil { // the next look copies what has changed
		return err
	}

	// Snapshots that were deleted during the copy have no row in either repository.
	gone := slices.DeleteFunc(folders, func(id string) bool { return slices.Contains(moved, id) })
	return errors.Join(s.remove(ctx, from.ID, first.Repository, moved), s.remove(ctx, to.ID, to.Repository, gone))
}

// recordMove gives a line's rows the repository of another host, and returns their IDs. It does nothing if the copy is outdated.
func recordMove(tx *store.Tx, first *model.Snapshot, from string, to *model.Host, copied []string) ([]string, error) {
	line, busy := lineIn(tx, first, from)
	isNew := func(id string) bool { return !slices.Contains(copied, id) }
	if now := store.Hosts.Get(tx, to.ID); busy || now == nil || now.Repository != to.Repository || slices.ContainsFunc(line, isNew) {
		return nil, nil
	}

	for _, id := range line {
		next := *store.Snapshots.Get(tx, id)
		next.Repository, next.Host = to.Repository, to.ID
		if next.PeerCopy == to.Repository {
			next.PeerCopy = ""
		}
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return nil, err
		}
	}
	return line, nil
}

func (s *step) remove(ctx context.Context, host, repository string, folders []string) error {
	if len(folders) == 0 {
		return nil
	}
	remove := &agentpb.RemoveSnapshots{Repository: repository, Folders: folders}
	_, err := s.hosts.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_RemoveSnapshots{RemoveSnapshots: remove}})
	return err
}

// lineIn returns the snapshots of a line that are in its first snapshot's repository, and whether the host is still using that
// repository for a snapshot, an export or a volume.
func lineIn(r store.Reader, first *model.Snapshot, host string) (ids []string, busy bool) {
	for x := range store.SnapshotsByLine.All(r, first.Line) {
		if x.Repository == first.Repository {
			ids = append(ids, x.ID)
		}
		for copied := range store.SnapshotsBySource.All(r, x.ID) {
			busy = busy || copied.State == model.SnapshotPending
		}
	}
	for c := range store.PeerCopiesOf.All(r, model.PeerSnapshots.Key(first.Line)) { // the deletion could hit the moved blocks
		h := lifecycle.HostWithRepository(r, c.Repository, host)
		busy = busy || (c.Removing && h != nil && h.Up)
	}

	for x := range store.SnapshotsByBusy.All(r, host) {
		busy = busy || x.State == model.SnapshotPending
	}
	for t := range store.ImageTasks.List(r) {
		busy = busy || (t.Exports() && t.Host == host)
	}
	for v := range store.VolumesByHost.All(r, host) {
		busy = busy || (v.Loading && v.Holder() == host)
	}
	return ids, busy
}

// destination returns the host with the most free space that can take a snapshot, or nil.
func destination(r store.Reader, from string, s *model.Snapshot) (best *model.Host) {
	for h := range store.Hosts.List(r) {
		ready := h.ID != from && h.Up && !h.Cordoned && h.Unready == "" && h.Repository != ""
		if ready && lifecycle.CanRead(r, s, h) && (best == nil || h.FreeMiB > best.FreeMiB) {
			best = h
		}
	}
	return best
}
