package lifecycle

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A repository stores the blocks of snapshots. A snapshot's peer copy is a second copy of its blocks in another host's
// repository. A line is a series of incremental snapshots that share blocks.

// promoteCopiesOf makes the snapshots in the repository of a host that is being removed use their peer copies instead.
func promoteCopiesOf(tx *store.Tx, host string) error {
	h := store.Hosts.Get(tx, host)
	if h == nil {
		return nil
	}
	return promoteCopies(tx, cmp.Or(h.Repository, h.LastRepository), host)
}

// promoteCopies makes the snapshots in a lost repository use their peer copies instead. It does nothing if a host still
// has that repository, not counting the host with the ID besides.
//
// All snapshots of a line move together, because garbage collection must know every snapshot that can refer to a block.
// A snapshot that was not copied is therefore lost even if the repository returns.
func promoteCopies(tx *store.Tx, lost, besides string) error {
	exists := copies.Repositories(tx, besides)
	if lost == "" || exists[lost] {
		return nil
	}

	successors := map[string]string{} // line -> the repository with its peer copies
	for s := range store.Snapshots.List(tx) {
		if s.Repository == lost && exists[s.PeerCopy] {
			successors[s.Line] = s.PeerCopy
		}
	}

	for line, to := range successors {
		keeper := ptr.Val(HostWithRepository(tx, to, besides)).ID
		for _, s := range slices.Collect(store.SnapshotsByLine.All(tx, line)) {
			if s.Repository != lost {
				continue
			}
			if err := putSnapshot(tx, promoted(*s, to, keeper)); err != nil {
				return err
			}
		}
	}
	return nil
}

// promoted returns a snapshot's row after its line has moved to the repository to, which is on the host keeper.
func promoted(s model.Snapshot, to, keeper string) *model.Snapshot {
	copied := s.PeerCopy == to
	switch {
	case s.State == model.SnapshotPending:
		s.State, s.Message = model.SnapshotError, "the host was lost before the snapshot was complete"
	case !copied:
		s.Damage = model.DamageNotCopied
	case strings.HasPrefix(s.Damage, unreachablePrefix):
		s.Damage = ""
	}

	if copied || s.State == model.SnapshotDeleted { // an uncopied snapshot keeps the ID of the host on which it was lost
		s.Host = keeper
	}
	s.Repository, s.PeerCopy = to, ""
	return &s
}
