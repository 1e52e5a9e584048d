package host

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
)

// adminCommand returns `mica instance admin`. The users' verbs see only the caller's own account.
func adminCommand() *cobra.Command {
	var in adminapi.InstanceAction
	const reasonHelp = "`text` that the instance's owner sees"

	stop := instanceActionCommand("stop", "Stop an instance of any account", &in)
	stop.Flags().StringVar(&in.Reason, "reason", "", reasonHelp)
	stop.Flags().BoolVar(&in.Force, "force", false, "turn the guest off without a shutdown")
	stop.Flags().BoolVar(&in.IgnoreProtection, "ignore-protection", false, "stop the instance even if it has stop protection")

	terminate := instanceActionCommand("terminate", "Permanently delete an instance of any account", &in)
	terminate.Flags().StringVar(&in.Reason, "reason", "", reasonHelp)

	return cli.Group(&cobra.Command{Use: "admin", Short: "Start, stop, reboot or terminate an instance of any account"},
		instanceActionCommand("start", "Start an instance of any account", &in),
		stop,
		instanceActionCommand("reboot", "Reboot an instance of any account", &in),
		cli.WithYes(terminate),
	)
}

func instanceActionCommand(verb, short string, in *adminapi.InstanceAction) *cobra.Command {
	return &cobra.Command{
		Use: verb + " NAME|ID", Short: short, Args: cobra.ExactArgs(1),
		Example: "  mica instance admin " + verb + " i-0123456789abcdef0",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			id := args[0]
			if verb == "terminate" && !cli.Bool(cmd, "yes") {
				if id, err = confirmTermination(cmd, id); err != nil {
					return err
				}
			}

			out, err := cli.Post[adminapi.InstanceView](cmd, cli.Path("/v1/instances", id, verb), in)
			return cli.Result(cmd, out, err, func() {
				state := cli.Either(verb == "reboot", "rebooting", out.State)
				cli.Printf(cmd, "%s%s of account %s is %s\n", out.ID, quotedName(out.Name), out.Account, state)
			})
		},
	}
}

// confirmTermination names the instance's account in its question, and returns the ID, because any account can use any name.
func confirmTermination(cmd *cobra.Command, name string) (string, error) {
	found, err := cli.Get[adminapi.Explanation](cmd, cli.Path("/v1/instances", name))
	if err != nil {
		return "", err
	}

	i := found.Instance
	question := fmt.Sprintf("Permanently delete %s%s of account %s?", i.ID, quotedName(i.Name), i.Account)
	return i.ID, cli.AskToProceed(cmd, question)
}
