package account

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/base/units"
)

func classCommand() *cobra.Command {
	c := cli.Group(&cobra.Command{Use: "class", Short: "Manage the accounts of a class from a roster"},
		classCreateCommand(), classSetCommand(), classImportCommand(), classLinksCommand(), classListCommand(),
		classShowCommand(), classUsageCommand(), classStopCommand(), classResetCommand(), classDeleteCommand(),
		inviteTeacherCommand())
	for _, sub := range c.Commands() {
		if strings.Contains(sub.Use, "CLASS") {
			sub.ValidArgsFunction = completeClass
		}
		if sub.Flags().Lookup("json") == nil {
			cli.WithJSON(sub)
		}
	}
	return c
}

func classPath(class, route string) string { return cli.Path(adminapi.PathClasses, class, route) }

// onClass returns the RunE of a command whose first argument is a class. run gets the other arguments.
func onClass(run func(*cobra.Command, adminapi.ClassDetails, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		class, err := cli.Get[adminapi.ClassDetails](cmd, classPath(args[0], "students"))
		if err != nil {
			return err
		}
		return run(cmd, class, args[1:])
	}
}

// ClassNames completes the names of classes.
var ClassNames = cli.NamesAt(adminapi.PathClasses, func(c adminapi.ClassView) string { return c.Name })

// completeClass completes a class, and then its students or a file.
func completeClass(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	switch {
	case len(args) == 0:
		return ClassNames.Complete(cmd, nil, "")
	case len(args) == 1 && strings.Contains(cmd.Use, "FILE"):
		return nil, cobra.ShellCompDirectiveDefault
	case !strings.Contains(cmd.Use, "STUDENT"):
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return cli.Names(func(cmd *cobra.Command) []string {
		class, _ := cli.Get[adminapi.ClassDetails](cmd, classPath(args[0], "students"))
		return cli.Map(class.Students, func(s adminapi.StudentView) string { return s.AccountName })
	}).Complete(cmd, nil, "")
}

const studentHelp = "Specify a student by account, name, email address, username or student ID."

func findStudent(class adminapi.ClassDetails, text string) (found adminapi.StudentView, err error) {
	named := func(value string) bool {
		value = roster.WithoutMark(value)
		return value != "" && strings.EqualFold(value, roster.WithoutMark(norm.NFC.String(text)))
	}
	for _, s := range class.Students {
		if !slices.ContainsFunc([]string{s.Account, s.AccountName, s.Name, s.Email, s.Username, s.Number}, named) {
			continue
		}
		if found.Account != "" {
			return found, fmt.Errorf("%q matches both %s and %s; specify the account",
				text, found.AccountName, s.AccountName)
		}
		found = s
	}
	if found.Account == "" {
		err = fmt.Errorf("class %s has no student %q; `mica class show %[1]s` lists the students", class.Name, text)
	}
	return found, err
}

func classListCommand() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List classes", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			header := cli.Row{"class", "state", "students", "ends", "budget"}
			return cli.List(cmd, adminapi.PathClasses, header, func(class adminapi.ClassView) cli.Row {
				return cli.Row{class.Name, class.State, class.Size, classEnd(class), classBudget(class)}
			})
		},
	}
}

func classShowCommand() *cobra.Command {
	return &cobra.Command{
		Use: "show CLASS", Short: "Show a class's settings, and each student's resources, spending and progress",
		Args:    cobra.ExactArgs(1),
		Example: "  mica class show cloud-101",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Show(cmd, classPath(args[0], "students"), printStudents)
		},
	}
}

func printStudents(cmd *cobra.Command, class adminapi.ClassDetails) {
	printClass(cmd, class.ClassView)
	cli.Println(cmd)
	header := cli.Row{"account", "student", "state", "running", "volumes", "spent", "budget", "exercises"}
	cli.Table(cmd, class.Students, header, func(s adminapi.StudentView) cli.Row {
		budget := "-"
		if s.Budget != nil {
			budget = s.Budget.State
		}
		return cli.Row{
			s.AccountName, cli.Printable(cmp.Or(s.Name, s.Email, "-")), s.State,
			fmt.Sprintf("%d of %d", s.Running, s.Instances),
			fmt.Sprintf("%d GiB", s.VolumeGiB), report.Readable(s.Spent), budget,
			fmt.Sprintf("%d of %d", s.Finished, s.Exercises),
		}
	})
}

