package instance

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// The API returns only this many bytes of a command's standard output and standard error.
const execStdoutLimit, execStderrLimit = 24000, 8000

const execDocument = "AWS-RunShellScript"

// execution is one run of mica exec.
type execution struct {
	cmd      *cobra.Command
	api      *cli.API
	instance *gen.Instance
	script   string
	timeout  time.Duration
	ssh      sshOptions
}

func execCommand() *cobra.Command {
	var e execution
	c := cli.OnAPI(&cobra.Command{
		Use: "exec NAME|ID -- COMMAND [ARG...]", Short: "Run a command in an instance as root",
		Args: cobra.MinimumNArgs(2),
		Long: "Run a command in a Linux instance. Print its output when it has ended, and exit with its status.\n" +
			"A single argument is a shell script. Several arguments are a program and its arguments. Ctrl-C cancels the command.\n\n" +
			"The command uses Run Command if the guest has qemu-guest-agent and the instance has a role that allows it, as\n" +
			"after `mica launch --role " + recipe.ManagedRole + "`. Otherwise it logs in as `mica ssh` does, and uses sudo or doas.\n" +
			"If the instance has just started, the command waits for the guest.",
		Example: "  mica exec web -- systemctl restart nginx\n  mica exec web -- 'df -h | grep vda'",
	}, func(cmd *cobra.Command, api *cli.API, args []string) (err error) {
		if e.timeout < time.Second || e.timeout > 48*time.Hour {
			return errors.New("--timeout must be from 1s to 48h")
		}
		if !cmd.Flags().Changed("wait") {
			e.ssh.wait = min(e.ssh.wait, e.timeout)
		}

		e.cmd, e.api, e.script = cmd, api, execScript(args[1:])
		if e.instance, err = api.FindInstance(cmd.Context(), args[0]); err != nil {
			return err
		}
		return e.run()
	})
	c.Flags().DurationVar(&e.timeout, "timeout", time.Hour, "stop the command after this time")
	c.Flags().DurationVar(&e.ssh.wait, "wait", 5*time.Minute,
		"how long to wait for a guest that has just started; a shorter --timeout replaces the default")
	e.ssh.addLoginFlags(c)
	return c
}

// execScript turns a command line into a shell script.
func execScript(args []string) string {
	if len(args) == 1 {
		return args[0]
	}
	return strings.Join(cli.Map(args, func(arg string) string {
		return strings.ReplaceAll(guestexec.Quote(arg), "{", "{''") // so that {{ssm:NAME}} stays text
	}), " ")
}

// run tries Run Command and SSH in turn, until one of them takes the command or the guest has had time to boot.
func (e *execution) run() error {
	ctx, began := e.cmd.Context(), time.Now()
	if state := client.State(e.instance); state != "running" && state != "pending" {
		return fmt.Errorf("cannot run the command in %s: the instance is %s, not running", client.Label(e.instance), state)
	}

	var refusal error
	for first := true; ; first = false {
		// Without a role, another attempt would only add a refusal to the audit trail.
		if first || e.instance.IamInstanceProfile != nil {
			var id string
			if id, refusal = e.send(); refusal == nil {
				return e.await(id)
			}
			if !client.Refused(refusal) || !e.mayUseSSH() {
				return refusal
			}
		}

		err := e.runOverSSH(newCommandID())
		failed, ok := errors.AsType[*loginError](err)
		if !ok {
			return err
		}

		booting := failed.booting() && time.Since(ptr.Val(e.instance.LaunchTime)) < bootTime
		if !booting || time.Since(began) >= e.ssh.wait {
			return fmt.Errorf("cannot run the command in %s.\nSSH: %v\nRun Command: %w\n"+
				"SSH needs the instance's key and a route to port 22. For Run Command, use `mica launch --role %s`",
				client.Label(e.instance), failed, refusal, recipe.ManagedRole)
		}
		if first {
			e.cmd.PrintErrf("Waiting for %s to boot...\n", client.Label(e.instance))
		}
		if !backoff.Sleep(ctx, 2*time.Second) {
			return ctx.Err()
		}
	}
}

