package site

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/units"
)

func listCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List the other sites", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			header := cli.Row{"site", "contact", "our newest copy there", "its newest copy here", "problems"}
			return cli.List(cmd, adminapi.PathSites, header, func(s site.Status) cli.Row {
				there, here := "-", "-"
				if s.Sends != nil {
					there = localOr(s.Sends.Made, "none yet")
				}
				if s.Keeps != nil {
					here = localOr(s.Keeps.Storage.Made, "none yet")
				}
				return cli.Row{s.Name, localOr(s.Contact, "never"), there, here, cli.Printable(strings.Join(s.Problems, " "))}
			})
		},
	})
}

func localOr(t time.Time, none string) string { return cli.Either(t.IsZero(), none, cli.Local(t)) }

// shown is the output of `mica site show`.
type shown struct {
	site.Status
	Copies []site.Copy `json:"copies,omitempty"`
}

func showCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show SITE", Short: "Show a site with its copies, drills and jobs", Args: cobra.ExactArgs(1),
		Example: "  mica site show office",
		RunE: func(cmd *cobra.Command, args []string) error {
			status, err := cli.Get[site.Status](cmd, pathOf(args[0]))
			if err != nil {
				return err
			}

			// The rest is still worth showing while the host of the copies is down.
			out, unlisted := shown{Status: status}, error(nil)
			if status.Keeps != nil {
				out.Copies, unlisted = cli.Get[[]site.Copy](cmd, pathOf(args[0], "copies"))
			}
			err = cli.Result(cmd, out, nil, func() {
				printStatus(cmd, status)
				printCopies(cmd, out.Copies)
				printJobs(cmd, status.Jobs)
			})
			return cli.Either(err != nil, err, unlisted)
		},
	})
}

func printStatus(cmd *cobra.Command, s site.Status) {
	out := cmd.OutOrStdout()
	cli.Printf(cmd, "%s, last contact: %s\n", s.Name, localOr(s.Contact, "never"))
	if s.Progress.Active {
		cli.Detail(out, "now", progressText(s.Progress))
	}

	if to := s.Sends; to != nil {
		cli.Printf(cmd, "\nIt keeps this cloud's backups.\n")
		cli.Detail(out, "address", to.URL)
		cli.Detail(out, "rate", cli.Either(to.Rate == 0, "no limit", fmt.Sprintf("%g Mbit/s", float64(to.Rate)/1e6)))
		cli.Detail(out, "newest", cli.Either(to.Made.IsZero(), "none yet", cli.Local(to.Made)+", with "+cli.Counted(to.Instances, "instance")))
		cli.Detail(out, "failing", cli.Printable(to.Trouble))
		cli.Detail(out, "paused", cli.Either(to.AwaitsDisk, "until the site has imported the disk, or you run `mica site copy`", ""))
		cli.Detail(out, "not there", cli.Map(to.Omitted, cli.Printable)...)
		printStorage(cmd, to.Storage, to.Drill)
	}
	if here := s.Keeps; here != nil {
		cli.Printf(cmd, "\nThis cloud keeps its backups.\n")
		cli.Detail(out, "place", here.Dir+" on "+here.Host)
		cli.Detail(out, "invited", cli.Either(here.InvitationEnds.IsZero(), "", "the invitation is unused, and works until "+cli.Local(here.InvitationEnds)))
		cli.Detail(out, "newest", localOr(here.Storage.Made, "none yet"))
		printStorage(cmd, here.Storage, here.Drill)
	}

	printTwins(cmd, "It has recovered these instances of this cloud:", s.Away)
	printTwins(cmd, "This cloud has recovered these of its instances:", s.Recovered)
	printProblems(cmd, s)
}

func printStorage(cmd *cobra.Command, s model.SiteStorage, drill model.SiteDrill) {
	out := cmd.OutOrStdout()
	if s.Quota > 0 {
		cli.Detail(out, "storage", fmt.Sprintf("%s of %s for %s; each stays for %s after the next has arrived",
			units.FormatBytes(s.Used), units.FormatBytes(s.Quota), cli.Counted(s.Copies, "backup"), cli.Counted(int(s.Keep/units.Day), "day")))
	}
	if s.Copies > 0 {
		cli.Detail(out, "verified", localOr(s.Verified, "when each block arrived"))
	}
	cli.Detail(out, "drill", drillText(drill))
}

