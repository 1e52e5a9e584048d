package vpc

import (
	"net/netip"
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

func (a *API) registerSecurityRules(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "AuthorizeSecurityGroupIngress", Resource: "security-group ?security-group-rule", Mutates: true}, a.authorizeIngress)
	wire.Check(r, "AuthorizeSecurityGroupIngress", resource.Parses(ingressRules))
	wire.Handle(r, wire.Spec{Name: "AuthorizeSecurityGroupEgress", Resource: "security-group ?security-group-rule", Mutates: true}, a.authorizeEgress)
	wire.Check(r, "AuthorizeSecurityGroupEgress", resource.Parses(egressRules))
	wire.Handle(r, wire.Spec{Name: "RevokeSecurityGroupIngress", Resource: "security-group", Mutates: true}, a.revokeIngress)
	wire.Handle(r, wire.Spec{Name: "RevokeSecurityGroupEgress", Resource: "security-group", Mutates: true}, a.revokeEgress)
	wire.Handle(r, wire.Spec{Name: "ModifySecurityGroupRules", Resource: "security-group security-group-rule prefix-list", Mutates: true}, a.modifySecurityGroupRules)
	wire.Handle(r, wire.Spec{Name: "UpdateSecurityGroupRuleDescriptionsIngress", Resource: "security-group", Mutates: true}, a.updateDescriptionsIngress)
	wire.Handle(r, wire.Spec{Name: "UpdateSecurityGroupRuleDescriptionsEgress", Resource: "security-group", Mutates: true}, a.updateDescriptionsEgress)
	wire.Handle(r, wire.Spec{Name: "DescribeSecurityGroupRules"}, a.describeSecurityGroupRules)
}

// newRules are the validated rules that a request adds.
type newRules struct {
	stated []statedRule
	tags   model.Tags
}

func parseNewRules(perms []*gen.IpPermission, flat flatPermission, specs []*gen.TagSpecification) (n newRules, err error) {
	if perms, err = flat.permissions(perms); err != nil {
		return n, err
	}
	if len(perms) == 0 {
		return n, apierr.New("MissingParameter", "The request must contain the parameter ipPermissions")
	}
	if n.stated, err = parsePermissions(perms); err != nil {
		return n, err
	}
	tags, err := resource.ParseTagSpecs(specs, "security-group-rule")
	n.tags = tags["security-group-rule"]
	return n, err
}

func ingressRules(in *gen.AuthorizeSecurityGroupIngressRequest) (newRules, error) {
	flat := flatPermission{in.CidrIp, in.IpProtocol, in.SourceSecurityGroupName, in.SourceSecurityGroupOwnerId, in.FromPort, in.ToPort}
	return parseNewRules(in.IpPermissions, flat, in.TagSpecifications)
}

func egressRules(in *gen.AuthorizeSecurityGroupEgressRequest) (newRules, error) {
	flat := flatPermission{in.CidrIp, in.IpProtocol, in.SourceSecurityGroupName, in.SourceSecurityGroupOwnerId, in.FromPort, in.ToPort}
	return parseNewRules(in.IpPermissions, flat, in.TagSpecifications)
}

func (a *API) authorizeIngress(c *action.Call, in *gen.AuthorizeSecurityGroupIngressRequest) (*gen.AuthorizeSecurityGroupIngressResult, error) {
	rules, err := ingressRules(in)
	if err != nil {
		return nil, err
	}
	g, err := groupByIDOrName(c, in.GroupId, in.GroupName)
	if err != nil {
		return nil, err
	}
	added, err := a.authorize(c, g, false, rules)
	return &gen.AuthorizeSecurityGroupIngressResult{Return: new(true), SecurityGroupRules: kit.Map(added, ruleIn(c))}, err
}

func (a *API) authorizeEgress(c *action.Call, in *gen.AuthorizeSecurityGroupEgressRequest) (*gen.AuthorizeSecurityGroupEgressResult, error) {
	rules, err := egressRules(in)
	if err != nil {
		return nil, err
	}
	g, err := resource.SecurityGroups.Require(c, ptr.Val(in.GroupId))
	if err != nil {
		return nil, err
	}
	added, err := a.authorize(c, g, true, rules)
	return &gen.AuthorizeSecurityGroupEgressResult{Return: new(true), SecurityGroupRules: kit.Map(added, ruleIn(c))}, err
}

