package host

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/site"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func statusCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "status [MACHINE]", Short: "Show the problems, and what is lost if a machine dies now", Args: cobra.MaximumNArgs(1),
		Long: "List what needs attention. Then rehearse the loss of each machine with the code that would recover from it. Nothing is changed.\n" +
			"The last lines say what is left if the whole site is lost. `mica site loss --json` has that as JSON.\n" +
			"With a machine's name, list each instance and each piece of data, with the command that brings it back.\n" +
			"An account's profile gets only the account's problems. `mica problem list --json` has the problems as JSON.",
		Example: "  mica status\n" +
			"  mica status --check\n" +
			"  mica status h1",
		RunE: showStatus,
	})
	c.Flags().Bool("check", false, "show only the problems, and fail if one is a warning or critical and is not muted")
	return c
}

func showStatus(cmd *cobra.Command, args []string) error {
	switch {
	case cli.Bool(cmd, "check") && len(args) > 0:
		return cli.UsageError(cmd, errors.New("--check covers the whole cloud, and takes no machine"))
	case cli.Bool(cmd, "check"):
		return checkProblems(cmd)
	case len(args) > 0:
		return cli.Show(cmd, adminapi.PathOutlook+"?"+url.Values{"machine": args}.Encode(), printOutlook)
	case cli.WantsJSON(cmd):
		return cli.Show(cmd, adminapi.PathOutlook, printOutlook)
	}

	// An older server lists no problems, and an account's user gets no outlook.
	problems, problemsErr := readProblems(cmd, url.Values{})
	if problemsErr == nil {
		printProblems(cmd, problems, false)
	}
	outlook, err := cli.Get[[]adminapi.Outlook](cmd, adminapi.PathOutlook)
	switch {
	case problemsErr == nil && apierr.Is(err, "Forbidden"):
		return nil
	case err != nil:
		return err
	case problemsErr != nil:
		cmd.PrintErrln("The problems cannot be listed:", problemsErr)
	}

	cli.Println(cmd)
	printOutlook(cmd, outlook)
	site.PrintLoss(cmd)
	return nil
}

func printOutlook(cmd *cobra.Command, all []adminapi.Outlook) {
	header := cli.Row{"if this dies", "the API", "lost", "back by itself", "back by a command", "writes lost since"}
	cli.Table(cmd, all, header, outlookRow)

	ceph, _ := cli.Get[cephcluster.Status](cmd, adminapi.PathCeph) // an older server has no such path
	printCephHealth(cmd, ceph)
	for _, o := range all {
		printPromises(cmd, o.Items)
		printCommands(cmd, o, ceph)
		printWarnings(cmd, o, ceph)
	}

	if n := slices.IndexFunc(all, func(o adminapi.Outlook) bool { return o.OnlyState }); n >= 0 && all[n].StateOn != "" {
		cli.Printf(cmd, "There is only one server. To restore it from its copy on %s, you need the key that `mica backup key` prints.\n", all[n].StateOn)
	} else if n >= 0 && all[n].HasBackups {
		cli.Printf(cmd, "There is only one server. Without it, the cloud's state is lost together with its backups.\n")
	} else if n >= 0 {
		cli.Printf(cmd, "There is only one server. Without it, the cloud's state returns to its last backup, or is lost if backups are off.\n")
	}
	if slices.ContainsFunc(all, func(o adminapi.Outlook) bool { return len(o.Lost) > 0 }) {
		cli.Printf(cmd, "`mica status MACHINE` lists a machine's data. Protect it with `mica backup on`, `mica replication set` and `mica peer-copies on`.\n")
		cli.Printf(cmd, "New data counts as lost until its first copy is complete.\n")
	}
}

func outlookRow(o adminapi.Outlook) cli.Row {
	api := cli.Either(o.StopsAPI, "stops", "continues")
	if len(o.TurnsOff) > 0 {
		api += ", with " + counts(o.TurnsOff) + " elsewhere"
	}

	byItself := []adminapi.Count{{Kind: copies.Instance, Count: o.ByItself}, {Kind: copies.FileSystem, Count: o.FileSystemsByItself}}
	byItself = slices.DeleteFunc(byItself, func(c adminapi.Count) bool { return c.Count == 0 })

	byCommand := counts(o.ByCommand)
	if o.Stopped > 0 {
		byCommand += fmt.Sprintf(" (%d cannot start)", o.Stopped)
	}

	since := "-"
	if !o.Oldest.IsZero() {
		since = cli.Local(o.Oldest)
	}
	return cli.Row{o.Name, api, counts(o.Lost), counts(byItself), byCommand, since}
}

