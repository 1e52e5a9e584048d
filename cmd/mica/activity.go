package main

import (
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
)

// ownsTerminal has the commands that show no activity line. They never end, or they leave the terminal to another program.
var ownsTerminal = []string{
	"agent", "blocks", "guardian", "nfs", "objects", "server", "up", "upkeep", "events", "lab node", "install", "first-run",
	"console", "cp", "exec", "ssh", "tunnel", "instance console", "instance cp", "instance exec", "instance ssh",
	"lab shell",
}

// showActivity makes a command show the activity line while it is silent, so that no new command can wait without a sign of life.
func showActivity(c *cobra.Command) {
	run := c.RunE
	if run == nil || slices.Contains(ownsTerminal, pathOf(c)) {
		return
	}

	c.RunE = func(cmd *cobra.Command, args []string) error {
		defer cli.ShowActivity(cmd)()
		return run(cmd, args)
	}
}
