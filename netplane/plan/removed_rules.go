package plan

import (
	"net/netip"
	"slices"
)

// RemovedRule is a rule that was removed from a security group. As on EC2, the connections that it admitted usually
// continue. The exception is a connection that EC2 leaves untracked (keeps no state for), because the rules allow it
// and its replies for all addresses.
type RemovedRule struct {
	Owner   string // the ID of the group that had the rule
	Ingress bool   // it was an inbound rule
	Rule    Rule
	// Peers are the addresses that the security group or prefix list named in Rule contained when Rule was removed.
	// They are saved because the host gets no more data about a group or list that no rule refers to.
	Peers []netip.Prefix `json:",omitempty"`
}

// FindRemovedRules returns the security group rules that a VPC has in was but not in now. It ignores groups that are
// missing from now. Such a group may still have its rules, and is missing only because this host's interfaces have left
// it.
func FindRemovedRules(was, now VPC) []RemovedRule {
	var out []RemovedRule
	var judges []evaluator // one for each IP family, created on first use
	for i, old := range was.Groups {
		if i >= len(now.Groups) || now.Groups[i].ID != old.ID { // search only if the group's index has changed
			i = slices.IndexFunc(now.Groups, func(g Group) bool { return g.ID == old.ID })
		}
		if i < 0 || old.VPC != now.Groups[i].VPC {
			continue
		}

		for _, side := range []struct {
			ingress  bool
			old, now []Rule
		}{{true, old.Ingress, now.Groups[i].Ingress}, {false, old.Egress, now.Groups[i].Egress}} {
			if slices.Equal(side.old, side.now) {
				continue
			}

			left := map[Rule]bool{}
			for _, r := range side.now {
				left[r.withoutID()] = true
			}
			for _, r := range side.old {
				if left[r.withoutID()] || r.check() != nil {
					continue
				}
				if judges == nil {
					judges = []evaluator{newEvaluator(was.view(IPv4)), newEvaluator(was.view(IPv6))}
				}
				out = append(out, RemovedRule{Owner: old.ID, Ingress: side.ingress, Rule: r.withoutID(), Peers: was.referencedAddresses(r, judges)})
			}
		}
	}
	return out
}

// Restored reports whether the group has the rule again, possibly under another ID.
func (l RemovedRule) Restored(v VPC) bool {
	return slices.ContainsFunc(v.Groups, func(g Group) bool {
		rules := g.Egress
		if l.Ingress {
			rules = g.Ingress
		}
		return g.ID == l.Owner && slices.ContainsFunc(rules, func(r Rule) bool { return r.withoutID() == l.Rule })
	})
}

// withoutID returns the rule without its ID, so that a rule and an identical replacement compare as equal.
func (r Rule) withoutID() Rule {
	r.ID = ""
	return r
}

// referencedAddresses returns the addresses in the group or prefix list that a rule refers to. judges supply the
// groups' members, one for each IP family.
func (v VPC) referencedAddresses(r Rule, judges []evaluator) []netip.Prefix {
	if r.PrefixList != "" {
		return slices.Clone(v.prefixes(r.PrefixList))
	}

	var out []netip.Prefix
	for _, j := range judges {
		for _, a := range j.members[r.Group] {
			out = append(out, hostPrefix(a))
		}
		out = append(out, j.delegated[r.Group]...)
	}
	return out
}

// RemovedRuleEvaluator evaluates connections against both the current and the removed rules. It decides whether a
// connection that the current rules deny may continue.
type RemovedRuleEvaluator struct {
	evaluatorFor     func(Flow) evaluator // returns an evaluator of the current rules for a flow
	rules            []RemovedRule
	used             []bool // for each of rules, whether a connection still depends on it
	matchedRules     []int  // the indexes in rules that the current flow has matched
	matchedUntracked bool   // the current flow has matched a removed rule, but EC2 would not track it
}

// NewRemovedRuleEvaluator returns an evaluator for a VPC's current rules and the given removed rules.
func NewRemovedRuleEvaluator(v VPC, rules []RemovedRule) *RemovedRuleEvaluator {
	return &RemovedRuleEvaluator{evaluatorFor: evaluatorsFor(v), rules: rules, used: make([]bool, len(rules))}
}

