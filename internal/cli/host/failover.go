package host

import (
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/internal/cli"
)

func failoverCommand() *cobra.Command {
	var off bool
	c := &cobra.Command{
		Use: "failover HOST", Short: "Start the replicated instances of a failed host on other hosts", Args: cobra.ExactArgs(1),
		Long: "Return the replicated instances of a host that is down to their latest replicas, and start those that were running.\n" +
			"The host stays in the cluster. If it returns, its disks become detached volumes, because they have the last writes.",
		Example: "  mica host failover h1 --host-is-off",
		RunE: func(cmd *cobra.Command, args []string) error {
			path := hostPath(args[0], "failover")
			return lossyChange{
				preview: path, method: http.MethodPost, path: path, query: url.Values{"off": {fmt.Sprint(off || cli.Bool(cmd, "dry-run"))}},
				heading: func([]copies.Item) string { return "Began to recover the instances of " + args[0] + "." },
			}.run(cmd)
		},
	}
	c.Flags().BoolVar(&off, "host-is-off", false, "confirm that the machine is off, so that no guest can run twice")
	return withLossFlags(c)
}
