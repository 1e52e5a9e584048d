// Package mail has the operator's command that tests the mail server.
package mail

import (
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
)

// Command returns `mica mail`.
func Command() *cobra.Command {
	test := &cobra.Command{
		Use: "test ADDRESS", Short: "Send a test email from the running server and report any error",
		Args:    cobra.ExactArgs(1),
		Example: "  mica mail test amy@example.org",
		RunE: func(cmd *cobra.Command, args []string) error {
			result, err := cli.Post[operator.TestMailResult](cmd, operator.PathTestMail,
				operator.TestMailRequest{To: args[0]})
			return cli.Report(cmd, err, "%s accepted the email for %s\n", result.Server, args[0])
		},
	}
	return cli.Group(&cobra.Command{Use: "mail", Short: "Test the mail server that alarms and topics use"}, test)
}
