// Package reach analyzes from the stored configuration whether one network resource can reach another, and which
// security groups, network ACLs, routes, gateways and peering connections decide that. It sends no packets. It uses the
// codes of EC2's Reachability Analyzer ("Reachability Analyzer explanation codes").
package reach

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Query asks whether a packet gets from a source to a destination.
type Query struct {
	Source      string // i-..., eni-..., igw-..., or vpn-... for the other site of a VPN connection
	Destination string // the same; empty with an address in Header
	// Header describes the packet. An omitted port or address may have any value, except that the source port defaults
	// to EphemeralPort.
	Header model.Header
	// IPv6 asks about the IPv6 addresses of the two ends. An IPv6 address in Header implies it.
	IPv6 bool `json:",omitempty"`
	// PrivateOutside lets private outside addresses, such as those of a LAN, through a gateway, as hosts do. EC2's analysis refuses them.
	PrivateOutside bool `json:"-"`
	// CheckState blocks a path at an instance that is neither running nor pending, and at a tunnel that is down.
	// Without it, only the configuration counts.
	CheckState bool `json:"-"`
}

// EphemeralPort is the default source port of a query. It is an ephemeral port on all operating systems.
const EphemeralPort = 49152

// maxTries limits how many packets are tried for a query that omits ports or addresses.
const maxTries = 400

// Walk answers a query. If the query matches several packets, the destination is reachable if any of them arrives.
// Otherwise Walk explains why the packet that got furthest was blocked.
func Walk(r store.Reader, q Query) model.Reachability {
	from, why := find(r, q.Source)
	if why != "" {
		return refused(why, q.Source)
	}
	to := end{}
	if q.Destination != "" {
		if to, why = find(r, q.Destination); why != "" {
			return refused(why, q.Destination)
		}
	}
	q.IPv6 = q.IPv6 || q.impliesIPv6(from, to)
	var best *model.Reachability
	for n, h := range candidates(r, from, to, q) {
		if n == maxTries {
			break
		}
		w := &walker{r: r, to: to, privateOutside: q.PrivateOutside, checkState: q.CheckState}
		got := w.run(from, h)
		if got.Found {
			return got
		}
		if best == nil || len(got.Forward)+len(got.Return) > len(best.Forward)+len(best.Return) {
			best = &got
		}
	}
	if best == nil {
		return refused("NO_PATH", q.Source)
	}
	return *best
}

func refused(code, id string) model.Reachability {
	return model.Reachability{Obstacles: []model.Obstacle{{Code: code, Hop: model.Hop{ID: id}}}}
}

// end is one end of a walk: an interface, an internet gateway, or another site.
type end struct {
	eni     *model.Interface
	gateway *model.InternetGateway
	vpn     *model.ClientVPNEndpoint // with eni: the clients of this endpoint
	site    *model.VPNConnection     // the other site of this connection
}

// find resolves an ID to an end, or returns an explanation code.
func find(r store.Reader, id string) (end, string) {
	switch {
	case strings.HasPrefix(id, "igw-"):
		g := store.InternetGateways.Get(r, id)
		if g == nil {
			return end{}, "NO_SOURCE_OR_DESTINATION"
		}
		if g.VPC == "" {
			return end{}, "UNASSOCIATED_COMPONENT"
		}
		return end{gateway: g}, ""
	case strings.HasPrefix(id, "cvpn-endpoint-"):
		return vpnEnd(r, id)
	case strings.HasPrefix(id, "vpn-"):
		return siteEnd(r, id)
	case strings.HasPrefix(id, "eni-"):
		if i := store.Interfaces.Get(r, id); i != nil {
			return interfaceEnd(i)
		}
		return end{}, "NO_SOURCE_OR_DESTINATION"
	case strings.HasPrefix(id, "i-"):
		i := store.Instances.Get(r, id)
		if i == nil {
			return end{}, "NO_SOURCE_OR_DESTINATION"
		}
		if len(i.Interfaces) > 0 {
			if eni := store.Interfaces.Get(r, i.Interfaces[0]); eni != nil {
				return interfaceEnd(eni)
			}
		}
		return end{}, "UNASSOCIATED_COMPONENT"
	}
	return end{}, "UNSUPPORTED_COMPONENT"
}

