package local

import (
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
)

// An unfinished multipart upload is the Version that it will become, with the upload's ID and the time of its start. The
// Value of its Checksum is the checksum's type.

// UploadedPart is a part of an unfinished upload.
type UploadedPart struct {
	Part   objects.Part `cbor:"1,keyasint"`
	Blob   Blob         `cbor:"2,keyasint"`
	ETag   string       `cbor:"3,keyasint"`
	Millis int64        `cbor:"4,keyasint"`
	// Given is the checksum that the client sent. Its algorithm can differ from that of Part if the upload names none.
	Given checksum.Sum `cbor:"5,keyasint,omitzero"`
}

// AddUpload begins an upload.
func (tx *Tx) AddUpload(u *Version) {
	tx.put(tableUploads, subkey(u.Key, u.ID), u)
	tx.count(1, 0, false)
}

// Upload returns an upload, or nil.
func (tx *Tx) Upload(key, id string) *Version {
	if u := (&Version{Key: key}); tx.get(tableUploads, subkey(key, id), u) {
		return u
	}
	return nil
}

// Uploads yields the uploads of a key in the order of their IDs, after an ID.
func (tx *Tx) Uploads(key, after string) iter.Seq[*Version] {
	return tx.versionsBelow(tableUploads, key, subkey(key, after+"\x00"))
}

func partKey(u *Version, n int) string { return subkey(u.ID, number(uint64(n))) }

// Parts yields the parts of an upload after a number.
func (tx *Tx) Parts(u *Version, after int) iter.Seq[UploadedPart] {
	return func(yield func(UploadedPart) bool) {
		for k, value := range tx.below(tableParts, u.ID, partKey(u, after+1)) {
			var p UploadedPart
			decode(k, value, &p)
			if !yield(p) {
				return
			}
		}
	}
}

// PutPart adds or replaces a part.
func (tx *Tx) PutPart(u *Version, p UploadedPart) {
	var old UploadedPart
	if tx.get(tableParts, partKey(u, p.Part.Number), &old) {
		tx.drop(old.Blob)
		tx.count(-1, old.Part.Size, false)
	}
	tx.put(tableParts, partKey(u, p.Part.Number), p)
	tx.keep(p.Blob)
	tx.count(1, p.Part.Size, false)
}

// EndUpload deletes an upload. It keeps the data of the parts in used, which the caller must publish in this transaction.
func (tx *Tx) EndUpload(u *Version, used map[int]bool) {
	for _, p := range slices.Collect(tx.Parts(u, 0)) {
		tx.delete(tableParts, partKey(u, p.Part.Number))
		tx.count(-1, p.Part.Size, false)
		if !used[p.Part.Number] {
			tx.drop(p.Blob)
		}
	}
	tx.delete(tableUploads, subkey(u.Key, u.ID))
	tx.count(-1, 0, false)
}
