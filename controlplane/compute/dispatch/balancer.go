package dispatch

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// balancerConfig returns the configuration of a load balancer node, which is the proxy that a host runs for a load
// balancer in one availability zone. It returns nil if node is another kind of network service, or should not be
// running.
func (a *assigner) balancerConfig(node *model.NetworkNode, zone string) *agentpb.Balancer {
	b := store.LoadBalancers.Get(a.r, node.Balancer)
	if b == nil || !nodeShouldRun(node) {
		return nil
	}

	out := &agentpb.Balancer{Arn: b.ID, Attributes: b.AllAttributes(), DualStack: b.DualStack, Peers: map[string]string{}}
	if lifecycle.LacksBalancerFeatures(a.r, store.Hosts.Get(a.r, a.host), b.ID) {
		return out // the host is too old for this configuration, so it gets no listeners
	}

	out.LogTokens = map[string]string{}
	for name, g := range b.LogGrants {
		out.LogTokens[name] = g.Token
	}
	for l := range store.ListenersByBalancer.All(a.r, b.ID) {
		out.Listeners = append(out.Listeners, a.listenerConfig(l))
	}
	for _, g := range balancing.GroupsOf(a.r, b.ID) {
		out.Groups = append(out.Groups, a.targetGroupConfig(b, g, zone))
		if g.ClientAddress == model.ClientAddressKept {
			out.PrivateIp = addrString(node.PrivateIP)
		}
	}

	for _, n := range lifecycle.BalancerNodes(a.r, b.ID) {
		if h := store.Hosts.Get(a.r, n.Host); h != nil && h.ID != a.host && h.Underlay.IsValid() {
			out.Peers[h.ID] = netip.AddrPortFrom(h.Underlay, uint16(cmp.Or(h.TunnelPort, vxlanPort))).String()
		}
	}
	return out
}

// vxlanPort is the standard UDP port of VXLAN, the protocol of the tunnels between hosts.
const vxlanPort = 4789

// listenerConfig returns the configuration of one port of a load balancer: its protocol, TLS settings and routing
// rules.
func (a *assigner) listenerConfig(l *model.Listener) *agentpb.Balancer_Listener {
	out := &agentpb.Balancer_Listener{Protocol: l.Protocol, Port: int32(l.Port), AlpnPolicy: l.ALPN, Mutual: l.Mutual.Mode, AnyAge: l.Mutual.AnyAge}
	out.Attributes = l.AllAttributes()
	if s := store.TrustStores.Get(a.r, l.Mutual.TrustStore); s != nil {
		out.ClientAuthorities = []byte(strings.Join(s.Certificates, ""))
	}
	if p := balancing.TLSPolicies[l.Policy]; p != nil {
		out.TlsVersions, out.Ciphers = p.Protocols, p.Ciphers
	}

	for _, id := range l.Certificates {
		// Skip a certificate whose private key this server cannot decrypt.
		if c := store.Certificates.Get(a.r, id); c != nil && !store.Closed(c.Key) {
			out.Certificates = append(out.Certificates, []byte(c.Leaf+c.Chain+c.Key))
		}
	}

	for _, rule := range slices.SortedFunc(store.ListenerRulesByListener.All(a.r, l.ID), func(x, y *model.ListenerRule) int { return x.Priority - y.Priority }) {
		out.Routes = append(out.Routes, toRoute(rule))
	}
	// The listener's default actions apply if no rule matches, so they come last.
	out.Routes = append(out.Routes, toRoute(&model.ListenerRule{Actions: l.Actions}))
	return out
}

