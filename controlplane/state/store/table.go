package store

import "iter"

// Table holds rows of one type in the order of their keys. R is a pointer to a struct. A row that was read from a table
// must not be changed: copy it, change the copy and Put that.
//
// Table is only a typed wrapper around table. Go compiles its methods again in every package that mentions a table, so
// keep them few and short, and keep them from being inlined. See "Compile time" in DESIGN.md.
type Table[R any] struct{ table *table }

// Since records the schema that added the table, if that was not the first.
//
//go:noinline
func (t *Table[R]) Since(schema int) *Table[R] {
	t.table.since = schema
	return t
}

// Uncached keeps a table's rows out of the cache. It is for rows that are read in bulk, and would displace more useful rows.
//
//go:noinline
func (t *Table[R]) Uncached() *Table[R] {
	t.table.uncached = true
	return t
}

// Shown declares that the web console lists the table's rows, so a write refreshes the pages of the row's account. The
// table must be counted (bounds.go).
//
//go:noinline
func (t *Table[R]) Shown() *Table[R] {
	t.table.shown = true
	return t
}

// TableNamed returns a table without its type, or nil. It is for tests and tools that get the name as data.
func TableNamed(name string) *Table[any] {
	if t := tableNamed(name); t != nil {
		return &Table[any]{t}
	}
	return nil
}

// NewRow returns a pointer to an empty row of a table from TableNamed.
func NewRow(t *Table[any]) any { return t.table.new() }

// Name returns the table's name, as Tables lists it.
func (t *Table[R]) Name() string { return t.table.name }

// KeyOf returns the key under which the table stores a row.
//
//go:noinline
func (t *Table[R]) KeyOf(row R) string { return t.table.key(row) }

// Get returns the row with a key, or nil.
//
//go:noinline
func (t *Table[R]) Get(r Reader, id string) R {
	row, _ := r.get(rowKey{t.table, id}).(R)
	return row
}

// Account returns the account of the row with a key. It is "" if the row does not exist, or the table is not counted.
//
//go:noinline
func (t *Table[R]) Account(r Reader, id string) string {
	if row := r.get(rowKey{t.table, id}); row != nil && t.table.owner != nil {
		return t.table.owner(row)
	}
	return ""
}

// Len returns the number of rows.
//
//go:noinline
func (t *Table[R]) Len(r Reader) int {
	r.saw(t.table.slot, "")
	return r.tree(t.table.slot).Len()
}

// Bytes returns the size of an account's rows. It is 0 for a table that is not counted (bounds.go).
//
//go:noinline
func (t *Table[R]) Bytes(r Reader, account string) int64 {
	return r.size(sumKey{account, t.table.name})
}

// List yields all rows in the order of their keys. A transaction may write during any iteration, which continues with the
// rows as they were at its start.
//
//go:noinline
func (t *Table[R]) List(r Reader) iter.Seq[R] { return t.From(r, "") }

// From yields the rows from a key on, in the order of their keys.
//
//go:noinline
func (t *Table[R]) From(r Reader, id string) iter.Seq[R] {
	return typed[R](r, span{table: t.table, from: id})
}

// Prefix yields the rows whose keys begin with prefix, in the order of their keys.
//
//go:noinline
func (t *Table[R]) Prefix(r Reader, prefix string) iter.Seq[R] {
	return typed[R](r, span{t.table, nil, prefix, prefix})
}

// Put adds a row, or replaces the row with the same key. It returns an ExistsError if another row has one of its unique
// keys. It stores a shallow copy, so the row's maps, slices and pointers must not be changed afterwards.
//
//go:noinline
func (t *Table[R]) Put(tx *Tx, row R) error { return tx.put(t.table, row) }

// Delete removes the row with a key, if it exists.
//
//go:noinline
func (t *Table[R]) Delete(tx *Tx, id string) error { return tx.delete(t.table, id) }

// Same reports whether the table is unchanged between two versions. It reads no rows.
//
//go:noinline
func (t *Table[R]) Same(a, b View) bool { return a.tree(t.table.slot) == b.tree(t.table.slot) }

// Edition identifies the table's current rows. Keeping it retains those rows, but no other table's.
//
//go:noinline
func (t *Table[R]) Edition(r Reader) Edition { return Edition{r.frozen(t.table.slot)} }

// In reports whether a write was to this table, and returns the row before and after it. A row that does not exist is nil.
//
//go:noinline
func (t *Table[R]) In(w Write) (before, after R, ok bool) {
	if ok = w.t == t.table; ok {
		before, _ = w.before.(R)
		after, _ = w.after.(R)
	}
	return before, after, ok
}

// typed yields the rows of a span with their type.
//
//go:noinline
func typed[R any](r Reader, s span) iter.Seq[R] {
	return func(yield func(R) bool) {
		s.each(r, func(row any) bool { return yield(row.(R)) })
	}
}
