// Package link is the protocol between two sites, and its client. The invited site makes every connection, so it can be behind NAT.
package link

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/micacloud/mica/internal/crypto/pasted"
)

// tokenMark begins the text of a Token.
const tokenMark = "mica-site1."

// Token is an invitation. It says where the inviting cloud is and how to recognize it, and has a secret that works once.
type Token struct {
	URL    string   `json:"url"`
	CA     [][]byte `json:"ca"` // DER
	Secret string   `json:"secret"`
}

// NewSecret returns a secret with 256 random bits.
func NewSecret() string { return rand.Text() + rand.Text() }

// Hash returns what a cloud stores of a secret. A secret is random, so it needs no salt.
func Hash(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// NewToken returns an invitation to the cloud at a URL, whose CA certificates are given as PEM.
func NewToken(address string, ca []byte) Token {
	t := Token{URL: address, Secret: NewSecret()}
	for block, rest := pem.Decode(ca); block != nil; block, rest = pem.Decode(rest) {
		t.CA = append(t.CA, block.Bytes)
	}
	return t
}

// PEM returns the CA certificates.
func (t Token) PEM() (out []byte) {
	for _, der := range t.CA {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})...)
	}
	return out
}

// String returns the token as an operator copies it.
func (t Token) String() string {
	text, _ := json.Marshal(t) // it has only strings and bytes
	return tokenMark + base64.RawURLEncoding.EncodeToString(text)
}

var errToken = errors.New("the token is incomplete or is no invitation; `mica site invite` at the other site prints one")

// ParseToken reads the result of String, also after a mail program has broken or quoted its lines.
func ParseToken(text string) (t Token, err error) {
	text = strings.Join(strings.FieldsFunc(pasted.Text([]byte(text)), isFiller), "")
	encoded, marked := strings.CutPrefix(text, tokenMark)
	decoded, err := base64.RawURLEncoding.DecodeString(encoded)
	if !marked || err != nil || json.Unmarshal(decoded, &t) != nil || t.Secret == "" {
		return t, errToken
	}
	t.URL, err = CheckURL(t.URL)
	return t, err
}

func isFiller(r rune) bool { return strings.ContainsRune(" \t\n>\"'", r) }

// CheckURL returns the address of a cloud's API in its usual form. It accepts a host without a scheme.
func CheckURL(address string) (string, error) {
	address = strings.TrimSuffix(strings.TrimSpace(address), "/")
	if !strings.Contains(address, "://") {
		address = "https://" + address
	}
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "https" || u.Hostname() == "" || u.Path != "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return "", fmt.Errorf("%.100q is not an address such as https://office.example.org:8443", address)
	}
	return address, nil
}
