package vpc

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerSecurityGroups(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateSecurityGroup", Resource: "+security-group vpc", Mutates: true}, a.createSecurityGroup)
	wire.Check(r, "CreateSecurityGroup", checkCreateSecurityGroup)
	wire.Handle(r, wire.Spec{Name: "DescribeSecurityGroups"}, a.describeSecurityGroups)
	wire.Handle(r, wire.Spec{Name: "DeleteSecurityGroup", Resource: "security-group", Mutates: true}, a.deleteSecurityGroup)
}

func checkCreateSecurityGroup(in *gen.CreateSecurityGroupRequest) error {
	name, description := ptr.Val(in.GroupName), ptr.Val(in.Description)
	switch {
	case name == "":
		return apierr.New("MissingParameter", "The request must contain the parameter GroupName")
	case description == "":
		return apierr.New("MissingParameter", "The request must contain the parameter GroupDescription")
	case strings.HasPrefix(name, "sg-"):
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter GroupName is invalid. Group names may not be in the format sg-*.", apierr.Clip(name))
	case strings.TrimRight(name, " ") == defaultGroupName:
		return apierr.New("InvalidParameterValue", "Cannot use reserved security group name: default")
	case !validGroupText(name) || strings.TrimSpace(name) == "":
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter GroupName is invalid. Valid names are strings less than 256 characters from the following set:  a-zA-Z0-9. _-:/()#,@[]+=&;{}!$*", apierr.Clip(name))
	case !validGroupText(description):
		return apierr.New("InvalidParameterValue", "Invalid security group description. Valid descriptions are strings less than 256 characters from the following set:  a-zA-Z0-9. _-:/()#,@[]+=&;{}!$*")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "security-group")
}

func (a *API) createSecurityGroup(c *action.Call, in *gen.CreateSecurityGroupRequest) (*gen.CreateSecurityGroupResult, error) {
	if err := checkCreateSecurityGroup(in); err != nil {
		return nil, err
	}
	var vpc *model.VPC
	var err error
	if in.VpcId == nil {
		vpc, err = defaultVPC(c)
	} else {
		vpc, err = resource.VPCs.Require(c, *in.VpcId)
	}
	if err != nil {
		return nil, err
	}
	name := strings.TrimRight(*in.GroupName, " ")
	if store.SecurityGroupsByName.First(c, store.Key(vpc.ID, name)) != nil {
		return nil, apierr.New("InvalidGroup.Duplicate", "The security group '%s' already exists for VPC '%s'", name, vpc.ID)
	}
	if err := a.cloud.CheckQuota(c, quotaGroups, resource.Count(store.SecurityGroupsByVPC.All(c, vpc.ID), nil), 1); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "security-group")
	g := &model.SecurityGroup{
		ID: ids.New(ids.SecurityGroup), Owned: c.Owner(), VPC: vpc.ID,
		Name: name, Description: *in.Description, Created: c.Now(), Tags: tags,
	}
	if err := store.SecurityGroups.Put(c.Tx, g); err != nil {
		return nil, err
	}
	if err := store.SecurityRules.Put(c.Tx, allowAllRule(c.Tx, g, true, anywhere, "")); err != nil {
		return nil, err
	}
	if vpc.DualStack() {
		if err := store.SecurityRules.Put(c.Tx, allowAllRule(c.Tx, g, true, anywhereIPv6, "")); err != nil {
			return nil, err
		}
	}
	c.Made = g.ID
	return &gen.CreateSecurityGroupResult{GroupId: &g.ID, SecurityGroupArn: resourceARN(g.Owned, "security-group", g.ID), Tags: resource.ToTags(g.Tags)}, nil
}

// resourceARN names a resource as AWS does.
func resourceARN(o model.Owned, kind, id string) *string {
	return new(o.ARNOf("ec2", kind+"/"+id))
}

func (a *API) deleteSecurityGroup(c *action.Call, in *gen.DeleteSecurityGroupRequest) (*gen.DeleteSecurityGroupResult, error) {
	g, err := groupByIDOrName(c, in.GroupId, in.GroupName)
	if err != nil {
		return nil, err
	}
	if g.Name == defaultGroupName {
		return nil, apierr.New("CannotDelete", "the specified group: \"%s\" name: \"%s\" cannot be deleted by a user", g.ID, g.Name)
	}
	if store.InterfacesByGroup.Has(c, g.ID) || store.ClientVPNEndpointsByGroup.Has(c, g.ID) {
		return nil, apierr.New("DependencyViolation", "resource %s has a dependent object", g.ID)
	}
	for r := range store.SecurityRulesBySource.All(c, g.ID) {
		if r.Group != g.ID && r.SourceVPC == "" { // a rule in a peered VPC becomes stale
			return nil, apierr.New("DependencyViolation", "resource %s has a dependent object", g.ID)
		}
	}
	return &gen.DeleteSecurityGroupResult{Return: new(true), GroupId: &g.ID}, deleteGroup(c, g)
}

