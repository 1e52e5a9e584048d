package store

import (
	"context"
	"errors"
	"sync"
	"time"
)

var (
	// ErrNotLeader means that the update was not applied and never will be. Try another server.
	ErrNotLeader = errors.New("not the leader")
	// ErrUnknownOutcome means that the update may have been applied, or may still be applied.
	ErrUnknownOutcome = errors.New("unknown outcome: the update may have been applied")
)

// DB is the store's interface for the rest of the control plane.
type DB interface {
	// Update runs fn on the newest state, with no other update running concurrently. It returns when the writes are
	// committed and readable on this server. If fn returns an error, fn has no effect and Update returns that error
	// unchanged. fn must depend only on tx, because it may run again if an earlier run is certain to have had no
	// effect. It never runs after Update has returned. Update's own errors are ErrNotLeader and ErrUnknownOutcome.
	Update(ctx context.Context, m Meta, fn func(*Tx) error) error
	// Read is a linearizable read. Its view includes every update that any server acknowledged before the call.
	Read(ctx context.Context) (View, error)
	// Stale returns this server's newest view without waiting.
	Stale() View
	// Changed returns a channel that is closed when Stale has a newer version than it has now.
	Changed() <-chan struct{}
	// Follow returns a Follower that steps through all later versions and their writes.
	Follow() *Follower
}

// Memory is an in-memory DB for tests. It has no log, but each update takes the full path: it is encoded, decoded and
// applied as on another replica.
type Memory struct {
	mu      sync.Mutex
	index   uint64
	replica *Replica
}

var _ DB = (*Memory)(nil)

// NewMemory returns an empty DB.
func NewMemory() *Memory {
	m := &Memory{replica: NewReplica()}
	if err := m.append(OpenEntry(time.Now())); err != nil {
		panic(err)
	}
	return m
}

// NewMemoryAt returns an empty DB in which an earlier schema is in force, as during an upgrade.
func NewMemoryAt(inForce int) *Memory {
	r := NewReplica()
	if err := r.Apply(1, &Entry{Schema: inForce, Open: true, At: 1}, nil); err != nil {
		panic(err)
	}
	return MemoryOf(r)
}

// MemoryOf returns a DB that updates a replica which follows no log, such as a replica that was read from a backup.
func MemoryOf(r *Replica) *Memory { return &Memory{replica: r, index: uint64(r.Version().Rev)} }

// Update implements DB. Each update becomes its own entry, without batching.
func (m *Memory) Update(ctx context.Context, meta Meta, fn func(*Tx) error) error {
	return RunUpdate(fn, func(fn func(*Tx) error) error { return m.update(ctx, meta, fn) })
}

func (m *Memory) update(ctx context.Context, meta Meta, fn func(*Tx) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := ctx.Err(); err != nil {
		return errors.Join(ErrNotLeader, err)
	}
	line := m.replica.NewLine()
	if wrote, err := line.Exec(m.replica.View().Now(), meta, fn); !wrote {
		return err
	}
	return m.append(line.Cut().Data)
}

func (m *Memory) append(data []byte) error {
	e, err := DecodeEntry(data)
	if err != nil {
		return err
	}
	m.index++
	return m.replica.Apply(m.index, e, nil)
}

// Read implements DB.
func (m *Memory) Read(ctx context.Context) (View, error) { return m.replica.View(), ctx.Err() }

// Stale implements DB.
func (m *Memory) Stale() View { return m.replica.View() }

// Snapshot returns the current state, which can then be written out.
func (m *Memory) Snapshot() Snapshot { return m.replica.Snapshot() }

// Changed implements DB.
func (m *Memory) Changed() <-chan struct{} { return m.replica.Changed() }

// Follow implements DB.
func (m *Memory) Follow() *Follower { return m.replica.Follow() }

// SealWith sets the keys that seal secrets from now on. See Replica.SealWith.
func (m *Memory) SealWith(keys Keys) { m.replica.SealWith(keys) }
