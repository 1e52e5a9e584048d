package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/daemon"
)

const validForHelp = "`duration` for which the links are valid, up to 90d (default 14d)"

func classImportCommand() *cobra.Command {
	var in adminapi.RosterImport
	var yes bool
	c := onAdmin(&cobra.Command{
		Use: "import CLASS FILE", Short: "Create and update a class's accounts from a CSV roster", Args: cobra.ExactArgs(2),
		Long: "Show how a roster differs from the class, ask for confirmation, and apply the differences. An import never deletes\n" +
			"an account. The new students' sign-in links go to standard output as CSV. FILE can be - for standard input.",
		Example: "  mica class import cloud-101 roster.csv > links.csv\n" +
			"  mica class import cloud-101 list.txt --encoding windows-1251 --columns last,first,-,email --dry-run",
	}, func(cmd *cobra.Command, c *adminClient, args []string) (err error) {
		if in.Roster, err = readRoster(cmd, args[1]); err != nil {
			return err
		}
		return c.importRoster(cmd, classPath(args[0], "import"), in, yes)
	})
	c.Flags().StringVar(&in.Encoding, "encoding", "", "the file's `encoding`, such as windows-1251 or shift_jis (default: detected)")
	c.Flags().StringSliceVar(&in.Columns, "columns", nil,
		"the `fields` from the left: name, first, last, email, username, id, role, or - to ignore a column (default: detected)")
	c.Flags().IntVar(&in.Skip, "skip", 0, "ignore this number of `lines` at the top")
	c.Flags().BoolVar(&in.SuspendMissing, "suspend-missing", false, "suspend the accounts of students who are not in the file")
	c.Flags().StringVar(&in.ValidFor, "valid-for", "", validForHelp)
	c.Flags().BoolVar(&in.DryRun, "dry-run", false, "only show the differences")
	c.Flags().BoolVarP(&yes, "yes", "y", false, "do not ask for confirmation")
	return c
}

func readRoster(cmd *cobra.Command, name string) ([]byte, error) {
	in := cmd.InOrStdin()
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		in = f
	}
	data, err := io.ReadAll(io.LimitReader(in, roster.MaxBytes+1))
	if len(data) > roster.MaxBytes {
		return nil, roster.ErrTooLarge
	}
	return data, err
}

func (c *adminClient) importRoster(cmd *cobra.Command, path string, in adminapi.RosterImport, yes bool) (err error) {
	var out adminapi.RosterResult
	preview := in
	preview.DryRun = true
	if err := c.do(cmd.Context(), http.MethodPost, path, preview, &out); err != nil {
		return err
	}
	switch {
	case wantsJSON(cmd) && (yes || in.DryRun):
	case in.DryRun:
		printRosterPreview(cmd, cmd.OutOrStdout(), out)
	default:
		printRosterPreview(cmd, cmd.ErrOrStderr(), out)
	}
	if !in.DryRun && slices.ContainsFunc(out.Changes, func(c adminapi.RosterChange) bool { return c.Action != classes.Keep }) {
		if err := askToProceed(cmd, yes, "Apply these changes?"); err != nil {
			return err
		}
		if in.Console, err = c.consoleForStudents(cmd); err != nil {
			return err
		}
		out = adminapi.RosterResult{}
		if err := c.do(cmd.Context(), http.MethodPost, path, in, &out); err != nil {
			return err
		}
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, out)
	}
	return printLinks(cmd, out.SignInLinks)
}

func printRosterPreview(cmd *cobra.Command, w io.Writer, r adminapi.RosterResult) {
	var columns []string
	for _, c := range r.Format.Columns {
		columns = append(columns, fmt.Sprintf("%d=%s", c.Number, c.Field))
	}
	fmt.Fprintf(w, "Encoding: %s. Separator: %s. Columns: %s.\n", r.Format.Encoding, r.Format.Separator, strings.Join(columns, ", "))
	if r.Format.Guessed {
		fmt.Fprintln(w, "The encoding is a guess. If the names look wrong, specify --encoding.")
	}
	for _, n := range r.Format.Notes {
		fmt.Fprintf(w, "Line %d: %s\n", n.Line, printable(n.Text))
	}
	t, counts := newTable(cmd), map[classes.Action]int{}
	t.SetOutputMirror(w)
	t.AppendHeader(table.Row{"action", "account", "name", "email", "username", "student ID"})
	for _, c := range r.Changes {
		counts[c.Action]++
		t.AppendRow(table.Row{c.Action, c.AccountName, printable(c.Name), printable(c.Email), printable(c.Username), printable(c.Number)})
		if b := c.Before; b != nil {
			t.AppendRow(table.Row{"  (was)", "", printable(b.Name), printable(b.Email), printable(b.Username), printable(b.Number)})
		}
	}
	if len(r.Changes) > 0 {
		t.Render()
	}
	fmt.Fprintf(w, "%d new, %d changed, %d unchanged, %d not in the file.\n",
		counts[classes.Add], counts[classes.Update]+counts[classes.Restore], r.Unchanged, counts[classes.Keep]+counts[classes.Suspend])
	if counts[classes.Keep] > 0 {
		fmt.Fprintln(w, "Students who are not in the file keep their accounts. To suspend them, add --suspend-missing.")
	}
}

// consoleForStudents returns the console's URL, and warns if other machines cannot reach it.
func (c *adminClient) consoleForStudents(cmd *cobra.Command) (string, error) {
	var address daemon.ConsoleAddress
	err := c.do(cmd.Context(), http.MethodGet, daemon.PathConsoleAddress, nil, &address)
	if address.Loopback != "" {
		fmt.Fprintln(cmd.ErrOrStderr(), "The links work only on this machine. To serve the console on your network, run `mica init`.")
	}
	return address.URL, err
}

func printLinks(cmd *cobra.Command, links adminapi.SignInLinks) error {
	if len(links.Links) == 0 {
		return nil
	}
	fmt.Fprintln(cmd.ErrOrStderr(), "Send each student only their own link. The links are not shown again; `mica class links` replaces them.")
	_, err := io.WriteString(cmd.OutOrStdout(), links.CSV)
	return err
}

func classLinksCommand() *cobra.Command {
	var in adminapi.LinkRequest
	c := onAdmin(&cobra.Command{
		Use: "links CLASS [STUDENT...]", Short: "Replace students' one-time sign-in links", Args: cobra.MinimumNArgs(1),
		Long: "Print new sign-in links as CSV, by default for all students who have not used a link. Their earlier links stop\n" +
			"working. A link also lets a student replace a forgotten password.\n\n" + studentHelp,
		Example: "  mica class links cloud-101 > links.csv\n  mica class links cloud-101 student01@example.edu --valid-for 1d",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		class, err := c.class(cmd, args[0])
		if err != nil {
			return err
		}
		for _, name := range args[1:] {
			s, err := findStudent(class, name)
			if err != nil {
				return err
			}
			in.Accounts = append(in.Accounts, s.Account)
		}
		if in.Console, err = c.consoleForStudents(cmd); err != nil {
			return err
		}
		var out adminapi.SignInLinks
		switch err := c.do(cmd.Context(), http.MethodPost, classPath(args[0], "links"), in, &out); {
		case err != nil:
			return err
		case wantsJSON(cmd):
			return printList(cmd, out.Links)
		case len(out.Links) == 0:
			fmt.Fprintln(cmd.ErrOrStderr(), "No student is waiting for a link. To replace a password, specify the student.")
		}
		return printLinks(cmd, out)
	})
	c.Flags().StringVar(&in.ValidFor, "valid-for", "", validForHelp)
	return c
}
