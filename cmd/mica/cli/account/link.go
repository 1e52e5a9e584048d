package account

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
)

func accountLinkCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "link ACCOUNT", Short: "Print a one-time link that sets an account's root password", Args: cobra.ExactArgs(1),
		Long: "Print a one-time link with which somebody chooses the password of an account's root user.\n" +
			"The link works only while the account is unused, unless you pass --recover as root on a server.",
		Example: "  mica account link research",
		RunE: func(cmd *cobra.Command, args []string) error {
			request, err := linkRequest(cmd)
			if err != nil {
				return err
			}

			route := cli.Either(cli.Bool(cmd, "recover"), "recovery-link", "link")
			return printAccountLink(cmd, cli.Path("/v1/accounts", args[0], route), request)
		},
	}
	c.Flags().Bool("recover", false, "also open an account that is in use, and turn off its root user's MFA")
	return withLinkFlags(c)
}

func inviteTeacherCommand() *cobra.Command {
	return withLinkFlags(&cobra.Command{
		Use: "invite-teacher CLASS NAME", Short: "Create a teacher's account, and print its sign-in link", Args: cobra.ExactArgs(2),
		Example: "  mica class invite-teacher cloud-101 networks-staff",
		RunE: func(cmd *cobra.Command, args []string) error {
			request, err := linkRequest(cmd)
			if err != nil {
				return err
			}

			invitation := adminapi.TeacherInvitation{Name: args[1], AccountLinkRequest: request}
			return printAccountLink(cmd, cli.Path(adminapi.PathClasses, args[0], "teachers"), invitation)
		},
	})
}

func withLinkFlags(c *cobra.Command) *cobra.Command {
	c.Flags().String("valid-for", "14d", "the `duration` after which the link expires")
	return cli.WithJSON(c)
}

func linkRequest(cmd *cobra.Command) (adminapi.AccountLinkRequest, error) {
	validFor, _ := cmd.Flags().GetString("valid-for") // the flag exists
	console, err := consoleForStudents(cmd)
	return adminapi.AccountLinkRequest{Console: console, ValidFor: validFor}, err
}

func printAccountLink(cmd *cobra.Command, path string, request any) error {
	link, err := cli.Post[adminapi.AccountLink](cmd, path, request)
	return cli.Result(cmd, link, err, func() {
		cli.Printf(cmd, "%s\n", link.URL)
		cmd.PrintErrln("The link is not shown again. It works once, until " + link.Expires.Format(time.DateOnly) + ".")
	})
}
