package main

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

func classCommand() *cobra.Command {
	c := &cobra.Command{Use: "class", Short: "Manage the accounts of a class from a roster"}
	c.AddCommand(withJSON(classCreateCommand()), withJSON(classSetCommand()), withJSON(classImportCommand()),
		withJSON(classLinksCommand()), withJSON(classListCommand()), withJSON(classShowCommand()), withJSON(classUsageCommand()),
		classStopCommand(), classResetCommand(), classDeleteCommand())
	for _, sub := range c.Commands() {
		if strings.Contains(sub.Use, "CLASS") {
			sub.ValidArgsFunction = completeClass
		}
	}
	return c
}

func classPath(class, route string) string {
	return adminapi.PathClasses + "/" + url.PathEscape(class) + "/" + route
}

func (c *adminClient) class(cmd *cobra.Command, name string) (out adminapi.ClassDetails, err error) {
	err = c.do(cmd.Context(), http.MethodGet, classPath(name, "students"), nil, &out)
	return out, err
}

// completeClass completes a class, and then its students or a file.
func completeClass(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) == 1 && strings.Contains(cmd.Use, "FILE") {
		return nil, cobra.ShellCompDirectiveDefault
	}
	return completeFrom(cmd, func(cmd *cobra.Command) (names []string) {
		if len(args) == 0 {
			return adminNames(cmd, adminapi.PathClasses, func(c adminapi.ClassView) string { return c.Name })
		}
		if c, err := newAdminClient(cmd); err == nil && strings.Contains(cmd.Use, "STUDENT") {
			class, _ := c.class(cmd, args[0])
			for _, s := range class.Students {
				names = append(names, s.AccountName)
			}
		}
		return names
	})
}

const studentHelp = "Specify a student by account, name, email address, username or student ID."

func findStudent(class adminapi.ClassDetails, text string) (found adminapi.StudentView, err error) {
	named := func(value string) bool { return value != "" && strings.EqualFold(value, norm.NFC.String(text)) }
	for _, s := range class.Students {
		if !slices.ContainsFunc([]string{s.Account, s.AccountName, s.Name, s.Email, s.Username, s.Number}, named) {
			continue
		}
		if found.Account != "" {
			return found, fmt.Errorf("%q matches both %s and %s; specify the account", text, found.AccountName, s.AccountName)
		}
		found = s
	}
	if found.Account == "" {
		err = fmt.Errorf("class %s has no student %q; `mica class show %[1]s` lists the students", class.Name, text)
	}
	return found, err
}

func classListCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "list", Short: "List classes", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var all []adminapi.ClassView
		if err := c.do(cmd.Context(), http.MethodGet, adminapi.PathClasses, nil, &all); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printList(cmd, all)
		}
		t := newTable(cmd)
		t.AppendHeader(table.Row{"class", "state", "students", "ends", "budget"})
		for _, class := range all {
			t.AppendRow(table.Row{class.Name, class.State, class.Size, classEnd(class), classBudget(class)})
		}
		t.Render()
		return nil
	})
}

func classShowCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "show CLASS", Short: "Show a class's settings, and each student's resources, spending and progress", Args: cobra.ExactArgs(1),
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		class, err := c.class(cmd, args[0])
		if err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, class)
		}
		printClass(cmd, class.ClassView)
		fmt.Fprintln(cmd.OutOrStdout())
		t := newTable(cmd)
		t.AppendHeader(table.Row{"account", "student", "state", "running", "volumes", "spent", "budget", "exercises"})
		for _, s := range class.Students {
			budget := "-"
			if s.Budget != nil {
				budget = s.Budget.State
			}
			t.AppendRow(table.Row{
				s.AccountName, printable(cmp.Or(s.Name, s.Email, "-")), s.State, fmt.Sprintf("%d of %d", s.Running, s.Instances),
				fmt.Sprintf("%d GiB", s.VolumeGiB), report.Readable(s.Spent), budget, fmt.Sprintf("%d of %d", s.Finished, s.Exercises),
			})
		}
		t.Render()
		return nil
	})
}

func printClass(cmd *cobra.Command, c adminapi.ClassView) {
	var quotas []string
	for _, name := range slices.Sorted(maps.Keys(c.Quotas)) {
		quotas = append(quotas, fmt.Sprintf("%s=%d", name, c.Quotas[name]))
	}
	for _, line := range [][2]string{
		{"class", c.Name}, {"state", c.State}, {"ends", classEnd(c)}, {"quotas", cmp.Or(strings.Join(quotas, " "), "default")},
		{"budget", classBudget(c)}, {"max run time", c.MaxRunTime}, {"idle stop", c.IdleStop},
	} {
		fmt.Fprintf(cmd.OutOrStdout(), "%-14s%s\n", line[0], cmp.Or(line[1], "none"))
	}
}

func classEnd(c adminapi.ClassView) string {
	if c.Ends.IsZero() {
		return "never"
	}
	return c.Ends.Local().Format("2006-01-02 15:04 MST")
}

func classBudget(c adminapi.ClassView) string {
	if c.Budget == 0 {
		return "none"
	}
	return fmt.Sprintf("%s %s per student and %s", report.Readable(c.Budget), c.Currency, c.BudgetPeriod)
}

func classUsageCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "usage CLASS", Short: "Export a class's usage as CSV", Args: cobra.ExactArgs(1),
		Long: "Print each student's usage and cost since the class was created, by usage type. For other periods and groups,\n" +
			"use `mica usage --class`.",
		Example: "  mica class usage cloud-101 > usage.csv",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		class, err := c.class(cmd, args[0])
		if err != nil {
			return err
		}
		query := url.Values{"class": {class.Name}, "from": {class.Created.Format("2006-01")}, "by": {"account", "usage-type"}}
		var out adminapi.UsageReport
		if err := c.do(cmd.Context(), http.MethodGet, "/v1/usage?"+query.Encode(), nil, &out); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, out)
		}
		return out.WriteCSV(cmd.OutOrStdout())
	})
}
