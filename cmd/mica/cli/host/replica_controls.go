package host

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/internal/base/units"
)

func replicateNowCommand() *cobra.Command {
	var wait bool
	c := &cobra.Command{
		Use: "now NAME|ID", Short: "Replicate an instance or a file system at once", Args: cobra.ExactArgs(1),
		Long: "Create a replica that has everything written so far, and wait until it is complete. A copy that is already under way\n" +
			"finishes first. The command fails if the replica fails or has no place to go.",
		Example: "  mica replication now web",
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := cli.Post[replication.Status](cmd, cli.Path(adminapi.PathReplication, args[0], "now"), nil)
			if err == nil && wait {
				s, err = followReplica(cmd, s.ID())
			}
			return cli.Result(cmd, s, err, func() {
				cli.Printf(cmd, "%s is %s\n", cli.Label(s.Name, s.ID()), cli.Either(s.Requested, "about to be replicated", describeReplica(s)))
			})
		},
	}
	c.Flags().BoolVar(&wait, "wait", true, "wait until the replica is complete")
	return cli.WithJSON(c)
}

// followReplica waits until the replica that was requested is complete.
func followReplica(cmd *cobra.Command, id string) (last replication.Status, err error) {
	show := cli.Changes(cmd.ErrOrStderr())
	what := "Waiting for the replica of " + id
	err = cli.Watch(cmd, what, cli.Path(adminapi.PathReplication, id), func(s replication.Status) (bool, error) {
		last = s
		switch problem := cli.Printable(s.Problem); {
		case s.Seconds == 0:
			return false, fmt.Errorf("%s is no longer replicated", id)
		case !s.Requested:
			return true, nil
		case s.Stuck:
			return false, fmt.Errorf("%s was not replicated: %s. Mica keeps trying", id, problem)
		case s.Copying:
			show(fmt.Sprintf("copying (%d%%)", s.Percent/10*10))
		case problem != "":
			show("waiting: " + problem)
		}
		return false, nil
	})
	return last, err
}

// setPeer answers `mica replication set NAME --peer`.
func setPeer(cmd *cobra.Command, name string, choice adminapi.PeerChoice) error {
	if choice.Peer == "auto" {
		choice.Peer = ""
	}
	s, err := cli.Put[replication.Status](cmd, cli.Path(adminapi.PathReplication, name, "peer"), choice)

	return cli.Result(cmd, s, err, func() {
		label := cli.Label(s.Name, s.ID())
		if s.ChosenPeer == "" {
			cli.Printf(cmd, "Mica chooses the peer of %s.\n", label)
		} else {
			pool := cli.Either(s.ChosenPool == "", "", "the pool "+s.ChosenPool+" of ")
			cli.Printf(cmd, "The replicas of %s go to %s%s. An earlier replica stays until the first one there is complete.\n",
				label, pool, s.ChosenPeer)
		}

		if s.Seconds == 0 {
			cli.Printf(cmd, "It is not replicated yet. Give it the tag mica:replicate, or run `mica replication set --every`.\n")
		} else if s.Stuck {
			cli.Printf(cmd, "The next replica waits: %s\n", cli.Printable(s.Problem))
		}
	})
}

// parseBandwidth reads a size for each second, such as 50M or "50 MiB/s", and returns KiB. It returns 0 for "off".
func parseBandwidth(text string) (int, error) {
	text = strings.ToLower(strings.TrimSpace(text))
	if text == "off" || text == "0" {
		return 0, nil
	}

	mib, err := units.ParseMiB(strings.TrimSuffix(text, "/s"))
	if err != nil {
		return 0, errors.New("--bandwidth must be off, or bytes for each second from 1M, such as 50M; 100 Mbit/s are about 12M")
	}
	return int(mib << 10), nil
}

// describePeer returns the peer of a replica, and the operator's choice if the replica has not moved to it yet.
func describePeer(s replication.Status) string {
	switch s.ChosenPeer {
	case "":
		return s.Peer
	case s.Peer:
		return s.Peer + " (chosen)"
	}
	return strings.TrimSpace(s.Peer + " (" + s.ChosenPeer + " is chosen)")
}

// describeData returns the size of a replica, or "" if that is unknown.
func describeData(mib int) string {
	switch {
	case mib == 0:
		return ""
	case mib < 1<<10:
		return fmt.Sprintf("%d MiB", mib)
	}
	return fmt.Sprintf("%.1f GiB", float64(mib)/(1<<10))
}
