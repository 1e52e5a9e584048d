package pki

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Source is a server's certificate that renews itself.
type Source struct {
	ca    *Authority
	file  string // certificate and key; empty if they are not stored
	names []string

	mu   sync.Mutex
	cert *tls.Certificate
}

// Server returns this server's certificate for its host names and addresses. It is stored in the CA's folder, and
// reissued when it is about to expire, when names were added, or when the CA has changed.
func (a *Authority) Server(names ...string) (*Source, error) {
	s := &Source{ca: a, file: filepath.Join(a.dir, ServerFile), names: slices.Clone(names)}
	if len(names) == 0 {
		return nil, errors.New("pki: a server's certificate needs a name or an address")
	}
	if err := os.Rename(filepath.Join(a.dir, HandedOverFile), s.file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	text, err := os.ReadFile(s.file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, err
	default:
		s.cert = s.load(text)
	}
	_, err = s.current(time.Now())
	return s, err
}

// InMemory returns a server certificate that is issued at its first use and is never stored. It needs at least one name.
func (a *Authority) InMemory(names ...string) *Source {
	return &Source{ca: a, names: slices.Clone(names)}
}

// load returns the stored certificate if it is still suitable.
func (s *Source) load(text []byte) *tls.Certificate {
	cert, err := tls.X509KeyPair(text, text)
	if err != nil {
		return nil // truncated or of another kind, so issue a new one
	}
	if !s.ca.now.Load().signed(cert.Leaf) {
		return nil
	}
	for _, name := range s.names {
		if cert.Leaf.VerifyHostname(name) != nil {
			return nil
		}
	}
	return &cert
}

// GetCertificate is for tls.Config: each handshake gets a certificate that is valid.
func (s *Source) GetCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	return s.current(time.Now())
}

func (s *Source) current(now time.Time) (*tls.Certificate, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cert != nil && !nearEnd(s.cert.Leaf, now) && s.ca.now.Load().signed(s.cert.Leaf) {
		return s.cert, nil
	}
	cert, err := s.ca.Issue(pkix.Name{CommonName: s.names[0], Organization: []string{"Mica"}}, ForServer, s.names...)
	if err == nil && s.file != "" {
		err = s.save(cert)
	}
	if err != nil {
		if s.cert != nil && now.Before(s.cert.Leaf.NotAfter) {
			return s.cert, nil // keep using the valid certificate until the disk works again
		}
		return nil, fmt.Errorf("pki: renew the server's certificate: %w", err)
	}
	s.cert = cert
	return cert, nil
}

func (s *Source) save(cert *tls.Certificate) error {
	key, err := x509.MarshalPKCS8PrivateKey(cert.PrivateKey)
	if err != nil {
		return err
	}
	text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Certificate[0]})
	text = append(text, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	return atomicfile.Write(s.file, text, 0o600)
}

// signed reports whether this CA issued a certificate. It compares the CA's name, which is unique.
func (r *root) signed(c *x509.Certificate) bool { return bytes.Equal(c.RawIssuer, r.cert.RawSubject) }

// nearEnd reports whether less than a third of a certificate's life is left.
func nearEnd(c *x509.Certificate, now time.Time) bool {
	return c.NotAfter.Sub(now) < c.NotAfter.Sub(c.NotBefore)/3
}

// The files of a server's certificate, in the CA's folder. ServerFile proves that a server has run, so a certificate that was
// issued before the first start waits in HandedOverFile.
const (
	ServerFile     = "server.pem"
	HandedOverFile = "first-server.pem"
)
