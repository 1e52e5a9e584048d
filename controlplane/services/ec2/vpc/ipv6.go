package vpc

import (
	"cmp"
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var anywhereIPv6 = netip.MustParsePrefix("::/0")

// parseIPv6CIDR reads an IPv6 range, and drops the bits of its host part.
func parseIPv6CIDR(s string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(s)
	if err != nil || !p.Addr().Is6() {
		return netip.Prefix{}, apierr.New("InvalidParameterValue", "CIDR block %s is malformed. Use an IPv6 range such as ::/0.", apierr.Clip(s))
	}
	return p.Masked(), nil
}

// checkIPv6Storable refuses a rule, entry or route for IPv6 while older servers would misread it.
func checkIPv6Storable(c *action.Call, row interface{ IPv6Only() bool }) error {
	if row.IPv6Only() && !c.Knows(schema.IPv6Rules) {
		return store.ErrUpgrading
	}
	return nil
}

// prefixText returns a range for a response, or nil for the zero Prefix.
func prefixText(p netip.Prefix) *string {
	if !p.IsValid() {
		return nil
	}
	return new(p.String())
}

// rangeOf returns a rule's range of either family, or the zero Prefix if the rule names a group or a prefix list.
func rangeOf(r *model.SecurityRule) netip.Prefix { return cmp.Or(r.CIDR, r.IPv6CIDR) }

// setRange stores a range in the rule's field for its family, and clears the other field.
func setRange(r *model.SecurityRule, p netip.Prefix) {
	r.CIDR, r.IPv6CIDR = p, netip.Prefix{}
	if p.Addr().Is6() {
		r.CIDR, r.IPv6CIDR = netip.Prefix{}, p
	}
}

// isIPv6List reports whether id names a prefix list of IPv6 ranges.
func isIPv6List(r store.Reader, id string) bool {
	l := store.PrefixLists.Get(r, id)
	return l != nil && l.IPv6
}

// ruleCount is how much of the quota of rules is used. EC2 enforces it separately for each address family.
type ruleCount struct{ ipv4, ipv6 int }

// add counts a rule. A rule that names a group counts in both families.
func (n *ruleCount) add(r store.Reader, p permission) {
	switch {
	case p.source != "":
		n.ipv4++
		n.ipv6++
	case p.cidr.Addr().Is6():
		n.ipv6++
	case isIPv6List(r, p.list):
		n.ipv6 += listWeight(r, p.list)
	default:
		n.ipv4 += listWeight(r, p.list)
	}
}

// countRules counts a group's rules of one direction.
func countRules(r store.Reader, group string, egress bool) (n ruleCount) {
	for _, rule := range rulesOf(r, group, egress) {
		n.add(r, permissionOf(rule))
	}
	return n
}

// checkRuleQuota checks the quota of rules for each family that a change makes larger.
func (a *API) checkRuleQuota(c *action.Call, before, after ruleCount) error {
	for _, n := range [][2]int{{before.ipv4, after.ipv4}, {before.ipv6, after.ipv6}} {
		if n[1] <= n[0] {
			continue
		}
		if err := a.cloud.CheckQuota(c, quotaGroupRules, n[0], n[1]-n[0]); err != nil {
			return err
		}
	}
	return nil
}

// checkEntryQuota checks the quota of entries in the direction and address family of e, which is among the entries.
func (a *API) checkEntryQuota(c *action.Call, entries []model.ACLEntry, e model.ACLEntry) error {
	n := 0
	for _, x := range entries {
		if x.Egress == e.Egress && x.IPv6CIDR.IsValid() == e.IPv6CIDR.IsValid() {
			n++
		}
	}
	return a.cloud.CheckQuota(c, quotaACLEntries, n, 0)
}

// nat64 is the only IPv6 destination that a route to a NAT gateway can have (RFC 6052).
var nat64 = netip.MustParsePrefix("64:ff9b::/96")

// checkTargetFamily refuses a target that cannot serve the address family of a destination that is already checked.
func checkTargetFamily(d destination, target routeTarget) error {
	r, _ := d.where()
	switch {
	case target.parameter == "egressOnlyInternetGatewayId" && !r.IPv6Only():
		return apierr.New("InvalidParameterValue", "Egress-only internet gateways support only IPv6 destinations. Use destinationIpv6CidrBlock.")
	case target.parameter == "natGatewayId" && r.IPv6Only() && r.IPv6Destination != nat64:
		return apierr.New("InvalidParameterValue", "The only IPv6 destination that can be routed to a NAT gateway is %s.", nat64)
	}
	return nil
}

// checkEgressOnlyTarget returns an error unless the caller has the egress-only internet gateway in the table's VPC.
func checkEgressOnlyTarget(c *action.Call, t *model.RouteTable, id string) error {
	g, err := resource.EgressOnlyGateways.Require(c, id)
	if err == nil && g.VPC != t.VPC {
		return differentNetworks("route table "+t.ID, "network gateway "+id)
	}
	return err
}
