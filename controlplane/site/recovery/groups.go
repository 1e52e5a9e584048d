package recovery

import (
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// groupFor returns the ID of the security group here that stands for a described group, or "".
func (b *builder) groupFor(id string) string {
	n := slices.IndexFunc(b.vpc.Groups, func(g Group) bool { return g.ID == id })
	if n < 0 {
		return ""
	}
	for _, candidate := range []string{b.paired(id, b.owner), b.vpc.Groups[n].Origin} {
		if g := store.SecurityGroups.Get(b.Tx, candidate); g != nil && g.VPC == b.here {
			return g.ID
		}
	}
	return ""
}

// addGroups creates the missing security groups first, and then their rules, because rules refer to groups.
func (b *builder) addGroups() error {
	var added []Group
	for _, g := range b.vpc.Groups {
		if b.groupFor(g.ID) != "" {
			continue
		}
		if err := b.optional("the security group "+Printable(g.Name), func() error { return b.createEmptyGroup(g) }); err != nil {
			return err
		}
		if b.groupFor(g.ID) != "" {
			added = append(added, g)
		}
	}

	for _, g := range added {
		for _, rule := range g.Rules {
			// Rules only allow, so a missing rule opens nothing.
			what := fmt.Sprintf("a rule of the security group %s", Printable(g.Name))
			if err := b.optional(what, func() error { return b.authorize(g, rule) }); err != nil {
				return err
			}
		}
	}
	return nil
}

// createEmptyGroup creates a group, and removes the rules that every new group has.
func (b *builder) createEmptyGroup(g Group) error {
	id := b.unusedDefaultGroup(g)
	if id == "" {
		f := with("VpcId", b.here, "GroupName", g.Name, "GroupDescription", g.Description).tagged(1, "security-group", b.tagsOf(g.Resource))
		made, err := call[gen.CreateSecurityGroupResult](b.Receiver, b.owner, "CreateSecurityGroup", f)
		if err != nil {
			return err
		}
		id = *made.GroupId
	}

	for _, rule := range slices.Collect(store.SecurityRulesByGroup.All(b.Tx, id)) {
		if err := b.do("RevokeSecurityGroup"+direction(rule.Egress), with("GroupId", id, "SecurityGroupRuleId.1", rule.ID)); err != nil {
			return err
		}
	}
	return b.pair(id, g.ID)
}

// unusedDefaultGroup returns the default group of a VPC that this transaction has created, if g is a default group.
// Otherwise it returns "". The default group of an older VPC protects other instances, and must keep its rules.
func (b *builder) unusedDefaultGroup(g Group) string {
	isDefault := func(g *model.SecurityGroup) bool { return g.Name == "default" }
	groups := slices.Collect(store.SecurityGroupsByVPC.All(b.Tx, b.here))
	if n := slices.IndexFunc(groups, isDefault); b.isNew && g.Name == "default" && n >= 0 {
		return groups[n].ID
	}
	return ""
}

func direction(egress bool) string {
	if egress {
		return "Egress"
	}
	return "Ingress"
}

func (b *builder) authorize(g Group, rule Rule) error {
	const permission = "IpPermissions.1."
	f := with("GroupId", b.groupFor(g.ID), permission+"IpProtocol", rule.Protocol)
	if slices.Contains([]string{"tcp", "udp", "icmp", "icmpv6"}, rule.Protocol) {
		f.set(permission+"FromPort", rule.From).set(permission+"ToPort", rule.To)
	}

	var peer string
	switch {
	case rule.Group != "" && b.groupFor(rule.Group) == "":
		return errors.New("the group that it names is missing")
	case rule.Group != "":
		peer = permission + "Groups.1."
		f.set(peer+"GroupId", b.groupFor(rule.Group))
	case rule.CIDR.Addr().Is6():
		peer = permission + "Ipv6Ranges.1."
		f.set(peer+"CidrIpv6", rule.CIDR)
	default:
		peer = permission + "IpRanges.1."
		f.set(peer+"CidrIp", rule.CIDR)
	}
	f.set(peer+"Description", rule.Description)

	// A prefix list can repeat the block of another rule.
	if err := b.do("AuthorizeSecurityGroup"+direction(rule.Egress), f); !apierr.Is(err, "InvalidPermission.Duplicate") {
		return err
	}
	return nil
}
