package store

import "iter"

// Rows yields every key and row of a table, given a name from Tables. It is for checks of the whole state.
func Rows(r Reader, table string) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		t := tableNamed(table)
		for row := range t.list(r) {
			if !yield(t.key(row), row) {
				return
			}
		}
	}
}
