package sso

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
)

func testCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "test", Short: "Sign in once, and show what the provider sends", Args: cobra.NoArgs,
		Long: "Print a link, and wait until somebody has opened it and signed in at the provider. Then show the provider's claims, and\n" +
			"the accounts that this person could open. You can send the link to a user whose sign-in fails. It works for 15 minutes.\n\n" +
			"The test begins no session, and does not bind a student's account. It fails if the provider refuses the sign-in.",
		Example: "  mica sso test\n" +
			"  mica sso test --console https://cloud.example.org",
		RunE: func(cmd *cobra.Command, _ []string) error {
			result, err := signInOnce(cmd)
			if err := cli.Result(cmd, result, err, func() { printResult(cmd, result) }); err != nil {
				return err
			}
			if result.Failure != "" {
				return errors.New(cli.Printable(result.Failure))
			}
			return nil
		},
	})
	c.Flags().String("console", "", "`URL` of the web console in the client's redirect URI (default: the server's own address)")
	return c
}

func signInOnce(cmd *cobra.Command) (result operator.SSOTestResult, err error) {
	console := cli.String(cmd, "console")
	if console == "" {
		address, err := cli.Get[struct{ URL string }](cmd, operator.PathConsoleAddress)
		if err != nil {
			return result, err
		}
		console = address.URL
	}

	test, err := cli.Post[operator.SSOTest](cmd, operator.PathSSOTests, operator.SSOTestRequest{Console: console})
	if err != nil {
		return result, err
	}
	cmd.PrintErrf("Open this link in a browser, and sign in:\n\n  %s\n\n", cli.Printable(test.URL))
	cmd.PrintErrf("The provider must know the redirect URI %s. For another address, use --console.\n", test.Redirect)

	what := "Waiting for the sign-in in your browser"
	err = cli.Watch(cmd, what, cli.Path(operator.PathSSOTests, test.ID), func(now operator.SSOTestResult) (bool, error) {
		result = now
		return now.Done, nil
	})
	return result, err
}

func printResult(cmd *cobra.Command, r operator.SSOTestResult) {
	w := cmd.OutOrStdout()

	if r.Failure == "" {
		printClaims(cmd, "ID token", r.IDToken)
		printClaims(cmd, "UserInfo", r.UserInfo)

		cli.Println(cmd, "Result")
		cli.Detail(w, "scopes", strings.Join(r.Scopes, " "))
		cli.Detail(w, "person", cli.Printable(r.Person))
		cli.Detail(w, "address", cli.Either(r.Email == "", "none that Mica accepts", cli.Printable(r.Email)))
		cli.Detail(w, "group", cli.Map(r.Groups, cli.Printable)...)
		cli.Detail(w, "signs in as", cli.Either(len(r.Accounts) == 0, []string{"nobody: no account"}, cli.Map(r.Accounts, describeAccount))...)
	}
	cli.Detail(w, "note", r.Notes...)
}

// printClaims prints values as JSON, so that the string "true" differs from the value true.
func printClaims(cmd *cobra.Command, title string, claims map[string]any) {
	if claims == nil {
		return
	}

	cli.Println(cmd, title)
	for _, name := range slices.Sorted(maps.Keys(claims)) {
		value, _ := json.Marshal(claims[name]) // it was decoded from JSON
		cli.Printf(cmd, "  %-20s %s\n", cli.Printable(name), cli.Printable(string(value)))
	}
}

func describeAccount(a operator.SSOAccount) string {
	if a.Class != "" {
		return "the student " + a.AccountName + " of the class " + a.Class
	}
	if a.Operator {
		return "an operator"
	}
	return access(operator.SSOGroup{AccountName: a.AccountName, Role: a.Role, RoleMissing: a.RoleMissing})
}
