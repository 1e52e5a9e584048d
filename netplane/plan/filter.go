package plan

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
)

// Chain names in a namespace. Chains of groups are <group id>-in and -out.
const (
	chainBridged   = "bridged"   // destination check of bridged packets
	chainTransit   = "transit"   // egress of interfaces without SourceDestCheck
	chainEgress    = "egress"    // dispatch by source
	chainIngress   = "ingress"   // dispatch by destination; always decides
	chainDelivered = "delivered" // ingress of interfaces without SourceDestCheck
	chainServices  = "services"  // what guests may ask of the namespace itself
	chainGuest     = "guest"     // source check
	chainPorts     = "ports"     // MAC check, where the bridge has none
	chainInbound   = "inbound"   // public to private
	chainOutbound  = "outbound"  // private to public
)

// untranslatedFromGateway drops what the outside sends to a private address.
const untranslatedFromGateway = "-i gw -m conntrack ! --ctstate SNAT,DNAT -j DROP"

// filterTable decides on connections. A packet crosses FORWARD once on its way from one interface to the next, whether
// it is bridged or routed.
func (n *nsBuilder) filterTable() Table {
	var forward []string
	if n.family == IPv4 { // Guard6 checks the destination of bridged IPv6 packets
		forward = append(forward, fmt.Sprintf("-m physdev --physdev-out %s+ --physdev-is-bridged -j %s", n.tapPattern(), chainBridged))
	}
	acls := n.aclChains()
	if len(acls) > 0 {
		forward = append(forward, "-j "+chainACL)
	}
	if len(n.vpc.Peerings) > 0 {
		forward = append(forward, "-i px-+ -j "+chainPeered)
		if n.tunnelled() {
			forward = append(forward, "-i px-+ -m conntrack --ctstate UNTRACKED -j ACCEPT") // the destination's host decides
		}
	}
	if n.vpc.InternetGateway && (n.tunnelled() || n.vpc.hasDetours()) {
		// What left by the internet gateway is answered by it. An answer that a route table sends to a router or a NAT
		// gateway instead would otherwise be taken or lost, depending on whose host that is on.
		forward = append(forward, "! -i gw -m conntrack --ctstate SNAT --ctdir REPLY -j DROP")
	}
	forward = append(forward, n.trackedRules()...)
	forward = append(forward, n.neverForwarded()...)
	if n.tunnelled() {
		// The sender's host has checked egress, and the bridge delivers only what belongs to the port.
		forward = append(forward, fromTunnel+" -g "+chainIngress)
	}
	if len(n.vpc.Peerings) > 0 {
		forward = append(forward, "-i px-+ -g "+chainIngress)
	}
	if n.vpc.InternetGateway {
		// What is the VPC's stays in it, even where no subnet has the address.
		for _, c := range n.vpc.CIDRs {
			forward = append(forward, fmt.Sprintf("-d %s -o gw -j DROP", c.Masked()))
		}
		forward = append(forward,
			untranslatedFromGateway,
			"-i gw -g "+chainIngress,
			"-o gw -m set ! --match-set public src -j DROP")
	}
	if n.family == IPv6 {
		forward = append(forward, n.gatewayForward6()...)
	}
	forward = append(forward,
		"-j "+chainTransit,
		"-m set --match-set "+n.family.set(setLocal)+" src -g "+chainEgress)

	t := Table{Name: "filter", Family: n.family, Chains: []Chain{
		{Name: "INPUT", Policy: "DROP", Rules: []string{"-i lo -j ACCEPT", "-i br-+ -j " + chainServices}},
		{Name: "FORWARD", Policy: "DROP", Rules: forward},
	}}
	if n.family == IPv4 {
		t.Chains = append(t.Chains,
			Chain{Name: "OUTPUT", Policy: "ACCEPT"},
			Chain{Name: chainBridged, Rules: n.bridgedRules()},
			Chain{Name: chainServices, Rules: n.serviceRules()})
	} else {
		t.Chains = append(t.Chains,
			Chain{Name: "OUTPUT", Policy: "ACCEPT", Rules: outputRules6()},
			Chain{Name: chainServices, Rules: n.serviceRules6()})
	}
	t.Chains = append(t.Chains,
		Chain{Name: chainTransit, Rules: n.transitRules()},
		Chain{Name: chainEgress, Rules: append([]string{isEstablished + " -j " + chainSenderState}, n.dispatch("src", "-out")...)},
		Chain{Name: chainIngress, Rules: n.ingressRules()},
		Chain{Name: chainDelivered, Rules: n.deliveredRules()})
	t.Chains = slices.Concat(t.Chains, n.trackingChains(), n.uncheckedChains(), n.gatewayChains6(), acls)
	if len(n.vpc.Peerings) > 0 {
		t.Chains = append(t.Chains, Chain{Name: chainPeered, Rules: n.peeredRules()})
	}
	for _, g := range n.vpc.Groups {
		if g.VPC != "" && g.VPC != n.vpc.ID {
			continue // of it there are members alone
		}
		t.Chains = append(t.Chains,
			Chain{Name: g.ID + "-in", Rules: n.groupRules(g.ID, g.Ingress, true)},
			Chain{Name: g.ID + "-out", Rules: n.groupRules(g.ID, g.Egress, false)})
	}
	return t
}

