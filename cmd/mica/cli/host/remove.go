package host

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/retire"
)

// describeCopy says what the loss of an item's only current copy means.
func describeCopy(i copies.Item) string {
	what := string(i.Kind) + " " + i.ID + quotedName(i.Name) + cli.Either(i.Instance == "", "", " of "+i.Instance)
	return what + ": " + describeOutcome(i)
}

func describeOutcome(i copies.Item) string {
	saved := cli.Local(i.Saved)
	switch {
	case i.Lost() && i.Kind == copies.Instance:
		return "terminated, because its root volume has no other copy"
	case i.Lost() && i.Kept && i.Kind == copies.Volume:
		return "lost, with the last writes before its failover; the volume that replaced it is not affected, " +
			"and this volume has the state error until its owner deletes it"
	case i.Kind == copies.SiteStore:
		return cli.WithReason("lost; that site sends its newest backup again after `mica site set "+i.ID+" --host HOST`", i.Note)
	case i.Lost():
		return "lost, because it has no other copy"
	case i.Kind != copies.Instance:
		return fmt.Sprintf("returns to %s (%s)", saved, cmp.Or(i.Backup, i.Snapshot, "its copy on "+i.Peer))
	}

	text := "returns to " + saved
	if i.StartsOn != "" {
		text += ", and starts on " + i.StartsOn
	}
	if i.Stopped != "" {
		text += ", but stays stopped: " + i.Stopped
	}
	if i.Note != "" {
		text += "; " + i.Note
	}
	return cli.Printable(text)
}

// printLeft lists what a failover leaves on its host.
func printLeft(w io.Writer, left []copies.Item) {
	if len(left) == 0 {
		return
	}
	fmt.Fprintln(w, "These stay on the host:")
	for _, i := range left {
		fmt.Fprintf(w, "  %s %s%s: %s", i.Kind, i.ID, quotedName(i.Name), cli.Printable(i.Left))
		if !i.Lost() {
			fmt.Fprintf(w, "; name it, or add --all, to return it to %s", cli.Local(i.Saved))
		}
		fmt.Fprintln(w)
	}
}

// PrintLoss prints the data that a server has reported as affected. An empty list proves nothing: an older server
// reports nothing, and servers record their buckets only from schema 13.
func PrintLoss(w io.Writer, heading string, loss []copies.Item) {
	fmt.Fprintln(w, heading)
	cli.Lines(w, "  %s", cli.Map(loss, describeCopy))
}

// withLossFlags adds the flags of a command that can lose data.
func withLossFlags(c *cobra.Command) *cobra.Command {
	c.Flags().Bool("dry-run", false, "only show what would be lost")
	return cli.WithYesOr(c, cli.ReadsAnswer)
}

// lossyChange is a request that can lose a host's data.
type lossyChange struct {
	preview, method, path string
	query                 url.Values
	harmless              bool   // it needs no confirmation
	warning               string // heads the question, if the change can be undone
	heading               func(loss []copies.Item) string
}

// run previews the change, asks if necessary, and makes the change unless it would then affect other data.
func (c lossyChange) run(cmd *cobra.Command) (err error) {
	var planned adminapi.HostChange
	if dryRun := cli.Bool(cmd, "dry-run"); dryRun || (!c.harmless && !cli.Bool(cmd, "yes")) {
		if planned, err = cli.Get[adminapi.HostChange](cmd, c.preview+"?"+c.query.Encode()); err != nil {
			return err
		}
		if len(planned.Absent) > 0 && len(planned.Loss) > 0 {
			cmd.PrintErrf("Warning: these hosts have not connected since the server was restored, "+
				"and may have newer data: %s.\n",
				strings.Join(planned.Absent, ", "))
		}
		if dryRun {
			PrintLoss(cmd.OutOrStdout(), cli.DryRunHeading, planned.Loss)
			printLeft(cmd.OutOrStdout(), planned.Left)
			return nil
		}
		PrintLoss(cmd.ErrOrStderr(), cmp.Or(c.warning, "This cannot be undone."), planned.Loss)
		printLeft(cmd.ErrOrStderr(), planned.Left)
		if err := cli.AskToProceed(cmd, "Continue?"); err != nil {
			return err
		}
	}

	c.query.Set("accept", planned.Digest)
	done, err := cli.Send[adminapi.HostChange](cmd, c.method, c.path+"?"+c.query.Encode(), nil)
	return cli.Result(cmd, done, err, func() {
		PrintLoss(cmd.OutOrStdout(), c.heading(done.Loss), done.Loss)
		printLeft(cmd.OutOrStdout(), done.Left)
	})
}

