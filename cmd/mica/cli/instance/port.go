package instance

import (
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const portsHelp = "PORTS is a list such as 80,443,53/udp,8000-8010,icmp."

func portCommand() *cobra.Command {
	open := onFirewall(&cobra.Command{
		Use: "open INSTANCE PORTS", Short: "Open ports in an instance's security group", Args: cobra.ExactArgs(2),
		Long:    portsHelp + " If other instances use the same security group, the command asks first.",
		Example: "  mica port open web 80,443\n  mica port open db 5432 --from 10.0.0.0/8",
	}, (*firewall).open)
	open.Flags().StringSlice("from", nil, "`addresses` or CIDR blocks that may connect (default: all addresses)")
	open.Flags().String("security-group", "", "`name` or ID of the group to change (default: the instance's own group)")

	shut := onFirewall(&cobra.Command{
		Use: "close INSTANCE PORTS", Short: "Remove the rules that open ports of an instance", Args: cobra.ExactArgs(2),
		Long: portsHelp + " The command removes the rules for exactly these ports, and fails if\n" +
			"another rule keeps them open. If other instances use the same security group, the command asks first.",
		Example: "  mica port close web 80",
	}, (*firewall).close)
	shut.Flags().StringSlice("from", nil, "remove only the rules for these `addresses` or CIDR blocks")

	list := onFirewall(&cobra.Command{
		Use: "list INSTANCE", Short: "List the open ports of an instance", Args: cobra.ExactArgs(1),
		Example: "  mica port list web",
	}, (*firewall).list)

	group := &cobra.Command{Use: "port", Short: "Open, close and list the ports of an instance"}
	return cli.Group(group, cli.WithYes(open), cli.WithYes(shut), cli.WithJSON(list))
}

// portRequest is what a command line asks to open or close.
type portRequest struct {
	ports   []recipe.Ports
	sources []netip.Prefix // empty without --from
}

// parsePortRequest refuses empty values, because an unset variable in a script must not widen a rule.
func parsePortRequest(cmd *cobra.Command, list string) (r portRequest, err error) {
	if r.ports, err = parsePorts(list); err != nil {
		return r, err
	}
	if len(r.ports) == 0 {
		return r, errors.New("specify at least one port, such as 80 or 53/udp")
	}

	sources, _ := cmd.Flags().GetStringSlice("from") // both commands have the flag
	if cmd.Flags().Changed("from") && len(sources) == 0 {
		return r, errors.New("--from is empty; specify an address or a CIDR block")
	}
	for _, text := range sources {
		source, err := parseSource(strings.TrimSpace(text))
		if err != nil {
			return r, fmt.Errorf("--from: %w", err)
		}
		r.sources = append(r.sources, source)
	}
	return r, nil
}

func parseSource(text string) (netip.Prefix, error) {
	if address, err := netip.ParseAddr(text); err == nil {
		return netip.PrefixFrom(address, address.BitLen()), nil
	}

	block, err := netip.ParsePrefix(text)
	if err != nil {
		return block, fmt.Errorf("%q is not an address or a CIDR block", text)
	}
	if block != block.Masked() {
		return block, fmt.Errorf("%s is ambiguous; write %s for the address or %s for the block", text, block.Addr(), block.Masked())
	}
	return block, nil
}

func (f *firewall) list([]string) error {
	return cli.Result(f.cmd, f.rules, nil, func() {
		sharedWith := map[string]string{}
		for group := range f.groupNames {
			sharedWith[group] = f.describeOthers(group)
		}

		cli.Table(f.cmd, f.rules, cli.Row{"ports", "from", "security group", "shared with", "id"}, func(r openPort) cli.Row {
			return cli.Row{r.ports(), r.Source, cli.Printable(r.GroupName), sharedWith[r.GroupID], r.ID}
		})
	})
}

func (f *firewall) open(args []string) error {
	r, err := parsePortRequest(f.cmd, args[0])
	if err != nil {
		return err
	}
	if len(r.sources) == 0 {
		r.sources = f.allAddresses()
	}

	group, err := f.groupToOpen()
	if err != nil {
		return err
	}
	if err := f.confirmShared(group); err != nil {
		return err
	}

	// One duplicate would fail a request with several rules.
	for _, p := range r.ports {
		for _, source := range r.sources {
			request := &gen.AuthorizeSecurityGroupIngressRequest{GroupId: &group, IpPermissions: []*gen.IpPermission{permission(p, source)}}
			err := client.Call(f.cmd.Context(), f.api.Client, request)
			if err != nil && !apierr.Is(err, "InvalidPermission.Duplicate") {
				return fmt.Errorf("cannot open %s: %w", formatPorts(p), err)
			}

			from := cli.Either(source.Bits() == 0, "all addresses ("+source.String()+")", source.String())
			cli.Printf(f.cmd, "%s of %s is open to %s.\n", formatPorts(p), client.Label(f.instance), from)
		}
	}
	return nil
}

// allAddresses returns the whole internet, in the versions of IP that the instance has.
func (f *firewall) allAddresses() (all []netip.Prefix) {
	if !isIPv6Only(f.instance) {
		all = append(all, netip.PrefixFrom(netip.IPv4Unspecified(), 0))
	}
	if ptr.Val(f.instance.Ipv6Address) != "" {
		all = append(all, netip.PrefixFrom(netip.IPv6Unspecified(), 0))
	}
	return all
}

func permission(p recipe.Ports, source netip.Prefix) *gen.IpPermission {
	out := &gen.IpPermission{IpProtocol: &p.Protocol, FromPort: &p.From, ToPort: &p.To}
	if source.Addr().Is4() {
		out.IpRanges = []*gen.IpRange{{CidrIp: new(source.String())}}
		return out
	}

	out.IpProtocol = new(strings.Replace(p.Protocol, "icmp", "icmpv6", 1))
	out.Ipv6Ranges = []*gen.Ipv6Range{{CidrIpv6: new(source.String())}}
	return out
}

// groupToOpen returns the ID of the group that the flag names, or else of a group that only this instance uses, or else of its only group.
func (f *firewall) groupToOpen() (string, error) {
	groups := f.instance.SecurityGroups
	if f.cmd.Flags().Changed("security-group") {
		names := func(g *gen.GroupIdentifier) []string { return []string{*g.GroupId, ptr.Val(g.GroupName)} }
		g, err := cli.Pick(groups, cli.String(f.cmd, "security-group"), "security group of the instance", "mica show "+*f.instance.InstanceId, names)
		return ptr.Val(ptr.Val(g).GroupId), err
	}

	for _, g := range groups {
		if len(groups) == 1 || len(f.others[*g.GroupId]) == 0 {
			return *g.GroupId, nil
		}
	}
	return "", fmt.Errorf("%s shares all of its security groups; choose one with --security-group", client.Label(f.instance))
}

// confirmShared asks before a change of groups that also protect something else.
func (f *firewall) confirmShared(groups ...string) error {
	shared := false
	for _, id := range groups {
		if len(f.others[id]) > 0 {
			shared = true
			f.cmd.PrintErrf("The security group %s is shared, so the change also applies to %s.\n",
				cli.Label(f.groupNames[id], id), f.describeOthers(id))
		}
	}
	if !shared {
		return nil
	}
	return cli.AskToProceed(f.cmd, "Continue?")
}

func (f *firewall) close(args []string) error {
	r, err := parsePortRequest(f.cmd, args[0])
	if err != nil {
		return err
	}

	byGroup := map[string][]openPort{}
	var remaining []string
	for _, rule := range f.rules {
		if r.names(rule) {
			byGroup[rule.GroupID] = append(byGroup[rule.GroupID], rule)
		} else if r.overlaps(rule) {
			remaining = append(remaining, fmt.Sprintf("%s from %s (%s in %s)", rule.ports(), rule.Source, rule.ID, rule.GroupID))
		}
	}

	groups := slices.Sorted(maps.Keys(byGroup))
	if err := f.confirmShared(groups...); err != nil {
		return err
	}
	for _, group := range groups {
		ids := cli.Map(byGroup[group], func(rule openPort) string { return rule.ID })
		request := &gen.RevokeSecurityGroupIngressRequest{GroupId: &group, SecurityGroupRuleIds: ids}
		if err := client.Call(f.cmd.Context(), f.api.Client, request); err != nil {
			return err
		}
		for _, rule := range byGroup[group] {
			cli.Printf(f.cmd, "Removed the rule for %s from %s.\n", rule.ports(), rule.Source)
		}
	}

	if len(remaining) > 0 {
		return fmt.Errorf("these rules still open some of the ports, so close them too:\n  %s", strings.Join(remaining, "\n  "))
	}
	if len(groups) == 0 {
		cli.Printf(f.cmd, "No rule opens %s of %s.\n", args[0], client.Label(f.instance))
	}
	return nil
}

// names reports whether a rule is for exactly one of the request's ranges and sources.
func (r portRequest) names(rule openPort) bool {
	source, _ := netip.ParsePrefix(rule.Source) // a group or a prefix list equals no block
	return slices.Contains(r.ports, rule.span()) && (len(r.sources) == 0 || slices.Contains(r.sources, source))
}

// overlaps reports whether a rule lets some of the request's traffic in.
func (r portRequest) overlaps(rule openPort) bool {
	source, _ := netip.ParsePrefix(rule.Source) // a group or a prefix list overlaps no block
	if len(r.sources) > 0 && !slices.ContainsFunc(r.sources, source.Overlaps) {
		return false
	}

	open := rule.span()
	return open.Protocol == allProtocols || slices.ContainsFunc(r.ports, func(p recipe.Ports) bool {
		return p.Protocol == open.Protocol && (p.Protocol == "icmp" || (p.From <= open.To && open.From <= p.To))
	})
}
