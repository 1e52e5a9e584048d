// Package setup has the commands that set up a machine and run Mica's processes on it.
package setup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/objects/engine"
	"github.com/micacloud/mica/hostagent/storage/fileserver"
	"github.com/micacloud/mica/internal/upkeep"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{
		initCommand(), upCommand(), downCommand(), serverCommand(), agentCommand(), guardianCommand(), blocksCommand(), nfsCommand(), upkeepCommand(),
		objectsCommand(), stopGuestsCommand(),
	}
}

func upCommand() *cobra.Command {
	c := local.OnConfig(&cobra.Command{
		Use:   "up",
		Short: "Run a server and an agent on this machine",
		Long: "Run Mica on this machine: the API, the web console, the replicated state, and the agent that runs instances.\n" +
			"Instances run under libvirt, so they keep running when this process stops or crashes.\n\n" +
			"With --join, --cluster-listen and a server token, a new machine joins an existing cluster as a server and a host.\n\n" +
			"You can also give each setting as an environment variable (MICA_LISTEN_HTTP for --listen-http) or in the file\n" +
			"that --config names (listen-http: VALUE). Flags override the environment, and the environment overrides the\n" +
			"file. Separate list items with commas. Durations require a unit, such as s, m, h or d.",
		Args: cobra.NoArgs,
		Example: "  mica up\n" +
			"  mica up --config /etc/mica/mica.yaml\n" +
			"  mica up --region eu-central-1 --listen 0.0.0.0:8443 --server-name cloud.example.org",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error { return runUp(cmd.Context(), cfg) })
	settings.UpFlags(c.Flags())
	return c
}

func serverCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "server",
		Short: "Run a server of a cluster",
		Long: "Run a server, which serves the API, stores the replicated state and manages the hosts. Start the first server\n" +
			"of a cluster with --bootstrap. Start the other servers with --join and a token from\n" +
			"`mica token create --role server`. These flags are required only at the first start.\n\n" +
			"One, three or five servers are voters, and any others are on standby. Hosts join with `mica agent`.\n" +
			"With --witness, the server only votes, so that two other servers and a small machine have a quorum.",
		Args: cobra.NoArgs,
		Example: "  mica server --bootstrap\n" +
			"  mica server --join https://10.0.0.1:7443 --token @token.txt",
		RunE: func(cmd *cobra.Command, _ []string) error {
			program, _ := os.Executable() // restartIfAsked has a fallback
			return restartIfAsked(cmd.Context(), program, daemon.RunServer(cmd.Context(), cmd.Flags()))
		},
	}
	settings.ServerFlags(c.Flags())
	return c
}

func agentCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "agent",
		Short: "Run the agent that makes this machine a host of a cluster",
		Long: "Run the agent, which manages this host's instances, their networks and their metadata service. At the first\n" +
			"start, pass --join and a token from `mica token create --role agent`. After that, the agent finds the servers\n" +
			"automatically.\n\n" +
			"Instances run under libvirt, so they keep running when this process stops or crashes.",
		Args:    cobra.NoArgs,
		Example: "  mica agent --join https://10.0.0.1:7443 --token @token.txt",
		RunE:    func(cmd *cobra.Command, _ []string) error { return daemon.RunAgent(cmd.Context(), cmd.Flags()) },
	}
	settings.AgentFlags(c.Flags())
	return c
}

func guardianCommand() *cobra.Command {
	c := local.OnConfig(&cobra.Command{
		Use: "guardian", Short: "Fence recoverable instances when this host's lease expires", Args: cobra.NoArgs,
		Long: "When this host's lease expires according to its own clock, kill the instances that the servers may restart on\n" +
			"another host. Such instances do not start on a host unless the guardian is running.\n\n" +
			"The guardian is a separate process from the agent, and it does not depend on the disk, the network or libvirt.\n" +
			"Run it under an init system that restarts it immediately.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		return daemon.RunGuardian(cmd.Context(), cfg.RunDir, cfg.LogFormat)
	})
	c.Flags().String("log-format", "text", "log `format`: text or json")
	return c
}

