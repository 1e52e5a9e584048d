// Command mica is the whole of Mica: server, agent and the tools for both. This package assembles the commands, which
// are in cmd/mica/cli. The settings are in cmd/mica/settings, and the long-running processes are in cmd/mica/daemon.
// For macOS and Windows, it builds only the client.
package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/account"
	"github.com/micacloud/mica/cmd/mica/cli/advisory"
	"github.com/micacloud/mica/cmd/mica/cli/backup"
	"github.com/micacloud/mica/cmd/mica/cli/bucket"
	"github.com/micacloud/mica/cmd/mica/cli/cluster"
	"github.com/micacloud/mica/cmd/mica/cli/cost"
	"github.com/micacloud/mica/cmd/mica/cli/course"
	"github.com/micacloud/mica/cmd/mica/cli/experiment"
	"github.com/micacloud/mica/cmd/mica/cli/explain"
	"github.com/micacloud/mica/cmd/mica/cli/geolocation"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/cmd/mica/cli/image"
	"github.com/micacloud/mica/cmd/mica/cli/instance"
	"github.com/micacloud/mica/cmd/mica/cli/mail"
	"github.com/micacloud/mica/cmd/mica/cli/network"
	"github.com/micacloud/mica/cmd/mica/cli/profile"
	"github.com/micacloud/mica/cmd/mica/cli/selftest"
	"github.com/micacloud/mica/cmd/mica/cli/site"
	"github.com/micacloud/mica/cmd/mica/cli/sso"
	"github.com/micacloud/mica/cmd/mica/cli/volume"
	"github.com/micacloud/mica/cmd/mica/cli/vpc"
)

// release is the number of the last release. See docs/reference/releases.md.
//
//go:embed VERSION
var release string

// version is set by the Makefile. In other builds, main sets it.
var version = ""

// builtVersion returns the version given to the linker. Any other build is some commit since the last release.
func builtVersion(linked string, info *debug.BuildInfo) string {
	if linked != "" {
		return linked
	}

	suffix := "+dev"
	if info != nil {
		for _, s := range info.Settings {
			if s.Key == "vcs.revision" {
				suffix += fmt.Sprintf(".g%.9s", s.Value)
			}
		}
	}
	return strings.TrimSpace(release) + suffix
}

func main() {
	info, _ := debug.ReadBuildInfo()
	version = builtVersion(version, info)
	cli.Version = version
	addSystemPath()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if cmd, err := run(ctx, root(), os.Args[1:]); err != nil {
		if status, ok := errors.AsType[cli.ExitStatus](err); ok {
			os.Exit(int(status))
		}
		fmt.Fprintln(os.Stderr, "mica:", cli.AdviseLogin(cmd, err))
		os.Exit(1)
	}
}

// run runs a command line. If it fails, the error names the commands that the user may have meant.
func run(ctx context.Context, root *cobra.Command, args []string) (*cobra.Command, error) {
	root.SetArgs(args)
	cmd, err := root.ExecuteContextC(ctx)
	if err != nil {
		err = adviseGuess(root, args, err)
	}
	return cmd, err
}

// root returns the commands of this system.
func root() *cobra.Command { return newRoot(thisMachine, addLinuxCommands) }

// newRoot returns the commands that work on every system, and those that addMore adds.
func newRoot(here instance.Machine, addMore func(root *cobra.Command)) *cobra.Command {
	c := &cobra.Command{
		Use: "mica", Short: "A private cloud with the EC2 API, for your own Linux hosts",
		Version: cli.Version, SilenceUsage: true, SilenceErrors: true,
	}
	c.AddCommand(slices.Concat(
		instance.Commands(here), vpc.Commands(), account.Commands(), cost.Commands(), host.Commands(),
		network.Commands(), cluster.Commands(), explain.Commands(), profile.Commands(),
	)...)
	c.AddCommand(image.Command(), sso.Command(), backup.Command(), backup.PeerCopiesCommand(), bucket.Command(), experiment.Command(),
		host.InstanceCommand(instance.Verbs(here)...), volume.Command(host.MoveVolumeCommand()),
		course.Command(account.CourseProgressCommand()), mail.Command(), advisory.Command(), selftest.Command(), site.Command(),
		geolocation.Command(), versionCommand())
	subcommand(c, "job").AddCommand(host.AccountJobsCommand())
	addMore(c)

	groupCommands(c)
	c.SetHelpTemplate(helpTemplate)
	for _, sub := range allCommands(c) {
		applyGrammar(sub)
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
