package vpc

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var networkACLListing = &resource.Listing[*model.NetworkACL]{
	Action: "DescribeNetworkAcls",
	Kind:   resource.NetworkACLKind,
	Rows:   resource.OwnedRows(store.NetworkACLs),
	Get:    resource.OwnedByID(store.NetworkACLs),
	ID:     func(n *model.NetworkACL) string { return n.ID },
	Limits: wire.PageLimits{Min: 5, Max: 1000},
	Filters: wire.FilterTable[*model.NetworkACL]{
		Tags: func(n *model.NetworkACL) map[string]string { return n.Tags },
		Fields: map[string]func(*model.NetworkACL) []string{
			"association.association-id": func(n *model.NetworkACL) []string { return slices.Collect(maps.Values(n.Subnets)) },
			"association.network-acl-id": func(n *model.NetworkACL) []string {
				if len(n.Subnets) == 0 {
					return nil
				}
				return []string{n.ID}
			},
			"association.subnet-id": func(n *model.NetworkACL) []string { return slices.Collect(maps.Keys(n.Subnets)) },
			"default":               func(n *model.NetworkACL) []string { return resource.BoolValue(n.Default) },
			"entry.cidr":            eachEntry(func(e model.ACLEntry) []string { return resource.PrefixValue(e.CIDR) }),
			"entry.egress":          eachEntry(func(e model.ACLEntry) []string { return resource.BoolValue(e.Egress) }),
			"entry.icmp.code":       eachEntry(ofICMP(func(e model.ACLEntry) int { return e.ICMPCode })),
			"entry.icmp.type":       eachEntry(ofICMP(func(e model.ACLEntry) int { return e.ICMPType })),
			"entry.port-range.from": eachEntry(ofPorts(func(e model.ACLEntry) int { return e.FromPort })),
			"entry.port-range.to":   eachEntry(ofPorts(func(e model.ACLEntry) int { return e.ToPort })),
			"entry.protocol":        eachEntry(func(e model.ACLEntry) []string { return resource.StringValue(e.Protocol) }),
			"entry.rule-action":     eachEntry(func(e model.ACLEntry) []string { return resource.StringValue(ruleAction(e)) }),
			"entry.rule-number":     eachEntry(func(e model.ACLEntry) []string { return resource.IntValue(e.Number) }),
			"network-acl-id":        func(n *model.NetworkACL) []string { return resource.StringValue(n.ID) },
			"owner-id":              func(n *model.NetworkACL) []string { return resource.StringValue(n.Account) },
			"vpc-id":                func(n *model.NetworkACL) []string { return resource.StringValue(n.VPC) },

			"entry.ipv6-cidr": resource.NoValue[*model.NetworkACL],
		},
	},
}

// lastACLEntry is the number of the entries that nobody can remove; EC2 shows them as *.
const lastACLEntry = 32767

// shownEntries are an ACL's entries as EC2 lists them: egress first, by number, with the
// last one of each direction.
func shownEntries(n *model.NetworkACL) []model.ACLEntry {
	out := ownEntries(n)
	for _, egress := range []bool{true, false} {
		out = append(out, model.ACLEntry{Number: lastACLEntry, Egress: egress, Protocol: protoAll, CIDR: anywhere})
	}
	slices.SortFunc(out, func(x, y model.ACLEntry) int {
		if x.Egress != y.Egress {
			return strings.Compare(resource.BoolValue(y.Egress)[0], resource.BoolValue(x.Egress)[0]) // true is before false
		}
		return x.Number - y.Number
	})
	return out
}

// ownEntries are a copy of an ACL's entries, without the last ones that rows had at first.
func ownEntries(n *model.NetworkACL) []model.ACLEntry {
	return slices.DeleteFunc(slices.Clone(n.Entries), func(e model.ACLEntry) bool { return e.Number >= lastACLEntry })
}

func eachEntry(of func(model.ACLEntry) []string) func(*model.NetworkACL) []string {
	return func(n *model.NetworkACL) (out []string) {
		for _, e := range shownEntries(n) {
			out = append(out, of(e)...)
		}
		return out
	}
}

// The protocols that ACL entries have ports or types of, by number.
const (
	numberICMP = "1"
	numberTCP  = "6"
	numberUDP  = "17"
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
		if e.Protocol != numberICMP {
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
	rows, next, err := networkACLListing.Page(c, resource.Selection{IDs: in.NetworkAclIds, Filters: in.Filters, MaxResults: in.MaxResults, NextToken: in.NextToken})
	if err != nil {
		return nil, err
	}
	return &gen.DescribeNetworkAclsResult{NetworkAcls: resource.Convert(rows, toNetworkACL), NextToken: next}, nil
}

func toNetworkACL(n *model.NetworkACL) *gen.NetworkAcl {
	out := &gen.NetworkAcl{
		NetworkAclId: &n.ID,
		OwnerId:      &n.Account,
		VpcId:        &n.VPC,
		IsDefault:    &n.Default,
		Associations: []*gen.NetworkAclAssociation{},
		Entries:      make([]*gen.NetworkAclEntry, 0, len(n.Entries)),
		Tags:         resource.TagsOrEmpty(n.Tags),
	}
	for _, subnet := range slices.Sorted(maps.Keys(n.Subnets)) {
		out.Associations = append(out.Associations, &gen.NetworkAclAssociation{
			NetworkAclAssociationId: new(n.Subnets[subnet]), NetworkAclId: &n.ID, SubnetId: &subnet,
		})
	}
	for _, e := range shownEntries(n) {
		out.Entries = append(out.Entries, toACLEntry(e))
	}
	return out
}

func toACLEntry(e model.ACLEntry) *gen.NetworkAclEntry {
	out := &gen.NetworkAclEntry{
		CidrBlock:  new(e.CIDR.String()),
		Egress:     &e.Egress,
		Protocol:   &e.Protocol,
		RuleAction: new(ruleAction(e)),
		RuleNumber: new(int64(e.Number)),
	}
	switch e.Protocol {
	case numberTCP, numberUDP:
		out.PortRange = &gen.PortRange{From: new(int64(e.FromPort)), To: new(int64(e.ToPort))}
	case numberICMP:
		out.IcmpTypeCode = &gen.IcmpTypeCode{Type: new(int64(e.ICMPType)), Code: new(int64(e.ICMPCode))}
	}
	return out
}
