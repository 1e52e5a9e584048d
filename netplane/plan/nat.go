package plan

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
)

// ServiceNamespace is a network namespace that is attached to a subnet's bridge in place of a guest. It runs a NAT
// gateway, a load balancer node, a VPC or Instance Connect endpoint, a file system's NFS mount target or a VPN server.
//
// A NAT gateway replaces the source of each packet with its own private address, and sends the packet back to the VPC's
// router. The internet gateway then translates that address like any other. The namespace has its own connection
// tracking, so the VPC sees two separate connections.
type ServiceNamespace struct {
	Name         string // the namespace's name: <prefix>-eni-...
	VPCNamespace string // the name of the VPC's namespace
	Port         string // the device in the subnet's bridge; a veth (virtual cable) joins it to eth0
	ENI          string // the ID of the service's network interface
	MTU          int
	Sysctls      []Sysctl
	Tables       []Table      // iptables and ip6tables
	Link         Link         // eth0, the namespace's device in the VPC
	Address      netip.Prefix // the IPv4 address of eth0
	Route        Route        // the default route, via the VPC's router
	Router       Neighbour    // the permanent ARP entry for the VPC's router
	IPv6         []netip.Addr // the IPv6 addresses of eth0
	// Relays is set for a load balancer node whose targets see the clients' addresses. Its proxy then connects to the
	// client's address, from an address in RelayRange that encodes the target. NAT makes the target the destination and
	// the client the source. Setting Relays makes RelayRange local in the namespace, and adds the rule that changes the
	// source.
	Relays   bool
	LinkEnds []LinkEnd  // its ends of the PrivateLink connections between endpoints and load balancers
	VPN      *VPNServer // nil unless it is a Client VPN server
}

// ServiceNamespaceName returns the name of an interface's ServiceNamespace.
func ServiceNamespaceName(prefix, eniID string) string { return prefixOrDefault(prefix) + "-" + eniID }

// serviceNamespace plans the namespace behind an interface. Its address is a /32, so it sends every packet to the
// router. The router's MAC is configured, so it needs no ARP.
func (n *namespaceBuilder) serviceNamespace(i Interface) ServiceNamespace {
	s, _ := n.vpc.subnet(i.SubnetID)
	return ServiceNamespace{
		Name: ServiceNamespaceName(n.host.Prefix, i.ID), VPCNamespace: n.out.Name, Port: n.tap(i), ENI: i.ID, MTU: n.host.subnetMTU(),
		Sysctls: serviceSysctls(i),
		Tables:  serviceTables(i),
		Link:    Link{Name: "eth0", Kind: KindVeth, MAC: i.MAC, MTU: n.host.subnetMTU()},
		Address: hostPrefix(i.PrivateIP),
		Route:   Route{To: netip.PrefixFrom(netip.IPv4Unspecified(), 0), Via: s.Router, Link: "eth0"},
		Router:  Neighbour{"eth0", s.Router, n.routerMAC()},
	}
}

