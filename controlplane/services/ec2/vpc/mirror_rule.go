package vpc

import (
	"cmp"
	"net/netip"
	"slices"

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

func registerMirrorRules(r *wire.Registry[*action.Call]) {
	const rule = "traffic-mirror-filter-rule"
	wire.Handle(r, wire.Spec{Name: "CreateTrafficMirrorFilterRule", Resource: "+traffic-mirror-filter-rule traffic-mirror-filter", Mutates: true}, createMirrorRule)
	wire.Check(r, "CreateTrafficMirrorFilterRule", func(in *gen.CreateTrafficMirrorFilterRuleRequest) error {
		return resource.CheckTagSpecs(in.TagSpecifications, rule)
	})
	wire.Handle(r, wire.Spec{Name: "DescribeTrafficMirrorFilterRules"}, describeMirrorRules)
	wire.Handle(r, wire.Spec{Name: "ModifyTrafficMirrorFilterRule", Resource: "traffic-mirror-filter-rule traffic-mirror-filter", Mutates: true}, modifyMirrorRule)
	wire.Handle(r, wire.Spec{Name: "DeleteTrafficMirrorFilterRule", Resource: "traffic-mirror-filter-rule traffic-mirror-filter", Mutates: true}, deleteMirrorRule)
}

func createMirrorRule(c *action.Call, in *gen.CreateTrafficMirrorFilterRuleRequest) (*gen.CreateTrafficMirrorFilterRuleResult, error) {
	f, err := resource.MirrorFilters.Require(c, *in.TrafficMirrorFilterId)
	if err != nil {
		return nil, err
	}
	rule := &model.MirrorRule{ID: ids.New(ids.MirrorRule), Owned: c.Owner(), Filter: f.ID}
	if rule.Tags, err = mirrorTags(resource.MirrorRules.Name, in.TagSpecifications, nil); err != nil {
		return nil, err
	}
	c.Made = rule.ID
	err = putMirrorRule(c, rule, &gen.ModifyTrafficMirrorFilterRuleRequest{
		TrafficDirection: in.TrafficDirection, RuleNumber: in.RuleNumber, RuleAction: in.RuleAction, Protocol: in.Protocol, Description: in.Description,
		SourceCidrBlock: in.SourceCidrBlock, DestinationCidrBlock: in.DestinationCidrBlock,
		SourcePortRange: in.SourcePortRange, DestinationPortRange: in.DestinationPortRange,
	})
	return &gen.CreateTrafficMirrorFilterRuleResult{TrafficMirrorFilterRule: toMirrorRule(rule), ClientToken: in.ClientToken}, err
}

func modifyMirrorRule(c *action.Call, in *gen.ModifyTrafficMirrorFilterRuleRequest) (*gen.ModifyTrafficMirrorFilterRuleResult, error) {
	old, err := resource.MirrorRules.Require(c, *in.TrafficMirrorFilterRuleId)
	if err != nil {
		return nil, err
	}
	rule := *old
	for _, field := range in.RemoveFields {
		switch field {
		case "destination-port-range":
			rule.DestinationPorts = nil
		case "source-port-range":
			rule.SourcePorts = nil
		case "protocol":
			rule.Protocol = 0
		case "description":
			rule.Description = ""
		default:
			return nil, resource.CheckOneOf("removeField", &field, "destination-port-range", "source-port-range", "protocol", "description")
		}
	}
	err = putMirrorRule(c, &rule, in)
	return &gen.ModifyTrafficMirrorFilterRuleResult{TrafficMirrorFilterRule: toMirrorRule(&rule)}, err
}

// putMirrorRule sets the fields that a request has, and stores the rule if the result is valid.
func putMirrorRule(c *action.Call, r *model.MirrorRule, in *gen.ModifyTrafficMirrorFilterRuleRequest) error {
	r.Egress = ptr.Or(in.TrafficDirection, mirrorDirection(r)) == "egress"
	r.Accept = ptr.Or(in.RuleAction, mirrorAction(r)) == "accept"
	r.Number, r.Protocol = int(ptr.Or(in.RuleNumber, int64(r.Number))), int(ptr.Or(in.Protocol, int64(r.Protocol)))
	r.Description = ptr.Or(in.Description, r.Description)
	err := cmp.Or(
		resource.CheckOneOf("trafficDirection", in.TrafficDirection, "ingress", "egress"), resource.CheckOneOf("ruleAction", in.RuleAction, "accept", "reject"),
		checkRange("ruleNumber", r.Number, 1, maxMirrorNumber), checkRange("protocol", r.Protocol, 0, 255), checkMirrorDescription(r.Description),
		setMirrorBlock(&r.Source, "sourceCidrBlock", in.SourceCidrBlock), setMirrorBlock(&r.Destination, "destinationCidrBlock", in.DestinationCidrBlock),
		setMirrorPorts(&r.SourcePorts, "sourcePortRange", in.SourcePortRange),
		setMirrorPorts(&r.DestinationPorts, "destinationPortRange", in.DestinationPortRange))
	const tcp, udp = 6, 17
	switch {
	case err != nil:
		return err
	case r.Source.Addr().Is4() != r.Destination.Addr().Is4():
		return apierr.New("InvalidParameterCombination", "The source and destination CIDR blocks must both be IPv4 or both be IPv6.")
	case (r.SourcePorts != nil || r.DestinationPorts != nil) && r.Protocol != tcp && r.Protocol != udp:
		return apierr.New("InvalidParameterCombination", "Port ranges need the protocol 6 (TCP) or 17 (UDP).")
	}
	others := 0
	for other := range store.MirrorRulesByFilter.All(c, r.Filter) {
		if other.ID == r.ID || other.Egress != r.Egress {
			continue
		}
		others++
		if other.Number == r.Number {
			return apierr.New("TrafficMirrorFilterRuleAlreadyExists", "The filter already has an %s rule with the number %d.", mirrorDirection(r), r.Number)
		}
	}
	if others >= mirrorRulesPerDirection {
		return apierr.New("TrafficMirrorFilterRuleLimitExceeded", "A filter can have at most %d rules in each direction.", mirrorRulesPerDirection)
	}
	return store.MirrorRules.Put(c.Tx, r)
}

func setMirrorBlock(block *netip.Prefix, parameter string, text *string) error {
	if text == nil {
		return nil
	}
	p, err := netip.ParsePrefix(*text)
	if err != nil || p.Addr().Is4In6() {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter %s is invalid. This is not a valid CIDR block.", apierr.Clip(*text), parameter)
	}
	*block = p.Masked()
	return nil
}

func setMirrorPorts(ports **model.MirrorPorts, parameter string, in *gen.TrafficMirrorPortRangeRequest) error {
	if in == nil || (in.FromPort == nil && in.ToPort == nil) {
		return nil
	}
	from, to := int(ptr.Val(in.FromPort)), int(ptr.Or(in.ToPort, 65535))
	*ports = &model.MirrorPorts{From: from, To: to}
	return cmp.Or(checkRange(parameter+".fromPort", from, 0, 65535), checkRange(parameter+".toPort", to, from, 65535))
}

func mirrorDirection(r *model.MirrorRule) string {
	if r.Egress {
		return "egress"
	}
	return "ingress"
}

func mirrorAction(r *model.MirrorRule) string {
	if r.Accept {
		return "accept"
	}
	return "reject"
}

func toMirrorRule(r *model.MirrorRule) *gen.TrafficMirrorFilterRule {
	ports := func(p *model.MirrorPorts) *gen.TrafficMirrorPortRange {
		if p == nil {
			return nil
		}
		return &gen.TrafficMirrorPortRange{FromPort: new(int64(p.From)), ToPort: new(int64(p.To))}
	}
	return &gen.TrafficMirrorFilterRule{
		TrafficMirrorFilterRuleId: &r.ID, TrafficMirrorFilterId: &r.Filter, TrafficDirection: new(mirrorDirection(r)), RuleNumber: new(int64(r.Number)),
		RuleAction: new(mirrorAction(r)), Protocol: ptr.NonZero(int64(r.Protocol)), Description: ptr.NonZero(r.Description),
		SourceCidrBlock: new(r.Source.String()), DestinationCidrBlock: new(r.Destination.String()),
		SourcePortRange: ports(r.SourcePorts), DestinationPortRange: ports(r.DestinationPorts), Tags: resource.TagsOrEmpty(r.Tags),
	}
}

var mirrorRuleListing = resource.MirrorRules.Listing("DescribeTrafficMirrorFilterRules", mirrorPages, resource.Fields[*model.MirrorRule]{
	"description":                   func(r *model.MirrorRule) []string { return resource.StringValue(r.Description) },
	"destination-cidr-block":        func(r *model.MirrorRule) []string { return resource.StringValue(r.Destination.String()) },
	"protocol":                      func(r *model.MirrorRule) []string { return resource.IntValue(r.Protocol) },
	"rule-action":                   func(r *model.MirrorRule) []string { return resource.StringValue(mirrorAction(r)) },
	"rule-number":                   func(r *model.MirrorRule) []string { return resource.IntValue(r.Number) },
	"source-cidr-block":             func(r *model.MirrorRule) []string { return resource.StringValue(r.Source.String()) },
	"traffic-direction":             func(r *model.MirrorRule) []string { return resource.StringValue(mirrorDirection(r)) },
	"traffic-mirror-filter-id":      func(r *model.MirrorRule) []string { return resource.StringValue(r.Filter) },
	"traffic-mirror-filter-rule-id": func(r *model.MirrorRule) []string { return resource.StringValue(r.ID) },
})

func describeMirrorRules(c *action.Call, in *gen.DescribeTrafficMirrorFilterRulesRequest) (*gen.DescribeTrafficMirrorFilterRulesResult, error) {
	filters := in.Filters
	if in.TrafficMirrorFilterId != nil {
		f, err := resource.MirrorFilters.Require(c, *in.TrafficMirrorFilterId)
		if err != nil {
			return nil, err
		}
		filters = append(slices.Clip(filters), &gen.Filter{Name: new("traffic-mirror-filter-id"), Values: []string{f.ID}})
	}
	rows, next, err := mirrorRuleListing.Page(c, in.TrafficMirrorFilterRuleIds, filters, in.MaxResults, in.NextToken)
	return &gen.DescribeTrafficMirrorFilterRulesResult{TrafficMirrorFilterRules: kit.Map(rows, toMirrorRule), NextToken: next}, err
}

func deleteMirrorRule(c *action.Call, in *gen.DeleteTrafficMirrorFilterRuleRequest) (*gen.DeleteTrafficMirrorFilterRuleResult, error) {
	r, err := resource.MirrorRules.Require(c, *in.TrafficMirrorFilterRuleId)
	if err != nil {
		return nil, err
	}
	return &gen.DeleteTrafficMirrorFilterRuleResult{TrafficMirrorFilterRuleId: &r.ID}, store.MirrorRules.Delete(c.Tx, r.ID)
}
