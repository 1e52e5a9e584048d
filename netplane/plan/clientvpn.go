package plan

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

const (
	// VPNDevice is the tun device, a virtual network device through which a VPN server's process exchanges decrypted
	// packets with the kernel.
	VPNDevice = "tun0"
	// VPNMTU is the MTU of VPNDevice and of the server's link to the host. It is Ethernet's full MTU, because packets
	// on these links are not wrapped for a tunnel between hosts.
	VPNMTU = 1500

	vpnRouteTable   = 100          // the routing table for packets from VPN clients
	chainAuthorized = "authorized" // the iptables chain that accepts the destinations that clients may reach
)

// VPNServer holds the extra settings for the network namespace of a Client VPN server, through which remote users reach
// a VPC. The clients' encrypted packets arrive over a separate link from the host; inside the namespace, its device is
// named GatewayLink. The VPC therefore needs no internet gateway, and its security groups and ACLs see only the
// decrypted traffic.
type VPNServer struct {
	HostLink  Link         // the host's end of the link to the server
	Neighbour Neighbour    // the server's fixed ARP entry for the host, on GatewayLink
	Public    netip.Prefix // the address that clients connect to, on GatewayLink
	Tunnel    netip.Prefix // the server's own address in the range that clients get theirs from, on VPNDevice
	// Routes are the namespace's two default routes, used instead of ServiceNamespace.Route. The route in the main
	// table leads to the host, and the route in vpnRouteTable leads into the VPC.
	Routes []Route
	// Rule selects vpnRouteTable for the clients' decrypted packets.
	Rule RoutingRule
	// Allowed are the destinations that clients can reach.
	Allowed []netip.Prefix
}

// addVPNs adds the VPN settings to the namespaces of the VPC's VPN servers. An invalid server is skipped, so its
// namespace accepts no connections.
func (n *namespaceBuilder) addVPNs(root *HostNamespace) {
	for _, i := range n.vpc.Interfaces {
		if i.ClientVPN == nil {
			continue
		}

		at := slices.IndexFunc(n.services, func(b ServiceNamespace) bool { return b.ENI == i.ID })
		switch v := i.ClientVPN; {
		case at < 0 || !v.Address.Is4() || !v.Clients.Addr().Is4() || v.Clients.Bits() > 29 || v.Port < 1 || v.Port > 65535:
			n.warn("%s: the VPN server is skipped: its address, port or client block is invalid", i.ID)
		case n.host.PublicPool.IsValid() && !n.host.PublicPool.Contains(v.Address):
			n.warn("%s: the VPN server is skipped: its address %s is not in %s", i.ID, v.Address, n.host.PublicPool)
		default:
			n.addVPN(&n.services[at], i, root)
		}
	}
}

// addVPN adds to b, the namespace of the VPN server with the interface i, its firewall and its link to the host. It
// adds to root, the host's namespace, the route to the server's public address.
func (n *namespaceBuilder) addVPN(b *ServiceNamespace, i Interface, root *HostNamespace) {
	v, name := i.ClientVPN, GatewayName(n.host.Prefix, i.ID)
	outer, inner := derivedMAC(n.host.Prefix, i.ID, "host"), derivedMAC(n.host.Prefix, i.ID, "gateway")
	intoVPC := b.Route
	intoVPC.Table = vpnRouteTable

	b.VPN = &VPNServer{
		HostLink:  Link{Name: name, Kind: KindVeth, MAC: outer, MTU: VPNMTU, Peer: GatewayLink, PeerMAC: inner, PeerIn: b.Name},
		Neighbour: Neighbour{GatewayLink, hostNextHop, outer},
		Public:    hostPrefix(v.Address),
		Tunnel:    netip.PrefixFrom(v.Clients.Masked().Addr().Next(), v.Clients.Bits()),
		Routes:    []Route{{To: b.Route.To, Via: hostNextHop, Link: GatewayLink}, intoVPC},
		Rule:      RoutingRule{Link: VPNDevice, Table: vpnRouteTable},
		Allowed:   intersection(v.Routes, v.Authorized),
	}
	b.Tables = vpnTables(i, b.VPN.Allowed)

	root.Links = append(root.Links, b.VPN.HostLink)
	root.Sysctls = append(root.Sysctls, Sysctl{Path: "net/ipv6/conf/" + name + "/disable_ipv6", Value: "1", Optional: true})
	root.Neighbours = append(root.Neighbours, Neighbour{name, vpcNextHop, inner})
	root.Routes = append(root.Routes, Route{To: b.VPN.Public, Via: vpcNextHop, Link: name, Source: n.host.Address})
}

