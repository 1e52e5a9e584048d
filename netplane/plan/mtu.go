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
	// TunnelOverhead is what VXLAN adds to a guest's packet.
	TunnelOverhead = 50
)

// jumbo reports whether the network between the hosts carries more than Ethernet's MTU. An operator who has set a lower
// MTU knows better than the host's card.
func (h Host) jumbo() bool { return h.CarriedMTU > ethernetMTU && h.MTU >= ethernetMTU }

// subnetMTU is the MTU of a subnet's bridge and of everything in it. A bridge drops a frame that is too large without telling
// the sender, so it must carry what any guest may send. The host fragments a tunnelled packet that the underlay cannot carry.
func (h Host) subnetMTU() int {
	if h.jumbo() {
		return max(h.MTU, JumboMTU)
	}
	return max(h.MTU, ethernetMTU)
}

// pathMTU is the size of the largest packet that reaches any interface of a VPC or its peers in one piece.
func (h Host) pathMTU() int {
	if h.jumbo() {
		return max(h.MTU, min(h.CarriedMTU, JumboMTU))
	}
	return h.MTU
}

// tooBigFrames (ebtables) let a tunnel's own ICMP errors reach the router. A tunnel answers a packet that it must not fragment
// to the MAC that sent it, which is the router's for a routed packet. FORWARD passes only errors about tracked connections.
func (n *nsBuilder) tooBigFrames() []string {
	const rule = "-p %s -d %s -i vx-+ %s -j ACCEPT"

	out := []string{fmt.Sprintf(rule, "IPv4", n.routerMAC(), "--ip-proto icmp --ip-icmp-type fragmentation-needed")}
	if len(n.vpc.CIDRs6) > 0 {
		out = append(out, fmt.Sprintf(rule, "IPv6", n.routerMAC(), "--ip6-proto ipv6-icmp --ip6-icmp-type packet-too-big"))
	}
	return out
}

// tooBig are the ICMP errors of path MTU discovery.
var tooBig = [...]Rule{IPv4: {ICMPType: 3, ICMPCode: 4}, IPv6: {ICMPType: 2, ICMPCode: -1}}

// headerSizes are those of IP and TCP without options.
var headerSizes = [...]int{IPv4: 40, IPv6: 60}

// clampMSS keeps a guest's TCP segments within the MTU of their path, whatever MTU the guest has chosen. Otherwise each
// connection would depend on ICMP errors, which many sites drop. The target only ever lowers the MSS.
func (n *nsBuilder) clampMSS() {
	clamp := func(match string, mtu int) string {
		return fmt.Sprintf("%s-p tcp -m tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss %d", match, mtu-headerSizes[n.family])
	}

	var rules []string
	if n.host.pathMTU() < JumboMTU {
		rules = append(rules, clamp("", n.host.pathMTU()))
	}
	if n.host.MTU < n.host.pathMTU() && (n.vpc.InternetGateway || n.vpc.gateway6.open()) {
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
