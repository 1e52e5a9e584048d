package plan

import "fmt"

// bridgeTables returns the ebtables rules, which filter Ethernet frames as they enter a bridge.
//
// No ARP packet from a guest is ever delivered, so guests cannot spoof ARP. These rules answer requests for the router
// and service addresses. The bridge answers requests for other guests from its neighbour table (proxy ARP).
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
		pre = append(pre, n.tooBigFrames()...)
	}

	// A guest may send only ARP and IP. The IP packets are checked later.
	guest := []string{"-p ARP -j arp", "-p IPv4 -j RETURN"}
	if len(n.vpc.CIDRs6) > 0 { // Guard6 checks IPv6 frames
		guest = append(guest, "-p IPv6 -j RETURN")
		if n.usesOverlay() {
			// IPv6 for a guest must be accepted before the rule below drops everything but IPv4 from tunnels.
			pre = append(pre, fmt.Sprintf("-p IPv6 -d ! %s -i vx-+ -j ACCEPT", mac))
		}
	}
	guest = append(guest, "-j DROP") // VLAN tags, 802.2, STP, LLDP and the rest

	if n.usesOverlay() {
		// The sending host has already routed the packet, so a frame from a tunnel must be addressed to a guest and not
		// to the router.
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
			// Drop ARP requests before they reach the namespace (INPUT) or another guest (FORWARD).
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
