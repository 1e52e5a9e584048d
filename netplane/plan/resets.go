package plan

import "fmt"

// This file lets a TCP reset return through a router, which is a guest that forwards packets for others. Such a reset
// passes the firewall twice: into the router, and out of it. But if the first reply of a connection is a reset, the
// kernel's connection tracker deletes the connection's entry at once. In the second pass, the firewall then no longer
// knows which interfaces had admitted the connection. So the first pass records the reset in ipsets (kernel sets that
// rules can match) whose members expire after a few seconds. There is one set for the connections' sources, and one for
// each router.

// setResets begins the names of those ipsets.
const setResets = "resets"

// replyKey tells ipset which fields of a reply form a set member: the source address, the destination port and the
// destination address.
const replyKey = "src,dst,dst"

// sourceResetSet returns the name of the set of resets that may return to a connection's source.
func (n *namespaceBuilder) sourceResetSet() string { return n.family.setName(setResets) }

// routerResetSet returns the name of the set of resets that may pass a router.
func (n *namespaceBuilder) routerResetSet(router Interface) string {
	return n.family.setName(setResets + "-" + idSuffix(router.ID, 17))
}

// expiringSets returns the ipsets whose members expire: one for connections that a rule change has ended, and those for
// resets. The latter are needed only if the VPC has a router or a NAT gateway.
func (n *namespaceBuilder) expiringSets() []Set {
	out := []Set{{Name: EndedSet(n.family), Type: SetExpiring, Family: n.family}}
	if !n.vpc.hasMiddleboxes() {
		return out
	}

	out = append(out, Set{Name: n.sourceResetSet(), Type: SetExpiring, Family: n.family})
	for _, r := range n.routers() {
		out = append(out, Set{Name: n.routerResetSet(r), Type: SetExpiring, Family: n.family})
	}
	return out
}

// resetRules add a reset to the set of each interface that has admitted its connection. Label bits in the connection's
// entry say which interfaces those are.
func (n *namespaceBuilder) resetRules() []string {
	remember := func(label int, set string) string {
		return fmt.Sprintf("%s -j SET --add-set %s %s --exist", matchLabel(label), set, replyKey)
	}

	out := []string{remember(labelSource, n.sourceResetSet()), remember(labelSourceMidstream, n.sourceResetSet())}
	for _, r := range n.routers() {
		labels := labelsOf(r)
		out = append(out, remember(labels.received, n.routerResetSet(r)), remember(labels.sent, n.routerResetSet(r)))
	}
	return out
}

// matchRecordedReset returns the iptables match for a reset that resetRules has added to a set.
func matchRecordedReset(set string) string {
	return fmt.Sprintf("%s -m set --match-set %s %s", matchReset, set, replyKey)
}
