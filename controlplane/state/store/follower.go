package store

import (
	"hash/maphash"
	"slices"
	"sync/atomic"
)

// event is a version with what was written to make it. Who follows the state holds the last
// one that it has seen, and goes on from there; what all have seen is garbage.
type event struct {
	*state
	wrote []Write
	known bool // else more may have been written than that
	next  atomic.Pointer[event]
}

// Follower goes from version to version and misses no write. It is for one goroutine.
type Follower struct{ at *event }

// Follow returns a Follower that begins at the newest version.
func (r *Replica) Follow() *Follower {
	r.mu.Lock()
	defer r.mu.Unlock()
	return &Follower{r.last}
}

// View returns the version that Next has come to, at first that of the beginning.
func (f *Follower) View() View { return f.at.view() }

// Next goes to the newest version and returns what was written since the one before, in order.
// A row may be in it though it is as it was. known is false if the whole state was replaced:
// then anything may differ.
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

// Mark stands for something that can be read and written: a row, all rows with a key in an
// index, or a whole table or index. Two things may have one mark, rarely: who goes by marks looks
// once too often then, never too seldom.
type Mark uint64

var markSeed = maphash.MakeSeed()

// markOf returns the mark of a key in a tree; without one, of the whole tree.
func markOf(slot int, key string) Mark {
	return Mark(maphash.String(markSeed, key) + uint64(slot)*0x9E3779B97F4A7C15)
}

// Marks yields what a write changed. What was read before it, and has none of these marks among
// its Notes, would read the same again.
func (w Write) Marks(yield func(Mark) bool) {
	if !yield(markOf(w.t.slot, w.id)) || !yield(markOf(w.t.slot, "")) {
		return
	}
	for i := range w.t.indexes {
		x := &w.t.indexes[i]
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

// Notes are the marks of all that was read through a view.
type Notes struct{ marks []Mark }

// Noting returns the view so that what is read through it is added to notes. It is for one
// goroutine.
func (v View) Noting(notes *Notes) View {
	v.notes = notes
	return v
}

// Marks returns what was read, each once and in order.
func (n *Notes) Marks() []Mark {
	slices.Sort(n.marks)
	return slices.Compact(n.marks)
}

func (v View) saw(slot int, key string) {
	if v.notes != nil {
		v.notes.marks = append(v.notes.marks, markOf(slot, key))
	}
}