// authorize adds rules to a group: all of them, or none.
func (a *API) authorize(c *action.Call, g *model.SecurityGroup, egress bool, n newRules) ([]*model.SecurityRule, error) {
	if err := resolveSources(c, g, n.stated); err != nil {
		return nil, err
	}
	if err := checkSourceDirection(c, g, egress, n.stated); err != nil {
		return nil, err
	}
	if err := resolveLists(c, n.stated); err != nil {
		return nil, err
	}
	existing := ruleIndex(c, g.ID, egress)
	before := countRules(c, g.ID, egress)
	after := before
	for _, s := range n.stated {
		if existing[s.permission] != nil {
			return nil, duplicateRule(s.permission)
		}
		after.add(c, s.permission)
	}
	if err := a.checkRuleQuota(c, before, after); err != nil {
		return nil, err
	}
	added := make([]*model.SecurityRule, 0, len(n.stated))
	for _, s := range n.stated {
		rule := &model.SecurityRule{
			ID: ids.New(ids.SecurityRule), Owned: g.Owned, Group: g.ID, Egress: egress,
			Protocol: s.protocol, FromPort: s.from, ToPort: s.to, Source: s.source, SourceAccount: s.account, SourceVPC: s.vpc, PrefixList: s.list,
			Description: s.description, Created: c.Now(), Tags: n.tags.Clone(),
		}
		setRange(rule, s.cidr)
		if err := checkIPv6Storable(c, rule); err != nil {
			return nil, err
		}
		if err := store.SecurityRules.Put(c.Tx, rule); err != nil {
			return nil, err
		}
		added = append(added, rule)
	}
	return added, nil
}

func duplicateRule(p permission) error {
	return apierr.New("InvalidPermission.Duplicate", "the specified rule \"%s\" already exists", p)
}

func ruleNotFound() error {
	return apierr.New("InvalidPermission.NotFound", "The specified rule does not exist in this security group.")
}

// ruleIndex returns a group's rules of a direction by what they permit.
func ruleIndex(r store.Reader, group string, egress bool) map[permission]*model.SecurityRule {
	out := map[permission]*model.SecurityRule{}
	for _, rule := range rulesOf(r, group, egress) {
		out[permissionOf(rule)] = rule
	}
	return out
}

func (a *API) revokeIngress(c *action.Call, in *gen.RevokeSecurityGroupIngressRequest) (*gen.RevokeSecurityGroupIngressResult, error) {
	g, err := groupByIDOrName(c, in.GroupId, in.GroupName)
	if err != nil {
		return nil, err
	}
	flat := flatPermission{in.CidrIp, in.IpProtocol, in.SourceSecurityGroupName, in.SourceSecurityGroupOwnerId, in.FromPort, in.ToPort}
	err = revoke(c, g, false, in.IpPermissions, flat, in.SecurityGroupRuleIds)
	return &gen.RevokeSecurityGroupIngressResult{Return: new(true)}, err
}

func (a *API) revokeEgress(c *action.Call, in *gen.RevokeSecurityGroupEgressRequest) (*gen.RevokeSecurityGroupEgressResult, error) {
	g, err := resource.SecurityGroups.Require(c, ptr.Val(in.GroupId))
	if err != nil {
		return nil, err
	}
	flat := flatPermission{in.CidrIp, in.IpProtocol, in.SourceSecurityGroupName, in.SourceSecurityGroupOwnerId, in.FromPort, in.ToPort}
	err = revoke(c, g, true, in.IpPermissions, flat, in.SecurityGroupRuleIds)
	return &gen.RevokeSecurityGroupEgressResult{Return: new(true)}, err
}

// revoke atomically removes a group's rules, which are identified by permission or by id.
func revoke(c *action.Call, g *model.SecurityGroup, egress bool, perms []*gen.IpPermission, flat flatPermission, ruleIDs []string) error {
	perms, err := flat.permissions(perms)
	if err != nil {
		return err
	}
	var doomed []*model.SecurityRule
	switch {
	case len(perms) > 0 && len(ruleIDs) > 0:
		return apierr.New("InvalidParameterCombination", "The parameter securityGroupRuleIds cannot be used with the parameter ipPermissions")
	case len(ruleIDs) > 0:
		doomed, err = rulesByID(c, g, egress, ruleIDs)
	case len(perms) > 0:
		doomed, err = rulesByPermission(c, g, egress, perms, nil)
	default:
		err = apierr.New("MissingParameter", "Either 'ipPermissions' or 'securityGroupRuleIds' should be provided.")
	}
	if err != nil {
		return err
	}
	for _, r := range doomed {
		if err := store.SecurityRules.Delete(c.Tx, r.ID); err != nil {
			return err
		}
	}
	return nil
}

