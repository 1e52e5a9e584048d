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

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/cli"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// The API returns only this many bytes of a command's standard output and standard error.
const execStdoutLimit, execStderrLimit = 24000, 8000

func execCommand() *cobra.Command {
	var timeout time.Duration
	c := cli.OnAPI(&cobra.Command{
		Use: "exec NAME|ID -- COMMAND [ARG...]", Short: "Run a command in an instance as root, without SSH",
		Args: cobra.MinimumNArgs(2),
		Long: "Run a command in an instance with Run Command. Print its output when it has ended, and exit with its status.\n" +
			"A single argument is a shell script. Several arguments are a program and its arguments. Ctrl-C cancels the command.\n\n" +
			"The guest needs qemu-guest-agent, and the instance needs a role with the policy AmazonSSMManagedInstanceCore.",
		Example: "  mica exec web -- systemctl restart nginx\n  mica exec web -- 'df -h | grep vda'",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		if timeout < time.Second || timeout > 48*time.Hour {
			return errors.New("--timeout must be from 1s to 48h")
		}
		i, err := api.FindInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		id, err := sendCommand(context.WithoutCancel(cmd.Context()), api, *i.InstanceId, execScript(args[1:]),
			timeout)
		if err != nil {
			return err
		}
		if err = awaitCommand(cmd, api, id, *i.InstanceId); cmd.Context().Err() != nil {
			return cancelCommand(context.WithoutCancel(cmd.Context()), api, id)
		}
		return err
	})
	c.Flags().DurationVar(&timeout, "timeout", time.Hour, "stop the command after this time")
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

// sendCommand makes only one attempt. SendCommand has no client token, so a retry could run the command twice.
func sendCommand(
	ctx context.Context, c *cli.API, instance, script string, timeout time.Duration,
) (id string, err error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	out, err := client.DoOnce(ctx, c.Client, &ssm.SendCommandRequest{
		DocumentName: new("AWS-RunShellScript"), InstanceIds: []string{instance}, Comment: new("mica exec"),
		TimeoutSeconds: new(int64(120)),
		Parameters: map[string][]string{
			"commands": {script}, "executionTimeout": {strconv.Itoa(int(timeout.Seconds()))},
		},
	})
	if err != nil && !client.Refused(err) {
		err = fmt.Errorf("%w; "+
			"the command may have been accepted, so check `aws ssm list-commands` before you try again", err)
	}
	return ptr.Val(ptr.Val(out.Command).CommandId), err
}

func cancelCommand(ctx context.Context, c *cli.API, id string) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	if err := client.Call(ctx, c.Client, &ssm.CancelCommandRequest{CommandId: &id}); err != nil {
		return fmt.Errorf("command %s may still be running: %w", id, err)
	}
	return fmt.Errorf("command %s is being cancelled", id)
}

// awaitCommand waits until a command has ended, and prints its output.
func awaitCommand(cmd *cobra.Command, c *cli.API, id, instance string) error {
	unfinished := []string{"", "Pending", "InProgress", "Delayed", "Cancelling"}
	var out *ssm.GetCommandInvocationResult
	err := backoff.Quick.Poll(cmd.Context(), func() (_ bool, err error) {
		out, err = client.Do(cmd.Context(), c.Client, &ssm.GetCommandInvocationRequest{
			CommandId: &id, InstanceId: &instance,
		})
		return !slices.Contains(unfinished, ptr.Val(out.StatusDetails)), err
	})
	if err != nil {
		return fmt.Errorf("command %s may still be running: %w", id, err)
	}

	stdout, stderr := ptr.Val(out.StandardOutputContent), ptr.Val(out.StandardErrorContent)
	fmt.Fprint(cmd.OutOrStdout(), stdout)
	cmd.PrintErr(stderr)
	if len(stdout) >= execStdoutLimit || len(stderr) >= execStderrLimit {
		cmd.PrintErrf("\nmica: the output was cut off; all of it is in /var/lib/mica/commands/%s.0 in the guest\n", id)
	}

	switch code := ptr.Val(out.ResponseCode); {
	case *out.StatusDetails == "Success":
		return nil
	case *out.StatusDetails == "Failed" && code > 0 && code < 256:
		return cli.ExitStatus(code)
	}
	return fmt.Errorf("command %s ended with the status %s", id, *out.StatusDetails)
}
