package elbv2

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxListeners = 50 // of a load balancer

func registerListeners(r *wire.Registry[*action.Call]) {
	const listener = "listener"
	wire.Handle(r, partial(spec("CreateListener", listener, true), "no user authentication"), createListener)
	wire.Handle(r, spec("DescribeListeners", listener, false), describeListeners)
	wire.Handle(r, spec("ModifyListener", listener, true), modifyListener)
	wire.Handle(r, spec("DeleteListener", listener, true), deleteListener)
	wire.Handle(r, spec("DescribeListenerAttributes", listener, false), describeListenerAttributes)
	wire.Handle(r, spec("ModifyListenerAttributes", listener, true), modifyListenerAttributes)
}

// findListener returns a copy of one of the caller's listeners.
func findListener(c *action.Call, id string) (*model.Listener, error) {
	if l := store.Listeners.Get(c, id); l != nil && l.OwnedBy(c.Account, c.Region) {
		return new(*l), nil
	}
	if typeOf(id) != "listener" {
		return nil, invalid("'%s' is not a valid listener ARN", apierr.Clip(id))
	}
	return nil, notFound("ListenerNotFound", "One or more listeners")
}

// protocols are the listener protocols of each type of load balancer.
var protocols = map[string][]string{
	model.BalancerApplication: {"HTTP", "HTTPS"},
	model.BalancerNetwork:     {"TCP", "UDP", "TCP_UDP", "TLS"},
}

func createListener(c *action.Call, in *elb.CreateListenerInput) (*elb.CreateListenerOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	l := &model.Listener{ID: childPrefix(b.ID, "listener") + digits(), Owned: b.Owned, Balancer: b.ID, Created: c.Now()}
	if l.Tags, err = newTags(in); err != nil {
		return nil, err
	}
	settings := &elb.ModifyListenerInput{
		Port: in.Port, Protocol: in.Protocol, SslPolicy: in.SslPolicy, Certificates: in.Certificates, DefaultActions: in.DefaultActions,
		AlpnPolicy: in.AlpnPolicy, MutualAuthentication: in.MutualAuthentication,
	}
	if was := identicalListener(c, b, settings); was != nil {
		return &elb.CreateListenerOutput{Listeners: []*elb.Listener{toListener(was)}}, nil
	}
	if err := shape(c, b, l, settings); err != nil {
		return nil, err
	}
	if n := store.ListenersByBalancer.Count(c, b.ID); n >= maxListeners {
		return nil, apierr.New("TooManyListeners", "The load balancer already has %d listeners, the maximum allowed", n)
	}
	return &elb.CreateListenerOutput{Listeners: []*elb.Listener{toListener(l)}}, store.Listeners.Put(c.Tx, l)
}

// identicalListener returns the listener that already has the requested settings, or nil. As in AWS, CreateListener is idempotent.
func identicalListener(c *action.Call, b *model.LoadBalancer, in *elb.ModifyListenerInput) *model.Listener {
	for was := range store.ListenersByBalancer.All(c, b.ID) {
		if int64(was.Port) != ptr.Val(in.Port) {
			continue
		}
		requested := &model.Listener{ID: was.ID, Owned: was.Owned, Balancer: b.ID}
		if shape(c, b, requested, in) == nil && reflect.DeepEqual(toListener(requested), toListener(was)) {
			return was
		}
	}
	return nil
}

