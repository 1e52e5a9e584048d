package plan

import (
	"fmt"
	"slices"
)

const (
	// ethernetMTU is the MTU of a guest that ignores the one in its DHCP lease, as Windows does.
	ethernetMTU = 1500
	// JumboMTU is the largest MTU that EC2 allows within a VPC.
	JumboMTU = 9001
	// TunnelOverhead is the number of bytes that VXLAN adds to a guest's packet.
	TunnelOverhead = 50
)

// allowsJumboFrames reports whether guests may use packets above 1500 bytes. That requires a network between the hosts
// that carries such packets. An operator who sets an MTU below 1500 turns them off, whatever the network carries.
func (h Host) allowsJumboFrames() bool { return h.CarriedMTU > ethernetMTU && h.MTU >= ethernetMTU }

// subnetMTU returns the MTU of a subnet's bridge and of the devices attached to it. A bridge silently drops a frame
// that is too large, so it must carry the largest frame that a guest may send. If a tunnel packet is too large for the
// network between the hosts, the host fragments it.
func (h Host) subnetMTU() int {
	if h.allowsJumboFrames() {
		return max(h.MTU, JumboMTU)
	}
	return max(h.MTU, ethernetMTU)
}

// pathMTU returns the size of the largest packet that reaches any interface of a VPC, or of a peered VPC, without
// fragmentation.
func (h Host) pathMTU() int {
	if h.allowsJumboFrames() {
		return max(h.MTU, min(h.CarriedMTU, JumboMTU))
	}
	return h.MTU
}

// packetTooBigRules returns the ebtables rules that let a tunnel device's ICMP errors reach the VPC's router. If a
// packet is too large and must not be fragmented, the device sends an error to the packet's source MAC. For a routed
// packet, that is the router's MAC, to which a tunnel may not normally send. This exception is safe, because iptables
// forwards only errors about known connections.
func (n *namespaceBuilder) packetTooBigRules() []string {
	const rule = "-p %s -d %s -i vx-+ %s -j ACCEPT"

	out := []string{fmt.Sprintf(rule, "IPv4", n.routerMAC(), "--ip-proto icmp --ip-icmp-type fragmentation-needed")}
	if len(n.vpc.CIDRs6) > 0 {
		out = append(out, fmt.Sprintf(rule, "IPv6", n.routerMAC(), "--ip6-proto ipv6-icmp --ip6-icmp-type packet-too-big"))
	}
	return out
}

// packetTooBigICMP has the type and code of each IP family's "packet too big" ICMP error.
var packetTooBigICMP = [...]Rule{IPv4: {ICMPType: 3, ICMPCode: 4}, IPv6: {ICMPType: 2, ICMPCode: -1}}

// headerSizes has the combined size of the IP and TCP headers, without options, for each IP family.
var headerSizes = [...]int{IPv4: 40, IPv6: 60}

// clampMSS adds rules that lower the maximum segment size (MSS) in TCP's SYN packets, so that segments fit the path
// whatever MTU the guest uses. Otherwise each connection would depend on ICMP errors, which many sites drop. The rules
// never raise the MSS.
func (n *namespaceBuilder) clampMSS() {
	clamp := func(match string, mtu int) string {
		return fmt.Sprintf("%s-p tcp -m tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss %d", match, mtu-headerSizes[n.family])
	}

	var rules []string
	if n.host.pathMTU() < JumboMTU {
		rules = append(rules, clamp("", n.host.pathMTU()))
	}
	if n.host.MTU < n.host.pathMTU() && (n.vpc.InternetGateway || n.vpc.gateway6.enabled()) {
		rules = append(rules, clamp("-o gw ", n.host.MTU))
	}
	if len(rules) == 0 {
		return
	}

	at := slices.IndexFunc(n.out.Tables, func(t Table) bool { return t.Name == "mangle" && t.Family == n.family })
	if at < 0 {
		at, n.out.Tables = len(n.out.Tables), append(n.out.Tables, Table{Name: "mangle", Family: n.family})
	}
	n.out.Tables[at].Chains = append(n.out.Tables[at].Chains, Chain{Name: "FORWARD", Policy: "ACCEPT", Rules: rules})
}