// toRoute converts a listener rule to the form that hosts use.
func toRoute(rule *model.ListenerRule) *agentpb.Balancer_Route {
	out := new(agentpb.Balancer_Route)
	for _, t := range rule.Transforms {
		rewrite := (&agentpb.Balancer_Rewrite{Regex: t.Regex, Replace: t.Replace})
		if t.Type == model.TransformHost {
			out.HostRewrite = rewrite
		} else {
			out.UrlRewrite = rewrite
		}
	}

	for _, c := range rule.Conditions {
		x := &agentpb.Balancer_Condition{Field: c.Field, Header: c.Header, Values: slices.Clone(c.Values), Regexes: c.Regexes}
		for _, q := range c.Query {
			x.Values = append(x.Values, cmp.Or(q.Key, "*")+"="+q.Value)
		}
		out.Conditions = append(out.Conditions, x)
	}

	for _, a := range rule.Actions {
		for _, g := range a.Groups {
			out.Forward = append(out.Forward, &agentpb.Balancer_Share{Group: g.Group, Weight: int32(g.Weight)})
		}
		out.StickySeconds, out.Status, out.ContentType, out.Body = int32(a.Sticky), int32(a.Fixed.Status), a.Fixed.Type, []byte(a.Fixed.Body)
		if r := a.Redirect; r.Status != 0 {
			out.Status, out.Location = int32(r.Status), strings.TrimSuffix(strings.ToLower(r.Protocol)+"://"+r.Host+":"+r.Port+r.Path+"?"+r.Query, "?")
		}
	}
	return out
}

// targetGroupConfig returns a target group's health check and targets (the backends that receive requests), for the
// node of load balancer b in an availability zone.
func (a *assigner) targetGroupConfig(b *model.LoadBalancer, g *model.TargetGroup, zone string) *agentpb.Balancer_TargetGroup {
	out := &agentpb.Balancer_TargetGroup{Arn: g.ID, Protocol: g.Protocol, Version: g.Version, Attributes: g.AllAttributes()}
	out.KeepsClient = g.ClientAddress == model.ClientAddressKept
	if c := g.Check; !c.Off {
		port, _ := strconv.Atoi(c.Port) // "traffic-port" means each target's own port, and becomes 0
		out.Check = &agentpb.Balancer_Check{
			Protocol: c.Protocol, Port: int32(port), Path: c.Path, Matcher: c.Matcher,
			IntervalMs: int64(c.Interval) * 1000, TimeoutMs: int64(c.Timeout) * 1000, Healthy: int32(c.Healthy), Unhealthy: int32(c.Unhealthy),
		}
	}

	everywhere := balancing.CrossZone(b, g)
	for t := range store.TargetsByGroup.All(a.r, g.ID) {
		if address, in := balancing.AddressOf(a.r, g, t); address != "" {
			out.Targets = append(out.Targets, &agentpb.Balancer_Target{
				Id: balancing.Registration(t), Address: net.JoinHostPort(address, strconv.Itoa(t.Port)), Draining: !t.Drains.IsZero(),
				Healthy: balancing.Of(a.r, t).State == balancing.Healthy, Far: !everywhere && in != "" && in != zone,
				SeesClient: balancing.WhyNodeAddress(a.r, b, g, t) == "",
			})
		}
	}
	return out
}

// fromNodeStatus converts a host's report about a load balancer node and the health of its targets.
func fromNodeStatus(n *agentpb.NodeStatus) balancing.NodeReport {
	out := balancing.NodeReport{ID: n.Id, Failure: n.Failure, Silent: n.Silent, Targets: map[string]model.TargetSeen{}}
	for id, h := range n.Targets {
		out.Targets[id] = model.TargetSeen{State: h.GetState(), Reason: h.GetReason(), Text: h.GetText()}
	}
	return out
}

// balancerMetrics returns the CloudWatch namespace and dimensions for a load balancer's traffic. If group is not empty,
// they are for the traffic to that target group.
func balancerMetrics(balancer, group string) []model.Metric {
	namespace, b, g := "AWS/ApplicationELB", balancing.Dimension(balancer), balancing.Dimension(group)
	if strings.HasPrefix(b, "net/") {
		namespace = "AWS/NetworkELB"
	}
	if group == "" {
		return []model.Metric{metric.Named(namespace, "", "LoadBalancer", b)}
	}
	return []model.Metric{metric.Named(namespace, "", "LoadBalancer", b, "TargetGroup", g), metric.Named(namespace, "", "TargetGroup", g)}
}
