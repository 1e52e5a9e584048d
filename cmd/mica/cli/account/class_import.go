package account

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	validForHelp = "`duration` for which the links are valid, up to 90d (default 14d)"
	mailHelp     = "also send each student their link by mail"
)

func classImportCommand() *cobra.Command {
	var in adminapi.RosterImport
	c := &cobra.Command{
		Use: "import CLASS FILE", Short: "Create and update a class's accounts from a CSV roster",
		Args: cobra.ExactArgs(2),
		Long: "Show how a roster differs from the class, ask for confirmation, and apply the differences. An import never deletes\n" +
			"an account. The new students' sign-in links go to standard output as CSV. FILE can be - for standard input.",
		Example: "  mica class import cloud-101 roster.csv > links.csv\n" +
			"  mica class import cloud-101 list.txt --encoding windows-1251 --columns last,first,-,email --dry-run",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if in.Roster, err = cli.ReadInput(cmd, args[1], roster.MaxBytes+1); err != nil {
				return err
			}
			if len(in.Roster) > roster.MaxBytes {
				return roster.ErrTooLarge
			}
			return importRoster(cmd, classPath(args[0], "import"), in)
		},
	}
	c.Flags().StringVar(&in.Encoding, "encoding", "",
		"the file's `encoding`, such as windows-1251 or shift_jis (default: detected)")
	c.Flags().StringSliceVar(&in.Columns, "columns", nil,
		"the `fields` from the left: name, first, last, email, username, id, role, or - to ignore a column (default: "+
			"detected)")
	c.Flags().IntVar(&in.Skip, "skip", 0, "ignore this number of `lines` at the top")
	c.Flags().BoolVar(&in.SuspendMissing, "suspend-missing", false,
		"suspend the accounts of students who are not in the file")
	c.Flags().IntSliceVar(&in.Exclude, "exclude", nil, "leave out these `lines` of the file, as the preview numbers them")
	c.Flags().IntSliceVar(&in.Same, "same", nil, "give these `lines` the account of the student with the same name")
	c.Flags().BoolVar(&in.Mail, "mail", false, mailHelp)
	c.Flags().StringVar(&in.ValidFor, "valid-for", "", validForHelp)
	c.Flags().BoolVar(&in.DryRun, "dry-run", false, "only show the differences")
	return cli.WithYes(c)
}

func importRoster(cmd *cobra.Command, path string, in adminapi.RosterImport) error {
	preview := in
	preview.DryRun = true
	out, err := cli.Post[adminapi.RosterResult](cmd, path, preview)
	if err != nil {
		return err
	}

	if !cli.WantsJSON(cmd) || (!cli.Bool(cmd, "yes") && !in.DryRun) {
		printRosterPreview(cli.Either(in.DryRun, cmd.OutOrStdout(), cmd.ErrOrStderr()), out)
	}
	if !in.DryRun && slices.ContainsFunc(out.Changes, func(c adminapi.RosterChange) bool {
		return c.Action != classes.Keep && c.Action != classes.Exclude
	}) {
		if err := cli.AskToProceed(cmd, "Apply these changes?"); err != nil {
			return err
		}
		if in.Console, err = consoleForStudents(cmd); err != nil {
			return err
		}
		if out, err = cli.Post[adminapi.RosterResult](cmd, path, in); err != nil {
			return err
		}
	}
	if cli.WantsJSON(cmd) {
		return cmp.Or(cli.PrintJSON(cmd, out), reportMail(cmd, out.Links))
	}
	return printLinks(cmd, out.SignInLinks)
}

