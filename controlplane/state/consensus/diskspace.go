package consensus

import (
	"time"
)

const (
	// scarce is how little free space makes this server part with old entries: a new segment of
	// the log takes 64 MiB at once, and so does each change of the leader that others did not follow.
	scarce = 192 << 20
	// keepScarce is how many entries stay then, for followers that are a little behind.
	keepScarce = 1 << 10
	lookEvery  = 5 * time.Second
)

// watchRoom makes room on the log's disk while there is some left: a server whose log finds none ends.
func (n *Node) watchRoom() {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			free, err := freeSpace(n.cfg.Dir)
			if err != nil || free >= scarce {
				continue
			}
			if err := n.makeRoom(keepScarce); err != nil {
				n.cfg.Logger.Warn("the Raft log's disk is almost full, and old entries cannot be deleted", "free_mib", free>>20, "err", err)
			}
		case <-n.stop:
			return
		}
	}
}

// makeRoom takes a snapshot and drops all entries before it but some, unless there are only few.
func (n *Node) makeRoom(keep uint64) error {
	first, err := n.disk.logs.FirstIndex()
	if err != nil || n.raft.AppliedIndex() < first+2*keep {
		return err
	}
	usual := n.raft.ReloadableConfig()
	less := usual
	less.TrailingLogs = keep
	if err := n.raft.ReloadConfig(less); err != nil {
		return err
	}
	defer func() { _ = n.raft.ReloadConfig(usual) }() // which was valid before
	if err := n.Snapshot(); err != nil {
		return err
	}
	// Nothing goes while nothing was written since the last snapshot.
	if now, err := n.disk.logs.FirstIndex(); err != nil || now == first {
		return err
	}
	n.cfg.Logger.Warn("the Raft log's disk is almost full; deleted old entries, which shortens the audit trail")
	return nil
}