// shape applies a request to a listener, and validates the result.
func shape(c *action.Call, b *model.LoadBalancer, l *model.Listener, in *elb.ModifyListenerInput) error {
	ptr.Assign(&l.Protocol, in.Protocol)
	l.Settings = maps.Clone(l.Settings)
	maps.DeleteFunc(l.Settings, func(key, _ string) bool { return !listenerAttributes(l)[key].setting }) // of the previous protocol
	l.Port = int(ptr.Or(in.Port, int64(l.Port)))
	switch {
	case l.Protocol == "":
		return invalid("A listener protocol must be specified")
	case l.Port == 0:
		return invalid("A listener port must be specified")
	case !slices.Contains(protocols[b.Type], l.Protocol):
		return apierr.New("UnsupportedProtocol",
			"Listener protocol '%s' is not supported: %s load balancers support '%s'", l.Protocol, b.Type, strings.Join(protocols[b.Type], ", "))
	case len(in.AlpnPolicy) > 0 && l.Protocol != "TLS":
		return invalid("ALPN policies can be specified for TLS listeners only")
	}
	if err := cmp.Or(checkDualStackProtocol(b, l.Protocol), shapeTLS(c, l, in), shapeMutual(c, l, in.MutualAuthentication)); err != nil {
		return err
	}
	for o := range store.ListenersByBalancer.All(c, b.ID) {
		if o.ID != l.ID && o.Port == l.Port && overlap(o.Protocol, l.Protocol) {
			return apierr.New("DuplicateListener", "A listener already exists on this port for this load balancer '%s'", b.ID)
		}
	}
	if in.DefaultActions != nil {
		var err error
		if l.Actions, err = actionsOf(c, b, in.DefaultActions); err != nil {
			return err
		}
	}
	for _, id := range model.GroupsOf(l.Actions) {
		g := store.TargetGroups.Get(c, id)
		if g != nil && (in.Protocol != nil || in.DefaultActions != nil) && !canForward(l.Protocol, g.Protocol) {
			return apierr.New("IncompatibleProtocols", "A %s listener cannot forward to the %s target group '%s'", l.Protocol, g.Protocol, id)
		}
	}
	return nil
}

// overlap reports whether two protocols have a transport, TCP or UDP, in common.
func overlap(a, b string) bool {
	return (a != "UDP" && b != "UDP") || a == b || a == "TCP_UDP" || b == "TCP_UDP"
}

// canForward reports whether a target group takes all the traffic of a listener.
func canForward(listener, group string) bool {
	return overlap(listener, group) && (listener != "TCP_UDP" || group == "TCP_UDP")
}

func isTLS(protocol string) bool { return protocol == "HTTPS" || protocol == "TLS" }

// shapeTLS sets a listener's certificates and security policy from a request.
func shapeTLS(c *action.Call, l *model.Listener, in *elb.ModifyListenerInput) error {
	if !isTLS(l.Protocol) {
		if len(in.Certificates) > 0 || in.SslPolicy != nil {
			return invalid("Certificates and security policies cannot be specified for a listener with protocol '%s'", l.Protocol)
		}
		l.Certificates, l.Policy, l.ALPN = nil, "", ""
		return nil
	}
	if in.SslPolicy != nil {
		if balancing.TLSPolicies[*in.SslPolicy] == nil {
			return apierr.New("SSLPolicyNotFound", "SSL policy '%s' not found", apierr.Clip(*in.SslPolicy))
		}
		l.Policy = *in.SslPolicy
	}
	l.Policy = cmp.Or(l.Policy, balancing.DefaultPolicy)
	for _, l.ALPN = range in.AlpnPolicy {
		if !slices.Contains([]string{"HTTP1Only", "HTTP2Only", "HTTP2Optional", "HTTP2Preferred", "None"}, l.ALPN) {
			return apierr.New("ALPNPolicyNotFound", "ALPN policy '%s' not found", apierr.Clip(l.ALPN))
		}
	}
	if len(in.Certificates) > 1 {
		return invalid("Only one default certificate can be specified. Use AddListenerCertificates to add more certificates")
	}
	if len(in.Certificates) == 1 {
		id := ptr.Val(in.Certificates[0].CertificateArn)
		if err := checkCertificate(c, id); err != nil {
			return err
		}
		l.Certificates = append([]string{id}, slices.DeleteFunc(slices.Clone(l.Certificates[min(1, len(l.Certificates)):]), func(x string) bool { return x == id })...)
	}
	if len(l.Certificates) == 0 {
		return invalid("A certificate must be specified for %s listeners", l.Protocol)
	}
	return nil
}

