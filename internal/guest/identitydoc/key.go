package identitydoc

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"math/big"
	"time"
)

// NewKey returns an RSA key in PKCS #8 and its self-signed certificate in DER. It takes some tenths of a second.
func NewKey(region string, now time.Time) (key, certificate []byte, err error) {
	private, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, nil, err
	}
	serial, err := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 120))
	if err != nil {
		return nil, nil, err
	}

	template := &x509.Certificate{
		SerialNumber:          serial,
		Subject:               pkix.Name{Organization: []string{"Mica"}, CommonName: "instance identity " + region},
		NotBefore:             now.Add(-24 * time.Hour),
		NotAfter:              now.AddDate(30, 0, 0),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		BasicConstraintsValid: true,
	}
	certificate, err = x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	if err != nil {
		return nil, nil, err
	}

	key, err = x509.MarshalPKCS8PrivateKey(private)
	return key, certificate, err
}

// Signatures are the RSA-SHA256 signatures that belong to a document.
type Signatures struct {
	Document   []byte // of the document's text
	Attributes []byte // of the signed attributes of PKCS #7
}

// Sign signs a document with a key from NewKey. The same document and key always give the same signatures.
func Sign(key []byte, d Document) (Signatures, error) {
	parsed, err := x509.ParsePKCS8PrivateKey(key)
	if err != nil {
		return Signatures{}, fmt.Errorf("instance identity key: %w", err)
	}
	private, ok := parsed.(*rsa.PrivateKey)
	if !ok {
		return Signatures{}, errors.New("the instance identity key is not an RSA key")
	}
	sign := func(data []byte) ([]byte, error) {
		sum := sha256.Sum256(data)
		return rsa.SignPKCS1v15(nil, private, crypto.SHA256, sum[:])
	}

	attributes, err := attributeSet(d)
	if err != nil {
		return Signatures{}, err
	}

	var out Signatures
	if out.Document, err = sign(d.Text()); err != nil {
		return Signatures{}, err
	}
	out.Attributes, err = sign(attributes)
	return out, err
}
