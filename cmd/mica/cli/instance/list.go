package instance

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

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

	// These are set with --all-accounts.
	Account   string `json:"account,omitempty"`
	AccountID string `json:"account_id,omitempty"`

	tags map[string]string
}

func listInstance(i *gen.Instance) listedInstance {
	row := listedInstance{
		Name: client.Name(i), ID: *i.InstanceId, Type: ptr.Val(i.InstanceType), Image: ptr.Val(i.ImageId),
		State: client.State(i), Reason: ptr.Val(ptr.Val(i.StateReason).Message),
		Zone: ptr.Val(ptr.Val(i.Placement).AvailabilityZone), Launched: ptr.Val(i.LaunchTime),
		PublicIP: ptr.Val(i.PublicIpAddress), IPv6: ptr.Val(i.Ipv6Address), tags: tagsOf(i),
	}
	// An instance that is only on a LAN does not use its private address.
	if ptr.Val(i.OutpostArn) == "" || len(i.NetworkInterfaces) != 1 {
		row.PrivateIP = ptr.Val(i.PrivateIpAddress)
	}
	return row
}

func lsCommand() *cobra.Command {
	var f listFilter
	c := cli.WithJSON(&cobra.Command{
		Use: "ls", Aliases: []string{"list"}, Short: "List your instances", Args: cobra.NoArgs,
		Example: "  mica ls\n" +
			"  mica ls --name 'web-*' --state running --tag env=prod -q\n" +
			"  mica ls --profile lab --json",
		RunE: func(cmd *cobra.Command, _ []string) error { return listInstances(cmd, f) },
	})
	f.addTo(c)
	c.Flags().BoolP("all-accounts", "A", false, "list the instances of all accounts and regions; for the operator")
	c.Flags().BoolP("quiet", "q", false, "print only the IDs")
	c.MarkFlagsMutuallyExclusive("quiet", "json")
	return cli.WithProfile(c)
}

func listInstances(cmd *cobra.Command, f listFilter) (err error) {
	if err := f.check(cmd); err != nil {
		return err
	}
	if f.host != "" {
		if f.host, err = findHost(cmd, f.host); err != nil {
			return err
		}
	}

	var rows []listedInstance
	none := "No account has an instance."
	if cli.Bool(cmd, "all-accounts") {
		rows, err = instancesOfAllAccounts(cmd)
	} else {
		rows, none, err = ownInstances(cmd, f.host != "")
	}
	if err != nil {
		return err
	}

	rows = f.apply(rows)
	slices.SortFunc(rows, func(a, b listedInstance) int {
		return cmp.Or(cmp.Compare(a.Account, b.Account), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})

	return cli.Result(cmd, rows, nil, func() {
		switch {
		case cli.Bool(cmd, "quiet"):
			cli.Lines(cmd.OutOrStdout(), "%s", cli.Map(rows, func(i listedInstance) string { return i.ID }))
		case len(rows) == 0:
			cmd.PrintErrln(cli.Either(f.narrows(), "No instance matches the filters.", none))
		default:
			printInstances(cmd, rows)
		}
	})
}

// ownInstances returns the caller's instances, and the message for an empty list. With needsHosts, unknown hosts are an error.
func ownInstances(cmd *cobra.Command, needsHosts bool) (rows []listedInstance, none string, _ error) {
	c, err := cli.NewAPI(cmd)
	if err != nil {
		return nil, "", err
	}
	found, err := c.Instances(cmd.Context())
	if err != nil {
		return nil, "", err
	}

	var hosts map[string]string
	if !needsHosts {
		hosts = hostsOfInstances(cmd)
	} else if hosts, err = readHostsOfInstances(cmd, 1); err != nil {
		return nil, "", err
	}

	statuses := instanceStatuses(cmd.Context(), c)
	for _, i := range found {
		row := listInstance(i)
		row.Host = hosts[row.ID]
		row.setStatus(statuses[row.ID])
		rows = append(rows, row)
	}
	return rows, "You have no instances in " + c.Region + ". Create one with `mica launch debian/12 NAME`.", nil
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
	hosts, _ := readHostsOfInstances(cmd, 2) // users may not ask
	return hosts
}

// readHostsOfInstances returns nothing for a cloud with fewer than minHosts hosts.
func readHostsOfInstances(cmd *cobra.Command, minHosts int) (map[string]string, error) {
	hosts, err := cli.Get[[]model.Host](cmd, "/v1/hosts")
	if len(hosts) < minHosts {
		return nil, err
	}
	instances, err := cli.Get[[]operator.InstanceView](cmd, "/v1/instances")

	names, out := map[string]string{}, map[string]string{}
	for _, h := range hosts {
		names[h.ID] = h.Name
	}
	for _, i := range instances {
		out[i.ID] = names[i.Host]
	}
	return out, err
}

// printInstances prints the table, and below it the reason of each instance that Mica stopped or terminated.
func printInstances(cmd *cobra.Command, rows []listedInstance) {
	header := cli.Row{"name", "state", "public ip", "private ip", "ipv6", "type", "zone", "id", "host", "account"}
	t := cli.NewTable(cmd.OutOrStdout(), header)
	for _, i := range rows {
		if i.Impaired || i.Status == string(model.StatusInitializing) {
			i.State += " (" + i.Status + ")"
		}
		t.AppendRow(cli.Row{cli.Printable(i.Name), i.State, i.PublicIP, i.PrivateIP, i.IPv6, i.Type, i.Zone,
			i.ID, i.Host, cli.Printable(i.Account)})
	}
	for _, column := range []string{"ipv6", "host", "account"} {
		t.OmitIfEmpty(column)
	}
	t.Render()

	for _, i := range rows {
		if strings.HasPrefix(i.Reason, "Server.") {
			cli.Printf(cmd, "%s: %s\n", cli.Printable(cmp.Or(i.Name, i.ID)), cli.Printable(i.Reason))
		}
	}
}
