package adminapi

import (
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Balanced is the rest of a path that ends at a network load balancer or at a PrivateLink endpoint.
type Balanced struct {
	Endpoint, Service string // empty without PrivateLink
	Balancer          string // ARN
	// Admission is the check of the load balancer's security groups.
	Admission model.Reachability
	// Blocked says why the connection gets to no target, if no rule is the reason.
	Blocked string
	Targets []TargetPath
}

// TargetPath is the way from a load balancer's node to one target.
type TargetPath struct {
	Target string // with its port
	Health string
	Source netip.Addr // that the target sees
	Why    string     // why that is the node's address; empty if it is the client's
	Result model.Reachability
}

// maxTargetPaths is how many targets of a listener are traced.
const maxTargetPaths = 20

// balanced continues a path behind its last interface. It returns nil if that is neither kind of node.
func balanced(r store.Reader, path model.Reachability) *Balanced {
	if !path.Found || len(path.Forward) == 0 {
		return nil
	}
	first, last := path.Forward[0], path.Forward[len(path.Forward)-1]
	out, client := new(Balanced), store.Interfaces.Get(r, first.ID)
	if client != nil && !slices.Contains(client.PrivateIPs(), last.Header.Source) {
		client = nil // its address was translated
	}
	node := store.BalancerNodesByInterface.First(r, last.ID)
	if n := store.EndpointNodesByInterface.First(r, last.ID); n != nil && n.ServiceBalancer != "" {
		e := store.VPCEndpoints.Get(r, n.Endpoint)
		out.Endpoint, out.Service, out.Balancer, client = e.ID, e.Service, n.ServiceBalancer, nil
		node = lifecycle.ServiceNode(r, n)
		if e.Acceptance != model.AcceptanceAccepted {
			out.Blocked = fmt.Sprintf("the service's owner has not accepted the endpoint (it is %s)", e.Acceptance)
			return out
		}
	}
	if node == nil {
		return nil
	}
	b, eni := store.LoadBalancers.Get(r, node.Balancer), store.Interfaces.Get(r, node.Interface)
	if b == nil || eni == nil || b.Type != model.BalancerNetwork {
		return nil
	}
	out.Balancer, out.Admission.Found = b.ID, true
	if out.Endpoint == "" || b.Attributes[model.AttributePrivateLinkRules] != "off" {
		out.Admission = reach.Admit(r, eni, client, last.Header)
	}
	if out.Admission.Found {
		out.traceTargets(r, b, eni, client, last.Header)
	}
	return out
}

func (p *Balanced) traceTargets(r store.Reader, b *model.LoadBalancer, node, client *model.Interface, h model.Header) {
	g := listenerGroup(r, b, h)
	if g == nil {
		p.Blocked = fmt.Sprintf("the load balancer has no %s listener on port %d", h.Protocol, h.ToPort)
		return
	}
	for t := range store.TargetsByGroup.All(r, g.ID) {
		address, _ := balancing.AddressOf(r, g, t)
		to, err := netip.ParseAddr(address)
		if err != nil || !t.Drains.IsZero() || len(p.Targets) == maxTargetPaths {
			continue
		}
		x := TargetPath{Target: fmt.Sprintf("%s port %d", t.Target, t.Port), Health: balancing.Of(r, t).State}
		switch {
		case p.Endpoint != "":
			x.Why = "the client uses PrivateLink"
		case h.Source.Is6():
			x.Why = "the client uses IPv6"
		case h.Source == to:
			x.Why = "the target is the client"
		default:
			x.Why = balancing.WhyNodeAddress(r, b, g, t)
		}
		next := model.Header{Source: h.Source, Destination: to, Protocol: h.Protocol, FromPort: h.FromPort, ToPort: t.Port}
		if x.Why == "" {
			x.Result = reach.ForClient(r, node, client, balancing.InterfaceOf(r, g, t), next)
		} else {
			next.Source = node.PrivateIP
			if to.Is6() && len(node.IPv6) > 0 {
				next.Source = node.IPv6[0].IP
			}
			x.Result = reach.FromNode(r, node, next)
		}
		x.Source = next.Source
		p.Targets = append(p.Targets, x)
	}
	if len(p.Targets) == 0 {
		p.Blocked = "the target group " + g.Name + " has no running target"
	}
}

// listenerGroup returns the target group of the listener that takes a packet, or nil.
func listenerGroup(r store.Reader, b *model.LoadBalancer, h model.Header) *model.TargetGroup {
	for l := range store.ListenersByBalancer.All(r, b.ID) {
		transports := strings.Split(strings.Replace(l.Protocol, "TLS", "TCP", 1), "_")
		if groups := model.GroupsOf(l.Actions); l.Port == h.ToPort && slices.Contains(transports, strings.ToUpper(h.Protocol)) && len(groups) > 0 {
			return store.TargetGroups.Get(r, groups[0])
		}
	}
	return nil
}

// balancerFindings answers GET /v1/balancers/findings, for mica doctor.
func (a *API) balancerFindings(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return append([]balancing.Finding{}, balancing.Findings(v)...), nil
}