// serviceTables returns the firewall inside a ServiceNamespace. Security groups are not part of it, because the VPC's
// namespace checks them.
func serviceTables(i Interface) []Table {
	// A load balancer node accepts all connections, and forwards only packets that its nat table has directed to a
	// target.
	if i.Balancer {
		return []Table{{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "ACCEPT"},
			{Name: "FORWARD", Policy: "DROP", Rules: []string{"-m conntrack --ctstate DNAT -j ACCEPT"}},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}}}
	}

	// A VPC endpoint accepts only HTTPS, and a mount target only NFS.
	if i.VPCEndpoint || i.MountTarget {
		port := "443"
		if i.MountTarget {
			port = "2049"
		}
		return []Table{{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP", Rules: []string{
				"-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT",
				"-p tcp -m tcp --dport " + port + " -j ACCEPT",
			}},
			{Name: "FORWARD", Policy: "DROP"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}}}
	}

	// An Instance Connect endpoint only opens connections, so it accepts only replies.
	if i.Connect {
		return []Table{{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP", Rules: []string{"-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT"}},
			{Name: "FORWARD", Policy: "DROP"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}}}
	}

	// A NAT gateway only forwards, and replaces each connection's source with the gateway's address.
	return []Table{
		{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP"},
			{Name: "FORWARD", Policy: "DROP", Rules: []string{
				"-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT",
				// NAT cannot translate an invalid packet, so it would leave with the client's address.
				"-m conntrack --ctstate INVALID -j DROP",
				// Drop packets that are addressed to the gateway itself and belong to no connection.
				fmt.Sprintf("-d %s/32 -j DROP", i.PrivateIP),
				// As on EC2, a TCP segment of an unknown connection gets a reset, so the client need not wait for a
				// timeout.
				matchMidstream + " -j REJECT --reject-with tcp-reset",
				"-i eth0 -o eth0 -j ACCEPT",
			}},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}},
		{Name: "nat", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT"},
			{Name: "INPUT", Policy: "ACCEPT"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
			{Name: "POSTROUTING", Policy: "ACCEPT", Rules: []string{fmt.Sprintf("-o eth0 -j SNAT --to-source %s", i.PrivateIP)}},
		}},
	}
}

// udpTable returns the nat table with which a load balancer node sends each new UDP flow to a random target. targets
// lists the candidates for each port that the node listens on.
func udpTable(targets map[uint16][]netip.AddrPort) Table {
	var rules []string
	for _, port := range slices.Sorted(maps.Keys(targets)) {
		for k, to := range targets[port] {
			// The rules are tried in order. With the probabilities 1/n, 1/(n-1), ..., 1, every target gets an equal
			// share.
			rules = append(rules, fmt.Sprintf("-p udp -m udp --dport %d -m statistic --mode random --probability %.11f -j DNAT --to-destination %s", port, 1/float64(len(targets[port])-k), to))
		}
	}
	return Table{Name: "nat", Chains: []Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: rules},
		{Name: "INPUT", Policy: "ACCEPT"},
		{Name: "OUTPUT", Policy: "ACCEPT"},
		{Name: "POSTROUTING", Policy: "ACCEPT"},
	}}
}

// serviceSysctls returns the kernel settings of a ServiceNamespace.
func serviceSysctls(i Interface) []Sysctl {
	// With tcp_loose, the kernel also tracks a TCP connection that it first sees in the middle. NAT gateways and VPN
	// servers need that in order to answer such a segment with a reset. The other services are the segment's
	// destination, so their TCP stack sends the reset.
	loose := "0"
	if i.NAT || i.ClientVPN != nil {
		loose = "1"
	}

	return slices.Concat(
		[]Sysctl{{Path: "net/ipv4/ip_forward", Value: "1"}},
		isolationSysctls(),
		[]Sysctl{{Path: "net/netfilter/nf_conntrack_tcp_loose", Value: loose}})
}

// isolationSysctls returns the settings that leave all decisions about packets to the plan's routes and firewall. ICMP
// redirects are off, because a service may forward packets out of the device on which they arrived, which would normally
// cause one. So are reverse path filtering, source routing, ARP replies and IPv6.
func isolationSysctls() []Sysctl {
	return []Sysctl{
		{Path: "net/ipv4/conf/all/rp_filter", Value: "0"},
		{Path: "net/ipv4/conf/default/rp_filter", Value: "0"},
		{Path: "net/ipv4/conf/all/send_redirects", Value: "0"},
		{Path: "net/ipv4/conf/default/send_redirects", Value: "0"},
		{Path: "net/ipv4/conf/all/accept_redirects", Value: "0"},
		{Path: "net/ipv4/conf/default/accept_redirects", Value: "0"},
		{Path: "net/ipv4/conf/all/accept_source_route", Value: "0"},
		{Path: "net/ipv4/conf/all/arp_ignore", Value: "8"},
		{Path: "net/ipv6/conf/all/disable_ipv6", Value: "1", Optional: true},
		{Path: "net/ipv6/conf/default/disable_ipv6", Value: "1", Optional: true},
	}
}
