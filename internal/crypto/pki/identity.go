package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"errors"
	"fmt"
	"time"
)

// Role is what a member of the cluster is.
type Role string

// The roles. A server's certificate is for both TLS clients and servers. A host's certificate is only for TLS clients.
const (
	RoleServer Role = "server"
	RoleHost   Role = "host"
)

// Identity is the member that a certificate identifies.
type Identity struct {
	Role Role
	ID   string // such as host-0123456789abcdef0
	Key  string // digest of the certificate's public key; ignored when signing
}

// String implements fmt.Stringer.
func (i Identity) String() string { return string(i.Role) + " " + i.ID }

// IdentityOf reads the identity from a certificate whose signature was checked.
// Certificates of other kinds, such as the API's, have none.
func IdentityOf(c *x509.Certificate) (Identity, error) {
	who := Identity{ID: c.Subject.CommonName, Key: keyDigest(c.RawSubjectPublicKeyInfo)}
	if len(c.Subject.OrganizationalUnit) == 1 {
		who.Role = Role(c.Subject.OrganizationalUnit[0])
	}
	if who.ID == "" || (who.Role != RoleServer && who.Role != RoleHost) {
		return Identity{}, errors.New("pki: the certificate does not identify a cluster member")
	}
	return who, nil
}

// keyDigest returns the digest under which the cluster records a member's key: SHA-256 in hex.
func keyDigest(publicKeyInfo []byte) string {
	sum := sha256.Sum256(publicKeyInfo)
	return hex.EncodeToString(sum[:])
}

// RequestKey returns the digest of the key that a certificate request (DER) is for, as
// Identity has it.
func RequestKey(request []byte) (string, error) {
	csr, err := x509.ParseCertificateRequest(request)
	if err != nil {
		return "", fmt.Errorf("pki: certificate request: %w", err)
	}
	return keyDigest(csr.RawSubjectPublicKeyInfo), nil
}

// Digest returns the SHA-256 of the root certificate, in hex. A joining machine uses it to authenticate the cluster.
func (a *Authority) Digest() string { return a.now.Load().digest() }

func digestOf(c *x509.Certificate) string {
	sum := sha256.Sum256(c.Raw)
	return hex.EncodeToString(sum[:])
}

// newRequest returns a certificate request for a key. The signer chooses the subject.
func newRequest(key *ecdsa.PrivateKey) ([]byte, error) {
	return x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key)
}

// Sign signs the key of a certificate request (DER) for a member, and returns the
// certificate (DER). Nothing but the key is taken from the request.
func (a *Authority) Sign(request []byte, who Identity, life time.Duration) ([]byte, error) {
	return a.now.Load().signFor(request, who, life)
}

func (r *root) signFor(request []byte, who Identity, life time.Duration) ([]byte, error) {
	csr, err := x509.ParseCertificateRequest(request)
	if err == nil {
		err = csr.CheckSignature()
	}
	if err != nil {
		return nil, fmt.Errorf("pki: certificate request: %w", err)
	}
	if key, ok := csr.PublicKey.(*ecdsa.PublicKey); !ok || key.Curve != elliptic.P256() {
		return nil, errors.New("pki: certificate request: expected a P-256 key")
	}
	usage := ForClient
	if who.Role == RoleServer {
		usage = ForPeer
	}
	leaf := template(pkix.Name{CommonName: who.ID, Organization: []string{"Mica"}, OrganizationalUnit: []string{string(who.Role)}}, usage, life)
	return r.sign(leaf, csr.PublicKey)
}

// ExportKey returns the authority's key in PEM form, for another server of the cluster.
func (a *Authority) ExportKey() ([]byte, error) { return encodeKey(a.now.Load().key) }

// Install writes a CA from another server into dir. dir must have no CA, or the same CA.
func Install(dir string, cert, key []byte) (*Authority, error) {
	r, err := parseRoot(cert, key)
	if err != nil {
		return nil, fmt.Errorf("pki: received CA certificate: %w", err)
	}
	if old, err := OpenExisting(dir); err != nil {
		return nil, err
	} else if old != nil && old.Digest() != r.digest() {
		return nil, fmt.Errorf("pki: %s contains the CA of another cluster", dir)
	}
	if err := r.write(dir, nowName); err != nil {
		return nil, err
	}
	return OpenExisting(dir)
}
