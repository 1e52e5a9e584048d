package pki

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"slices"
)

// During a CA rotation, some members trust only the old CA, some trust both, and finally some trust only the new CA.
// Each side therefore announces the CAs that it trusts, and its peer presents a matching certificate. A server
// announces them in its TLS certificate request. Go's TLS has no such field for a client, so a client lists them among
// its ALPN protocols.

// Trusting returns the ALPN protocol with which a client announces that it trusts a CA.
func Trusting(authority string) string { return "mica-ca-" + authority[:16] }

// both returns this member's certificates, the current one first.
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

// accepting returns the TLS configuration for the server side.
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

// dialing returns the TLS configuration for the client side. VerifyConnection checks the peer, instead of its host
// name.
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
