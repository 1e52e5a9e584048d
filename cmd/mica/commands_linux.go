package main

import (
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/account"
	"github.com/micacloud/mica/cmd/mica/cli/backup"
	"github.com/micacloud/mica/cmd/mica/cli/bucket"
	"github.com/micacloud/mica/cmd/mica/cli/cluster"
	"github.com/micacloud/mica/cmd/mica/cli/doctor"
	"github.com/micacloud/mica/cmd/mica/cli/firstrun"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/cmd/mica/cli/image"
	"github.com/micacloud/mica/cmd/mica/cli/install"
	"github.com/micacloud/mica/cmd/mica/cli/instance"
	"github.com/micacloud/mica/cmd/mica/cli/lab"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/cli/machine"
	"github.com/micacloud/mica/cmd/mica/cli/setup"
	"github.com/micacloud/mica/cmd/mica/cli/support"
	"github.com/micacloud/mica/cmd/mica/daemon"
)

var thisMachine = instance.Machine{StartCloud: setup.StartFirstCloud, GetImage: image.GetHere}

// addLinuxCommands adds the server, the agent and the commands that need Linux. Each has an entry in restrictions.
func addLinuxCommands(root *cobra.Command) {
	daemon.Version = cli.Version
	local.Attach(root)

	root.AddCommand(slices.Concat(setup.Commands(), machine.Commands())...)
	root.AddCommand(doctor.Command(), support.Command(), lab.Command(), account.ConsoleLoginCommand(), install.Command(), firstrun.Command())
	subcommand(root, "backup").AddCommand(backup.RestoreCommand())
	subcommand(root, "bucket").AddCommand(bucket.LocalCommands()...)
	subcommand(root, "cluster").AddCommand(cluster.LocalCommands()...)
	subcommand(root, "host").AddCommand(host.FollowCommand())
	subcommand(root, "image").AddCommand(image.LocalCommands()...)
}
