package main

import (
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/daemon"
)

func upCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "up",
		Short: "Run a server and an agent on this host",
		Long: "Run Mica on this host: the API, its replicated state, and the agent that boots guests.\n" +
			"Guests belong to libvirt: ending this process, in whatever way, does not stop them.",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			return daemon.Up(cmd.Context(), cfg, func() {})
		},
	}
	daemon.UpFlags(c.Flags())
	return c
}

func serverCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "server",
		Short: "Run a server of a cluster: the API, its replicated state, and what hosts connect to",
		Long: "Run a server. The first one of a cluster is started with --bootstrap, the others with --join and a\n" +
			"token that `mica token create --role server` made; after that neither is wanted again. One, three or\n" +
			"five servers have a vote; further ones stand by. Hosts join with `mica agent`.",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return daemon.RunServer(cmd.Context(), cmd.Flags())
		},
	}
	daemon.ServerFlags(c.Flags())
	return c
}

func agentCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "agent",
		Short: "Run this host for a cluster: its guests, their network and metadata",
		Long: "Run this host for a cluster. It joins once, with --join and a token that\n" +
			"`mica token create --role agent` made on a server; after that it finds the servers by itself.\n" +
			"Guests belong to libvirt: ending this process, in whatever way, does not stop them.",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return daemon.RunAgent(cmd.Context(), cmd.Flags())
		},
	}
	daemon.AgentFlags(c.Flags())
	return c
}

func guardianCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "guardian", Short: "End guests that may be started elsewhere, when this host's lease has run out", Args: cobra.NoArgs,
		Long: "End the guests that the control plane may start on another host, when this host's lease has run out by its own clock.\n" +
			"It is a process apart from the agent and needs neither disk, network nor libvirt; run it under an init that restarts it\n" +
			"at once. Without it no such guest starts here.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			run, _ := cmd.Flags().GetString("run-dir")
			format, _ := cmd.Flags().GetString("log-format")
			return daemon.RunGuardian(cmd.Context(), run, format)
		},
	}
	c.Flags().String("log-format", "text", "text or json")
	return c
}

func blocksCommand() *cobra.Command {
	return &cobra.Command{
		Use: "blocks", Short: "Serve snapshots to guests whose volumes are not on this host yet", Args: cobra.NoArgs, Hidden: true,
		Long: "Serve snapshots to guests whose volumes are not on this host yet. The agent starts it when one is needed. It is a\n" +
			"process apart, as guests that read from it wait while it is away, and ends when nobody needs it.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			run, _ := cmd.Flags().GetString("run-dir")
			return daemon.RunBlockServer(cmd.Context(), run)
		},
	}
}

func downCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "down", Short: "End this host's guests and remove their networks", Args: cobra.NoArgs,
		Long: "End every guest of this Mica on this host and remove domains, namespaces, links, rules and sets.\n" +
			"It refuses while `mica up` or `mica agent` runs with the same --name-prefix. State, images and volumes stay: the next `mica up` shows the instances as stopped.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			return daemon.Down(cmd.Context(), cfg)
		},
	}
	c.Flags().String("libvirt-socket", "", "path of libvirt's socket (default: the first that is there)")
	return c
}

// loadConfig reads the settings of a command from its flags, the environment and the files.
func loadConfig(cmd *cobra.Command) (*daemon.Config, error) { return daemon.Load(cmd.Flags()) }