// interfaceEnd refuses an interface that is on a LAN, because no path through a VPC leads to it.
func interfaceEnd(i *model.Interface) (end, string) {
	if i.LAN != "" {
		return end{}, "UNSUPPORTED_COMPONENT"
	}
	return end{eni: i}, ""
}

// someone is an address that stands for the internet.
var someone = netip.MustParseAddr("198.51.100.1")

// candidates returns representative packets for a query. It takes the omitted ports and addresses from the rules that
// could allow the packet.
func candidates(r store.Reader, from, to end, q Query) []model.Header {
	h, addresses := q.Header, addressesOf
	if q.isIPv6() {
		if h.Source.Is4() || h.Destination.Is4() {
			return nil
		}
		addresses = ipv6AddressesOf
		if h.Protocol == "icmp" {
			h.Protocol, h.FromPort, h.ToPort = ICMPv6, echoReply6, echoRequest6
		}
	}
	if h.FromPort == 0 && hasPorts(h.Protocol) {
		h.FromPort = EphemeralPort
	}
	sources, destinations := []netip.Addr{h.Source}, []netip.Addr{h.Destination}
	if !h.Source.IsValid() {
		sources = addresses(r, from, to, false)
	}
	if !h.Destination.IsValid() {
		destinations = addresses(r, to, from, true)
	}
	ports := []int{h.ToPort}
	if h.ToPort == 0 && hasPorts(h.Protocol) {
		ports = openPorts(r, from, to, q.isIPv6())
	}
	var out []model.Header
	for _, s := range sources {
		for _, d := range destinations {
			for _, p := range ports {
				c := h
				c.Source, c.Destination, c.ToPort = s, d, p
				out = append(out, c)
			}
		}
	}
	return out
}

func hasPorts(protocol string) bool { return protocol == "tcp" || protocol == "udp" }

// addressesOf returns the possible addresses of one end of a walk, as the other end sees them.
func addressesOf(r store.Reader, of, other end, destination bool) []netip.Addr {
	if of.eni != nil {
		if other.gateway != nil && destination { // from outside, only the public ones count
			if out := of.eni.PublicIPs(); len(out) > 0 {
				return out
			}
		}
		return of.eni.PrivateIPs()
	}
	if of.site != nil {
		return siteAddresses(r, of.site, other)
	}
	out := []netip.Addr{someone}
	if other.eni == nil {
		return out
	}
	for _, g := range other.eni.Groups { // the addresses that its rules name
		for rule := range store.SecurityRulesByGroup.All(r, g) {
			if rule.CIDR.IsValid() && !rule.IPv6Only() && rule.Egress == destination && !rule.CIDR.Addr().IsPrivate() && rule.CIDR.Bits() > 0 {
				out = append(out, rule.CIDR.Addr())
			}
		}
	}
	return out
}

// openPorts returns the ports to try for a query without one: those where a rule or an ACL entry of either end begins or ends.
func openPorts(r store.Reader, from, to end, ipv6 bool) []int {
	out := []int{443}
	for _, e := range []end{from, to} {
		if e.eni == nil {
			continue
		}
		for _, g := range e.eni.Groups {
			for rule := range store.SecurityRulesByGroup.All(r, g) {
				if hasPorts(rule.Protocol) && (ipv6 || !rule.IPv6Only()) && !slices.Contains(out, rule.FromPort) {
					out = append(out, rule.FromPort)
				}
			}
		}
		for acl := range store.NetworkACLsByVPC.All(r, e.eni.VPC) {
			for _, entry := range acl.Entries {
				port := map[bool]int{true: entry.FromPort, false: entry.ToPort + 1}[entry.Allow]
				if entry.IPv6Only() == ipv6 && entry.ToPort > 0 && port > 0 && port <= 65535 && !slices.Contains(out, port) {
					out = append(out, port)
				}
			}
		}
	}
	return out
}
