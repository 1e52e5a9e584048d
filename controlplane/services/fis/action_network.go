package fis

import (
	"cmp"
	"errors"
	"maps"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The scopes of aws:network:disrupt-connectivity. AWS's scopes for S3 and DynamoDB are missing, because guests reach Mica's
// services at a link-local address, which network ACLs do not filter.
const (
	scopeAll        = "all"
	scopeZone       = "availability-zone"
	scopeVPC        = "vpc"
	scopePrefixList = "prefix-list"
)

const (
	prefixListParameter = "prefixListIdentifier"
	// maxBlockingEntries replaces the account's quota of ACL rules, because the original ACL may already be at that quota.
	maxBlockingEntries = 400
	// defaultRuleNumber is the number of the rule that denies everything at the end of an ACL.
	defaultRuleNumber = 32767
)

var disruptAction = &actionType{
	description: "Block the traffic of subnets with a temporary network ACL.", targetKey: "Subnets", targetType: subnetTarget,
	parameters: map[string]parameter{
		"duration": durationParameter,
		"scope": {
			description: "The traffic to block: all, availability-zone, vpc or prefix-list.", required: true,
			check: oneOf(scopeAll, scopeZone, scopeVPC, scopePrefixList),
		},
		prefixListParameter: {description: "The ID, ARN or name of one of your prefix lists, for the scope prefix-list."},
	},
	check: func(_ model.Owned, parameters map[string]string) error {
		if (parameters["scope"] == scopePrefixList) != (parameters[prefixListParameter] != "") {
			return errors.New("the scope prefix-list and the parameter prefixListIdentifier must be used together")
		}
		return nil
	},
	duration: "duration", undo: reconnectSubnet,
	inject: func(a *actionRun, role *action.Call) error {
		for _, id := range a.resources {
			if err := disconnectSubnet(a, role, id); err != nil {
				return err
			}
		}
		return nil
	},
}

// disconnectSubnet gives a subnet a new network ACL. The original ACL is not changed, because other subnets may share it.
func disconnectSubnet(a *actionRun, role *action.Call, id string) error {
	subnet := store.Subnets.Get(a.tx, id)
	original := aclOf(a.tx, subnet)
	if original == nil {
		return apierr.New(codeTarget, "The subnet %s no longer exists.", id)
	}
	if other := store.FaultsByResource.First(a.tx, id); other != nil {
		return apierr.New(codeTarget, "The subnet %s is already disrupted by the action %s of the experiment %s.",
			id, other.Action, other.Experiment)
	}
	entries, err := blockingEntries(a, role, subnet, original)
	if err != nil {
		return err
	}
	blocking, err := createACL(a, role, subnet.VPC, entries)
	if err != nil {
		return err
	}
	const replace = "ec2:ReplaceNetworkAclAssociation"
	moved, err := kit.Do[gen.ReplaceNetworkAclAssociationResult](a.Env, role, replace,
		&gen.ReplaceNetworkAclAssociationRequest{AssociationId: new(original.Subnets[id]), NetworkAclId: &blocking})
	if err != nil {
		return err
	}
	if err := a.record(model.Fault{Resource: id, BlockingACL: blocking, OriginalACL: original.ID, Association: original.Subnets[id]}); err != nil {
		return err
	}

	// The permissions to undo the fault are checked now, so that losing them cannot leave the subnet disconnected.
	return cmp.Or(
		a.Check(role, replace, &gen.ReplaceNetworkAclAssociationRequest{AssociationId: moved.NewAssociationId, NetworkAclId: &original.ID}),
		a.Check(role, "ec2:DeleteNetworkAcl", &gen.DeleteNetworkAclRequest{NetworkAclId: &blocking}),
	)
}

// aclOf returns a subnet's network ACL, or nil if the subnet is nil.
func aclOf(r store.Reader, subnet *model.Subnet) *model.NetworkACL {
	if subnet == nil {
		return nil
	}
	for acl := range store.NetworkACLsByVPC.All(r, subnet.VPC) {
		if acl.Subnets[subnet.ID] != "" {
			return acl
		}
	}
	return nil
}

// createACL creates a network ACL with the entries in the given order, and returns its ID.
func createACL(a *actionRun, role *action.Call, vpc string, entries []model.ACLEntry) (string, error) {
	if len(entries) > maxBlockingEntries {
		return "", apierr.New(codeTarget, "This scope needs a network ACL with %d rules, but the limit is %d.", len(entries), maxBlockingEntries)
	}
	tags := []*gen.TagSpecification{{ResourceType: new("network-acl"), Tags: []*gen.Tag{{Key: new("managedByFIS"), Value: new("true")}}}}
	created, err := kit.Do[gen.CreateNetworkAclResult](a.Env, role, "ec2:CreateNetworkAcl",
		&gen.CreateNetworkAclRequest{VpcId: &vpc, TagSpecifications: tags})
	if err != nil {
		return "", err
	}
	acl := *store.NetworkACLs.Get(a.tx, *created.NetworkAcl.NetworkAclId)
	if err := a.Check(role, "ec2:CreateNetworkAclEntry", &gen.CreateNetworkAclEntryRequest{NetworkAclId: &acl.ID}); err != nil {
		return "", err
	}
	for i, entry := range entries {
		entry.Number = i + 1
		acl.Entries = append(acl.Entries, entry)
	}
	return acl.ID, store.NetworkACLs.Put(a.tx, &acl)
}

// blockingEntries returns rules that deny the traffic in the action's scope, and treat other traffic as the original ACL does.
func blockingEntries(a *actionRun, role *action.Call, subnet *model.Subnet, original *model.NetworkACL) ([]model.ACLEntry, error) {
	kept := slices.DeleteFunc(slices.Clone(original.Entries), func(e model.ACLEntry) bool { return e.Number >= defaultRuleNumber })
	slices.SortStableFunc(kept, func(x, y model.ACLEntry) int { return x.Number - y.Number })
	var blocked []netip.Prefix
	switch a.Parameters["scope"] {
	case scopeAll:
		return nil, nil
	case scopeVPC:
		vpc := store.VPCs.Get(a.tx, subnet.VPC)
		return restrictTo(kept, slices.Concat(vpc.CIDRs(), vpc.IPv6CIDRs())), nil
	case scopeZone:
		for other := range store.SubnetsByVPC.All(a.tx, subnet.VPC) {
			if other.Zone != subnet.Zone {
				blocked = append(blocked, other.CIDR, other.IPv6.CIDR)
			}
		}
	case scopePrefixList:
		list, err := findPrefixList(a, role)
		if err != nil {
			return nil, err
		}
		blocked = kit.Map(list.Entries, func(e model.PrefixEntry) netip.Prefix { return e.CIDR })
	}
	var denials []model.ACLEntry
	for _, block := range blocked {
		if block.IsValid() {
			inbound, outbound := model.ACLEntry{Protocol: "-1"}, model.ACLEntry{Protocol: "-1", Egress: true}
			denials = append(denials, withBlock(inbound, block), withBlock(outbound, block))
		}
	}
	return append(denials, kept...), nil
}

// restrictTo narrows rules to the addresses in some blocks, so that the default rule denies all other addresses.
func restrictTo(entries []model.ACLEntry, blocks []netip.Prefix) (out []model.ACLEntry) {
	for _, entry := range entries {
		own := cmp.Or(entry.CIDR, entry.IPv6CIDR)
		for _, block := range blocks {
			switch {
			case !own.Overlaps(block):
			case own.Bits() >= block.Bits():
				out = append(out, entry)
			default:
				out = append(out, withBlock(entry, block))
			}
		}
	}
	return out
}

func withBlock(entry model.ACLEntry, block netip.Prefix) model.ACLEntry {
	if block.Addr().Is4() {
		entry.CIDR = block
	} else {
		entry.IPv6CIDR = block
	}
	return entry
}

func findPrefixList(a *actionRun, role *action.Call) (*model.PrefixList, error) {
	name := a.Parameters[prefixListParameter]
	var found []*model.PrefixList
	for l := range store.PrefixListsByAccount.All(a.tx, a.e.Account) {
		if l.Owned == a.e.Owned && (name == l.ID || name == l.Name || name == l.ARNOf("ec2", "prefix-list/"+l.ID)) {
			found = append(found, l)
		}
	}
	if len(found) != 1 {
		return nil, apierr.New(codeTarget, "%d of your prefix lists match %.200q. Give the ID of one list.", len(found), name)
	}
	return found[0], a.Check(role, "ec2:GetManagedPrefixListEntries", &gen.GetManagedPrefixListEntriesRequest{PrefixListId: &found[0].ID})
}

// reconnectSubnet gives a subnet its original ACL, unless a user has chosen another ACL since. It writes the rows itself,
// because the association must get its old ID back: Terraform has stored that ID.
func reconnectSubnet(a *actionRun, f *model.Fault) error {
	blocking, original := store.NetworkACLs.Get(a.tx, f.BlockingACL), store.NetworkACLs.Get(a.tx, f.OriginalACL)
	if blocking == nil {
		return nil
	}
	blocking = new(*blocking)
	if original != nil && blocking.Subnets[f.Resource] != "" {
		restored := *original
		restored.Subnets = map[string]string{f.Resource: f.Association}
		maps.Copy(restored.Subnets, original.Subnets)
		if err := store.NetworkACLs.Put(a.tx, &restored); err != nil {
			return err
		}
		blocking.Subnets = maps.Clone(blocking.Subnets)
		delete(blocking.Subnets, f.Resource)
	}
	// The ACL stays if a user has given it to another subnet, also while a second experiment disrupts that subnet.
	inUse := len(blocking.Subnets) > 0
	for other := range store.FaultsByAccount.All(a.tx, f.Account) {
		inUse = inUse || other.OriginalACL == blocking.ID
	}
	if inUse {
		return store.NetworkACLs.Put(a.tx, blocking)
	}
	return store.NetworkACLs.Delete(a.tx, blocking.ID)
}
