package pki

import (
	"crypto"
	"crypto/sha1" //nolint:gosec // a certificate's name for OCSP, no protection
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/pem"
	"strings"
	"time"

	"golang.org/x/crypto/ocsp"
)

// Voucher lets a third party verify signatures when it has only the CA's certificate and cannot contact the CA.
type Voucher struct {
	Leaf   *x509.Certificate
	Chain  []byte // PEM: the leaf and the authority
	Print  string // the leaf's SHA-1 in upper case hex, by which the staple is found
	Staple []byte // an OCSP response (DER): the leaf is good until it expires
}

// Vouch issues a signing-only certificate for a name and a key of any type.
func (a *Authority) Vouch(name string, key crypto.PublicKey, life time.Duration) (*Voucher, error) {
	r := a.now.Load()
	leaf := template(pkix.Name{CommonName: name}, ForClient, life)
	leaf.ExtKeyUsage = nil
	der, err := r.sign(leaf, key)
	if err != nil {
		return nil, err
	}
	if leaf, err = x509.ParseCertificate(der); err != nil {
		return nil, err
	}
	staple, err := ocsp.CreateResponse(r.cert, r.cert, ocsp.Response{
		Status: ocsp.Good, SerialNumber: leaf.SerialNumber, ThisUpdate: leaf.NotBefore, NextUpdate: leaf.NotAfter, IssuerHash: crypto.SHA1,
	}, r.key)
	if err != nil {
		return nil, err
	}
	sum := sha1.Sum(der) //nolint:gosec // see above
	text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	return &Voucher{Leaf: leaf, Chain: append(text, r.text()...), Print: strings.ToUpper(hex.EncodeToString(sum[:])), Staple: staple}, nil
}
