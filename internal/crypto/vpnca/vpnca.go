// Package vpnca is the certificate authority that `mica vpn` creates for a Client VPN endpoint.
package vpnca

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"time"
)

const (
	// lifetimeYears applies to the CA. Its certificates and revocation lists last as long, because nothing renews them.
	lifetimeYears = 20
	// clockSlack makes everything valid on a machine whose clock is behind.
	clockSlack = 24 * time.Hour
)

// Certificate is a certificate with its private key, both in PEM format.
type Certificate struct {
	PEM, Key []byte
	Serial   string // hexadecimal
}

// Authority is a CA with its private key.
type Authority struct {
	Certificate
	parsed *x509.Certificate
	signer crypto.Signer
}

// New creates a CA.
func New(name string) (*Authority, error) {
	c, err := create(nil, &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotAfter: time.Now().AddDate(lifetimeYears, 0, 0),
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
	})
	if err != nil {
		return nil, err
	}
	return Parse(string(c.PEM) + string(c.Key))
}

// Text returns the CA's certificate and private key for Parse.
func (a *Authority) Text() string { return string(a.PEM) + string(a.Key) }

// Parse reads the result of Text.
func Parse(text string) (*Authority, error) {
	pair, err := tls.X509KeyPair([]byte(text), []byte(text))
	if err != nil {
		return nil, err
	}
	signer, ok := pair.PrivateKey.(crypto.Signer)
	if !ok || !pair.Leaf.IsCA {
		return nil, errors.New("the certificate is not a CA")
	}
	c, err := encode(pair.Leaf.Raw, pair.Leaf.SerialNumber, signer)
	return &Authority{Certificate: c, parsed: pair.Leaf, signer: signer}, err
}

// Server issues a certificate that only a server can use.
func (a *Authority) Server(name string) (Certificate, error) {
	return a.issue(name, x509.ExtKeyUsageServerAuth)
}

// Client issues a certificate that only a client can use.
func (a *Authority) Client(name string) (Certificate, error) {
	return a.issue(name, x509.ExtKeyUsageClientAuth)
}

func (a *Authority) issue(name string, usage x509.ExtKeyUsage) (Certificate, error) {
	return create(a, &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotAfter: a.parsed.NotAfter,
		BasicConstraintsValid: true, KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{usage},
	})
}

// create makes a key and its certificate. The certificate is self-signed if issuer is nil.
func create(issuer *Authority, template *x509.Certificate) (Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return Certificate{}, err
	}
	if template.SerialNumber, err = rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127)); err != nil {
		return Certificate{}, err
	}
	template.NotBefore = time.Now().Add(-clockSlack)
	parent, signer := template, crypto.Signer(key)
	if issuer != nil {
		parent, signer = issuer.parsed, issuer.signer
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), signer)
	if err != nil {
		return Certificate{}, err
	}
	return encode(der, template.SerialNumber, key)
}

func encode(der []byte, serial *big.Int, key crypto.Signer) (Certificate, error) {
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	return Certificate{
		PEM:    pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		Key:    pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}),
		Serial: serial.Text(16),
	}, err
}

// RevocationList returns a list, in PEM format, that revokes the certificates with the given serial numbers.
func (a *Authority) RevocationList(serials ...string) (string, error) {
	now := time.Now()
	list := &x509.RevocationList{Number: big.NewInt(now.UnixNano()), ThisUpdate: now.Add(-clockSlack), NextUpdate: a.parsed.NotAfter}
	for _, text := range serials {
		serial, ok := new(big.Int).SetString(text, 16)
		if !ok {
			return "", fmt.Errorf("invalid serial number %q", text)
		}
		list.RevokedCertificateEntries = append(list.RevokedCertificateEntries, x509.RevocationListEntry{SerialNumber: serial, RevocationTime: list.ThisUpdate})
	}
	der, err := x509.CreateRevocationList(rand.Reader, list, a.parsed, a.signer)
	return string(pem.EncodeToMemory(&pem.Block{Type: "X509 CRL", Bytes: der})), err
}

// Profile adds a client's certificate and key to an endpoint's exported configuration.
func Profile(configuration string, client Certificate) string {
	return fmt.Sprintf("%s<cert>\n%s</cert>\n<key>\n%s</key>\n", configuration, client.PEM, client.Key)
}
