package plan

import (
	"fmt"
	"net/netip"
	"slices"
)

// bgpPort is the TCP port of BGP.
const bgpPort = 179

// boxFirewall collects the iptables rules of a router box. Security groups and network ACLs are not among them, because
// the VPCs' namespaces check those.
type boxFirewall struct {
	input, output []string
	// blocked and admitted are rules of FORWARD. A packet must pass the checks of both its ports, so all rules that
	// drop come before all rules that accept.
	blocked, admitted []string
	sources           []Chain // one for each tunnel
	marks, clamps     []string
}

// addLeg lets a leg send from any address, because its VPC has checked the packet. blocks are that VPC's.
func (f *boxFirewall) addLeg(link string, leg Leg, blocks []netip.Prefix) {
	// Another VPC may have the same addresses, and could then pose as a member of this VPC's security groups.
	for _, block := range blocks {
		f.blocked = append(f.blocked, fmt.Sprintf("%s-o %s -j DROP", matchSource(block), link))
	}

	// The box does not own the leg's address, so it would send such a packet straight back.
	if !linkLocal.Contains(leg.PrivateIP) {
		f.blocked = append(f.blocked, fmt.Sprintf("-d %s -i %s -j DROP", hostPrefix(leg.PrivateIP), link))
	}
	f.admitted = append(f.admitted, fmt.Sprintf("-i %s -j ACCEPT", link))
}

// addTunnel adds the rules for a tunnel's device. cloudBlocks are the sources that the tunnel must never use.
func (f *boxFirewall) addTunnel(link string, t VPNTunnel, cloudBlocks []netip.Prefix) {
	// The other end can ping the tunnel's inside address, which many devices do to monitor a tunnel.
	own, peer := InsideAddresses(t.Inside)
	fromPeer := fmt.Sprintf("-s %s -d %s -i %s", hostPrefix(peer), hostPrefix(own), link)
	f.input = append(f.input, fromPeer+" -p icmp -j ACCEPT")
	if t.BGP {
		for _, port := range []string{"--dport", "--sport"} {
			f.input = append(f.input, fmt.Sprintf("%s -p tcp -m tcp %s %d -j ACCEPT", fromPeer, port, bgpPort))
		}
		f.output = append(f.output, fmt.Sprintf("-d %s -o %s -p tcp -j ACCEPT", hostPrefix(peer), link))
	}

	f.blocked = append(f.blocked, fmt.Sprintf("-i %s -o %[1]s -j DROP", link))
	f.limitTo(t.CloudBlock, "! -d %s -i "+link, "! -s %s -o "+link)
	f.limitTo(t.SiteBlock, "! -s %s -i "+link, "! -d %s -o "+link)

	sources := Chain{Name: "from-" + link}
	for _, block := range cloudBlocks {
		sources.Rules = append(sources.Rules, matchSource(block)+"-j DROP")
	}
	for _, block := range t.Sources {
		if block.Addr().Is4() {
			sources.Rules = append(sources.Rules, matchSource(block)+"-j ACCEPT")
		}
	}
	f.sources = append(f.sources, sources)
	f.admitted = append(f.admitted, fmt.Sprintf("-i %s -j %s", link, sources.Name))

	// The tunnel's headers take bytes from each packet. Lowering the segment size that a SYN announces makes TCP work
	// without ICMP errors, which many sites drop.
	for _, direction := range []string{"-i", "-o"} {
		f.clamps = append(f.clamps, fmt.Sprintf("%s %s -p tcp -m tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss %d",
			direction, link, t.mtu()-headerSizes[IPv4]))
	}
}

// limitTo drops the packets that are outside a block. Each match has a %s for the block.
func (f *boxFirewall) limitTo(block netip.Prefix, matches ...string) {
	if block.Bits() == 0 {
		return
	}
	for _, match := range matches {
		f.blocked = append(f.blocked, fmt.Sprintf(match, block.Masked())+" -j DROP")
	}
}

// matchSource returns the iptables match for a source block. iptables-save omits a match that everything satisfies.
func matchSource(block netip.Prefix) string {
	if block.Bits() == 0 {
		return ""
	}
	return fmt.Sprintf("-s %s ", block.Masked())
}

// markPackets gives the packets that arrive on a device a firewall mark.
func (f *boxFirewall) markPackets(link string, mark int) {
	f.marks = append(f.marks, fmt.Sprintf("-i %s -j MARK --set-xmark %#x/0xffffffff", link, mark))
}

func (f *boxFirewall) tables() []Table {
	// No packet may reach a VPC's metadata service, or another tunnel's inside address.
	linkLocalRules := []string{fmt.Sprintf("-s %s -j DROP", linkLocal), fmt.Sprintf("-d %s -j DROP", linkLocal)}

	return []Table{
		{Name: "filter", Chains: append([]Chain{
			{Name: "INPUT", Policy: "DROP", Rules: f.input},
			{Name: "FORWARD", Policy: "DROP", Rules: slices.Concat(linkLocalRules, f.blocked, f.admitted)},
			{Name: "OUTPUT", Policy: "DROP", Rules: append([]string{"-p icmp -j ACCEPT"}, f.output...)},
		}, f.sources...)},
		{Name: "mangle", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT", Rules: f.marks},
			{Name: "FORWARD", Policy: "ACCEPT", Rules: f.clamps},
		}},
	}
}
