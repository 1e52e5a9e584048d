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

// promoteCopiesOf is promoteCopies for a host that is being removed.
func promoteCopiesOf(tx *store.Tx, host string) error {
	h := store.Hosts.Get(tx, host)
	if h == nil {
		return nil
	}
	return promoteCopies(tx, cmp.Or(h.Repository, h.LastRepository), host)
}

// promoteCopies makes peer copies the originals of a repository's snapshots, if no host besides one has that repository any more.
//
// A line moves as a whole, because a collection must know all snapshots that can refer to a block. A snapshot that was not copied is
// therefore lost even if the repository returns.
func promoteCopies(tx *store.Tx, lost, besides string) error {
	exists := copies.Repositories(tx, besides)
	if lost == "" || exists[lost] {
		return nil
	}
	successors := map[string]string{} // by line
	for s := range store.Snapshots.List(tx) {
		if s.Repository == lost && exists[s.PeerCopy] {
			successors[s.Line] = s.PeerCopy
		}
	}

	for line, to := range successors {
		keeper := ptr.Val(KeeperOf(tx, to, besides)).ID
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

func promoted(s model.Snapshot, to, keeper string) *model.Snapshot {
	copied := s.PeerCopy == to
	switch {
	case s.State == model.SnapshotPending:
		s.State, s.Message = model.SnapshotError, "the host was lost before the snapshot was complete"
	case !copied:
		s.Damage = model.DamageNotCopied
	case strings.HasPrefix(s.Damage, leftBehind):
		s.Damage = ""
	}

	if copied || s.State == model.SnapshotDeleted { // a lost snapshot keeps naming the host that has lost it
		s.Host = keeper
	}
	s.Repository, s.PeerCopy = to, ""
	return &s
}
