package host

import (
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/compute/copies"
)

func failoverCommand() *cobra.Command {
	var off, all bool
	c := &cobra.Command{
		Use: "failover HOST [INSTANCE...]", Short: "Start the replicated instances of a failed host on other hosts", Args: cobra.MinimumNArgs(1),
		Long: "Return the replicated instances and file systems of a host that is down to their newest copies, and start the\n" +
			"instances that were running. The command lists what stays on the host, and why.\n\n" +
			"Name instances or file systems to fail over only those. They need not be replicated: a snapshot or a backup will do.\n\n" +
			"The host stays in the cluster. If it returns, its disks become detached volumes, because they have the last writes.",
		Example: "  mica host failover h1 --dry-run\n" +
			"  mica host failover h1 --host-is-off\n" +
			"  mica host failover h1 web --host-is-off",
		RunE: func(cmd *cobra.Command, args []string) error {
			host, chosen := args[0], args[1:]
			query := url.Values{"off": {fmt.Sprint(off || cli.Bool(cmd, "dry-run"))}}
			path := hostPath(host, "failover")
			if all || len(chosen) > 0 {
				path = hostPath(host, "failover-chosen")
				query.Set("all", fmt.Sprint(all))
				query["only"] = chosen
			}

			return lossyChange{
				preview: path, method: http.MethodPost, path: path, query: query,
				warning: "The writes since these times stay on " + host + ".",
				heading: func([]copies.Item) string { return "Began to recover the instances of " + host + "." },
			}.run(cmd)
		},
	}
	c.Flags().BoolVar(&off, "host-is-off", false, "confirm that the machine is off, so that no guest can run twice")
	c.Flags().BoolVar(&all, "all", false, "also take hibernated instances, and what has only a snapshot or a backup")
	return withLossFlags(c)
}
