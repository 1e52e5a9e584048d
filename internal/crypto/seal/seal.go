// Package seal encrypts secrets at rest. The key for the secrets in the state, in backups and on disks is stored in
// none of those places. It is in a separate key file, of which the operator keeps a copy.
//
// All servers of a cluster have the same keys. A server has one Keyring, which cmd/mica/daemon opens and passes to its
// users (kit.Env.Keys, for actions). Use it like this:
//
//	row.Secret, err = keys.Seal([]byte(secret), "access-key/"+row.ID) // within a transaction, too
//	secret, err := keys.Open(row.Secret, "access-key/"+row.ID)
//	if keys.Old(row.Secret) { ... }                                  // seal it again, by the newest key
//
// The second argument binds the secret to one place, so it cannot be opened after a move to another row. The argument
// is authenticated but not stored. It must be known when the secret is opened, and must never change.
//
// If no key exists yet, or the file lacks a key that was used, Seal and Open return an error that says what to do.
// Never store plaintext in that case. Fields that older servers know stay in plaintext until the schema that added the
// sealed fields is in force (store.View.Knows).
//
// Tests make a keyring with New, which has a key and no file.
package seal

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"sync"
)

// Errors of Seal and Open. They come wrapped, with the file's name and what to do.
var (
	// ErrNoKey means that the key file lacks the key, or does not exist.
	ErrNoKey = errors.New("the key that encrypts this cluster's secrets is missing")
	// ErrDamaged means that the data was sealed for another place, or was modified.
	ErrDamaged = errors.New("the data was modified, or was encrypted for a different resource")
)

const (
	keySize = 32
	// A sealed secret begins with its format and its key's id; a nonce, the text and GCM's tag follow.
	format   = 1
	idSize   = 8
	overhead = 1 + idSize
)

// key is one key of a keyring. Its ID is a digest of the key, so an ID never names two keys.
type key struct {
	id     [idSize]byte
	secret [keySize]byte
	aead   cipher.AEAD
}

func newKey(secret []byte) (*key, error) {
	if len(secret) != keySize {
		return nil, fmt.Errorf("a key must have %d bytes, but got %d", keySize, len(secret))
	}
	k := &key{secret: [keySize]byte(secret)}
	sum := sha256.Sum256(append([]byte("mica: id of a key\x00"), secret...))
	copy(k.id[:], sum[:])
	block, err := aes.NewCipher(secret)
	if err == nil {
		k.aead, err = cipher.NewGCMWithRandomNonce(block)
	}
	return k, err
}

func (k *key) name() string { return hex.EncodeToString(k.id[:]) }

// Keyring has the keys of a cluster. It is safe for concurrent use. A nil Keyring has no keys.
type Keyring struct {
	path string // of the key file; empty: there is none

	mu   sync.RWMutex
	keys []*key // the oldest first
	use  string // the ID of the key that encrypts; empty for the newest
}

// New returns a keyring with a key, and without a file.
func New() *Keyring {
	r := new(Keyring)
	_, _ = r.Make() // only writing a file can fail
	return r
}

// Seal encrypts a secret. place names where the result will be stored.
func (r *Keyring) Seal(secret []byte, place string) ([]byte, error) {
	k, err := r.sealing()
	if err != nil {
		return nil, err
	}
	out := append([]byte{format}, k.id[:]...)
	return k.aead.Seal(out, nil, secret, []byte(place)), nil
}

// Open returns a secret that Seal was given for the same place.
func (r *Keyring) Open(sealed []byte, place string) ([]byte, error) {
	if len(sealed) < overhead || sealed[0] != format {
		return nil, fmt.Errorf("decrypt the secret of %s: %w", place, ErrDamaged)
	}
	k, err := r.find(hex.EncodeToString(sealed[1:overhead]))
	if err != nil {
		return nil, err
	}
	secret, err := k.aead.Open(nil, nil, sealed[overhead:], []byte(place))
	if err != nil {
		return nil, fmt.Errorf("decrypt the secret of %s: %w", place, ErrDamaged)
	}
	return secret, nil
}

// Old reports whether data was sealed with a key other than the current key.
func (r *Keyring) Old(sealed []byte) bool {
	k, err := r.sealing()
	return err == nil && len(sealed) >= overhead && [idSize]byte(sealed[1:overhead]) != k.id
}

// Names returns the IDs of all keys, oldest first. The IDs are not secret.
func (r *Keyring) Names() (out []string) {
	if r == nil {
		return nil
	}
	r.mu.RLock()
	defer r.mu.RUnlock()
	for _, k := range r.keys {
		out = append(out, k.name())
	}
	return out
}

// Use says which key seals from now on. The others still open what they sealed.
func (r *Keyring) Use(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.use = name
}

func (r *Keyring) sealing() (*key, error) {
	if r == nil {
		return nil, missing("", "")
	}
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.use == "" && len(r.keys) > 0 {
		return r.keys[len(r.keys)-1], nil
	}
	return r.findLocked(r.use)
}

func (r *Keyring) find(name string) (*key, error) {
	if r == nil {
		return nil, missing("", name)
	}
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.findLocked(name)
}

func (r *Keyring) findLocked(name string) (*key, error) {
	for _, k := range r.keys {
		if k.name() == name {
			return k, nil
		}
	}
	return nil, missing(r.path, name)
}

func missing(path, name string) error {
	switch {
	case path == "":
		return fmt.Errorf("%w: this server was started without a key file", ErrNoKey)
	case name == "":
		return fmt.Errorf("%w: %s contains no key yet; see the server's log for the reason", ErrNoKey, path)
	}
	return fmt.Errorf("%w: %s does not contain key %s. "+
		"Copy the file from another server in the cluster or from your own copy, and restart this server", ErrNoKey, path, name)
}

// random returns a new key.
func random() *key {
	secret := make([]byte, keySize)
	_, _ = rand.Read(secret) // never fails
	k, err := newKey(secret)
	if err != nil {
		panic(err) // AES takes every key of this size
	}
	return k
}