// rulesByPermission finds the group's rules that match a request's permissions. If stated is not nil, it receives the
// request's version of each rule.
func rulesByPermission(c *action.Call, g *model.SecurityGroup, egress bool, perms []*gen.IpPermission, stated *[]statedRule) ([]*model.SecurityRule, error) {
	wanted, err := parsePermissions(perms)
	if err != nil {
		return nil, err
	}
	existing := ruleIndex(c, g.ID, egress)
	if err := resolveStale(c, g, wanted, existing); err != nil {
		return nil, err
	}
	out := make([]*model.SecurityRule, 0, len(wanted))
	for _, w := range wanted {
		r := existing[w.permission]
		if r == nil {
			return nil, ruleNotFound()
		}
		out = append(out, r)
	}
	if stated != nil {
		*stated = wanted
	}
	return out, nil
}

// resolveStale is resolveSources for existing rules. These may reference groups that were deleted, or that are
// unreachable because a peering connection has ended.
func resolveStale(c *action.Call, g *model.SecurityGroup, wanted []statedRule, existing map[permission]*model.SecurityRule) error {
	for i := range wanted {
		w := &wanted[i]
		if w.pair == nil || ptr.Val(w.pair.GroupId) == "" {
			continue
		}
		named := w.permission
		named.source = *w.pair.GroupId
		if r := existing[named]; r != nil && r.SourceVPC != "" {
			w.source, w.pair = named.source, nil
		}
	}
	return resolveSources(c, g, wanted)
}

// rulesByID finds rules of a group and direction by their ids.
func rulesByID(c *action.Call, g *model.SecurityGroup, egress bool, wanted []string) ([]*model.SecurityRule, error) {
	if err := resource.SecurityRules.Kind.Check(wanted...); err != nil {
		return nil, err
	}
	out := make([]*model.SecurityRule, 0, len(wanted))
	for _, id := range wanted {
		r := store.SecurityRules.Get(c, id)
		if r == nil || r.Group != g.ID || r.Egress != egress {
			return nil, resource.SecurityRules.Kind.NotFound(id)
		}
		out = append(out, r)
	}
	return out, nil
}

func (a *API) updateDescriptionsIngress(c *action.Call, in *gen.UpdateSecurityGroupRuleDescriptionsIngressRequest) (*gen.UpdateSecurityGroupRuleDescriptionsIngressResult, error) {
	g, err := groupByIDOrName(c, in.GroupId, in.GroupName)
	if err != nil {
		return nil, err
	}
	err = updateDescriptions(c, g, false, in.IpPermissions, in.SecurityGroupRuleDescriptions)
	return &gen.UpdateSecurityGroupRuleDescriptionsIngressResult{Return: new(true)}, err
}

func (a *API) updateDescriptionsEgress(c *action.Call, in *gen.UpdateSecurityGroupRuleDescriptionsEgressRequest) (*gen.UpdateSecurityGroupRuleDescriptionsEgressResult, error) {
	g, err := groupByIDOrName(c, in.GroupId, in.GroupName)
	if err != nil {
		return nil, err
	}
	err = updateDescriptions(c, g, true, in.IpPermissions, in.SecurityGroupRuleDescriptions)
	return &gen.UpdateSecurityGroupRuleDescriptionsEgressResult{Return: new(true)}, err
}

// updateDescriptions sets the descriptions of rules, which are identified by permission or by id. An omitted
// description is removed.
func updateDescriptions(c *action.Call, g *model.SecurityGroup, egress bool, perms []*gen.IpPermission, named []*gen.SecurityGroupRuleDescription) error {
	var rules []*model.SecurityRule
	var texts []string
	switch {
	case len(perms) > 0 && len(named) > 0:
		return apierr.New("InvalidParameterCombination", "The parameter securityGroupRuleDescriptions cannot be used with the parameter ipPermissions")
	case len(perms) > 0:
		var stated []statedRule
		found, err := rulesByPermission(c, g, egress, perms, &stated)
		if err != nil {
			return err
		}
		rules = found
		for _, s := range stated {
			texts = append(texts, s.description)
		}
	case len(named) > 0:
		for _, n := range named {
			if err := checkRuleDescription(n.Description); err != nil {
				return err
			}
			found, err := rulesByID(c, g, egress, []string{ptr.Val(n.SecurityGroupRuleId)})
			if err != nil {
				return err
			}
			rules, texts = append(rules, found...), append(texts, ptr.Val(n.Description))
		}
	default:
		return apierr.New("MissingParameter", "Either 'ipPermissions' or 'securityGroupRuleDescriptions' should be provided.")
	}
	for i, r := range rules {
		changed := *r
		changed.Description = texts[i]
		if err := store.SecurityRules.Put(c.Tx, &changed); err != nil {
			return err
		}
	}
	return nil
}

