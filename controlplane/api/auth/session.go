package auth

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Sessions looks up temporary credentials. A nil Key means that they were never issued. The caller must check their
// expiration.
type Sessions func(ctx context.Context, accessKey, token string) (*Key, error)

// sealed is the content of a session token. It is the whole credential, and the server stores nothing about it.
type sealed struct {
	AccessKey string
	Secret    string
	Account   string
	User      string // root, or a user's name; empty for a role's session
	Session   action.Session
}

// sessionKey is the id of the one row with the key that seals tokens.
const sessionKey = "sessions"

// Temporary holds temporary credentials.
type Temporary struct{ AccessKey, Secret, Token string }

// NewSession issues temporary credentials. Its only write is to create the sealing key on first use.
func NewSession(tx *store.Tx, account, user string, s action.Session) (*Temporary, error) {
	if err := EnsureSeal(tx); err != nil {
		return nil, err
	}
	return SealSession(tx, account, user, s)
}

// SealSession is NewSession without writes. The sealing key must already exist.
func SealSession(r store.Reader, account, user string, s action.Session) (*Temporary, error) {
	row := store.SessionKeys.Get(r, sessionKey)
	if row == nil {
		return nil, errors.New("auth: the session encryption key has not been created yet")
	}
	box, err := sealer(row.Key)
	if err != nil {
		return nil, err
	}
	id, secret := NewKey()
	out := &Temporary{AccessKey: "ASIA" + strings.TrimPrefix(id, "AKIA"), Secret: secret}
	plain, err := json.Marshal(sealed{out.AccessKey, out.Secret, account, user, s})
	if err != nil {
		return nil, err
	}
	out.Token = base64.StdEncoding.EncodeToString(seal(box, plain, nil))
	return out, nil
}

// EnsureSeal makes the key that seals tokens and messages, if there is none yet.
func EnsureSeal(tx *store.Tx) error {
	// A key that can no longer be decrypted is replaced.
	if old := store.SessionKeys.Get(tx, sessionKey); old != nil && !store.Closed(old.Key) {
		return nil
	}
	row := &model.SessionKey{ID: sessionKey, Key: make([]byte, 32), Created: tx.Now()}
	_, _ = rand.Read(row.Key) // rand.Read never returns an error; it crashes the program instead
	return store.SessionKeys.Put(tx, row)
}

// seal returns a fresh nonce followed by the ciphertext. about is the additional authenticated data, which must match
// when the text is opened.
func seal(box cipher.AEAD, plain, about []byte) []byte {
	nonce := make([]byte, box.NonceSize(), box.NonceSize()+len(plain)+box.Overhead())
	_, _ = rand.Read(nonce)
	return box.Seal(nonce, nonce, plain, about)
}

// messageOf returns the additional authenticated data for an account's messages, so that a token or another account's
// message cannot pass as one.
func messageOf(account string) []byte { return []byte("message of " + account) }

// SealMessage encrypts a message that OpenMessage can read for the same account. It returns "" if the sealing key does
// not exist yet.
func SealMessage(r store.Reader, account string, plain []byte) string {
	row := store.SessionKeys.Get(r, sessionKey)
	if row == nil {
		return ""
	}
	box, err := sealer(row.Key)
	if err != nil {
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(seal(box, plain, messageOf(account)))
}

// OpenMessage reads what SealMessage made.
func OpenMessage(r store.Reader, account, text string) (plain []byte, ok bool) {
	row := store.SessionKeys.Get(r, sessionKey)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if row == nil || err != nil {
		return nil, false
	}
	box, err := sealer(row.Key)
	if err != nil || len(b) < box.NonceSize() {
		return nil, false
	}
	plain, err = box.Open(nil, b[:box.NonceSize()], b[box.NonceSize():], messageOf(account))
	return plain, err == nil
}

func sealer(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

// SessionsFrom opens tokens with the key in a store.
func SessionsFrom(db store.DB) Sessions {
	return func(_ context.Context, accessKey, token string) (*Key, error) {
		row := store.SessionKeys.Get(db.Stale(), sessionKey)
		if row == nil {
			return nil, nil
		}
		box, err := sealer(row.Key)
		if err != nil {
			return nil, err
		}
		b, err := base64.StdEncoding.DecodeString(token)
		if err != nil || len(b) < box.NonceSize() {
			return nil, nil
		}
		plain, err := box.Open(nil, b[:box.NonceSize()], b[box.NonceSize():], nil)
		if err != nil {
			return nil, nil
		}
		var s sealed
		if err := json.Unmarshal(plain, &s); err != nil || s.AccessKey != accessKey {
			return nil, err
		}
		if store.Accounts.Get(db.Stale(), s.Account) == nil { // a token outlives a deleted account
			return nil, nil
		}
		if console := store.ConsoleSessions.Get(db.Stale(), accessKey); console != nil && console.Ended {
			return nil, nil
		}
		who := action.Identity{Account: s.Account, User: s.User, Session: &s.Session}
		return &Key{Secret: s.Secret, Account: s.Account, ARN: who.ARN(), UserID: s.User, Session: &s.Session}, nil
	}
}
