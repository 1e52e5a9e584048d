// Package guestidentity keeps each region's key for instance identity documents, and signs the documents. What a host gets
// from here depends only on the instance, so a guest reads the same on every host. See DESIGN.md.
package guestidentity

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/pem"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/identitydoc"
	"github.com/micacloud/mica/proto/agentpb"
)

// keyOf returns the region's oldest key that this server can unseal, or nil.
func keyOf(r store.Reader, region string) (oldest *model.IdentityKey) {
	for k := range store.IdentityKeys.List(r) {
		if k.Region != region || store.Closed(k.Key) || store.Closed(k.TokenSecret) {
			continue
		}
		if oldest == nil || k.Created.Before(oldest.Created) {
			oldest = k
		}
	}
	return oldest
}

// CertificatePEM returns the certificate that verifies a region's identity documents, or nil if the region has no key yet.
func CertificatePEM(r store.Reader, region string) []byte {
	key := keyOf(r, region)
	if key == nil {
		return nil
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: key.Certificate})
}

// Of returns what the host of an instance needs to serve its tokens and its identity document. It is nil if the region has no
// key yet.
func Of(r store.Reader, i *model.Instance) *agentpb.Identity {
	key := keyOf(r, i.Region)
	if key == nil {
		return nil
	}

	tokenKey := hmac.New(sha256.New, key.TokenSecret)
	tokenKey.Write([]byte(i.ID))
	out := &agentpb.Identity{TokenKey: tokenKey.Sum(nil)}

	document := documentOf(r, i)
	signatures, ok := unpack(i.IdentitySignatures, digest(key, document))
	if !ok {
		return out
	}
	pkcs7, err := identitydoc.PKCS7(key.Certificate, document, signatures)
	if err != nil {
		return out // sign has built the same message before it stored the signatures
	}

	out.Document, out.Signature, out.Pkcs7 = document.Text(), signatures.Document, pkcs7
	return out
}

func documentOf(r store.Reader, i *model.Instance) identitydoc.Document {
	d := identitydoc.Document{
		Account:      i.Account,
		Arch:         i.Arch,
		Region:       i.Region,
		Zone:         i.Zone,
		Image:        i.ImageID,
		Instance:     i.ID,
		InstanceType: i.Type,
		Pending:      i.LaunchTime,
	}
	if len(i.Interfaces) == 0 {
		return d
	}

	if primary := store.Interfaces.Get(r, i.Interfaces[0]); primary != nil && primary.IPv4().IsValid() {
		d.PrivateIP = primary.IPv4().String()
	}
	return d
}

// digest identifies what was signed, and with which key.
func digest(key *model.IdentityKey, d identitydoc.Document) []byte {
	sum := sha256.Sum256(slices.Concat(key.Certificate, d.Text()))
	return sum[:]
}

// pack returns the value of Instance.IdentitySignatures: the digest, and two signatures of equal length.
func pack(digest []byte, s identitydoc.Signatures) []byte {
	return slices.Concat(digest, s.Document, s.Attributes)
}

// unpack returns the stored signatures, unless they are of another document or key.
func unpack(stored, digest []byte) (identitydoc.Signatures, bool) {
	both, ok := bytes.CutPrefix(stored, digest)
	if !ok {
		return identitydoc.Signatures{}, false
	}

	half := len(both) / 2
	return identitydoc.Signatures{Document: both[:half], Attributes: both[half:]}, true
}
