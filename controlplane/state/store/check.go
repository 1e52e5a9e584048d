package store

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/state/store/tree"
)

// CheckIndexes compares every index, and the sizes of the accounts, with the rows. It is for tests and for mica doctor.
func (v View) CheckIndexes() error {
	for _, t := range program.sorted {
		for i := range t.indexes {
			if err := t.checkIndex(v, t.indexes[i]); err != nil {
				return err
			}
		}
	}
	return v.checkSizes()
}

// checkIndex verifies that the index lists every row under all of its keys, and has no other entries.
func (t *table) checkIndex(v View, x *index) error {
	want, entries := 0, v.tree(x.slot)
	for row := range t.list(v) {
		id := t.key(row)
		for _, k := range x.keys(row) {
			want++
			if !entries.Has(entryKey(k, id)) {
				return fmt.Errorf("store: index %s of %s is missing %q under %q", x.name, t.name, id, k)
			}
			if other := firstAfter(entries, entryKey(k, "")); x.unique && other != id {
				return fmt.Errorf("store: unique index %s of %s has %q and %q under %q", x.name, t.name, other, id, k)
			}
		}
	}
	if got := entries.Len(); got != want {
		return fmt.Errorf("store: index %s of %s has %d entries, not %d", x.name, t.name, got, want)
	}
	return nil
}

// firstAfter finds the first key with the prefix begin and returns the rest of that key. It returns "" if there is no
// such key.
func firstAfter(t tree.Tree, begin string) string {
	c := t.Cursor()
	if c.Seek(begin) {
		if rest, ok := c.After(begin); ok {
			return rest
		}
	}
	return ""
}
