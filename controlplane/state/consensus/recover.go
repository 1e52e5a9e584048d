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

// WriteState writes this server's newest state as a snapshot. Call Read first to include all acknowledged updates.
func (n *Node) WriteState(w io.Writer) (store.Version, error) {
	s := n.replica.Snapshot()
	_, err := s.WriteTo(w)
	return s.Version, err
}

// currentTerm is the key of Raft's term in the stable store.
var currentTerm = []byte("CurrentTerm")

// firstTerm is the term of a restored state, which begins a new log.
const firstTerm = 1

// Restore creates a new single-server cluster from a state that WriteState wrote. Dir must not have any state. address
// is where other servers will reach this server.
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
	// Epochs are log indexes, so the new log's index must exceed every epoch that the state has seen.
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

// Recover makes this server the only member of its cluster. It keeps all entries in its log, committed or not. The
// other servers must never run again, because they could form a quorum of the old configuration and accept changes that
// this server does not know.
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

// beginGeneration saves the newest snapshot again with store.Generation added to its index, so that the state is newer
// than any that others have seen.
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

// ReadState returns the state of a stopped server, without changing it. It includes the changes at the end of the log
// that a cluster may not have committed. For a running node's folder, it returns ErrInUse.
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
