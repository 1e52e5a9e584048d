// Package explain has the operator's commands that show why something happened: explain, events and log.
package explain

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{explainCommand(), eventsCommand(), logCommand()}
}

func explainCommand() *cobra.Command {
	instance := &cobra.Command{
		Use: "instance NAME|ID", Short: "Show an instance's state, boots and resources on its host",
		Args: cobra.ExactArgs(1),
		Long: "Show an instance's record, network interfaces, security groups and boot history. Also show its resources on\n" +
			"the host, with the commands that inspect them.",
		Example: "  mica explain instance web",
		RunE: func(cmd *cobra.Command, args []string) error {
			path := cli.Path("/v1/instances", args[0])
			if cli.WantsJSON(cmd) {
				return printResponse(cmd, path)
			}
			e, err := cli.Get[adminapi.Explanation](cmd, path)
			return cli.Result(cmd, e, err, func() { printExplanation(cmd.OutOrStdout(), &e) })
		},
	}
	return cli.Group(&cobra.Command{
		Use: "explain", Short: "Explain an instance, a network path or a permission decision",
	},
		cli.WithJSON(instance), explainPathCommand(), explainAccessCommand())
}

func printExplanation(w io.Writer, e *adminapi.Explanation) {
	if e.Stray != nil {
		host.PrintStray(w, e.Stray)
	}
	i := e.Record
	fmt.Fprintf(w, "Instance %s %q: %s\n", i.ID, e.Instance.Name, e.Instance.State)
	if e.Reason.Message != e.Reason.Code { // "pending" is left over from the launch, and is not informative
		fmt.Fprintf(w, "  reason      %s\n", e.Reason.Message)
	}
	fmt.Fprintf(w, "  record      %s from %s in %s, desired state %s, boot %d\n",
		i.Type, i.ImageID, i.Zone, i.Effective(), i.Epoch)
	fmt.Fprintf(w, "  metadata    tokens %s, hop limit %d, endpoint %s\n",
		i.Metadata.HTTPTokens, i.Metadata.HopLimit, i.Metadata.HTTPEndpoint)
	if v := e.Volume; v != nil {
		fmt.Fprintf(w, "  root        %s, %d GiB, %s", v.ID, v.SizeGiB, v.State)
		if v.ImageDigest != "" {
			fmt.Fprintf(w, ", based on image %.12s", v.ImageDigest)
		}
		fmt.Fprintln(w)
	}

	for _, n := range e.Interfaces {
		public := cli.Either(n.PublicIP.IsValid(), n.PublicIP.String(), "none")
		private := fmt.Sprintf(cli.Either(n.IPv6Only(), "IPv6-only (link-local %s)", "%s"), n.PrivateIP)
		fmt.Fprintf(w, "  interface   %s %s in %s, public %s, groups %s\n",
			n.ID, private, n.Subnet, public, strings.Join(n.Groups, " "))
		cli.Lines(w, "    ipv6 address %s", n.IPv6Addrs())
		cli.Lines(w, "    ipv6 prefix %s", n.IPv6Prefixes)
	}
	for _, a := range e.Instance.OutsideIPv6 {
		fmt.Fprintf(w, "  outside     %s stands for %s on the LAN\n", a.Outside, a.Inside)
	}
	for _, g := range e.Groups {
		fmt.Fprintf(w, "  group       %s %q\n", g.ID, g.Name)
		cli.Lines(w, "    %s", cli.Map(g.Rules, ruleText))
	}

	for _, b := range e.Boots {
		printBoot(w, b)
	}
	host.PrintRebalanceMoves(w, e.Rebalanced)
	printOnHost(w, e)
}

func ruleText(r *model.SecurityRule) string {
	direction, peer := cli.Either(r.Egress, "out to", "in from"), r.Source
	if r.CIDR.IsValid() {
		peer = r.CIDR.String()
	}
	if r.IPv6CIDR.IsValid() {
		peer = r.IPv6CIDR.String()
	}
	what := r.Protocol
	if what == "-1" {
		what = "everything"
	} else if r.FromPort >= 0 && r.FromPort != r.ToPort {
		what += fmt.Sprintf(" %d-%d", r.FromPort, r.ToPort)
	} else if r.FromPort >= 0 {
		what += fmt.Sprintf(" %d", r.FromPort)
	}
	return fmt.Sprintf("%s %s %s %s", r.ID, what, direction, peer)
}