func printRosterPreview(w io.Writer, r adminapi.RosterResult) {
	var columns []string
	for _, c := range r.Format.Columns {
		columns = append(columns, fmt.Sprintf("%d=%s", c.Number, c.Field))
	}
	fmt.Fprintf(w, "Encoding: %s. Separator: %s. Columns: %s.\n",
		r.Format.Encoding, r.Format.Separator, strings.Join(columns, ", "))
	if r.Format.Guessed {
		fmt.Fprintln(w, "The encoding is a guess. If the names look wrong, specify --encoding.")
	}
	for _, n := range r.Format.Notes {
		fmt.Fprintf(w, "Line %d: %s\n", n.Line, cli.Printable(n.Text))
	}

	t := cli.NewTable(w, cli.Row{"action", "account", "name", "email", "username", "student ID", "line"})
	counts := map[classes.Action]int{}
	for _, c := range r.Changes {
		counts[c.Action]++
		t.AppendRow(cli.Row{c.Action, c.AccountName, cli.Printable(c.Name), cli.Printable(c.Email),
			cli.Printable(c.Username), cli.Printable(c.Number), cli.Either(c.Line == 0, "", strconv.Itoa(c.Line))})
		if b := c.Before; b != nil {
			t.AppendRow(cli.Row{"  (was)", "", cli.Printable(b.Name), cli.Printable(b.Email), cli.Printable(b.Username),
				cli.Printable(b.Number)})
		}
	}
	if len(r.Changes) > 0 {
		t.Render()
	}
	fmt.Fprintf(w, "%d new, %d changed, %d unchanged, %d not in the file.\n",
		counts[classes.Add], counts[classes.Update]+counts[classes.Restore], r.Unchanged,
		counts[classes.Keep]+counts[classes.Suspend])
	for _, c := range r.Changes {
		if c.Warning != "" {
			fmt.Fprintf(w, "Check line %d: %s. --exclude %[1]d leaves it out%[3]s.\n", c.Line, c.Warning,
				cli.Either(c.Namesake == "", "", fmt.Sprintf(", and --same %d says that it is the same person", c.Line)))
		}
	}
	if counts[classes.Keep] > 0 {
		fmt.Fprintln(w, "Students who are not in the file keep their accounts. To suspend them, add --suspend-missing.")
	}
}

// consoleForStudents returns the console's URL, and warns if other machines cannot reach it.
func consoleForStudents(cmd *cobra.Command) (string, error) {
	address, err := cli.Get[operator.ConsoleAddress](cmd, operator.PathConsoleAddress)
	if apierr.Is(err, "Forbidden") { // a teacher; the server then uses its own address
		return "", nil
	}
	if address.Loopback != "" {
		cmd.PrintErrln("The links work only on this machine. To serve the console on your network, run `mica init`.")
	}
	return address.URL, err
}

func printLinks(cmd *cobra.Command, links adminapi.SignInLinks) error {
	if len(links.Links) == 0 {
		return nil
	}
	if !cli.Bool(cmd, "mail") {
		cmd.PrintErrln("Send each student only their own link. The links are not shown again; " +
			"`mica class links` replaces them.")
	}
	_, err := io.WriteString(cmd.OutOrStdout(), links.CSV)
	return cmp.Or(err, reportMail(cmd, links.Links))
}

// reportMail returns an error if a link was to be mailed and was not.
func reportMail(cmd *cobra.Command, links []adminapi.SignInLink) error {
	var mailed, failed int
	for _, l := range links {
		if l.Mailed {
			mailed++
		} else if l.MailError != "" {
			failed++
			cmd.PrintErrf("No mail went to %s: %s\n", l.AccountName, cli.Printable(l.MailError))
		}
	}

	if mailed > 0 {
		cmd.PrintErrf("The mail server has accepted %s.\n", cli.Counted(mailed, "mail"))
	}
	return cli.Either(failed == 0, nil, fmt.Errorf("%s could not be sent; those links are valid, so pass them on yourself", cli.Counted(failed, "mail")))
}

func classLinksCommand() *cobra.Command {
	var in adminapi.LinkRequest
	c := &cobra.Command{
		Use: "links CLASS [STUDENT...]", Short: "Replace students' one-time sign-in links", Args: cobra.MinimumNArgs(1),
		Long: "Print new sign-in links as CSV, by default for all students who have not used a link. Their earlier links stop\n" +
			"working. A link also lets a student replace a forgotten password.\n\n" + studentHelp,
		Example: "  mica class links cloud-101 > links.csv\n  mica class links cloud-101 student01@example.edu --valid-for 1d",
		RunE: onClass(func(cmd *cobra.Command, class adminapi.ClassDetails, args []string) (err error) {
			for _, name := range args {
				s, err := findStudent(class, name)
				if err != nil {
					return err
				}
				in.Accounts = append(in.Accounts, s.Account)
			}
			if in.Console, err = consoleForStudents(cmd); err != nil {
				return err
			}

			out, err := cli.Post[adminapi.SignInLinks](cmd, classPath(class.Name, "links"), in)
			switch {
			case err != nil || cli.WantsJSON(cmd):
				return cmp.Or(cli.Result(cmd, out.Links, err, nil), reportMail(cmd, out.Links))
			case len(out.Links) == 0:
				cmd.PrintErrln("No student is waiting for a link. To replace a password, specify the student.")
			}
			return printLinks(cmd, out)
		}),
	}
	c.Flags().StringVar(&in.ValidFor, "valid-for", "", validForHelp)
	c.Flags().BoolVar(&in.Mail, "mail", false, mailHelp)
	return c
}
