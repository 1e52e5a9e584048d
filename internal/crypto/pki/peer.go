package pki

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
)

// PeerServerConfig is for accepting connections from other members, who must show their
// certificates. accept may refuse them.
func (m *Member) PeerServerConfig(proto string, accept func(Identity) error) *tls.Config {
	cfg := m.accepting([]string{proto})
	cfg.ClientAuth = tls.RequireAnyClientCert
	cfg.VerifyConnection = m.verifyPeer(proto, accept)
	return cfg
}

// PeerClientConfig is for dialing another member. accept may refuse it.
func (m *Member) PeerClientConfig(proto string, accept func(Identity) error) *tls.Config {
	cfg := m.dialing(proto)
	cfg.VerifyConnection = m.verifyPeer(proto, accept)
	return cfg
}

// verifyPeer verifies a peer for client authentication, the only usage that all members' certificates have.
func (m *Member) verifyPeer(proto string, accept func(Identity) error) func(tls.ConnectionState) error {
	return func(cs tls.ConnectionState) error {
		who, err := m.verify(cs.PeerCertificates, x509.ExtKeyUsageClientAuth, false)
		switch {
		case err != nil:
			return err
		case cs.NegotiatedProtocol != proto:
			return errors.New("pki: the peer does not support protocol " + proto)
		}
		return accept(who)
	}
}