func printBoot(w io.Writer, b *model.Boot) {
	fmt.Fprintf(w, "\nBoot %d on %s: %s", b.Epoch, b.Host, b.Phase)
	if b.Cause != "" {
		fmt.Fprintf(w, " (%s)", b.Cause)
	}
	fmt.Fprintf(w, "\n  placed      %s\n", b.Placement)
	if m := b.Hardware.CPUModel; m.Name != "" {
		fmt.Fprintf(w, "  CPU model   %s\n", host.CPUModelText(m))
	}
	cli.Detail(w, "reported", b.Reason.Message)

	check := b.InstanceCheck()
	if b.Phase == model.PhaseRunning {
		cli.Detail(w, "status", string(check.Status))
	}
	cli.Detail(w, "impaired", cmp.Or(check.Reason, b.Impaired)) // an ended boot keeps the last problem that its host reported

	steps := slices.Clone(b.Steps)
	slices.SortStableFunc(steps, func(x, y model.BootEvent) int { return x.At.Compare(y.At) })
	for _, s := range steps {
		fmt.Fprintf(w, "  %+9.3fs  %-20s %s\n", s.At.Sub(b.Created).Seconds(), s.Name, s.Detail)
	}
}

// onHostReport is what the command reads of agent.OnHost. That type needs Linux.
type onHostReport struct {
	Host, Dir string
	Guest     []hypervisor.Guest
	Domain    hypervisor.Description
	Network   []struct {
		Kind, Name, Command string
		Present             bool
	}
	Leases, Problems []string
	Steps            []string `json:"next_steps"`
}

func printOnHost(w io.Writer, e *adminapi.Explanation) {
	if e.OnHostErr != "" {
		fmt.Fprintf(w, "\nOn the host: unknown: %s\n", e.OnHostErr)
	}
	if e.OnHost == nil {
		return
	}
	var h onHostReport
	if err := json.Unmarshal(e.OnHost, &h); err != nil {
		fmt.Fprintf(w, "\nOn the host: cannot parse the agent's response: %v\n", err)
		return
	}

	fmt.Fprintf(w, "\nOn host %s\n  directory   %s\n", h.Host, h.Dir)
	for _, g := range h.Guest {
		fmt.Fprintf(w, "  guest       boot %d is %s %s\n", g.Epoch, g.State, g.End)
	}
	for _, g := range h.Guest {
		for _, mac := range slices.Sorted(maps.Keys(g.NICs)) {
			fmt.Fprintf(w, "  interface   %-22s %s in the guest\n", mac, g.NICs[mac])
		}
	}
	cli.Detail(w, "lease", h.Leases...)
	for _, o := range h.Network {
		fmt.Fprintf(w, "  %-11s %-22s %s%s\n", o.Kind, o.Name, o.Command, cli.Either(o.Present, "", "   (missing!)"))
	}
	cli.Detail(w, "inspect", h.Domain.Commands...)
	cli.Detail(w, "next", h.Steps...)
	cli.Detail(w, "problem", h.Problems...)
	if h.Domain.Definition != "" {
		fmt.Fprintf(w, "\n%s\n", h.Domain.Definition)
	}
}

func explainAccessCommand() *cobra.Command {
	var given []string
	c := &cobra.Command{
		Use: "access WHO ACTION [RESOURCE]", Short: "Show which policy statement allows or denies an action",
		Args: cobra.RangeArgs(2, 3),
		Long: "Evaluate a request with the same code as a real API call, without performing the action.\n\n" +
			"WHO is the ARN of a user, role or account root, an access key ID, or a name that matches exactly one user or\n" +
			"role. RESOURCE is an ID or an ARN, and its current tags and properties are used. Use --given for condition\n" +
			"keys that would come from the request.",
		Example: "  mica explain access amy ec2:StopInstances i-0123456789abcdef0\n  mica explain access amy CreateVolume --given ec2:VolumeSize=500",
		RunE: func(cmd *cobra.Command, args []string) error {
			q := url.Values{"who": {args[0]}, "action": {args[1]}, "given": given}
			if len(args) > 2 {
				q.Set("resource", args[2])
			}
			e, err := cli.Get[iam.Explanation](cmd, "/v1/access/explain?"+q.Encode())
			return cli.Result(cmd, e, err, func() { printAccess(cmd.OutOrStdout(), &e) })
		},
	}
	c.Flags().StringArrayVar(&given, "given", nil, "condition key of the request, as `key=value`; can be repeated")
	c.Flags().Bool("json", false, "print the output as JSON, including all condition keys")
	return c
}

func printAccess(w io.Writer, e *iam.Explanation) {
	may := cli.Either(e.Decision == "allowed", "may", "may not")
	fmt.Fprintf(w, "%s %s perform %s on %s\n  because  %s\n", e.Who, may, e.Action, e.Resource, e.Because)
	for _, s := range e.Statements {
		fmt.Fprintf(w, "  %-7s  %s, statement %d, line %d\n", s.Effect, s.Policy, s.Statement, s.Line)
	}
	cli.Lines(w, "  warning  %s", e.Warnings)
}
