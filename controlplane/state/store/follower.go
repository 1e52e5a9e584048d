package store

import (
	"hash/maphash"
	"slices"
	"sync/atomic"
)

// event is a version together with the writes that produced it. Events form a linked list. Each Follower points to the
// last event that it has seen, so events that all followers have passed are garbage collected.
type event struct {
	*state
	wrote []Write
	known bool // if false, wrote may be incomplete
	next  atomic.Pointer[event]
}

// Follower steps from version to version without missing a write. It is not safe for concurrent use.
type Follower struct{ at *event }

// Follow returns a Follower that begins at the newest version.
func (r *Replica) Follow() *Follower {
	r.mu.Lock()
	defer r.mu.Unlock()
	return &Follower{r.last}
}

// View returns the version that Next last reached, or the starting version before the first call of Next.
func (f *Follower) View() View { return f.at.view() }

// Next advances to the newest version, and returns the writes since the previous position, in order. A write may have
// left its row unchanged. known is false if the whole state was replaced, in which case any row may differ.
func (f *Follower) Next() (wrote []Write, known bool) {
	known = true
	for n := f.at.next.Load(); n != nil; n = n.next.Load() {
		f.at, known = n, known && n.known
		wrote = append(wrote, n.wrote...)
	}
	return wrote, known
}

// Write is a row that was written: new, changed or deleted.
type Write struct {
	rowKey
	before, after any
}

// Table returns the name of the row's table.
func (w Write) Table() string { return w.t.name }

// ShownTo returns the account whose console lists the row. It is "" unless the table is Shown.
func (w Write) ShownTo() string {
	row := w.after
	if row == nil {
		row = w.before
	}
	if !w.t.shown || row == nil {
		return ""
	}
	return w.t.owner(row)
}

// Mark identifies something that can be read and written: a row, all rows with one key in an index, or a whole table or
// index. A mark is a hash, so collisions are possible but rare. A collision can cause an unnecessary recomputation, but
// never a missed one.
type Mark uint64

var markSeed = maphash.MakeSeed()

// markOf returns the mark of a key in a tree. An empty key gives the mark of the whole tree.
func markOf(slot int, key string) Mark {
	return Mark(maphash.String(markSeed, key) + uint64(slot)*0x9E3779B97F4A7C15)
}

// Marks yields the marks of everything that the write changed. An earlier read whose Notes contain none of these marks
// would return the same result again.
func (w Write) Marks(yield func(Mark) bool) {
	if !yield(markOf(w.t.slot, w.id)) || !yield(markOf(w.t.slot, "")) {
		return
	}
	for i := range w.t.indexes {
		x := w.t.indexes[i]
		var had, has []string
		if w.before != nil {
			had = x.keys(w.before)
		}
		if w.after != nil {
			has = x.keys(w.after)
		}
		if slices.Equal(had, has) {
			continue
		}
		for _, key := range had {
			if !slices.Contains(has, key) && !yield(markOf(x.slot, entryKey(key, ""))) {
				return
			}
		}
		for _, key := range has {
			if !slices.Contains(had, key) && !yield(markOf(x.slot, entryKey(key, ""))) {
				return
			}
		}
		if !yield(markOf(x.slot, "")) {
			return
		}
	}
}

// Notes collects the marks of everything that was read through a view.
type Notes struct{ marks []Mark }

// Noting returns a copy of the view that records its reads in notes. The copy is not safe for concurrent use.
func (v View) Noting(notes *Notes) View {
	v.notes = notes
	return v
}

// Marks returns the marks of the recorded reads, sorted and without duplicates.
func (n *Notes) Marks() []Mark {
	slices.Sort(n.marks)
	return slices.Compact(n.marks)
}

func (v View) saw(slot int, key string) {
	if v.notes != nil {
		v.notes.marks = append(v.notes.marks, markOf(slot, key))
	}
}
