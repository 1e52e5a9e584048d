package instance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
)

// snapshotClient is an API client with the workflows for instance snapshots, which report their steps on standard
// error.
type snapshotClient struct {
	instancesnapshot.Client
	api *cli.API
}

// onSnapshots makes a command run with a snapshotClient.
func onSnapshots(c *cobra.Command, run func(*cobra.Command, *snapshotClient, []string) error) *cobra.Command {
	return cli.OnAPI(c, func(cmd *cobra.Command, api *cli.API, args []string) error {
		return run(cmd, newSnapshotClient(cmd, api), args)
	})
}

func newSnapshotClient(cmd *cobra.Command, api *cli.API) *snapshotClient {
	return &snapshotClient{instancesnapshot.Client{API: api.Client, Progress: cli.Steps(cmd)}, api}
}

func snapshotCommand() *cobra.Command {
	var remove, noWait bool
	c := onSnapshots(&cobra.Command{
		Use: "snapshot INSTANCE [NAME]", Short: "Take, list and delete snapshots of an instance", Args: cobra.RangeArgs(1, 2),
		Long: "Save all volumes of an instance at one moment, without stopping it. The default name is the time in UTC.\n" +
			"`mica rollback` and `mica clone` restore a snapshot. For an instance with the name of a subcommand, use `mica snapshot create`.",
		Example: "  mica snapshot web before-upgrade\n" +
			"  mica snapshot list web",
		ValidArgsFunction: completeInstanceAndSnapshot,
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		name := strings.Join(args[1:], "")
		if remove {
			return c.deleteNamed(cmd, args[0], name)
		}
		return c.take(cmd, args[0], name, noWait)
	})
	c.Flags().BoolVar(&remove, "delete", false, "delete the snapshot; this also works after the instance is terminated")
	c.Flags().BoolVar(&noWait, "no-wait", false, "do not wait until the snapshot is complete")
	return cli.Group(cli.WithYes(c), snapshotVerbs()...)
}

func snapshotVerbs() []*cobra.Command {
	create := onSnapshots(&cobra.Command{
		Use: "create INSTANCE [NAME]", Short: "Take a snapshot of an instance", Args: cobra.RangeArgs(1, 2),
		Example: "  mica snapshot create web before-upgrade",
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		return c.take(cmd, args[0], strings.Join(args[1:], ""), cli.Bool(cmd, "no-wait"))
	})
	create.Flags().Bool("no-wait", false, "do not wait until the snapshot is complete")

	list := snapshotsCommand()
	list.Use, list.Example = "list [INSTANCE]", "  mica snapshot list web"

	show := onSnapshots(&cobra.Command{
		Use: "show INSTANCE SNAPSHOT", Short: "Show a snapshot and its volumes", Args: cobra.ExactArgs(2),
		Example: "  mica snapshot show web before-upgrade", ValidArgsFunction: completeInstanceAndSnapshot,
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		s, err := c.named(cmd.Context(), args[0], args[1])
		return cli.Fields(cmd, s, err)
	})
	remove := onSnapshots(&cobra.Command{
		Use: "delete INSTANCE SNAPSHOT", Short: "Delete a snapshot, also of a terminated instance", Args: cobra.ExactArgs(2),
		Example: "  mica snapshot delete web before-upgrade", ValidArgsFunction: completeInstanceAndSnapshot,
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		return c.deleteNamed(cmd, args[0], args[1])
	})
	return []*cobra.Command{create, list, cli.WithJSON(show), cli.WithYes(remove)}
}

// named returns an instance's only snapshot with a name or ID.
func (c *snapshotClient) named(ctx context.Context, instance, name string) (*instancesnapshot.Snapshot, error) {
	all, err := c.listed(ctx, instance)
	if err != nil {
		return nil, err
	}
	return pickSnapshot(all, instance, name)
}

func (c *snapshotClient) take(cmd *cobra.Command, instance, name string, noWait bool) error {
	i, err := c.api.FindInstance(cmd.Context(), instance)
	if err != nil {
		return err
	}
	id, err := c.Create(cmd.Context(), *i.InstanceId, name)
	if err != nil {
		return err
	}
	if noWait {
		cli.Printf(cmd, "Began the snapshot %s of %s. `mica snapshots` shows its progress.\n", id, instance)
		return nil
	}
	s, err := c.Wait(cmd.Context(), id)
	if cmd.Context().Err() != nil {
		return fmt.Errorf("interrupted; the snapshot %s continues, and `mica snapshots` shows its progress", id)
	}
	if err != nil {
		return err
	}
	cli.Printf(cmd, "Created the snapshot %q of %s (%s, %s).\n",
		s.Name, instance, s.ID, cli.Counted(len(s.Disks), "volume"))
	return nil
}

