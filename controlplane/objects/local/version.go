package local

import (
	"bytes"
	"fmt"
	"iter"
	"math"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/sse"
)

// Version is a version of an object, or a delete marker.
type Version struct {
	Key string `cbor:"-"`
	ID  string `cbor:"1,keyasint"`
	// Millis is the time of the write. The versions of a key have distinct times, which give their order.
	Millis int64 `cbor:"2,keyasint"`
	Marker bool  `cbor:"3,keyasint,omitempty"`

	Size     int64        `cbor:"4,keyasint,omitempty"`
	ETag     string       `cbor:"5,keyasint,omitempty"` // with its quotes
	Checksum checksum.Sum `cbor:"6,keyasint,omitzero"`
	// Header has the headers that a read returns, by their canonical names: metadata, content type, Object Lock and so on.
	Header     map[string]string `cbor:"7,keyasint,omitempty"`
	Tags       string            `cbor:"8,keyasint,omitempty"` // as in x-amz-tagging
	Encryption *sse.Encryption   `cbor:"9,keyasint,omitempty"`
	// Upload is the ID of the multipart upload that created the version.
	Upload  string `cbor:"10,keyasint,omitempty"`
	Content uint64 `cbor:"11,keyasint,omitempty"` // the key in tableContents
}

// Modified returns the time of the write.
func (v *Version) Modified() time.Time { return time.UnixMilli(v.Millis).UTC() }

// Exists reports whether there is a version that can be read. v may be nil.
func (v *Version) Exists() bool { return v != nil && !v.Marker }

// name is the version's name in a report of damage.
func (v *Version) name() string {
	if v.ID == objects.NullVersion {
		return fmt.Sprintf("%q", v.Key)
	}
	return fmt.Sprintf("%q (version %s)", v.Key, v.ID)
}

// Content is the data of a version. It has its own table, so that listings do not read it.
type Content struct {
	// Name identifies the content's object in a damage report.
	Name string `cbor:"1,keyasint"`
	// Blobs together are the stored data. Their borders need not be those of Parts.
	Blobs []Blob         `cbor:"2,keyasint"`
	Parts []objects.Part `cbor:"3,keyasint,omitempty"` // as in objects.Layout
}

// Usage has the totals of a bucket.
type Usage struct {
	// Charged counts all versions, markers, uploads and parts, each as objects.Charge says.
	Charged  int64 `cbor:"1,keyasint"`
	Versions int64 `cbor:"2,keyasint"` // without delete markers
}

// Usage returns the bucket's totals.
func (tx *Tx) Usage() (u Usage) {
	tx.get(tableMeta, metaUsage, &u)
	return u
}

// count adds (1) or subtracts (-1) an item.
func (tx *Tx) count(sign, size int64, isVersion bool) {
	u := tx.Usage()
	u.Charged += sign * objects.Charge(size)
	if isVersion {
		u.Versions += sign
	}
	tx.put(tableMeta, metaUsage, u)
}

// No key contains a zero byte, so the entries of a key are sorted like the key itself.
func subkey(key, rest string) string { return key + "\x00" + rest }

func olderKey(key string, millis int64) string {
	return subkey(key, number(math.MaxInt64-uint64(millis)))
}

func (tx *Tx) current(key string) *Version {
	if v := (&Version{Key: key}); tx.get(tableCurrent, key, v) {
		return v
	}
	return nil
}

// below yields the entries of a table that belong to a key, from the entry start.
func (tx *Tx) below(t table, key, start string) iter.Seq2[[]byte, []byte] {
	return func(yield func(k, value []byte) bool) {
		c, prefix := tx.table(t).Cursor(), []byte(subkey(key, ""))
		for k, value := c.Seek([]byte(start)); bytes.HasPrefix(k, prefix) && yield(k, value); {
			k, value = c.Next()
		}
	}
}

func (tx *Tx) versionsBelow(t table, key, start string) iter.Seq[*Version] {
	return func(yield func(*Version) bool) {
		for k, value := range tx.below(t, key, start) {
			v := &Version{Key: key}
			decode(k, value, v)
			if !yield(v) {
				return
			}
		}
	}
}

// Latest returns a key's newest version, which may be a delete marker, or nil.
func (tx *Tx) Latest(key string) *Version {
	for v := range tx.History(key, math.MaxInt64) {
		return v
	}
	return nil
}

// History yields the versions of a key that are older than a time, the newest first.
func (tx *Tx) History(key string, beforeMillis int64) iter.Seq[*Version] {
	return func(yield func(*Version) bool) {
		if v := tx.current(key); v != nil && v.Millis < beforeMillis && !yield(v) {
			return
		}
		tx.versionsBelow(tableOlder, key, olderKey(key, beforeMillis-1))(yield)
	}
}

