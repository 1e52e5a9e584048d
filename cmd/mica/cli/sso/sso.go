// Package sso has `mica sso`, which connects the cloud to the organization's OpenID provider.
package sso

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// Command returns `mica sso`.
func Command() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "sso", Short: "Sign people in with your organization's OpenID provider"},
		setCommand(),
		testCommand(),
		cli.WithJSON(&cobra.Command{
			Use: "show", Short: "Show the provider and its groups", Args: cobra.NoArgs,
			RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, operator.PathSSO, show) },
		}),
		cli.WithYes(&cobra.Command{
			Use: "delete", Short: "Turn single sign-on off, and end its sessions", Args: cobra.NoArgs,
			RunE: func(cmd *cobra.Command, _ []string) error {
				if err := cli.AskToProceed(cmd, "Forget the provider and its groups, and sign their users out?"); err != nil {
					return err
				}
				return cli.Report(cmd, cli.Call(cmd, http.MethodDelete, operator.PathSSO, nil), "Single sign-on is off.\n")
			},
		}),
		groupCommand(),
	)
}

func setCommand() *cobra.Command {
	var name, issuer, clientID, secretFile, caFile, claim string
	var scopes, trusted []string
	var students bool
	c := cli.WithJSON(&cobra.Command{
		Use: "set", Short: "Set or change the provider", Args: cobra.NoArgs,
		Long: "Connect the web console to an OpenID provider, with the authorization code flow and PKCE. At the provider, register a\n" +
			"client whose redirect URI is the console's address followed by " + operator.SSOCallback + ".\n\n" +
			"A flag that you leave out keeps its value. Another issuer starts with the defaults, and without groups.",
		Example: "  mica sso set --issuer https://id.example.org --client-id mica --client-secret-file secret.txt --name 'Example ID'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			// People often copy the address of the discovery document.
			issuer = strings.TrimSuffix(strings.TrimSpace(issuer), "/.well-known/openid-configuration")
			in := operator.SSOSettings{
				Name: cli.Given(cmd, "name", name), Issuer: cli.Given(cmd, "issuer", issuer), ClientID: cli.Given(cmd, "client-id", clientID),
				Scopes: strings.Fields(strings.Join(scopes, " ")), GroupsClaim: cli.Given(cmd, "groups-claim", claim),
				Students:   cli.Given(cmd, "students", students),
				TrustEmail: cli.Given(cmd, "trust-email", append([]string{}, trusted...)), // nil would be sent as null
			}
			var secretErr, caErr error
			in.ClientSecret, secretErr = readFlag(cmd, "client-secret-file")
			in.CA, caErr = readFlag(cmd, "ca-file")
			if err := cmp.Or(secretErr, caErr); err != nil {
				return err
			}

			out, err := cli.Put[operator.SSO](cmd, operator.PathSSO, in)
			return cli.Result(cmd, out, err, func() {
				show(cmd, out)
				cli.Println(cmd, "Mica has read the provider's discovery document. To check the client and its redirect URI, run `mica sso test`.")
			})
		},
	})
	f := c.Flags()
	f.StringVar(&issuer, "issuer", "", "the provider's issuer `URL`")
	f.StringVar(&clientID, "client-id", "", "`ID` of Mica's client at the provider")
	f.StringVar(&secretFile, "client-secret-file", "", "`file` with the client's secret; - is standard input, and an empty name removes it")
	f.StringVar(&caFile, "ca-file", "", "`file` with the CA of the provider's certificate, if the servers do not trust it")
	f.StringVar(&name, "name", "", "`name` of the provider on the sign-in page")
	f.StringSliceVar(&scopes, "scope", nil, "`scopes` to ask for (default: email, profile, and groups if the provider has it)")
	f.StringVar(&claim, "groups-claim", "groups", "`claim` that lists a user's groups, or a path such as realm_access.roles")
	f.BoolVar(&students, "students", true, "let students open their accounts by the verified address in their roster")
	f.StringSliceVar(&trusted, "trust-email", nil,
		"`domains` whose addresses count as verified, if users cannot choose their own; * is every domain, and an empty value is none")
	return c
}