func (c *snapshotClient) deleteNamed(cmd *cobra.Command, instance, name string) error {
	if name == "" {
		return errors.New("name the snapshot to delete: mica snapshot INSTANCE NAME --delete")
	}
	s, err := c.named(cmd.Context(), instance, name)
	if err != nil {
		return err
	}
	cmd.PrintErrf("The snapshot %q of %s (%s) will be deleted. This cannot be undone.\n", s.Name, instance, s.Instance)
	if err := cli.AskToProceed(cmd, "Delete it?"); err != nil {
		return err
	}
	return cli.Report(cmd, c.Delete(cmd.Context(), s.ID), "Deleted the snapshot %q.\n", s.Name)
}

// listedSnapshot is a snapshot whose InstanceName is current, unless the instance is terminated.
type listedSnapshot struct {
	*instancesnapshot.Snapshot
	Terminated bool `json:"instance_terminated"`
}

// listed returns the snapshots of the instances with a name or ID, including terminated instances. An empty name means
// all.
func (c *snapshotClient) listed(ctx context.Context, name string) ([]listedSnapshot, error) {
	all, err := c.List(ctx, "")
	if err != nil {
		return nil, err
	}
	live, err := c.api.Instances(ctx, client.Live())
	if err != nil {
		return nil, err
	}
	names := map[string]string{}
	for _, i := range live {
		names[*i.InstanceId] = cmp.Or(client.Name(i), *i.InstanceId)
	}
	out := []listedSnapshot{}
	for _, s := range all {
		s.InstanceName = cmp.Or(names[s.Instance], s.InstanceName)
		if name == "" || name == s.Instance || name == s.InstanceName {
			out = append(out, listedSnapshot{s, names[s.Instance] == ""})
		}
	}
	if name != "" && len(out) == 0 { // a mistyped name is an error, not an empty list
		_, err = c.api.FindInstance(ctx, name)
	}
	return out, err
}

// pickSnapshot returns the only snapshot with a name or ID.
func pickSnapshot(all []listedSnapshot, instance, name string) (*instancesnapshot.Snapshot, error) {
	name = strings.TrimSpace(name)
	found := slices.DeleteFunc(all, func(s listedSnapshot) bool { return s.Name != name && s.ID != name })
	switch len(found) {
	case 0:
		return nil, fmt.Errorf("%s has no snapshot %q; `mica snapshots` lists the snapshots", instance, name)
	case 1:
		return found[0].Snapshot, nil
	}
	return nil, fmt.Errorf("%d snapshots of instances named %s are named %q; "+
		"specify the ID that `mica snapshots` shows", len(found), instance, name)
}

// instanceAndSnapshot returns the IDs of an instance and of its snapshot with a name. An empty name gives an empty ID.
func (c *snapshotClient) instanceAndSnapshot(
	ctx context.Context, instance, name string,
) (instanceID, snapshotID string, err error) {
	i, err := c.api.FindInstance(ctx, instance)
	if err != nil {
		return "", "", err
	}
	if name == "" {
		return *i.InstanceId, "", nil
	}
	all, err := c.listed(ctx, *i.InstanceId)
	if err != nil {
		return "", "", err
	}
	s, err := pickSnapshot(all, instance, name)
	if err != nil {
		return "", "", err
	}
	return *i.InstanceId, s.ID, nil
}

func snapshotsCommand() *cobra.Command {
	return cli.WithCompactJSON(onSnapshots(&cobra.Command{
		Use: "snapshots [INSTANCE]", Short: "List the snapshots of instances", Args: cobra.MaximumNArgs(1),
		Long:    "List the snapshots of one instance or of all instances, newest first. Snapshots remain when their instance is terminated.",
		Example: "  mica snapshots web",
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		all, err := c.listed(cmd.Context(), strings.Join(args, ""))
		return cli.Result(cmd, all, err, func() { printSnapshots(cmd, all) })
	}))
}

func printSnapshots(cmd *cobra.Command, all []listedSnapshot) {
	header := cli.Row{"instance", "name", "id", "created", "volumes", "size", "state"}
	cli.Table(cmd, all, header, func(s listedSnapshot) cli.Row {
		instance, state := s.InstanceName, cli.WithReason(s.State, s.Reason)
		if s.Terminated {
			instance += " (terminated)"
		}
		if s.State == instancesnapshot.Pending {
			state = fmt.Sprintf("%s, %d%%", s.State, s.Percent)
		}
		return cli.Row{instance, s.Name, s.ID, cli.UTC(s.Created), len(s.Disks), fmt.Sprintf("%d GiB", s.GiB()), state}
	})
}

// completeInstanceAndSnapshot completes the first argument with instances, and the second with that instance's
// snapshots.
func completeInstanceAndSnapshot(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	if len(args) == 0 {
		return Names.Complete(cmd, args, typed)
	}
	return completeSnapshot(cmd, cli.Either(len(args) == 1, args, nil), typed)
}

// completeSnapshot completes the snapshots of the instance in the first argument.
func completeSnapshot(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) == 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
		all, _ := newSnapshotClient(cmd, api).listed(cmd.Context(), args[0])
		return cli.Map(all, func(s listedSnapshot) string { return s.Name })
	}).Complete(cmd, args, "")
}
