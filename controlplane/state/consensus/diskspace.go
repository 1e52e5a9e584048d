package consensus

import (
	"time"
)

const (
	// scarce is the free space below which this server deletes old entries. Each new log segment preallocates 64 MiB,
	// and each leader change that discards unreplicated entries starts a segment.
	scarce = 192 << 20
	// keepScarce is the number of entries that are kept when space is low, for followers that are slightly behind.
	keepScarce = 1 << 10
	lookEvery  = 5 * time.Second
)

// watchRoom frees space on the log's disk before the disk is full, because a failed write to the log stops the server.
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

// makeRoom takes a snapshot and deletes all but the last keep entries. It does nothing if the log is already short.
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
	defer func() { _ = n.raft.ReloadConfig(usual) }() // this configuration was valid before
	if err := n.Snapshot(); err != nil {
		return err
	}
	// No entries are deleted if nothing was written since the last snapshot.
	if now, err := n.disk.logs.FirstIndex(); err != nil || now == first {
		return err
	}
	n.cfg.Logger.Warn("the Raft log's disk is almost full; deleted old entries, which shortens the audit trail")
	return nil
}
