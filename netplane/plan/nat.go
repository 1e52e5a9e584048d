package plan

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
)

// NATBox is a NAT gateway: a namespace that stands behind a port of its subnet's bridge as a
// guest does. What is routed to it goes back to the router with its own address for source;
// an internet gateway then translates that as any interface's. It has its own connection
// tracking, so that a connection's two halves are two connections to the VPC.
//
// An instance connect endpoint is the same without translation: what begins there is the agent's own.
type NATBox struct {
	Name    string // of the namespace: <prefix>-eni-...
	VPC     string // the namespace of the VPC
	Port    string // its port's name there; the other end is eth0
	ENI     string
	MTU     int
	Sysctls []Sysctl
	Tables  []Table
	Link    Link // eth0
	Address netip.Prefix
	Route   Route
	Router  Neighbour
	IPv6    []netip.Addr // see Network
	// Relays says that the box is a Forwarder's. RelayRange is local in it, and a connection from that range leaves with its
	// original destination as the source, unless the nat table has translated the source.
	Relays bool
	Ends   []LinkEnd // of service links
	VPN    *VPNBox   // nil unless it is a Client VPN server
}

// NATName is the namespace of a NAT gateway or an instance connect endpoint.
func NATName(prefix, eniID string) string { return orDefault(prefix) + "-" + eniID }

// natBox is the NAT gateway of an interface.
func (n *nsBuilder) natBox(i Interface) NATBox {
	s, _ := n.vpc.subnet(i.SubnetID)
	return NATBox{
		Name: NATName(n.host.Prefix, i.ID), VPC: n.out.Name, Port: n.tap(i), ENI: i.ID, MTU: n.host.subnetMTU(),
		Sysctls: natSysctls(i),
		Tables:  boxTables(i),
		Link:    Link{Name: "eth0", Kind: KindVeth, MAC: i.MAC, MTU: n.host.subnetMTU()},
		Address: host32(i.PrivateIP),
		Route:   Route{To: netip.PrefixFrom(netip.IPv4Unspecified(), 0), Via: s.Router, Link: "eth0"},
		Router:  Neighbour{"eth0", s.Router, n.routerMAC()},
	}
}

func boxTables(i Interface) []Table {
	if i.Balancer { // its security groups are checked in the VPC's namespace
		return []Table{{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "ACCEPT"},
			{Name: "FORWARD", Policy: "DROP", Rules: []string{"-m conntrack --ctstate DNAT -j ACCEPT"}},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}}}
	}
	if i.VPCEndpoint || i.MountTarget { // likewise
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
	if i.Connect {
		return []Table{{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP", Rules: []string{"-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT"}},
			{Name: "FORWARD", Policy: "DROP"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}}}
	}
	return []Table{
		{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP"},
			{Name: "FORWARD", Policy: "DROP", Rules: []string{
				"-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT",
				"-m conntrack --ctstate INVALID -j DROP",
				fmt.Sprintf("-d %s/32 -j DROP", i.PrivateIP),
				// As on EC2, a client learns at once that the gateway does not know its connection.
				isMidstream + " -j REJECT --reject-with tcp-reset",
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

// udpTable sends each new flow to a port of a load balancer's node to one of that port's targets, by chance.
func udpTable(targets map[uint16][]netip.AddrPort) Table {
	var rules []string
	for _, port := range slices.Sorted(maps.Keys(targets)) {
		for k, to := range targets[port] {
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

func natSysctls(i Interface) []Sysctl {
	// A box that translates its clients' addresses takes up a segment of a connection that it does not know, so that the
	// client gets a reset. The other boxes answer such a segment themselves, as its destination.
	loose := "0"
	if i.NAT || i.ClientVPN != nil {
		loose = "1"
	}

	return []Sysctl{
		{Path: "net/ipv4/ip_forward", Value: "1"},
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
		{Path: "net/netfilter/nf_conntrack_tcp_loose", Value: loose},
	}
}
