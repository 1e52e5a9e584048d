package host

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/internal/base/units"
)

func replicationCommand() *cobra.Command {
	status := &cobra.Command{
		Use: "status", Short: "Show to what time each replicated instance is recoverable", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Show(cmd, adminapi.PathReplication, printReplication)
		},
	}

	group := &cobra.Command{Use: "replication", Short: "Keep recent copies of instances on other hosts"}
	return cli.Group(group, cli.WithJSON(status), setReplicationCommand(), replicateNowCommand())
}

func setReplicationCommand() *cobra.Command {
	var every, failover, bandwidth string
	var choice adminapi.PeerChoice
	set := &cobra.Command{
		Use: "set [NAME|ID]", Short: "Replicate all instances, turn on automatic failover, or choose a peer", Args: cobra.MaximumNArgs(1),
		Long: "Set how often instances on local disks are copied to another host. An instance's tag mica:replicate overrides this.\n\n" +
			"Automatic failover needs `mica guardian` on the hosts, and also applies to instances that already run.\n" +
			"Such an instance is turned off whenever its host loses the cluster's quorum.\n\n" +
			"With an instance or a file system, choose the host that gets its replicas. Its present replica stays until the first\n" +
			"one on that host is complete.",
		Example: "  mica replication set --every 5m\n" +
			"  mica replication set --failover automatic\n" +
			"  mica replication set --bandwidth 50M\n" +
			"  mica replication set web --peer h3 --pool bulk",
		RunE: func(cmd *cobra.Command, args []string) error {
			forAll := every != "" || failover != "" || bandwidth != ""
			switch {
			case len(args) == 1 && forAll:
				return errors.New("--every, --failover and --bandwidth apply to all instances; for one instance's interval, set its tag mica:replicate")
			case len(args) == 1 && choice.Peer == "":
				return errors.New("name the host with --peer, or let Mica choose with --peer auto")
			case len(args) == 1:
				return setPeer(cmd, args[0], choice)
			case choice != adminapi.PeerChoice{}:
				return errors.New("--peer and --pool apply to one instance or file system; name it")
			}
			return setForAll(cmd, every, failover, bandwidth)
		},
	}
	set.Flags().StringVar(&every, "every", "", "`time` between replicas, from 1m to 24h, or off")
	set.Flags().StringVar(&failover, "failover", "", "`mode` of failover: automatic or manual")
	set.Flags().StringVar(&bandwidth, "bandwidth", "", "`size` that each host may send in a second, such as 50M, or off")
	set.Flags().StringVar(&choice.Peer, "peer", "", "`host` that gets the replicas, or auto")
	set.Flags().StringVar(&choice.Pool, "pool", "", "`pool` of that host (default: by each volume's type)")
	set.MarkFlagsOneRequired("every", "failover", "bandwidth", "peer", "pool")
	cli.CompleteFlag(set, "peer", Names.Complete)

	return set
}

// setForAll changes the cluster's settings that are not empty.
func setForAll(cmd *cobra.Command, every, failover, bandwidth string) error {
	in := adminapi.ReplicationChange{Every: every}
	switch failover {
	case "automatic", "manual":
		in.Automatic = new(failover == "automatic")
	case "":
	default:
		return errors.New("--failover must be automatic or manual")
	}
	if bandwidth != "" {
		kib, err := parseBandwidth(bandwidth)
		if err != nil {
			return err
		}
		in.BandwidthKiB = &kib
	}

	now, err := cli.Send[adminapi.ReplicationView](cmd, http.MethodPatch, adminapi.PathReplication, in)
	if err == nil && in.BandwidthKiB != nil && now.BandwidthKiB != *in.BandwidthKiB {
		return errors.New("the server has ignored --bandwidth, because it runs an older release; upgrade it first")
	}
	return cli.Result(cmd, now, err, func() { printReplication(cmd, now) })
}

func interval(seconds int) string { return units.FormatDuration(time.Duration(seconds) * time.Second) }

func printReplication(cmd *cobra.Command, r adminapi.ReplicationView) {
	which := cli.Either(r.Seconds == 0, "Instances with the tag mica:replicate are replicated.", "Instances are replicated every "+interval(r.Seconds)+".")
	cli.Printf(cmd, "%s Failover is %s.\n", which, cli.Either(r.Automatic, "automatic", "manual"))
	if r.BandwidthKiB > 0 {
		cli.Printf(cmd, "Each host sends at most %g MiB/s.\n", float64(r.BandwidthKiB)/1024)
	}
	if len(r.Unlimited) > 0 {
		cli.Printf(cmd, "That limit does not apply to %s. Upgrade Mica there.\n", strings.Join(r.Unlimited, ", "))
	}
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

	kind := cli.Either(len(r.FileSystems) == 0, "instance", "resource")
	header := cli.Row{kind, "name", "host", "every", "state", "peer", "pool", "size", "failover"}
	cli.Table(cmd, all, header, func(s replication.Status) cli.Row {
		return cli.Row{
			s.ID(), s.Name, s.Host, interval(s.Seconds), describeReplica(s),
			describePeer(s), strings.Join(s.Pools, ","), describeData(s.SizeMiB), cli.Either(s.Automatic, "automatic", "manual"),
		}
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