// readFlag returns the text of the file that a flag names, or nil if the flag is not given.
func readFlag(cmd *cobra.Command, flag string) (*string, error) {
	if cli.String(cmd, flag) == "" {
		return cli.Given(cmd, flag, ""), nil
	}
	text, err := cli.ReadInput(cmd, cli.String(cmd, flag), 1<<20)
	return new(strings.TrimSpace(pasted.Text(text))), err
}

func show(cmd *cobra.Command, s operator.SSO) {
	address, _ := cli.Get[struct{ URL string }](cmd, "/v1/console-address") // the rest is worth showing without it
	w := cmd.OutOrStdout()
	cli.Println(cmd, cli.Printable(s.Name))
	cli.Detail(w, "issuer", s.Issuer+cli.Either(s.HasCA, ", with its own CA", ""))
	cli.Detail(w, "client", s.ClientID+cli.Either(s.HasSecret, ", with a secret", ", without a secret"))
	cli.Detail(w, "redirect", address.URL+operator.SSOCallback)
	cli.Detail(w, "scopes", strings.Join(append([]string{"openid"}, s.Scopes...), " "))
	cli.Detail(w, "students", cli.Either(s.Students, "sign in with the verified address in their roster", "cannot use it"))
	if len(s.TrustEmail) > 0 {
		cli.Detail(w, "trusts", "unverified addresses in "+strings.Join(s.TrustEmail, ", "))
	}
	cli.Detail(w, "claim", s.GroupsClaim)
	cli.Detail(w, "group", cli.Map(s.Groups, func(g operator.SSOGroup) string { return cli.Printable(g.Group) + ": " + access(g) })...)
}

func access(g operator.SSOGroup) string {
	if g.Operator {
		return "operators"
	}
	return cli.Either(g.Role == "", "the root user", "the role "+g.Role) + " of " + cmp.Or(g.AccountName, g.Account) +
		cli.Either(g.RoleMissing, " (the role no longer exists)", "")
}

func groupCommand() *cobra.Command {
	var in operator.SSOGroup
	add := &cobra.Command{
		Use: "add GROUP", Short: "Let a group into an account", Args: cobra.ExactArgs(1),
		Long: "Let the members of one of the provider's groups sign in as operators, as an account's root user, or with a role. The role's\n" +
			"trust policy is not asked. A person with several accounts chooses one at sign-in.",
		Example: "  mica sso group add cloud-admins --operator\n" +
			"  mica sso group add physics --account physics\n" +
			"  mica sso group add interns --account physics --role readers",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Group = args[0]
			out, err := cli.Post[operator.SSO](cmd, operator.PathSSOGroups, in)
			return cli.Result(cmd, out.Groups, err, func() { printGroups(cmd, out.Groups) })
		},
	}
	add.Flags().BoolVar(&in.Operator, "operator", false, "make its members operators of the whole cloud")
	add.Flags().StringVar(&in.Account, "account", "", "name or ID of the `account`")
	add.Flags().StringVar(&in.Role, "role", "", "`name` of a role in the account (default: the root user)")

	remove := &cobra.Command{
		Use: "delete GROUP", Short: "Take a group's access away", Args: cobra.ExactArgs(1),
		Long:    "Take a group's access away. Everybody who has entered its accounts with single sign-on must sign in again.",
		Example: "  mica sso group delete interns",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Group = args[0]
			return cli.Report(cmd, cli.Call(cmd, http.MethodDelete, operator.PathSSOGroups, in), "Removed the access of %s.\n", in.Group)
		},
	}
	remove.Flags().StringVar(&in.Account, "account", "", "take away only this `account`")

	return cli.Group(&cobra.Command{Use: "group", Short: "Map the provider's groups to accounts, roles and operators"},
		cli.WithJSON(add), remove, cli.WithJSON(&cobra.Command{
			Use: "list", Short: "List the groups and their access", Args: cobra.NoArgs,
			RunE: func(cmd *cobra.Command, _ []string) error {
				out, err := cli.Get[operator.SSO](cmd, operator.PathSSO)
				return cli.Result(cmd, out.Groups, err, func() { printGroups(cmd, out.Groups) })
			},
		}))
}

func printGroups(cmd *cobra.Command, groups []operator.SSOGroup) {
	cli.Table(cmd, groups, cli.Row{"group", "signs in as"}, func(g operator.SSOGroup) cli.Row { return cli.Row{cli.Printable(g.Group), access(g)} })
}
