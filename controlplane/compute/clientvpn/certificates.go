// Package clientvpn has what the API, the dispatcher and the doctor share about Client VPN endpoints: which certificates
// an endpoint trusts, and what keeps its clients from connecting.
package clientvpn

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// maxRevoked is EC2's limit on the entries of a revocation list.
const maxRevoked = 20000

// Chain returns a stored certificate followed by its chain. It is empty for nil and for a certificate that is not issued.
func Chain(c *model.Certificate) (out []*x509.Certificate) {
	if c == nil {
		return nil
	}
	for block, rest := pem.Decode([]byte(c.Leaf + c.Chain)); block != nil; block, rest = pem.Decode(rest) {
		parsed, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return out
		}
		out = append(out, parsed)
	}
	return out
}

// Authorities returns the CA certificates of a stored certificate. The certificate itself is among them if it is a CA.
func Authorities(c *model.Certificate) []*x509.Certificate {
	return slices.DeleteFunc(Chain(c), func(x *x509.Certificate) bool { return !x.IsCA })
}

// PEM encodes certificates.
func PEM(certificates []*x509.Certificate) (out []byte) {
	for _, c := range certificates {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})...)
	}
	return out
}

// CheckAuthority returns an error unless OpenVPN can verify certificates with the CAs of a stored certificate. OpenVPN
// needs the root.
func CheckAuthority(c *model.Certificate) error {
	if !slices.ContainsFunc(Authorities(c), func(x *x509.Certificate) bool { return bytes.Equal(x.RawIssuer, x.RawSubject) }) {
		return errors.New("its chain has no root CA certificate; import it with the certificate of your CA as the chain")
	}
	return nil
}

// CheckServer returns an error unless clients can accept a stored certificate as the server's.
func CheckServer(c *model.Certificate) error {
	if err := CheckAuthority(c); err != nil {
		return err
	}
	if usages := Chain(c)[0].ExtKeyUsage; len(usages) > 0 && !slices.Contains(usages, x509.ExtKeyUsageServerAuth) {
		return errors.New("its extended key usage does not include server authentication")
	}
	return nil
}

// ParseRevocations reads a revocation list in PEM format.
func ParseRevocations(text string) (*x509.RevocationList, error) {
	blocks, err := pasted.PEM([]byte(text))
	if err != nil {
		return nil, err
	}
	if len(blocks) != 1 || blocks[0].Type != "X509 CRL" {
		return nil, errors.New("it must be one X509 CRL block in PEM format")
	}
	list, err := x509.ParseRevocationList(blocks[0].Bytes)
	if err != nil {
		return nil, fmt.Errorf("%.200s", err.Error())
	}
	if len(list.RevokedCertificateEntries) > maxRevoked {
		return nil, fmt.Errorf("it has more than %d entries", maxRevoked)
	}
	return list, nil
}

// Signs reports whether one of the CAs of a stored certificate has signed a revocation list. OpenVPN ignores other lists.
func Signs(c *model.Certificate, list *x509.RevocationList) bool {
	return slices.ContainsFunc(Authorities(c), func(ca *x509.Certificate) bool {
		return bytes.Equal(ca.RawSubject, list.RawIssuer) && list.CheckSignatureFrom(ca) == nil
	})
}
