package pki

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"slices"
)

// While one authority takes another's place some members know the old one alone, some both, and
// at last some only the new one. Each end says whom it trusts, and the other shows a certificate by
// that one: a server says so in its request for a certificate, as TLS has it; a client has no such
// field in Go's TLS, and names the authorities among its protocols (ALPN).

// Trusting returns the protocol by which a client says that it trusts an authority.
func Trusting(authority string) string { return "mica-ca-" + authority[:16] }

// both returns the certificates that this member has, the one in force first.
func (m *Member) both() []*membership {
	out := []*membership{m.now.Load()}
	if n := m.next.Load(); n != nil {
		out = append(out, n)
	}
	return out
}

func (m *Member) roots() *x509.CertPool {
	p := x509.NewCertPool()
	for _, c := range m.both() {
		p.AddCert(c.root)
	}
	return p
}

// accepting is for the end that was dialed.
func (m *Member) accepting(protos []string) *tls.Config {
	cfg := &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: protos, SessionTicketsDisabled: true}
	cfg.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		for _, c := range m.both() {
			if slices.Contains(hello.SupportedProtos, Trusting(digestOf(c.root))) {
				return c.cert, nil
			}
		}
		return m.now.Load().cert, nil
	}
	cfg.GetConfigForClient = func(*tls.ClientHelloInfo) (*tls.Config, error) {
		now := cfg.Clone()
		now.GetConfigForClient, now.ClientCAs = nil, m.roots()
		return now, nil
	}
	return cfg
}

// dialing is for the end that dials. Whom it reaches is checked by VerifyConnection, and not by
// host name.
func (m *Member) dialing(proto string) *tls.Config {
	cfg := &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: []string{proto}, SessionTicketsDisabled: true, InsecureSkipVerify: true}
	for _, c := range m.both() {
		cfg.NextProtos = append(cfg.NextProtos, Trusting(digestOf(c.root)))
	}
	cfg.GetClientCertificate = func(request *tls.CertificateRequestInfo) (*tls.Certificate, error) {
		for _, c := range m.both() {
			if slices.ContainsFunc(request.AcceptableCAs, func(name []byte) bool { return bytes.Equal(name, c.root.RawSubject) }) {
				return c.cert, nil
			}
		}
		return m.now.Load().cert, nil
	}
	return cfg
}
