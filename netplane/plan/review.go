package plan

import "slices"

// This file judges tracked connections in a VPC that has routers or NAT gateways. Such a connection may cross this host
// several times, on a path that the guests choose. So only the interfaces that have admitted it are asked again.

// stillAllowed reports whether a tracked connection keeps its conntrack entry.
func (j judge) stillAllowed() Verdict {
	f := j.flow
	src, srcHere := j.byAddress(f.Src)
	dst, dstHere := j.byAddress(f.Dst)

	// A guest that has just moved here has no labels yet, so its own translation is not at stake.
	sentHere := srcHere && (f.State.holds(labelSource) || f.State.has(labelSourceMidstream))
	if sentHere && !f.State.has(labelBridged) {
		if reason := j.rerouted(src); reason != "" {
			return no("%s", reason)
		}
	}
	if srcHere && f.State.holds(labelSource) {
		if ok, reason := j.egress(src, true); !ok {
			return no("%s", reason)
		}
	}

	if dstHere && f.State.holds(labelDestination) {
		if v := j.ingress(dst, true); !v.Allowed {
			return v
		}
		if s, _ := j.v.subnet(dst.SubnetID); f.Dst.Is6() && j.v.hop(s, f.Src).ID == TargetEgressOnly {
			return no("%s no longer admits connections from outside", s.ID)
		}
	}

	// A router that sees only requests has an entry that waits for the handshake forever. If the destination comes to this
	// host, that entry would make its segments invalid, and keep it from answering with a reset.
	oneWay := f.Protocol == ProtocolTCP && f.Unanswered && f.State.has(labelPartial)
	if oneWay && !srcHere && (dstHere || j.endIsGone(labelDestination)) {
		return no("its destination may have changed")
	}

	// A router that sees only replies has an entry in the wrong direction, which would do the same. The next segment
	// creates such an entry again.
	if oneWay && !f.Handshake {
		return no("it has neither a beginning nor an answer")
	}

	if !srcHere && !dstHere && !slices.ContainsFunc(j.v.unchecked(), j.mayCarry) {
		return no("no interface on this host carries it")
	}
	return yes("its interfaces on this host still allow it")
}

// rerouted says why a connection's translation no longer fits its source's route. Conntrack cannot change a translation.
func (j judge) rerouted(src Interface) string {
	f := j.flow
	s, _ := j.v.subnet(src.SubnetID)
	leaves := !s.CIDR.Contains(f.Dst) && j.v.hop(s, f.Dst).Kind == HopInternet
	public, hasPublic := j.v.publicOf(src, f.Src)

	switch {
	case f.NATSrc.IsValid() && !leaves:
		return "the connection left the VPC as " + f.NATSrc.String() + ", but its route has changed"
	case !f.NATSrc.IsValid() && leaves && hasPublic && public != f.Src:
		return "the connection did not leave the VPC as " + public.String()
	}
	return ""
}

// mayCarry reports whether a router or a NAT gateway may be passing the connection on.
func (j judge) mayCarry(i Interface) bool {
	return i.NAT || j.flow.State.unlabelled() || len(j.flow.State.among(labelsOf(i))) > 0
}

// DeniedByGroups reports whether the groups of one of a connection's ends on this host forbid it. A connection can also lose
// its entry because an end has moved, and then its packets may still cross this host.
func (p *Past) DeniedByGroups(f Flow) bool {
	j := p.judge(f)
	src, srcHere := j.byAddress(f.Src)
	dst, dstHere := j.byAddress(f.Dst)

	sends := srcHere && !src.NAT && !f.Via.IsValid()
	return (sends && j.anyRule(src, f.Dst, false) == "") || (dstHere && j.anyRule(dst, f.Src, true) == "")
}

// Remaining returns the state of a connection that keeps its entry. A router loses its labels if it has left, or if its
// groups no longer allow the connection. An address that no interface has loses its label, which its next owner would
// otherwise inherit.
func (p *Past) Remaining(f Flow) State {
	j := p.judge(f)
	if !j.detours || f.State.unlabelled() {
		return f.State
	}

	var kept State
	for label := range firstRouterLabel {
		if f.State.has(label) && !j.endIsGone(label) {
			kept = kept.with(label)
		}
	}

	for _, r := range filtered(j.v.Interfaces, Interface.isRouter) {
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

// endIsGone reports whether a label stands for an address of the VPC that no interface has.
func (j judge) endIsGone(label int) bool {
	address := j.flow.Src
	switch label {
	case labelSource:
	case labelDestination:
		address = j.flow.Dst
	default:
		return false
	}

	_, here := j.byAddress(address)
	return j.v.contains(address) && !here && !j.remote(address)
}

// routerAllows asks one direction of a router's groups, with the removed rules under which EC2 would track the connection.
func (p *Past) routerAllows(j judge, router Interface, ingress bool) bool {
	peer := j.flow.Dst
	if ingress {
		peer = j.flow.Src
	}

	p.hits, p.loose, j.past = p.hits[:0], false, p
	if j.anyRule(router, peer, ingress) == "" || p.loose {
		return false
	}

	for _, n := range p.hits {
		p.used[n] = true
	}
	return true
}
