package assigned

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// Keys encrypts and decrypts the secrets in the agent's files. seal.Keyring implements it.
type Keys interface {
	// Seal encrypts a secret. place names where the secret is stored, and must be given again to decrypt it.
	Seal(secret []byte, place string) ([]byte, error)
	// Open decrypts what Seal returned for the same place.
	Open(sealed []byte, place string) ([]byte, error)
}

// sealedPrefix marks a secret on disk as encrypted. An agent that was downgraded to a release without this encryption
// serves the encrypted bytes as a guest's user data, but only until it connects and the servers resend the assignments.
var sealedPrefix = []byte("\x00mica sealed\x00")

// sealSecrets returns the items as they are saved on disk: with their secrets encrypted, if a key is available. It does
// not change the originals.
func (a *Set) sealSecrets(items []*agentpb.Item) []*agentpb.Item {
	if a.opts.Keys == nil {
		return items
	}

	out := make([]*agentpb.Item, len(items))
	for i, item := range items {
		out[i] = item
		if len(secretsIn(item)) == 0 {
			continue
		}
		out[i] = proto.CloneOf(item)
		for _, secret := range secretsIn(out[i]) {
			if sealed, err := a.opts.Keys.Seal(*secret, "agent/"+item.Key); err == nil {
				*secret = append(bytes.Clone(sealedPrefix), sealed...)
			}
		}
	}
	return out
}

// secretsIn returns pointers to an item's secret fields: user data, private keys and signatures.
func secretsIn(item *agentpb.Item) (out []*[]byte) {
	if m := item.GetBoot().GetMetadata(); len(m.GetUserData()) > 0 {
		out = append(out, &m.UserData)
	}

	if id := item.GetBoot().GetMetadata().GetIdentity(); id != nil {
		// The document in which the cloud states an instance's identity is signed. Anyone with the signature could pose
		// as the instance.
		for _, secret := range []*[]byte{&id.TokenKey, &id.Signature, &id.Pkcs7} {
			if len(*secret) > 0 {
				out = append(out, secret)
			}
		}
	}

	if v := item.GetNat().GetClientVpn(); len(v.GetKey()) > 0 {
		out = append(out, &v.Key)
	}
	for _, t := range item.GetRouterBox().GetTunnels() {
		if w := t.GetWireguard(); w != nil {
			out = append(out, &w.PrivateKey, &w.PresharedKey)
		}
		if ipsec := t.GetIpsec(); ipsec != nil {
			out = append(out, &ipsec.PresharedKey)
		}
	}
	for _, l := range item.GetNat().GetBalancer().GetListeners() {
		for i := range l.Certificates {
			out = append(out, &l.Certificates[i])
		}
	}
	return out
}

// unsealSecrets decrypts, in place, the secrets that sealSecrets has encrypted.
func (a *Set) unsealSecrets(item *agentpb.Item) (err error) {
	for _, secret := range secretsIn(item) {
		if sealed, ok := bytes.CutPrefix(*secret, sealedPrefix); ok && a.opts.Keys != nil {
			if *secret, err = a.opts.Keys.Open(sealed, "agent/"+item.Key); err != nil {
				return fmt.Errorf("%s: %w. If the key is lost, move the file away, and the servers will resend its contents", a.opts.Path, err)
			}
		}
	}
	return nil
}
