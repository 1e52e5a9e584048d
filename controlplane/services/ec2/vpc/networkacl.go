package vpc

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

type aclRow = resource.RowWithReader[*model.NetworkACL]

var networkACLListing = resource.NetworkACLs.ListingWithReader("DescribeNetworkAcls", wire.PageLimits{Min: 5, Max: 1000}, resource.Fields[aclRow]{
	"association.association-id": func(n aclRow) []string { return slices.Collect(maps.Values(n.Row.Subnets)) },
	"association.network-acl-id": func(n aclRow) []string {
		if len(n.Row.Subnets) == 0 {
			return nil
		}
		return []string{n.Row.ID}
	},
	"association.subnet-id": func(n aclRow) []string { return slices.Collect(maps.Keys(n.Row.Subnets)) },
	"default":               func(n aclRow) []string { return resource.BoolValue(n.Row.Default) },
	"entry.cidr":            resource.Each(shownEntries, func(e model.ACLEntry) []string { return resource.PrefixValue(e.CIDR) }),
	"entry.egress":          resource.Each(shownEntries, func(e model.ACLEntry) []string { return resource.BoolValue(e.Egress) }),
	"entry.icmp.code":       resource.Each(shownEntries, ofICMP(func(e model.ACLEntry) int { return e.ICMPCode })),
	"entry.icmp.type":       resource.Each(shownEntries, ofICMP(func(e model.ACLEntry) int { return e.ICMPType })),
	"entry.ipv6-cidr":       resource.Each(shownEntries, func(e model.ACLEntry) []string { return resource.PrefixValue(e.IPv6CIDR) }),
	"entry.port-range.from": resource.Each(shownEntries, ofPorts(func(e model.ACLEntry) int { return e.FromPort })),
	"entry.port-range.to":   resource.Each(shownEntries, ofPorts(func(e model.ACLEntry) int { return e.ToPort })),
	"entry.protocol":        resource.Each(shownEntries, func(e model.ACLEntry) []string { return resource.StringValue(e.Protocol) }),
	"entry.rule-action":     resource.Each(shownEntries, func(e model.ACLEntry) []string { return resource.StringValue(ruleAction(e)) }),
	"entry.rule-number":     resource.Each(shownEntries, func(e model.ACLEntry) []string { return resource.IntValue(e.Number) }),
	"network-acl-id":        func(n aclRow) []string { return resource.StringValue(n.Row.ID) },
	"owner-id":              func(n aclRow) []string { return resource.StringValue(n.Row.Account) },
	"vpc-id":                func(n aclRow) []string { return resource.StringValue(n.Row.VPC) },
})

// lastACLEntry is the number of the entries that nobody can remove; EC2 shows them as *. A VPC with an IPv6 block
// has a second pair for ::/0.
const lastACLEntry, lastIPv6ACLEntry = 32767, 32768

// shownEntries returns an ACL's entries in EC2's order: egress first, then by number. It includes the final deny entry
// of each direction.
func shownEntries(n aclRow) []model.ACLEntry {
	out, dualStack := ownEntries(n.Row), store.VPCs.Get(n.Reader, n.Row.VPC).DualStack()
	for _, egress := range []bool{true, false} {
		out = append(out, model.ACLEntry{Number: lastACLEntry, Egress: egress, Protocol: protoAll, CIDR: anywhere})
		if dualStack {
			out = append(out, model.ACLEntry{Number: lastIPv6ACLEntry, Egress: egress, Protocol: protoAll, IPv6CIDR: anywhereIPv6})
		}
	}
	slices.SortFunc(out, func(x, y model.ACLEntry) int {
		if x.Egress != y.Egress {
			return strings.Compare(resource.BoolValue(y.Egress)[0], resource.BoolValue(x.Egress)[0]) // true is before false
		}
		return x.Number - y.Number
	})
	return out
}

// ownEntries returns a copy of an ACL's entries, without the final deny entries that older rows stored.
func ownEntries(n *model.NetworkACL) []model.ACLEntry {
	return slices.DeleteFunc(slices.Clone(n.Entries), func(e model.ACLEntry) bool { return e.Number >= lastACLEntry })
}

// The numbers of the protocols for which ACL entries have ports or ICMP types.
const (
	numberICMP   = "1"
	numberTCP    = "6"
	numberUDP    = "17"
	numberICMPv6 = "58"
)

func ofPorts(of func(model.ACLEntry) int) func(model.ACLEntry) []string {
	return func(e model.ACLEntry) []string {
		if e.Protocol != numberTCP && e.Protocol != numberUDP {
			return nil
		}
		return resource.IntValue(of(e))
	}
}

func ofICMP(of func(model.ACLEntry) int) func(model.ACLEntry) []string {
	return func(e model.ACLEntry) []string {
		if e.Protocol != numberICMP && e.Protocol != numberICMPv6 {
			return nil
		}
		return resource.IntValue(of(e))
	}
}

func ruleAction(e model.ACLEntry) string {
	if e.Allow {
		return "allow"
	}
	return "deny"
}

func (a *API) describeNetworkAcls(c *action.Call, in *gen.DescribeNetworkAclsRequest) (*gen.DescribeNetworkAclsResult, error) {
	rows, next, err := networkACLListing.Page(c, in.NetworkAclIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeNetworkAclsResult{NetworkAcls: kit.Map(rows, toNetworkACL), NextToken: next}, err
}

func toNetworkACL(row aclRow) *gen.NetworkAcl {
	n := row.Row
	out := &gen.NetworkAcl{
		NetworkAclId: &n.ID,
		OwnerId:      &n.Account,
		VpcId:        &n.VPC,
		IsDefault:    &n.Default,
		Entries:      kit.Map(shownEntries(row), toACLEntry),
		Tags:         resource.TagsOrEmpty(n.Tags),
	}
	out.Associations = kit.Map(slices.Sorted(maps.Keys(n.Subnets)), func(subnet string) *gen.NetworkAclAssociation {
		return &gen.NetworkAclAssociation{NetworkAclAssociationId: new(n.Subnets[subnet]), NetworkAclId: &n.ID, SubnetId: &subnet}
	})
	return out
}

func toACLEntry(e model.ACLEntry) *gen.NetworkAclEntry {
	out := &gen.NetworkAclEntry{
		CidrBlock:     prefixText(e.CIDR),
		Ipv6CidrBlock: prefixText(e.IPv6CIDR),
		Egress:        &e.Egress,
		Protocol:      &e.Protocol,
		RuleAction:    new(ruleAction(e)),
		RuleNumber:    new(int64(e.Number)),
	}
	switch e.Protocol {
	case numberTCP, numberUDP:
		out.PortRange = &gen.PortRange{From: new(int64(e.FromPort)), To: new(int64(e.ToPort))}
	case numberICMP, numberICMPv6:
		out.IcmpTypeCode = &gen.IcmpTypeCode{Type: new(int64(e.ICMPType)), Code: new(int64(e.ICMPCode))}
	}
	return out
}
