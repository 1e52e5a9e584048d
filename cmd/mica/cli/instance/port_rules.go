package instance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/base/ptr"
)

// allProtocols is the protocol of a rule for all traffic.
const allProtocols = "-1"

// firewall has the security groups of an instance's primary interface.
type firewall struct {
	cmd      *cobra.Command
	api      *cli.API
	instance *gen.Instance

	groupNames map[string]string   // by the group's ID
	others     map[string][]string // the other instances and interfaces, by the ID of the group that they use
	rules      []openPort
}

// openPort is an inbound rule in the output of --json.
type openPort struct {
	ID         string   `json:"id"`
	Protocol   string   `json:"protocol"`
	From       int64    `json:"from_port"`
	To         int64    `json:"to_port"`
	Source     string   `json:"source"`
	GroupID    string   `json:"security_group_id"`
	GroupName  string   `json:"security_group"`
	SharedWith []string `json:"shared_with"`
}

// span returns a rule's ports as parsePorts would, which has one word for both versions of ICMP.
func (r openPort) span() recipe.Ports {
	protocol := cli.Either(r.Protocol == "icmpv6" || r.Protocol == "58", "icmp", r.Protocol)
	return recipe.Ports{Protocol: protocol, From: r.From, To: r.To}
}

func (r openPort) ports() string { return formatPorts(r.span()) }

func formatPorts(p recipe.Ports) string {
	switch {
	case p.Protocol == allProtocols:
		return "all"
	case p.Protocol == "icmp" && p.From >= 0:
		return fmt.Sprintf("icmp type %d", p.From)
	case p.Protocol == "icmp":
		return p.Protocol
	case p.Protocol != "tcp" && p.Protocol != "udp":
		return "protocol " + p.Protocol
	case p.From == p.To:
		return fmt.Sprintf("%d/%s", p.From, p.Protocol)
	}
	return fmt.Sprintf("%d-%d/%s", p.From, p.To, p.Protocol)
}

// mostSummarized is how many items summarize lists.
const mostSummarized = 3

// summarize lists the first few of some items.
func summarize(items []string) string {
	if len(items) <= mostSummarized {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:mostSummarized], ", "), len(items)-mostSummarized)
}

// describeOthers names the first few of the other instances and interfaces that use a group.
func (f *firewall) describeOthers(group string) string {
	others := f.others[group]
	label := f.api.InstanceLabels(f.cmd.Context(), others[:min(len(others), mostSummarized)])
	return summarize(cli.Map(others, label))
}

// onFirewall makes a command run with the firewall of the instance in its first argument.
func onFirewall(c *cobra.Command, run func(*firewall, []string) error) *cobra.Command {
	return onInstance(c, func(api *cli.API, i *gen.Instance, args []string) error {
		if len(i.SecurityGroups) == 0 {
			return fmt.Errorf("%s has no security group", client.Label(i))
		}

		f := &firewall{cmd: c, api: api, instance: i, groupNames: map[string]string{}, others: map[string][]string{}}
		groups := client.Filter("group-id")
		for _, g := range i.SecurityGroups {
			f.groupNames[*g.GroupId] = ptr.Val(g.GroupName)
			groups.Values = append(groups.Values, *g.GroupId)
		}

		if err := f.readOthers(groups); err != nil {
			return fmt.Errorf("find out what else uses the instance's security groups: %w", err)
		}
		if err := f.readRules(groups); err != nil {
			return err
		}
		if ptr.Val(i.OutpostArn) != "" {
			c.PrintErrln("Security groups do not apply on the instance's LAN, so all of its ports are open there.")
		}
		return run(f, args)
	})
}

// readOthers asks for interfaces, because load balancers and file systems use security groups too.
func (f *firewall) readOthers(groups *gen.Filter) error {
	request := &gen.DescribeNetworkInterfacesRequest{Filters: []*gen.Filter{groups}}
	all, err := client.All(f.cmd.Context(), f.api.Client, request, func(page *gen.DescribeNetworkInterfacesResult) []*gen.NetworkInterface {
		return page.NetworkInterfaces
	})

	for _, n := range all {
		user := cmp.Or(ptr.Val(ptr.Val(n.Attachment).InstanceId), *n.NetworkInterfaceId)
		for _, g := range n.Groups {
			if user != *f.instance.InstanceId && !slices.Contains(f.others[*g.GroupId], user) {
				f.others[*g.GroupId] = append(f.others[*g.GroupId], user)
			}
		}
	}
	return err
}

func (f *firewall) readRules(groups *gen.Filter) error {
	request := &gen.DescribeSecurityGroupRulesRequest{Filters: []*gen.Filter{groups}}
	all, err := client.All(f.cmd.Context(), f.api.Client, request, func(page *gen.DescribeSecurityGroupRulesResult) []*gen.SecurityGroupRule {
		return page.SecurityGroupRules
	})

	for _, r := range all {
		if ptr.Val(r.IsEgress) {
			continue
		}
		f.rules = append(f.rules, openPort{
			ID: *r.SecurityGroupRuleId, Protocol: ptr.Val(r.IpProtocol), From: ptr.Val(r.FromPort), To: ptr.Val(r.ToPort),
			Source:  ptr.Val(cmp.Or(r.CidrIpv4, r.CidrIpv6, r.PrefixListId, ptr.Val(r.ReferencedGroupInfo).GroupId)),
			GroupID: *r.GroupId, GroupName: f.groupNames[*r.GroupId], SharedWith: append([]string{}, f.others[*r.GroupId]...),
		})
	}

	slices.SortFunc(f.rules, func(a, b openPort) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Protocol, b.Protocol), cmp.Compare(a.Source, b.Source))
	})
	return err
}
