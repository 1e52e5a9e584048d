// Package pki keeps a cluster's own certificate authority in a folder: its root, and
// certificates that it signs for servers and for the agents of hosts. Keys never
// leave the folder, which only the owner may read.
package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Lifetimes. A certificate is renewed when less than a third of its life is left.
const (
	rootLife = 10 * 365 * 24 * time.Hour
	leafLife = 397 * 24 * time.Hour // clients refuse server certificates of more than 398 days
	// backdate lets hosts with a slow clock accept a new certificate.
	backdate = time.Hour
)

// Authority is a CA. During a rotation, its folder also has the next CA (see Next), which replaces it when the old CA
// is dropped.
type Authority struct {
	dir string

	mu   sync.Mutex // for changes of the folder
	now  atomic.Pointer[root]
	next atomic.Pointer[root]
}

// root is an authority's certificate with its key.
type root struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

// The names of the files, with .pem and .key.
const (
	nowName  = "ca"
	nextName = "next-ca"
)

// Open returns the CA in dir, and creates one if none exists. An incomplete CA is an error, because a new root would
// lock out every client that trusts the old root.
func Open(dir string) (*Authority, error) {
	a, err := OpenExisting(dir)
	if err != nil || a != nil {
		return a, err
	}
	r, err := newRoot()
	if err != nil {
		return nil, err
	}
	a = &Authority{dir: dir}
	a.now.Store(r)
	return a, r.write(dir, nowName)
}

// OpenExisting is Open, but returns nil if there is none. It makes dir.
func OpenExisting(dir string) (*Authority, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	now, err := readRoot(dir, nowName)
	if errors.Is(err, errNotItsKey) {
		// Succeed moves the key first.
		if r, nextErr := rootOf(dir, nextName, nowName); nextErr == nil {
			now, err = r, os.Rename(filepath.Join(dir, nextName+".pem"), filepath.Join(dir, nowName+".pem"))
		}
	}
	if err != nil || now == nil {
		return nil, err
	}
	if time.Now().After(now.cert.NotAfter) {
		return nil, fmt.Errorf("pki: %s expired on %s (this machine's clock says %s); "+
			"if the clock is correct, delete the certificate and its key to create a new CA, and give the new certificate to all clients",
			filepath.Join(dir, nowName+".pem"), now.cert.NotAfter.Format(time.DateOnly), time.Now().Format(time.DateOnly))
	}
	a := &Authority{dir: dir}
	a.now.Store(now)
	if next, err := readRoot(dir, nextName); err == nil && next != nil { // an incomplete next CA was never in use
		return a, a.setNext(next)
	}
	return a, nil
}

var errNotItsKey = errors.New("the key does not match the certificate")

// readRoot returns nil if there is none.
func readRoot(dir, name string) (*root, error) {
	_, certErr := os.Stat(filepath.Join(dir, name+".pem"))
	// The key is written first, so a key without a certificate is left from a crash.
	if errors.Is(certErr, fs.ErrNotExist) {
		if _, err := os.Stat(filepath.Join(dir, name+".key")); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		return nil, nil
	}
	return rootOf(dir, name, name)
}

func rootOf(dir, certName, keyName string) (*root, error) {
	text, certErr := os.ReadFile(filepath.Join(dir, certName+".pem"))
	key, keyErr := os.ReadFile(filepath.Join(dir, keyName+".key"))
	if err := errors.Join(certErr, keyErr); err != nil {
		return nil, fmt.Errorf("pki: the CA in %s is incomplete or damaged: %w", dir, err)
	}
	r, err := parseRoot(text, key)
	if err != nil {
		return nil, fmt.Errorf("pki: %s: %w", filepath.Join(dir, certName+".pem"), err)
	}
	return r, nil
}

// parseRoot parses a CA. Other certificates may follow its certificate in text.
func parseRoot(text, key []byte) (*root, error) {
	r := new(root)
	var err error
	if r.cert, err = parseCert(text); err != nil {
		return nil, err
	}
	if r.key, err = parseKey(key); err != nil {
		return nil, fmt.Errorf("private key: %w", err)
	}
	if !r.key.PublicKey.Equal(r.cert.PublicKey) {
		return nil, errNotItsKey
	}
	return r, nil
}

func (r *root) digest() string { return digestOf(r.cert) }
func (r *root) text() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: r.cert.Raw})
}

// write stores the CA in a folder. It writes the key first, because a key without a certificate is ignored.
func (r *root) write(dir, name string) error {
	key, err := encodeKey(r.key)
	if err != nil {
		return err
	}
	if err := atomicfile.Write(filepath.Join(dir, name+".key"), key, 0o600); err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dir, name+".pem"), r.text(), 0o644)
}

