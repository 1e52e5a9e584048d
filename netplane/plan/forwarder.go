package plan

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
)

// A node is the part of a load balancer that runs in one subnet. A Forwarder is a node that opens connections to its
// targets with its clients' addresses as the source, so the address does not show who sent them. Both the node's host
// and the target's host therefore store the node's mark, a 32-bit number, in the kernel's record of such a connection
// (its conntrack entry). The mark tells the firewall whose security groups apply, and where to send replies (ADR 206).

// The names of the iptables chains for load balancer nodes, each with the table that it is in.
const (
	chainFromNode  = "from-node" // raw table: lets a node on another host send from the address of a local client
	chainMark      = "mark-new"  // mangle table: marks the connections that a node opens
	chainForwarded = "forwarded" // mangle table: selects a node's chain by the connection's mark
	chainReturned  = "returned"  // filter table: applies network ACLs to replies on their way to a node
)

// mark returns the node's connection mark. It is the node's address as a number, so it is unique in the VPC and the
// same on all hosts.
func (f Forwarder) mark() uint32 { return binary.BigEndian.Uint32(f.PrivateIP.AsSlice()) }

// ForwarderOfMark returns the address of the load balancer node that a connection mark stands for. The address is
// invalid for the mark 0.
func ForwarderOfMark(mark uint32) netip.Addr {
	if mark == 0 {
		return netip.Addr{}
	}
	return netip.AddrFrom4([4]byte(binary.BigEndian.AppendUint32(nil, mark)))
}

// markMatch returns the iptables match for the packets of the node's connections, in both directions.
func (f Forwarder) markMatch() string { return fmt.Sprintf("-m connmark --mark %#x", f.mark()) }

// tunnelMAC returns the source MAC that the node's forwarded frames have in a tunnel to another host. Marks do not
// cross the network, so the target's host recognizes the node by this MAC. A guest cannot forge it, because a guest may
// send only from its own MAC.
func (f Forwarder) tunnelMAC() net.HardwareAddr {
	return append(net.HardwareAddr{0x0e, 0}, f.PrivateIP.AsSlice()...)
}

// buildForwarders adds to the VPC's IPv4 firewall the rules for the load balancer nodes that keep their clients'
// addresses.
func (n *namespaceBuilder) buildForwarders() {
	var all []Forwarder
	for _, f := range n.vpc.Forwarders {
		if s, _ := n.vpc.subnet(f.SubnetID); isID(f.ID) && s.CIDR.Contains(f.PrivateIP) {
			all = append(all, f)
		} else {
			n.warn("load balancer node %q is skipped: its ID, subnet or address is invalid", f.ID)
		}
	}
	n.out.VPC.Forwarders = all
	if len(all) == 0 {
		return
	}

	n.out.Tables = append(n.out.Tables, Table{Name: "mangle", Chains: []Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: []string{
			"-m conntrack --ctstate NEW -j " + chainMark,
			"-m connmark ! --mark 0x0 -j " + chainForwarded,
		}},
		{Name: chainMark}, {Name: chainForwarded},
	}})

	if n.usesOverlay() {
		raw := tableNamed(n.out.Tables, "raw")
		raw.prepend("PREROUTING", "-m physdev --physdev-in vx-+ -m set --match-set local src -j "+chainFromNode)
		raw.add(chainFromNode)
	}

	for _, f := range all {
		if at := slices.IndexFunc(n.vpc.Interfaces, func(i Interface) bool { return i.ID == f.ID && i.Balancer }); at >= 0 {
			n.addLocalForwarder(f, n.vpc.Interfaces[at])
		} else {
			n.addRemoteForwarder(f)
		}
		n.admitByGroup(f)
	}
	n.addReplyACLs()
}

