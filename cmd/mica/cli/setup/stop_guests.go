package setup

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
)

func stopGuestsCommand() *cobra.Command {
	var within time.Duration
	c := local.OnConfig(&cobra.Command{
		Use: "stop-guests", Short: "Shut down this host's guests before the host is turned off", Args: cobra.NoArgs, Hidden: true,
		Long: "Shut down all guests of this host at the same time. mica-guests.service and `mica cluster shutdown` run this\n" +
			"command. It does nothing unless the host is shutting down.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		// Somebody who stops the unit, or removes the package, does not mean the guests.
		if !daemon.IsShuttingDown(cmd.Context(), cfg) {
			cli.Println(cmd, "This host is not shutting down, so its guests keep running.")
			return nil
		}

		cli.SetActivity("Waiting for the guests to shut down")
		result, err := daemon.StopGuests(cmd.Context(), cfg, within)
		return cli.Report(cmd, err, "%s\n", result)
	})
	c.Flags().DurationVar(&within, "within", 5*time.Minute, "time after which the remaining guests are killed")
	c.Flags().String("libvirt-socket", "", "`path` of the libvirt socket (default: the first standard path that exists)")
	return c
}
