package hostnet

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// CheckIPv6 returns nil if a real host with these settings can give guests IPv6, and otherwise the reason.
func (s Settings) CheckIPv6() error {
	if s.MTU > 0 && s.MTU < plan.MinMTU6 {
		return fmt.Errorf("the guests' MTU is %d, and IPv6 needs at least %d", s.MTU, plan.MinMTU6)
	}
	return kernel.SupportsIPv6()
}

// lacksIPv6 reports whether one of the VPCs has an IPv6 block although this host does not support IPv6. The host then
// serves only IPv4. A timeout of checkIPv6 counts as support, so that a slow check cannot take IPv6 away from running
// guests.
func (p *planner) lacksIPv6(vpcs []plan.VPC) bool {
	if p.checkIPv6 == nil || !slices.ContainsFunc(vpcs, func(v plan.VPC) bool { return len(v.CIDRs6) > 0 }) {
		return false
	}
	err := p.checkIPv6()
	return err != nil && !errors.Is(err, context.DeadlineExceeded)
}

// prefixesOf returns the IPv6 prefixes (whole address ranges) that are assigned to a guest's interfaces in a VPC.
func prefixesOf(b *agentpb.Boot, vpc string) (out []netip.Prefix) {
	for _, n := range b.Interfaces {
		for _, text := range n.Ipv6Prefixes {
			if p, err := netip.ParsePrefix(text); err == nil && n.VpcId == vpc {
				out = append(out, p)
			}
		}
	}
	return out
}

// addrs parses a list of addresses. what names their resource in errors.
func (r *parser) addrs(what string, list []string) (out []netip.Addr) {
	for _, s := range list {
		out = append(out, r.addr(what, s))
	}
	return out
}

// prefixes parses a list of CIDR blocks. what names their resource in errors.
func (r *parser) prefixes(what string, list []string) (out []netip.Prefix) {
	for _, s := range list {
		out = append(out, r.prefix(what, s))
	}
	return out
}

// addMember adds s, an IP address or an interface's IPv6 prefix, to the members of a security group.
func (r *parser) addMember(g *plan.Group, s string) {
	if strings.Contains(s, "/") {
		g.Prefixes6 = append(g.Prefixes6, r.prefix(g.ID, s))
	} else {
		g.Members = append(g.Members, r.addr(g.ID, s))
	}
}