func removeHostCommand() *cobra.Command {
	var lost bool
	c := &cobra.Command{
		Use: "delete HOST", Short: "Permanently remove an empty or lost host", Args: cobra.ExactArgs(1),
		Long: "Remove a host from the cluster. The host must be cordoned, and have no instances, no volumes and no snapshots\n" +
			"that only it has; `mica host retire` gets it there. It cannot rejoin with the same ID.\n\n" +
			"Use --lost for a host that is down and will not return. Its volumes return to their latest snapshots or backups\n" +
			"on other hosts. An instance whose root volume has neither is terminated. The command first lists all of this.",
		Example: "  mica host delete h1\n" +
			"  mica host delete h2 --lost --dry-run",
		RunE: func(cmd *cobra.Command, args []string) error {
			return lossyChange{
				preview: hostPath(args[0], "removal"), method: http.MethodDelete, path: hostPath(args[0]),
				query:    url.Values{"lost": {fmt.Sprint(lost)}},
				harmless: !lost, // the server refuses to remove a host with data
				heading:  func([]copies.Item) string { return "Removed " + args[0] + "." },
			}.run(cmd)
		},
	}
	c.Flags().BoolVar(&lost, "lost", false, "remove a host that is permanently down, and give up the data on it")
	return withLossFlags(c)
}

func restoreHostCommand() *cobra.Command {
	return withLossFlags(&cobra.Command{
		Use: "restore HOST", Short: "Restore the volumes whose files a host has lost", Args: cobra.ExactArgs(1),
		Long: "Use this after a host was reinstalled or its disk was replaced. Each volume whose file is missing returns to its\n" +
			"latest snapshot or backup. An instance whose root volume has neither is terminated. Other volumes are not touched.\n\n" +
			"If the files still exist on a disk that is not mounted, mount it instead. The host then finds them again.",
		Example: "  mica host restore h2 --dry-run",
		RunE: func(cmd *cobra.Command, args []string) error {
			heading := func(loss []copies.Item) string {
				if len(loss) == 0 {
					return args[0] + " has reported no missing volume with data. A host checks its files once a minute."
				}
				return "Began to restore the missing volumes of " + args[0] + "."
			}
			path := hostPath(args[0], "restore")
			return lossyChange{preview: path, method: http.MethodPost, path: path, query: url.Values{},
				heading: heading}.run(cmd)
		},
	})
}

func retireHostCommand() *cobra.Command {
	var wait bool
	c := &cobra.Command{
		Use: "retire HOST", Short: "Move all instances, volumes and snapshots off a host", Args: cobra.ExactArgs(1),
		Long: "Drain a host, and then move its stopped instances, its detached volumes and the snapshots that only it has.\n" +
			"Afterwards `mica host remove` loses nothing. The server continues if this command ends.\n" +
			"`mica host uncordon` stops it.",
		Example: "  mica host retire h1 && mica host delete h1",
		RunE: func(cmd *cobra.Command, args []string) error {
			if cli.Bool(cmd, "dry-run") {
				return previewDrain(cmd, args[0], false)
			}
			path := hostPath(args[0], "retire")
			out, err := cli.Post[adminapi.HostChange](cmd, path, nil)
			if err != nil {
				return err
			}
			printDrain(cmd.OutOrStdout(), out)
			if !wait {
				return nil
			}
			return followRetirement(cmd, args[0], path)
		},
	}
	c.Flags().Bool("dry-run", false, "only show which running instances would migrate or stop")
	c.Flags().BoolVar(&wait, "wait", true, "show progress and wait until the host is empty")
	return c
}

func followRetirement(cmd *cobra.Command, host, path string) error {
	show := cli.Changes(cmd.OutOrStdout())
	return cli.Watch(cmd, "Moving the instances and data off "+host, path, func(s retire.Status) (bool, error) {
		switch {
		case !s.Retiring:
			return false, fmt.Errorf("%s was uncordoned, and is no longer being emptied", host)
		case s.Done:
			h, err := cli.Get[adminapi.HostDetail](cmd, hostPath(host))
			if err == nil && h.CephMiB > 0 {
				cli.Printf(cmd, "%s is empty. To keep it, wait until `mica storage ceph status` shows it in Ceph, and run `mica host uncordon %[1]s`.\n"+
					"To remove it, run `mica storage ceph remove %[1]s` and `mica host remove %[1]s`.\n", host)
			} else {
				cli.Printf(cmd, "%s is empty. Remove it with `mica host remove %[1]s`.\n", host)
			}
			return true, nil
		}

		left := fmt.Sprintf("left: %s, %s, %s",
			cli.Counted(s.Guests, "guest"), cli.Counted(s.Volumes, "volume"), cli.Counted(s.Snapshots, "snapshot"))
		show(append([]string{left}, s.Problems...)...)
		return false, nil
	})
}
