package tree

import (
	"iter"
	"strings"
)

// maxDepth exceeds the depth of any real tree, even if its nodes are only a quarter full.
const maxDepth = 16

// Cursor iterates over the entries of a tree in key order.
type Cursor struct {
	root *node
	path [maxDepth]step
	n    int // steps in path
	leaf reader
	at   int // the entry's offset in the leaf
	end  int
	e    slot
	ok   bool
}

type step struct {
	*node
	i int
}

// Cursor returns a cursor without a position. Call Seek first.
func (t Tree) Cursor() Cursor { return Cursor{root: t.root} }

// Seek moves to the first entry whose key is not less than key, and reports whether there is one. Seeking a short
// distance forward is cheap.
func (c *Cursor) Seek(key string) bool {
	if c.ok && c.ahead(key) {
		if c.at, c.end, c.e = c.leaf.seek(key, c.at); c.at < len(c.leaf.s) {
			return true
		}
		return c.turn()
	}
	n := c.root
	c.ok, c.n = false, 0
	if n == nil {
		return false
	}
	for {
		i := n.find(key)
		c.path[c.n] = step{n, i}
		c.n++
		if n.kids == nil {
			break
		}
		n = n.kids[i]
	}
	c.enter()
	if c.at, c.end, c.e = c.leaf.seek(key, c.leaf.start); c.at < len(c.leaf.s) {
		c.ok = true
		return true
	}
	return c.turn()
}

// ahead reports whether a key sorts into the remaining part of the current leaf.
func (c *Cursor) ahead(key string) bool {
	last := c.path[c.n-1]
	if last.i+1 >= last.len() || key >= last.seps[last.i+1] {
		return false
	}
	rest, side := c.leaf.rest(key)
	return side == 0 && rest >= c.e.rest
}

// enter opens the leaf that the path leads to.
func (c *Cursor) enter() {
	last := c.path[c.n-1]
	c.leaf = open(last.leaves[last.i])
}

// turn moves to the first entry of the next leaf.
func (c *Cursor) turn() bool {
	c.ok = false
	k := c.n - 1
	for k >= 0 && c.path[k].i+1 >= c.path[k].len() {
		k--
	}
	if k < 0 {
		return false
	}
	c.path[k].i++
	for c.n = k + 1; c.path[c.n-1].kids != nil; c.n++ {
		up := c.path[c.n-1]
		c.path[c.n] = step{up.kids[up.i], 0}
	}
	c.enter()
	c.at = c.leaf.start
	c.e, c.end = c.leaf.entry(c.at)
	c.ok = true
	return true
}

// Next moves to the next entry, and reports whether there is one.
func (c *Cursor) Next() bool {
	if !c.ok {
		return false
	}
	if c.end == len(c.leaf.s) {
		return c.turn()
	}
	c.at = c.end
	c.e, c.end = c.leaf.entry(c.at)
	return true
}

// Key returns the entry's key.
func (c *Cursor) Key() string { return c.leaf.prefix + c.e.rest }

// Is reports whether the entry's key equals key.
func (c *Cursor) Is(key string) bool {
	return c.ok && len(key) == len(c.leaf.prefix)+len(c.e.rest) && strings.HasPrefix(key, c.leaf.prefix) && key[len(c.leaf.prefix):] == c.e.rest
}

// After returns the entry's key without a prefix, and reports whether the key has that prefix.
func (c *Cursor) After(prefix string) (string, bool) {
	p := c.leaf.prefix
	if len(prefix) >= len(p) {
		if !strings.HasPrefix(prefix, p) {
			return "", false
		}
		return strings.CutPrefix(c.e.rest, prefix[len(p):])
	}
	if !strings.HasPrefix(p, prefix) {
		return "", false
	}
	return p[len(prefix):] + c.e.rest, true
}

// Value appends the entry's value to dst.
func (c *Cursor) Value(dst []byte) []byte { return c.leaf.appendValue(dst, c.at, c.e) }

// Sample yields the first entry of every nth leaf, where n is every. A value is valid until the next iteration.
func (t Tree) Sample(every int) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		n := 0
		var walk func(nd *node) bool
		walk = func(nd *node) bool {
			for _, kid := range nd.kids {
				if !walk(kid) {
					return false
				}
			}
			for _, leaf := range nd.leaves {
				n++
				if n%every != 1%every {
					continue
				}
				if r := open(leaf); !yield(r.first(), []byte(r.base)) {
					return false
				}
			}
			return true
		}
		if t.root != nil {
			walk(t.root)
		}
	}
}
