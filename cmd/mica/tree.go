package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/account"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/cmd/mica/cli/bucket"
	"github.com/micacloud/mica/cmd/mica/cli/experiment"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/cmd/mica/cli/instance"
	"github.com/micacloud/mica/cmd/mica/cli/site"
	"github.com/micacloud/mica/cmd/mica/cli/volume"
	"github.com/micacloud/mica/cmd/mica/cli/vpc"
	"github.com/micacloud/mica/controlplane/services/course"
)

// helpGroups are the headings of mica --help. Every top-level command that is not hidden belongs under one of them.
var helpGroups = []struct{ title, commands string }{
	{instancesGroup, "launch ls show ssh exec cp password console tunnel stop start restart resize rename rm volume snapshot snapshots " +
		"rollback clone import export job cd hardware auto-stop port tag protect unprotect"},
	{"Images and access", "image login logout aws-config console-login sso vpc vpn account class quota"},
	{"Operate the cloud", "status problem cloud-setting host storage replication peer-copies lan instance bucket rebalance encryption cluster token backup site mail advisory geolocation"},
	{"Costs", "usage budget price offering advice"},
	{"Troubleshoot", "doctor self-test support-bundle explain events log experiment"},
	{"Set up and run Mica", "install init up down server agent guardian lab"},
	{otherGroup, "course version"},
}

const (
	instancesGroup = "Instances"
	otherGroup     = "Other commands"
)

func groupCommands(root *cobra.Command) {
	for _, g := range helpGroups {
		for _, c := range root.Commands() {
			if slices.Contains(strings.Fields(g.commands), c.Name()) && !c.Hidden {
				c.GroupID = g.title
			}
		}
		// The client for macOS and Windows has no commands under some headings.
		if slices.ContainsFunc(root.Commands(), func(c *cobra.Command) bool { return c.GroupID == g.title }) {
			root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
		}
	}
	root.SetHelpCommandGroupID(otherGroup)
	root.SetCompletionCommandGroupID(otherGroup)
}

// argumentSources gives the names for the first argument of a command, by that argument's word in the usage line.
var argumentSources = map[string]cli.Names{
	"NAME|ID": instance.Names, "INSTANCE": instance.Names, "[INSTANCE]": instance.Names,
	"HOST": host.Names, "ACCOUNT": account.Names, "[ACCOUNT]": account.Names,
	"IMAGE": ami.Names, "VOLUME": volume.Names, "[VOLUME]": volume.Names, "VPC": vpc.Names, "EXERCISE[/STEP]": courseNames,
	"SITE": site.Names, "BUCKET": bucket.Names, "[BUCKET]": bucket.Names,
	"TEMPLATE": experiment.TemplateNames, "EXPERIMENT": experiment.IDs,
}

// jobSources gives the IDs for the argument JOB, by the command's group.
var jobSources = map[string]cli.Names{"job": instance.JobIDs, "job admin": host.AccountJobIDs, "cluster job": host.ClusterJobIDs}

// commandSources takes precedence over argumentSources.
var commandSources = map[string]cli.Names{
	"mica launch":          launchableImages,
	"mica instance launch": launchableImages,
	"mica image get":       ami.CatalogNames,
}

func launchableImages(cmd *cobra.Command) []string {
	return append(ami.CatalogNames(cmd), ami.Names(cmd)...)
}

// completeFlags adds completion to the flags that several commands have. A flag keeps its own completion.
func completeFlags(c *cobra.Command) {
	for flag, source := range map[string]cli.Names{"subnet": instance.SubnetNames, "host": host.Names, "job": host.ClusterJobIDs} {
		cli.CompleteFlag(c, flag, source.Complete)
	}

	if strings.HasPrefix(pathOf(c), "volume ") {
		cli.CompleteFlag(c, "type", cli.Choices("gp3", "gp2", "io2", "io1", "st1", "sc1", "standard"))
	} else if f := c.Flags().Lookup("type"); f != nil && strings.Contains(f.Usage, "instance") {
		cli.CompleteFlag(c, "type", instance.TypeNames.Complete)
	}
}

// completeNames adds completion to a command, unless it has its own.
func completeNames(c *cobra.Command) {
	words := strings.Fields(c.Use)
	if len(words) < 2 || c.ValidArgsFunction != nil {
		return
	}
	word, repeats := strings.CutSuffix(words[1], "...")
	source, ok := commandSources[c.CommandPath()]
	if strings.Trim(word, "[]") == "JOB" {
		source, ok = jobSources[pathOf(c.Parent())]
	}
	if !ok {
		if source, ok = argumentSources[word]; !ok {
			return
		}
	}

	c.ValidArgsFunction = func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 && strings.HasSuffix(c.Use, " FILE") {
			return nil, cobra.ShellCompDirectiveDefault // a file follows
		}
		if len(args) > 0 && !repeats {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		names, directive := source.Complete(cmd, args, "")
		return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(args, name) }), directive
	}
}

func courseNames(*cobra.Command) (names []string) {
	for _, e := range course.Exercises() {
		names = append(names, e.ID)
		for _, s := range e.Steps {
			names = append(names, s.ID)
		}
	}
	return names
}