func newRoot() (*root, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	now := time.Now()
	serial := newSerial()
	leaf := &x509.Certificate{
		SerialNumber: serial,
		// The serial is part of the name, so that two clusters' roots can be trusted side by side.
		Subject:               pkix.Name{CommonName: fmt.Sprintf("Mica cluster CA %x", serial.Bytes()[:4]), Organization: []string{"Mica"}},
		NotBefore:             now.Add(-backdate),
		NotAfter:              now.Add(rootLife),
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
		BasicConstraintsValid: true,
		IsCA:                  true,
		MaxPathLenZero:        true,
	}
	der, err := x509.CreateCertificate(rand.Reader, leaf, leaf, &key.PublicKey, key)
	if err != nil {
		return nil, err
	}
	cert, err := x509.ParseCertificate(der)
	return &root{cert, key}, err
}

// PEM returns the root's certificate.
func (a *Authority) PEM() []byte { return a.now.Load().text() }

// File returns the path of the clients' CA bundle: the root certificate, and the next CA's certificate if there is one.
func (a *Authority) File() string { return filepath.Join(a.dir, nowName+".pem") }

// Pool returns a pool that contains only the root.
func (a *Authority) Pool() *x509.CertPool {
	p := x509.NewCertPool()
	p.AddCert(a.now.Load().cert)
	return p
}

// Usage says what a certificate is good for.
type Usage int

// The usages. A peer is both a client and a server, as Mica's servers are to each other.
const (
	ForServer Usage = iota
	ForClient
	ForPeer
)

// Issue signs a new key for a subject. names are host names and IP addresses.
func (a *Authority) Issue(subject pkix.Name, usage Usage, names ...string) (*tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	leaf := template(subject, usage, leafLife)
	for _, name := range names {
		if ip := net.ParseIP(name); ip != nil {
			leaf.IPAddresses = append(leaf.IPAddresses, ip)
		} else {
			leaf.DNSNames = append(leaf.DNSNames, name)
		}
	}
	der, err := a.now.Load().sign(leaf, &key.PublicKey)
	if err != nil {
		return nil, err
	}
	if leaf, err = x509.ParseCertificate(der); err != nil {
		return nil, err
	}
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}, nil
}

// template is a certificate to be signed, without names and key.
func template(subject pkix.Name, usage Usage, life time.Duration) *x509.Certificate {
	now := time.Now()
	leaf := &x509.Certificate{
		SerialNumber:          newSerial(),
		Subject:               subject,
		NotBefore:             now.Add(-min(backdate, life)),
		NotAfter:              now.Add(life),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		BasicConstraintsValid: true,
	}
	if usage != ForClient {
		leaf.ExtKeyUsage = append(leaf.ExtKeyUsage, x509.ExtKeyUsageServerAuth)
	}
	if usage != ForServer {
		leaf.ExtKeyUsage = append(leaf.ExtKeyUsage, x509.ExtKeyUsageClientAuth)
	}
	return leaf
}

// sign returns the certificate (DER); it does not outlive the root.
func (r *root) sign(leaf *x509.Certificate, key any) ([]byte, error) {
	if leaf.NotAfter.After(r.cert.NotAfter) {
		leaf.NotAfter = r.cert.NotAfter
	}
	return x509.CreateCertificate(rand.Reader, leaf, r.cert, key, r.key)
}

func newSerial() *big.Int {
	var b [16]byte
	_, _ = rand.Read(b[:]) // crypto/rand.Read never fails: it ends the program instead
	b[0] = b[0]&0x7f | 0x40
	return new(big.Int).SetBytes(b[:])
}

func encodeKey(key *ecdsa.PrivateKey) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), nil
}

func parseCert(text []byte) (*x509.Certificate, error) {
	block, _ := pem.Decode(text)
	if block == nil || block.Type != "CERTIFICATE" {
		return nil, errors.New("no PEM certificate found")
	}
	return x509.ParseCertificate(block.Bytes)
}

func parseKey(text []byte) (*ecdsa.PrivateKey, error) {
	block, _ := pem.Decode(text)
	if block == nil {
		return nil, errors.New("no PEM key found")
	}
	key, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		return nil, err
	}
	ec, ok := key.(*ecdsa.PrivateKey)
	if !ok {
		return nil, fmt.Errorf("the key has type %T, expected ECDSA", key)
	}
	return ec, nil
}
