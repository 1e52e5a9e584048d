package imds

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/proto/agentpb"
)

// maxTTL is the longest lifetime of a token in seconds, as on EC2.
const maxTTL = 21600

// The layout of a session token. It has 40 bytes, or 56 characters of URL-safe base64, as on EC2: a version, a random
// nonce, an expiry time, and a truncated HMAC over these and the instance ID. Tokens are not stored, so they survive
// agent restarts and their number is unlimited.
const (
	tokenVersion = 1            // the value of the first byte
	nonceEnd     = 8            // the offset at which the nonce ends and the expiry time begins
	expiryEnd    = nonceEnd + 8 // the offset at which the expiry time ends and the HMAC begins
	tokenLen     = 40           // in bytes
)

// tokenIssuer issues and verifies the session tokens that guests send with their metadata requests (IMDSv2).
type tokenIssuer struct {
	key []byte // the host's own key, used if the control plane sends no key for an instance
	now func() time.Time
}

// openTokens returns a tokenIssuer with the host's key from dir. It creates the key if it does not exist.
func openTokens(dir string, now func() time.Time) (*tokenIssuer, error) {
	path := filepath.Join(dir, "imds.key")
	key, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		key = make([]byte, sha256.Size)
		_, _ = rand.Read(key) // never fails
		err = writeSecret(path, key)
	}
	if err != nil {
		return nil, fmt.Errorf("metadata token key: %w", err)
	}

	if len(key) != sha256.Size {
		return nil, fmt.Errorf("metadata token key %s has %d bytes, expected %d: delete the file, and guests will request new tokens",
			path, len(key), sha256.Size)
	}
	return &tokenIssuer{key, now}, nil
}

// issue returns a token that is valid for ttl seconds, and only for the instance that boot describes.
func (t *tokenIssuer) issue(boot *agentpb.Boot, ttl int) string {
	key := boot.GetMetadata().GetIdentity().GetTokenKey()
	if len(key) == 0 {
		key = t.key
	}

	b := make([]byte, expiryEnd, tokenLen)
	_, _ = rand.Read(b[:nonceEnd])
	b[0] = tokenVersion
	binary.BigEndian.PutUint64(b[nonceEnd:], uint64(t.now().Add(time.Duration(ttl)*time.Second).UnixMilli()))
	return base64.URLEncoding.EncodeToString(append(b, tokenMAC(key, b, boot.GetInstanceId())...))
}

// check verifies a token for an instance, and returns its remaining lifetime in seconds.
func (t *tokenIssuer) check(boot *agentpb.Boot, token string) (left int, ok bool) {
	var buf [tokenLen + 2]byte // base64 may write up to two bytes more
	if len(token) != base64.URLEncoding.EncodedLen(tokenLen) {
		return 0, false
	}
	n, err := base64.URLEncoding.Strict().Decode(buf[:], []byte(token))
	if err != nil || n != tokenLen || buf[0] != tokenVersion {
		return 0, false
	}

	b := buf[:tokenLen]
	signedWith := func(key []byte) bool {
		return len(key) > 0 && hmac.Equal(b[expiryEnd:], tokenMAC(key, b[:expiryEnd], boot.GetInstanceId()))
	}

	// Accept the host's key too, because the token may have been issued before the control plane sent the instance's
	// key.
	if !signedWith(boot.GetMetadata().GetIdentity().GetTokenKey()) && !signedWith(t.key) {
		return 0, false
	}

	ms := int64(binary.BigEndian.Uint64(b[nonceEnd:])) - t.now().UnixMilli()
	if ms <= 0 {
		return 0, false
	}
	return int((ms + 999) / 1000), true
}

// tokenMAC returns the truncated HMAC that ends a token. head is the token's version, nonce and expiry time.
func tokenMAC(key, head []byte, instanceID string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write(head)
	h.Write([]byte(instanceID))
	return h.Sum(nil)[:tokenLen-expiryEnd]
}

// writeSecret writes a file that only its owner can read. It does so atomically, so that a crash never leaves a partial
// file.
func writeSecret(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(path, data, 0o600)
}
