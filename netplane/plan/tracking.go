package plan

import (
	"fmt"
	"slices"
)

// This file has the rules that read and write a connection's State.

// Chains of the filter table.
const (
	chainComplete      = "complete"       // connections that both ends have admitted: only routers must still be asked
	chainTracked       = "tracked"        // what passes for any tracked connection
	chainInvalid       = "invalid"        // packets that conntrack cannot place
	chainResets        = "resets"         // see resets.go
	chainSenderState   = "sender-state"   // has the owner of the source address admitted the connection?
	chainReceiverState = "receiver-state" // the same for the destination address
)

// Chains of the security table, which sees only the packets that the filter table has accepted.
const (
	chainSent          = "sent"
	chainReceived      = "received"
	chainOwnerSent     = "owner-sent"
	chainOwnerReceived = "owner-received"
)

// Matches, as iptables-save prints them.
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

// EndedSet names the set of the TCP connections that were ended because a security group forbids them. Its members have the
// server's address, and the client's port and address. Without it, the server's egress rules would let it send on.
func EndedSet(f Family) string { return f.set("ended") }

// trackedRules are the rules of FORWARD for packets that have a conntrack entry. Most packets need only one of them.
func (n *nsBuilder) trackedRules() []string {
	var out []string
	if n.vpc.hasDetours() {
		out = append(out, isReset+" "+isReply+" -j "+chainResets)
	}

	target := "ACCEPT"
	if len(n.routers()) > 0 {
		target = chainComplete
	}

	return append(out,
		isTracked+" "+lacksLabel(labelPartial)+" -j "+target,
		isTracked+" -j "+chainTracked,
		"-p tcp -m tcp --tcp-flags SYN,RST NONE -m conntrack --ctstate INVALID,NEW -m set --match-set "+EndedSet(n.family)+" "+replyKey+" -j DROP",
		"-m conntrack --ctstate INVALID -j "+chainInvalid)
}

// trackingChains returns the chains to which trackedRules and the checks of both ends lead.
func (n *nsBuilder) trackingChains() []Chain {
	out := []Chain{
		{Name: chainTracked, Rules: []string{
			"-m conntrack --ctstate RELATED -j ACCEPT",
			"-i gw -j " + chainReceiverState, // before the gateways' checks, which are for new connections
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
	if n.vpc.hasDetours() {
		out = append(out, Chain{Name: chainResets, Rules: n.resetRules()})
	}
	return out
}

// invalidRules leave TCP segments and echo replies to the security groups. A router that gets only one direction of a
// connection sees nothing but such packets. They cannot cross the gateway, which translates only tracked packets.
func (n *nsBuilder) invalidRules() []string {
	echoReply := Rule{ICMPType: [...]int{IPv4: 0, IPv6: 129}[n.family], ICMPCode: -1}

	return []string{
		"-i gw -j DROP",
		"-o gw -j DROP",
		"-p tcp -j RETURN",
		echoReply.icmp(n.family) + "-j RETURN",
		"-j DROP",
	}
}

// completeRules accept a packet unless it comes from a router or goes to one.
func (n *nsBuilder) completeRules() []string {
	out := []string{lacksLabel(labelSource) + " -j ACCEPT"} // an earlier release has tracked it
	for _, r := range n.routers() {
		for _, match := range append(n.toInterface(r), n.fromInterface(r)) {
			out = append(out, match+" -j RETURN")
		}
	}
	return append(out, "-j ACCEPT")
}

// securityTable records which interfaces have admitted a packet. Only packets in the direction of the first one count.
// Otherwise a server's reply would reopen a connection whose rule was removed.
func (n *nsBuilder) securityTable() Table {
	const admitted = "admitted"

	forward := []string{
		"-m conntrack --ctstate NEW -g " + admitted,
		hasLabel(labelPartial) + " " + isOriginal + " -g " + admitted,
	}
	if len(n.routers()) > 0 { // a route may have moved an ordinary connection to a router
		forward = append(forward, hasLabel(labelSource)+" "+isOriginal+" -g "+admitted)
	}

	ownerSent := []string{
		isMidstream + " -m conntrack --ctstate NEW " + setLabel(labelPartial),
		isMidstream + " " + setLabel(labelSourceMidstream) + " -j RETURN",
		setLabel(labelSource),
	}
	ownerReceived := []string{
		isMidstream + " " + setLabel(labelDestinationMidstream) + " -j RETURN",
		setLabel(labelDestination),
	}
	if n.vpc.hasDetours() && n.family == IPv4 {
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

// sentRules find out who has sent a packet: a router, the owner of the source address, or a router on another host.
func (n *nsBuilder) sentRules() (out []string) {
	for _, r := range n.routers() {
		out = append(out, n.fromInterface(r)+" -g "+fromChain(r))
	}
	if n.tunnelled() && n.vpc.hasDetours() {
		out = append(out, n.detourRule(fromTunnel, "src"))
	}
	return append(out, "-g "+chainOwnerSent)
}

// receivedRules do the same for the receiver.
func (n *nsBuilder) receivedRules() (out []string) {
	for _, i := range n.unchecked() {
		for _, match := range n.toInterface(i) {
			if i.NAT {
				out = append(out, n.detourRule(match, "dst"))
			} else {
				out = append(out, match+" -g "+toChain(i))
			}
		}
	}
	if n.tunnelled() {
		out = append(out, n.detourRule(n.viaRealm(realmElsewhere), "dst"), n.detourRule(toTunnel, "dst"))
	}
	return append(out, "-g "+chainOwnerReceived)
}

// detourRule is for a packet with a local address on one side, whose owner has not seen the packet.
func (n *nsBuilder) detourRule(match, side string) string {
	return fmt.Sprintf("%s -m set --match-set %s %s %s -j RETURN", match, n.family.set(setLocal), side, setLabel(labelPartial))
}

// routerLabelChains label what each router sends and receives. For its own addresses, a router is an ordinary interface.
func (n *nsBuilder) routerLabelChains() (out []Chain) {
	for _, r := range n.routers() {
		labels := labelsOf(r)
		out = append(out,
			Chain{Name: fromChain(r), Rules: append(ownRules(r, "-s", "-g "+chainOwnerSent), setLabel(labels.sent)+" "+setLabel(labelPartial))},
			Chain{Name: toChain(r), Rules: append(ownRules(r, "-d", "-g "+chainOwnerReceived), setLabel(labels.received)+" "+setLabel(labelPartial))})
	}
	return out
}
