package pki

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Member is this server's or host's own certificate, with its key and the cluster's
// root, kept in one file of a folder. While another authority takes the old one's place it has a
// certificate by each, and shows the one that the other end knows.
type Member struct {
	file string
	now  atomic.Pointer[membership]
	next atomic.Pointer[membership] // by the next authority
}

type membership struct {
	cert *tls.Certificate // leaf and root
	root *x509.Certificate
	who  Identity
}

const memberFile = "member.pem"

// OpenMember returns the member in dir, nil if there is none.
func OpenMember(dir string) (*Member, error) {
	m := &Member{file: filepath.Join(dir, memberFile)}
	text, err := os.ReadFile(m.file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = m.load(text)
	}
	if err != nil {
		return nil, fmt.Errorf("pki: %s: %w", m.file, err)
	}
	return m, m.openNext()
}

// load reads the file's text: leaf, root, key.
func (m *Member) load(text []byte) error {
	cert, err := tls.X509KeyPair(text, text)
	if err != nil {
		return err
	}
	if len(cert.Certificate) != 2 {
		return errors.New("expected a certificate and its root CA")
	}
	root, err := x509.ParseCertificate(cert.Certificate[1])
	if err != nil {
		return err
	}
	who, err := IdentityOf(cert.Leaf)
	if err != nil {
		return err
	}
	if err := cert.Leaf.CheckSignatureFrom(root); err != nil {
		return err
	}
	m.now.Store(&membership{&cert, root, who})
	return nil
}

// Identity returns who this is. Role and ID never change, and of a server the key neither.
func (m *Member) Identity() Identity { return m.now.Load().who }

// Digest returns the digest of the cluster's root.
func (m *Member) Digest() string { return digestOf(m.now.Load().root) }

// Expires returns when the certificate ends.
func (m *Member) Expires() time.Time { return m.now.Load().cert.Leaf.NotAfter }

// Join asks for a first certificate. The key is in dir until it has one, so that
// asking again is the same request.
func Join(dir string, sign func(request []byte) (leaf, root []byte, err error)) (*Member, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	pending := filepath.Join(dir, "joining.key")
	text, err := os.ReadFile(pending)
	if errors.Is(err, fs.ErrNotExist) {
		var key *ecdsa.PrivateKey
		if key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
			return nil, err
		}
		if text, err = encodeKey(key); err != nil {
			return nil, err
		}
		err = atomicfile.Write(pending, text, 0o600)
	}
	if err != nil {
		return nil, err
	}
	key, err := parseKey(text)
	if err != nil {
		return nil, fmt.Errorf("pki: %s: %w", pending, err)
	}
	request, err := newRequest(key)
	if err != nil {
		return nil, err
	}
	leaf, root, err := sign(request)
	if err != nil {
		return nil, err
	}
	m := &Member{file: filepath.Join(dir, memberFile)}
	if err := m.install(leaf, root, key); err != nil {
		return nil, err
	}
	return m, os.Remove(pending)
}

// install checks and keeps a certificate. leaf and root are DER.
func (m *Member) install(leaf, root []byte, key *ecdsa.PrivateKey) error {
	var text bytes.Buffer
	for _, der := range [][]byte{leaf, root} {
		_ = pem.Encode(&text, &pem.Block{Type: "CERTIFICATE", Bytes: der}) // a buffer takes all
	}
	b, err := encodeKey(key)
	if err != nil {
		return err
	}
	text.Write(b)
	next := &Member{file: m.file}
	if err := next.load(text.Bytes()); err != nil {
		return fmt.Errorf("pki: issued certificate: %w", err)
	}
	if err := atomicfile.Write(m.file, text.Bytes(), 0o600); err != nil {
		return err
	}
	m.now.Store(next.now.Load())
	return nil
}

// Renew gets a new certificate: a host's for a new key, a server's for the key that it has.
// Servers that were off meanwhile must still know each other when nobody leads who could tell
// them of a new one. sign returns the leaf (DER).
func (m *Member) Renew(sign func(request []byte) ([]byte, error)) error {
	key, ok := m.now.Load().cert.PrivateKey.(*ecdsa.PrivateKey)
	if !ok || (m.Identity().Role != RoleServer && m.next.Load() == nil) { // of both certificates the key is one
		var err error
		if key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
			return err
		}
	}
	request, err := newRequest(key)
	if err != nil {
		return err
	}
	leaf, err := sign(request)
	if err != nil {
		return err
	}
	return m.install(leaf, m.now.Load().root.Raw, key)
}

// Renewing is tried again after retryFirst, then after twice as long, up to retryMost.
const (
	retryFirst = 5 * time.Second
	retryMost  = 5 * time.Minute
)

