package store

import (
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store/tree"
)

var (
	// ErrExists means that another row already has a unique key.
	ErrExists = errors.New("already exists")
	// ErrReadOnly means that a write was attempted in a read-only transaction.
	ErrReadOnly = errors.New("transaction is read-only")
)

// ExistsError is an ErrExists that names the conflicting key.
type ExistsError struct{ Table, Index, Key string }

// Error implements error.
func (e *ExistsError) Error() string {
	return fmt.Sprintf("%s with %s %q: %v", e.Table, e.Index, e.Key, ErrExists)
}

// Is makes errors.Is match an ExistsError with ErrExists.
func (e *ExistsError) Is(target error) bool { return target == ErrExists }

// Reader provides read access to tables. It is a View or a Tx.
type Reader interface {
	// tree returns a tree that is valid until the next write, or for as long as the tree is held. hold adds n to the
	// number of holders.
	tree(slot int) tree.Tree
	hold(slot, n int)
	frozen(slot int) tree.Tree
	// saw records a read, if the view has Notes.
	saw(slot int, key string)
	get(rowKey) any
	rows() *cache
	size(sumKey) int64
	// Knows reports whether all servers understand a feature.
	Knows(schema.Feature) bool
	// Now returns the cloud's current time.
	Now() time.Time
}

// View reads one immutable version of the state, and is safe for concurrent use. The View inside a Tx is an exception:
// it sees the transaction's writes, and is valid only as long as the Tx.
type View struct {
	version Version
	at      int64
	schema  int // the schema in force
	db      *db
	work    *working // set in a Tx that can write
	notes   *Notes
}

func (v View) tree(slot int) tree.Tree {
	if v.work != nil {
		return v.work.tree(slot)
	}
	return v.db.trees[slot]
}

func (v View) hold(slot, n int) {
	if v.work != nil {
		v.work.held[slot] += n
	}
}

func (v View) get(k rowKey) any {
	v.saw(k.t.slot, k.id)
	if v.work != nil {
		return v.work.get(k)
	}
	return v.db.get(k.t, k.id)
}

func (v View) rows() *cache { return v.db.cache }

// Version returns which version of the state this is.
func (v View) Version() Version { return v.version }

// Time returns when the version was created, by the cloud's clock, in UTC. It never decreases from one version to the
// next.
func (v View) Time() time.Time { return time.Unix(0, v.at).UTC() }

// ReadOnly returns a transaction for handlers that only read. Writes fail with ErrReadOnly, and Now returns the time of
// this call.
func (v View) ReadOnly() *Tx {
	return &Tx{View: v, now: v.Now().UnixNano(), readOnly: true}
}

// Rehearse is a dry run: it runs fn on a version of the state as an update would, and discards the writes. It returns
// the changes that the update would have made, in the order of each row's first write.
func Rehearse(v View, fn func(*Tx) error) ([]Change, error) {
	w := newWorking(v.db)
	tx := newTx(v.version, w, v.Now().UnixNano(), v.schema)
	tx.rehearsal = true
	if err := protect(fn, tx); err != nil {
		return nil, err
	}
	var out []Change
	for _, c := range tx.effects() {
		out = append(out, Change{c.t.name, c.id, c.before, c.after})
	}
	return out, nil
}

// Tx is the transaction of an update. It reads the newest state and its own writes. It is valid until the update's
// closure returns, and is not safe for concurrent use.
type Tx struct {
	View
	now       int64
	readOnly  bool
	rehearsal bool
	cleanup   bool
	after     []func(error) // see AfterCommit
	changes   []change
	at        map[rowKey]int // indexes into changes; nil while there are few
	logged    int            // the approximate size of the changes in the log
}

// newTx starts a transaction with the time at that writes to a batch's working state.
func newTx(v Version, w *working, at int64, schema int) *Tx {
	return &Tx{View: View{v, at, schema, w.db, w, nil}, now: at}
}

// protect runs fn, and converts a panic into an error. One bad request must not crash the server, and the transaction
// is discarded in either case.
func protect(fn func(*Tx) error, tx *Tx) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("update panicked: %v\n%s", p, debug.Stack())
		}
	}()
	return fn(tx)
}

// Now returns the time of the update, in UTC. Every replica stores the same time.
func (tx *Tx) Now() time.Time { return time.Unix(0, tx.now).UTC() }

