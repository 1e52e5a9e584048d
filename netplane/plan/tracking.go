package plan

import (
	"fmt"
	"slices"
)

// This file has the firewall rules that make security groups stateful. The kernel's connection tracker (conntrack)
// keeps an entry for each connection. The rules set and test labels on that entry, which record the interfaces that
// have admitted the connection (see State).

// Chains of the filter table.
const (
	chainComplete      = "complete"       // for connections that both ends have admitted; only routers still need a check
	chainTracked       = "tracked"        // for connections that one end may not have admitted
	chainInvalid       = "invalid"        // for packets that conntrack cannot assign to a connection
	chainResets        = "resets"         // see resets.go
	chainSenderState   = "sender-state"   // passes a packet if its sender has admitted the connection
	chainReceiverState = "receiver-state" // accepts a packet if its receiver has admitted the connection
)

// Chains of the security table, which set the labels. That table sees only the packets that the filter table has
// accepted.
const (
	chainSent          = "sent"
	chainReceived      = "received"
	chainOwnerSent     = "owner-sent"
	chainOwnerReceived = "owner-received"
)

// Common iptables matches, as iptables-save prints them. The original direction is that of a connection's first packet.
// A midstream segment is any TCP segment but the opening SYN.
const (
	isEstablished = "-m conntrack --ctstate ESTABLISHED"
	isOriginal    = isEstablished + " --ctdir ORIGINAL"
	isReply       = isEstablished + " --ctdir REPLY"
	isTracked     = "-m conntrack --ctstate RELATED,ESTABLISHED"
	isReset       = "-p tcp -m tcp --tcp-flags RST RST"
	isMidstream   = "-p tcp -m tcp ! --tcp-flags FIN,SYN,RST,ACK SYN"
	fromTunnel    = "-m physdev --physdev-in vx-+"
	toTunnel      = "-m physdev --physdev-out vx-+ --physdev-is-bridged"
)

// EndedSet returns the name of the ipset of TCP connections that were ended because a security group forbids them. A
// member consists of the server's address and the client's port and address. Without the set, the server's next segment
// would count as a new connection, which its egress rules may allow.
func EndedSet(f Family) string { return f.set("ended") }

// trackedRules returns the rules of FORWARD that handle packets by their conntrack state. Most packets are accepted by
// the rule for connections without labelPartial.
func (n *namespaceBuilder) trackedRules() []string {
	var out []string
	if n.vpc.hasMiddleboxes() {
		out = append(out, isReset+" "+isReply+" -j "+chainResets)
	}

	target := "ACCEPT"
	if len(n.routers()) > 0 {
		target = chainComplete
	}

	return append(out,
		isTracked+" "+lacksLabel(labelPartial)+" -j "+target,
		isTracked+" -j "+chainTracked,
		// Keep a server from continuing a connection that was ended (see EndedSet).
		"-p tcp -m tcp --tcp-flags SYN,RST NONE -m conntrack --ctstate INVALID,NEW -m set --match-set "+EndedSet(n.family)+" "+replyKey+" -j DROP",
		"-m conntrack --ctstate INVALID -j "+chainInvalid)
}

