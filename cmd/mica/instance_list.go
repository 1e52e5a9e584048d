package main

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
)

// listedInstance is an instance in the output of --json.
type listedInstance struct {
	Name      string    `json:"name"`
	ID        string    `json:"id"`
	State     string    `json:"state"`
	Reason    string    `json:"state_reason,omitempty"`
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

func (i *instance) listed() listedInstance {
	return listedInstance{
		Name: i.name(), ID: i.ID, State: i.State, Reason: i.StateReason, Type: i.Type, Image: i.Image,
		PublicIP: i.PublicIP, PrivateIP: i.vpcAddress(), IPv6: i.IPv6, Zone: i.Zone, Launched: i.Launched,
	}
}

func lsCommand() *cobra.Command {
	var all bool
	c := &cobra.Command{
		Use: "ls", Aliases: []string{"list"}, Short: "List your instances", Args: cobra.NoArgs,
		Example: "  mica ls\n" +
			"  mica ls --profile lab --json",
		RunE: func(cmd *cobra.Command, _ []string) error { return listInstances(cmd, all) },
	}
	c.Flags().BoolVarP(&all, "all", "a", false, "include recently terminated instances")
	clientFlags(c)
	return withJSON(c)
}

func listInstances(cmd *cobra.Command, all bool) error {
	c, err := newAWSClient(cmd)
	if err != nil {
		return err
	}
	filter := slices.Concat(liveStates, []string{"Filter.1.Value.5", "shutting-down"})
	if all {
		filter = nil
	}
	found, err := c.instances(cmd.Context(), filter...)
	if err != nil {
		return err
	}
	var rows []listedInstance
	impaired, hosts := c.impairedInstances(cmd.Context()), hostsOfInstances(cmd)
	for _, i := range found {
		row := i.listed()
		row.Impaired, row.Host = impaired[i.ID], hosts[i.ID]
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b listedInstance) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	switch {
	case wantsJSON(cmd):
		return printList(cmd, rows)
	case len(rows) == 0:
		fmt.Fprintf(cmd.ErrOrStderr(), "You have no instances in %s. Create one with `mica launch debian/12 NAME`.\n", c.region)
	default:
		printInstances(cmd, rows)
	}
	return nil
}

// impairedInstances returns the running instances whose guest or host does not work. A user who may not ask gets none.
func (c *awsClient) impairedInstances(ctx context.Context) map[string]bool {
	var out struct {
		Statuses []struct {
			ID       string `xml:"instanceId"`
			Instance string `xml:"instanceStatus>status"`
			System   string `xml:"systemStatus>status"`
		} `xml:"instanceStatusSet>item"`
	}
	_ = c.ec2(ctx, "DescribeInstanceStatus", &out)

	impaired := map[string]bool{}
	for _, s := range out.Statuses {
		impaired[s.ID] = s.Instance == "impaired" || s.System == "impaired"
	}
	return impaired
}

// hostsOfInstances returns the names of the hosts that have guests, by instance. It is empty unless the operator's socket answers.
func hostsOfInstances(cmd *cobra.Command) map[string]string {
	ctx, cancel := context.WithTimeout(cmd.Context(), 2*time.Second)
	defer cancel()
	var instances []adminapi.InstanceView
	var hosts []adminapi.HostView
	c, err := newAdminClient(cmd)
	if err != nil || c.do(ctx, http.MethodGet, "/v1/hosts", nil, &hosts) != nil || len(hosts) < 2 || c.do(ctx, http.MethodGet, "/v1/instances", nil, &instances) != nil {
		return nil
	}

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
	t := newTable(cmd)
	hasIPv6 := slices.ContainsFunc(rows, func(i listedInstance) bool { return i.IPv6 != "" })
	hasHosts := slices.ContainsFunc(rows, func(i listedInstance) bool { return i.Host != "" })
	t.SetColumnConfigs([]table.ColumnConfig{{Name: "ipv6", Hidden: !hasIPv6}, {Name: "host", Hidden: !hasHosts}})
	t.AppendHeader(table.Row{"name", "state", "public ip", "private ip", "ipv6", "type", "zone", "id", "host"})
	for _, i := range rows {
		if i.Impaired {
			i.State += " (impaired)"
		}
		t.AppendRow(table.Row{printable(i.Name), i.State, i.PublicIP, i.PrivateIP, i.IPv6, i.Type, i.Zone, i.ID, i.Host})
	}
	t.Render()
	for _, i := range rows {
		if strings.HasPrefix(i.Reason, "Server.") {
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s\n", printable(cmp.Or(i.Name, i.ID)), printable(i.Reason))
		}
	}
}