// neverForwarded drops the addresses that are not routed.
func (n *nsBuilder) neverForwarded() (out []string) {
	if n.family == IPv6 { // conntrack does not track neighbour discovery and MLD
		out = append(out, "-m conntrack --ctstate UNTRACKED -j DROP")
	}
	for _, p := range unrouted[n.family] {
		out = append(out, fmt.Sprintf("-d %s -j DROP", p), fmt.Sprintf("-s %s -j DROP", p))
	}
	return append(out, n.ipv6OnlyRules()...)
}

// unrouted are each family's link-local, service and unspecified addresses.
var unrouted = [...][]netip.Prefix{IPv4: {linkLocal}, IPv6: {linkLocal6, Services6, host32(netip.IPv6Unspecified())}}

// viaRealm matches packets whose next hop has the realm. See Guard6.Hops.
func (n *nsBuilder) viaRealm(realm int) string {
	if n.family == IPv6 {
		return fmt.Sprintf("-m mark --mark %#x", realm)
	}

	// The kernel puts the realm of the route back to the source into the upper 16 bits.
	return fmt.Sprintf("-m realm --realm %#x/0xffff", realm)
}

func (n *nsBuilder) ingressRules() []string {
	var out []string
	if n.vpc.InternetGateway || n.vpc.gateway6.open() {
		out = append(out, "-o gw -j ACCEPT")
	}
	if len(n.vpc.Peerings) > 0 {
		out = append(out, "-o px-+ -j ACCEPT") // the other VPC decides
	}
	out = append(out, "-j "+chainDelivered)
	if n.tunnelled() {
		out = append(out, // the host of the destination, or of what leads there, decides
			n.viaRealm(realmElsewhere)+" -j ACCEPT",
			toTunnel+" -j ACCEPT",
			"-m set --match-set "+n.family.set(setRemote)+" dst -j ACCEPT")
	}
	out = append(out,
		"-m set ! --match-set "+n.family.set(setLocal)+" dst -j DROP",
		isEstablished+" -j "+chainReceiverState)
	if n.vpc.hasDetours() {
		out = append(out, isRemembered(n.resetsOfSources())+" -j ACCEPT")
	}
	return append(out, n.dispatch("dst", "-in")...)
}

// dispatch asks the chain of every group that the address is in. Nothing decided
// means no.
func (n *nsBuilder) dispatch(side, suffix string) []string {
	var out []string
	for _, g := range n.vpc.Groups {
		if g.VPC == "" || g.VPC == n.vpc.ID {
			out = append(out, "-m set --match-set "+n.family.set(g.ID)+" "+side+" -j "+g.ID+suffix)
		}
	}
	return append(out, "-j DROP")
}

