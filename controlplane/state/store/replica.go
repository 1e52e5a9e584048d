package store

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
)

// ErrRefused is returned by every replica for an entry that was not built on its newest version. Nothing was changed.
var ErrRefused = errors.New("batch rejected: it is based on a different version of the state")

// state is one version of the state. It is immutable.
type state struct {
	Version
	at     int64 // the leaders' clock; it never goes backward
	schema int   // the schema in force: the newest schema of any applied entry
	db     *db
}

func (s *state) view() View { return View{s.Version, s.at, s.schema, s.db, nil, nil} }

// Replica is the state that results from the log entries applied so far. Only the log's goroutine may call Apply and
// Restore. The other methods are safe for concurrent use.
type Replica struct {
	committed atomic.Pointer[state]

	mu      sync.Mutex
	last    *event
	changed chan struct{} // closed when the next version is published; nil if nobody is waiting
}

// NewReplica returns an empty replica. No table can be defined after the first call.
func NewReplica() *Replica {
	r := new(Replica)
	r.last = &event{state: &state{schema: 1, db: newDB()}}
	r.committed.Store(r.last.state)
	return r
}

// Apply applies the entry at a log index to produce the next version. If own is not nil, it is the local Batch that the
// entry was created from, and its state is adopted without decoding. ErrRefused is a normal result. Any other error
// means that this replica cannot continue. After an error, nothing was changed.
func (r *Replica) Apply(index uint64, e *Entry, own *Batch) error {
	cur := r.committed.Load()
	next := &state{Version: Version{e.Epoch, cur.Rev + 1}, at: max(cur.at, e.At), schema: max(cur.schema, e.Schema), db: cur.db}
	var wrote []Write
	switch {
	case e.Open:
		next.Epoch = int64(index)
	case cur.Version != e.Parent():
		return ErrRefused
	case own != nil:
		next.db, wrote = own.db, own.wrote
	default:
		w, err := replay(cur.db, e)
		if err != nil {
			return err
		}
		next.db, wrote = w.commit(), w.wrote
	}
	r.publish(&event{state: next, wrote: wrote, known: true})
	return nil
}

// replay writes the rows of an entry to a copy of db.
func replay(db *db, e *Entry) (*working, error) {
	sets, err := e.Sets()
	if err != nil {
		return nil, err
	}
	w := newWorking(db)
	for _, set := range sets {
		for i := range set.Ops {
			if err := set.Ops[i].do(w, e.Schema); err != nil {
				return nil, err
			}
		}
	}
	return w, nil
}

// do stores an op's row with its encoding from the log, so that all replicas have the same bytes as the leader. A row
// of an older schema is encoded again.
func (o *Op) do(w *working, schema int) error {
	row, err := o.Decode(schema)
	if err != nil {
		return err
	}
	k := rowKey{tableNamed(o.Table), o.ID}
	if row == nil {
		w.set(k, w.get(k), nil, nil)
		return nil
	}
	if id := k.t.key(row); id != o.ID || id == "" {
		return fmt.Errorf("store: the row %q of table %s is stored under the key %q", id, o.Table, o.ID)
	}
	enc := []byte(o.Row)
	if schema < Schema {
		if enc, err = k.t.encodeRow(nil, row); err != nil {
			return err
		}
	}
	w.db.cache.open(k.t, row)
	w.set(k, w.get(k), row, enc)
	return nil
}

func (r *Replica) publish(next *event) {
	r.committed.Store(next.state)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.last.next.Store(next)
	r.last = next
	if r.changed != nil {
		close(r.changed)
		r.changed = nil
	}
}

// View returns the newest version.
func (r *Replica) View() View { return r.committed.Load().view() }

// Version returns the epoch and revision of the newest version.
func (r *Replica) Version() Version { return r.committed.Load().Version }

// Changed returns a channel that is closed when a newer version exists. Call it before you read the state, or you may
// miss a version.
func (r *Replica) Changed() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.changed == nil {
		r.changed = make(chan struct{})
	}
	return r.changed
}
