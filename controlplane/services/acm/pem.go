package acm

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// maxChain is the maximum number of certificates in a chain.
const maxChain = 10

// readPEM checks a certificate and its key, and encodes them again: hosts never read the user's own bytes. A file with
// the full chain may be given as the certificate.
func readPEM(x *model.Certificate, in *acm.ImportCertificateRequest) error {
	certificates, err := readBlocks("certificate", in.Certificate, "CERTIFICATE")
	if err != nil {
		return err
	}
	if len(in.CertificateChain) > 0 {
		chain, err := readBlocks("certificate chain", in.CertificateChain, "CERTIFICATE")
		if err != nil {
			return err
		}
		certificates = append(certificates, chain...)
	}
	if len(certificates) > 1+maxChain {
		return invalid("The certificate chain can contain at most %d certificates.", maxChain)
	}
	if strings.Contains(pasted.Text(in.PrivateKey), "ENCRYPTED") {
		return invalid("The private key is encrypted. Decrypt it with `openssl pkey`.")
	}
	keys, err := readBlocks("private key", in.PrivateKey, "PRIVATE KEY")
	if err != nil {
		return err
	}
	matchesKey := func(certificate []byte) bool {
		_, err := tls.X509KeyPair(certificate, keys[0])
		return err == nil
	}
	pair, err := tls.X509KeyPair(slices.Concat(certificates...), keys[0])
	switch {
	case err != nil && slices.ContainsFunc(certificates[1:], matchesKey):
		return invalid("The certificates are in the wrong order. Put the private key's certificate first, followed by its issuers.")
	case err != nil:
		return invalid("The certificate and private key must be valid and must match: %.200s.", strings.TrimPrefix(err.Error(), "tls: "))
	case algorithm(pair.Leaf) == "":
		return invalid("The key must be RSA of 2048, 3072 or 4096 bits, or ECDSA on P-256, P-384 or P-521.")
	}
	key, err := x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	if err != nil {
		return err
	}
	encode := func(kind string, der []byte) string {
		return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
	}
	x.Leaf, x.Chain, x.Key = encode("CERTIFICATE", pair.Certificate[0]), "", encode("PRIVATE KEY", key)
	for _, der := range pair.Certificate[1:] {
		if _, err := x509.ParseCertificate(der); err != nil {
			return invalid("Cannot parse a certificate in the chain: %.200s.", err.Error())
		}
		if one := encode("CERTIFICATE", der); !strings.Contains(x.Leaf+x.Chain, one) {
			x.Chain += one
		}
	}
	return nil
}

// readBlocks returns a request field's certificates or private keys, each in standard PEM form. It returns at least one.
// Blocks of other kinds are skipped, because one file may contain both the certificate and the key.
func readBlocks(field string, file []byte, kind string) (out [][]byte, err error) {
	blocks, err := pasted.PEM(file)
	if err != nil {
		return nil, invalid("Cannot read the %s: %v.", field, err)
	}
	for _, b := range blocks {
		switch {
		case b.Type == kind, kind == "PRIVATE KEY" && strings.HasSuffix(b.Type, kind):
			out = append(out, pem.EncodeToMemory(b))
		case kind == "CERTIFICATE" && (b.Type == "PKCS7" || strings.HasSuffix(b.Type, kind)): // skipping it would shorten the chain
			return nil, invalid("The %s contains a %s block. Convert it to CERTIFICATE blocks with openssl.", field, b.Type)
		}
	}
	switch {
	case out != nil:
		return out, nil
	case blocks != nil:
		return nil, invalid("The %s must contain a %s block in PEM format, but it contains a %s block.", field, kind, blocks[0].Type)
	case len(file) > 0 && file[0] == asn1Sequence && !utf8.Valid(file):
		return nil, invalid("The %s is in a binary format, such as DER or PKCS #12. Convert it to PEM format with openssl.", field)
	}
	return nil, invalid("The %s must contain a %s block in PEM format.", field, kind)
}

// asn1Sequence is the first byte of a DER or PKCS #12 file.
const asn1Sequence = 0x30

// algorithm is ACM's name for a certificate's key; empty if listeners cannot use it.
func algorithm(c *x509.Certificate) string {
	switch key := c.PublicKey.(type) {
	case *rsa.PublicKey:
		return map[int]string{2048: "RSA_2048", 3072: "RSA_3072", 4096: "RSA_4096"}[key.N.BitLen()]
	case *ecdsa.PublicKey:
		return map[int]string{256: "EC_prime256v1", 384: "EC_secp384r1", 521: "EC_secp521r1"}[key.Params().BitSize]
	}
	return ""
}

func toDetail(c *action.Call, x *model.Certificate) *acm.CertificateDetail {
	out := leafDetail(c, x)
	if req := store.CertificateRequests.Get(c, x.ID); req != nil {
		addRequest(c, out, req)
	}
	return out
}

// leafDetail describes a certificate as if it had been imported.
func leafDetail(c *action.Call, x *model.Certificate) *acm.CertificateDetail {
	out := &acm.CertificateDetail{
		CertificateArn: &x.ID, CreatedAt: &x.Created, ImportedAt: &x.Imported, Type: new("IMPORTED"), Status: new("FAILED"), KeyAlgorithm: new(""), InUseBy: users(c, x.ID),
		RenewalEligibility: new("INELIGIBLE"), Options: &acm.CertificateOptions{CertificateTransparencyLoggingPreference: new("DISABLED")},
		CertificateKeyPairOrigin: new(originImported),
	}
	block, _ := pem.Decode([]byte(x.Leaf))
	if block == nil { // it has not been issued yet
		return out
	}
	leaf, err := x509.ParseCertificate(block.Bytes)
	if err != nil { // a later Go version may be stricter than the version that imported the certificate
		return out
	}
	out.Status = new("ISSUED")
	if c.Now().After(leaf.NotAfter) {
		out.Status = new("EXPIRED")
	}
	out.DomainName, out.SubjectAlternativeNames = new(cmp.Or(append([]string{leaf.Subject.CommonName}, leaf.DNSNames...)...)), leaf.DNSNames
	out.Subject, out.Issuer, out.NotBefore, out.NotAfter = new(leaf.Subject.String()), new(leaf.Issuer.CommonName), &leaf.NotBefore, &leaf.NotAfter
	out.Serial = new(strings.ReplaceAll(fmt.Sprintf("% x", leaf.SerialNumber.Bytes()), " ", ":"))
	out.KeyAlgorithm, out.SignatureAlgorithm = new(algorithm(leaf)), new(leaf.SignatureAlgorithm.String())
	return out
}
