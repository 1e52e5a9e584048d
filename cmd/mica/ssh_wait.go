package main

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/base/backoff"
)

// bootTime is how long after its start an instance may still be booting. It allows for emulated guests.
const bootTime = 15 * time.Minute

// stillBooting matches what ssh prints while a guest has no network, has no SSH server, or does not allow logins yet.
var stillBooting = regexp.MustCompile(`Connection (refused|closed|reset)|timed out|No route to host|System is booting up`)

// isBooting reports whether the output of a failed ssh suggests that a later attempt can succeed.
func isBooting(output string) bool {
	if strings.Contains(output, "mica: ") { // from mica tunnel
		return strings.Contains(output, "ConnectionFailed")
	}
	return stillBooting.MatchString(output)
}

// awaitSSH waits until the guest accepts or refuses a login. It probes with ssh itself, so that the probe takes the same
// route as the login. argv is ssh's command line up to the destination.
func awaitSSH(cmd *cobra.Command, t *sshTarget, argv []string, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(cmd.Context(), limit)
	defer cancel()
	args := slices.Concat(argv[1:], []string{"-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "-o", "ControlMaster=no", t.address, "true"})
	last := "no answer"
	for first := true; ctx.Err() == nil; first = false {
		probe := exec.CommandContext(ctx, argv[0], args...)
		probe.WaitDelay = time.Second
		out, err := probe.CombinedOutput()
		if ctx.Err() != nil {
			break
		}
		if last = strings.TrimSpace(string(out)); err == nil || !isBooting(last) {
			return nil // the real login reports any other failure
		}
		if first {
			fmt.Fprintf(cmd.ErrOrStderr(), "Waiting for the SSH server of %s at %s...\n", t.id, t.address)
		}
		backoff.Sleep(ctx, time.Second) // the loop checks the context
	}
	if err := cmd.Context().Err(); err != nil {
		return err
	}
	return fmt.Errorf("%s did not accept an SSH connection within %s: %s\nCheck that its security group allows port 22, and that the "+
		"guest has booted. If this machine has no route to %s, try --tunnel", t.id, limit, printable(last), t.address)
}
