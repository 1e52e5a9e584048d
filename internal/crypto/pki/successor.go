package pki

import (
	"crypto/ecdsa"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Next returns the digest of the next CA, or "" if no rotation is in progress.
func (a *Authority) Next() string {
	if r := a.next.Load(); r != nil {
		return r.digest()
	}
	return ""
}

// MakeNext creates the next CA, and returns its certificate (PEM).
func (a *Authority) MakeNext() ([]byte, error) {
	r, err := newRoot()
	if err != nil {
		return nil, err
	}
	return r.text(), a.setNext(r)
}

// InstallNext installs the next CA, received from another server.
func (a *Authority) InstallNext(cert, key []byte) error {
	r, err := parseRoot(cert, key)
	if err != nil {
		return fmt.Errorf("pki: new CA: %w", err)
	}
	return a.setNext(r)
}

func (a *Authority) setNext(r *root) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := r.write(a.dir, nextName); err != nil {
		return err
	}
	a.next.Store(r)
	// Clients that read the file trust both from now on.
	return atomicfile.Write(a.File(), a.Trusted(), 0o644)
}

// Trusted returns the CA certificates that clients must trust (PEM): one, or two during a rotation.
func (a *Authority) Trusted() []byte {
	out := a.PEM()
	if r := a.next.Load(); r != nil {
		out = append(out, r.text()...)
	}
	return out
}

// ExportNext returns the next authority's certificate and key in PEM form, for another server.
func (a *Authority) ExportNext() (cert, key []byte, err error) {
	r := a.next.Load()
	if r == nil {
		return nil, nil, errors.New("pki: no CA rotation is in progress")
	}
	key, err = encodeKey(r.key)
	return r.text(), key, err
}

// SignNext is like Sign, but signs with the next CA. It also returns that CA's certificate (DER).
func (a *Authority) SignNext(request []byte, who Identity, life time.Duration) (leaf, authority []byte, err error) {
	r := a.next.Load()
	if r == nil {
		return nil, nil, errors.New("pki: no CA rotation is in progress")
	}
	leaf, err = r.signFor(request, who, life)
	return leaf, r.cert.Raw, err
}

// Succeed replaces this CA with the next CA. After a crash, opening the folder completes the replacement.
func (a *Authority) Succeed() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	r := a.next.Load()
	if r == nil {
		return errors.New("pki: no CA rotation is in progress")
	}
	for _, kind := range []string{".key", ".pem"} {
		if err := os.Rename(filepath.Join(a.dir, nextName+kind), filepath.Join(a.dir, nowName+kind)); err != nil {
			return err
		}
	}
	a.now.Store(r)
	a.next.Store(nil)
	return nil
}

// nextMember is the file with a member's certificate from the next CA.
const nextMember = "next-member.pem"

func (m *Member) nextFile() string { return filepath.Join(filepath.Dir(m.file), nextMember) }

// Authorities returns the digests of the CAs that this member trusts and has a certificate from: one, or two during a
// rotation.
func (m *Member) Authorities() []string {
	out := []string{m.Digest()}
	if n := m.next.Load(); n != nil {
		out = append(out, digestOf(n.root))
	}
	return out
}

// Adopted reports whether a CA is this member's current CA, or has issued it a certificate that is not about to expire.
func (m *Member) Adopted(authority string) bool {
	n := m.next.Load()
	return m.Digest() == authority || (n != nil && digestOf(n.root) == authority && !nearEnd(n.cert.Leaf, time.Now()))
}

// Adopt gets a certificate from the next CA for this member's key, and trusts that CA in addition to the old CA. sign
// returns the leaf and the CA's certificate (DER).
func (m *Member) Adopt(sign func(request []byte) (leaf, authority []byte, err error)) error {
	key, ok := m.now.Load().cert.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return errors.New("pki: this member's key is not ECDSA")
	}
	request, err := newRequest(key)
	if err != nil {
		return err
	}
	leaf, authority, err := sign(request)
	if err != nil {
		return err
	}
	own := &Member{file: m.nextFile()}
	if err := own.install(leaf, authority, key); err != nil {
		return err
	}
	if who := own.Identity(); who.ID != m.Identity().ID || who.Role != m.Identity().Role {
		return errors.Join(fmt.Errorf("pki: the issued certificate belongs to %v", who), os.Remove(own.file))
	}
	m.next.Store(own.now.Load())
	return nil
}

// Drop removes the old CA, if this member has a certificate from its successor.
func (m *Member) Drop(authority string) error {
	n := m.next.Load()
	if n == nil || digestOf(n.root) != authority {
		return nil
	}
	if err := os.Rename(m.nextFile(), m.file); err != nil {
		return err
	}
	m.now.Store(n)
	m.next.Store(nil)
	return nil
}

// openNext reads the certificate from the next CA, if it exists.
func (m *Member) openNext() error {
	own := &Member{file: m.nextFile()}
	text, err := os.ReadFile(own.file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = own.load(text)
	}
	if err != nil {
		return fmt.Errorf("pki: %s: %w", own.file, err)
	}
	m.next.Store(own.now.Load())
	return nil
}
