package store

import (
	"fmt"
	"iter"
	"strings"

	"github.com/micacloud/mica/controlplane/state/store/tree"
)

// Edition identifies the contents of a table. Equal editions have the same rows.
type Edition struct{ rows tree.Tree }

// frozen returns a tree that later writes do not change. A batch otherwise changes its own nodes in place.
func (v View) frozen(slot int) tree.Tree {
	if v.work != nil && v.work.edits[slot] != nil {
		return v.work.edits[slot].Tree()
	}
	return v.tree(slot)
}

// first returns the first row with a key in an index, or nil.
func (t *table) first(r Reader, x *index, key string) any {
	if id := x.firstID(r, key); id != "" {
		return r.get(rowKey{t, id})
	}
	return nil
}

// firstID returns the primary key of the first row with an index key, or "".
func (x *index) firstID(r Reader, key string) string {
	under := entryKey(key, "")
	r.saw(x.slot, under)
	return firstAfter(r.tree(x.slot), under)
}

// count returns how many keys in an index begin with a prefix.
func (x *index) count(r Reader, prefix string) int {
	from := escaped(prefix)
	r.saw(x.slot, "")
	all := r.tree(x.slot)
	for i := len(from) - 1; i >= 0; i-- {
		if from[i] < 0xff {
			return all.Rank(from[:i]+string([]byte{from[i] + 1})) - all.Rank(from)
		}
	}
	return all.Len() - all.Rank(from)
}

// list yields all rows.
func (t *table) list(r Reader) iter.Seq[any] { return typed[any](r, span{table: t}) }

// A span selects the rows whose keys in a tree begin with prefix and are not less than from.
type span struct {
	table        *table
	index        *index // nil for the tree of the rows themselves
	prefix, from string
}

// each calls yield with the span's rows until it returns false.
func (s span) each(r Reader, yield func(any) bool) {
	t := s.table
	r.hold(t.slot, 1)
	defer r.hold(t.slot, -1)
	buf := buffers.Get().(*[]byte)
	defer buffers.Put(buf)

	if s.index != nil {
		s.eachInIndex(r, buf, yield)
		return
	}

	r.saw(t.slot, "")
	c, rows := r.tree(t.slot).Cursor(), r.rows()
	for ok := c.Seek(s.from); ok; ok = c.Next() {
		id := c.Key()
		if !strings.HasPrefix(id, s.prefix) {
			return
		}
		*buf = c.Value((*buf)[:0])
		if !yield(rows.decode(t, id, *buf, false)) {
			return
		}
	}
}

func (s span) eachInIndex(r Reader, buf *[]byte, yield func(any) bool) {
	t, x := s.table, s.index
	r.hold(x.slot, 1)
	defer r.hold(x.slot, -1)

	whole := strings.HasSuffix(s.prefix, terminator)
	if whole {
		r.saw(x.slot, s.prefix)
	} else {
		r.saw(x.slot, "")
	}

	c, rows := r.tree(x.slot).Cursor(), r.tree(t.slot).Cursor()
	for ok := c.Seek(s.from); ok; ok = c.Next() {
		id, ok := c.After(s.prefix)
		if !ok {
			return
		}
		if !whole {
			id = id[strings.Index(id, terminator)+len(terminator):]
		}
		if !rows.Seek(id) || !rows.Is(id) {
			panic(fmt.Sprintf("store: index %s of table %s has a row %q that does not exist", x.name, t.name, id))
		}

		r.saw(t.slot, id)
		*buf = rows.Value((*buf)[:0])
		if !yield(r.rows().decode(t, id, *buf, false)) {
			return
		}
	}
}
