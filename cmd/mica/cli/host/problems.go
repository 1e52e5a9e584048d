package host

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/monitor/problem"
)

func problemCommand() *cobra.Command {
	c := &cobra.Command{Use: "problem", Aliases: []string{"problems"}, Short: "See what needs attention, and have it sent by mail or webhook"}
	return cli.Group(c, problemListCommand(), problemShowCommand(), problemMuteCommand(), problemUnmuteCommand(), problemNotifyCommand())
}

// readProblems returns the whole cloud's problems to the operator, and an account's own problems to its users.
func readProblems(cmd *cobra.Command, query url.Values) (problem.List, error) {
	query.Set("fresh", "true")
	return cli.Get[problem.List](cmd, operator.PathProblems+"?"+query.Encode())
}

// printProblems prints each problem with its cause and its command. A full list also has the IDs and the muted problems.
func printProblems(cmd *cobra.Command, list problem.List, full bool) {
	muted, open := 0, 0
	for _, p := range list.Problems {
		label := strings.ToUpper(string(p.Severity))
		if p.Muted {
			label = "muted"
			muted++
		} else {
			open++
		}
		if p.Muted && !full {
			continue
		}

		title := p.Title
		if p.AccountName != "" {
			title += " (account " + p.AccountName + ")"
		}
		cli.Printf(cmd, "%-9s %s\n", label, cli.Printable(title))
		cli.Printf(cmd, "          %s\n", cli.Printable(p.Cause))
		cli.Printf(cmd, "          $ %s\n", cli.Printable(p.Remedy.Command))
		if full {
			cli.Printf(cmd, "          ID: %s\n", cli.Printable(p.ID))
		}
	}

	total := list.Counts[problem.Critical] + list.Counts[problem.Warning] + list.Counts[problem.Notice]
	if total == 0 {
		cli.Println(cmd, "No problems.")
	}
	if total > open {
		cli.Printf(cmd, "%d more are not shown.\n", total-open)
	}
	if muted > 0 && !full {
		cli.Printf(cmd, "`mica problem list` also shows %s.\n", cli.Counted(muted, "muted problem"))
	}
}

// checkProblems is `mica status --check`.
func checkProblems(cmd *cobra.Command) error {
	list, err := readProblems(cmd, url.Values{})
	if err := cli.Result(cmd, list, err, func() { printProblems(cmd, list, false) }); err != nil {
		return err
	}

	if n := list.Counts[problem.Critical] + list.Counts[problem.Warning]; n > 0 {
		return fmt.Errorf("the check has found %s", cli.Counted(n, "problem"))
	}
	return nil
}

func problemListCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List the problems, each with its cause and its remedy", Args: cobra.NoArgs,
		Example: "  mica problem list\n" +
			"  mica problem list --account 123456789012",
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := readProblems(cmd, url.Values{"account": {cli.String(cmd, "account")}})
			return cli.Result(cmd, list, err, func() { printProblems(cmd, list, true) })
		},
	})
	c.Flags().String("account", "", "list only the problems of the account with this ID")
	return c
}

func problemShowCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show ID", Short: "Show the problems of an instance, a host or another resource", Args: cobra.ExactArgs(1),
		Example: "  mica problem show i-0123456789abcdef0",
		RunE: func(cmd *cobra.Command, args []string) error {
			// A problem's own ID ends with its resource, unless it is a summary.
			wanted, subject := args[0], args[0]
			parts := strings.SplitN(wanted, "/", 4)
			isProblemID := len(parts) == 4 && !strings.HasPrefix(wanted, "arn:")
			if isProblemID {
				subject = parts[3]
			}

			list, err := readProblems(cmd, url.Values{"subject": {subject}})
			if isProblemID {
				list = problem.ListOf(slices.DeleteFunc(list.Problems, func(p problem.Problem) bool { return p.ID != wanted }), 0)
			}
			if err == nil && len(list.Problems) == 0 {
				err = fmt.Errorf("no problem is about %q; `mica problem list` shows the problems and their IDs", wanted)
			}
			return cli.Result(cmd, list, err, func() { printProblems(cmd, list, true) })
		},
	})
}

func problemMuteCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "mute ID", Short: "Accept a problem for a time, so that it is neither sent nor fails a check", Args: cobra.ExactArgs(1),
		Example: "  mica problem mute backups-off///backups --for 720h",
		RunE: func(cmd *cobra.Command, args []string) error {
			request := operator.ProblemMute{ID: args[0], For: cli.String(cmd, "for")}
			out, err := cli.Post[operator.ProblemMute](cmd, operator.PathMuteProblem, request)
			return cli.Result(cmd, out, err, func() { cli.Printf(cmd, "The problem is muted until %s.\n", cli.Local(out.Until)) })
		},
	})
	c.Flags().String("for", "24h", "how long the problem stays muted")
	return c
}

func problemUnmuteCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "unmute ID", Short: "End the mute of a problem", Args: cobra.ExactArgs(1),
		Example: "  mica problem unmute backups-off///backups",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Post[operator.ProblemMute](cmd, operator.PathUnmuteProblem, operator.ProblemMute{ID: args[0]})
			return cli.Result(cmd, out, err, func() { cli.Println(cmd, "The problem is no longer muted.") })
		},
	})
}

func problemNotifyCommand() *cobra.Command {
	list := cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List where problems are sent", Args: cobra.NoArgs,
		Example: "  mica problem notify list",
		RunE: func(cmd *cobra.Command, _ []string) error {
			row := func(t operator.ProblemTarget) cli.Row { return cli.Row{t.Target, t.Severity} }
			return cli.List(cmd, operator.PathProblemTargets, cli.Row{"target", "lowest severity"}, row)
		},
	})

	add := targetCommand("add", "Send problems to a mail address or a webhook", operator.PathProblemTargets,
		"Problems are now sent there. `mica problem notify test` sends a test message.")
	add.Flags().String("severity", "warning", "the lowest severity to send: critical, warning or notice")
	cli.CompleteFlag(add, "severity", cli.Choices("critical", "warning", "notice"))

	test := targetCommand("test", "Send a test message to a target", operator.PathTestProblemTarget, "The test message was delivered.")
	remove := targetCommand("delete", "Stop sending problems to a target", operator.PathRemoveProblemTarget, "Problems are no longer sent there.")

	return cli.Group(&cobra.Command{Use: "notify", Short: "Send problems by mail or webhook"}, list, add, test, remove)
}

func targetCommand(verb, short, path, done string) *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: verb + " ADDRESS|URL", Short: short, Args: cobra.ExactArgs(1),
		Example: "  mica problem notify " + verb + " ops@example.com",
		RunE: func(cmd *cobra.Command, args []string) error {
			request := operator.ProblemTarget{Target: args[0]}
			if cmd.Flags().Lookup("severity") != nil {
				request.Severity = cli.String(cmd, "severity")
			}
			out, err := cli.Post[operator.ProblemTarget](cmd, path, request)
			return cli.Result(cmd, out, err, func() { cli.Println(cmd, done) })
		},
	})
}
