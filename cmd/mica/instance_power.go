package main

import (
	"errors"
	"fmt"
	"sync"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/client"
)

// onInstances makes a command run for each instance that its arguments name. The instances are handled concurrently,
// and a failure of one does not stop the others.
func onInstances(c *cobra.Command, run func(*cobra.Command, *awsClient, *gen.Instance) error) *cobra.Command {
	c.Args = cobra.MinimumNArgs(1)
	c.RunE = func(cmd *cobra.Command, args []string) error {
		api, err := newAWSClient(cmd)
		if err != nil {
			return err
		}
		all, err := api.findInstances(cmd.Context(), args)
		if err != nil {
			return err
		}
		return eachInstance(all, func(i *gen.Instance) error { return run(cmd, api, i) })
	}
	clientFlags(c)
	return c
}

func eachInstance(all []*gen.Instance, run func(*gen.Instance) error) error {
	errs := make([]error, len(all))
	var wg sync.WaitGroup
	for n, i := range all {
		wg.Go(func() { errs[n] = run(i) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

func stopCommand() *cobra.Command {
	var force bool
	c := onInstances(&cobra.Command{
		Use: "stop NAME|ID...", Short: "Shut down instances and keep their volumes",
		Long: "Ask the guests to shut down, and wait until they have stopped. A stopped instance loses its instance store and\n" +
			"its public address, unless that is an Elastic IP.",
		Example: "  mica stop web db",
	}, func(cmd *cobra.Command, c *awsClient, i *gen.Instance) error { return stopInstance(cmd, c, i, force) })
	c.Flags().BoolVarP(&force, "force", "f", false, "power off immediately; data that the guest has not written is lost")
	return c
}

func stopInstance(cmd *cobra.Command, c *awsClient, i *gen.Instance, force bool) error {
	if client.State(i) == "stopped" {
		fmt.Fprintf(cmd.OutOrStdout(), "%s is already stopped.\n", client.Label(i))
		return nil
	}
	if force {
		fmt.Fprintf(cmd.ErrOrStderr(), "Powering off %s without a shutdown. Data that it has not written is lost.\n",
			client.Label(i))
	} else {
		fmt.Fprintf(cmd.ErrOrStderr(), "Shutting down %s. Its volumes are kept, but its public address may change.\n",
			client.Label(i))
	}
	if client.State(i) == "pending" && !force {
		if _, err := c.Await(cmd.Context(), i, "running", "pending"); err != nil {
			return err
		}
	}
	request := &gen.StopInstancesRequest{InstanceIds: []string{*i.InstanceId}, Force: &force}
	if err := client.Call(cmd.Context(), c.Client, request); err != nil {
		return fmt.Errorf("cannot stop %s: %w", client.Label(i), err)
	}
	if _, err := c.Await(cmd.Context(), i, "stopped", "stopping"); err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s is stopped.\n", client.Label(i))
	return nil
}

func startCommand() *cobra.Command {
	return onInstances(&cobra.Command{
		Use: "start NAME|ID...", Short: "Start stopped instances", Example: "  mica start web db",
	}, startInstance)
}

func startInstance(cmd *cobra.Command, c *awsClient, i *gen.Instance) error {
	if client.State(i) != "running" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Starting %s...\n", client.Label(i))
	}
	if client.State(i) == "stopping" {
		if _, err := c.Await(cmd.Context(), i, "stopped", "stopping"); err != nil {
			return err
		}
	}
	request := &gen.StartInstancesRequest{InstanceIds: []string{*i.InstanceId}}
	if err := client.Call(cmd.Context(), c.Client, request); err != nil {
		return fmt.Errorf("cannot start %s: %w", client.Label(i), err)
	}
	i, err := c.Await(cmd.Context(), i, "running", "pending")
	if err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s is running at %s.\n", client.Label(i), mainAddress(i))
	return nil
}

func restartCommand() *cobra.Command {
	return onInstances(&cobra.Command{
		Use: "restart NAME|ID...", Aliases: []string{"reboot"}, Short: "Reboot instances",
		Long: "Request a reboot of running instances, and start stopped instances. A reboot keeps the instance's addresses.\n" +
			"The instance stays in the state running, so the command does not wait for the guest.",
		Example: "  mica restart web",
	}, func(cmd *cobra.Command, c *awsClient, i *gen.Instance) error {
		if client.State(i) != "running" {
			return startInstance(cmd, c, i)
		}
		request := &gen.RebootInstancesRequest{InstanceIds: []string{*i.InstanceId}}
		if err := client.Call(cmd.Context(), c.Client, request); err != nil {
			return fmt.Errorf("cannot reboot %s: %w", client.Label(i), err)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Requested a reboot of %s.\n", client.Label(i))
		return nil
	})
}
