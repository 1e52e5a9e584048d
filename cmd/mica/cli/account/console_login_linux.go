package account

import (
	"cmp"
	"net"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/client/operator"
)

// ConsoleLoginCommand returns `mica console-login`.
func ConsoleLoginCommand() *cobra.Command {
	return local.OnConfig(&cobra.Command{
		Use: "console-login", Short: "Print a one-time sign-in link for the web console", Args: cobra.NoArgs,
		Long: "Print a link that signs you in to the web console as the operator. The link works once and expires after five\n" +
			"minutes. If the server listens only on loopback, the command also explains how to reach it from another machine.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		address, err := cli.Get[operator.ConsoleAddress](cmd, operator.PathConsoleAddress)
		if err != nil { // a server of an earlier release
			access, err := cli.Get[operator.Access](cmd, "/v1/access")
			if err != nil {
				return err
			}
			address.URL = access.Endpoint
		}
		link, err := cli.Post[struct{ Code string }](cmd, daemon.PathLogin, nil)
		if err != nil {
			return err
		}

		// Browsers do not send the part after #, so the code appears in no proxy's log.
		cli.Printf(cmd, "%s/#code=%s\n", address.URL, link.Code)
		if address.Loopback != "" {
			host, port, _ := net.SplitHostPort(address.Loopback)
			forwarded := cli.Either(host == "localhost" || host == "127.0.0.1", port, address.Loopback)
			cmd.PrintErrf("\nThe console listens only on this machine. To open the link on another machine, "+
				"first run there:\n"+
				"    ssh -N -L %s:%s %s\nTo serve the console on your network instead, run `mica init`.\n",
				forwarded, address.Loopback, sshDestination(cfg))
		}
		if address.CA != "" {
			cmd.PrintErrf("Your browser warns about the certificate unless it trusts Mica's CA, which is in %s.\n",
				address.CA)
		}
		return nil
	})
}

// sshDestination returns the arguments with which the user reaches this machine by SSH, preferably those of the current
// session.
func sshDestination(cfg *settings.Config) string {
	user := cmp.Or(os.Getenv("SUDO_USER"), os.Getenv("USER"), "root")
	// The client's address and port, then the server's.
	if session := strings.Fields(os.Getenv("SSH_CONNECTION")); len(session) == 4 {
		return strings.TrimPrefix("-p "+session[3]+" ", "-p 22 ") + user + "@" + session[2]
	}
	if main, ok := daemon.MainAddress(cfg); ok {
		return user + "@" + main.Address.String()
	}
	host, _ := os.Hostname()
	return user + "@" + cmp.Or(host, "HOST")
}