// Allows reports whether the flow would be allowed if no rule had been removed, and whether EC2 would track it. EC2
// does not track a TCP or UDP flow if one rule allows it for all addresses and another rule allows all replies. Such a
// flow ends when its rule is removed.
func (p *RemovedRuleEvaluator) Allows(f Flow) (allowed, tracked bool) {
	if len(p.rules) == 0 {
		return false, false
	}

	p.matchedRules, p.matchedUntracked = p.matchedRules[:0], false
	j := p.evaluatorFor(f)
	j.removed = p
	if !j.allows().Allowed {
		return false, false
	}

	if !p.matchedUntracked {
		for _, n := range p.matchedRules {
			p.used[n] = true
		}
	}
	return true, !p.matchedUntracked
}

// Used returns the removed rules that the flows evaluated so far need in order to continue. The caller can forget the
// other rules.
func (p *RemovedRuleEvaluator) Used() []RemovedRule {
	var out []RemovedRule
	for n, r := range p.rules {
		if p.used[n] {
			out = append(out, r)
		}
	}
	return out
}

// allowingRule describes a removed rule of the interface's groups that allows j's flow, and records the match. peer is
// the flow's other end. It returns "" if there is no such rule.
func (p *RemovedRuleEvaluator) allowingRule(j evaluator, i Interface, peer netip.Addr, ingress bool) string {
	for n, l := range p.rules {
		if l.Ingress == ingress && slices.Contains(i.Groups, l.Owner) && p.matches(j, l, peer) && j.reachesRuleGroup(l.Rule, i) {
			p.matchedRules = append(p.matchedRules, n)
			p.matchedUntracked = p.matchedUntracked || p.untracked(j, i, peer, ingress)
			return "a rule that " + l.Owner + " had"
		}
	}
	return ""
}

// matches reports whether a removed rule covers the flow. If the rule's group or prefix list is no longer known, it
// uses the saved Peers.
func (p *RemovedRuleEvaluator) matches(j evaluator, l RemovedRule, peer netip.Addr) bool {
	r := l.Rule
	_, known := j.members[r.Group]
	if (r.Group != "" && !known) || (r.PrefixList != "" && !slices.ContainsFunc(j.vpc.PrefixLists, func(o PrefixList) bool { return o.ID == r.PrefixList })) {
		if !containsAddr(l.Peers, peer) && !j.forwardedBy(r.Group, peer) {
			return false
		}
		r.Group, r.PrefixList = "", ""
	}
	return j.matches(r, peer)
}

// untracked reports whether EC2 would leave the flow untracked. That is so if the interface's rules allow the flow for
// all addresses, and allow all ports of its protocol in the other direction.
func (p *RemovedRuleEvaluator) untracked(j evaluator, i Interface, peer netip.Addr, ingress bool) bool {
	if j.flow.Protocol != ProtocolTCP && j.flow.Protocol != ProtocolUDP {
		return false
	}
	open := func(r Rule) bool { return r.CIDR.Bits() == 0 && r.CIDR.Contains(peer) }
	there := func(r Rule) bool { return open(r) && j.matches(r, peer) }
	back := func(r Rule) bool {
		return open(r) && (r.Protocol == ProtocolAll || (r.Protocol == j.flow.Protocol && r.allPorts()))
	}
	return p.hasRule(j, i, ingress, there) && p.hasRule(j, i, !ingress, back)
}

// hasRule reports whether the function is returns true for any current or removed rule, in one direction, of the
// interface's groups.
func (p *RemovedRuleEvaluator) hasRule(j evaluator, i Interface, ingress bool, is func(Rule) bool) bool {
	for _, g := range j.vpc.Groups {
		rules := g.Egress
		if ingress {
			rules = g.Ingress
		}
		if slices.Contains(i.Groups, g.ID) && slices.ContainsFunc(rules, func(r Rule) bool { return r.check() == nil && is(r) }) {
			return true
		}
	}
	return slices.ContainsFunc(p.rules, func(l RemovedRule) bool {
		return l.Ingress == ingress && slices.Contains(i.Groups, l.Owner) && is(l.Rule)
	})
}

// LocalInterfaces returns the IDs of the flow's source and destination interfaces. An ID is "" if that end is not on
// this host.
func (v VPC) LocalInterfaces(f Flow) [2]string {
	j := evaluator{vpc: v}
	src, _ := j.byAddress(f.Src)
	dst, _ := j.byAddress(f.Dst)
	return [2]string{src.ID, dst.ID}
}