func drillText(d model.SiteDrill) string {
	if d.At.IsZero() {
		return "none yet"
	}
	which := cli.Either(d.Partial, "chosen instance", "instance")
	if d.Failed > 0 {
		return fmt.Sprintf("failed on %s for %d of %s", cli.Local(d.At), d.Failed, cli.Counted(d.Failed+d.Passed, which))
	}
	return fmt.Sprintf("passed on %s; %s ran after %s", cli.Local(d.At), cli.Counted(d.Passed, which), d.Took.Round(time.Second))
}

func printTwins(cmd *cobra.Command, heading string, twins []site.Twin) {
	if len(twins) == 0 {
		return
	}
	cli.Printf(cmd, "\n%s\n", heading)
	running := func(id string, runs bool) string { return id + cli.Either(runs, " (running)", "") }
	cli.Table(cmd, twins, cli.Row{"name", "here", "there"}, func(t site.Twin) cli.Row {
		return cli.Row{cli.Printable(t.Name), running(t.Here, t.RunningHere), running(cli.Printable(t.There), t.RunningThere)}
	})
}

func printProblems(cmd *cobra.Command, s site.Status) {
	if len(s.Problems) > 0 {
		cli.Println(cmd)
	}
	cli.Lines(cmd.OutOrStdout(), "%s", cli.Map(s.Problems, cli.Printable))
}

func printCopies(cmd *cobra.Command, copies []site.Copy) {
	if len(copies) == 0 {
		return
	}
	cli.Println(cmd)
	cli.Table(cmd, copies, cli.Row{"copy", "backup of", "arrived", "size", "expires"}, func(c site.Copy) cli.Row {
		return cli.Row{c.Root.Short(), cli.UTC(c.Made), cli.UTC(c.Received), units.FormatBytes(c.Bytes), cli.UTC(c.Expires)}
	})
}

func printJobs(cmd *cobra.Command, jobs []site.Job) {
	if len(jobs) == 0 {
		return
	}
	cli.Println(cmd)
	cli.Table(cmd, jobs, cli.Row{"job", "kind", "started", "state", "detail"}, func(j site.Job) cli.Row {
		return cli.Row{j.ID, j.Kind, cli.Local(j.Created), cli.JobState(string(j.State), j.Error), cli.Printable(j.Progress + j.Error)}
	})
}

func lossCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "loss", Short: "Show what is lost if this whole site burns now", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, adminapi.PathSiteLoss, printLoss) },
	})
}

// PrintLoss prints the last paragraph of `mica status`. An older server has none.
func PrintLoss(cmd *cobra.Command) {
	if fire, err := cli.Get[site.Fire](cmd, adminapi.PathSiteLoss); err == nil {
		cli.Println(cmd)
		printLoss(cmd, fire)
	}
}

func printLoss(cmd *cobra.Command, f site.Fire) {
	const question = "If this whole site burns now"
	places := strings.Join(f.Places, " or ")
	switch to := f.Sending; {
	case to != nil:
		cli.Printf(cmd, "%s, %s can recover %s. All writes since %s are lost.\n", question, f.Site, cli.Counted(to.Instances, "instance"), cli.Local(to.Made))
		if to.Newer > 0 {
			cli.Printf(cmd, "  Lost too: %s launched since then.\n", cli.Counted(to.Newer, "instance"))
		}
		cli.Lines(cmd.OutOrStdout(), "  Not recovered: %s.", cli.Map(to.Omitted, cli.Printable))
		cli.Printf(cmd, "  Last drill: %s.\n", drillText(to.Drill))
		return
	case places != "":
		cli.Printf(cmd, "%s, everything is lost, unless the backups at %s are in another building.\n", question, places)
	default:
		cli.Printf(cmd, "%s, everything is lost.\n", question)
	}

	if len(f.Pending) > 0 {
		cli.Printf(cmd, "  No complete copy is at %s yet; `mica site show %s` says why.\n", strings.Join(f.Pending, " or "), f.Pending[0])
	} else {
		cli.Println(cmd, "  `mica site add` keeps backups at another cloud, which can run the instances and rehearse that.")
	}
}
