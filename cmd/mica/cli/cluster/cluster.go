// Package cluster has the operator's commands for servers: membership, join tokens, keys, upgrades and recovery.
package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{clusterCommand(), tokenCommand()}
}

func clusterCommand() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "cluster", Short: "Manage the cluster's servers, membership and keys"},
		clusterStatusCommand(), clusterMembersCommand(), clusterRemoveCommand(), forgetKeyCommand(), authorityCommand(),
		sealKeysCommand(), upgradeCommand(), shutdownCommand(), host.JobCommand(), addressCommand())
}

func clusterStatusCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "status", Short: "Show the leader, the quorum and the health of each server", Args: cobra.NoArgs,
		Long: "Show the servers as the leader sees them. If there is no leader, the local server contacts the other servers\n" +
			"directly and reports which are unreachable and what to do. The command then fails.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			o, err := cli.Get[cluster.Overview](cmd, "/v1/cluster")
			return cmp.Or(cli.Result(cmd, o, err, func() { printOverview(cmd, &o) }), headless(&o))
		},
	})
}

func clusterMembersCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Aliases: []string{"members"}, Short: "List the servers and hosts that have joined, and whether they may connect",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, "/v1/members", printMembers) },
	})
}

func printMembers(cmd *cobra.Command, all []cluster.MemberView) {
	header := cli.Row{"member", "role", "name", "joined", "removed", "is let in"}
	cli.Table(cmd, all, header, func(m cluster.MemberView) cli.Row {
		removed := cli.Either(m.Removed.IsZero(), "", cli.Local(m.Removed))
		return cli.Row{m.ID, m.Role, m.Name, cli.Local(m.Joined), removed, m.LetIn}
	})
}

// memberID returns the ID of the member with a name, and with a role unless that is empty. A removed member counts only if no
// other member has its name. Any other text is returned unchanged, so that the server says what is wrong with it.
func memberID(cmd *cobra.Command, name, role string) (string, error) {
	all, _ := cli.Get[[]cluster.MemberView](cmd, "/v1/members") // the next request reports an error
	if slices.ContainsFunc(all, func(m cluster.MemberView) bool { return m.ID == name }) {
		return name, nil
	}

	named := slices.DeleteFunc(all, func(m cluster.MemberView) bool { return m.Name != name || (role != "" && m.Role != role) })
	if current := slices.DeleteFunc(slices.Clone(named), func(m cluster.MemberView) bool { return !m.Removed.IsZero() }); len(current) > 0 {
		named = current
	}
	if len(named) == 0 || name == "" {
		return name, nil
	}
	m, err := cli.Pick(named, name, "member", "mica cluster list", func(m cluster.MemberView) []string { return []string{m.ID, m.Name} })
	return m.ID, err
}

const keepsAuthority = `%s still has the cluster's CA key. The servers accept only listed members, but anyone with that key
can impersonate a server to hosts and API clients. If you no longer control its disk, run:
    mica cluster authority replace
`

func clusterRemoveCommand() *cobra.Command {
	var force, lost, dryRun bool
	c := &cobra.Command{
		Use: "delete SERVER|HOST", Short: "Permanently remove a server or a host from the cluster",
		Args:    cobra.ExactArgs(1),
		Example: "  mica cluster delete s3 --dry-run",
		Long: "Remove a server or a host from the cluster. Its certificate is rejected immediately, including on open\n" +
			"connections, and a server loses its vote. A server that is needed for the quorum is removed only with --force.\n" +
			"A server that has the only copy of S3 buckets or images is removed only with --lost. They then return to their\n" +
			"last backup, or are lost.\n" +
			"A removed server's machine stays a host. `mica init --join` with a new token brings it back with its data.\n\n" +
			"Instances on a removed host keep running, so stop or migrate them first. A removed server still has the CA key\n" +
			"on its disk. Run `mica cluster authority replace` to invalidate that key.",
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := memberID(cmd, args[0], "")
			if err != nil {
				return err
			}
			path := cli.Path("/v1/members", id)
			if dryRun {
				out, err := cli.Get[cluster.Removal](cmd, path+"/removal")
				return cli.Result(cmd, out, err, func() {
					host.PrintLoss(cmd.OutOrStdout(), cli.DryRunHeading, out.Loss)
				})
			}

			out, err := removeMember(cmd, fmt.Sprintf("%s?force=%t&lost=%t", path, force, lost))
			return cli.Result(cmd, out, err, func() {
				host.PrintLoss(cmd.OutOrStdout(), "Removed "+args[0]+".", out.Loss)
				if out.KeepsAuthority {
					cmd.PrintErrf(keepsAuthority, args[0])
				}
			})
		},
	}
	c.Flags().BoolVar(&force, "force", false, "remove the server even if the cluster loses its quorum")
	c.Flags().BoolVar(&lost, "lost", false, "remove the server even if it has the only copy of S3 buckets or images")
	c.Flags().BoolVar(&dryRun, "dry-run", false, "only show what would be lost")
	return c
}

// removeMember repeats its request, because a leader that is to be removed first lets another server lead.
func removeMember(cmd *cobra.Command, path string) (cluster.Removal, error) {
	defer cli.BeginActivity("Waiting for the leader to remove the member")()

	for try := 0; ; try++ {
		out, err := cli.Send[cluster.Removal](cmd, http.MethodDelete, path, nil)

		// The text is only the fallback for a server of an older release, which sends no codes.
		again := apierr.Is(err, operator.NotLeader) || operator.OlderServerSays(err, "not the leader")
		if !again || try == 20 || !backoff.Sleep(cmd.Context(), 200*time.Millisecond) {
			return out, err
		}
	}
}