// Change is a row that a transaction wrote. Before and After are pointers to the table's
// row type; Before is nil for a new row, After for a deleted one.
type Change struct {
	Table, ID     string
	Before, After any
}

type rowKey struct {
	t  *table
	id string
}

type change struct {
	rowKey
	before, after any
	encoded       []byte // the encoding of after
	was           []byte // the encoding of before, if it has secrets, which may be sealed with another key
}

// many is the largest number of changes that is searched linearly.
const many = 8

// note records a write. Each row is recorded once, with its value before the first write and after the last write.
func (tx *Tx) note(k rowKey, before, after any, encoded, was []byte) {
	i, found := 0, false
	if tx.at != nil {
		i, found = tx.at[k]
	} else {
		for i = range tx.changes {
			if found = tx.changes[i].rowKey == k; found {
				break
			}
		}
	}
	tx.logged += len(encoded)
	if found {
		tx.logged -= len(tx.changes[i].encoded)
		tx.changes[i].after, tx.changes[i].encoded = after, encoded
		return
	}
	tx.logged += len(k.t.name) + len(k.id) // the size of a deletion in the log
	tx.changes = append(tx.changes, change{k, before, after, encoded, was})
	if tx.at == nil && len(tx.changes) > many {
		tx.at = make(map[rowKey]int, 4*many)
		for i := range tx.changes {
			tx.at[tx.changes[i].rowKey] = i
		}
	} else if tx.at != nil {
		tx.at[k] = len(tx.changes) - 1
	}
}

// Changes returns the transaction's changes so far, in the order of each row's first write. The caller must not modify
// the rows.
func (tx *Tx) Changes() []Change {
	out := make([]Change, 0, len(tx.changes))
	for _, c := range tx.changes {
		out = append(out, Change{c.t.name, c.id, c.before, c.after})
	}
	return out
}

// effects returns the changes, without the rows that the transaction both created and deleted.
func (tx *Tx) effects() []change {
	kept := tx.changes[:0]
	for _, c := range tx.changes {
		if c.before != nil || c.after != nil {
			kept = append(kept, c)
		}
	}
	tx.changes, tx.at = kept, nil
	return kept
}

// put implements Table.Put.
func (tx *Tx) put(t *table, row any) error {
	if tx.readOnly {
		return fmt.Errorf("put into %s: %w", t.name, ErrReadOnly)
	}
	row, err := t.asOf(tx.schema, row)
	if err != nil {
		return err
	}
	id := t.key(row)
	if id == "" {
		return fmt.Errorf("put into %s: the row has no key", t.name)
	}
	k := rowKey{t, id}
	for i := range t.indexes {
		x := t.indexes[i]
		keys := x.keys(row) // computed for all indexes before any write, because a key function may panic
		for i := 0; x.unique && i < len(keys); i++ {
			if owner := tx.work.owner(x, keys[i]); owner != "" && owner != id {
				return &ExistsError{t.name, x.name, keys[i]}
			}
		}
	}
	return tx.set(k, tx.work.get(k), t.clone(row)) // the caller may reuse its row
}

// set writes a row and records the change.
func (tx *Tx) set(k rowKey, before, after any) error {
	var encoded, was []byte
	if after != nil {
		var err error
		if encoded, err = k.t.encodeRow(nil, tx.work.db.cache.seal(k.t, tx.schema, after)); err != nil {
			return err
		}
	}
	if before != nil && len(k.t.secrets) > 0 {
		was, _ = tx.work.tree(k.t.slot).Get(nil, k.id)
	}
	if len(encoded) > maxRow {
		return tooLarge(len(encoded), maxRow)
	}
	tx.work.set(k, before, after, encoded)
	tx.note(k, before, after, encoded, was)
	if tx.logged > MaxUpdate {
		return tooLarge(tx.logged, MaxUpdate)
	}
	return nil
}

// delete implements Table.Delete.
func (tx *Tx) delete(t *table, id string) error {
	if tx.readOnly {
		return fmt.Errorf("delete from %s: %w", t.name, ErrReadOnly)
	}
	k := rowKey{t, id}
	before := tx.work.get(k)
	if before == nil {
		return nil
	}
	return tx.set(k, before, nil)
}