// deleteGroup deletes a group with its rules.
func deleteGroup(c *action.Call, g *model.SecurityGroup) error {
	for r := range store.SecurityRulesByGroup.All(c, g.ID) {
		if err := store.SecurityRules.Delete(c.Tx, r.ID); err != nil {
			return err
		}
	}
	return store.SecurityGroups.Delete(c.Tx, g.ID)
}

type groupRow = resource.RowWithReader[*model.SecurityGroup]

var groupListing = resource.SecurityGroups.ListingWithReader("DescribeSecurityGroups", wire.PageLimits{Min: 5, Max: 1000}, groupFilters())

func groupFilters() resource.Fields[groupRow] {
	fields := map[string]func(groupRow) []string{
		"description": func(g groupRow) []string { return resource.StringValue(g.Row.Description) },
		"group-id":    func(g groupRow) []string { return resource.StringValue(g.Row.ID) },
		"group-name":  func(g groupRow) []string { return resource.StringValue(g.Row.Name) },
		"owner-id":    func(g groupRow) []string { return resource.StringValue(g.Row.Account) },
		"vpc-id":      func(g groupRow) []string { return resource.StringValue(g.Row.VPC) },
	}
	for prefix, egress := range map[string]bool{"ip-permission.": false, "egress.ip-permission.": true} {
		each := func(of func(groupRow, *model.SecurityRule) []string) func(groupRow) []string {
			return func(g groupRow) (out []string) {
				for r := range store.SecurityRulesByGroup.All(g.Reader, g.Row.ID) {
					if r.Egress == egress {
						out = append(out, of(g, r)...)
					}
				}
				return out
			}
		}
		fields[prefix+"cidr"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.PrefixValue(r.CIDR) })
		fields[prefix+"from-port"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.IntValue(r.FromPort) })
		fields[prefix+"to-port"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.IntValue(r.ToPort) })
		fields[prefix+"protocol"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.StringValue(r.Protocol) })
		fields[prefix+"group-id"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.StringValue(r.Source) })
		fields[prefix+"group-name"] = each(func(g groupRow, r *model.SecurityRule) []string {
			if source := store.SecurityGroups.Get(g.Reader, r.Source); r.Source != "" && source != nil {
				return []string{source.Name}
			}
			return nil
		})
		fields[prefix+"user-id"] = each(func(_ groupRow, r *model.SecurityRule) []string {
			if r.Source == "" {
				return nil
			}
			return []string{sourceAccount(r)}
		})
		fields[prefix+"ipv6-cidr"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.PrefixValue(r.IPv6CIDR) })
		fields[prefix+"prefix-list-id"] = each(func(_ groupRow, r *model.SecurityRule) []string { return resource.StringValue(r.PrefixList) })
	}
	return fields
}

