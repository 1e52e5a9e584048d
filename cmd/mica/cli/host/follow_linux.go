package host

import (
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
)

// FollowCommand returns `mica host follow`.
func FollowCommand() *cobra.Command {
	return local.OnConfig(&cobra.Command{
		Use: "follow", Short: "Let this host accept a server whose state is older than the host's", Args: cobra.NoArgs,
		Long: "A host normally rejects a server whose state is older than what the host has already received, because that\n" +
			"usually means that the server lost its log. This command makes the host accept the next server that responds.\n" +
			"The host's guests keep running, even if that server has no record of them.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		err := daemon.FollowNextServer(cfg)
		return cli.Report(cmd, err, "this host will accept the next server that responds, even if its state is older\n")
	})
}
