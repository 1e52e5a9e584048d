package plan

import (
	"fmt"
	"net/netip"
)

// This file plans the NAT rules of a load balancer node: one of the load balancer's interfaces, with HAProxy running
// behind it in a separate network namespace.
//
// A target (backend server) may need to see the client's address, but HAProxy would need root to connect from that
// address. So HAProxy connects *to* the client's address, *from* an address that encodes the target (RelayAddress). NAT
// then makes the target the destination, and the client the source (ADR 206).

// RelayRange contains all results of RelayAddress. These addresses are local in the node's namespace, and never leave
// it.
var RelayRange = netip.MustParsePrefix("240.0.0.0/4")

// markRelayed is the number (connection mark) that tags a connection from RelayRange once NAT has directed it to its
// target. The node's PrivateLink connections have higher marks, so the two cannot collide.
const markRelayed = 1

// RelayAddress returns the address in RelayRange that encodes an IPv4 target. Different private addresses give
// different results.
func RelayAddress(target netip.Addr) netip.Addr {
	a := target.As4()
	a[0] |= 0xf0
	return netip.AddrFrom4(a)
}

// BalancerRules describes the NAT rules of a load balancer node. They change whenever its targets change.
type BalancerRules struct {
	UDP map[uint16][]netip.AddrPort // the targets that get new flows, by listener port
	// ClientIPUDPPorts are the UDP listener ports whose target groups preserve the client's address.
	ClientIPUDPPorts []uint16
	// Relayed are the targets that HAProxy reaches through their RelayAddress.
	Relayed []netip.Addr
	// ClientIPTargets are the targets that can see the client's address, because the machines that run them divert
	// their replies back to the node. All other targets see the node's address.
	ClientIPTargets []netip.Addr

	TCP         []TCPGroup // the target groups for TCP
	IdleSeconds int        // the longest idle timeout of the node's listeners
}

// Empty reports whether the node needs no rules.
func (s BalancerRules) Empty() bool { return len(s.UDP)+len(s.Relayed)+len(s.TCP) == 0 }

// chainPreserveClientIP is the nat chain that leaves the client's address as a connection's source. Connections that it
// does not handle get the node's address as their source (masquerading).
const chainPreserveClientIP = "client"

// Table returns the node's iptables nat table. node is its private address.
func (s BalancerRules) Table(node netip.Addr) Table {
	t, masquerade := udpTable(s.UDP), "-p udp -j MASQUERADE"
	if len(s.Relayed)+len(s.ClientIPUDPPorts) > 0 {
		s.preserveClientIPs(&t)
		masquerade = "-o eth0 -j MASQUERADE"
	}
	s.addTCP(&t, node)
	t.add("POSTROUTING", masquerade)
	return t
}

// preserveClientIPs adds the rules that let targets see their clients' addresses.
func (s BalancerRules) preserveClientIPs(t *Table) {
	// Send each connection from a RelayAddress to the target that the address encodes.
	for _, a := range s.Relayed {
		t.add("OUTPUT",
			fmt.Sprintf("-s %s/32 -j CONNMARK --set-xmark %#x/0xffffffff", RelayAddress(a), markRelayed),
			fmt.Sprintf("-s %s/32 -j DNAT --to-destination %s", RelayAddress(a), a))
	}

	// A target that is its own client must see the node's address, because it would drop a packet from its own address.
	for _, a := range s.ClientIPTargets {
		t.add("POSTROUTING", fmt.Sprintf("-d %[1]s/32 -m conntrack ! --ctorigsrc %[1]s ! --ctorigdst %[1]s -j %s", a, chainPreserveClientIP))
	}

	t.add(chainPreserveClientIP,
		fmt.Sprintf("-m conntrack --ctorigdst %s -j RETURN", linkLocal), // PrivateLink clients are masqueraded
		fmt.Sprintf("-s %s -j ACCEPT", RelayRange))                      // an nftables rule makes the client the source

	// Choose a random source port. With the client's own port, the target could not tell its flows through two nodes
	// apart.
	for _, port := range s.ClientIPUDPPorts {
		t.add(chainPreserveClientIP, fmt.Sprintf("-p udp -m conntrack --ctorigdstport %d -j SNAT --to-source :1024-65535 --random", port))
	}
}

// completeBalancerNodes adds two things to the load balancers' namespaces: the settings for preserving client
// addresses, and the PrivateLink links to endpoints. A link can connect two VPCs, so this runs after all VPCs are
// planned.
func completeBalancerNodes(d *Desired) {
	services := map[string]*ServiceNamespace{}
	for i := range d.Services {
		services[d.Services[i].ENI] = &d.Services[i]
	}

	for _, n := range d.Namespaces {
		for _, f := range n.VPC.Forwarders {
			if b := services[f.ID]; b != nil && b.VPCNamespace == n.Name {
				b.Relays = true
				// HAProxy addresses relayed packets to the client. Drop them until a NAT rule redirects them to the
				// target.
				tableNamed(b.Tables, "filter").add("OUTPUT", fmt.Sprintf("-s %s -m connmark ! --mark %#x -j DROP", RelayRange, markRelayed))
			}
		}

		for _, l := range n.VPC.ServiceLinks {
			if err := linkService(d, n, l, services); err != nil {
				d.Warnings = append(d.Warnings, fmt.Sprintf("%s: the link of %s is skipped: %v", n.VPCID, l.Endpoint, err))
			}
		}
	}
}
