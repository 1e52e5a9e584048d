package store

import (
	"slices"
	"sync"

	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/controlplane/state/store/tree"
)

// db is one immutable version of all tables. It has a tree of encoded rows for each table, and a tree of keys for each
// index.
type db struct {
	trees []tree.Tree // by slot
	sizes tree.Tree   // by sumKey
	cache *cache
	clock *clock.Clock // the same for all versions of a replica
}

// newDB returns a database without rows.
func newDB() *db {
	d := &db{make([]tree.Tree, closeSchema()), tree.New(true), new(cache), clock.New(clock.Machine{})}
	for _, t := range program.sorted {
		d.trees[t.slot] = tree.New(true)
		for _, x := range t.indexes {
			d.trees[x.slot] = tree.New(false)
		}
	}
	return d
}

// get returns a row, nil if there is none.
func (d *db) get(t *table, id string) any {
	buf := buffers.Get().(*[]byte)
	defer buffers.Put(buf)
	enc, ok := d.trees[t.slot].Get((*buf)[:0], id)
	*buf = enc
	if !ok {
		return nil
	}
	return d.cache.decode(t, id, enc, true)
}

var buffers = sync.Pool{New: func() any { return new([]byte) }}

// working is the state with the current batch's writes applied. A failed update is undone row by row, so that the trees
// are copied once for each batch instead of once for each update.
type working struct {
	db    *db
	edits []*tree.Edit // by slot; nil where nothing was written
	held  []int        // by slot, the number of iterations in progress
	rows  map[rowKey]any
	wrote []Write // in order, including the writes that were undone
	tree.Scratch

	resized []resize         // in order, like wrote
	grown   map[sumKey]int64 // the change of each sum relative to db
}

func newWorking(d *db) *working {
	return &working{db: d, edits: make([]*tree.Edit, len(d.trees)), held: make([]int, len(d.trees)), rows: map[rowKey]any{}}
}

// commit ends the batch and returns the resulting state.
func (w *working) commit() *db {
	d := &db{slices.Clone(w.db.trees), w.commitSizes(), w.db.cache, w.db.clock}
	for slot, e := range w.edits {
		if e != nil {
			d.trees[slot] = e.Tree()
		}
	}
	return d
}

// get returns a row, including the batch's writes.
func (w *working) get(k rowKey) any {
	if row, ok := w.rows[k]; ok {
		return row
	}
	return w.db.get(k.t, k.id) // not in rows, so the batch has not written it
}

// tree returns a tree with the batch's writes so far.
func (w *working) tree(slot int) tree.Tree {
	if e := w.edits[slot]; e != nil {
		return e.Peek()
	}
	return w.db.trees[slot]
}

// edit returns a tree for writing. Iterations in progress continue to see the tree as it was.
func (w *working) edit(slot int) *tree.Edit {
	if w.edits[slot] == nil {
		w.edits[slot] = w.db.trees[slot].Edit(&w.Scratch)
	}
	if w.held[slot] > 0 {
		w.edits[slot].Tree()
	}
	return w.edits[slot]
}

// owner returns the primary key of the row that has a unique key, or "" if no row has it.
func (w *working) owner(x *index, key string) string {
	return firstAfter(w.tree(x.slot), entryKey(key, ""))
}

// set replaces the row before with the row after, whose encoding is encoded. Either row may be nil.
func (w *working) set(k rowKey, before, after any, encoded []byte) {
	w.countWrite(k, before, after, encoded)
	w.rows[k] = after
	w.wrote = append(w.wrote, Write{k, before, after})
	switch {
	case after != nil:
		w.edit(k.t.slot).Put(k.id, string(encoded))
	case before != nil:
		w.edit(k.t.slot).Delete(k.id)
		w.db.cache.forget(k.t, k.id)
	}
	for i := range k.t.indexes {
		x := k.t.indexes[i]
		var had, has []string
		if before != nil {
			had = x.keys(before)
		}
		if after != nil {
			has = x.keys(after)
		}
		if slices.Equal(had, has) {
			continue
		}
		for _, key := range had {
			if !slices.Contains(has, key) {
				w.edit(x.slot).Delete(entryKey(key, k.id))
			}
		}
		for _, key := range has {
			if !slices.Contains(had, key) {
				w.edit(x.slot).Put(entryKey(key, k.id), "")
			}
		}
	}
}

// undo reverts the changes of a failed update.
func (w *working) undo(changes []change) {
	for _, c := range changes {
		encoded := c.was
		if c.before != nil && encoded == nil {
			var err error
			if encoded, err = c.t.encodeRow(nil, c.before); err != nil {
				panic(err) // the row was decoded, so it can be encoded
			}
		}
		w.set(c.rowKey, c.after, c.before, encoded)
	}
}