func printClass(cmd *cobra.Command, c adminapi.ClassView) {
	var quotas []string
	for _, name := range slices.Sorted(maps.Keys(c.Quotas)) {
		quotas = append(quotas, fmt.Sprintf("%s=%d", name, c.Quotas[name]))
	}
	for _, line := range [][2]string{
		{"class", c.Name}, {"state", c.State}, {"ends", classEnd(c)},
		{"quotas", cmp.Or(strings.Join(quotas, " "), "default")},
		{"budget", classBudget(c)}, {"max run time", c.MaxRunTime}, {"idle stop", c.IdleStop},
		{"teachers", strings.Join(c.Teachers, ", ")},
	} {
		cli.Printf(cmd, "%-14s%s\n", line[0], cmp.Or(line[1], "none"))
	}
}

func classEnd(c adminapi.ClassView) string {
	return cli.Either(c.Ends.IsZero(), "never", c.Ends.Local().Format("2006-01-02 15:04 MST"))
}

func classBudget(c adminapi.ClassView) string {
	if c.Budget == 0 {
		return "none"
	}
	return fmt.Sprintf("%s %s per student and %s", report.Readable(c.Budget), c.Currency, c.BudgetPeriod)
}

func classUsageCommand() *cobra.Command {
	return &cobra.Command{
		Use: "usage CLASS", Short: "Export a class's usage as CSV", Args: cobra.ExactArgs(1),
		Long: "Print each student's usage and cost since the class was created, by usage type. For other periods and groups,\n" +
			"use `mica usage --class`.",
		Example: "  mica class usage cloud-101 > usage.csv",
		RunE: onClass(func(cmd *cobra.Command, class adminapi.ClassDetails, _ []string) error {
			query := url.Values{"class": {class.Name}, "from": {class.Created.Format("2006-01")},
				"by": {"account", "usage-type"}}
			out, err := cli.Get[adminapi.UsageReport](cmd, "/v1/usage?"+query.Encode())
			if err == nil && !cli.WantsJSON(cmd) {
				return out.WriteCSV(cmd.OutOrStdout())
			}
			return cli.Result(cmd, out, err, nil)
		}),
	}
}

func classCreateCommand() *cobra.Command {
	return withClassSettings(&cobra.Command{
		Use: "create NAME", Short: "Create a class", Args: cobra.ExactArgs(1),
		Long:    "Create a class with the settings that each student's account gets. Then add students with `mica class import`.",
		Example: "  mica class create cloud-101 --ends 2035-07-31 --quota memory-gib=4,volume-gib=40 --budget 20 --idle-stop 1h",
	}, http.MethodPost)
}

func classSetCommand() *cobra.Command {
	return withClassSettings(&cobra.Command{
		Use: "set CLASS", Short: "Change a class's end date, quotas, budget, run limits or teachers", Args: cobra.ExactArgs(1),
		Long:    "Change the specified settings for every student. A later end date resumes the accounts of a class that has ended.",
		Example: "  mica class set cloud-101 --budget 30 --quota memory-gib=default",
	}, http.MethodPut)
}

func withClassSettings(c *cobra.Command, method string) *cobra.Command {
	c.Flags().String("ends", "", "suspend the accounts after this `day` (YYYY-MM-DD) or local time; also now or never")
	c.Flags().StringSlice("quota", nil, "each student's quota, as `NAME=NUMBER` or NAME=default; can be repeated")
	c.Flags().String("budget", "", "stop a student's instances when they have spent this `amount`, or none")
	c.Flags().String("budget-period", "", "`period` of the budget: term or month (default for a new class: term)")
	c.Flags().String("max-run-time", "", "stop an instance this `duration` after each start, or none")
	c.Flags().String("idle-stop", "", "stop an instance that was idle for this `duration`, or none")
	c.Flags().StringSlice("teacher", nil, "`accounts` whose root users run the class, in place of the present ones, or none")
	c.RunE = func(cmd *cobra.Command, args []string) error {
		in, err := classSettingsOf(cmd)
		if err != nil {
			return err
		}
		path := classPath(args[0], "settings")
		if method == http.MethodPost {
			path, in.Name = adminapi.PathClasses, args[0]
		}
		out, err := cli.Send[adminapi.ClassView](cmd, method, path, in)
		return cli.Result(cmd, out, err, func() { printClass(cmd, out) })
	}
	return c
}

