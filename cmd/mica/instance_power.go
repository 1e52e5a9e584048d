package main

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"sync"

	"github.com/spf13/cobra"
)

// onInstances makes a command run for each instance that its arguments name. The instances are handled concurrently,
// and a failure of one does not stop the others.
func onInstances(c *cobra.Command, run func(*cobra.Command, *awsClient, *instance) error) *cobra.Command {
	c.Args = cobra.MinimumNArgs(1)
	c.RunE = func(cmd *cobra.Command, args []string) error {
		client, err := newAWSClient(cmd)
		if err != nil {
			return err
		}
		all, err := client.findInstances(cmd.Context(), args)
		if err != nil {
			return err
		}
		return eachInstance(all, func(i *instance) error { return run(cmd, client, i) })
	}
	clientFlags(c)
	return c
}

func eachInstance(all []*instance, run func(*instance) error) error {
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
	}, func(cmd *cobra.Command, c *awsClient, i *instance) error { return stopInstance(cmd, c, i, force) })
	c.Flags().BoolVarP(&force, "force", "f", false, "power off immediately; data that the guest has not written is lost")
	return c
}

func stopInstance(cmd *cobra.Command, c *awsClient, i *instance, force bool) error {
	if i.State == "stopped" {
		fmt.Fprintf(cmd.OutOrStdout(), "%s is already stopped.\n", i.label())
		return nil
	}
	if force {
		fmt.Fprintf(cmd.ErrOrStderr(), "Powering off %s without a shutdown. Data that it has not written is lost.\n", i.label())
	} else {
		fmt.Fprintf(cmd.ErrOrStderr(), "Shutting down %s. Its volumes are kept, but its public address may change.\n", i.label())
	}
	if i.State == "pending" && !force {
		if _, err := c.awaitInstance(cmd.Context(), i, "running", "pending"); err != nil {
			return err
		}
	}
	if err := c.ec2(cmd.Context(), "StopInstances", nil, "InstanceId.1", i.ID, "Force", strconv.FormatBool(force)); err != nil {
		return fmt.Errorf("cannot stop %s: %w", i.label(), err)
	}
	if _, err := c.awaitInstance(cmd.Context(), i, "stopped", "stopping"); err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s is stopped.\n", i.label())
	return nil
}

func startCommand() *cobra.Command {
	return onInstances(&cobra.Command{
		Use: "start NAME|ID...", Short: "Start stopped instances", Example: "  mica start web db",
	}, startInstance)
}

func startInstance(cmd *cobra.Command, c *awsClient, i *instance) error {
	if i.State != "running" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Starting %s...\n", i.label())
	}
	if i.State == "stopping" {
		if _, err := c.awaitInstance(cmd.Context(), i, "stopped", "stopping"); err != nil {
			return err
		}
	}
	if err := c.ec2(cmd.Context(), "StartInstances", nil, "InstanceId.1", i.ID); err != nil {
		return fmt.Errorf("cannot start %s: %w", i.label(), err)
	}
	i, err := c.awaitInstance(cmd.Context(), i, "running", "pending")
	if err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s is running at %s.\n", i.label(), cmp.Or(i.PublicIP, i.PrivateIP, i.IPv6))
	return nil
}

func restartCommand() *cobra.Command {
	return onInstances(&cobra.Command{
		Use: "restart NAME|ID...", Aliases: []string{"reboot"}, Short: "Reboot instances",
		Long: "Request a reboot of running instances, and start stopped instances. A reboot keeps the instance's addresses.\n" +
			"The instance stays in the state running, so the command does not wait for the guest.",
		Example: "  mica restart web",
	}, func(cmd *cobra.Command, c *awsClient, i *instance) error {
		if i.State != "running" {
			return startInstance(cmd, c, i)
		}
		if err := c.ec2(cmd.Context(), "RebootInstances", nil, "InstanceId.1", i.ID); err != nil {
			return fmt.Errorf("cannot reboot %s: %w", i.label(), err)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Requested a reboot of %s.\n", i.label())
		return nil
	})
}
