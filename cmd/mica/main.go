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

	"github.com/micacloud/mica/internal/daemon"
)

// version is set by the Makefile from the repository's tags. In other builds, main sets it from Go's build information.
var version = "dev"

// builtVersion returns the version given to the linker, or else the module version that go install or go build recorded.
func builtVersion(linked string, info *debug.BuildInfo) string {
	if linked != "dev" || info == nil || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return linked
	}
	return info.Main.Version
}

func main() {
	info, _ := debug.ReadBuildInfo()
	version = builtVersion(version, info)
	daemon.Version = version
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := root().ExecuteContext(ctx); err != nil {
		if status, ok := errors.AsType[exitStatus](err); ok {
			os.Exit(int(status))
		}
		fmt.Fprintln(os.Stderr, "mica:", err)
		os.Exit(1)
	}
}

func root() *cobra.Command {
	c := &cobra.Command{
		Use:           "mica",
		Short:         "A private cloud with the EC2 API, for your own Linux hosts",
		Version:       version,
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	daemon.GlobalFlags(c.PersistentFlags())
	c.AddCommand(upCommand(), serverCommand(), agentCommand(), clusterCommand(), withClusterPort(tokenCommand()), downCommand(), accountCommand(), imageCommand(), awsConfigCommand(), sshCommand(), consoleCommand(), tunnelCommand(), consoleLoginCommand(), explainCommand(), logCommand(), doctorCommand(), hostCommand())
	c.AddCommand(launchCommand(), lsCommand(), stopCommand(), startCommand(), restartCommand(), rmCommand(), versionCommand())
	c.AddCommand(usageCommand(), budgetCommand())
	c.AddCommand(classCommand(), courseCommand())
	c.AddCommand(initCommand(), quotaCommand(), eventsCommand(), mailCommand())
	c.AddCommand(lanCommand(), vpcCommand(), vpnCommand())
	c.AddCommand(passwordCommand(), execCommand(), experimentCommand())
	c.AddCommand(snapshotCommand(), snapshotsCommand(), rollbackCommand(), cloneCommand(), jobCommand())
	c.AddCommand(priceCommand(), offeringCommand())
	c.AddCommand(cdCommand(), hardwareCommand(), autoStopCommand(), adviceCommand())
	c.AddCommand(labCommand(), guardianCommand(), blocksCommand(), objectsCommand(), instanceCommand(), volumeCommand(), rebalanceCommand(), encryptionCommand(), backupCommand())
	refuseUnknown(c)
	groupCommands(c)
	completeNames(c)
	return c
}

func versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of this program", Args: cobra.NoArgs,
		Run: func(cmd *cobra.Command, _ []string) { fmt.Fprintln(cmd.OutOrStdout(), "mica version", version) },
	}
}

// refuseUnknown makes a mistyped subcommand an error at every level: cobra prints the help
// and ends with 0 for those below the first, and a script would go on.
func refuseUnknown(c *cobra.Command) {
	for _, sub := range c.Commands() {
		refuseUnknown(sub)
	}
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
