// Package instance has the users' commands for instances, from launch to rm. They work from any machine.
package instance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Commands returns the package's top-level commands.
func Commands(here Machine) []*cobra.Command {
	return []*cobra.Command{
		launchCommand(here), lsCommand(), showCommand(), resizeCommand(), renameCommand(), sshCommand(), execCommand(), passwordCommand(), consoleCommand(),
		tunnelCommand(), stopCommand(), startCommand(), restartCommand(), rmCommand(), snapshotCommand(),
		snapshotsCommand(), rollbackCommand(), cloneCommand(), jobCommand(), cdCommand(), hardwareCommand(),
		autoStopCommand(), cpCommand(), portCommand(), tagCommand(), protectCommand(), unprotectCommand(),
	}
}

// Verbs returns the users' commands for `mica instance`. Most of them also exist at the top level.
func Verbs(here Machine) []*cobra.Command {
	list, show := lsCommand(), showCommand()
	list.Use, list.Aliases, list.Example = "list", nil, "  mica instance list --json"
	show.Example = "  mica instance show web"
	remove := cli.WithYes(cli.OnAPI(&cobra.Command{
		Use: "delete NAME|ID...", Short: "Permanently delete instances", Args: cobra.MinimumNArgs(1),
		Long:    "Delete instances as `mica rm` does. Without a terminal, this command needs --yes.",
		Example: "  mica instance delete web db",
	}, removeInstances))

	return []*cobra.Command{
		list, show, remove, launchCommand(here), startCommand(), stopCommand(), restartCommand(), resizeCommand(), renameCommand(),
		sshCommand(), execCommand(), cpCommand(), consoleCommand(), cloneCommand(), rollbackCommand(), protectCommand(), unprotectCommand(),
	}
}

// Machine is what a launch can do on a machine that can run a server. Elsewhere, its fields are nil.
type Machine struct {
	// StartCloud starts the first cloud of this machine and returns its client, or else returns noCloud.
	StartCloud func(cmd *cobra.Command, noCloud error) (*cli.API, error)
	GetImage   ami.Getter
}

// onInstances makes a command run for each instance that its arguments name. The instances are handled concurrently,
// and a failure of one does not stop the others.
func onInstances(c *cobra.Command, run func(*cobra.Command, *cli.API, *gen.Instance) error) *cobra.Command {
	c.Args = cobra.MinimumNArgs(1)
	return cli.OnAPI(c, func(cmd *cobra.Command, api *cli.API, args []string) error {
		all, err := findInstances(cmd, api, args)
		if err != nil {
			return err
		}
		return eachInstance(all, func(i *gen.Instance) error { return run(cmd, api, i) })
	})
}

