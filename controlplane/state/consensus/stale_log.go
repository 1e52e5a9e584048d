package consensus

import "github.com/hashicorp/raft"

// dropStaleLog empties a log that ends before the newest snapshot. A follower has such a log if it stopped after saving the
// leader's snapshot, and before Raft deleted the old entries. The log allows no gap, so it would refuse every further entry.
func dropStaleLog(logs raft.LogStore, snapshots raft.SnapshotStore) error {
	saved, err := snapshots.List()
	if err != nil || len(saved) == 0 {
		return err
	}

	last, err := logs.LastIndex()
	if err != nil || last == 0 || last >= saved[0].Index {
		return err
	}

	first, err := logs.FirstIndex()
	if err != nil {
		return err
	}
	return logs.DeleteRange(first, last)
}
