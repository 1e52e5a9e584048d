package plan

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

const (
	// VPNDevice is the tun device in the namespace of a VPN server.
	VPNDevice = "tun0"
	// VPNMTU is the MTU of that device and of the link to the host. Neither crosses a tunnel between hosts.
	VPNMTU = 1500

	vpnRouteTable   = 100
	chainAuthorized = "authorized"
)

// VPNBox is what the NATBox of a Client VPN server has besides its port in the VPC. Clients arrive over the box's own link
// to the host, so the VPC needs no internet gateway, and its groups and ACLs see only the decrypted traffic.
type VPNBox struct {
	HostLink  Link         // the host's end; the box's end is GatewayLink
	Neighbour Neighbour    // the host, on GatewayLink
	Public    netip.Prefix // on GatewayLink
	Tunnel    netip.Prefix // on VPNDevice: the server's address among the clients
	// Routes replace NATBox.Route. The main table leads to the host. Rule selects the table that leads into the VPC.
	Routes []Route
	Rule   RoutingRule
	// Allowed are the destinations that clients can reach.
	Allowed []netip.Prefix
}

// addVPNs completes the boxes of the VPC's VPN servers. The box of an invalid server stays closed.
func (n *nsBuilder) addVPNs(root *HostNamespace) {
	for _, i := range n.vpc.Interfaces {
		if i.ClientVPN == nil {
			continue
		}
		at := slices.IndexFunc(n.nats, func(b NATBox) bool { return b.ENI == i.ID })
		switch v := i.ClientVPN; {
		case at < 0 || !v.Address.Is4() || !v.Clients.Addr().Is4() || v.Clients.Bits() > 29 || v.Port < 1 || v.Port > 65535:
			n.warn("%s: the VPN server is skipped: its address, port or client block is invalid", i.ID)
		case n.host.PublicPool.IsValid() && !n.host.PublicPool.Contains(v.Address):
			n.warn("%s: the VPN server is skipped: its address %s is not in %s", i.ID, v.Address, n.host.PublicPool)
		default:
			n.addVPN(&n.nats[at], i, root)
		}
	}
}

func (n *nsBuilder) addVPN(b *NATBox, i Interface, root *HostNamespace) {
	v, name := i.ClientVPN, GatewayName(n.host.Prefix, i.ID)
	outer, inner := derivedMAC(n.host.Prefix, i.ID, "host"), derivedMAC(n.host.Prefix, i.ID, "gateway")
	intoVPC := b.Route
	intoVPC.Table = vpnRouteTable
	b.VPN = &VPNBox{
		HostLink:  Link{Name: name, Kind: KindVeth, MAC: outer, MTU: VPNMTU, Peer: GatewayLink, PeerMAC: inner, PeerIn: b.Name},
		Neighbour: Neighbour{GatewayLink, hostHop, outer},
		Public:    host32(v.Address),
		Tunnel:    netip.PrefixFrom(v.Clients.Masked().Addr().Next(), v.Clients.Bits()),
		Routes:    []Route{{To: b.Route.To, Via: hostHop, Link: GatewayLink}, intoVPC},
		Rule:      RoutingRule{Link: VPNDevice, Table: vpnRouteTable},
		Allowed:   intersection(v.Routes, v.Authorized),
	}
	b.Tables = vpnTables(i, b.VPN.Allowed)
	root.Links = append(root.Links, b.VPN.HostLink)
	root.Sysctls = append(root.Sysctls, Sysctl{Path: "net/ipv6/conf/" + name + "/disable_ipv6", Value: "1", Optional: true})
	root.Neighbours = append(root.Neighbours, Neighbour{name, guestHop, inner})
	root.Routes = append(root.Routes, Route{To: b.VPN.Public, Via: guestHop, Link: name, Source: n.host.Address})
}

// vpnTables check every packet of a client's connection against the allowed destinations, in both directions. A revoked
// rule therefore stops open connections too. The server's process can only answer its clients.
func vpnTables(i Interface, allowed []netip.Prefix) []Table {
	v, protocol := i.ClientVPN, "udp"
	if v.TCP {
		protocol = "tcp"
	}
	clients := v.Clients.Masked()
	authorized := Chain{Name: chainAuthorized}
	for _, p := range allowed {
		authorized.Rules = append(authorized.Rules, fmt.Sprintf("-m conntrack --ctorigdst %s -j ACCEPT", p))
	}
	return []Table{
		{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP", Rules: []string{
				fmt.Sprintf("-d %s/32 -i gw -p %s -m %[2]s --dport %d -j ACCEPT", v.Address, protocol, v.Port),
				"-i gw -m conntrack --ctstate RELATED -j ACCEPT",
			}},
			{Name: "FORWARD", Policy: "DROP", Rules: []string{
				"-m conntrack --ctstate INVALID -j DROP",
				fmt.Sprintf("-d %s -j DROP", linkLocal),
				fmt.Sprintf("-d %s -i %s -j DROP", clients, VPNDevice),
				fmt.Sprintf("-s %s -i %s -o eth0 -j %s", clients, VPNDevice, chainAuthorized),
				fmt.Sprintf("-i eth0 -o %s -m conntrack --ctstate RELATED,ESTABLISHED -j %s", VPNDevice, chainAuthorized),
			}},
			{Name: "OUTPUT", Policy: "DROP", Rules: []string{
				fmt.Sprintf("-o gw -p %s -m %[1]s --sport %d -m conntrack --ctdir REPLY -j ACCEPT", protocol, v.Port),
				fmt.Sprintf("-o %s -p icmp -m conntrack --ctstate RELATED -j ACCEPT", VPNDevice), // for path MTU discovery
			}},
			authorized,
		}},
		{Name: "nat", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT"},
			{Name: "INPUT", Policy: "ACCEPT"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
			{Name: "POSTROUTING", Policy: "ACCEPT", Rules: []string{fmt.Sprintf("-o eth0 -j SNAT --to-source %s", i.PrivateIP)}},
		}},
	}
}

// intersection returns the IPv4 blocks whose addresses are in both lists, sorted.
func intersection(a, b []netip.Prefix) (out []netip.Prefix) {
	for _, x := range a {
		for _, y := range b {
			switch {
			case !x.Addr().Is4() || !x.Overlaps(y):
			case x.Bits() > y.Bits():
				out = append(out, x.Masked())
			default:
				out = append(out, y.Masked())
			}
		}
	}
	slices.SortFunc(out, comparePrefix)
	return slices.Compact(out)
}

// vpnLinks names the host's links to a VPC's VPN servers.
func vpnLinks(prefix string, v VPC) (names []string) {
	for _, i := range v.Interfaces {
		if i.ClientVPN != nil {
			names = append(names, GatewayName(prefix, i.ID))
		}
	}
	return names
}

// LeadsToBox reports whether a link of the host leads to a VPN server. Such a link is created with the server's box.
func (l Link) LeadsToBox() bool { return strings.Contains(l.PeerIn, "-eni-") }

func (v *VPNBox) write(b *strings.Builder, x NATBox) {
	addresses := []Address{{x.Link.Name, x.Address}, {GatewayLink, v.Public}, {VPNDevice, v.Tunnel}}
	writeLinks(b, []Link{x.Link}, addresses, v.Routes, []Neighbour{x.Router, v.Neighbour})
	fmt.Fprintf(b, "  %s\n", v.Rule)
}
