package pki

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"strings"
)

// Token lets its holder join a cluster. The CA's digest authenticates the cluster, and the secret authenticates the
// joining machine.
type Token struct {
	ID     string
	Secret string
	Digest string // of the authority's certificate
}

const tokenMark = "mica1"

// NewToken returns a token for the cluster of an authority.
func NewToken(digest string) Token {
	return Token{ID: "token-" + strings.ToLower(rand.Text()[:10]), Secret: rand.Text() + rand.Text(), Digest: digest}
}

// String returns the token in the form that an operator copies.
func (t Token) String() string {
	return strings.Join([]string{tokenMark, t.ID, t.Secret, t.Digest}, ".")
}

// Hash returns the hash of the secret that the cluster stores. The secret has 256 random bits, so it needs no salt or
// stretching.
func (t Token) Hash() string {
	sum := sha256.Sum256([]byte(t.Secret))
	return hex.EncodeToString(sum[:])
}

// ParseToken parses the result of String.
func ParseToken(s string) (Token, error) {
	p := strings.Split(strings.TrimSpace(s), ".")
	if len(p) != 4 || p[0] != tokenMark || p[1] == "" || p[2] == "" || len(p[3]) != 64 {
		return Token{}, errors.New("invalid join token: create one with `mica token create`")
	}
	return Token{ID: p[1], Secret: p[2], Digest: p[3]}, nil
}
