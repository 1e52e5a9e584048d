package consensus

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/store"
)

// WriteState writes the newest state that is here, as a snapshot. For all that was
// answered before, Read first.
func (n *Node) WriteState(w io.Writer) (store.Version, error) {
	s := n.replica.Snapshot()
	_, err := s.WriteTo(w)
	return s.Version, err
}

// currentTerm is where Raft keeps its term.
var currentTerm = []byte("CurrentTerm")

// firstTerm is the term of a state that was restored: it begins a log of its own.
const firstTerm = 1

// Restore makes a server of its own, in a Dir without state, that begins with a state of
// WriteState. address is where the others will reach it.
func Restore(cfg Config, address string, state io.Reader) error {
	cfg = cfg.withDefaults()
	if cfg.Storage != nil {
		return restoreTo(cfg.disk, cfg.raftConfig(), address, state)
	}
	if old, err := os.ReadDir(cfg.Dir); err == nil && len(old) > 0 {
		return fmt.Errorf("consensus: %s already contains cluster state", cfg.Dir)
	}
	rc := cfg.raftConfig()
	d, err := openDisk(cfg.Dir, rc.Logger, cfg.Fatal)
	if err != nil {
		return fmt.Errorf("consensus: %w", err)
	}
	if err := restoreTo(d, rc, address, state); err != nil {
		return errors.Join(fmt.Errorf("consensus: %w", err), d.close(), os.RemoveAll(cfg.Dir))
	}
	return d.close()
}

func restoreTo(d *disk, rc *raft.Config, address string, state io.Reader) error {
	replica := store.NewReplica()
	if err := replica.Restore(state); err != nil {
		return err
	}
	// The index goes on from the epochs that the state has seen: those are indexes.
	index := uint64(max(replica.Version().Epoch, replica.Version().Rev)) + store.Generation
	_, trans := raft.NewInmemTransport(raft.ServerAddress(address))
	self := raft.Configuration{Servers: []raft.Server{{ID: rc.LocalID, Address: raft.ServerAddress(address)}}}
	if err := d.stable.SetUint64(currentTerm, firstTerm); err != nil {
		return err
	}
	sink, err := d.snaps.Create(raft.SnapshotVersionMax, index, firstTerm, self, index, trans)
	if err != nil {
		return err
	}
	return snapshot{replica.Snapshot()}.Persist(sink)
}

// Recover makes this server the only one of its cluster, with all that is in its log,
// committed or not. The other servers must never run again: they could be a majority of
// what was, and take changes that this one knows nothing of.
func Recover(cfg Config, address string) error {
	cfg = cfg.withDefaults()
	if _, err := os.Stat(filepath.Join(cfg.Dir, "wal")); err != nil {
		return fmt.Errorf("consensus: %s has no state to recover: %w", cfg.Dir, err)
	}
	rc := cfg.raftConfig()
	d, err := openDisk(cfg.Dir, rc.Logger, cfg.Fatal)
	if err != nil {
		return fmt.Errorf("consensus: %w", err)
	}
	var failed error
	n := &Node{cfg: cfg, replica: store.NewReplica(), own: map[store.Version]*batch{}}
	n.cfg.Fatal = func(err error) { failed = err }
	_, trans := raft.NewInmemTransport(raft.ServerAddress(address))
	self := raft.Configuration{Servers: []raft.Server{{ID: rc.LocalID, Address: raft.ServerAddress(address)}}}
	err = raft.RecoverCluster(rc, fsm{n}, d.logs, d.stable, d.snaps, trans, self)
	if err = errors.Join(err, failed); err == nil {
		err = n.beginGeneration(d, self, trans)
	}
	return errors.Join(err, d.close())
}

// beginGeneration puts the state, which is in the newest snapshot, beyond what others have seen.
func (n *Node) beginGeneration(d *disk, self raft.Configuration, trans raft.Transport) error {
	all, err := d.snaps.List()
	if err != nil || len(all) == 0 {
		return errors.Join(errors.New("the snapshot of the recovered state was not found"), err)
	}
	index := all[0].Index + store.Generation
	sink, err := d.snaps.Create(raft.SnapshotVersionMax, index, all[0].Term, self, index, trans)
	if err != nil {
		return err
	}
	return snapshot{n.replica.Snapshot()}.Persist(sink)
}

// ReadState returns the state of a stopped server, without changing it. It includes the changes at the end of the log that a
// cluster may not have committed. A running node's folder is ErrInUse.
func ReadState(dir string, keys store.Keys) (_ store.View, err error) {
	if _, err := os.Stat(filepath.Join(dir, "wal")); err != nil {
		return store.View{}, fmt.Errorf("no state in %s: %w", dir, err) // opening would create one
	}
	d, err := openDisk(dir, hclog.NewNullLogger(), func(error) {})
	if err != nil {
		return store.View{}, err
	}
	defer func() { err = errors.Join(err, d.close()) }()

	replica, applied := store.NewReplica(), uint64(0)
	replica.SealWith(keys)
	saved, err := d.snaps.List()
	if err == nil && len(saved) > 0 {
		var in io.ReadCloser
		if _, in, err = d.snaps.Open(saved[0].ID); err == nil {
			applied, err = saved[0].Index, errors.Join(replica.Restore(in), in.Close())
		}
	}
	last, failed := d.logs.LastIndex()
	for err = errors.Join(err, failed); err == nil && applied < last; applied++ {
		var l raft.Log
		var e *store.Entry
		if err = d.logs.GetLog(applied+1, &l); err != nil || l.Type != raft.LogCommand {
			continue
		}
		if e, err = store.DecodeEntry(l.Data); err == nil {
			err = replica.Apply(l.Index, e, nil)
		}
		if errors.Is(err, store.ErrRefused) {
			err = nil
		}
	}
	return replica.View(), err
}