func (a *API) modifySecurityGroupRules(c *action.Call, in *gen.ModifySecurityGroupRulesRequest) (*gen.ModifySecurityGroupRulesResult, error) {
	g, err := resource.SecurityGroups.Require(c, ptr.Val(in.GroupId))
	if err != nil {
		return nil, err
	}
	if len(in.SecurityGroupRules) == 0 {
		return nil, apierr.New("MissingParameter", "The request must contain the parameter securityGroupRule")
	}
	seen := map[string]bool{}
	before := map[bool]ruleCount{false: countRules(c, g.ID, false), true: countRules(c, g.ID, true)}
	for _, u := range in.SecurityGroupRules {
		id := ptr.Val(u.SecurityGroupRuleId)
		if err := resource.SecurityRules.Kind.Check(id); err != nil {
			return nil, err
		}
		rule := store.SecurityRules.Get(c, id)
		if rule == nil || rule.Group != g.ID {
			return nil, resource.SecurityRules.Kind.NotFound(id)
		}
		if seen[id] {
			return nil, apierr.New("InvalidParameterValue", "The same security group rule '%s' must not appear multiple times", id)
		}
		seen[id] = true
		changed, err := modifiedRule(c, g, rule, u.SecurityGroupRule)
		if err != nil {
			return nil, err
		}
		if err := store.SecurityRules.Put(c.Tx, changed); err != nil {
			return nil, err
		}
	}
	// Only the final result is checked, so that two rules can be swapped.
	for _, egress := range []bool{false, true} {
		permits := map[permission]bool{}
		for _, r := range rulesOf(c, g.ID, egress) {
			p := permissionOf(r)
			if permits[p] {
				return nil, duplicateRule(p)
			}
			permits[p] = true
		}
		if err := a.checkRuleQuota(c, before[egress], countRules(c, g.ID, egress)); err != nil {
			return nil, err
		}
	}
	return &gen.ModifySecurityGroupRulesResult{Return: new(true)}, nil
}

// modifiedRule returns a rule with a request's changes. The request replaces the whole rule, so an omitted description
// is removed.
func modifiedRule(c *action.Call, g *model.SecurityGroup, rule *model.SecurityRule, want *gen.SecurityGroupRuleRequest) (*model.SecurityRule, error) {
	if want == nil {
		return nil, apierr.New("MissingParameter", "The request must contain the parameter securityGroupRule")
	}
	if p := ptr.Val(want.IpProtocol); (p == protoTCP || p == protoUDP) && (want.FromPort == nil || want.ToPort == nil) {
		return nil, apierr.New("InvalidParameterValue", "Invalid value for portRange. Must specify both from and to ports with TCP/UDP.")
	}
	p := &gen.IpPermission{IpProtocol: want.IpProtocol, FromPort: want.FromPort, ToPort: want.ToPort}
	if cidr, err := netip.ParsePrefix(ptr.Or(want.CidrIpv4, ptr.Val(want.CidrIpv6))); err == nil && cidr != cidr.Masked() {
		return nil, apierr.New("InvalidParameterValue", "CIDR block %s is malformed; its canonical form is %s", cidr, cidr.Masked())
	}
	if want.CidrIpv4 != nil {
		p.IpRanges = []*gen.IpRange{{CidrIp: want.CidrIpv4, Description: want.Description}}
	}
	if want.CidrIpv6 != nil {
		p.Ipv6Ranges = []*gen.Ipv6Range{{CidrIpv6: want.CidrIpv6, Description: want.Description}}
	}
	if want.PrefixListId != nil {
		p.PrefixListIds = []*gen.PrefixListId{{PrefixListId: want.PrefixListId, Description: want.Description}}
	}
	if want.ReferencedGroupId != nil {
		p.UserIdGroupPairs = []*gen.UserIdGroupPair{{GroupId: want.ReferencedGroupId, Description: want.Description}}
	}
	if countTrue(want.CidrIpv4 != nil, want.CidrIpv6 != nil, want.PrefixListId != nil, want.ReferencedGroupId != nil) > 1 {
		return nil, apierr.New("InvalidParameterCombination",
			"A rule must specify exactly one of cidrIpv4, cidrIpv6, prefixListId and referencedGroupId.")
	}
	stated, err := parsePermissions([]*gen.IpPermission{p})
	if err != nil {
		return nil, err
	}
	if err := resolveSources(c, g, stated); err != nil {
		return nil, err
	}
	if err := checkSourceDirection(c, g, rule.Egress, stated); err != nil {
		return nil, err
	}
	if err := resolveLists(c, stated); err != nil {
		return nil, err
	}
	s, changed := stated[0], *rule
	changed.Protocol, changed.FromPort, changed.ToPort = s.protocol, s.from, s.to
	changed.Source, changed.PrefixList, changed.Description = s.source, s.list, s.description
	changed.SourceAccount, changed.SourceVPC = s.account, s.vpc
	setRange(&changed, s.cidr)
	return &changed, checkIPv6Storable(c, &changed)
}

