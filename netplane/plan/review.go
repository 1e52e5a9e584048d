package plan

import "slices"

// This file checks open connections again after a change, in a VPC that has NAT gateways or routers (guests that
// forward packets for others). Such a connection may cross this host several times, on a path that the guests choose.
// So only the interfaces whose security groups have admitted it are checked. Its entry in the kernel's connection
// tracker (conntrack) has flag bits, called labels, that say which interfaces those are. Flow.State holds them.

// stillAllowed decides whether the connection j.flow keeps its conntrack entry.
func (j evaluator) stillAllowed() Verdict {
	f := j.flow
	src, srcHere := j.byAddress(f.Src)
	dst, dstHere := j.byAddress(f.Dst)

	// Check the route only if a label shows that the source has sent the connection's packets on this host. That label
	// can be missing if the guest has just migrated here.
	sentHere := srcHere && (f.State.admittedBy(labelSource) || f.State.has(labelSourceMidstream))
	if sentHere && !f.State.has(labelBridged) {
		if reason := j.routeConflict(src); reason != "" {
			return deny("%s", reason)
		}
	}
	if srcHere && f.State.admittedBy(labelSource) {
		if ok, reason := j.egress(src, true); !ok {
			return deny("%s", reason)
		}
	}

	if dstHere && f.State.admittedBy(labelDestination) {
		if v := j.ingress(dst, true); !v.Allowed {
			return v
		}
		if s, _ := j.vpc.subnet(dst.SubnetID); f.Dst.Is6() && j.vpc.lookupRoute(s, f.Src).ID == TargetEgressOnly {
			return deny("%s no longer admits connections from outside", s.ID)
		}
	}

	// If only a connection's requests pass through a router on this host, the entry waits for TCP's handshake forever.
	// Should the destination then move to this host, conntrack would treat the connection's segments as invalid, and
	// the destination could not answer with a reset. So the entry is removed.
	oneWay := f.Protocol == ProtocolTCP && f.Unanswered && f.State.has(labelPartial)
	if oneWay && !srcHere && (dstHere || j.endIsGone(labelDestination)) {
		return deny("its destination may have changed")
	}

	// If only the replies pass through the router, conntrack takes the server for the client. That also blocks a reset
	// after a move. Removing the entry is harmless, because the next segment creates it again.
	if oneWay && !f.Handshake {
		return deny("it has neither a beginning nor an answer")
	}

	if !srcHere && !dstHere && !slices.ContainsFunc(j.vpc.unchecked(), j.mayCarry) {
		return deny("no interface on this host carries it")
	}
	return allow("its interfaces on this host still allow it")
}

// routeConflict returns the reason why a connection's NAT no longer fits the route from src to its destination, or ""
// if it still fits. A connection needs NAT exactly if it leaves through the internet gateway. Conntrack cannot change
// the NAT of an open connection, so a connection with a conflict must end.
func (j evaluator) routeConflict(src Interface) string {
	f := j.flow
	s, _ := j.vpc.subnet(src.SubnetID)
	leaves := !s.CIDR.Contains(f.Dst) && j.vpc.lookupRoute(s, f.Dst).Kind == HopInternet
	public, hasPublic := j.vpc.publicOf(src, f.Src)

	switch {
	case f.NATSrc.IsValid() && !leaves:
		return "the connection left the VPC as " + f.NATSrc.String() + ", but its route has changed"
	case !f.NATSrc.IsValid() && leaves && hasPublic && public != f.Src:
		return "the connection did not leave the VPC as " + public.String()
	}
	return ""
}

// mayCarry reports whether i, a router or a NAT gateway, may be forwarding the connection.
func (j evaluator) mayCarry(i Interface) bool {
	return i.NAT || j.flow.State.unlabelled() || len(j.flow.State.presentLabels(labelsOf(i))) > 0
}

// DeniedByGroups reports whether the security groups of a source or destination on this host forbid a connection. A
// connection can also lose its entry just because an end has moved. The caller must not block that one, because its
// packets may still cross this host.
func (p *RemovedRuleEvaluator) DeniedByGroups(f Flow) bool {
	j := p.evaluatorFor(f)
	src, srcHere := j.byAddress(f.Src)
	dst, dstHere := j.byAddress(f.Dst)

	sends := srcHere && !src.NAT && !f.Via.IsValid()
	return (sends && j.allowingRule(src, f.Dst, false) == "") || (dstHere && j.allowingRule(dst, f.Src, true) == "")
}

// RemainingLabels returns the labels that a connection keeps after a change. A router's labels are cleared if it has
// left this host, or if its security groups no longer allow the connection. The source's or destination's label is
// cleared if no interface has that address any more, so that the next interface to get the address does not inherit the
// connection.
func (p *RemovedRuleEvaluator) RemainingLabels(f Flow) State {
	j := p.evaluatorFor(f)
	if !j.middleboxes || f.State.unlabelled() {
		return f.State
	}

	var kept State
	for label := range firstRouterLabel {
		if f.State.has(label) && !j.endIsGone(label) {
			kept = kept.with(label)
		}
	}

	for _, r := range filtered(j.vpc.Interfaces, Interface.isRouter) {
		labels := labelsOf(r)
		if f.State.has(labels.received) && p.routerAllows(j, r, true) {
			kept = kept.with(labels.received)
		}
		if f.State.has(labels.sent) && p.routerAllows(j, r, false) {
			kept = kept.with(labels.sent)
		}
	}

	if kept != f.State {
		kept = kept.with(labelPartial)
	}
	return kept
}

// endIsGone reports whether the connection's source (for labelSource) or destination (for labelDestination) is an
// address in the VPC that no interface has. It returns false for other labels.
func (j evaluator) endIsGone(label int) bool {
	address := j.flow.Src
	switch label {
	case labelSource:
	case labelDestination:
		address = j.flow.Dst
	default:
		return false
	}

	_, here := j.byAddress(address)
	return j.vpc.contains(address) && !here && !j.isRemote(address)
}

// routerAllows reports whether a router's ingress or egress rules allow the flow. Removed rules count too, because open
// connections outlive their rule. As on EC2, they do not count if the rules allowed the flow and its replies for all
// addresses.
func (p *RemovedRuleEvaluator) routerAllows(j evaluator, router Interface, ingress bool) bool {
	peer := j.flow.Dst
	if ingress {
		peer = j.flow.Src
	}

	p.matchedRules, p.matchedUntracked, j.removed = p.matchedRules[:0], false, p
	if j.allowingRule(router, peer, ingress) == "" || p.matchedUntracked {
		return false
	}

	for _, n := range p.matchedRules {
		p.used[n] = true
	}
	return true
}
