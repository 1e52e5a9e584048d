package site

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
)

func withPlanFlags(c *cobra.Command) *cobra.Command {
	c.Flags().Bool("dry-run", false, "only show the plan")
	c.Flags().Bool("wait", true, "show progress until the job has ended")
	return cli.WithYes(cli.WithJSON(c))
}

func recoverCommand() *cobra.Command {
	var in site.Request
	c := withPlanFlags(&cobra.Command{
		Use: "recover SITE [INSTANCE...]", Short: "Run another site's instances here, or rehearse that", Args: cobra.MinimumNArgs(1),
		Long: "Create the instances of SITE in this cloud from its newest copy, with their VPCs, private addresses, security groups,\n" +
			"firmware variables and TPMs. The guests start while their disks are still loading. The plan says what does not come\n" +
			"along and how much is lost. Running the command again creates only what is missing.\n\n" +
			"With --drill, the guests boot in a temporary account without a route out. The result is recorded at both sites, and\n" +
			"everything is removed.\n\n" +
			"Without --key, the command accepts the move that `mica site move` at SITE offers.",
		Example: "  mica site recover home --key @home.key --drill\n" +
			"  mica site recover home web db --key @home.key --at 2026-03-01T12:00 --account friend\n" +
			"  mica site recover office --replace",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			in.Instances = args[1:]
			if in.Choice, err = choiceOf(cmd); err != nil {
				return err
			}
			if in.Key, err = recoveryKeyOf(cmd); err != nil {
				return err
			}

			question := cli.Either(in.Drill, "", "Recover these instances here?")
			return runPlan(cmd, question, func(dryRun bool) (site.Plan, error) {
				in.DryRun = dryRun
				plan, err := cli.Post[site.Plan](cmd, pathOf(args[0], "recover"), in)
				if !plan.Move { // a copy that arrives meanwhile must not replace the one that was shown
					in.Choice = site.Choice{Copy: plan.Copy}
				}
				return plan, err
			})
		},
	})
	f := c.Flags()
	f.String("key", "", "the site's recovery `key` or backup key, or @FILE to read it from a file")
	addChoiceFlags(c)
	f.BoolVar(&in.Drill, "drill", false, "boot the instances in isolation, record the result, and remove them")
	f.StringVar(&in.Account, "account", "", "`account` that gets the instances (default: the operator's)")
	f.StringVar(&in.Region, "region", "", "`region` of the instances (default: the original's if it exists here, or else the first)")
	f.BoolVar(&in.Stopped, "stopped", false, "leave the instances stopped")
	f.BoolVar(&in.Replace, "replace", false, "give returning instances' disks to their stopped originals, whose data is first saved in snapshots")
	f.BoolVar(&in.NewIdentity, "new-identity", false, "let cloud-init see a new instance, so that it runs the user data and replaces the SSH host keys")
	return c
}

// recoveryKeyOf returns the key for the request. A backup key stays on this machine, because it also opens the site's credentials.
func recoveryKeyOf(cmd *cobra.Command) (string, error) {
	text, err := cli.Secret(cmd, "key")
	if err != nil || !cmd.Flags().Changed("key") {
		return "", err
	}
	key, err := link.ParseRecoveryKey(text)
	if err != nil {
		return "", fmt.Errorf("--key: %w", err)
	}
	return link.RecoveryKeyText(key), nil
}

func moveCommand() *cobra.Command {
	return withPlanFlags(&cobra.Command{
		Use: "move SITE [INSTANCE...]", Short: "Move instances to another site without losing a write", Args: cobra.MinimumNArgs(1),
		Long: "Send the instances' disks to SITE while they run. When its operator has accepted with `mica site recover`, the\n" +
			"instances are stopped, the last changes are sent, and they start there. The stopped instances stay here until you\n" +
			"terminate them.\n\n" +
			"Without names, the command moves back all instances that were recovered from SITE.",
		Example: "  mica site move office web db\n  mica site move home",
		RunE: func(cmd *cobra.Command, args []string) error {
			return runPlan(cmd, "Stop these instances and move them, once "+args[0]+" accepts?", func(dryRun bool) (site.Plan, error) {
				return cli.Post[site.Plan](cmd, pathOf(args[0], "move"), site.MoveRequest{Instances: args[1:], DryRun: dryRun})
			})
		},
	})
}

