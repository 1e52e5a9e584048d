package assigned

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// Keys seal what is secret in the agent's files; package seal's Keyring does.
type Keys interface {
	Seal(secret []byte, place string) ([]byte, error)
	Open(sealed []byte, place string) ([]byte, error)
}

// sealedMark begins user data that is sealed, on disk. An earlier program that comes back takes it for the guest's own
// until the servers have sent it again, which they do as soon as it is connected.
var sealedMark = []byte("\x00mica sealed\x00")

// onDisk returns items as they are saved: what is secret in them is sealed, once there is a key.
func (a *Set) onDisk(items []*agentpb.Item) []*agentpb.Item {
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
				*secret = append(bytes.Clone(sealedMark), sealed...)
			}
		}
	}
	return out
}

// secretsIn returns the places of an item's user data, private keys and signatures.
func secretsIn(item *agentpb.Item) (out []*[]byte) {
	if m := item.GetBoot().GetMetadata(); len(m.GetUserData()) > 0 {
		out = append(out, &m.UserData)
	}
	if id := item.GetBoot().GetMetadata().GetIdentity(); id != nil {
		for _, secret := range []*[]byte{&id.TokenKey, &id.Signature, &id.Pkcs7} { // verifiers accept a signature as a credential
			if len(*secret) > 0 {
				out = append(out, secret)
			}
		}
	}
	if v := item.GetNat().GetClientVpn(); len(v.GetKey()) > 0 {
		out = append(out, &v.Key)
	}
	for _, l := range item.GetNat().GetBalancer().GetListeners() {
		for i := range l.Certificates {
			out = append(out, &l.Certificates[i])
		}
	}
	return out
}

// fromDisk opens what onDisk has sealed.
func (a *Set) fromDisk(item *agentpb.Item) (err error) {
	for _, secret := range secretsIn(item) {
		if sealed, ok := bytes.CutPrefix(*secret, sealedMark); ok && a.opts.Keys != nil {
			if *secret, err = a.opts.Keys.Open(sealed, "agent/"+item.Key); err != nil {
				return fmt.Errorf("%s: %w. If the key is lost, move the file away, and the servers will resend its contents", a.opts.Path, err)
			}
		}
	}
	return nil
}
