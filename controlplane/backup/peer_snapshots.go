package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// peerLine is the original for a line of snapshots. They share blocks, so they are copied to the same peer.
type peerLine struct {
	*Service
	v store.View
	// finished are the snapshots that were completed, the oldest first. heirs are those among them that must stay readable.
	finished, heirs []*model.Snapshot
	keeper          *model.Host // of the originals; may be nil
}

func lineIDs(v store.View) []string {
	lines, backups := map[string]bool{}, planRow(v).Repository
	for x := range store.Snapshots.List(v) {
		if x.Repository != backups && isHeir(v, x) {
			lines[x.Line] = true
		}
	}
	return slices.Collect(maps.Keys(lines))
}

func isHeir(r store.Reader, x *model.Snapshot) bool {
	return x != nil && x.Replica == "" && x.Damage == "" && !erased(r, x.KMSKey, x.Key) &&
		(x.State == model.SnapshotCompleted || (x.State == model.SnapshotDeleted && lifecycle.HasDependents(r, x)))
}

func (s *Service) lineOriginal(v store.View, line string) original {
	l := &peerLine{Service: s, v: v}
	for _, x := range sortedByAge(slices.Collect(store.SnapshotsByLine.All(v, line))) {
		if x.Completed.IsZero() {
			continue
		}
		l.finished = append(l.finished, x)
		if isHeir(v, x) {
			l.heirs = append(l.heirs, x)
		}
	}
	if len(l.finished) > 0 {
		l.keeper = lifecycle.HostWithRepository(v, l.finished[0].Repository, "")
	}
	return l
}

func (l *peerLine) need(context.Context) (peerNeed, error) {
	switch h := l.keeper; {
	case len(l.heirs) == 0:
		return peerNeed{}, l.beyondRepair()
	case h == nil || !h.Up || h.Repository == "":
		return peerNeed{}, errors.New("the host with the original is down, or cannot read its repository")
	case !planRow(l.v).PeerCopies || copies.SafestRepositories(l.v, h.ID)[h.Repository]:
		return peerNeed{}, nil
	case h.PeerCopies == "" || h.Migration == "":
		return peerNeed{}, fmt.Errorf("host %s runs an older release, or accepts no connections from other hosts", h.Name)
	}
	return peerNeed{1, func(h *model.Host) bool {
		return h.ID != l.keeper.ID && h.Region == l.keeper.Region && h.Migration != "" && !l.isOriginal(cmp.Or(h.Repository, h.LastRepository))
	}}, nil
}

// isOriginal reports whether a repository has originals of the line, or is about to get them because backups were turned on.
func (l *peerLine) isOriginal(repository string) bool {
	return repository == planRow(l.v).Repository ||
		slices.ContainsFunc(l.finished, func(x *model.Snapshot) bool { return x.Repository == repository })
}

func (l *peerLine) refresh(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	copyErr := l.copyNew(ctx, c, on)
	if copyErr != nil && !lasting(copyErr) && !errors.Is(copyErr, errNoKey) { // a full peer needs its deletions all the more
		return copyErr
	}

	v := l.DB.Stale()
	return errors.Join(copyErr, l.lineOriginal(v, c.Subject).(*peerLine).collect(ctx, store.PeerCopies.Get(v, c.ID()), on))
}

// copyNew copies the snapshots that the peer lacks, and reads them back. Once a week it reads all snapshots on both hosts.
func (l *peerLine) copyNew(ctx context.Context, c *model.PeerCopy, on *model.Host) (err error) {
	began, whole := l.now(), l.isUnverified(c)
	lacks := func(x *model.Snapshot) bool { return x.PeerCopy != c.Repository }
	in := &agentpb.HoldSnapshots{From: servedBy(l.keeper), Check: l.checks(func(x *model.Snapshot) bool { return whole || lacks(x) })}
	if len(in.Check) == 0 && c.Problem == "" {
		return nil
	}
	if in.Key, err = l.lineKey(l.v, l.heirs[0]); err != nil {
		return err
	}
	for _, x := range l.finished { // later snapshots need the blocks of deleted ones
		if lacks(x) {
			in.Copy = append(in.Copy, x.ID)
		}
	}

	err = l.editCopy(ctx, c, func(c *model.PeerCopy) {
		c.Folders = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Folders, in.Copy))))
	})
	if err != nil {
		return err
	}
	out, err := l.hold(ctx, on, in)
	if slices.ContainsFunc(out.GetRepaired(), func(id string) bool { return !slices.Contains(in.Copy, id) }) {
		err = l.noteRepair(ctx, c, on)
	}
	if err == nil && whole && !c.Saved.IsZero() {
		err = l.repairOriginals(ctx, c, on, in.Key)
	}
	if err != nil {
		return err
	}

	return l.update(ctx, "CopyToPeer", func(tx *store.Tx) error {
		if err := l.noteHeld(tx, c, out.Damage); err != nil {
			return err
		}
		return edit(tx, store.PeerCopies, c.ID(), func(c *model.PeerCopy) { noteCopied(c, began, whole) })
	})
}