// runPlan shows a plan, asks a question unless it is empty, and then begins and follows the job.
func runPlan(cmd *cobra.Command, question string, request func(dryRun bool) (site.Plan, error)) error {
	cli.SetActivity("Checking the plan")
	plan, err := request(true)
	if err != nil {
		return err
	}
	if cli.Bool(cmd, "dry-run") {
		return cli.Result(cmd, plan, nil, func() {
			printPlan(cmd, plan)
			cli.Println(cmd, cli.DryRunHeading)
		})
	}
	if !cli.WantsJSON(cmd) {
		printPlan(cmd, plan)
	}
	if question != "" {
		if err := cli.AskToProceed(cmd, question); err != nil {
			return err
		}
	}

	if plan, err = request(false); err != nil {
		return err
	}
	cmd.PrintErrf("Started %s. It continues if this command ends; `mica site job %s` follows it again.\n", plan.Job.ID, plan.Site)
	if !cli.Bool(cmd, "wait") {
		return cli.Result(cmd, plan, nil, nil)
	}

	ended, err := follow(cmd, *plan.Job)
	plan.Job = &ended
	if err := cli.Result(cmd, plan, err, func() { printResults(cmd, ended) }); err != nil {
		return err
	}
	return errorOf(ended)
}

func printPlan(cmd *cobra.Command, p site.Plan) {
	if p.Move {
		cli.Println(cmd, "The instances are stopped before their last changes are sent, so nothing is lost.")
	} else {
		age := max(0, time.Since(p.Made)).Round(time.Second)
		cli.Printf(cmd, "The copy %s has the backup of %s. What %s has written in the %s since then is not in it.\n", p.Copy, cli.Local(p.Made), p.Site, age)
	}

	cli.Table(cmd, p.Instances, cli.Row{"instance", "account", "type", "address", "disks", "plan"}, func(i site.Planned) cli.Row {
		return cli.Row{cli.Printable(i.Name), cli.Printable(i.From), cli.Printable(i.Type), i.Address, fmt.Sprintf("%d GiB", i.DiskGiB), actionText(i.Outcome)}
	})
	out := cmd.OutOrStdout()
	for _, i := range p.Instances {
		if len(i.Omitted) > 0 {
			cli.Printf(cmd, "%s comes without %s.\n", cli.Printable(i.Name), cli.Printable(strings.Join(i.Omitted, "; ")))
		}
		printRemarks(cmd, i.Name, i.Outcome)
	}
	cli.Lines(out, "Does not come along: %s.", cli.Map(p.Omitted, cli.Printable))
	cli.Lines(out, "Warning: %s.", cli.Map(p.Warnings, cli.Printable))
}

func actionText(o recovery.Outcome) string {
	switch o.Action {
	case recovery.Refused:
		return "cannot come"
	case recovery.Existing:
		return "exists as " + o.Instance
	case recovery.Replace:
		return "replaces the disks of " + o.Instance
	}
	return cli.Either(o.Runs, "starts", "stays stopped")
}

func printRemarks(cmd *cobra.Command, name string, o recovery.Outcome) {
	for _, remark := range append([]string{o.Error}, o.Notes...) {
		if remark != "" {
			cli.Printf(cmd, "%s: %s.\n", cli.Printable(name), strings.TrimSuffix(cli.Printable(remark), "."))
		}
	}
}

// printResults prints an ended job.
func printResults(cmd *cobra.Command, j site.Job) {
	cli.Println(cmd)
	there := cli.Either(j.Kind == site.KindMove, "at "+j.Site, "here")
	cli.Table(cmd, j.Results, cli.Row{"instance", "result", "ID " + there, "after"}, func(r site.Result) cli.Row {
		id := cli.Either(j.Kind == site.KindDrill, "", cli.Printable(r.Instance))
		return cli.Row{cli.Printable(r.Name), resultText(j, r), cmp.Or(id, "-"), cli.Either(r.Took > 0, r.Took.String(), "-")}
	})

	for _, r := range j.Results {
		printRemarks(cmd, r.Name, recovery.Outcome{Error: r.Error})
		if len(r.Kept) > 0 {
			cli.Printf(cmd, "%s: its previous data is in %s.\n", cli.Printable(r.Name), strings.Join(r.Kept, ", "))
		}
		if r.Error != "" && r.Console != "" {
			cli.Lines(cmd.OutOrStdout(), "  | %s", cli.Map(strings.Split(r.Console, "\n"), cli.Printable))
		}
	}

	switch {
	case j.Error != "":
	case j.Kind == site.KindDrill:
		cli.Println(cmd, "The drill has passed, and everything that it created was removed.")
	case j.Kind == site.KindMove:
		cli.Printf(cmd, "The instances are at %s. Their stopped originals stay here until you terminate them.\n", j.Site)
	default:
		cli.Println(cmd, "The instances are here. Their disks finish loading in the background.")
	}
}

func resultText(j site.Job, r site.Result) string {
	switch {
	case r.Error != "":
		return "failed"
	case r.Stage != "":
		return "not finished"
	case j.Kind == site.KindDrill:
		return "passed"
	case j.Kind == site.KindMove:
		return "moved"
	case r.Action == recovery.Existing:
		return "already here"
	}
	return cli.Either(r.Runs, "running", "stopped")
}
