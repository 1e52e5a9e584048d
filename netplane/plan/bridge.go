package plan

import "fmt"

// bridgeTables returns the ebtables rules, which filter Ethernet frames as they enter a subnet's bridge (a virtual
// switch).
//
// No ARP packet from a guest is ever delivered, so guests cannot spoof ARP. These rules answer the requests for the
// addresses of the VPC's router and of services such as DNS. The bridge itself answers the requests for other guests'
// addresses, from a table that Mica fills (proxy ARP).
func (n *namespaceBuilder) bridgeTables() []Table {
	arp := []string{}
	mac := n.routerMAC()
	for _, s := range n.vpc.Subnets {
		arp = append(arp, arpReply(s.Router.String(), mac.String()))
	}
	for _, a := range n.serviceAddresses() {
		arp = append(arp, arpReply(a.String(), mac.String()))
	}

	// Other requests go on to the bridge's proxy ARP. ARP replies are dropped.
	arp = append(arp, "-p ARP --arp-op Request -j ACCEPT", "-j DROP")

	pre := []string{fmt.Sprintf("-i %s+ -j %s", n.tapPattern(), chainGuest)}
	if n.usesOverlay() {
		pre = append(pre, n.packetTooBigRules()...)
	}

	// A guest may send only ARP and IP. The IP packets are checked later.
	guest := []string{"-p ARP -j arp", "-p IPv4 -j RETURN"}
	if len(n.vpc.CIDRs6) > 0 { // separate nftables rules (Guard6) check the IPv6 frames
		guest = append(guest, "-p IPv6 -j RETURN")
		if n.usesOverlay() {
			// Accept IPv6 frames that arrive for a guest through a tunnel from another host (vx-+). A later rule drops
			// everything but IPv4 from tunnels.
			pre = append(pre, fmt.Sprintf("-p IPv6 -d ! %s -i vx-+ -j ACCEPT", mac))
		}
	}
	guest = append(guest, "-j DROP") // all other frames, such as those with VLAN tags or of switch protocols (STP, LLDP)

	if n.usesOverlay() {
		// A frame from a tunnel must be addressed to a guest and not to the router, because the sending host has
		// already routed the packet.
		pre = append(pre, "-p ! IPv4 -i vx-+ -j DROP", fmt.Sprintf("-d %s -i vx-+ -j DROP", mac))
	}

	return []Table{
		{Name: "nat", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT", Rules: pre},
			{Name: "OUTPUT", Policy: "ACCEPT"},
			{Name: "POSTROUTING", Policy: "ACCEPT"},
			{Name: "arp", Policy: "RETURN", Rules: arp},
			{Name: chainGuest, Policy: "RETURN", Rules: guest},
		}},
		{Name: "filter", Chains: []Chain{
			// The bridge has answered the ARP requests by now. Drop them before they reach the namespace's own IP stack
			// (INPUT) or another guest (FORWARD).
			{Name: "INPUT", Policy: "ACCEPT", Rules: []string{"-p ARP -j DROP"}},
			{Name: "FORWARD", Policy: "ACCEPT", Rules: []string{"-p ARP -j DROP"}},
			{Name: "OUTPUT", Policy: "ACCEPT"},
		}},
	}
}

// arpReply returns an ebtables rule that answers ARP requests for ip with mac.
func arpReply(ip, mac string) string {
	return fmt.Sprintf("-p ARP --arp-op Request --arp-ip-dst %s -j arpreply --arpreply-mac %s", ip, mac)
}