// addLocalForwarder adds the rules for a load balancer node on this host, whose interface is i. They let it send from
// any address, within the egress rules of its security groups, and receive the replies.
func (n *namespaceBuilder) addLocalForwarder(f Forwarder, i Interface) {
	filter, raw, mangle := tableNamed(n.out.Tables, "filter"), tableNamed(n.out.Tables, "raw"), tableNamed(n.out.Tables, "mangle")
	from := "-m physdev --physdev-in " + n.tap(i)

	// Exempt the node from the check of source addresses, by inserting its rule before that check. The check's rules
	// are those that begin with "-i br-".
	guest := raw.chain(chainGuest)
	pairCheck := slices.IndexFunc(guest.Rules, func(r string) bool { return strings.HasPrefix(r, "-i br-") })
	guest.Rules = slices.Insert(guest.Rules, pairCheck, from+" -j ACCEPT")
	mangle.add(chainMark, fmt.Sprintf("! -s %s/32 %s %s", f.PrivateIP, from, f.setMarkRule()))

	// The source address is the client's, so recognize the node by its device and its mark, and apply its security
	// groups.
	for _, g := range n.knownGroups(i) {
		filter.add(chainTransit, fmt.Sprintf("%s %s -j %s-out", from, f.markMatch(), g))
	}
	filter.add(chainTransit, fmt.Sprintf("%s %s -j DROP", from, f.markMatch()))

	if n.usesOverlay() {
		// ebtables, which rewrites the MAC, can read a mark on a packet but not on its connection. So copy the mark to
		// the packets that must get the node's tunnelMAC.
		mangle.add(f.chain(), fmt.Sprintf("%s -j MARK --set-xmark %#x/0xffffffff", from, f.mark()))
		nat, tunnel := tableNamed(n.out.BridgeTables, "nat"), fmt.Sprintf("-p IPv4 -o vx-+ --mark %#x", f.mark())
		nat.add("POSTROUTING",
			fmt.Sprintf("%s -j snat --to-src %s --snat-target CONTINUE", tunnel, f.tunnelMAC()),
			// Clear the mark, or the host's own routing rules would act on it.
			tunnel+" -j mark --mark-set 0x0 --mark-target ACCEPT")

		// Replies from other hosts are addressed to the clients, so the checks of the destination address must let them
		// reach the node.
		notLocal := fmt.Sprintf("-m physdev --physdev-in %s -m set ! --match-set local dst -j DROP", TunnelName(f.SubnetID))
		pre := raw.chain("PREROUTING")
		pre.Rules = slices.DeleteFunc(pre.Rules, func(r string) bool { return r == notLocal })

		filter.prepend(chainBridged, fmt.Sprintf("-m physdev --physdev-out %s %s -j RETURN", n.tap(i), f.markMatch()))
		s, _ := n.vpc.subnet(f.SubnetID)
		// The ACLs would take a reply from the node's own subnet for a routed packet, because it has the router's MAC.
		if filter.chain(chainACL) != nil {
			filter.prepend(chainACL, fmt.Sprintf("-s %s %s -m conntrack --ctdir REPLY -j RETURN", s.CIDR.Masked(), f.markMatch()))
		}
	}

	n.returnReplies(f, from)
}

// addRemoteForwarder adds the rules for a load balancer node on another host, whose packets are recognized by its
// tunnelMAC.
func (n *namespaceBuilder) addRemoteForwarder(f Forwarder) {
	if !n.usesOverlay() {
		return
	}
	filter, from := tableNamed(n.out.Tables, "filter"), "-m physdev --physdev-in vx-+ -m mac --mac-source "+f.tunnelMAC().String()
	tableNamed(n.out.Tables, "raw").add(chainFromNode, from+" -j ACCEPT")
	tableNamed(n.out.Tables, "mangle").add(chainMark, from+" "+f.setMarkRule())

	// Apply the inbound ACLs to the node's packets. The usual rule misses them, because it recognizes a routed packet
	// by the router's source MAC, which tunnelMAC has replaced.
	for _, s := range n.vpc.Subnets {
		if a, ok := n.vpc.acl(s); ok && s.ID != f.SubnetID {
			filter.prepend(chainACL, fmt.Sprintf("-o %s %s -j %s-in", BridgeName(s.ID), from, a.ID))
		}
	}
	n.returnReplies(f, from)
}

// setMarkRule returns the end of an iptables rule that gives the node's mark to a connection that has no mark yet.
func (f Forwarder) setMarkRule() string {
	return fmt.Sprintf("-m connmark --mark 0x0 -j CONNMARK --set-xmark %#x/0xffffffff", f.mark())
}

// chain returns the name of the node's own iptables chain, which is in the mangle table.
func (f Forwarder) chain() string { return "node-" + idSuffix(f.ID, 17) }

// returnReplies adds the rules that send a target's replies to the node instead of the client, and that stop others
// from sending into the node's connections. fromNode is the iptables match for the node's own packets. The action TEE
// sends a copy of each reply to the node, and the original is dropped. A routing rule would not work, because a reply
// to a client in the target's subnet is never routed.
func (n *namespaceBuilder) returnReplies(f Forwarder, fromNode string) {
	mangle, fromTap := tableNamed(n.out.Tables, "mangle"), fmt.Sprintf("-m physdev --physdev-in %s+", n.tapPattern())
	mangle.add(chainForwarded, f.markMatch()+" -j "+f.chain())
	mangle.add(f.chain(),
		fromNode+" -j RETURN",
		"-m conntrack --ctdir ORIGINAL -j DROP",
		fmt.Sprintf("%s -j TEE --gateway %s", fromTap, f.PrivateIP),
		fromTap+" -j DROP")
}