func (e *execution) parameters() map[string][]string {
	return map[string][]string{"commands": {e.script}, "executionTimeout": {strconv.Itoa(int(e.timeout.Seconds()))}}
}

// send makes only one attempt. SendCommand has no client token, so a retry could run the command twice.
func (e *execution) send() (id string, err error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(e.cmd.Context()), time.Minute)
	defer cancel()

	out, err := client.DoOnce(ctx, e.api.Client, &ssm.SendCommandRequest{
		DocumentName: new(execDocument), InstanceIds: []string{*e.instance.InstanceId}, Comment: new("mica exec"),
		TimeoutSeconds: new(int64(120)), Parameters: e.parameters(),
	})
	if err != nil && !client.Refused(err) {
		err = fmt.Errorf("%w; "+
			"the command may have been accepted, so check `aws ssm list-commands` before you try again", err)
	}
	return ptr.Val(ptr.Val(out.Command).CommandId), err
}

func (e *execution) cancel(id string) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(e.cmd.Context()), 10*time.Second)
	defer cancel()
	if err := client.Call(ctx, e.api.Client, &ssm.CancelCommandRequest{CommandId: &id}); err != nil {
		return fmt.Errorf("command %s may still be running: %w", id, err)
	}
	return fmt.Errorf("command %s is being cancelled", id)
}

// await waits until a command has ended, and prints its output.
func (e *execution) await(id string) error {
	ctx, trySSH := e.cmd.Context(), e.mayUseSSH()
	unfinished := []string{"", "Pending", "InProgress", "Delayed", "Cancelling"}
	var out *ssm.GetCommandInvocationResult
	var overSSH error
	var tookOver bool
	err := backoff.Quick.Poll(ctx, func() (_ bool, err error) {
		out, err = client.Do(ctx, e.api.Client, &ssm.GetCommandInvocationRequest{
			CommandId: &id, InstanceId: e.instance.InstanceId,
		})

		// The guest agent has gone, or cannot start the command, as under SELinux. SSH runs it under the same ID, so it
		// runs only once even if the agent recovers.
		if trySSH && ptr.Val(out.StatusDetails) == "Delayed" {
			overSSH = e.runOverSSH(id)
			failed, ok := errors.AsType[*loginError](overSSH)
			tookOver, trySSH = !ok, ok && failed.booting()
		}
		return tookOver || !slices.Contains(unfinished, ptr.Val(out.StatusDetails)), err
	})

	switch {
	case ctx.Err() != nil:
		return e.cancel(id)
	case tookOver:
		return overSSH
	case err != nil:
		return fmt.Errorf("command %s may still be running: %w", id, err)
	}
	return e.report(id, execResult{
		status: *out.StatusDetails, code: int(ptr.Val(out.ResponseCode)),
		stdout: ptr.Val(out.StandardOutputContent), stderr: ptr.Val(out.StandardErrorContent),
	})
}

// execResult is how a command has ended.
type execResult struct {
	status         string // as Run Command's StatusDetails
	code           int
	stdout, stderr string
}

// report prints a command's output, and returns its exit status as an error.
func (e *execution) report(id string, r execResult) error {
	fmt.Fprint(e.cmd.OutOrStdout(), r.stdout)
	e.cmd.PrintErr(r.stderr)
	if len(r.stdout) >= execStdoutLimit || len(r.stderr) >= execStderrLimit {
		e.cmd.PrintErrf("\nmica: the output was cut off; all of it is in /var/lib/mica/commands/%s.0 in the guest\n", id)
	}

	switch {
	case r.status == "Success":
		return nil
	case r.status == "Failed" && r.code > 0 && r.code < 256:
		return cli.ExitStatus(r.code)
	case r.status == "ExecutionTimedOut":
		return fmt.Errorf("command %s ended with the status %s after %s; --timeout sets that limit", id, r.status, e.timeout)
	}
	return fmt.Errorf("command %s ended with the status %s", id, r.status)
}
