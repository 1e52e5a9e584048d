package local

import (
	"bytes"
	"iter"
	"strings"

	bolt "go.etcd.io/bbolt"
)

// Range selects keys as S3's listings do.
type Range struct {
	Prefix, Delimiter string
	// After is the key or common prefix after which the listing begins.
	After string
}

// Entry is a key or a common prefix.
type Entry struct {
	Name     string
	IsPrefix bool
	// Current is set for a key in the result of Objects.
	Current *Version
}

// Objects yields the keys whose latest version is not a delete marker.
func (tx *Tx) Objects(r Range) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		c := tx.cursor(tableCurrent)
		for e := range r.walk(c) {
			if !e.IsPrefix {
				e.Current = &Version{Key: e.Name}
				decode(c.key, c.value, e.Current)
			}
			if !yield(e) {
				return
			}
		}
	}
}

// Keys yields the keys that have a version or a delete marker.
func (tx *Tx) Keys(r Range) iter.Seq[Entry] {
	return r.walk(tx.cursor(tableCurrent), tx.cursor(tableOlder))
}

// UploadKeys yields the keys that have an unfinished upload.
func (tx *Tx) UploadKeys(r Range) iter.Seq[Entry] { return r.walk(tx.cursor(tableUploads)) }

// walk merges tables. It seeks past each common prefix, so a page costs the same however many keys the bucket has.
func (r Range) walk(cursors ...*cursor) iter.Seq[Entry] {
	// No key has a zero byte or, as UTF-8, the byte 0xff.
	const afterKey, afterPrefix = "\x01", "\xff"
	return func(yield func(Entry) bool) {
		for from := max(r.Prefix, r.After+afterKey); ; {
			key := ""
			for _, c := range cursors {
				if next := c.advance(from); key == "" || (next != "" && next < key) {
					key = next
				}
			}
			if key == "" || !strings.HasPrefix(key, r.Prefix) {
				return
			}

			e := Entry{Name: key}
			from = key + afterKey
			if at := strings.Index(key[len(r.Prefix):], r.Delimiter); r.Delimiter != "" && at >= 0 {
				e = Entry{Name: key[:len(r.Prefix)+at+len(r.Delimiter)], IsPrefix: true}
				from = e.Name + afterPrefix
			}
			if e.Name > r.After && !yield(e) {
				return
			}
		}
	}
}

type cursor struct {
	*bolt.Cursor
	key, value []byte
	started    bool
}

func (tx *Tx) cursor(t table) *cursor { return &cursor{Cursor: tx.table(t).Cursor()} }

// advance moves to the first entry that is not before from, and returns its object's key, or "" at the end.
func (c *cursor) advance(from string) string {
	behind := func() bool { return c.key != nil && string(c.key) < from }
	if behind() {
		c.key, c.value = c.Next() // this is usually enough, and cheaper
	}
	if !c.started || behind() {
		c.key, c.value = c.Seek([]byte(from))
		c.started = true
	}
	key, _, _ := bytes.Cut(c.key, []byte{0})
	return string(key)
}