func forgetKeyCommand() *cobra.Command {
	return &cobra.Command{
		Use: "forget-key SERVER|HOST", Short: "Accept a new key from a member that lost its key",
		Args:    cobra.ExactArgs(1),
		Example: "  mica cluster forget-key s2",
		Long: "Forget a member's key and accept the next key that is presented for that member. Use this for a server that\n" +
			"lost its pki directory: the server creates a new certificate, which the other servers reject until you run\n" +
			"this command. Make sure that no other machine can connect as that member first.",
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := memberID(cmd, args[0], "")
			if err != nil {
				return err
			}
			return cli.Call(cmd, http.MethodPost, cli.Path("/v1/members", id, "forget-key"), nil)
		},
	}
}

// printOverview prints the cluster's servers.
func printOverview(cmd *cobra.Command, o *cluster.Overview) {
	if o.Leader != "" {
		cli.Printf(cmd, "leader %s, term %d, commit index %d, schema %d\n", o.Leader, o.Term, o.Commit, o.Schema)
		cli.Printf(cmd, "%d of %d voters are reachable; %d more can fail. "+
			"%d of %d hosts are up\n", o.Answer, o.Voters, o.CanLose, o.Up, o.Hosts)
	} else {
		cli.Printf(cmd, "no leader: %d of %d voters are reachable from %s, "+
			"and the quorum is %d\n", o.Answer, o.Voters, o.Answered, o.Needed())
	}
	header := cli.Row{"server", "name", "address", "role", "health", "behind", "version"}
	cli.Table(cmd, o.Servers, header, func(s cluster.Seen) cli.Row {
		return cli.Row{s.ID, s.Name, s.Address, s.Role(), healthOf(&s), int64(o.Commit) - int64(min(s.Last, o.Commit)),
			s.Version}
	})
	for _, s := range o.Servers {
		if s.Witness {
			cli.Printf(cmd, "%s (%s) is the witness\n", s.Name, s.ID)
		}
		if s.NextAddress != "" {
			cli.Printf(cmd, "%s (%s) is waiting to move to %s\n", s.Name, s.ID, s.NextAddress)
		}
	}
	if o.APIAddress != "" {
		text, _ := DescribeAddress(o)
		cli.Println(cmd, text)
	}
	for _, s := range o.Servers {
		if s.OnlyBuckets > 0 && len(o.Servers) > 1 {
			cli.Printf(cmd, "only %s (%s) has the objects of %s\n",
				s.Name, s.ID, cli.Counted(s.OnlyBuckets, "S3 bucket"))
		}
	}
	printOrphans(cmd, o)
	if wrong := WrongClocks(o); len(wrong) > 0 {
		cli.Printf(cmd, "%s: %s\n", strings.Join(wrong, "; "), SetClock)
	}
}

func printOrphans(cmd *cobra.Command, o *cluster.Overview) {
	if o.OrphanedBuckets > 0 {
		cli.Printf(cmd, "no server has the objects of %s. Add the lost server's directory `buckets` to the setting "+
			"bucket-stores, or give them up with `mica cluster remove SERVER_ID --lost` for that server, which "+
			"`mica cluster members` lists\n", cli.Counted(o.OrphanedBuckets, "S3 bucket"))
	}
}

// SetClock is the advice for a wrong clock.
const SetClock = "set the clock and make sure that a time service (chrony or systemd-timesyncd) is running there. " +
	"Signed requests fail when clocks differ by five minutes"

// WrongClocks lists the servers whose clocks differ from the majority.
func WrongClocks(o *cluster.Overview) (wrong []string) {
	for _, s := range o.Servers {
		if s.ClockWrong() {
			wrong = append(wrong, fmt.Sprintf("the clock of %s (%s) is %s", s.Name, s.ID, clockOf(&s)))
		}
	}
	return wrong
}

func clockOf(s *cluster.Seen) string {
	return s.Clock.Abs().Round(time.Second).String() + cli.Either(s.Clock < 0, " behind", " ahead")
}

func healthOf(s *cluster.Seen) string {
	switch {
	case s.ClockWrong():
		return "clock " + clockOf(s)
	case s.Healthy:
		return "ok"
	case s.Heard.IsZero():
		return "silent"
	}
	return "silent for " + time.Since(s.Heard).Round(time.Second).String()
}

// headless returns an error with advice if the cluster has no leader, and otherwise nil.
func headless(o *cluster.Overview) error {
	if o.Leader != "" {
		return nil
	}
	if o.Answer >= o.Needed() {
		return errors.New("a quorum is reachable, but no leader has been elected yet; try again in a few seconds. " +
			"If this persists, check the servers' logs for rejected connections")
	}
	var silent []string
	for _, s := range o.Servers {
		if pki.Refused(errors.New(s.Err)) {
			return errors.New(cluster.Outcast(o.Answered))
		}
		if s.Voter && !s.Healthy {
			silent = append(silent, fmt.Sprintf("  %s (%s) at %s: %s", s.ID, s.Name, s.Address, s.Err))
		}
	}
	return fmt.Errorf("the cluster has no quorum. Instances keep running, but nothing can be changed. Unreachable "+
		"servers:\n%s\nRestart `mica server` on those machines, or repair the network between them and this server. "+
		"Only if they are permanently lost, see `mica cluster recover --help`",
		strings.Join(silent, "\n"))
}