// vpnTables returns the firewall of a VPN server. It checks every packet of a client's connection against the allowed
// destinations, in both directions, so removing a destination also stops open connections. The server's process cannot
// open connections; it can only answer its clients. In the rules, "gw" is the link to the host, and "eth0" the link to
// the VPC.
func vpnTables(i Interface, allowed []netip.Prefix) []Table {
	v, protocol := i.ClientVPN, "udp"
	if v.TCP {
		protocol = "tcp"
	}

	clients := v.Clients.Masked()
	authorized := Chain{Name: chainAuthorized}
	for _, p := range allowed {
		// --ctorigdst matches the destination of the connection's first packet, so one rule covers the replies too.
		authorized.Rules = append(authorized.Rules, fmt.Sprintf("-m conntrack --ctorigdst %s -j ACCEPT", p))
	}

	return []Table{
		{Name: "filter", Chains: []Chain{
			// From outside, accept only the VPN's port, and ICMP errors about its connections.
			{Name: "INPUT", Policy: "DROP", Rules: []string{
				fmt.Sprintf("-d %s/32 -i gw -p %s -m %[2]s --dport %d -j ACCEPT", v.Address, protocol, v.Port),
				"-i gw -m conntrack --ctstate RELATED -j ACCEPT",
			}},
			// Clients must reach neither each other nor link-local addresses, such as the instance metadata service.
			{Name: "FORWARD", Policy: "DROP", Rules: []string{
				"-m conntrack --ctstate INVALID -j DROP",
				fmt.Sprintf("-d %s -j DROP", linkLocal),
				fmt.Sprintf("-d %s -i %s -j DROP", clients, VPNDevice),
				// Reset a TCP connection that was revoked, or that began on another host. Otherwise the client's
				// retransmissions would revive it as soon as a rule allows its destination again.
				fmt.Sprintf("-s %s -i %s %s -m conntrack --ctstate NEW -j REJECT --reject-with tcp-reset", clients, VPNDevice, matchMidstream),
				fmt.Sprintf("-s %s -i %s -o eth0 -j %s", clients, VPNDevice, chainAuthorized),
				fmt.Sprintf("-i eth0 -o %s -m conntrack --ctstate RELATED,ESTABLISHED -j %s", VPNDevice, chainAuthorized),
			}},
			{Name: "OUTPUT", Policy: "DROP", Rules: []string{
				fmt.Sprintf("-o gw -p %s -m %[1]s --sport %d -m conntrack --ctdir REPLY -j ACCEPT", protocol, v.Port),
				// ICMP errors, which tell a client that its packet was too big.
				fmt.Sprintf("-o %s -p icmp -m conntrack --ctstate RELATED -j ACCEPT", VPNDevice),
				// The resets that FORWARD's rule sends.
				fmt.Sprintf("-o %s %s -j ACCEPT", VPNDevice, matchReset),
			}},
			authorized,
		}},
		{Name: "nat", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT"},
			{Name: "INPUT", Policy: "ACCEPT"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
			// The VPC has no route to the clients' addresses, so replace their source with the server's own address in
			// the VPC.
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

// vpnLinks returns the names of the host's links to a VPC's VPN servers.
func vpnLinks(prefix string, v VPC) (names []string) {
	for _, i := range v.Interfaces {
		if i.ClientVPN != nil {
			names = append(names, GatewayName(prefix, i.ID))
		}
	}
	return names
}

// LeadsToVPNServer reports whether a link of the host leads to a Client VPN server or a VPN tunnel instead of a VPC.
// Their namespaces are named after a network interface (eni-...) or a connection (vpn-...), and a VPC's is not.
func (l Link) LeadsToVPNServer() bool {
	return strings.Contains(l.PeerIn, "-eni-") || strings.Contains(l.PeerIn, "-vpn-")
}

// write prints the devices, addresses, routes and neighbour entries of x, the server's namespace, for the plan's text
// form.
func (v *VPNServer) write(b *strings.Builder, x ServiceNamespace) {
	addresses := []Address{{x.Link.Name, x.Address}, {GatewayLink, v.Public}, {VPNDevice, v.Tunnel}}
	writeLinks(b, []Link{x.Link}, addresses, v.Routes, []Neighbour{x.Router, v.Neighbour})
	fmt.Fprintf(b, "  %s\n", v.Rule)
}
