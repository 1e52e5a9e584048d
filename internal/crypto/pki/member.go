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

// Member is this server's or host's certificate, with its key and the cluster's root certificate, stored in one file.
// During a CA rotation it has a certificate from each CA, and presents the certificate that its peer trusts.
type Member struct {
	file string
	now  atomic.Pointer[membership]
	next atomic.Pointer[membership] // from the next CA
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

// Identity returns this member's identity. Role and ID never change, and neither does a server's key.
func (m *Member) Identity() Identity { return m.now.Load().who }

// Digest returns the digest of the cluster's root.
func (m *Member) Digest() string { return digestOf(m.now.Load().root) }

// Expires returns when the certificate expires.
func (m *Member) Expires() time.Time { return m.now.Load().cert.Leaf.NotAfter }

// Join requests the first certificate. The key is stored in dir until it is certified, so that a retry sends the same
// request.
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

// install verifies and stores a certificate. leaf and root are DER.
func (m *Member) install(leaf, root []byte, key *ecdsa.PrivateKey) error {
	var text bytes.Buffer
	for _, der := range [][]byte{leaf, root} {
		_ = pem.Encode(&text, &pem.Block{Type: "CERTIFICATE", Bytes: der}) // writing to a buffer cannot fail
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

// Renew gets a new certificate. A host gets a new key, but a server keeps its key: servers that were offline must still
// recognize each other when there is no leader to tell them of a new key. sign returns the leaf (DER).
func (m *Member) Renew(sign func(request []byte) ([]byte, error)) error {
	key, ok := m.now.Load().cert.PrivateKey.(*ecdsa.PrivateKey)
	if !ok || (m.Identity().Role != RoleServer && m.next.Load() == nil) { // during a CA rotation, both certificates share one key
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

// KeepFresh renews the certificate whenever a third or less of its lifetime is left, until ctx ends. After a long power
// outage, that may be immediately. It polls instead of setting a timer, because clocks can be wrong for a while after
// an outage. It retries failures.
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

// Ended reports whether the certificate has expired, by this machine's clock.
func (m *Member) Ended() bool { return time.Now().After(m.Expires()) }

// ProtoRenew is the ALPN protocol for renewing an expired certificate. Both sides accept expired certificates, and the
// protocol allows only renewal. The server must refuse members that were removed from the cluster.
const ProtoRenew = "mica-renew"

// ErrRevoked says that a member was removed from the cluster.
var ErrRevoked = errors.New("this member was removed from the cluster, and its certificate is rejected")

// Refused reports whether an error means that the peer rejected this member's certificate, because it expired or the
// member was removed. It matches text, because TLS has no error type for a peer's alert, and gRPC passes on only the
// text.
func Refused(err error) bool {
	return err != nil && strings.Contains(err.Error(), "tls: bad certificate")
}

// ServerConfig is for accepting connections with any of protos. A client certificate is optional. If present, it must
// be from the cluster's CA and pass admit.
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

// verify checks a chain against the cluster's root. If ended is set, it accepts an expired certificate. It always
// accepts a certificate that is not yet valid, because the signer knew the time and this machine's clock must be
// behind, as after a dead battery.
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

// ErrAnotherCluster means that a server does not belong to the token's cluster.
var ErrAnotherCluster = errors.New("the token is for a different cluster: the server's CA does not match the digest in the token")

// VerifyByDigest is for the tls.Config of a joining machine, which knows only the digest of the cluster's root. The
// server must send that root with its own certificate.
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
