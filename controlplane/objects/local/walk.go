package local

import (
	"errors"
	"math"
	"strings"

	bolterrors "go.etcd.io/bbolt/errors"
)

// walkBatch is the number of keys for which a walk keeps a transaction open.
const walkBatch = 1000

// EachVersion calls fn for all versions and delete markers, by key and the newest first. fn must not wait for anything.
func (b *Bucket) EachVersion(fn func(*Tx, *Version)) (err error) {
	for after, more := "", true; more && err == nil; {
		after, more, err = b.NextVersions(after, fn)
	}
	return err
}

// NextVersions is EachVersion for some keys after a key. It returns the last key that it has reached, also after an error.
func (b *Bucket) NextVersions(after string, fn func(*Tx, *Version)) (last string, more bool, err error) {
	last = after
	err = b.View(func(tx *Tx) error {
		keys := 0
		for e := range tx.Keys(Range{After: after}) {
			last = e.Name
			for v := range tx.History(e.Name, math.MaxInt64) {
				fn(tx, v)
			}
			keys++
			if keys == walkBatch {
				more = true
				break
			}
		}
		return nil
	})
	return last, more, err
}

// IsIndexDamage reports whether a transaction has failed because of the content of the index file.
func IsIndexDamage(err error) bool {
	return errors.Is(err, ErrDamaged) || errors.Is(err, bolterrors.ErrInvalid) || errors.Is(err, bolterrors.ErrChecksum) ||
		errors.Is(err, bolterrors.ErrVersionMismatch) || (err != nil && strings.Contains(err.Error(), "file size too small")) // bbolt has no value for it
}