func classSettingsOf(cmd *cobra.Command) (adminapi.ClassSettings, error) {
	given := func(flag string) *string { return cli.Given(cmd, flag, cli.String(cmd, flag)) }
	in := adminapi.ClassSettings{
		Ends: given("ends"), MaxRunTime: given("max-run-time"), IdleStop: given("idle-stop"),
		BudgetPeriod: cli.String(cmd, "budget-period"), Quotas: map[string]*int{},
	}
	teachers, _ := cmd.Flags().GetStringSlice("teacher") // the flag exists
	teachers = slices.DeleteFunc(cli.Map(teachers, strings.TrimSpace), func(name string) bool { return name == "none" || name == "" })
	in.Teachers = cli.Given(cmd, "teacher", append([]string{}, teachers...))

	// The server checks other texts.
	if end, err := runlimit.ParseTime(cli.String(cmd, "ends"), time.Local); err == nil && !end.IsZero() {
		if end.Before(time.Now()) {
			return in, fmt.Errorf(`invalid end date %q: it has passed; to end the class at once, specify "now"`, *in.Ends)
		}
		in.Ends = new(end.Local().Format(time.RFC3339))
	}
	if text := given("budget"); text != nil {
		amount, err := units.ParseAmount(*text)
		if *text != "none" && (err != nil || !(amount > 0) || math.IsInf(amount, 0)) {
			return in, fmt.Errorf("invalid budget %q: expected a positive number such as 20 or 7.50, or none", *text)
		}
		in.Budget = &amount
	}
	quotas, _ := cmd.Flags().GetStringSlice("quota") // the flag exists
	for _, pair := range quotas {
		name, value, _ := strings.Cut(strings.ReplaceAll(pair, " ", ""), "=")
		if limit, err := strconv.Atoi(value); err == nil {
			in.Quotas[name] = &limit
		} else if value == "default" {
			in.Quotas[name] = nil
		} else {
			return in, fmt.Errorf("invalid quota %q: expected NAME=NUMBER or NAME=default", pair)
		}
	}
	return in, nil
}

// CourseProgressCommand returns `mica course progress`, which is for the operator and for teachers.
func CourseProgressCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "progress [CLASS]", Short: "Show the progress of all accounts, or of a class", Args: cobra.MaximumNArgs(1),
		Long: "Show how many steps of each exercise the students have completed. Without a class, the list has the accounts\n" +
			"that have completed a step. The operator sees every class, and a teacher their own.",
		Example: "  mica course progress\n  mica course progress cloud-101 --csv > grades.csv", ValidArgsFunction: completeClass,
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Get[adminapi.Gradebook](cmd, adminapi.PathCourse+"?"+url.Values{"class": args}.Encode())
			if err == nil && cli.Bool(cmd, "csv") {
				return out.WriteCSV(cmd.OutOrStdout())
			}
			return cli.Result(cmd, out, err, func() { printCourseProgress(cmd, out) })
		},
	})
	c.Flags().Bool("csv", false, "print CSV, with each student's name, address and ID")
	c.MarkFlagsMutuallyExclusive("csv", "json")
	return c
}

func printCourseProgress(cmd *cobra.Command, all []adminapi.CourseProgress) {
	if len(all) == 0 {
		cli.Println(cmd, "Nobody has completed a step yet.")
		return
	}

	header := cli.Row{"account"}
	for _, e := range all[0].Exercises {
		header = append(header, e.ID)
	}
	cli.Table(cmd, all, header, func(p adminapi.CourseProgress) cli.Row {
		row := cli.Row{cli.Printable(cmp.Or(p.Name, p.Account))}
		for _, e := range p.Exercises {
			row = append(row, fmt.Sprintf("%d/%d", e.Completed, e.Steps))
		}
		return row
	})
}