func eachInstance(all []*gen.Instance, run func(*gen.Instance) error) error {
	errs := make([]error, len(all))
	var wg sync.WaitGroup
	for n, i := range all {
		wg.Go(func() { errs[n] = run(i) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

func stopCommand() *cobra.Command {
	c := cli.OnAPI(&cobra.Command{
		Use: "stop NAME|ID...", Short: "Shut down instances and keep their volumes",
		Long: "Ask the guests to shut down, and wait until they have stopped. A stopped instance loses its instance store and\n" +
			"its public address, unless that is an Elastic IP. With --all, the command asks first.",
		Example: "  mica stop web db\n  mica stop --all",
		Args: func(cmd *cobra.Command, args []string) error {
			if !cli.Bool(cmd, "all") {
				return cobra.MinimumNArgs(1)(cmd, args)
			} else if len(args) > 0 {
				return errors.New("specify either instances or --all")
			}
			return nil
		},
	}, stopInstances)
	c.Flags().BoolP("force", "f", false, "power off immediately; data that the guest has not written is lost")
	c.Flags().Bool("all", false, "stop all of your running instances in the region")
	return cli.WithYes(c)
}

func stopInstances(cmd *cobra.Command, c *cli.API, names []string) error {
	all, err := findInstances(cmd, c, names)
	if cli.Bool(cmd, "all") {
		all, err = agreeToStopAll(cmd, c)
	}
	if err != nil {
		return err
	}
	force := cli.Bool(cmd, "force")
	return eachInstance(all, func(i *gen.Instance) error { return stopInstance(cmd, c, i, force) })
}

func agreeToStopAll(cmd *cobra.Command, c *cli.API) ([]*gen.Instance, error) {
	all, err := c.Instances(cmd.Context(), client.Filter("instance-state-name", "pending", "running"))
	if len(all) == 0 {
		return nil, cli.Report(cmd, err, "You have no running instances in %s.\n", c.Region)
	}
	cmd.PrintErrf("This stops, in %s at %s:\n", c.Region, c.Endpoint)
	cli.Lines(cmd.ErrOrStderr(), "  %s", cli.Map(all, client.Label))
	return all, cli.AskToProceed(cmd, "Continue?")
}

func stopInstance(cmd *cobra.Command, c *cli.API, i *gen.Instance, force bool) error {
	if client.State(i) == "stopped" {
		cli.Printf(cmd, "%s is already stopped.\n", client.Label(i))
		return nil
	}
	if force {
		cmd.PrintErrf("Powering off %s without a shutdown. Data that it has not written is lost.\n",
			client.Label(i))
	} else {
		cmd.PrintErrf("Shutting down %s. Its volumes are kept, but its public address may change.\n",
			client.Label(i))
	}
	if client.State(i) == "pending" && !force {
		if _, err := c.Await(cmd.Context(), i, "running", "pending"); err != nil {
			return err
		}
	}

	request := &gen.StopInstancesRequest{InstanceIds: []string{*i.InstanceId}, Force: &force}
	if err := client.Call(cmd.Context(), c.Client, request); err != nil {
		return fmt.Errorf("cannot stop %s: %w", client.Label(i), err)
	}
	_, err := c.Await(cmd.Context(), i, "stopped", "stopping")
	return cli.Report(cmd, err, "%s is stopped.\n", client.Label(i))
}

func startCommand() *cobra.Command {
	return onInstances(&cobra.Command{
		Use: "start NAME|ID...", Short: "Start stopped instances", Example: "  mica start web db",
	}, startInstance)
}

func startInstance(cmd *cobra.Command, c *cli.API, i *gen.Instance) error {
	if client.State(i) != "running" {
		cmd.PrintErrf("Starting %s...\n", client.Label(i))
	}
	if client.State(i) == "stopping" {
		if _, err := c.Await(cmd.Context(), i, "stopped", "stopping"); err != nil {
			return err
		}
	}
	request := &gen.StartInstancesRequest{InstanceIds: []string{*i.InstanceId}}
	if err := client.Call(cmd.Context(), c.Client, request); err != nil {
		return fmt.Errorf("cannot start %s: %w", client.Label(i), err)
	}
	i, err := c.Await(cmd.Context(), i, "running", "pending")
	if err != nil {
		return err
	}
	cli.Printf(cmd, "%s is running at %s.\n", client.Label(i), mainAddress(i))
	return nil
}

func restartCommand() *cobra.Command {
	return onInstances(&cobra.Command{
		Use: "restart NAME|ID...", Aliases: []string{"reboot"}, Short: "Reboot instances",
		Long: "Request a reboot of running instances, and start stopped instances. A reboot keeps the instance's addresses.\n" +
			"The instance stays in the state running, so the command does not wait for the guest.",
		Example: "  mica restart web",
	}, func(cmd *cobra.Command, c *cli.API, i *gen.Instance) error {
		if client.State(i) != "running" {
			return startInstance(cmd, c, i)
		}
		request := &gen.RebootInstancesRequest{InstanceIds: []string{*i.InstanceId}}
		if err := client.Call(cmd.Context(), c.Client, request); err != nil {
			return fmt.Errorf("cannot reboot %s: %w", client.Label(i), err)
		}
		cli.Printf(cmd, "Requested a reboot of %s.\n", client.Label(i))
		return nil
	})
}

// mainAddress returns the address by which an instance is best reached.
func mainAddress(i *gen.Instance) string {
	return ptr.Val(cmp.Or(i.PublicIpAddress, i.PrivateIpAddress, i.Ipv6Address))
}

// findInstances returns the instances that the arguments name, each once. It fails if any name is unknown.
func findInstances(cmd *cobra.Command, c *cli.API, names []string) ([]*gen.Instance, error) {
	var all []*gen.Instance
	for _, name := range names {
		i, err := c.FindInstance(cmd.Context(), name)
		if errors.Is(err, cli.ErrNoInstance) {
			return nil, adviseAdmin(cmd, name, err)
		}
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(other *gen.Instance) bool { return *other.InstanceId == *i.InstanceId }) {
			all = append(all, i)
		}
	}
	return all, nil
}

// Names completes the names of the caller's instances.
var Names = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	all, _ := api.Instances(cmd.Context(), client.Live())
	return cli.Map(all, func(i *gen.Instance) string { return cmp.Or(client.Name(i), *i.InstanceId) })
})

// onInstance sets up a command whose first argument is an instance.
func onInstance(c *cobra.Command, run func(*cli.API, *gen.Instance, []string) error) *cobra.Command {
	return cli.OnAPI(c, func(cmd *cobra.Command, api *cli.API, args []string) error {
		i, err := api.FindInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		return run(api, i, args[1:])
	})
}

// A security group with one of these descriptions was created for one launch, and is deleted with its last instance.
const (
	launchGroupDescription  = "Created by mica launch"
	consoleGroupDescription = "Created by the launch form"
)

func rmCommand() *cobra.Command {
	return cli.WithYesOr(cli.OnAPI(&cobra.Command{
		Use: "rm NAME|ID...", Aliases: []string{"delete", "terminate"}, Short: "Permanently delete instances",
		Args: cobra.MinimumNArgs(1),
		Long: "Terminate instances, and delete the volumes that are marked for deletion with them. Also delete the security\n" +
			"groups that `mica launch` or the web console created for them, unless the groups are still in use. Snapshots\n" +
			"and images are kept. On a terminal, the command asks first.",
		Example: "  mica rm web\n" +
			"  mica rm web db --yes",
	}, removeInstances), cli.Proceeds)
}

func removeInstances(cmd *cobra.Command, c *cli.API, names []string) error {
	ctx := cmd.Context()
	all, err := findInstances(cmd, c, names)
	if err != nil {
		return err
	}
	groups, err := launchGroups(ctx, c, all)
	if err != nil {
		cmd.PrintErrf("Security groups will be kept, because their use cannot be checked: %v\n", err)
	}

	describeRemoval(cmd.ErrOrStderr(), c, all, groups)
	if err := cli.AskToProceed(cmd, "Continue?"); err != nil {
		return err
	}

	cli.SetActivity("Deleting %s", cli.Counted(len(all), "instance"))
	err = eachInstance(all, func(i *gen.Instance) error {
		err := c.Terminate(ctx, i)
		if err != nil && strings.Contains(err.Error(), "disableApiTermination") {
			return fmt.Errorf("%w To delete it, first run `mica unprotect %s`", err, *i.InstanceId)
		}
		return cli.Report(cmd, err, "Deleted %s.\n", client.Label(i))
	})
	for _, g := range groups {
		err = errors.Join(err, deleteUnusedGroup(cmd, c, g))
	}
	return err
}

func describeRemoval(w io.Writer, c *cli.API, all []*gen.Instance, groups []*gen.SecurityGroup) {
	fmt.Fprintf(w, "This permanently deletes, in %s at %s:\n", c.Region, c.Endpoint)
	var kept []string
	for _, i := range all {
		fmt.Fprintf(w, "  instance %s\n", client.Label(i))
		for _, d := range i.BlockDeviceMappings {
			if ptr.Val(d.Ebs.DeleteOnTermination) {
				fmt.Fprintf(w, "  volume %s and its data\n", *d.Ebs.VolumeId)
			} else {
				kept = append(kept, *d.Ebs.VolumeId)
			}
		}
	}
	for _, g := range groups {
		fmt.Fprintf(w, "  security group %s (%s), unless something else uses it\n", *g.GroupName, *g.GroupId)
	}
	cli.Lines(w, "Volume %s is detached and kept.", kept)
}

// launchGroups returns the instances' security groups that were created for a launch, and that no launch template uses.
func launchGroups(ctx context.Context, c *cli.API, all []*gen.Instance) ([]*gen.SecurityGroup, error) {
	filter := client.Filter("group-id")
	for _, i := range all {
		for _, g := range i.SecurityGroups {
			filter.Values = append(filter.Values, *g.GroupId)
		}
	}
	if len(filter.Values) == 0 {
		return nil, nil
	}

	out, err := client.Do(ctx, c.Client, &gen.DescribeSecurityGroupsRequest{Filters: []*gen.Filter{filter}})
	if err != nil {
		return nil, err
	}
	groups := slices.DeleteFunc(out.SecurityGroups, func(g *gen.SecurityGroup) bool {
		return ptr.Val(g.Description) != launchGroupDescription && ptr.Val(g.Description) != consoleGroupDescription
	})
	if len(groups) == 0 {
		return nil, nil
	}
	used, err := templateGroups(ctx, c)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(groups, func(g *gen.SecurityGroup) bool {
		return slices.Contains(used, *g.GroupId) || slices.Contains(used, *g.GroupName)
	}), nil
}

// templateGroups returns the IDs and names of the security groups in the default and latest versions of all launch
// templates. EC2 does not refuse to delete these groups, but the templates would stop working.
func templateGroups(ctx context.Context, c *cli.API) ([]string, error) {
	request := &gen.DescribeLaunchTemplateVersionsRequest{Versions: []string{"$Default", "$Latest"}}
	return client.All(ctx, c.Client, request, func(page *gen.DescribeLaunchTemplateVersionsResult) (groups []string) {
		for _, version := range page.LaunchTemplateVersions {
			data := ptr.Val(version.LaunchTemplateData)
			groups = slices.Concat(groups, data.SecurityGroupIds, data.SecurityGroups)
			for _, n := range data.NetworkInterfaces {
				groups = append(groups, n.Groups...)
			}
		}
		return groups
	})
}

func deleteUnusedGroup(cmd *cobra.Command, c *cli.API, g *gen.SecurityGroup) error {
	switch err := client.Call(cmd.Context(), c.Client, &gen.DeleteSecurityGroupRequest{GroupId: g.GroupId}); {
	case err == nil:
		cli.Printf(cmd, "Deleted security group %s.\n", *g.GroupName)
	case apierr.Is(err, "DependencyViolation"):
		cli.Printf(cmd, "Kept security group %s, which is still in use.\n", *g.GroupName)
	case !apierr.Is(err, "InvalidGroup.NotFound"):
		return fmt.Errorf("security group %s (%s) was not deleted: %w", *g.GroupName, *g.GroupId, err)
	}
	return nil
}