// Find returns a version, or nil. An empty id is the latest version.
func (tx *Tx) Find(key, id string) *Version {
	if id == "" {
		return tx.Latest(key)
	}
	if v := tx.current(key); v != nil && v.ID == id {
		return v
	}
	var millis int64
	if v := (&Version{Key: key}); tx.get(tableIDs, subkey(key, id), &millis) && tx.get(tableOlder, olderKey(key, millis), v) {
		return v
	}
	return nil
}

// Publish makes v the latest version of its key, and gives it its time. Without versioned, it replaces the null version.
// c is nil for a delete marker.
func (tx *Tx) Publish(v *Version, c *Content, versioned bool) {
	v.ID, v.Millis = objects.NullVersion, time.Now().UnixMilli()
	if latest := tx.Latest(v.Key); latest != nil {
		v.Millis = max(v.Millis, latest.Millis+1)
	}
	if versioned {
		v.ID = ulid.MustNewDefault(v.Modified()).String()
	}
	tx.Insert(v, c)
}

// Insert adds a version that has its ID and time, at its place in the key's history. It does nothing if the key has a version
// with that time, or a newer one with that ID.
func (tx *Tx) Insert(v *Version, c *Content) {
	for next := range tx.History(v.Key, v.Millis+1) {
		if next.Millis == v.Millis {
			return
		}
		break
	}
	if same := tx.Find(v.Key, v.ID); same != nil && same.Millis > v.Millis {
		return
	} else if same != nil {
		tx.Remove(same)
	}

	if c != nil {
		tx.addContent(v, c)
	}
	tx.count(1, v.Size, !v.Marker)
	latest := tx.Latest(v.Key)
	isLatest := latest == nil || latest.Millis < v.Millis
	if isLatest && latest.Exists() {
		tx.delete(tableCurrent, v.Key)
		tx.putOlder(latest)
	}
	if isLatest && !v.Marker {
		tx.put(tableCurrent, v.Key, v)
	} else {
		tx.putOlder(v)
	}
}

func (tx *Tx) addContent(v *Version, c *Content) {
	contents := tx.table(tableContents)
	contents.FillPercent = 1 // it only grows at its end
	var err error
	v.Content, err = contents.NextSequence()
	must(err)

	c.Name = v.name()
	tx.put(tableContents, number(v.Content), c)
	for _, blob := range c.Blobs {
		tx.keep(blob)
	}
}

func (tx *Tx) putOlder(v *Version) {
	tx.put(tableOlder, olderKey(v.Key, v.Millis), v)
	tx.put(tableIDs, subkey(v.Key, v.ID), v.Millis)
}

func (tx *Tx) deleteOlder(v *Version) {
	tx.delete(tableOlder, olderKey(v.Key, v.Millis))
	tx.delete(tableIDs, subkey(v.Key, v.ID))
}

func (tx *Tx) isOlder(v *Version) bool { return tx.has(tableOlder, olderKey(v.Key, v.Millis)) }

// Rewrite stores a version again after a change of its Header or Tags.
func (tx *Tx) Rewrite(v *Version) {
	if tx.isOlder(v) {
		tx.putOlder(v)
	} else {
		tx.put(tableCurrent, v.Key, v)
	}
}

// Remove deletes a version permanently.
func (tx *Tx) Remove(v *Version) {
	if tx.isOlder(v) {
		tx.deleteOlder(v)
	} else {
		tx.delete(tableCurrent, v.Key)
	}
	if next := tx.Latest(v.Key); next.Exists() && tx.isOlder(next) {
		tx.deleteOlder(next)
		tx.put(tableCurrent, v.Key, next)
	}
	tx.count(-1, v.Size, !v.Marker)
	if v.Marker {
		return
	}

	var c *Content
	if guard(func() error { c = tx.Content(v); return nil }) == nil { // a damaged object must be deletable, even if its files stay
		for _, blob := range c.Blobs {
			tx.drop(blob)
		}
	}
	tx.delete(tableContents, number(v.Content))
	tx.delete(tableDamage, number(v.Content))
}

// Content returns the data of a version, which must not be a delete marker.
func (tx *Tx) Content(v *Version) *Content {
	c := new(Content)
	if !tx.get(tableContents, number(v.Content), c) {
		must(fmt.Errorf("%w: the index has no content for %q", ErrDamaged, v.Key))
	}
	return c
}