// KeepFresh renews the certificate whenever a third of its life is left, until ctx
// ends: at once if that is so, as after a long time without power. It looks again and again
// instead of waiting, since clocks may be wrong for a while after that. What fails is tried
// again.
func (m *Member) KeepFresh(ctx context.Context, log *slog.Logger, sign func(ctx context.Context, request []byte) ([]byte, error)) {
	failures := 0
	for {
		leaf := m.now.Load().cert.Leaf
		wait := max(min(leaf.NotAfter.Sub(leaf.NotBefore)/60, 10*time.Second), 10*time.Millisecond)
		if nearEnd(leaf, time.Now()) {
			err := m.Renew(func(request []byte) ([]byte, error) { return sign(ctx, request) })
			if err == nil && nearEnd(m.now.Load().cert.Leaf, time.Now()) {
				err = errors.New("the new certificate is also expired or about to expire by this machine's clock: check the clock")
			}
			if err == nil {
				failures = 0
				log.Info("renewed this member's certificate", "expires", m.Expires())
			} else if ctx.Err() == nil {
				failures++
				wait = backoff.Between(retryFirst, retryMost).After(failures)
				log.Warn("cannot renew this member's certificate yet", "expires", m.Expires(), "now", time.Now(), "err", err, "retry", wait)
			}
		}
		if !backoff.Sleep(ctx, wait) {
			return
		}
	}
}

// Ended reports whether the certificate has ended, by this machine's clock.
func (m *Member) Ended() bool { return time.Now().After(m.Expires()) }

// ProtoRenew is the protocol (ALPN) over which a member gets its next certificate when the one
// that it has is over: both ends take one that has ended, and nothing else is spoken. Who was
// removed from the cluster is for the server to refuse.
const ProtoRenew = "mica-renew"

// ErrRevoked says that a member was removed from the cluster.
var ErrRevoked = errors.New("this member was removed from the cluster, and its certificate is rejected")

// Refused reports whether an error says that the other end did not take this member's
// certificate: it has ended, or the member was removed. TLS has no type for what the other end
// says, and gRPC passes on the text alone.
func Refused(err error) bool {
	return err != nil && strings.Contains(err.Error(), "tls: bad certificate")
}

// ServerConfig is for accepting connections with any of protos. Callers may come without
// a certificate; one that they show must be the cluster's and pass admit.
func (m *Member) ServerConfig(protos []string, admit func(protocol string, who *Identity) error) *tls.Config {
	cfg := m.accepting(protos)
	cfg.ClientAuth = tls.RequestClientCert
	cfg.VerifyConnection = func(cs tls.ConnectionState) error {
		if len(cs.PeerCertificates) == 0 {
			return admit(cs.NegotiatedProtocol, nil)
		}
		who, err := m.verify(cs.PeerCertificates, x509.ExtKeyUsageClientAuth, cs.NegotiatedProtocol == ProtoRenew)
		if err != nil {
			return err
		}
		return admit(cs.NegotiatedProtocol, &who)
	}
	return cfg
}

// ClientConfig is for dialing a server of the cluster, by whatever address. accept may
// refuse it.
func (m *Member) ClientConfig(proto string, accept func(Identity) error) *tls.Config {
	cfg := m.dialing(proto)
	cfg.VerifyConnection = func(cs tls.ConnectionState) error {
		who, err := m.verify(cs.PeerCertificates, x509.ExtKeyUsageServerAuth, cs.NegotiatedProtocol == ProtoRenew)
		switch {
		case err != nil:
			return err
		case who.Role != RoleServer:
			return fmt.Errorf("pki: expected a server, but reached %v", who)
		case cs.NegotiatedProtocol != proto:
			return fmt.Errorf("pki: the server does not support protocol %s", proto)
		}
		return accept(who)
	}
	return cfg
}

// verify checks a chain against the cluster's root; ended lets a certificate pass that has.
// One that is not good yet passes always: this machine's clock is behind, as clocks are that
// lost their battery, and the certificate's signer knew the time.
func (m *Member) verify(chain []*x509.Certificate, usage x509.ExtKeyUsage, ended bool) (Identity, error) {
	if len(chain) == 0 {
		return Identity{}, errors.New("pki: the peer presented no certificate")
	}
	roots, at := m.roots(), time.Now()
	if leaf := chain[0]; at.Before(leaf.NotBefore) {
		at = leaf.NotBefore
	} else if ended && at.After(leaf.NotAfter) {
		at = leaf.NotAfter
	}
	if _, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, KeyUsages: []x509.ExtKeyUsage{usage}, CurrentTime: at}); err != nil {
		return Identity{}, fmt.Errorf("pki: the certificate was not issued by a cluster CA that this machine trusts (after a restore or a missed "+
			"CA rotation, this machine needs a new join token): %w", err)
	}
	return IdentityOf(chain[0])
}

// ErrAnotherCluster says that a server is not of the cluster that a token is for.
var ErrAnotherCluster = errors.New("the token is for a different cluster: the server's CA does not match the digest in the token")

// VerifyByDigest is for a joiner's tls.Config: it knows the cluster by the digest of its
// root alone, which the server must show with its own certificate.
func VerifyByDigest(digest string) func(tls.ConnectionState) error {
	return func(cs tls.ConnectionState) error {
		for _, c := range cs.PeerCertificates[1:] {
			if digestOf(c) != digest {
				continue
			}
			shown := &Member{}
			shown.now.Store(&membership{root: c})
			who, err := shown.verify(cs.PeerCertificates, x509.ExtKeyUsageServerAuth, false)
			if err == nil && who.Role != RoleServer {
				err = fmt.Errorf("pki: expected a server, but reached %v", who)
			}
			return err
		}
		return ErrAnotherCluster
	}
}
