package reach

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// numbers are the protocols that have names in rules.
var numbers = map[string]string{"tcp": "6", "udp": "17", "icmp": "1", ICMPv6: "58"}

func number(protocol string) string {
	if n := numbers[protocol]; n != "" {
		return n
	}
	return protocol
}

// entryMatches reports whether an ACL entry matches a packet.
func entryMatches(e model.ACLEntry, h model.Header) bool {
	peer := h.Source
	if e.Egress {
		peer = h.Destination
	}
	if !cmp.Or(e.CIDR, e.IPv6CIDR).Contains(peer) {
		return false
	}
	switch {
	case e.Protocol == "-1":
		return true
	case e.Protocol != number(h.Protocol):
		return false
	case hasPorts(h.Protocol):
		return e.FromPort <= h.ToPort && h.ToPort <= e.ToPort
	case isICMP(h.Protocol):
		return matchesICMP(e.ICMPType, e.ICMPCode, h)
	}
	return true
}

// matchesICMP checks an echo request or reply against a type and a code.
func matchesICMP(kind, code int, h model.Header) bool {
	return kind == -1 || (kind == h.ToPort && (code == -1 || code == 0))
}

// ruleMatches reports whether a security group rule matches a packet. remote is the interface at the other end, if
// rules can refer to its groups.
func ruleMatches(r store.Reader, rule *model.SecurityRule, h model.Header, remote *model.Interface) bool {
	switch {
	case rule.Protocol == "-1":
	case number(rule.Protocol) != number(h.Protocol):
		return false
	case hasPorts(h.Protocol) && (h.ToPort < rule.FromPort || h.ToPort > rule.ToPort):
		return false
	case isICMP(h.Protocol) && !matchesICMP(rule.FromPort, rule.ToPort, h):
		return false
	}
	if rule.Source != "" {
		return remote != nil && slices.Contains(remote.Groups, rule.Source)
	}
	peer := h.Source
	if rule.Egress {
		peer = h.Destination
	}
	ranges := prefixesOf(r, cmp.Or(rule.CIDR, rule.IPv6CIDR), rule.PrefixList)
	return slices.ContainsFunc(ranges, func(p netip.Prefix) bool { return p.Contains(peer) })
}

// groups checks a packet against an interface's security groups. One matching rule in any group allows it.
func (w *walker) groups(i *model.Interface, h model.Header, egress bool, remote *model.Interface) bool {
	if egress {
		remote = w.holder(i.VPC, h.Destination)
	} else if remote != nil && !w.knowsGroupsOf(i, remote, h.Source) {
		remote = nil
	}
	any := false
	for _, g := range i.Groups {
		for rule := range store.SecurityRulesByGroup.All(w.r, g) {
			if rule.Egress != egress || (rule.IPv6Only() && !h.Destination.Is6()) {
				continue
			}
			any = true
			if ruleMatches(w.r, rule, h, remote) {
				w.hop(model.Hop{Kind: model.HopGroup, ID: g, VPC: i.VPC, Subnet: i.Subnet, Egress: egress, Header: h, Rule: *rule})
				return true
			}
		}
	}
	code := "ENI_SG_RULES_MISMATCH"
	if !any {
		code = "SG_HAS_NO_RULES"
	}
	return w.stop(code, model.Hop{Kind: model.HopGroup, VPC: i.VPC, Subnet: i.Subnet, Egress: egress, Header: h}, i.Groups...)
}

// holder returns the interface that has an address in a VPC or in a peered VPC. Rules that refer to security groups
// match that interface's groups.
func (w *walker) holder(vpc string, a netip.Addr) *model.Interface {
	near := []string{vpc}
	for p := range store.PeeringsByVPC.All(w.r, vpc) {
		if p.State == model.PeeringActive {
			near = append(near, p.Other(vpc).VPC)
		}
	}
	for _, v := range near {
		for subnet := range store.SubnetsByVPC.All(w.r, v) {
			if i := InterfaceAt(w.r, subnet, a); i != nil {
				return i
			}
		}
	}
	return nil
}
