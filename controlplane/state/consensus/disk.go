package consensus

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/types"

	"github.com/micacloud/mica/internal/base/filelock"
)

// disk is a node's persistent data: its log, its vote and its snapshots.
type disk struct {
	logs   raft.LogStore
	stable raft.StableStore
	snaps  raft.SnapshotStore
	close  func() error
}

// ErrInUse says that another process has the data folder open.
var ErrInUse = errors.New("in use by another process")

// CheckUnused returns ErrInUse if a running node has the data folder open.
func CheckUnused(dir string) error {
	unlock, err := lock(dir)
	if err != nil {
		return err
	}
	return unlock()
}

// openDisk opens the log in dir/wal and the snapshots in dir/snapshots, and locks dir.
func openDisk(dir string, log hclog.Logger, fatal func(error)) (*disk, error) {
	unlock, err := lock(dir)
	if err != nil {
		return nil, err
	}
	d, err := openLocked(dir, log, fatal)
	if err != nil {
		return nil, errors.Join(err, unlock())
	}
	closeLog := d.close
	d.close = func() error { return errors.Join(closeLog(), unlock()) }
	return d, nil
}

func openLocked(dir string, log hclog.Logger, fatal func(error)) (*disk, error) {
	w, err := openWAL(dir, log, fatal)
	if err != nil {
		return nil, err
	}
	snaps, err := raft.NewFileSnapshotStoreWithLogger(dir, 2, log)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("snapshots: %w", err), w.Close())
	}
	return &disk{logs: w, stable: w, snaps: snaps, close: w.Close}, nil
}

// walStore is a raft-wal log with its catalogue of segments, which raft-wal itself leaves
// open when it is closed.
type walStore struct {
	*wal.WAL
	meta metadb.BoltMetaDB
}

// Close closes the log and the catalogue.
func (w *walStore) Close() error { return errors.Join(w.WAL.Close(), w.meta.Close()) }

// watchedMeta reports a failed write of the catalogue. When a segment is full, raft-wal writes the catalogue in the
// background and only logs any error.
type watchedMeta struct {
	types.MetaStore
	fatal func(error)
}

// CommitState implements types.MetaStore.
func (m watchedMeta) CommitState(s types.PersistentState) error {
	err := m.MetaStore.CommitState(s)
	if err != nil {
		m.fatal(fmt.Errorf("raft log: segment catalog: %w", err))
	}
	return err
}

func openWAL(dir string, log hclog.Logger, fatal func(error)) (*walStore, error) {
	path := filepath.Join(dir, "wal")
	if err := os.MkdirAll(path, 0o700); err != nil {
		return nil, err
	}
	if err := finishRotation(path); err != nil {
		return nil, fmt.Errorf("raft log %s: %w", path, err)
	}
	w := new(walStore)
	var err error
	if w.WAL, err = wal.Open(path, wal.WithLogger(log), wal.WithSegmentFiler(newFiler(path)), wal.WithMetaStore(watchedMeta{&w.meta, fatal})); err != nil {
		return nil, errors.Join(fmt.Errorf("raft log %s: %w", path, err), w.meta.Close())
	}
	return w, nil
}

// lock keeps other processes out of dir. It returns ErrInUse if dir is locked, whereas the log's own lock would block
// forever.
func lock(dir string) (unlock func() error, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	path := filepath.Join(dir, "lock")
	held, err := filelock.Try(path, filelock.Create)
	if errors.Is(err, filelock.ErrLocked) {
		return nil, fmt.Errorf("%s: %w", path, ErrInUse)
	} else if err != nil {
		return nil, err
	}
	return held.Close, nil
}

// oneChance is a log and stable store that treats its first failed write as fatal. The data of a failed fsync is lost,
// although a second fsync would report success. Raft itself would step down, be elected again and continue.
type oneChance struct {
	raft.LogStore
	raft.StableStore
	failed atomic.Bool
	fatal  func(error)
}

var errDiskFailed = errors.New("an earlier write to the log failed")

func (o *oneChance) write(what string, fn func() error) error {
	if o.failed.Load() {
		return errDiskFailed
	}
	err := fn()
	if err != nil {
		o.failed.Store(true)
		o.fatal(fmt.Errorf("raft log: %s: %w; stopping the server, which will reload the log from disk at the next start", what, err))
	}
	return err
}

// StoreLog implements raft.LogStore.
func (o *oneChance) StoreLog(l *raft.Log) error { return o.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore.
func (o *oneChance) StoreLogs(ls []*raft.Log) error {
	return o.write("append", func() error { return o.LogStore.StoreLogs(ls) })
}

// DeleteRange implements raft.LogStore.
func (o *oneChance) DeleteRange(from, to uint64) error {
	return o.write("truncate", func() error { return o.LogStore.DeleteRange(from, to) })
}

// Set implements raft.StableStore.
func (o *oneChance) Set(k, v []byte) error {
	return o.write("set "+string(k), func() error { return o.StableStore.Set(k, v) })
}

// SetUint64 implements raft.StableStore.
func (o *oneChance) SetUint64(k []byte, v uint64) error {
	return o.write("set "+string(k), func() error { return o.StableStore.SetUint64(k, v) })
}

// IsMonotonic implements raft.MonotonicLogStore by asking the underlying store.
func (o *oneChance) IsMonotonic() bool {
	m, ok := o.LogStore.(raft.MonotonicLogStore)
	return ok && m.IsMonotonic()
}