// checks returns the checks of some heirs. Each builds on an older heir, so that a shared block is read once.
func (l *peerLine) checks(wanted func(*model.Snapshot) bool) (all []*agentpb.HoldSnapshots_Check) {
	older, base := map[string]bool{}, ""
	for _, x := range l.heirs {
		if older[x.Parent] {
			base = x.Parent
		}
		if wanted(x) {
			all = append(all, &agentpb.HoldSnapshots_Check{Folder: x.ID, Base: base})
		}
		older[x.ID], base = true, x.ID
	}
	return all
}

// repairOriginals replaces the keeper's damaged blobs with the peer's. It looks first, because a snapshot that is deleted during
// the check also seems damaged, and must not return.
func (l *peerLine) repairOriginals(ctx context.Context, c *model.PeerCopy, peer *model.Host, key []byte) error {
	out, err := l.hold(ctx, l.keeper, &agentpb.HoldSnapshots{Key: key, Check: l.checks(func(*model.Snapshot) bool { return true })})
	if err != nil {
		return err
	}

	v := l.DB.Stale()
	damaged := l.checks(func(x *model.Snapshot) bool {
		now := store.Snapshots.Get(v, x.ID)
		return out.Damage[x.ID] != "" && isHeir(v, now) && now.Repository == x.Repository
	})
	if len(damaged) == 0 {
		return nil
	}
	out, err = l.hold(ctx, l.keeper, &agentpb.HoldSnapshots{Key: key, From: servedBy(peer), Check: damaged})
	if len(out.GetRepaired()) == 0 {
		return err
	}
	return l.noteRepair(ctx, c, l.keeper)
}

// noIntactCopy begins the Damage of a snapshot that neither host can read.
const noIntactCopy = "no intact copy exists: "

// beyondRepair names the snapshots that neither host can read, until their owners delete them.
func (l *peerLine) beyondRepair() error {
	var lost []string
	for _, x := range l.finished {
		if x.State == model.SnapshotCompleted && strings.HasPrefix(x.Damage, noIntactCopy) {
			lost = append(lost, x.ID)
		}
	}
	if lost == nil {
		return nil
	}
	return fmt.Errorf("no intact copy of %s exists; check the hosts' disks, and delete the snapshots and their images", strings.Join(lost, ", "))
}

