package instance

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
)

func protectCommand() *cobra.Command {
	return protectionCommand(true, &cobra.Command{
		Use: "protect NAME|ID...", Short: "Protect instances from being deleted or stopped",
		Long:    "Without a flag, turn on termination protection. `mica show` shows an instance's protection.",
		Example: "  mica protect db\n  mica protect db --termination --stop",
	})
}

func unprotectCommand() *cobra.Command {
	return protectionCommand(false, &cobra.Command{
		Use: "unprotect NAME|ID...", Short: "Lift the termination and stop protection of instances",
		Long:    "Without a flag, lift both kinds of protection.",
		Example: "  mica unprotect db\n  mica unprotect db --stop",
	})
}

func protectionCommand(on bool, c *cobra.Command) *cobra.Command {
	c.Flags().Bool("termination", false, "change the termination protection")
	c.Flags().Bool("stop", false, "change the stop protection")

	return onInstances(c, func(cmd *cobra.Command, api *cli.API, i *gen.Instance) error {
		termination, stop := cli.Bool(cmd, "termination"), cli.Bool(cmd, "stop")
		if !cmd.Flags().Changed("termination") && !cmd.Flags().Changed("stop") {
			termination, stop = true, !on
		}

		// EC2 changes one attribute in a request.
		change := func(kind string, request *gen.ModifyInstanceAttributeRequest) error {
			request.InstanceId = i.InstanceId
			err := client.Call(cmd.Context(), api.Client, request)
			return cli.Report(cmd, err, "%s protection of %s is %s.\n", kind, client.Label(i), cli.Either(on, "on", "off"))
		}

		var err error
		value := &gen.AttributeBooleanValue{Value: &on}
		if termination {
			err = change("Termination", &gen.ModifyInstanceAttributeRequest{DisableApiTermination: value})
		}
		if stop {
			err = errors.Join(err, change("Stop", &gen.ModifyInstanceAttributeRequest{DisableApiStop: value}))
		}
		return err
	})
}