var ruleListing = resource.SecurityRules.Listing("DescribeSecurityGroupRules", wire.PageLimits{Min: 5, Max: 1000},
	resource.Fields[*model.SecurityRule]{
		"group-id":               func(r *model.SecurityRule) []string { return resource.StringValue(r.Group) },
		"security-group-rule-id": func(r *model.SecurityRule) []string { return resource.StringValue(r.ID) },
	})

func (a *API) describeSecurityGroupRules(c *action.Call, in *gen.DescribeSecurityGroupRulesRequest) (*gen.DescribeSecurityGroupRulesResult, error) {
	for _, f := range in.Filters {
		if f != nil && ptr.Val(f.Name) == "group-id" {
			if err := checkGroupPatterns(f.Values); err != nil {
				return nil, err
			}
		}
	}
	rows, next, err := ruleListing.Page(c, in.SecurityGroupRuleIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeSecurityGroupRulesResult{SecurityGroupRules: kit.Map(rows, ruleIn(c)), NextToken: next}, err
}

// checkGroupPatterns rejects patterns that cannot match any group id. No other filter does this.
func checkGroupPatterns(values []string) error {
	for _, v := range values {
		if !strings.HasPrefix(v, ids.SecurityGroup+"-") && !strings.ContainsAny(v, "*?") {
			return resource.SecurityGroups.Kind.Check(v)
		}
	}
	return nil
}

// ruleIn converts rules to the API's SecurityGroupRule type.
func ruleIn(r store.Reader) func(*model.SecurityRule) *gen.SecurityGroupRule {
	return func(rule *model.SecurityRule) *gen.SecurityGroupRule { return toRule(r, rule) }
}

func toRule(reader store.Reader, r *model.SecurityRule) *gen.SecurityGroupRule {
	out := &gen.SecurityGroupRule{
		SecurityGroupRuleId: &r.ID, SecurityGroupRuleArn: resourceARN(r.Owned, "security-group-rule", r.ID),
		GroupId:      &r.Group,
		GroupOwnerId: &r.Account,
		IsEgress:     &r.Egress,
		IpProtocol:   &r.Protocol,
		FromPort:     new(int64(r.FromPort)),
		ToPort:       new(int64(r.ToPort)),
		Description:  ptr.NonZero(r.Description),
		Tags:         resource.TagsOrEmpty(r.Tags),
	}
	switch {
	case r.Source != "":
		out.ReferencedGroupInfo = &gen.ReferencedSecurityGroup{GroupId: &r.Source, UserId: new(sourceAccount(r))}
		if r.SourceVPC != "" {
			p := pairOf(reader, r)
			out.ReferencedGroupInfo.VpcId, out.ReferencedGroupInfo.PeeringStatus, out.ReferencedGroupInfo.VpcPeeringConnectionId = p.VpcId, p.PeeringStatus, p.VpcPeeringConnectionId
		}
	case r.PrefixList != "":
		out.PrefixListId = &r.PrefixList
	default:
		out.CidrIpv4, out.CidrIpv6 = prefixText(r.CIDR), prefixText(r.IPv6CIDR)
	}
	return out
}
