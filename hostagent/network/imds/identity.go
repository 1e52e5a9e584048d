package imds

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"net/netip"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/guest/identitydoc"
	"github.com/micacloud/mica/proto/agentpb"
)

// signingWait is how long a request waits for the control plane to sign a new guest's identity document, with which the
// guest proves to others which instance it is.
const signingWait = 5 * time.Second

var errUnsigned = errors.New("the servers have not signed the instance identity document yet")

// document builds a guest's identity document locally. It is used only if the control plane has sent none.
func document(b *agentpb.Boot) identitydoc.Document {
	m := b.GetMetadata()
	d := identitydoc.Document{
		Account:      m.GetAccount(),
		Arch:         m.GetArch(),
		Region:       m.GetRegion(),
		Zone:         m.GetZone(),
		Image:        m.GetAmiId(),
		Instance:     b.GetInstanceId(),
		InstanceType: m.GetInstanceType(),
		Pending:      time.Unix(0, m.GetPendingUnixNano()),
	}
	if n := m.GetInterfaces(); len(n) > 0 && !n[0].IPv6Only() {
		d.PrivateIP = n[0].GetPrivateIp()
	}
	return d
}

// addIdentity adds the identity document and its signatures, below dynamic/instance-identity/. The keys in own sign the
// document only if the control plane has sent no identity at all.
func (t *tree) addIdentity(own *hostKeys) {
	const at = "dynamic/instance-identity/"
	sent := t.boot.GetMetadata().GetIdentity()

	t.bodies[at+"document"] = sent.GetDocument()
	if len(sent.GetDocument()) == 0 {
		t.bodies[at+"document"] = document(t.boot).Text()
	}

	signed := sync.OnceValues(func() (*agentpb.Identity, error) {
		switch {
		case sent == nil:
			return own.sign(document(t.boot))
		case len(sent.Signature) == 0:
			return nil, errUnsigned // wait for the control plane's signature; verifiers would reject one by this host
		}
		return sent, nil
	})
	serve := func(name string, part func(*agentpb.Identity) []byte) {
		t.lazy[at+name] = func() ([]byte, error) {
			identity, err := signed()
			return base64Lines(part(identity)), err
		}
	}
	serve("signature", (*agentpb.Identity).GetSignature)
	serve("pkcs7", (*agentpb.Identity).GetPkcs7)
	serve("rsa2048", (*agentpb.Identity).GetPkcs7)
}

// readSigned returns the body and content type of a metadata path. If the path is a signature that the control plane
// has not sent yet, it waits up to signingWait. That happens just after a guest, whose address is from, was placed on
// this host.
func (v *vpcServer) readSigned(ctx context.Context, from netip.Addr, t *tree, path string) (body []byte, kind []string, err error) {
	body, kind, err = t.read(path)
	if !errors.Is(err, errUnsigned) {
		return body, kind, err
	}

	ctx, cancel := context.WithTimeout(ctx, signingWait)
	defer cancel()
	for errors.Is(err, errUnsigned) && backoff.Sleep(ctx, 20*time.Millisecond) {
		_, latest := v.caller(from)
		if latest == nil || latest.boot.GetInstanceId() != t.boot.GetInstanceId() {
			break // the address has moved to another guest
		}
		body, kind, err = latest.read(path)
	}
	return body, kind, err
}

// base64Lines encodes b as base64 in lines of 64 characters, as in PEM.
func base64Lines(b []byte) []byte {
	s := base64.StdEncoding.EncodeToString(b)
	var out bytes.Buffer
	for len(s) > 64 {
		out.WriteString(s[:64])
		out.WriteByte('\n')
		s = s[64:]
	}
	out.WriteString(s)
	return out.Bytes()
}
