package ceph

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"math/big"
	"net/netip"
	"time"
)

func (l Layout) derive(purpose string) []byte {
	h := hmac.New(sha256.New, l.Secret)
	h.Write([]byte(purpose))
	return h.Sum(nil)
}

// GatewayName is the name in the gateways' certificate. It is never resolved.
const GatewayName = "rgw.mica.invalid"

// Gateways says how the servers reach RGW.
type Gateways struct {
	Store             string
	Addresses         []string
	AccessKey, Secret string
	Certificate       []byte // PEM
}

// Gateways returns the gateways and their private key, as PEM. They need TLS, because requests carry the buckets' encryption keys.
// Ed25519 signatures are deterministic, so every machine derives the same certificate.
func (l Layout) Gateways() (g Gateways, privateKey []byte, err error) {
	g = Gateways{Store: l.Storage(), AccessKey: "MICA", Secret: hex.EncodeToString(l.derive("s3")[:20])}
	for _, m := range l.Members {
		if m.Monitor {
			g.Addresses = append(g.Addresses, netip.AddrPortFrom(m.Address, GatewayPort).String())
		}
	}

	key := ed25519.NewKeyFromSeed(l.derive("tls"))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: GatewayName}, DNSNames: []string{GatewayName}, SubjectKeyId: []byte{1},
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC),
	}
	certificate, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	private, keyErr := x509.MarshalPKCS8PrivateKey(key)
	g.Certificate = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})
	return g, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), errors.Join(err, keyErr)
}

// TLS returns the configuration of a client that trusts only the gateways.
func (g Gateways) TLS() *tls.Config {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(g.Certificate)
	return &tls.Config{RootCAs: roots, ServerName: GatewayName}
}
