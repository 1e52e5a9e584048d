package backup

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/base/units"
)

// PeerCopiesCommand returns `mica peer-copies`.
func PeerCopiesCommand() *cobra.Command {
	status := &cobra.Command{
		Use: "status", Short: "Show which host has each copy", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Show(cmd, adminapi.PathPeerCopies, printPeerCopies)
		},
	}

	var every time.Duration
	on := &cobra.Command{
		Use: "on", Short: "Turn peer copies on, or change how often buckets are copied", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			in := backup.PeerSettings{Enabled: true}
			if cmd.Flags().Changed("every") {
				in.Seconds = max(1, int(every.Seconds())) // the server would ignore 0
			}
			now, err := cli.Put[backup.PeerStatus](cmd, adminapi.PathPeerCopies, in)
			return cli.Result(cmd, now, err, func() { printPeerCopies(cmd, now) })
		},
	}
	on.Flags().DurationVar(&every, "every", 0, "`time` between the copies of a bucket, from 1m to 24h (default: unchanged, at first 5m)")

	off := &cobra.Command{
		Use: "off", Short: "Turn peer copies off, and delete them", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := cli.Put[backup.PeerStatus](cmd, adminapi.PathPeerCopies, backup.PeerSettings{})
			return cli.Report(cmd, err, "Peer copies are off. Each copy is deleted as soon as its original is available.\n")
		},
	}
	verify := &cobra.Command{
		Use: "verify", Short: "Update all copies now, read them back, and repair damage", Args: cobra.NoArgs, RunE: verifyPeerCopies,
	}

	return cli.Group(&cobra.Command{
		Use: "peer-copies", Short: "Keep snapshots, images, buckets and the state on a second machine",
		Long: "Whatever only one machine has is copied to another host. Volumes are not included: see `mica replication`.\n" +
			"Peer copies keep no history, so they do not replace backups. See docs/how-to/peer-copies.md.",
	}, cli.WithJSON(status), on, off, verify)
}

func verifyPeerCopies(cmd *cobra.Command, _ []string) error {
	if now, err := cli.Post[backup.PeerStatus](cmd, adminapi.PathPeerCopies+"/verify", nil); err != nil {
		return err
	} else if !now.Enabled {
		return errors.New("peer copies are off; run `mica peer-copies on`")
	}

	return cli.Watch(cmd, "Verifying the copies", adminapi.PathPeerCopies, func(s backup.PeerStatus) (bool, error) {
		pending := slices.DeleteFunc(slices.Clone(s.Items), func(i backup.PeerItem) bool { return !i.Pending || i.Problem != "" })
		if len(pending) > 0 {
			cli.SetActivity("Verifying: %d of %d copies are done", len(s.Items)-len(pending), len(s.Items))
			return false, nil
		}
		printPeerCopies(cmd, s)
		if len(s.Problems()) > 0 {
			return true, errors.New("not all copies are complete and verified")
		}
		return true, nil
	})
}

func printPeerCopies(cmd *cobra.Command, s backup.PeerStatus) {
	every := units.FormatDuration(time.Duration(s.Seconds) * time.Second)
	cli.Println(cmd, cli.Either(s.Enabled, "Peer copies are on. Buckets are copied every "+every+".", "Peer copies are off."))
	if len(s.Items) == 0 {
		if s.Enabled {
			cli.Println(cmd, "Nothing needs a copy, or there is no second machine.")
		}
		return
	}

	when := func(t time.Time) string { return cli.Either(t.IsZero(), "-", cli.Local(t)) }
	cli.Table(cmd, s.Items, cli.Row{"data", "copy on", "state", "copied", "verified"}, func(i backup.PeerItem) cli.Row {
		state := cli.Either(i.Problem != "", "problem", cli.Either(i.Pending, "pending", "complete"))
		return cli.Row{i.String(), cmp.Or(strings.Join(i.Hosts, ", "), "-"), state, when(i.Saved), when(i.Verified)}
	})
	for _, problem := range append(s.Problems(), s.Repairs()...) {
		cli.Println(cmd, cli.Printable(problem))
	}
	if s.KeyUnseen {
		cli.Println(cmd, "Restoring the state needs the backup key. Run `mica backup key`, and store the key away from these machines.")
	}
}
