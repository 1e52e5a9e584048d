package jobs

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// launchGroupPrefix begins the names of the groups that the launch form and mica launch create.
const launchGroupPrefix = "launch-"

// groupsOfLaunch returns the groups that were created for an instance's launch. A clone gets a copy of such a group, so that
// opening a port on one instance does not open it on the other. The clone joins the source's other groups.
func groupsOfLaunch(r store.Reader, i *model.Instance) (out []*model.SecurityGroup) {
	for _, id := range store.Interfaces.Get(r, i.Interfaces[0]).Groups {
		if g := store.SecurityGroups.Get(r, id); g != nil && strings.HasPrefix(g.Name, launchGroupPrefix) {
			out = append(out, g)
		}
	}
	return out
}

var notInGroupName = regexp.MustCompile(`[^\w.-]+`)

func (p *clone) copyGroups(r *job.Run) error {
	source, err := living(r.Call, p.Source)
	if err != nil {
		return err
	}
	for n, g := range groupsOfLaunch(r, source) {
		name := fmt.Sprintf("%s%s-%s%d", launchGroupPrefix, notInGroupName.ReplaceAllString(p.Name, "-"), r.Job.ID[len(r.Job.ID)-5:], n)
		made, err := kit.Do[gen.CreateSecurityGroupResult](r.Env, r.Call, "ec2:CreateSecurityGroup", &gen.CreateSecurityGroupRequest{
			GroupName: &name, Description: &g.Description, VpcId: &g.VPC, TagSpecifications: tagSpec("security-group", userTags(g.Tags, "Name")),
		})
		if err != nil {
			return err
		}
		p.Groups = append(p.Groups, *made.GroupId)
		if err := copyRules(r, g.ID, *made.GroupId); err != nil {
			return err
		}
	}
	return nil
}

// rule is a security group's rule without its ID, so that the rules of two groups can be compared.
type rule struct {
	egress     bool
	permission *gen.IpPermission
}

func (x rule) equal(other rule) bool {
	a, _ := json.Marshal(x.permission) // plain values
	b, _ := json.Marshal(other.permission)
	return x.egress == other.egress && string(a) == string(b)
}

// rulesOf returns a group's rules. A rule that refers to the group itself refers to the group "as" instead.
func rulesOf(r *job.Run, group, as string) (out []rule, err error) {
	found, err := kit.Do[gen.DescribeSecurityGroupRulesResult](r.Env, r.Call, "ec2:DescribeSecurityGroupRules", &gen.DescribeSecurityGroupRulesRequest{
		Filters: []*gen.Filter{{Name: new("group-id"), Values: []string{group}}},
	})
	if err != nil {
		return nil, err
	}

	for _, x := range found.SecurityGroupRules {
		p := &gen.IpPermission{IpProtocol: x.IpProtocol, FromPort: x.FromPort, ToPort: x.ToPort}
		switch to := x.ReferencedGroupInfo; {
		case x.CidrIpv4 != nil:
			p.IpRanges = []*gen.IpRange{{CidrIp: x.CidrIpv4, Description: x.Description}}
		case x.CidrIpv6 != nil:
			p.Ipv6Ranges = []*gen.Ipv6Range{{CidrIpv6: x.CidrIpv6, Description: x.Description}}
		case x.PrefixListId != nil:
			p.PrefixListIds = []*gen.PrefixListId{{PrefixListId: x.PrefixListId, Description: x.Description}}
		case *to.GroupId == group:
			p.UserIdGroupPairs = []*gen.UserIdGroupPair{{GroupId: &as, Description: x.Description}}
		default:
			p.UserIdGroupPairs = []*gen.UserIdGroupPair{{GroupId: to.GroupId, UserId: to.UserId, Description: x.Description}}
		}
		out = append(out, rule{*x.IsEgress, p})
	}
	return out, nil
}

// copyRules gives a new group, which has only the default egress rules, the rules of another.
func copyRules(r *job.Run, from, to string) error {
	wanted, err := rulesOf(r, from, to)
	if err != nil {
		return err
	}
	defaults, err := rulesOf(r, to, to)
	if err != nil {
		return err
	}

	var calls []call
	for _, x := range defaults {
		if !slices.ContainsFunc(wanted, x.equal) {
			calls = append(calls, call{"RevokeSecurityGroupEgress", &gen.RevokeSecurityGroupEgressRequest{GroupId: &to, IpPermissions: []*gen.IpPermission{x.permission}}})
		}
	}
	for _, x := range wanted {
		permissions := []*gen.IpPermission{x.permission}
		switch {
		case slices.ContainsFunc(defaults, x.equal):
		case x.egress:
			calls = append(calls, call{"AuthorizeSecurityGroupEgress", &gen.AuthorizeSecurityGroupEgressRequest{GroupId: &to, IpPermissions: permissions}})
		default:
			calls = append(calls, call{"AuthorizeSecurityGroupIngress", &gen.AuthorizeSecurityGroupIngressRequest{GroupId: &to, IpPermissions: permissions}})
		}
	}
	return run(r, calls...)
}

// deleteGroups fails, and so is repeated, until the terminated clone has left its groups.
func (p *clone) deleteGroups(r *job.Run) error {
	for _, id := range p.Groups {
		if store.SecurityGroups.Get(r, id) == nil {
			continue
		}
		if err := run(r, call{"DeleteSecurityGroup", &gen.DeleteSecurityGroupRequest{GroupId: &id}}); err != nil {
			return err
		}
	}
	return nil
}
