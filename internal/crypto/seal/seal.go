// Package seal keeps secrets unreadable at rest. What is to be secret in the state, in backups and on
// disks is sealed by a key that is in none of them: in a file of its own, the key file, of which the
// operator keeps a copy.
//
// All servers of a cluster have the same keys. A server has one Keyring, which cmd/mica/daemon opens and gives
// to what needs it (kit.Env.Keys, for actions). Its owner does this:
//
//	row.Secret, err = keys.Seal([]byte(secret), "access-key/"+row.ID) // within a transaction, too
//	secret, err := keys.Open(row.Secret, "access-key/"+row.ID)
//	if keys.Old(row.Secret) { ... }                                  // seal it again, by the newest key
//
// The second argument names the one place that the secret is for: moved to another row it does not open.
// It is authenticated and not kept, so it must be known when the secret is opened, and never change.
//
// Before a key is there, or if the file lacks one that was used, Seal and Open return an error that says
// what to do. Store nothing readable in that case. Fields that older servers know stay readable until
// the schema that came with the sealed ones is in force (store.View.Knows).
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
	// ErrNoKey says that the key file lacks the key, or is not there at all.
	ErrNoKey = errors.New("the key that encrypts this cluster's secrets is missing")
	// ErrDamaged says that something was sealed for another place, or is not as it was sealed.
	ErrDamaged = errors.New("the data was modified, or was encrypted for a different resource")
)

const (
	keySize = 32
	// A sealed secret begins with its format and its key's id; a nonce, the text and GCM's tag follow.
	format   = 1
	idSize   = 8
	overhead = 1 + idSize
)

// key is one key of a ring. Its id is a digest of it, so that no id ever stands for another key.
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

// Keyring has the keys of a cluster. Its methods may be called at once. A nil one lacks every key.
type Keyring struct {
	path string // of the key file; empty: there is none

	mu   sync.RWMutex
	keys []*key // the oldest first
	use  string // the name of the one that seals; empty: the newest
}

// New returns a keyring with a key, and without a file.
func New() *Keyring {
	r := new(Keyring)
	_, _ = r.Make() // fails with files alone
	return r
}

// Seal makes a secret unreadable for all who lack the key file. Place is where it will be kept.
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

// Old reports whether something was sealed by another key than the one that seals now.
func (r *Keyring) Old(sealed []byte) bool {
	k, err := r.sealing()
	return err == nil && len(sealed) >= overhead && [idSize]byte(sealed[1:overhead]) != k.id
}

// Names returns the ids of all keys, which are no secret, the oldest first.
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
