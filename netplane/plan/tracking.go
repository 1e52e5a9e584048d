package plan

import (
	"fmt"
	"slices"
)

// This file has the firewall rules that make security groups stateful. The kernel's connection tracker (conntrack)
// keeps an entry for each connection. The rules set and test flag bits on that entry, called labels, which record the
// interfaces that have admitted the connection. labelSource and labelDestination stand for the two ends. labelPartial
// means that an end may not have admitted it. Each router (a guest that forwards packets for others) has labels too.

// Chains of the filter table.
const (
	chainComplete      = "complete"       // for connections that both ends have admitted; only routers still need a check
	chainPartial       = "tracked"        // for connections that one end may not have admitted
	chainInvalid       = "invalid"        // for packets that conntrack cannot assign to a connection
	chainResets        = "resets"         // records TCP resets, so that they can return through a router
	chainSenderState   = "sender-state"   // skips the sender's egress rules if the sender has admitted the connection
	chainReceiverState = "receiver-state" // accepts a packet if its receiver has admitted the connection
)

// Chains of the security table, which set the labels. That table sees only the packets that the filter table has
// accepted.
const (
	chainSent                = "sent"           // chooses the label for the packet's sender
	chainReceived            = "received"       // chooses the label for the packet's receiver
	chainSourceSent          = "owner-sent"     // the sender is the interface that has the source address
	chainDestinationReceived = "owner-received" // the receiver is the interface that has the destination address
)

// Common iptables matches, as iptables-save prints them.
const (
	matchEstablished = "-m conntrack --ctstate ESTABLISHED"                 // a packet of a connection that has had a reply
	matchOriginal    = matchEstablished + " --ctdir ORIGINAL"               // such a packet in the direction of the first packet
	matchReply       = matchEstablished + " --ctdir REPLY"                  // such a packet in the opposite direction
	matchTracked     = "-m conntrack --ctstate RELATED,ESTABLISHED"         // like matchEstablished, or an ICMP error about a connection
	matchReset       = "-p tcp -m tcp --tcp-flags RST RST"                  // a TCP reset
	matchMidstream   = "-p tcp -m tcp ! --tcp-flags FIN,SYN,RST,ACK SYN"    // any TCP segment but the opening SYN
	matchFromTunnel  = "-m physdev --physdev-in vx-+"                       // a packet from another host
	matchToTunnel    = "-m physdev --physdev-out vx-+ --physdev-is-bridged" // a packet that is bridged to another host
)

// EndedSet returns the name of the ipset (a kernel set that rules can match) of TCP connections that were ended because
// a security group forbids them. A member consists of the server's address and the client's port and address. Without
// the set, the server's next segment would count as a new connection, which its egress rules may allow.
func EndedSet(f Family) string { return f.setName("ended") }

// trackedRules returns the rules of the FORWARD chain that handle packets by their conntrack state. Most packets belong
// to a connection that both ends have admitted (no labelPartial), and take a shortcut.
func (n *namespaceBuilder) trackedRules() []string {
	var out []string
	if n.vpc.hasMiddleboxes() {
		out = append(out, matchReset+" "+matchReply+" -j "+chainResets)
	}

	target := "ACCEPT"
	if len(n.routers()) > 0 {
		target = chainComplete
	}

	return append(out,
		matchTracked+" "+matchNoLabel(labelPartial)+" -j "+target,
		matchTracked+" -j "+chainPartial,
		// Keep a server from continuing a connection that was ended (see EndedSet).
		"-p tcp -m tcp --tcp-flags SYN,RST NONE -m conntrack --ctstate INVALID,NEW -m set --match-set "+EndedSet(n.family)+" "+replyKey+" -j DROP",
		"-m conntrack --ctstate INVALID -j "+chainInvalid)
}

// trackingChains returns the chains that trackedRules and the security group checks jump to.
func (n *namespaceBuilder) trackingChains() []Chain {
	out := []Chain{
		{Name: chainPartial, Rules: []string{
			// RELATED packets are ICMP errors about a tracked connection.
			"-m conntrack --ctstate RELATED -j ACCEPT",
			// Accept replies from the internet gateway (gw) before its checks for new connections.
			"-i gw -j " + chainReceiverState,
		}},
		{Name: chainInvalid, Rules: n.invalidRules()},
		{Name: chainSenderState, Rules: []string{
			matchOriginal + " " + matchLabel(labelSource) + " -g " + chainIngress,
			matchReply + " " + matchLabel(labelDestination) + " -g " + chainIngress,
			matchReset + " " + matchReply + " " + matchLabel(labelDestinationMidstream) + " -g " + chainIngress,
		}},
		{Name: chainReceiverState, Rules: []string{
			matchOriginal + " " + matchLabel(labelDestination) + " -j ACCEPT",
			matchReply + " " + matchLabel(labelSource) + " -j ACCEPT",
			matchReset + " " + matchReply + " " + matchLabel(labelSourceMidstream) + " -j ACCEPT",
		}},
	}

	if len(n.routers()) > 0 {
		out = append(out, Chain{Name: chainComplete, Rules: n.completeRules()})
	}
	if n.vpc.hasMiddleboxes() {
		out = append(out, Chain{Name: chainResets, Rules: n.resetRules()})
	}
	return out
}