func (a *API) describeSecurityGroups(c *action.Call, in *gen.DescribeSecurityGroupsRequest) (*gen.DescribeSecurityGroupsResult, error) {
	wanted := slices.Clip(in.GroupIds)
	for _, name := range in.GroupNames {
		g, err := groupByIDOrName(c, nil, &name)
		if err != nil {
			return nil, err
		}
		wanted = append(wanted, g.ID)
	}
	rows, next, err := groupListing.Page(c, wanted, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeSecurityGroupsResult{SecurityGroups: kit.Map(rows, toSecurityGroup), NextToken: next}, err
}

func toSecurityGroup(g groupRow) *gen.SecurityGroup {
	return &gen.SecurityGroup{
		GroupId:             &g.Row.ID,
		SecurityGroupArn:    resourceARN(g.Row.Owned, "security-group", g.Row.ID),
		GroupName:           &g.Row.Name,
		Description:         &g.Row.Description,
		OwnerId:             &g.Row.Account,
		VpcId:               &g.Row.VPC,
		IpPermissions:       toPermissions(g.Reader, rulesOf(g.Reader, g.Row.ID, false)),
		IpPermissionsEgress: toPermissions(g.Reader, rulesOf(g.Reader, g.Row.ID, true)),
		Tags:                resource.ToTags(g.Row.Tags),
	}
}

// rulesOf returns a group's rules of a direction, oldest first.
func rulesOf(r store.Reader, group string, egress bool) []*model.SecurityRule {
	rules := resource.Where(store.SecurityRulesByGroup.All(r, group), func(rule *model.SecurityRule) bool { return rule.Egress == egress })
	return slices.SortedFunc(rules, func(x, y *model.SecurityRule) int {
		return cmp.Or(x.Created.Compare(y.Created), cmp.Compare(x.ID, y.ID))
	})
}

// toPermissions converts rules for DescribeSecurityGroups, which groups them by protocol and ports.
func toPermissions(reader store.Reader, rules []*model.SecurityRule) []*gen.IpPermission {
	out := []*gen.IpPermission{}
	byPorts := map[permission]*gen.IpPermission{}
	for _, r := range rules {
		key := permission{protocol: r.Protocol, from: r.FromPort, to: r.ToPort}
		p := byPorts[key]
		if p == nil {
			p = &gen.IpPermission{
				IpProtocol:       &r.Protocol,
				IpRanges:         []*gen.IpRange{},
				Ipv6Ranges:       []*gen.Ipv6Range{},
				PrefixListIds:    []*gen.PrefixListId{},
				UserIdGroupPairs: []*gen.UserIdGroupPair{},
			}
			if hasPorts(r.Protocol) {
				p.FromPort, p.ToPort = new(int64(r.FromPort)), new(int64(r.ToPort))
			}
			byPorts[key] = p
			out = append(out, p)
		}
		switch {
		case r.Source != "":
			p.UserIdGroupPairs = append(p.UserIdGroupPairs, pairOf(reader, r))
		case r.PrefixList != "":
			p.PrefixListIds = append(p.PrefixListIds, &gen.PrefixListId{PrefixListId: &r.PrefixList, Description: ptr.NonZero(r.Description)})
		case r.IPv6CIDR.IsValid():
			p.Ipv6Ranges = append(p.Ipv6Ranges, &gen.Ipv6Range{CidrIpv6: prefixText(r.IPv6CIDR), Description: ptr.NonZero(r.Description)})
		default:
			p.IpRanges = append(p.IpRanges, &gen.IpRange{CidrIp: new(r.CIDR.String()), Description: ptr.NonZero(r.Description)})
		}
	}
	return out
}

// sourceAccount returns the account that owns a rule's source group.
func sourceAccount(r *model.SecurityRule) string { return cmp.Or(r.SourceAccount, r.Account) }

// pairOf converts a rule's source group for a response. For a group in another VPC, it includes the peering connection.
func pairOf(reader store.Reader, r *model.SecurityRule) *gen.UserIdGroupPair {
	out := &gen.UserIdGroupPair{GroupId: &r.Source, UserId: new(sourceAccount(r)), Description: ptr.NonZero(r.Description)}
	if r.SourceVPC == "" {
		return out
	}
	out.VpcId, out.PeeringStatus = &r.SourceVPC, new(model.PeeringDeleted)
	if g := store.SecurityGroups.Get(reader, r.Group); g != nil {
		if p := peeringBetween(reader, g.VPC, r.SourceVPC); p != nil {
			out.PeeringStatus, out.VpcPeeringConnectionId = &p.State, &p.ID
		} else if sharesGroups(reader, g.VPC, r.SourceVPC) {
			out.PeeringStatus = nil
		}
	}
	return out
}

// hasPorts reports whether a protocol has ports, or ICMP's type and code.
func hasPorts(protocol string) bool {
	return protocol == protoTCP || protocol == protoUDP || protocol == protoICMP || protocol == protoICMPv6
}

func groupNameNotFound(name, vpc string) error {
	return apierr.New("InvalidGroup.NotFound", "The security group '%s' does not exist in VPC '%s'", apierr.Clip(name), vpc)
}

// groupByIDOrName finds the group that a request names. A name is looked up in the default VPC.
func groupByIDOrName(c *action.Call, id, name *string) (*model.SecurityGroup, error) {
	switch {
	case id != nil && name != nil:
		return nil, apierr.New("InvalidParameterCombination", "The parameter groupName cannot be used with the parameter groupId")
	case id != nil:
		return resource.SecurityGroups.Require(c, *id)
	case name == nil:
		return nil, apierr.New("MissingParameter", "The request must contain the parameter groupName or groupId")
	}
	vpc, err := defaultVPC(c)
	if err != nil {
		return nil, err
	}
	if g := store.SecurityGroupsByName.First(c, store.Key(vpc.ID, *name)); g != nil {
		return g, nil
	}
	return nil, groupNameNotFound(*name, vpc.ID)
}

// ResolveGroups returns the ids of the security groups that a request names by id or by name, in the request's order
// and without duplicates. If the request names no group, it returns the VPC's default group.
func (a *API) ResolveGroups(c *action.Call, vpc string, wanted, names []string) ([]string, error) {
	if len(wanted) == 0 && len(names) == 0 {
		names = []string{defaultGroupName}
	}
	var out []string
	add := func(g *model.SecurityGroup) {
		if !slices.Contains(out, g.ID) {
			out = append(out, g.ID)
		}
	}
	if err := resource.SecurityGroups.Kind.Check(wanted...); err != nil {
		return nil, err
	}
	for _, id := range wanted {
		g, err := resource.SecurityGroups.Require(c, id)
		if err != nil {
			return nil, err
		}
		if g.VPC != vpc {
			return nil, apierr.New("InvalidParameter", "Security group %s and the subnet belong to different networks.", id)
		}
		add(g)
	}
	for _, name := range names {
		g := store.SecurityGroupsByName.First(c, store.Key(vpc, name))
		if g == nil {
			return nil, groupNameNotFound(name, vpc)
		}
		add(g)
	}
	return out, a.cloud.CheckQuota(c, InterfaceGroupsQuota, len(out), 0)
}

// GroupIdentifiers returns the ids and names of security groups for a response.
func GroupIdentifiers(r store.Reader, groups []string) []*gen.GroupIdentifier {
	out := make([]*gen.GroupIdentifier, 0, len(groups))
	for _, id := range groups {
		if g := store.SecurityGroups.Get(r, id); g != nil {
			out = append(out, &gen.GroupIdentifier{GroupId: &g.ID, GroupName: &g.Name})
		}
	}
	return out
}