// admitByGroup makes ingress rules that name one of the node's security groups match the node's connections. They would
// not match by address, because the source is the client's.
func (n *namespaceBuilder) admitByGroup(f Forwarder) {
	filter := tableNamed(n.out.Tables, "filter")
	for _, g := range n.vpc.Groups {
		var rules []string
		for _, r := range g.Ingress {
			if r.check() != nil || r.Group == "" || !slices.Contains(f.Groups, r.Group) {
				continue
			}
			r.Group, r.CIDR = "", netip.PrefixFrom(netip.IPv4Unspecified(), 0)
			if match, err := r.match(IPv4, true); err == nil {
				rules = append(rules, match+f.markMatch()+" -j ACCEPT")
			}
		}

		if c := filter.chain(g.ID + "-in"); c != nil {
			slices.Sort(rules)
			c.Rules = append(c.Rules, slices.Compact(rules)...)
		}
	}
}

// addReplyACLs applies network ACLs to the copies of replies that returnReplies sends to the nodes. These copies pass
// the chain OUTPUT instead of FORWARD, where ACLs are normally checked. They are the only packets there without a
// conntrack entry (UNTRACKED).
func (n *namespaceBuilder) addReplyACLs() {
	var within, crossing []string
	for _, s := range n.vpc.Subnets {
		if a, ok := n.vpc.acl(s); ok {
			cidr, br := s.CIDR.Masked(), BridgeName(s.ID)
			within = append(within, fmt.Sprintf("-s %s -o %s -j RETURN", cidr, br))
			crossing = append(crossing, fmt.Sprintf("-s %s -j %s-out", cidr, a.ID), fmt.Sprintf("-o %s -j %s-in", br, a.ID))
		}
	}

	filter := tableNamed(n.out.Tables, "filter")
	if within != nil {
		filter.add(chainReturned, append(within, crossing...)...)
		filter.add("OUTPUT", "-m conntrack --ctstate UNTRACKED -j "+chainReturned)
	}
}

// tableNamed returns the first table with a name, or nil.
func tableNamed(tables []Table, name string) *Table {
	if i := slices.IndexFunc(tables, func(t Table) bool { return t.Name == name }); i >= 0 {
		return &tables[i]
	}
	return nil
}

// chain returns the chain with a name, or nil. The pointer is valid until a chain is added.
func (t *Table) chain(name string) *Chain {
	if i := slices.IndexFunc(t.Chains, func(c Chain) bool { return c.Name == name }); i >= 0 {
		return &t.Chains[i]
	}
	return nil
}

// add appends rules to a chain, which it creates if necessary.
func (t *Table) add(chain string, rules ...string) {
	if c := t.chain(chain); c != nil {
		c.Rules = append(c.Rules, rules...)
	} else {
		t.Chains = append(t.Chains, Chain{Name: chain, Rules: rules})
	}
}

// prepend inserts a rule at the beginning of a chain that exists.
func (t *Table) prepend(chain, rule string) {
	c := t.chain(chain)
	c.Rules = slices.Insert(c.Rules, 0, rule)
}

// forwarder returns the load balancer node that opened the flow for a client, if any.
func (j evaluator) forwarder() (Forwarder, bool) {
	if i := slices.IndexFunc(j.vpc.Forwarders, func(f Forwarder) bool { return f.PrivateIP == j.flow.Via }); i >= 0 {
		return j.vpc.Forwarders[i], true
	}
	return Forwarder{}, false
}

// allowsForwarded evaluates a flow that the load balancer node f has opened for a client, by the node's egress rules
// and the target's ingress rules.
func (j evaluator) allowsForwarded(f Forwarder) Verdict {
	if node, here := j.byAddress(f.PrivateIP); here && j.allowingRule(node, j.flow.Dst, false) == "" {
		return deny("no egress rule of %s allows it", node.ID)
	}
	if dst, here := j.byAddress(j.flow.Dst); here || !j.isRemote(j.flow.Dst) {
		return j.ingress(dst, here)
	}
	return allow("the destination's host checks ingress")
}

// forwardedBy reports whether a load balancer node in the security group opened the flow, for the client with the
// address peer.
func (j evaluator) forwardedBy(group string, peer netip.Addr) bool {
	f, ok := j.forwarder()
	return ok && peer == j.flow.Src && slices.Contains(f.Groups, group)
}
