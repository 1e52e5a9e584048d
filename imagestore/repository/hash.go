package repository

import (
	"context"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"
	"sync"
)

// A hash identifies the content of a block, so that a new snapshot can skip blocks that have not changed. Restores do
// not use hashes.
type hash struct {
	sum    [16]byte
	legacy bool // sum is an HMAC-SHA256, as older releases wrote, and not a GMAC (see hasher)
}

// Hashes are stored as records. A record has a block's number within its piece (a fixed-size range of the disk) in 2
// bytes, and then the block's hash.
const (
	hashRecordSize = 2 + 16 // bytes
	// gmacFlag is set in a record's block number if the hash is a GMAC. The result is higher than any real block
	// number, so older releases, which know only HMAC-SHA256, skip the record.
	gmacFlag = 1 << 15
)

// A hasher hashes blocks with GMAC (the authentication tag of AES-GCM) and a fixed nonce, which is much faster than
// SHA-256. Nobody can make two blocks collide as long as both the key and the hashes are secret. Hashes must therefore
// be stored only encrypted, and never be shown.
type hasher struct {
	gmac      cipher.AEAD
	legacyKey []byte // the HMAC key for legacySum
}

// newHasher derives a hasher's keys from lineKey, the key that encrypts a chain of snapshots.
func newHasher(lineKey []byte) (hasher, error) {
	key, err := hkdf.Expand(sha256.New, lineKey, "GMAC of a block", 32)
	if err != nil {
		return hasher{}, err
	}
	gmac, err := newGCM(key)
	return hasher{gmac, append([]byte("hash of a block"), lineKey...)}, err
}

func (h hasher) sum(block []byte) hash {
	return hash{sum: [16]byte(h.gmac.Seal(nil, zeros[:h.gmac.NonceSize()], nil, block))}
}

// legacySum hashes a block as older releases did, for comparison with the hashes that they stored.
func (h hasher) legacySum(block []byte) hash {
	m := hmac.New(sha256.New, h.legacyKey)
	m.Write(block)
	return hash{sum: [16]byte(m.Sum(nil)), legacy: true}
}

// appendHash appends a record with a block's number and its hash, which must be a GMAC.
func appendHash(records []byte, block int64, h hash) []byte {
	return append(binary.LittleEndian.AppendUint16(records, uint16(block)|gmacFlag), h.sum[:]...)
}

// hashes returns the hashes of the blocks in piece p, by block number. x is the piece's block map, which says which
// snapshot stored each block. A block whose hash is lost is left out, so the new snapshot stores that block again.
func (w *writer) hashes(ctx context.Context, x *piece, p int64) (map[int64]hash, error) {
	var mu sync.Mutex
	out := map[int64]hash{}
	return out, forEachParallel(ctx, w.window, x.owners, func(ctx context.Context, owner string) error {
		records, err := w.hashRecords(ctx, owner, p)
		number := uint16(slices.Index(x.owners, owner) + 1)
		mu.Lock()
		defer mu.Unlock()
		for i, h := range decodeHashes(records) {
			if int(i) < len(x.owner) && x.owner[i] == number {
				out[i] = h
			}
		}
		return err
	})
}

// hashRecords returns the records for the blocks that the snapshot owner stored in piece p. If that snapshot was
// interrupted, they are read from its checkpoints, the progress notes that it saved while it was written.
func (l *Lineage) hashRecords(ctx context.Context, owner string, p int64) ([]byte, error) {
	records, err := l.readRequired(ctx, hashName(owner, p))
	if isErrorType[*DamagedError](err) {
		return l.checkpointRecords(ctx, owner, p)
	}
	return records, err
}

// decodeHashes yields the number of each record's block, and its hash.
func decodeHashes(records []byte) iter.Seq2[int64, hash] {
	return func(yield func(int64, hash) bool) {
		for b := records; len(b) >= hashRecordSize; b = b[hashRecordSize:] {
			marked := binary.LittleEndian.Uint16(b)
			if !yield(int64(marked&^gmacFlag), hash{sum: [16]byte(b[2:]), legacy: marked&gmacFlag == 0}) {
				return
			}
		}
	}
}