func describeListeners(c *action.Call, in *elb.DescribeListenersInput) (*elb.DescribeListenersOutput, error) {
	if len(in.ListenerArns) > 0 {
		found, err := findAll(c, in.ListenerArns, findListener)
		return &elb.DescribeListenersOutput{Listeners: kit.Map(found, toListener)}, err
	}
	if in.LoadBalancerArn == nil {
		return nil, invalid("You must specify either listener ARNs or a load balancer ARN")
	}
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	found, next, err := kit.Page(c, pager, in.PageSize, in.Marker, kit.Listing[*model.Listener]{
		Name: "DescribeListeners/" + b.ID, Rows: store.ListenersByBalancer.All(c, b.ID), Key: func(l *model.Listener) string { return l.ID },
	})
	return &elb.DescribeListenersOutput{Listeners: kit.Map(found, toListener), NextMarker: next}, err
}

func toListener(l *model.Listener) *elb.Listener {
	out := &elb.Listener{
		ListenerArn: &l.ID, LoadBalancerArn: &l.Balancer, Port: new(int64(l.Port)), Protocol: &l.Protocol, SslPolicy: ptr.NonZero(l.Policy),
		DefaultActions: kit.Map(l.Actions, toAction), AlpnPolicy: strings.Fields(l.ALPN), Certificates: []*elb.Certificate{},
	}
	if len(l.Certificates) > 0 {
		out.Certificates = []*elb.Certificate{{CertificateArn: &l.Certificates[0]}}
		out.MutualAuthentication = &elb.MutualAuthenticationAttributes{Mode: new(cmp.Or(l.Mutual.Mode, "off"))}
		m := out.MutualAuthentication
		if l.Mutual.TrustStore != "" {
			m.TrustStoreArn, m.IgnoreClientCertificateExpiry, m.TrustStoreAssociationStatus = &l.Mutual.TrustStore, &l.Mutual.AnyAge, new("active")
		}
	}
	return out
}

func modifyListener(c *action.Call, in *elb.ModifyListenerInput) (*elb.ModifyListenerOutput, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	if err := shape(c, store.LoadBalancers.Get(c, l.Balancer), l, in); err != nil {
		return nil, err
	}
	return &elb.ModifyListenerOutput{Listeners: []*elb.Listener{toListener(l)}}, store.Listeners.Put(c.Tx, l)
}

func deleteListener(c *action.Call, in *elb.DeleteListenerInput) (*elb.DeleteListenerOutput, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	return nil, removeListener(c.Tx, l)
}

func removeListener(tx *store.Tx, l *model.Listener) error {
	for r := range store.ListenerRulesByListener.All(tx, l.ID) {
		if err := store.ListenerRules.Delete(tx, r.ID); err != nil {
			return err
		}
	}
	return store.Listeners.Delete(tx, l.ID)
}

func toListenerAttributes(l *model.Listener) []*elb.ListenerAttribute {
	return toAttributes[elb.ListenerAttribute](listenerAttributes(l), l.AllAttributes())
}

func describeListenerAttributes(c *action.Call, in *elb.DescribeListenerAttributesRequest) (*elb.DescribeListenerAttributesResult, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	return &elb.DescribeListenerAttributesResult{Attributes: toListenerAttributes(l)}, nil
}

func modifyListenerAttributes(c *action.Call, in *elb.ModifyListenerAttributesRequest) (*elb.ModifyListenerAttributesResult, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	all, err := setAttributes(listenerAttributes(l), "Listener", l.AllAttributes(), in.Attributes)
	if err != nil {
		return nil, err
	}
	if l.Attributes, l.Settings, err = splitAttributes(c, l.Balancer, listenerAttributes(l), all, l.Settings); err != nil {
		return nil, err
	}
	if err := checkRenames(l.Settings); err != nil {
		return nil, err
	}
	if len(l.Attributes) > 0 && !c.Knows(schema.BalancerNodes) {
		return nil, store.ErrUpgrading
	}
	return &elb.ModifyListenerAttributesResult{Attributes: toListenerAttributes(l)}, store.Listeners.Put(c.Tx, l)
}
