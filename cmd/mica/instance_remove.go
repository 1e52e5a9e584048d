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

	"github.com/micacloud/mica/internal/aws/apierr"
)

// A security group with one of these descriptions was created for one launch, and is deleted with its last instance.
const (
	launchGroupDescription  = "Created by mica launch"
	consoleGroupDescription = "Created by the launch form"
)

type launchGroup struct {
	ID          string `xml:"groupId"`
	Name        string `xml:"groupName"`
	Description string `xml:"groupDescription"`
}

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
	err = eachInstance(all, func(i *instance) error {
		if err := c.terminate(ctx, i); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Deleted %s.\n", i.label())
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

func (c *awsClient) describeRemoval(w io.Writer, all []*instance, groups []launchGroup) {
	fmt.Fprintf(w, "This permanently deletes, in %s at %s:\n", c.region, c.endpoint)
	var kept []string
	for _, i := range all {
		fmt.Fprintf(w, "  instance %s\n", i.label())
		for _, d := range i.Disks {
			if d.Deleted {
				fmt.Fprintf(w, "  volume %s and its data\n", d.Volume)
			} else {
				kept = append(kept, d.Volume)
			}
		}
	}
	for _, g := range groups {
		fmt.Fprintf(w, "  security group %s (%s), unless something else uses it\n", g.Name, g.ID)
	}
	for _, volume := range kept {
		fmt.Fprintf(w, "Volume %s is detached and kept.\n", volume)
	}
}

// launchGroups returns the instances' security groups that were created for a launch, and that no launch template uses.
func (c *awsClient) launchGroups(ctx context.Context, all []*instance) ([]launchGroup, error) {
	filter := []string{"Filter.1.Name", "group-id"}
	for _, i := range all {
		for _, id := range i.GroupIDs {
			filter = append(filter, fmt.Sprintf("Filter.1.Value.%d", len(filter)/2), id)
		}
	}
	if len(filter) == 2 {
		return nil, nil
	}
	var out struct {
		Groups []launchGroup `xml:"securityGroupInfo>item"`
	}
	if err := c.ec2(ctx, "DescribeSecurityGroups", &out, filter...); err != nil {
		return nil, err
	}
	groups := slices.DeleteFunc(out.Groups, func(g launchGroup) bool {
		return g.Description != launchGroupDescription && g.Description != consoleGroupDescription
	})
	if len(groups) == 0 {
		return nil, nil
	}
	used, err := c.templateGroups(ctx)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(groups, func(g launchGroup) bool { return slices.Contains(used, g.ID) || slices.Contains(used, g.Name) }), nil
}

// templateGroups returns the IDs and names of the security groups in the default and latest versions of all launch
// templates. EC2 does not refuse to delete these groups, but the templates would stop working.
func (c *awsClient) templateGroups(ctx context.Context) (groups []string, err error) {
	for token := ""; ; {
		var page struct {
			IDs          []string `xml:"launchTemplateVersionSet>item>launchTemplateData>securityGroupIdSet>item"`
			Names        []string `xml:"launchTemplateVersionSet>item>launchTemplateData>securityGroupSet>item"`
			OfInterfaces []string `xml:"launchTemplateVersionSet>item>launchTemplateData>networkInterfaceSet>item>groupSet>groupId"`
			Next         string   `xml:"nextToken"`
		}
		if err := c.ec2(ctx, "DescribeLaunchTemplateVersions", &page,
			"LaunchTemplateVersion.1", "$Default", "LaunchTemplateVersion.2", "$Latest", "NextToken", token); err != nil {
			return nil, err
		}
		groups = slices.Concat(groups, page.IDs, page.Names, page.OfInterfaces)
		if token = page.Next; token == "" {
			return groups, nil
		}
	}
}

// terminate terminates an instance and waits until it has released its resources.
func (c *awsClient) terminate(ctx context.Context, i *instance) error {
	if err := c.ec2(ctx, "TerminateInstances", nil, "InstanceId.1", i.ID); err != nil {
		return fmt.Errorf("cannot delete %s: %w", i.label(), err)
	}
	_, err := c.awaitInstance(ctx, i, "terminated", "shutting-down")
	return err
}

func (c *awsClient) deleteUnusedGroup(cmd *cobra.Command, g launchGroup) error {
	switch err := c.ec2(cmd.Context(), "DeleteSecurityGroup", nil, "GroupId", g.ID); {
	case err == nil:
		fmt.Fprintf(cmd.OutOrStdout(), "Deleted security group %s.\n", g.Name)
	case apierr.Is(err, "DependencyViolation"):
		fmt.Fprintf(cmd.OutOrStdout(), "Kept security group %s, which is still in use.\n", g.Name)
	case !apierr.Is(err, "InvalidGroup.NotFound"):
		return fmt.Errorf("security group %s (%s) was not deleted: %w", g.Name, g.ID, err)
	}
	return nil
}