// bridgedRules drop what a guest sends to a neighbour's MAC for another address: the
// group asked would be that of the address, the one who gets it that of the MAC.
func (n *nsBuilder) bridgedRules() []string {
	var out []string
	for _, i := range n.unchecked() {
		if i.NAT { // only what was routed to it, and its neighbours' replies
			out = append(out, fmt.Sprintf("! -d %s/32 -m physdev --physdev-out %s -m mac ! --mac-source %s -j DROP", i.PrivateIP, n.tap(i), n.routerMAC()))
		}
		out = append(out, fmt.Sprintf("-m physdev --physdev-out %s -j RETURN", n.tap(i)))
	}
	for _, s := range n.vpc.Subnets {
		out = append(out, fmt.Sprintf("-o %s -m set ! --match-set %s dst,dst -j DROP", BridgeName(s.ID), pairsSet(s.ID)))
	}
	return out
}

// serviceRules let guests ask for DHCP, DNS, metadata and the time. The sender is known by its
// address, so that the pair is checked here even without SourceDestCheck.
func (n *nsBuilder) serviceRules() []string {
	out := []string{"-s 0.0.0.0/32 -p udp -m udp --sport 68 --dport 67 -j ACCEPT"}
	for _, s := range n.vpc.Subnets {
		out = append(out, fmt.Sprintf("-i %s -m set ! --match-set %s src,src -j DROP", BridgeName(s.ID), pairsSet(s.ID)))
	}
	out = append(out,
		"-p tcp -m conntrack --ctstate ESTABLISHED --ctdir REPLY -j ACCEPT", // to the operator's mica ssh
		"-p udp -m udp --sport 68 --dport 67 -j ACCEPT",
		fmt.Sprintf("-d %s/32 -p tcp -m tcp --dport 80 -j ACCEPT", MetadataAddress),
		fmt.Sprintf("-d %s/32 -p tcp -m tcp --dport 443 -j ACCEPT", MetadataAddress), // the API
		fmt.Sprintf("-d %s/32 -p udp -m udp --dport 123 -j ACCEPT", TimeAddress))
	if n.vpc.DNS {
		for _, a := range []netip.Addr{DNSAddress, DNSOf(n.vpc)} {
			out = append(out,
				fmt.Sprintf("-d %s/32 -p udp -m udp --dport 53 -j ACCEPT", a),
				fmt.Sprintf("-d %s/32 -p tcp -m tcp --dport 53 -j ACCEPT", a))
		}
	}
	return out
}

// rawTable drops forged packets before connection tracking sees them.
func (n *nsBuilder) rawTable() Table {
	pre := []string{fmt.Sprintf("-m physdev --physdev-in %s+ -j %s", n.tapPattern(), chainGuest)}
	if n.host.Unlocked {
		pre = append([]string{fmt.Sprintf("-m physdev --physdev-in %s+ -j %s", n.tapPattern(), chainPorts)}, pre...)
	}
	pre = append(pre, n.borderRules()...)
	if n.vpc.InternetGateway {
		// From outside nobody may pretend to be a member of a group.
		for _, c := range n.vpc.CIDRs {
			pre = append(pre, fmt.Sprintf("-s %s -i gw -j DROP", c.Masked()))
		}
		for _, p := range n.vpc.Peerings {
			for _, c := range p.CIDRs {
				pre = append(pre, fmt.Sprintf("-s %s -i gw -j DROP", c.Masked()))
			}
		}
		pre = append(pre, "-s 169.254.0.0/16 -i gw -j DROP")
	}
	guest := []string{
		"-s 0.0.0.0/32 -d 255.255.255.255/32 -p udp -m udp --sport 68 --dport 67 -j ACCEPT",
		"-p udp -m udp --sport 67 --dport 68 -j DROP", // answers of a DHCP server
	}
	for _, i := range n.unchecked() {
		guest = append(guest, fmt.Sprintf("-m physdev --physdev-in %s -j ACCEPT", n.tap(i)))
	}
	for _, s := range n.vpc.Subnets {
		guest = append(guest, fmt.Sprintf("-i %s -m set ! --match-set %s src,src -j DROP", BridgeName(s.ID), pairsSet(s.ID)))
	}
	t := Table{Name: "raw", Chains: []Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: pre},
		{Name: "OUTPUT", Policy: "ACCEPT"},
		{Name: chainGuest, Rules: guest},
	}}
	t.Chains = append(t.Chains, n.rawChains()...)
	return t
}

