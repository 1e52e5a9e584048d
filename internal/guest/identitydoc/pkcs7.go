package identitydoc

import (
	"bytes"
	"crypto/sha256"
	"crypto/x509"
	"encoding/asn1"
	"fmt"
	"slices"

	"golang.org/x/crypto/cryptobyte"
	cbasn1 "golang.org/x/crypto/cryptobyte/asn1"
)

// Object identifiers of RFC 5652 and RFC 8017.
var (
	oidData          = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 1}
	oidSignedData    = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 2}
	oidContentType   = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 3}
	oidMessageDigest = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 4}
	oidSigningTime   = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 5}
	oidSHA256        = asn1.ObjectIdentifier{2, 16, 840, 1, 101, 3, 4, 2, 1}
	oidRSA           = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 1, 1}
)

var contextTag0 = cbasn1.Tag(0).ContextSpecific().Constructed()

// PKCS7 returns a document with its signature as PKCS #7 SignedData (RFC 5652), in DER. As on EC2, it contains the document, but
// not the certificate. It needs no private key.
func PKCS7(certificate []byte, d Document, s Signatures) ([]byte, error) {
	signer, err := x509.ParseCertificate(certificate)
	if err != nil {
		return nil, fmt.Errorf("instance identity certificate: %w", err)
	}
	attrs, err := signedAttributes(d)
	if err != nil {
		return nil, err
	}

	var out cryptobyte.Builder
	out.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) {
		b.AddASN1ObjectIdentifier(oidSignedData)
		b.AddASN1(contextTag0, func(b *cryptobyte.Builder) {
			b.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) { signedData(b, signer, d.Text(), attrs, s.Attributes) })
		})
	})
	return out.Bytes()
}

// attributeSet returns what is signed: the attributes as a SET. In the message, they have the tag [0] instead.
func attributeSet(d Document) ([]byte, error) {
	attrs, err := signedAttributes(d)
	if err != nil {
		return nil, err
	}

	var set cryptobyte.Builder
	set.AddASN1(cbasn1.SET, func(b *cryptobyte.Builder) { b.AddBytes(attrs) })
	return set.Bytes()
}

// signedData writes the fields of SignedData, version 1.
func signedData(b *cryptobyte.Builder, signer *x509.Certificate, doc, attrs, sig []byte) {
	b.AddASN1Int64(1)
	b.AddASN1(cbasn1.SET, func(b *cryptobyte.Builder) { algorithm(b, oidSHA256) })
	b.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) {
		b.AddASN1ObjectIdentifier(oidData)
		b.AddASN1(contextTag0, func(b *cryptobyte.Builder) { b.AddASN1OctetString(doc) })
	})
	b.AddASN1(cbasn1.SET, func(b *cryptobyte.Builder) {
		b.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) { // SignerInfo
			b.AddASN1Int64(1)
			b.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) {
				b.AddBytes(signer.RawIssuer)
				b.AddASN1BigInt(signer.SerialNumber)
			})
			algorithm(b, oidSHA256)
			b.AddASN1(contextTag0, func(b *cryptobyte.Builder) { b.AddBytes(attrs) })
			algorithm(b, oidRSA)
			b.AddASN1OctetString(sig)
		})
	})
}

// signedAttributes returns the attributes one after the other, in DER's order of a set.
func signedAttributes(d Document) ([]byte, error) {
	sum := sha256.Sum256(d.Text())
	var all [][]byte
	for _, a := range []struct {
		oid   asn1.ObjectIdentifier
		value func(*cryptobyte.Builder)
	}{
		{oidContentType, func(b *cryptobyte.Builder) { b.AddASN1ObjectIdentifier(oidData) }},
		{oidSigningTime, func(b *cryptobyte.Builder) { b.AddASN1UTCTime(d.Pending.UTC()) }},
		{oidMessageDigest, func(b *cryptobyte.Builder) { b.AddASN1OctetString(sum[:]) }},
	} {
		var b cryptobyte.Builder
		b.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) {
			b.AddASN1ObjectIdentifier(a.oid)
			b.AddASN1(cbasn1.SET, a.value)
		})
		der, err := b.Bytes()
		if err != nil {
			return nil, err
		}
		all = append(all, der)
	}
	slices.SortFunc(all, bytes.Compare)
	return bytes.Join(all, nil), nil
}

// algorithm writes an AlgorithmIdentifier with NULL parameters.
func algorithm(b *cryptobyte.Builder, oid asn1.ObjectIdentifier) {
	b.AddASN1(cbasn1.SEQUENCE, func(b *cryptobyte.Builder) {
		b.AddASN1ObjectIdentifier(oid)
		b.AddASN1NULL()
	})
}
