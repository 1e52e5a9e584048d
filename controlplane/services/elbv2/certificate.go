package elbv2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxCertificates = 25 // of a listener, besides its default one

func registerCertificates(r *wire.Registry[*action.Call]) {
	const listener = "listener"
	wire.Handle(r, spec("DescribeListenerCertificates", listener, false), describeListenerCertificates)
	wire.Handle(r, spec("AddListenerCertificates", listener, true), addListenerCertificates)
	wire.Handle(r, spec("RemoveListenerCertificates", listener, true), removeListenerCertificates)
}

// checkCertificate finds a certificate for a listener.
func checkCertificate(c *action.Call, id string) error {
	if x := store.Certificates.Get(c, id); x != nil && x.OwnedBy(c.Account, c.Region) {
		if x.Leaf == "" {
			return apierr.New("UnsupportedCertificate", "The certificate '%s' has not been issued yet. Wait until its status is ISSUED", id)
		}
		return nil
	}
	return apierr.New("CertificateNotFound", "Certificate '%s' not found", apierr.Clip(id))
}

func describeListenerCertificates(c *action.Call, in *elb.DescribeListenerCertificatesInput) (*elb.DescribeListenerCertificatesOutput, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	out := &elb.DescribeListenerCertificatesOutput{Certificates: []*elb.Certificate{}}
	for k, id := range l.Certificates {
		out.Certificates = append(out.Certificates, &elb.Certificate{CertificateArn: &id, IsDefault: new(k == 0)})
	}
	return out, nil
}

func addListenerCertificates(c *action.Call, in *elb.AddListenerCertificatesInput) (*elb.AddListenerCertificatesOutput, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	if len(l.Certificates) == 0 {
		return nil, invalid("Certificates cannot be specified for a listener with protocol '%s'", l.Protocol)
	}
	out := &elb.AddListenerCertificatesOutput{Certificates: []*elb.Certificate{}}
	l.Certificates = slices.Clone(l.Certificates)
	for _, x := range in.Certificates {
		id := ptr.Val(x.CertificateArn)
		if err := checkCertificate(c, id); err != nil {
			return nil, err
		}
		if !slices.Contains(l.Certificates, id) {
			l.Certificates = append(l.Certificates, id)
		}
		out.Certificates = append(out.Certificates, &elb.Certificate{CertificateArn: &id, IsDefault: new(id == l.Certificates[0])})
	}
	if n := len(l.Certificates) - 1; n > maxCertificates {
		return nil, apierr.New("TooManyCertificates",
			"The listener would have %d certificates in addition to the default certificate. The maximum is %d", n, maxCertificates)
	}
	return out, store.Listeners.Put(c.Tx, l)
}

func removeListenerCertificates(c *action.Call, in *elb.RemoveListenerCertificatesInput) (*elb.RemoveListenerCertificatesOutput, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	l.Certificates = slices.Clone(l.Certificates)
	for _, x := range in.Certificates {
		id := ptr.Val(x.CertificateArn)
		if len(l.Certificates) > 0 && id == l.Certificates[0] {
			return nil, apierr.New("OperationNotPermitted", "Default certificate '%s' cannot be removed", id)
		}
		l.Certificates = slices.DeleteFunc(l.Certificates, func(o string) bool { return o == id })
	}
	return nil, store.Listeners.Put(c.Tx, l)
}
