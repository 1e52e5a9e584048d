package host

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/cli"
)

func replicationCommand() *cobra.Command {
	status := &cobra.Command{
		Use: "status", Short: "Show to what time each replicated instance is recoverable", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Show(cmd, adminapi.PathReplication, printReplication)
		},
	}

	var in adminapi.ReplicationChange
	var failover string
	set := &cobra.Command{
		Use: "set", Short: "Replicate all instances, or turn on automatic failover", Args: cobra.NoArgs,
		Long: "Set how often instances on local disks are copied to another host. An instance's tag mica:replicate overrides this.\n\n" +
			"Automatic failover needs `mica guardian` on the hosts, and also applies to instances that already run.\n" +
			"Such an instance is turned off whenever its host loses the cluster's quorum.",
		Example: "  mica replication set --every 5m\n" +
			"  mica replication set --failover automatic",
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch failover {
			case "automatic", "manual":
				in.Automatic = new(failover == "automatic")
			case "":
			default:
				return errors.New("--failover must be automatic or manual")
			}
			now, err := cli.Send[adminapi.ReplicationView](cmd, http.MethodPatch, adminapi.PathReplication, in)
			return cli.Result(cmd, now, err, func() { printReplication(cmd, now) })
		},
	}
	set.Flags().StringVar(&in.Every, "every", "", "`time` between replicas, from 1m to 24h, or off")
	set.Flags().StringVar(&failover, "failover", "", "`mode` of failover: automatic or manual")
	set.MarkFlagsOneRequired("every", "failover")

	return cli.Group(&cobra.Command{Use: "replication", Short: "Keep recent copies of instances on other hosts"}, cli.WithJSON(status), set)
}

func interval(seconds int) string { return units.FormatDuration(time.Duration(seconds) * time.Second) }

func printReplication(cmd *cobra.Command, r adminapi.ReplicationView) {
	which := cli.Either(r.Seconds == 0, "Instances with the tag mica:replicate are replicated.", "Instances are replicated every "+interval(r.Seconds)+".")
	cli.Printf(cmd, "%s Failover is %s.\n", which, cli.Either(r.Automatic, "automatic", "manual"))
	if len(r.Unguarded) > 0 {
		cli.Printf(cmd, "Failover stays manual on %s. Run `systemctl enable --now mica-guardian` there.\n", strings.Join(r.Unguarded, ", "))
	}
	for _, w := range r.Warnings {
		cli.Printf(cmd, "Warning: %s. To avoid that, %s.\n", w.Problem, w.Remedy)
	}
	all := append(r.Instances, r.FileSystems...)
	if len(all) == 0 {
		return
	}

	cli.Table(cmd, all, cli.Row{cli.Either(len(r.FileSystems) == 0, "instance", "resource"), "name", "host", "every", "state", "failover"}, func(s replication.Status) cli.Row {
		return cli.Row{s.ID(), s.Name, s.Host, interval(s.Seconds), describeReplica(s), cli.Either(s.Automatic, "automatic", "manual")}
	})
	for _, s := range all {
		if s.Problem != "" {
			cli.Printf(cmd, "%s: %s\n", s.ID(), cli.Printable(s.Problem))
		}
	}
}

// describeReplica returns a text such as "recoverable to 2030-01-31 14:05:00 on h2".
func describeReplica(s replication.Status) string {
	text := fmt.Sprintf("recoverable to %s on %s", cli.Local(s.At), s.On)
	if s.At.IsZero() {
		text = "not recoverable"
	} else if s.Current {
		text = "up to date on " + s.On
	}
	return text + cli.Either(s.Late, ", late", "") + cli.Either(s.Copying, fmt.Sprintf(", copying (%d%%)", s.Percent), "")
}
