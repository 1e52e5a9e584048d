package store

import (
	"fmt"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Index finds the rows of a table by secondary keys. A row without such keys is not in the index.
//
// Like Table, it is only a typed wrapper. See "Compile time" in DESIGN.md.
type Index[R any] struct {
	table *Table[R]
	index *index
}

// AddIndex adds an index to a table. Call it while packages are initialized. The name is stored in snapshots. In a unique
// index, Put refuses a key that another row has.
//
//go:noinline
func AddIndex[R any](t *Table[R], name string, unique bool, keys func(R) []string) *Index[R] {
	x := &index{name: name, unique: unique, keys: func(row any) []string { return distinct(keys(row.(R))) }}
	t.table.addIndex(x)
	return &Index[R]{t, x}
}

func (t *table) addIndex(x *index) {
	program.Lock()
	defer program.Unlock()

	if program.trees != 0 || slices.ContainsFunc(t.indexes, func(other *index) bool { return other.name == x.name }) {
		panic(fmt.Sprintf("store: index %s of table %s: defined twice or too late", x.name, t.name))
	}
	t.indexes = append(t.indexes, x)
}

// by adds an index with at most one key for each row. An empty key leaves the row out.
//
//go:noinline
func by[R any](t *Table[R], name string, key func(R) string) *Index[R] {
	return byEach(t, name, func(row R) []string {
		if k := key(row); k != "" {
			return []string{k}
		}
		return nil
	})
}

// unique is like by, but no two rows share a key.
//
//go:noinline
func unique[R any](t *Table[R], name string, key func(R) string) *Index[R] {
	x := by(t, name, key)
	x.index.unique = true
	return x
}

// byEach adds an index with any number of keys for each row.
//
//go:noinline
func byEach[R any](t *Table[R], name string, keys func(R) []string) *Index[R] {
	return AddIndex(t, name, false, keys)
}

// uniqueEach is like byEach, but no two rows share a key.
//
//go:noinline
func uniqueEach[R any](t *Table[R], name string, keys func(R) []string) *Index[R] {
	return AddIndex(t, name, true, keys)
}

// ownedRow is a pointer to a row that embeds model.Owned.
type ownedRow interface{ OwnerOf() model.Owned }

// byAccount adds an index by the rows' account.
//
//go:noinline
func byAccount[R ownedRow](t *Table[R]) *Index[R] {
	return by(t, "account", func(row R) string { return row.OwnerOf().Account })
}

// byOwner adds an index by Key(account, region).
//
//go:noinline
func byOwner[R ownedRow](t *Table[R]) *Index[R] {
	return by(t, "owner", func(row R) string { return Key(row.OwnerOf().Account, row.OwnerOf().Region) })
}

// Table returns the table of the index.
func (x *Index[R]) Table() *Table[R] { return x.table }

// First returns the first row with a key, or nil.
//
//go:noinline
func (x *Index[R]) First(r Reader, key string) R {
	row, _ := x.table.table.first(r, x.index, key).(R)
	return row
}

// Has reports whether a row has a key.
//
//go:noinline
func (x *Index[R]) Has(r Reader, key string) bool { return x.index.firstID(r, key) != "" }

// Count returns how many keys begin with a prefix. That is the number of rows, unless a row has two such keys. Its cost
// does not depend on the result.
//
//go:noinline
func (x *Index[R]) Count(r Reader, prefix string) int { return x.index.count(r, prefix) }

// All yields the rows with the given index key, in the order of their primary keys.
//
//go:noinline
func (x *Index[R]) All(r Reader, key string) iter.Seq[R] { return x.From(r, key, "") }

// From is like All, but starts at the row with the key id.
//
//go:noinline
func (x *Index[R]) From(r Reader, key, id string) iter.Seq[R] {
	from := entryKey(key, id)
	return typed[R](r, span{x.table.table, x.index, from[:len(from)-len(id)], from})
}

// Prefix yields the rows whose keys begin with prefix, in the order of those keys.
//
//go:noinline
func (x *Index[R]) Prefix(r Reader, prefix string) iter.Seq[R] {
	return typed[R](r, span{x.table.table, x.index, escaped(prefix), escaped(prefix)})
}

// Range is like Prefix, but starts at the key from. It is for indexes with one key for each row.
//
//go:noinline
func (x *Index[R]) Range(r Reader, prefix, from string) iter.Seq[R] {
	return typed[R](r, span{x.table.table, x.index, escaped(prefix), max(escaped(prefix), entryKey(from, ""))})
}
