package plan

import (
	"net/netip"
	"slices"
)

// LapsedRule is a rule that a group here had and has no more. As on EC2, the connections that
// it let begin go on, unless they were not tracked.
type LapsedRule struct {
	Owner   string // the group that had it
	Ingress bool
	Rule    Rule
	// Peers is whom the rule's group or prefix list stood for when it went: nobody tells this
	// host of one that no rule names.
	Peers []netip.Prefix `json:",omitempty"`
}

// Lapsed returns the rules that groups of a VPC lost between two of its states. A group that
// no interface here is in any more has lost none: its interfaces lost the group.
func Lapsed(was, now VPC) []LapsedRule {
	var out []LapsedRule
	var judges []judge // of each family
	for i, old := range was.Groups {
		if i >= len(now.Groups) || now.Groups[i].ID != old.ID { // else it is where it was, as a rule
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
				left[r.unnamed()] = true
			}
			for _, r := range side.old {
				if left[r.unnamed()] || r.check() != nil {
					continue
				}
				if judges == nil {
					judges = []judge{newJudge(was.view(IPv4)), newJudge(was.view(IPv6))}
				}
				out = append(out, LapsedRule{Owner: old.ID, Ingress: side.ingress, Rule: r.unnamed(), Peers: was.peersOf(r, judges)})
			}
		}
	}
	return out
}

// Restored says whether the group has the rule again, or another that says the same.
func (l LapsedRule) Restored(v VPC) bool {
	return slices.ContainsFunc(v.Groups, func(g Group) bool {
		rules := g.Egress
		if l.Ingress {
			rules = g.Ingress
		}
		return g.ID == l.Owner && slices.ContainsFunc(rules, func(r Rule) bool { return r.unnamed() == l.Rule })
	})
}

// unnamed is the rule without its id: a rule that replaces an equal one has another.
func (r Rule) unnamed() Rule {
	r.ID = ""
	return r
}

func (v VPC) peersOf(r Rule, judges []judge) []netip.Prefix {
	if r.PrefixList != "" {
		return slices.Clone(v.prefixes(r.PrefixList))
	}
	var out []netip.Prefix
	for _, j := range judges {
		for _, a := range j.members[r.Group] {
			out = append(out, host32(a))
		}
		out = append(out, j.delegated[r.Group]...)
	}
	return out
}

// Past judges connections by rules that lapsed, besides those in force. It is for connections
// that Judge does not allow.
type Past struct {
	judge func(Flow) judge
	rules []LapsedRule
	used  []bool
	hits  []int // of the flow at hand
	loose bool  // one of them let it pass untracked
}

// NewPast returns a judge of connections of a VPC.
func NewPast(v VPC, rules []LapsedRule) *Past {
	return &Past{judge: judgesOf(v), rules: rules, used: make([]bool, len(rules))}
}

// Allows says whether the flow would be allowed if no rule had lapsed, and whether EC2 would
// track it. It does not track TCP and UDP that a rule lets pass for everybody, if another one
// lets all answers pass: that ends with its rule.
func (p *Past) Allows(f Flow) (allowed, tracked bool) {
	if len(p.rules) == 0 {
		return false, false
	}
	p.hits, p.loose = p.hits[:0], false
	j := p.judge(f)
	j.past = p
	if !j.allows().Allowed {
		return false, false
	}
	if !p.loose {
		for _, n := range p.hits {
			p.used[n] = true
		}
	}
	return true, !p.loose
}

// Used returns the rules by which tracked flows were allowed. The others matter no more.
func (p *Past) Used() []LapsedRule {
	var out []LapsedRule
	for n, r := range p.rules {
		if p.used[n] {
			out = append(out, r)
		}
	}
	return out
}

// rule finds a lapsed rule of the interface's groups that allowed the judge's flow.
func (p *Past) rule(j judge, i Interface, peer netip.Addr, ingress bool) string {
	for n, l := range p.rules {
		if l.Ingress == ingress && slices.Contains(i.Groups, l.Owner) && p.matches(j, l, peer) && j.bound(l.Rule, i) {
			p.hits = append(p.hits, n)
			p.loose = p.loose || p.untracked(j, i, peer, ingress)
			return "a rule that " + l.Owner + " had"
		}
	}
	return ""
}

func (p *Past) matches(j judge, l LapsedRule, peer netip.Addr) bool {
	r := l.Rule
	_, known := j.members[r.Group]
	if (r.Group != "" && !known) || (r.PrefixList != "" && !slices.ContainsFunc(j.v.PrefixLists, func(o PrefixList) bool { return o.ID == r.PrefixList })) {
		if !containsAddr(l.Peers, peer) && !j.forwardedBy(r.Group, peer) {
			return false
		}
		r.Group, r.PrefixList = "", ""
	}
	return j.matches(r, peer)
}

// untracked says whether rules of the interface's groups let the flow pass for everybody, and
// everything of its protocol the other way.
func (p *Past) untracked(j judge, i Interface, peer netip.Addr, ingress bool) bool {
	if j.flow.Protocol != ProtocolTCP && j.flow.Protocol != ProtocolUDP {
		return false
	}
	open := func(r Rule) bool { return r.CIDR.Bits() == 0 && r.CIDR.Contains(peer) }
	there := func(r Rule) bool { return open(r) && j.matches(r, peer) }
	back := func(r Rule) bool {
		return open(r) && (r.Protocol == ProtocolAll || (r.Protocol == j.flow.Protocol && r.allPorts()))
	}
	return p.any(j, i, ingress, there) && p.any(j, i, !ingress, back)
}

// any says whether a rule of the interface's groups, in force or lapsed, is such a one.
func (p *Past) any(j judge, i Interface, ingress bool, is func(Rule) bool) bool {
	for _, g := range j.v.Groups {
		rules := g.Egress
		if ingress {
			rules = g.Ingress
		}
		if slices.Contains(i.Groups, g.ID) && slices.ContainsFunc(rules, func(r Rule) bool { return r.check() == nil && is(r) }) {
			return true
		}
	}
	return slices.ContainsFunc(p.rules, func(l LapsedRule) bool {
		return l.Ingress == ingress && slices.Contains(i.Groups, l.Owner) && is(l.Rule)
	})
}

// Ends are the interfaces of this host that a flow has, "" where it has none.
func (v VPC) Ends(f Flow) [2]string {
	j := judge{v: v}
	src, _ := j.byAddress(f.Src)
	dst, _ := j.byAddress(f.Dst)
	return [2]string{src.ID, dst.ID}
}
