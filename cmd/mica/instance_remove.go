package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
)

// A security group with one of these descriptions was created for one launch, and is deleted with its last instance.
const (
	launchGroupDescription  = "Created by mica launch"
	consoleGroupDescription = "Created by the launch form"
)

func rmCommand() *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "rm NAME|ID...", Aliases: []string{"delete", "terminate"}, Short: "Permanently delete instances", Args: cobra.MinimumNArgs(1),
		Long: "Terminate instances, and delete the volumes that are marked for deletion with them. Also delete the security\n" +
			"groups that `mica launch` or the web console created for them, unless the groups are still in use. Snapshots\n" +
			"and images are kept. On a terminal, the command asks first.",
		Example: "  mica rm web\n" +
			"  mica rm web db --yes",
		RunE: func(cmd *cobra.Command, args []string) error { return removeInstances(cmd, args, yes) },
	}
	c.Flags().BoolVarP(&yes, "yes", "y", false, "do not ask for confirmation")
	clientFlags(c)
	return c
}

func removeInstances(cmd *cobra.Command, names []string, yes bool) error {
	ctx := cmd.Context()
	c, err := newAWSClient(cmd)
	if err != nil {
		return err
	}
	all, err := c.findInstances(ctx, names)
	if err != nil {
		return err
	}
	groups, err := c.launchGroups(ctx, all)
	if err != nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "Security groups will be kept, because their use cannot be checked: %v\n", err)
	}
	c.describeRemoval(cmd.ErrOrStderr(), all, groups)
	if !yes && term.IsTerminal(int(os.Stdin.Fd())) && !confirmRemoval(cmd) {
		return errors.New("nothing was deleted")
	}
	err = eachInstance(all, func(i *gen.Instance) error {
		if err := c.Terminate(ctx, i); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Deleted %s.\n", client.Label(i))
		return nil
	})
	for _, g := range groups {
		err = errors.Join(err, c.deleteUnusedGroup(cmd, g))
	}
	return err
}

// confirmRemoval asks for confirmation. Ctrl-C means no.
func confirmRemoval(cmd *cobra.Command) bool {
	answer := make(chan bool, 1)
	go func() { answer <- confirm(cmd, "Continue?") }()
	select {
	case yes := <-answer:
		return yes
	case <-cmd.Context().Done():
		return false
	}
}

func (c *awsClient) describeRemoval(w io.Writer, all []*gen.Instance, groups []*gen.SecurityGroup) {
	fmt.Fprintf(w, "This permanently deletes, in %s at %s:\n", c.Region, c.endpoint)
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
	for _, volume := range kept {
		fmt.Fprintf(w, "Volume %s is detached and kept.\n", volume)
	}
}

// launchGroups returns the instances' security groups that were created for a launch, and that no launch template uses.
func (c *awsClient) launchGroups(ctx context.Context, all []*gen.Instance) ([]*gen.SecurityGroup, error) {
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
	used, err := c.templateGroups(ctx)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(groups, func(g *gen.SecurityGroup) bool {
		return slices.Contains(used, *g.GroupId) || slices.Contains(used, *g.GroupName)
	}), nil
}

// templateGroups returns the IDs and names of the security groups in the default and latest versions of all launch
// templates. EC2 does not refuse to delete these groups, but the templates would stop working.
func (c *awsClient) templateGroups(ctx context.Context) ([]string, error) {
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

func (c *awsClient) deleteUnusedGroup(cmd *cobra.Command, g *gen.SecurityGroup) error {
	switch err := client.Call(cmd.Context(), c.Client, &gen.DeleteSecurityGroupRequest{GroupId: g.GroupId}); {
	case err == nil:
		fmt.Fprintf(cmd.OutOrStdout(), "Deleted security group %s.\n", *g.GroupName)
	case apierr.Is(err, "DependencyViolation"):
		fmt.Fprintf(cmd.OutOrStdout(), "Kept security group %s, which is still in use.\n", *g.GroupName)
	case !apierr.Is(err, "InvalidGroup.NotFound"):
		return fmt.Errorf("security group %s (%s) was not deleted: %w", *g.GroupName, *g.GroupId, err)
	}
	return nil
}