// printPromises lists what becomes of each item. It leaves out the volumes that come back with their instances.
func printPromises(cmd *cobra.Command, all []adminapi.Promise) {
	for _, p := range all {
		if p.Instance != "" && p.Fate != adminapi.FateLost && p.Snapshot != "" && hasPromise(all, p.Instance, p.Saved) {
			continue
		}
		cli.Printf(cmd, "  %s %s%s: %s\n", p.Kind, p.ID, quotedName(p.Name), describePromise(p))
	}
}

func hasPromise(all []adminapi.Promise, id string, saved time.Time) bool {
	return slices.ContainsFunc(all, func(p adminapi.Promise) bool { return p.ID == id && p.Saved.Equal(saved) })
}

func describePromise(p adminapi.Promise) string {
	switch {
	case p.Fate == adminapi.FateTurnedOff:
		return "turned off on its own host until the API is back"
	case p.Fate == adminapi.FateWaits:
		return "loses no data, but waits: " + cli.Printable(p.Left)
	case p.Kind == copies.BucketCopy:
		return "lost, with the last writes before its failover; `mica bucket recover " + p.ID + "` saves them"
	case p.Fate == adminapi.FateLost && p.Kept:
		return "lost, but it is only an old disk from before a failover"
	case p.Fate == adminapi.FateLost && p.Left != "":
		return "lost: " + cli.Printable(p.Left)
	case p.Fate == adminapi.FateLost:
		return describeOutcome(p.Item)
	}

	text := describeOutcome(p.Item)
	if p.Saved.IsZero() { // it is on shared storage
		text = "continues on " + cmp.Or(p.StartsOn, "another host") + " with all its data"
	}
	if p.Fate == adminapi.FateByItself {
		return text + ", by itself"
	}
	return text + ", after `" + p.Command + "`"
}

// printCommands prints the commands that recover a machine's data.
func printCommands(cmd *cobra.Command, o adminapi.Outlook, ceph cephcluster.Status) {
	commands := "`" + strings.Join(o.Commands, "`, then `") + "`"
	if !o.Down {
		if len(o.ByCommand) > 0 && len(o.Commands) > 0 {
			cli.Printf(cmd, "If %s dies: %s.\n", o.Name, commands)
		}
		return
	}

	cli.Printf(cmd, "%s is down, and the other rows still count on its copies.\n", o.Name)
	reversible := slices.DeleteFunc(slices.Clone(o.Commands), func(c string) bool { return !strings.Contains(c, " failover ") })
	if len(reversible) > 0 {
		cli.Printf(cmd, "  To continue without it, run `%s`. It can still return afterwards.\n", strings.Join(reversible, "`, or `"))
	}
	cli.Printf(cmd, "  If it will not return, run %s`mica host remove %s --lost`%s.\n",
		cli.Either(ceph.Member(o.Host).Name == "", "", "`mica storage ceph remove "+o.Name+" --lost` and "),
		o.Name, cli.Either(o.Server == "", "", " and `mica cluster remove "+o.Server+" --lost`"))
}

// printWarnings explains what the table's columns cannot show.
func printWarnings(cmd *cobra.Command, o adminapi.Outlook, ceph cephcluster.Status) {
	if len(o.TurnsOff) > 0 {
		cli.Printf(cmd, "If %s dies, the guardians of other hosts turn off %s. To avoid that, keep three voters running, of which one may be a witness.\n", o.Name, counts(o.TurnsOff))
	}
	if o.Stopped > 0 && o.Items == nil {
		cli.Printf(cmd, "Without %s, %s cannot start. `mica status %[1]s` says why.\n", o.Name, cli.Counted(o.Stopped, "instance"))
	}
	if len(o.Waiting) > 0 && o.Items == nil {
		cli.Printf(cmd, "Without %s, no other host takes %s on shared storage. `mica status %[1]s` says why.\n", o.Name, counts(o.Waiting))
	}
	if o.HasBackups {
		cli.Printf(cmd, "The backups and all snapshots are on a disk of %s, and are lost with it.\n", o.Name)
	}
	if o.StopsCeph && !o.Down && ceph.Health != cephcluster.Unknown {
		cli.Printf(cmd, "If %s dies now, all volumes and buckets in Ceph may pause until a host returns. If none does, they need a backup.\n", o.Name)
	}
}

func counts(all []adminapi.Count) string {
	var parts []string
	for _, c := range all {
		parts = append(parts, cli.Counted(c.Count, string(c.Kind)))
	}
	return cmp.Or(strings.Join(parts, ", "), "-")
}
