package store

import "iter"

// Rows yields the key and the row of everything in a table that Tables names. It is for checks of the whole state.
func Rows(r Reader, table string) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		t := tableNamed(table)
		for row := range t.list(r, "") {
			if !yield(t.key(row), row) {
				return
			}
		}
	}
}

// Name returns the table's name, as Tables lists it.
func (t *Table[R]) Name() string { return t.name }

// KeyOf returns the key under which the table stores a row.
func (t *Table[R]) KeyOf(row *R) string { return t.key(row) }
