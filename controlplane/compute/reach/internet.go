package reach

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/addrset"
)

// Opening is a range of an interface's ports that is open to the internet.
type Opening struct {
	Gateway  string
	Protocol string // tcp or udp
	From, To int
	// Rule is the security group rule that admits the most clients.
	Rule *model.SecurityRule
}

const (
	firstClientPort = 1024
	lastPort        = 65535
)

// family is IPv4 or IPv6.
type family struct {
	public addrset.Set
	// organization is the largest share of the addresses that can still belong to one organization.
	organization float64
}

var families = []family{{addrset.PublicIPv4, 1.0 / (1 << 8)}, {addrset.PublicIPv6, 1.0 / (1 << 16)}}

// OpenToInternet returns the ports of an interface that more public addresses can reach than a /8 of IPv4 or a /16 of IPv6
// has. Unlike Walk, it considers every address and every port.
func OpenToInternet(r store.Reader, i *model.Interface) (all []Opening) {
	gateway, subnet := store.InternetGatewaysByVPC.First(r, i.VPC), store.Subnets.Get(r, i.Subnet)
	if gateway == nil || subnet == nil || (len(i.PublicIPs()) == 0 && !i.HasIPv6()) {
		return nil
	}

	routed, acl := routedTo(r, subnet, gateway.ID), entriesOf(r, subnet)
	for _, f := range families {
		for _, protocol := range []string{"tcp", "udp"} {
			x := exposure{r: r, eni: i, gateway: gateway.ID, family: f, protocol: protocol, acl: acl}
			all = append(all, x.openings(f.public.Intersect(routed))...)
		}
	}
	return all
}

// routedTo returns the addresses that a subnet routes to a target.
func routedTo(r store.Reader, subnet *model.Subnet, target string) (routed addrset.Set) {
	table, _ := routeFor(r, subnet, netip.Addr{})
	if table == nil {
		return nil
	}

	// A longer prefix overrides a shorter one. Of equal prefixes, the first counts.
	var ours, others [129][]netip.Prefix
	seen := map[netip.Prefix]bool{}
	for _, route := range routerbox.AllRoutes(r, table) {
		for _, p := range prefixesOf(r, cmp.Or(route.Destination, route.IPv6Destination), route.PrefixList) {
			switch {
			case seen[p]:
			case route.Target == target:
				ours[p.Bits()] = append(ours[p.Bits()], p)
			default:
				others[p.Bits()] = append(others[p.Bits()], p)
			}
			seen[p] = true
		}
	}

	for bits := range ours {
		if len(ours[bits])+len(others[bits]) > 0 {
			routed = routed.Union(addrset.Of(ours[bits]...)).Without(addrset.Of(others[bits]...))
		}
	}
	return routed
}

// entriesOf returns the entries of a subnet's ACL in the order in which they apply.
func entriesOf(r store.Reader, subnet *model.Subnet) []model.ACLEntry {
	for acl := range store.NetworkACLsByVPC.All(r, subnet.VPC) {
		if acl.Subnets[subnet.ID] != "" {
			return slices.SortedFunc(slices.Values(acl.Entries), func(x, y model.ACLEntry) int { return cmp.Compare(x.Number, y.Number) })
		}
	}
	return nil // every subnet has an ACL
}

// exposure finds the openings of one address family and protocol.
type exposure struct {
	family
	r                 store.Reader
	eni               *model.Interface
	gateway, protocol string
	acl               []model.ACLEntry
}

// portsOf returns the ports that a rule or an ACL entry is about. ok is false if it is about another protocol.
func (x *exposure) portsOf(protocol string, from, to int) (first, last int, ok bool) {
	if protocol == "-1" {
		return 0, lastPort, true
	}
	return from, to, number(protocol) == number(x.protocol)
}

// aclEdges returns the ports at which the ACL's verdict can change.
func (x *exposure) aclEdges(egress bool) (edges []int) {
	for _, e := range x.acl {
		if first, last, ok := x.portsOf(e.Protocol, e.FromPort, e.ToPort); ok && e.Egress == egress {
			edges = append(edges, first, last+1)
		}
	}
	return edges
}

// allowedByACL returns the clients whose packets to a port the ACL lets in, or to whose port it lets packets out.
func (x *exposure) allowedByACL(clients addrset.Set, egress bool, port int) (allowed addrset.Set) {
	for _, e := range x.acl {
		first, last, ok := x.portsOf(e.Protocol, e.FromPort, e.ToPort)
		if !ok || e.Egress != egress || port < first || port > last {
			continue
		}

		block := addrset.Of(cmp.Or(e.CIDR, e.IPv6CIDR))
		if e.Allow {
			allowed = allowed.Union(clients.Intersect(block))
		}
		clients = clients.Without(block)
	}
	return allowed
}