// trackingChains returns the chains that trackedRules and the egress and ingress chains call.
func (n *namespaceBuilder) trackingChains() []Chain {
	out := []Chain{
		{Name: chainTracked, Rules: []string{
			// RELATED packets are ICMP errors about a tracked connection.
			"-m conntrack --ctstate RELATED -j ACCEPT",
			"-i gw -j " + chainReceiverState, // accept replies from outside before the gateway's checks for new connections
		}},
		{Name: chainInvalid, Rules: n.invalidRules()},
		{Name: chainSenderState, Rules: []string{
			isOriginal + " " + hasLabel(labelSource) + " -g " + chainIngress,
			isReply + " " + hasLabel(labelDestination) + " -g " + chainIngress,
			isReset + " " + isReply + " " + hasLabel(labelDestinationMidstream) + " -g " + chainIngress,
		}},
		{Name: chainReceiverState, Rules: []string{
			isOriginal + " " + hasLabel(labelDestination) + " -j ACCEPT",
			isReply + " " + hasLabel(labelSource) + " -j ACCEPT",
			isReset + " " + isReply + " " + hasLabel(labelSourceMidstream) + " -j ACCEPT",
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

// invalidRules handle packets that conntrack calls invalid. TCP segments and echo replies go on to the security groups,
// because all packets look invalid to a router that sees only one direction of a connection. Invalid packets must not
// cross the gateway ("gw"), because NAT cannot translate them.
func (n *namespaceBuilder) invalidRules() []string {
	echoReply := Rule{ICMPType: [...]int{IPv4: 0, IPv6: 129}[n.family], ICMPCode: -1}

	return []string{
		"-i gw -j DROP",
		"-o gw -j DROP",
		"-p tcp -j RETURN",
		echoReply.icmp(n.family) + "-j RETURN",
		"-j DROP",
	}
}

// completeRules accept a packet unless it comes from or goes to a router, which is a guest that forwards packets for
// others.
func (n *namespaceBuilder) completeRules() []string {
	out := []string{lacksLabel(labelSource) + " -j ACCEPT"} // an entry from an earlier release of Mica has no labels
	for _, r := range n.routers() {
		for _, match := range append(n.toInterface(r), n.fromInterface(r)) {
			out = append(out, match+" -j RETURN")
		}
	}
	return append(out, "-j ACCEPT")
}

// securityTable returns the iptables table that records which interfaces have admitted a connection. Only packets in
// the original direction set labels. Otherwise a server's reply would reopen a connection whose rule was removed.
func (n *namespaceBuilder) securityTable() Table {
	const admitted = "admitted"

	forward := []string{
		"-m conntrack --ctstate NEW -g " + admitted,
		hasLabel(labelPartial) + " " + isOriginal + " -g " + admitted,
	}
	if len(n.routers()) > 0 { // a route change may have moved an established connection to a router
		forward = append(forward, hasLabel(labelSource)+" "+isOriginal+" -g "+admitted)
	}

	// A midstream segment sets only a label that lets a reset return. It must not open the connection.
	ownerSent := []string{
		isMidstream + " -m conntrack --ctstate NEW " + setLabel(labelPartial),
		isMidstream + " " + setLabel(labelSourceMidstream) + " -j RETURN",
		setLabel(labelSource),
	}
	ownerReceived := []string{
		isMidstream + " " + setLabel(labelDestinationMidstream) + " -j RETURN",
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
		{Name: chainOwnerSent, Rules: ownerSent},
		{Name: chainOwnerReceived, Rules: ownerReceived},
	}, n.routerLabelChains()...)}
}

// sentRules set the label for a packet's sender, which can be a local router, a router on another host, or the
// interface that has the source address.
func (n *namespaceBuilder) sentRules() (out []string) {
	for _, r := range n.routers() {
		out = append(out, n.fromInterface(r)+" -g "+fromChain(r))
	}
	if n.usesOverlay() && n.vpc.hasMiddleboxes() {
		out = append(out, n.markPartialRule(fromTunnel, "src"))
	}
	return append(out, "-g "+chainOwnerSent)
}

// receivedRules set the label for a packet's receiver, which can be a local router, a NAT gateway, a router on another
// host, or the interface that has the destination address.
func (n *namespaceBuilder) receivedRules() (out []string) {
	for _, i := range n.unchecked() {
		for _, match := range n.toInterface(i) {
			if i.NAT {
				out = append(out, n.markPartialRule(match, "dst"))
			} else {
				out = append(out, match+" -g "+toChain(i))
			}
		}
	}
	if n.usesOverlay() {
		out = append(out, n.markPartialRule(n.viaRealm(realmElsewhere), "dst"), n.markPartialRule(toTunnel, "dst"))
	}
	return append(out, "-g "+chainOwnerReceived)
}

// markPartialRule returns a rule that sets labelPartial. It is for packets whose source or destination (side) is a
// local address, but which a router or NAT gateway sends or receives in place of that address's interface.
func (n *namespaceBuilder) markPartialRule(match, side string) string {
	return fmt.Sprintf("%s -m set --match-set %s %s %s -j RETURN", match, n.family.set(setLocal), side, setLabel(labelPartial))
}

// routerLabelChains returns the chains that set a router's sent and received labels. For packets with its own
// addresses, a router gets the labels of an ordinary interface.
func (n *namespaceBuilder) routerLabelChains() (out []Chain) {
	for _, r := range n.routers() {
		labels := labelsOf(r)
		out = append(out,
			Chain{Name: fromChain(r), Rules: append(ownAddressRules(r, "-s", "-g "+chainOwnerSent), setLabel(labels.sent)+" "+setLabel(labelPartial))},
			Chain{Name: toChain(r), Rules: append(ownAddressRules(r, "-d", "-g "+chainOwnerReceived), setLabel(labels.received)+" "+setLabel(labelPartial))})
	}
	return out
}