// noteHeld records that the peer has the snapshots. Damage that remains there is also in the original.
func (l *peerLine) noteHeld(tx *store.Tx, c *model.PeerCopy, damage map[string]string) error {
	for _, then := range l.finished {
		x := store.Snapshots.Get(tx, then.ID)
		switch {
		case x == nil:
			continue
		case x.Repository != then.Repository || x.Damage != then.Damage:
			return errors.New("the snapshots have moved during the copy")
		case x.PeerCopy != c.Repository && loadsFromCopy(tx, x):
			return fmt.Errorf("a volume is still loading from the previous copy of %s", x.ID)
		}

		err := edit(tx, store.Snapshots, x.ID, func(next *model.Snapshot) {
			next.PeerCopy = c.Repository
			if isHeir(tx, x) && damage[x.ID] != "" {
				next.Damage = noIntactCopy + damage[x.ID]
			}
			if next.Damage != "" {
				next.PeerCopy = ""
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// loadsFromCopy reports whether a volume reads a snapshot's peer copy. Its guest may depend on that.
func loadsFromCopy(r store.Reader, x *model.Snapshot) bool {
	for v := range store.VolumesByLoading.All(r, x.ID) {
		if h := store.Hosts.Get(r, v.Holder()); h != nil && x.PeerCopy != "" && h.LastRepository == x.PeerCopy {
			return true
		}
	}
	return false
}

// collect frees the peer's blocks that only deleted snapshots need.
func (l *peerLine) collect(ctx context.Context, c *model.PeerCopy, on *model.Host) (err error) {
	if c == nil || len(l.heirs) == 0 || l.isOriginal(c.Repository) {
		return nil
	}
	in := &agentpb.HoldSnapshots{Key: l.heirs[0].Key}
	for _, id := range c.Folders {
		if x := store.Snapshots.Get(l.v, id); x == nil || (x.State == model.SnapshotDeleted && !isHeir(l.v, x)) {
			in.Deleted = append(in.Deleted, id)
		} else if x.PeerCopy == c.Repository && x.Damage == "" {
			in.Heirs = append(in.Heirs, id)
		}
	}
	if len(in.Deleted) == 0 || slices.Equal(in.Deleted, c.Collected) {
		return nil
	}

	if l.heirs[0].KMSKey != "" {
		if in.Key, err = envelope.DataKeyToRemove(l.v, l.Keys, in.Key); err != nil {
			return err
		}
	}
	out, err := l.hold(ctx, on, in)
	if err != nil { // an heir's manifest may need a repair
		return errors.Join(err, l.editCopy(ctx, c, func(c *model.PeerCopy) { c.Verified = time.Time{} }))
	}

	// A repair can fill a folder again for as long as the original has it.
	gone := func(id string) bool { return slices.Contains(out.Gone, id) && store.Snapshots.Get(l.v, id) == nil }
	return l.editCopy(ctx, c, func(c *model.PeerCopy) {
		c.Folders, c.Collected = slices.DeleteFunc(slices.Clone(c.Folders), gone), slices.DeleteFunc(in.Deleted, gone)
	})
}

func (l *peerLine) remove(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	var folders []string
	err := l.update(ctx, "RemovePeerCopy", func(tx *store.Tx) (err error) {
		folders, err = giveUpLineCopy(tx, c, on)
		return err
	})
	if err != nil || folders == nil {
		return err
	}

	remove := &agentpb.RemoveSnapshots{Repository: c.Repository, Folders: folders}
	if _, err := l.Hosts.Command(ctx, on.ID, &agentpb.Command{Kind: &agentpb.Command_RemoveSnapshots{RemoveSnapshots: remove}}); err != nil {
		return err
	}
	return l.forgetCopy(ctx, c)
}

// giveUpLineCopy makes sure that nothing relies on a copy, and returns the folders to delete. It returns none if the copy has become
// the original, or may still become it.
func giveUpLineCopy(tx *store.Tx, c *model.PeerCopy, on *model.Host) ([]string, error) {
	line := slices.Collect(store.SnapshotsByLine.All(tx, c.Subject))
	for _, x := range line {
		keeper := lifecycle.HostWithRepository(tx, x.Repository, "")
		switch {
		case x.Repository == c.Repository, c.Repository == planRow(tx).Repository:
			return nil, store.PeerCopies.Delete(tx, c.ID())
		case keeper != nil && keeper.Retiring && !c.Removing, x.PeerCopy == c.Repository && loadsFromCopy(tx, x):
			return nil, nil
		}
	}

	for _, x := range line {
		if x.PeerCopy != c.Repository {
			continue
		}
		if err := edit(tx, store.Snapshots, x.ID, func(x *model.Snapshot) { x.PeerCopy = "" }); err != nil {
			return nil, err
		}
	}
	if on == nil || len(c.Folders) == 0 {
		return nil, store.PeerCopies.Delete(tx, c.ID())
	}
	return c.Folders, edit(tx, store.PeerCopies, c.ID(), noteRemoving)
}

func servedBy(h *model.Host) *agentpb.PeerRepository {
	return &agentpb.PeerRepository{Host: h.ID, Address: h.Migration, Id: h.Repository}
}

func (s *Service) hold(ctx context.Context, h *model.Host, in *agentpb.HoldSnapshots) (*agentpb.HeldSnapshots, error) {
	in.Repository = h.Repository
	reply, err := s.Hosts.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_HoldSnapshots{HoldSnapshots: in}})
	if err != nil {
		return nil, fmt.Errorf("host %s: %w", h.Name, err)
	}
	out := new(agentpb.HeldSnapshots)
	return out, proto.Unmarshal(reply.Data, out)
}
