package vpc

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerGroupReferences(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeSecurityGroupReferences", Resource: "security-group"}, a.describeSecurityGroupReferences)
	wire.Handle(r, wire.Spec{Name: "DescribeStaleSecurityGroups"}, a.describeStaleSecurityGroups)
	wire.Handle(r, wire.Spec{Name: "GetSecurityGroupsForVpc", Resource: "vpc"}, a.getSecurityGroupsForVpc)
}

// describeSecurityGroupReferences lists the other VPCs whose rules reference the caller's groups.
func (a *API) describeSecurityGroupReferences(c *action.Call, in *gen.DescribeSecurityGroupReferencesRequest) (*gen.DescribeSecurityGroupReferencesResult, error) {
	out := &gen.DescribeSecurityGroupReferencesResult{SecurityGroupReferenceSet: []*gen.SecurityGroupReference{}}
	groups, err := groupListing.ByIDs(c, in.GroupId)
	if err != nil {
		return nil, err
	}
	for _, g := range groups {
		seen := map[string]bool{}
		for rule := range store.SecurityRulesBySource.All(c, g.Row.ID) {
			in := store.SecurityGroups.Get(c, rule.Group)
			if in == nil || in.VPC == g.Row.VPC || seen[in.VPC] {
				continue
			}
			seen[in.VPC] = true
			ref := &gen.SecurityGroupReference{GroupId: &g.Row.ID, ReferencingVpcId: &in.VPC}
			if p := peeringBetween(c, g.Row.VPC, in.VPC); p != nil {
				ref.VpcPeeringConnectionId = &p.ID
			}
			if gateways := routerbox.GatewaysSharingGroups(c, in.VPC, g.Row.VPC); len(gateways) > 0 {
				ref.TransitGatewayId = &gateways[0]
			}
			out.SecurityGroupReferenceSet = append(out.SecurityGroupReferenceSet, ref)
		}
	}
	slices.SortFunc(out.SecurityGroupReferenceSet, func(x, y *gen.SecurityGroupReference) int {
		return cmp.Or(cmp.Compare(*x.GroupId, *y.GroupId), cmp.Compare(*x.ReferencingVpcId, *y.ReferencingVpcId))
	})
	return out, nil
}

// stale reports whether a rule references a deleted group, or a group in a VPC that is no longer connected.
func stale(r store.Reader, g *model.SecurityGroup, rule *model.SecurityRule) bool {
	if rule.SourceVPC == "" {
		return false
	}
	connected := isPeered(r, g.VPC, rule.SourceVPC) || (!rule.Egress && sharesGroups(r, g.VPC, rule.SourceVPC))
	return !connected || store.SecurityGroups.Get(r, rule.Source) == nil
}

func staleRules(r store.Reader, g *model.SecurityGroup, egress bool) []*gen.StaleIpPermission {
	rules := slices.DeleteFunc(rulesOf(r, g.ID, egress), func(rule *model.SecurityRule) bool { return !stale(r, g, rule) })
	out := []*gen.StaleIpPermission{}
	for _, p := range toPermissions(r, rules) {
		out = append(out, &gen.StaleIpPermission{FromPort: p.FromPort, ToPort: p.ToPort, IpProtocol: p.IpProtocol, IpRanges: []string{}, PrefixListIds: []string{}, UserIdGroupPairs: p.UserIdGroupPairs})
	}
	return out
}

func (a *API) describeStaleSecurityGroups(c *action.Call, in *gen.DescribeStaleSecurityGroupsRequest) (*gen.DescribeStaleSecurityGroupsResult, error) {
	vpc, err := resource.VPCs.Require(c, ptr.Val(in.VpcId))
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 5, Max: 255}.Page(store.Key("DescribeStaleSecurityGroups", c.Account, c.Region, vpc.ID), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	isStale := func(g *model.SecurityGroup) bool {
		return resource.Count(store.SecurityRulesByGroup.All(c, g.ID), func(rule *model.SecurityRule) bool { return stale(c, g, rule) }) > 0
	}
	rows, next := wire.Take(page, store.SecurityGroupsByVPC.All(c, vpc.ID), func(g *model.SecurityGroup) string { return g.ID }, isStale)
	to := func(g *model.SecurityGroup) *gen.StaleSecurityGroup {
		return &gen.StaleSecurityGroup{
			GroupId: &g.ID, GroupName: &g.Name, Description: &g.Description, VpcId: &g.VPC,
			StaleIpPermissions: staleRules(c, g, false), StaleIpPermissionsEgress: staleRules(c, g, true),
		}
	}
	return &gen.DescribeStaleSecurityGroupsResult{StaleSecurityGroupSet: kit.Map(rows, to), NextToken: next}, nil
}

var groupsForVPC = wire.FilterTable[*model.SecurityGroup]{
	Tags: func(g *model.SecurityGroup) map[string]string { return g.Tags },
	Fields: map[string]func(*model.SecurityGroup) []string{
		"description":    func(g *model.SecurityGroup) []string { return resource.StringValue(g.Description) },
		"group-id":       func(g *model.SecurityGroup) []string { return resource.StringValue(g.ID) },
		"group-name":     func(g *model.SecurityGroup) []string { return resource.StringValue(g.Name) },
		"owner-id":       func(g *model.SecurityGroup) []string { return resource.StringValue(g.Account) },
		"primary-vpc-id": func(g *model.SecurityGroup) []string { return resource.StringValue(g.VPC) },
	},
}

// getSecurityGroupsForVpc lists the groups that a VPC's interfaces can use, which are the VPC's own groups.
func (a *API) getSecurityGroupsForVpc(c *action.Call, in *gen.GetSecurityGroupsForVpcRequest) (*gen.GetSecurityGroupsForVpcResult, error) {
	match, err := groupsForVPC.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	vpc, err := resource.VPCs.Require(c, ptr.Val(in.VpcId))
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 5, Max: 1000}.Page(store.Key("GetSecurityGroupsForVpc", c.Account, c.Region, vpc.ID), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	rows, next := wire.Take(page, store.SecurityGroupsByVPC.All(c, vpc.ID), func(g *model.SecurityGroup) string { return g.ID }, match)
	to := func(g *model.SecurityGroup) *gen.SecurityGroupForVpc {
		return &gen.SecurityGroupForVpc{
			GroupId: &g.ID, GroupName: &g.Name, Description: &g.Description, OwnerId: &g.Account, PrimaryVpcId: &g.VPC, Tags: resource.TagsOrEmpty(g.Tags),
		}
	}
	return &gen.GetSecurityGroupsForVpcResult{SecurityGroupForVpcs: kit.Map(rows, to), NextToken: next}, nil
}