// invalidRules handle packets that conntrack calls invalid. It does so wrongly if only one direction of a connection
// passes through a router on this host, so TCP segments and echo replies go on to the security groups. At the internet
// gateway ("gw"), even these are dropped, because NAT cannot translate a packet without a tracked connection.
func (n *namespaceBuilder) invalidRules() []string {
	echoReply := Rule{ICMPType: [...]int{IPv4: 0, IPv6: 129}[n.family], ICMPCode: -1}

	return []string{
		"-i gw -j DROP",
		"-o gw -j DROP",
		"-p tcp -j RETURN",
		echoReply.icmpMatch(n.family) + "-j RETURN",
		"-j DROP",
	}
}

// completeRules handle connections that both ends have admitted. They accept a packet at once, unless it comes from or
// goes to a router, which must admit the connection too.
func (n *namespaceBuilder) completeRules() []string {
	out := []string{matchNoLabel(labelSource) + " -j ACCEPT"} // an entry from an earlier release of Mica has no labels
	for _, r := range n.routers() {
		for _, match := range append(n.matchesToInterface(r), n.matchFromInterface(r)) {
			out = append(out, match+" -j RETURN")
		}
	}
	return append(out, "-j ACCEPT")
}

// securityTable returns the iptables table that records which interfaces have admitted a connection. Only packets in
// the direction of the first packet set labels. If replies did too, a server could reopen a connection whose rule was
// removed.
func (n *namespaceBuilder) securityTable() Table {
	const admitted = "admitted"

	forward := []string{
		"-m conntrack --ctstate NEW -g " + admitted,
		matchLabel(labelPartial) + " " + matchOriginal + " -g " + admitted,
	}
	if len(n.routers()) > 0 { // a route change may have moved an established connection to a router
		forward = append(forward, matchLabel(labelSource)+" "+matchOriginal+" -g "+admitted)
	}

	// A segment from the middle of a TCP connection sets only a label that lets a reset return. It must not open the
	// connection.
	ownerSent := []string{
		matchMidstream + " -m conntrack --ctstate NEW " + setLabel(labelPartial),
		matchMidstream + " " + setLabel(labelSourceMidstream) + " -j RETURN",
		setLabel(labelSource),
	}
	ownerReceived := []string{
		matchMidstream + " " + setLabel(labelDestinationMidstream) + " -j RETURN",
		setLabel(labelDestination),
	}
	if n.vpc.hasMiddleboxes() && n.family == IPv4 {
		ownerSent = slices.Insert(ownerSent, 0, "-m physdev --physdev-is-bridged "+setLabel(labelBridged))
	}

	return Table{Name: "security", Family: n.family, Chains: append([]Chain{
		{Name: "FORWARD", Policy: "ACCEPT", Rules: forward},
		{Name: admitted, Rules: []string{"-j " + chainSent, "-j " + chainReceived}},
		{Name: chainSent, Rules: n.sentRules()},
		{Name: chainReceived, Rules: n.receivedRules()},
		{Name: chainSourceSent, Rules: ownerSent},
		{Name: chainDestinationReceived, Rules: ownerReceived},
	}, n.routerLabelChains()...)}
}

// sentRules set the label for a packet's sender, which can be a local router, a router on another host, or the
// interface that has the source address.
func (n *namespaceBuilder) sentRules() (out []string) {
	for _, r := range n.routers() {
		out = append(out, n.matchFromInterface(r)+" -g "+fromChain(r))
	}
	if n.usesOverlay() && n.vpc.hasMiddleboxes() {
		out = append(out, n.markPartialRule(matchFromTunnel, "src"))
	}
	return append(out, "-g "+chainSourceSent)
}

// receivedRules set the label for a packet's receiver, which can be a local router, a NAT gateway, a router on another
// host, or the interface that has the destination address.
func (n *namespaceBuilder) receivedRules() (out []string) {
	for _, i := range n.unchecked() {
		for _, match := range n.matchesToInterface(i) {
			if i.NAT {
				out = append(out, n.markPartialRule(match, "dst"))
			} else {
				out = append(out, match+" -g "+toChain(i))
			}
		}
	}
	if n.usesOverlay() {
		out = append(out, n.markPartialRule(n.matchRealm(realmOtherHost), "dst"), n.markPartialRule(matchToTunnel, "dst"))
	}
	return append(out, "-g "+chainDestinationReceived)
}

// markPartialRule returns a rule that sets labelPartial on packets that satisfy match and whose source or destination
// (side is "src" or "dst") is an address on this host. It is used where a router or NAT gateway handles the packet, so
// that the interface with that address has not seen it.
func (n *namespaceBuilder) markPartialRule(match, side string) string {
	return fmt.Sprintf("%s -m set --match-set %s %s %s -j RETURN", match, n.family.setName(setLocal), side, setLabel(labelPartial))
}

// routerLabelChains returns the chains that set a router's sent and received labels. For packets with its own
// addresses, a router gets the labels of an ordinary interface.
func (n *namespaceBuilder) routerLabelChains() (out []Chain) {
	for _, r := range n.routers() {
		labels := labelsOf(r)
		out = append(out,
			Chain{Name: fromChain(r), Rules: append(ownAddressRules(r, "-s", "-g "+chainSourceSent), setLabel(labels.sent)+" "+setLabel(labelPartial))},
			Chain{Name: toChain(r), Rules: append(ownAddressRules(r, "-d", "-g "+chainDestinationReceived), setLabel(labels.received)+" "+setLabel(labelPartial))})
	}
	return out
}