// borderRules (raw) check the addresses of packets from tunnels and peerings.
func (n *nsBuilder) borderRules() (pre []string) {
	local := n.family.set(setLocal)
	if n.tunnelled() {
		// Another host may not send as an interface of this host, unless a router there may be passing its packets on.
		if !n.vpc.hasDetours() {
			pre = append(pre, fromTunnel+" -m set --match-set "+local+" src -j DROP")
		}
		if len(n.routers()) > 0 { // a tunnel's error about a packet that a router has passed on is for a foreign address
			pre = append(pre, tooBig[n.family].icmp(n.family)+fromTunnel+" -j ACCEPT")
		}
		for _, s := range n.vpc.Subnets {
			// Only an interface that takes packets for others may get what is for nobody here.
			if n.joined(s) && !slices.ContainsFunc(n.unchecked(), func(i Interface) bool { return i.SubnetID == s.ID }) {
				pre = append(pre, fmt.Sprintf("-m physdev --physdev-in %s -m set ! --match-set %s dst -j DROP", TunnelName(s.ID), local))
			}
		}
	}
	if len(n.vpc.Peerings) > 0 {
		pre = append(pre, "-i px-+ -j "+chainPeerOnly)
	}
	return pre
}

// rawChains are the chains of raw that both families have.
func (n *nsBuilder) rawChains() (out []Chain) {
	if n.host.Unlocked {
		out = append(out, Chain{Name: chainPorts, Rules: n.portRules()})
	}
	if len(n.vpc.Peerings) > 0 {
		out = append(out, Chain{Name: chainPeerOnly, Rules: n.peerOnlyRules()})
	}
	return out
}

// portRules drop what bears another MAC than its port's.
func (n *nsBuilder) portRules() []string {
	var out []string
	interfaces := n.vpc.Interfaces
	if n.family == IPv6 { // interfaces outside the view can still send solicitations
		interfaces = n.out.VPC.Interfaces
	}
	for _, i := range interfaces {
		out = append(out, fmt.Sprintf("-m physdev --physdev-in %s -m mac ! --mac-source %s -j DROP", n.tap(i), i.MAC))
	}
	return out
}

// natTable is the internet gateway: one public address for one private one. A guest
// that asks for a neighbour's public address goes out and comes in again, so that
// the neighbour sees the public address, as on EC2.
func (n *nsBuilder) natTable() Table {
	t := Table{Name: "nat", Family: n.family, Chains: []Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: []string{"-i gw -j " + chainInbound}},
		{Name: "INPUT", Policy: "ACCEPT"},
		{Name: "OUTPUT", Policy: "ACCEPT"},
		{Name: "POSTROUTING", Policy: "ACCEPT", Rules: []string{"-o gw -j " + chainOutbound}},
	}}
	in, out := Chain{Name: chainInbound}, Chain{Name: chainOutbound}
	for _, i := range n.vpc.Interfaces {
		for _, a := range n.vpc.public(i) {
			in.Rules = append(in.Rules, fmt.Sprintf("-d %s -j DNAT --to-destination %s", host32(a.Public), a.IP))
			out.Rules = append(out.Rules, fmt.Sprintf("-s %s -j SNAT --to-source %s", host32(a.IP), a.Public))
		}
		shared, outside := n.vpc.sharedPrefixes(i)
		for _, p := range shared {
			out.Rules = append(out.Rules, fmt.Sprintf("-s %s -j SNAT --to-source %s", p, outside))
		}
	}
	t.Chains = append(t.Chains, in, out)
	return t
}

// tunnelled says that any subnet reaches other hosts. It does not depend on what is
// there, so that a launch on another host changes no rule.
func (n *nsBuilder) tunnelled() bool { return slices.ContainsFunc(n.vpc.Subnets, n.joined) }

// knownGroups are the interface's groups that the input describes.
func (n *nsBuilder) knownGroups(i Interface) []string {
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(i.Groups))), func(g string) bool {
		return !n.grouped[g]
	})
}

func (n *nsBuilder) tap(i Interface) string { return n.taps + tail(i.ID, 9) }

func (n *nsBuilder) tapPattern() string { return n.taps }

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
