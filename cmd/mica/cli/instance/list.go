package instance

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// listedInstance is an instance in the output of --json.
type listedInstance struct {
	Name      string    `json:"name"`
	ID        string    `json:"id"`
	State     string    `json:"state"`
	Reason    string    `json:"state_reason,omitempty"`
	Status    string    `json:"status,omitempty"`   // of the status checks, while it is running
	Impaired  bool      `json:"impaired,omitempty"` // a status check fails
	Type      string    `json:"type"`
	Image     string    `json:"image_id"`
	PublicIP  string    `json:"public_ip"`
	PrivateIP string    `json:"private_ip"`
	IPv6      string    `json:"ipv6,omitempty"`
	Zone      string    `json:"zone"`
	Host      string    `json:"host,omitempty"` // only for the operator, on a server
	Launched  time.Time `json:"launched"`
}

func listInstance(i *gen.Instance) listedInstance {
	row := listedInstance{
		Name: client.Name(i), ID: *i.InstanceId, Type: ptr.Val(i.InstanceType), Image: ptr.Val(i.ImageId),
		State: client.State(i), Reason: ptr.Val(ptr.Val(i.StateReason).Message),
		Zone: ptr.Val(ptr.Val(i.Placement).AvailabilityZone), Launched: ptr.Val(i.LaunchTime),
		PublicIP: ptr.Val(i.PublicIpAddress), IPv6: ptr.Val(i.Ipv6Address),
	}
	// An instance that is only on a LAN does not use its private address.
	if ptr.Val(i.OutpostArn) == "" || len(i.NetworkInterfaces) != 1 {
		row.PrivateIP = ptr.Val(i.PrivateIpAddress)
	}
	return row
}

func lsCommand() *cobra.Command {
	c := cli.OnAPI(&cobra.Command{
		Use: "ls", Aliases: []string{"list"}, Short: "List your instances", Args: cobra.NoArgs,
		Example: "  mica ls\n" +
			"  mica ls --profile lab --json",
	}, listInstances)
	c.Flags().BoolP("all", "a", false, "include recently terminated instances")
	return cli.WithJSON(c)
}

func listInstances(cmd *cobra.Command, c *cli.API, _ []string) error {
	filters := []*gen.Filter{client.Live()}
	filters[0].Values = append(filters[0].Values, "shutting-down")
	if cli.Bool(cmd, "all") {
		filters = nil
	}
	found, err := c.Instances(cmd.Context(), filters...)
	if err != nil {
		return err
	}

	var rows []listedInstance
	statuses, hosts := instanceStatuses(cmd.Context(), c), hostsOfInstances(cmd)
	for _, i := range found {
		row := listInstance(i)
		row.Host = hosts[row.ID]
		row.setStatus(statuses[row.ID])
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b listedInstance) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})

	if len(rows) == 0 && !cli.WantsJSON(cmd) {
		cmd.PrintErrf("You have no instances in %s. Create one with `mica launch debian/12 NAME`.\n", c.Region)
		return nil
	}
	return cli.Result(cmd, rows, nil, func() { printInstances(cmd, rows) })
}

// instanceStatuses returns the status of each running instance. An instance whose host does not work is impaired too. A user
// who may not ask gets none.
func instanceStatuses(ctx context.Context, c *cli.API) map[string]model.Status {
	out, _ := client.Do(ctx, c.Client, &gen.DescribeInstanceStatusRequest{})
	statusOf := func(check *gen.InstanceStatusSummary) model.Status {
		return model.Status(ptr.Val(ptr.Val(check).Status))
	}

	statuses := map[string]model.Status{}
	for _, s := range out.InstanceStatuses {
		statuses[*s.InstanceId] = statusOf(s.InstanceStatus)
		if statusOf(s.SystemStatus) == model.StatusImpaired {
			statuses[*s.InstanceId] = model.StatusImpaired
		}
	}
	return statuses
}

func (i *listedInstance) setStatus(status model.Status) {
	i.Status, i.Impaired = string(status), status == model.StatusImpaired
}

// hostsOfInstances returns the names of the hosts that have guests, by instance. It is empty unless the operator's
// socket answers.
func hostsOfInstances(cmd *cobra.Command) map[string]string {
	defer cli.Limit(cmd, 2*time.Second)()
	hosts, _ := cli.Get[[]model.Host](cmd, "/v1/hosts")
	if len(hosts) < 2 {
		return nil
	}
	instances, _ := cli.Get[[]operator.InstanceView](cmd, "/v1/instances")

	names, out := map[string]string{}, map[string]string{}
	for _, h := range hosts {
		names[h.ID] = h.Name
	}
	for _, i := range instances {
		out[i.ID] = names[i.Host]
	}
	return out
}

// printInstances prints the table, and below it the reason of each instance that Mica stopped or terminated.
func printInstances(cmd *cobra.Command, rows []listedInstance) {
	header := cli.Row{"name", "state", "public ip", "private ip", "ipv6", "type", "zone", "id", "host"}
	t := cli.NewTable(cmd.OutOrStdout(), header)
	hasIPv6 := slices.ContainsFunc(rows, func(i listedInstance) bool { return i.IPv6 != "" })
	hasHosts := slices.ContainsFunc(rows, func(i listedInstance) bool { return i.Host != "" })
	t.SetColumnConfigs([]table.ColumnConfig{{Name: "ipv6", Hidden: !hasIPv6}, {Name: "host", Hidden: !hasHosts}})
	for _, i := range rows {
		if i.Impaired || i.Status == string(model.StatusInitializing) {
			i.State += " (" + i.Status + ")"
		}
		t.AppendRow(cli.Row{cli.Printable(i.Name), i.State, i.PublicIP, i.PrivateIP, i.IPv6, i.Type, i.Zone,
			i.ID, i.Host})
	}
	t.Render()
	for _, i := range rows {
		if strings.HasPrefix(i.Reason, "Server.") {
			cli.Printf(cmd, "%s: %s\n", cli.Printable(cmp.Or(i.Name, i.ID)), cli.Printable(i.Reason))
		}
	}
}