func blocksCommand() *cobra.Command {
	return &cobra.Command{
		Use: "blocks", Short: "Serve snapshot data for volumes that are still loading", Args: cobra.NoArgs,
		Hidden: true,
		Long: "Serve snapshot data to instances whose volumes are still loading. The agent starts this process when needed,\n" +
			"and it exits when no volume uses it. It is separate from the agent because disk reads block while it is not\n" +
			"running.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return daemon.RunBlockServer(cmd.Context(), cli.String(cmd, "run-dir"))
		},
	}
}

func nfsCommand() *cobra.Command {
	return &cobra.Command{
		Use: "nfs", Short: "Serve one EFS file system", Hidden: true, DisableFlagParsing: true,
		Long: "Serve one EFS file system. The agent starts this process, which keeps running when the agent stops.",
		RunE: func(cmd *cobra.Command, args []string) error { return fileserver.Main(cmd.Context(), args) },
	}
}

func upkeepCommand() *cobra.Command {
	return &cobra.Command{
		Use: "upkeep", Short: "Run one task of a maintenance or an upgrade", Args: cobra.NoArgs, Hidden: true,
		Long: "Run one task of a maintenance or an upgrade. Mica starts this process, which keeps running when Mica restarts.",
		RunE: func(cmd *cobra.Command, _ []string) error { return upkeep.Main(cmd.Context()) },
	}
}

func objectsCommand() *cobra.Command {
	return &cobra.Command{
		Use: "objects", Short: "Store S3 objects for a server", Args: cobra.NoArgs, Hidden: true,
		Long: "Store S3 objects for a server. The server starts this process at the first S3 request, and it exits with the\nserver.",
		RunE: func(cmd *cobra.Command, _ []string) error { return engine.Main(cmd.InOrStdin(), cmd.OutOrStdout()) },
	}
}

func downCommand() *cobra.Command {
	var otherClouds bool
	c := local.OnConfig(&cobra.Command{
		Use: "down", Short: "Power off this host's instances and remove their networks", Args: cobra.NoArgs,
		Long: "Power off all of Mica's instances on this host, and remove their libvirt domains, network namespaces, links,\n" +
			"firewall rules and IP sets. State, images and volumes are kept. The next `mica up` treats that as a power cut,\n" +
			"and starts the instances again unless their automatic recovery is disabled.\n\n" +
			"Guests and networks of another cloud with the same --name-prefix are left as they are. The command then names\n" +
			"them and fails. The data directory decides which cloud is meant.\n\n" +
			"The command fails while `mica up` or `mica agent` is running with the same --name-prefix.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		cli.SetActivity("Powering off the instances and removing their networks")
		return daemon.Down(cmd.Context(), cfg, otherClouds, func(instance string) { cmd.PrintErrf("Powered off %s.\n", instance) })
	})
	c.Flags().BoolVar(&otherClouds, "other-clouds", false,
		"also power off the guests of other clouds with the same name prefix, such as a cloud whose data directory is lost")
	c.Flags().String("libvirt-socket", "",
		"`path` of the libvirt socket (default: the first standard path that exists)")
	return c
}

// runUp runs `mica up`.
func runUp(ctx context.Context, cfg *settings.Config) error {
	program, err := os.Executable()
	if err == nil {
		cfg.MayRestart = true
	}
	err = daemon.Up(ctx, cfg, func() { daemon.KeepClusterPort(cfg) })
	if err != nil && ctx.Err() == nil && !errors.Is(err, daemon.ErrRestart) {
		err = daemon.RecoverClusterPort(cfg, err)
	}
	return restartIfAsked(ctx, program, err)
}

// restartIfAsked handles the error with which a server has ended. When the server asks for a restart, the process
// replaces itself and keeps its ID, so that systemd and a terminal notice nothing.
func restartIfAsked(ctx context.Context, program string, err error) error {
	if !errors.Is(err, daemon.ErrRestart) {
		return err
	}
	if ctx.Err() != nil {
		return nil // the operator stopped the process meanwhile
	}
	err = syscall.Exec(program, os.Args, os.Environ())
	// The program's file may have been moved or deleted since the start.
	return fmt.Errorf("restart %s: %w",
		program, errors.Join(err, syscall.Exec("/proc/self/exe", os.Args, os.Environ())))
}