// clientPorts returns one port of each range of client ports that the ACL treats alike.
func (x *exposure) clientPorts() []int {
	ports := slices.DeleteFunc(x.aclEdges(true), func(port int) bool { return port < firstClientPort || port > lastPort })
	return slices.Compact(slices.Sorted(slices.Values(append(ports, firstClientPort))))
}

// admission is a security group rule with the addresses that it names.
type admission struct {
	rule        *model.SecurityRule
	first, last int
	sources     addrset.Set
}

// admissions returns the rules that admit some of the clients.
func (x *exposure) admissions(clients addrset.Set) (all []admission) {
	for _, group := range x.eni.Groups {
		for rule := range store.SecurityRulesByGroup.All(x.r, group) {
			first, last, ok := x.portsOf(rule.Protocol, rule.FromPort, rule.ToPort)
			if !ok || rule.Egress {
				continue
			}

			sources := addrset.Of(prefixesOf(x.r, cmp.Or(rule.CIDR, rule.IPv6CIDR), rule.PrefixList)...)
			if sources.ShareIn(clients) > 0 {
				all = append(all, admission{rule, first, last, sources})
			}
		}
	}
	return all
}

// openings cuts the ports wherever a rule or an ACL entry begins or ends. All ports between two cuts have the same clients.
func (x *exposure) openings(routed addrset.Set) (all []Opening) {
	rules := x.admissions(routed)
	if len(rules) == 0 {
		return nil
	}

	var answered addrset.Set
	for _, port := range x.clientPorts() {
		answered = answered.Union(x.allowedByACL(routed, true, port))
	}

	aclEdges := x.aclEdges(false)
	edges := slices.Clone(aclEdges)
	for _, a := range rules {
		edges = append(edges, a.first, a.last+1)
	}
	edges = slices.Compact(slices.Sorted(slices.Values(edges)))

	// An ACL can cut IPv6 into thousands of blocks, so its verdict is computed only where it can change.
	var passing passage
	for n, port := range edges[:len(edges)-1] {
		if n == 0 || slices.Contains(aclEdges, port) {
			passing = passage{x.allowedByACL(answered, false, port), map[string]float64{}}
		}

		clients, rule := passing.clientsOf(port, rules)
		if clients.Share() <= x.organization {
			continue
		}

		last := edges[n+1] - 1
		if len(all) > 0 && all[len(all)-1].Rule.ID == rule.ID && all[len(all)-1].To == port-1 {
			all[len(all)-1].To = last
			continue
		}

		// What remains to be checked is the same for all clients and ports, so one packet decides.
		if len(all) == 0 && !x.arrives(clients[0].Addr(), last) {
			return nil
		}
		all = append(all, Opening{Gateway: x.gateway, Protocol: x.protocol, From: port, To: last, Rule: rule})
	}
	return all
}

// passage is what the ACL lets through to a range of ports.
type passage struct {
	clients addrset.Set
	// shares caches how many of the clients each rule admits, by the rule's ID.
	shares map[string]float64
}

// clientsOf returns the clients that reach a port, and the rule that admits most of them.
func (p passage) clientsOf(port int, rules []admission) (addrset.Set, *model.SecurityRule) {
	var (
		blocks []netip.Prefix
		widest *model.SecurityRule
		most   float64
	)
	for _, a := range rules {
		if port < a.first || port > a.last {
			continue
		}
		blocks = append(blocks, a.sources...)

		share, known := p.shares[a.rule.ID]
		if !known {
			share = a.sources.ShareIn(p.clients)
			p.shares[a.rule.ID] = share
		}
		if share > most {
			widest, most = a.rule, share
		}
	}
	return addrset.Of(blocks...).Intersect(p.clients), widest
}

// arrives reports whether a client reaches a port. It covers the interface's public addresses, and Block Public Access.
func (x *exposure) arrives(client netip.Addr, port int) bool {
	return slices.ContainsFunc(x.clientPorts(), func(clientPort int) bool {
		h := model.Header{Source: client, Protocol: x.protocol, FromPort: clientPort, ToPort: port}
		return Walk(x.r, Query{Source: x.gateway, Destination: x.eni.ID, Header: h}).Found
	})
}
