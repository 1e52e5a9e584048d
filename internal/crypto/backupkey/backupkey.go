// Package backupkey has the key that `mica backup on` prints, and everything that is derived from it: the sealing of
// saved states, their names, and the folders and key of images. Only servers and `mica backup restore` hold the key.
// Hosts receive sealed states, because a state contains the cluster's key file.
package backupkey

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"

	"github.com/klauspost/compress/zstd"
)

// Size is the length of a key in bytes.
const Size = 32

// Key opens everything in a cloud's backups.
type Key [Size]byte

var encoding = base32.StdEncoding.WithPadding(base32.NoPadding)

// New returns a random key.
func New() (k Key) {
	_, _ = rand.Read(k[:]) // it never fails
	return k
}

// Parse reads a key as people copy it: in either case, with spaces or dashes, and with 0, 1 or 8 for O, I or B.
func Parse(text string) (Key, error) {
	text = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '-' || r == '\ufeff' {
			return -1
		}
		return unicode.ToUpper(r)
	}, text)
	b, err := encoding.DecodeString(strings.NewReplacer("0", "O", "1", "I", "8", "B").Replace(text))
	if err != nil || len(b) != Size {
		return Key{}, fmt.Errorf("invalid backup key: expected the %d letters and digits that `mica backup on` printed, but got %d characters",
			encoding.EncodedLen(Size), len([]rune(text)))
	}
	return Key(b), nil
}

// Text returns the key as it is printed.
func (k Key) Text() string { return encoding.EncodeToString(k[:]) }

func (k Key) derive(purpose string) []byte {
	m := hmac.New(sha256.New, k[:])
	m.Write([]byte(purpose))
	return m.Sum(nil)
}

// Mark identifies the key in names. It reveals nothing about the key.
func (k Key) Mark() string { return hex.EncodeToString(k.derive("mark")[:4]) }

// ImageKey returns the key that seals imported images. Hosts receive it.
func (k Key) ImageKey() []byte { return k.derive("images") }

// RecoveryKey returns the key with which another site recovers instances. It opens their disks and descriptions, but not the
// saved states, which have the cloud's other secrets.
func (k Key) RecoveryKey() Key { return Key(k.derive("site recovery")) }

// ImageFolder returns the name of an image's folder in the repository.
func (k Key) ImageFolder(digest string) string { return "image-" + k.Mark() + "-" + digest }

// BucketPrefix begins the names of the folders of this key's buckets.
func (k Key) BucketPrefix() string { return "bucket-" + k.Mark() + "-" }

// BucketFolder returns the name of a bucket's folder in the repository.
func (k Key) BucketFolder(id string) string {
	return k.BucketPrefix() + hex.EncodeToString(k.derive("bucket " + id)[:16])
}

// The format is that of every blob in a repository: zstd, then AES-256-GCM with the blob's name authenticated.
const (
	statesFolder = "mica-state/"
	maxState     = 8 << 30
)

func (k Key) aead() cipher.AEAD {
	block, _ := aes.NewCipher(k[:]) // neither fails with a key of this size
	g, _ := cipher.NewGCMWithRandomNonce(block)
	return g
}

// SealState compresses and encrypts a state that is to be saved under a name.
func (k Key) SealState(name string, state []byte) ([]byte, error) {
	return k.Seal(statesFolder+name, state)
}

// Seal compresses and encrypts a blob that is to be stored at a path in the repository.
func (k Key) Seal(path string, plain []byte) ([]byte, error) {
	z, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1))
	if err != nil {
		return nil, err
	}
	return k.aead().Seal(nil, nil, z.EncodeAll(plain, nil), []byte(path)), nil
}

// ErrSealed says that a state is damaged or was sealed with another key.
var ErrSealed = errors.New("the data is damaged, or was encrypted with another key")

// OpenState reverses SealState.
func (k Key) OpenState(name string, sealed []byte) ([]byte, error) {
	return k.Open(statesFolder+name, sealed)
}

// Open reverses Seal.
func (k Key) Open(path string, sealed []byte) ([]byte, error) {
	packed, err := k.aead().Open(nil, nil, sealed, []byte(path))
	if err != nil {
		return nil, ErrSealed
	}
	z, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxState))
	if err != nil {
		return nil, err
	}
	defer z.Close()
	return z.DecodeAll(packed, nil)
}

// StateName is the parsed name of a saved state: TIME_MARK for an hourly one, TIME_MARK_BACKUP for the record of a
// backup, and only TIME for one that a release before schema 7 saved.
type StateName struct {
	Name   string
	Saved  time.Time
	Mark   string
	Backup string
}

// NameState returns the name for a state. Backup is empty for an hourly one.
func (k Key) NameState(saved time.Time, backup string) string {
	return strings.TrimSuffix(saved.UTC().Format("20060102T150405.000Z")+"_"+k.Mark()+"_"+backup, "_")
}

// ParseStateName reports false for a file that is not a saved state.
func ParseStateName(name string) (StateName, bool) {
	at, rest, _ := strings.Cut(name, "_")
	mark, backup, _ := strings.Cut(rest, "_")
	saved, err := time.Parse("20060102T150405Z", at) // Parse accepts fractions of a second
	return StateName{Name: name, Saved: saved, Mark: mark, Backup: backup}, err == nil
}
