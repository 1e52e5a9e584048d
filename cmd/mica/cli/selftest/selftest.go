// Package selftest has `mica self-test`, which starts the server's job and prints its results.
package selftest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/internal/base/backoff"
)

type options struct {
	hosts  []string
	guests []string
	report bool
	job    string
}

// Command returns `mica self-test`.
func Command() *cobra.Command {
	var o options
	c := cli.WithJSON(&cobra.Command{
		Use:   "self-test",
		Short: "Test the hosts with real guests",
		Long: "Boot small guests on each host and between pairs of hosts, and check what works: BIOS and UEFI, a TPM, metadata,\n" +
			"security groups, volumes, snapshots, hibernation, full-size packets and live migration. A denial by AppArmor or\n" +
			"SELinux is a failure. The command fails unless every check has passed.\n\n" +
			"The test runs in a temporary account, and touches no other instance. It removes everything afterwards, also\n" +
			"after Ctrl-C or a crash. Nothing is downloaded or uploaded.\n\n" +
			"The guest comes from the package mica-test-guest-amd64 or mica-test-guest-arm64 on this machine. In a checkout,\n" +
			"`make test-guest` builds it.",
		Example: "  mica self-test\n  mica self-test --host h1 --host h2\n  mica self-test --report > report.txt",
		Args:    cobra.NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return run(cmd, o) },
	})

	f := c.Flags()
	f.StringSliceVar(&o.hosts, "host", nil, "test only these `hosts`, by name or ID (default: all)")
	f.BoolVar(&o.report, "report", false, "also measure speeds, and print the results with the hardware's models but without names or addresses")
	f.StringArrayVar(&o.guests, "guest", nil, "qcow2 `file` of the test guest; write arm64=FILE for the guest of another architecture")
	f.StringVar(&o.job, "job", "", "show the self-test with this job `ID` instead of starting one; see mica cluster job list")
	c.MarkFlagsMutuallyExclusive("job", "host")
	c.MarkFlagsMutuallyExclusive("job", "guest")
	return c
}

func run(cmd *cobra.Command, o options) error {
	id := o.job
	if id == "" {
		started, err := start(cmd, o)
		if err != nil {
			return err
		}
		id = started.ID
		cmd.PrintErrf("Started the self-test %s.\n", id)
	}

	ended, err := follow(cmd, id)
	if cmd.Context().Err() != nil {
		if o.job != "" {
			return fmt.Errorf("%s continues; `mica cluster job cancel` ends it", id)
		}
		ended, err = cancel(cmd, id)
	}
	if err != nil {
		return err
	}

	if err := printRun(cmd, ended, o.report); err != nil {
		return err
	}
	if ended.Error != "" {
		return fmt.Errorf("the self-test has not passed: %s", cli.Printable(ended.Error))
	}
	return nil
}

func start(cmd *cobra.Command, o options) (selftest.Run, error) {
	guests, err := sendGuests(cmd, o.guests)
	if err != nil {
		return selftest.Run{}, err
	}

	// Ctrl-C must not interrupt this request. The job could begin, and the command would not know the ID to cancel.
	ctx := cmd.Context()
	defer cmd.SetContext(ctx)
	patient, stop := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer stop()
	cmd.SetContext(patient)

	in := selftest.Request{Hosts: o.hosts, Measure: o.report, Guests: guests}
	started, err := cli.Post[selftest.Run](cmd, adminapi.PathSelfTests, in)
	return started, host.ExplainOldLeader(err)
}

// follow shows a run's progress on standard error until it has ended. It waits for a server that restarts.
func follow(cmd *cobra.Command, id string) (run selftest.Run, err error) {
	show := cli.Changes(cmd.ErrOrStderr())
	reached := false
	shown := map[int]bool{}

	defer cli.BeginActivity("Waiting for the self-test's checks")()
	err = backoff.Between(100*time.Millisecond, time.Second).Poll(cmd.Context(), func() (bool, error) {
		now, err := cli.Get[selftest.Run](cmd, cli.Path(adminapi.PathSelfTests, id))
		if err != nil && !reached {
			return false, err
		}
		if err != nil {
			if cmd.Context().Err() == nil {
				show("Waiting for the server")
			}
			return false, nil
		}

		run, reached = now, true
		for n, result := range run.Results {
			if (result.Status == selftest.Pass || result.Status == selftest.Fail) && !shown[n] && !run.Ended() {
				shown[n] = true
				cmd.PrintErrf("%s, %s: %s\n", cli.Printable(selftest.Where(run.Hosts, result)), result.Check, result.Status)
			}
		}
		if run.Cleaning {
			show("Deleting the temporary account")
		}
		return run.Ended(), nil
	})
	return run, err
}

// cancel ends a run after Ctrl-C, and waits for its cleanup. A second Ctrl-C ends only the wait.
func cancel(cmd *cobra.Command, id string) (selftest.Run, error) {
	ctx, stop := signal.NotifyContext(context.WithoutCancel(cmd.Context()), os.Interrupt, syscall.SIGTERM)
	defer stop()
	cmd.SetContext(ctx)
	cmd.PrintErrln("Canceling the self-test.")

	// Canceling a job that is being undone would skip its wait for the cleanup.
	run, err := cli.Get[selftest.Run](cmd, cli.Path(adminapi.PathSelfTests, id))
	if err == nil && !run.Cleaning && !run.Ended() {
		err = cli.Call(cmd, "POST", cli.Path(adminapi.PathJobs, id, "cancel"), nil)
	}
	if err == nil {
		run, err = follow(cmd, id)
	}
	if err != nil {
		return run, errors.Join(err, fmt.Errorf("the server finishes %s and cleans up by itself; `mica self-test --job %[1]s` shows the result", id))
	}
	return run, nil
}
