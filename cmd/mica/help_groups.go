package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// helpGroups are the headings of mica --help. Every top-level command that is not hidden belongs under one of them.
var helpGroups = []struct{ title, commands string }{
	{"Instances", "launch ls ssh exec password console tunnel stop start restart rm snapshot snapshots rollback clone job cd hardware auto-stop"},
	{"Images and access", "image aws-config console-login vpc vpn account class quota"},
	{"Operate the cloud", "host lan instance volume rebalance encryption cluster token backup mail"},
	{"Costs", "usage budget price offering advice"},
	{"Troubleshoot", "doctor explain events log experiment"},
	{"Set up and run Mica", "init up down server agent guardian lab"},
	{otherGroup, "course version"},
}

const otherGroup = "Other commands"

func groupCommands(root *cobra.Command) {
	for _, g := range helpGroups {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
		for _, c := range root.Commands() {
			if slices.Contains(strings.Fields(g.commands), c.Name()) {
				c.GroupID = g.title
			}
		}
	}
	root.SetHelpCommandGroupID(otherGroup)
	root.SetCompletionCommandGroupID(otherGroup)
}
