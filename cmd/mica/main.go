// Command mica is the whole of Mica: server, agent and the tools for both. This package has the commands and their
// output. The settings and the long-running processes are in internal/daemon.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/base/units/unitflag"
	"github.com/micacloud/mica/internal/cli"
	"github.com/micacloud/mica/internal/cli/local"
	"github.com/micacloud/mica/internal/daemon"
)

// version is set by the Makefile from the repository's tags. In other builds, main sets it from Go's build information.
var version = "dev"

// builtVersion returns the version given to the linker, or else the module version that go install or go build
// recorded.
func builtVersion(linked string, info *debug.BuildInfo) string {
	if linked != "dev" || info == nil || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return linked
	}
	return info.Main.Version
}

func main() {
	info, _ := debug.ReadBuildInfo()
	version = builtVersion(version, info)
	daemon.Version, cli.Version = version, version

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := root().ExecuteContext(ctx); err != nil {
		if status, ok := errors.AsType[cli.ExitStatus](err); ok {
			os.Exit(int(status))
		}
		fmt.Fprintln(os.Stderr, "mica:", err)
		os.Exit(1)
	}
}

func root() *cobra.Command {
	c := local.Root(upCommand(), serverCommand(), agentCommand(), clusterCommand(), tokenCommand(), downCommand(),
		accountCommand(),
		imageCommand(), awsConfigCommand(), sshCommand(), consoleCommand(), tunnelCommand(), consoleLoginCommand(),
		explainCommand(), logCommand(), doctorCommand(), hostCommand(), lsCommand(), stopCommand(), startCommand(),
		launchCommand(Machine{StartCloud: startFirstCloud, GetImage: getImageHere}), restartCommand(), rmCommand(),
		versionCommand(), usageCommand(), budgetCommand(), classCommand(), courseCommand(courseProgressCommand()),
		initCommand(), quotaCommand(), eventsCommand(), mailCommand(), lanCommand(), vpcCommand(), vpnCommand(),
		passwordCommand(), execCommand(), experimentCommand(), snapshotCommand(), snapshotsCommand(), rollbackCommand(),
		cloneCommand(), jobCommand(), priceCommand(), offeringCommand(), cdCommand(), hardwareCommand(),
		autoStopCommand(), adviceCommand(), labCommand(), guardianCommand(), blocksCommand(), objectsCommand(),
		instanceCommand(), volumeCommand(), rebalanceCommand(), encryptionCommand(), backupCommand())
	groupCommands(c)
	for _, sub := range allCommands(c) {
		unitflag.Extend(sub.Flags())
		unitflag.Extend(sub.PersistentFlags())
		refuseUnknown(sub)
		completeNames(sub)
	}
	return c
}

// allCommands returns a command and all that are below it.
func allCommands(c *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{c}
	for _, sub := range c.Commands() {
		all = append(all, allCommands(sub)...)
	}
	return all
}

func versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of this program", Args: cobra.NoArgs,
		Run: func(cmd *cobra.Command, _ []string) { cli.Println(cmd, "mica version", version) },
	}
}

// refuseUnknown makes a mistyped subcommand an error at every level: cobra prints the help
// and ends with 0 for those below the first, and a script would go on.
func refuseUnknown(c *cobra.Command) {
	if c.Runnable() || !c.HasSubCommands() {
		return
	}
	c.RunE = func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return c.Help()
		}
		hint := ""
		if like := c.SuggestionsFor(args[0]); len(like) > 0 {
			hint = fmt.Sprintf("; did you mean %q?", like[0])
		}
		return fmt.Errorf("%q has no command %q%s (see %s --help)", c.CommandPath(), args[0], hint, c.CommandPath())
	}
	c.SuggestionsMinimumDistance = 2
}
