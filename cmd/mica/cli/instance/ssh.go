package instance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
)

type sshOptions struct {
	user, identity string
	tunnel         bool
	wait           time.Duration
}

func (o *sshOptions) addLoginFlags(c *cobra.Command) {
	c.Flags().StringVarP(&o.user, "login", "l", "", "`user` to log in as (default: the image's login user, or debian)")
	c.Flags().StringVarP(&o.identity, "identity", "i", "",
		"private key `file` (default: the key in ~/.ssh that mica launch used)")
}

func (o *sshOptions) addRouteFlags(c *cobra.Command) {
	c.Flags().BoolVar(&o.tunnel, "tunnel", false,
		"connect through an Instance Connect Endpoint even if the instance has a public address")
	c.Flags().DurationVar(&o.wait, "wait", 5*time.Minute,
		"how long to wait for the SSH server of an instance that has just started")
}

func sshCommand() *cobra.Command {
	var o sshOptions
	c := &cobra.Command{
		Use: "ssh NAME|ID [-- COMMAND...]", Short: "Log in to an instance with SSH", Args: cobra.MinimumNArgs(1),
		Long: "Log in to an instance at its public address. If it has none, connect through an EC2 Instance Connect Endpoint.\n" +
			"On a server that is also the instance's host, connect through the VPC's network namespace instead, which\n" +
			"bypasses security groups.\n" +
			"If the instance has just started, wait until it accepts logins.\n\n" +
			"Host keys are stored in ~/.ssh/known_hosts_mica by instance ID instead of by address. The first connection\n" +
			"trusts the keys that cloud-init printed on the console, if there are any.",
		Example: "  mica ssh web\n" +
			"  mica ssh web -l ubuntu -i key.pem -- uptime",
		RunE: func(cmd *cobra.Command, args []string) error { return logIn(cmd, o, args[0], args[1:]) },
	}
	o.addLoginFlags(c)
	o.addRouteFlags(c)
	return cli.WithProfile(c)
}

// logIn replaces this process with ssh. rest follows the destination on ssh's command line.
func logIn(cmd *cobra.Command, o sshOptions, name string, rest []string) error {
	t, err := findSSHTarget(cmd, name, o.tunnel)
	if err != nil {
		return err
	}
	argv, err := t.prepare(cmd, o)
	if err != nil {
		return err
	}

	path, err := exec.LookPath(argv[0])
	if err != nil {
		return fmt.Errorf("%w: install iproute2", err)
	}
	// Options such as -p change the destination, so a probe without them would prove nothing.
	hasOptions := len(rest) > 0 && strings.HasPrefix(rest[0], "-")
	if o.wait > 0 && !hasOptions && time.Since(t.started) < bootTime {
		if err := awaitSSH(cmd, t, argv, o.wait); err != nil {
			return err
		}
	}
	return replaceProcess(path, slices.Concat(argv, []string{t.address}, rest))
}

// prepare learns the instance's host keys, and returns ssh's command line up to the destination.
func (t *sshTarget) prepare(cmd *cobra.Command, o sshOptions) ([]string, error) {
	if _, err := exec.LookPath("ssh"); err != nil {
		return nil, fmt.Errorf("%w: install openssh-client", err)
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return nil, err
	}

	known := filepath.Join(home, ".ssh", "known_hosts_mica")
	return t.command(o, known), t.trustConsole(cmd, known)
}

// command returns ssh's command line, up to the destination. Host keys are stored by instance ID, because addresses
// move from one instance to another.
func (t *sshTarget) command(o sshOptions, knownHosts string) []string {
	argv := []string{
		"ssh", "-l", cmp.Or(o.user, t.user, "debian"), "-o", "HostKeyAlias=" + t.id, "-o", "CheckHostIP=no", "-o",
		"HashKnownHosts=no",
		"-o", "UserKnownHostsFile=\"" + filepath.ToSlash(knownHosts) + "\"", "-o", "StrictHostKeyChecking=accept-new",
	}
	if identity := cmp.Or(o.identity, identityFor(t.keyName)); identity != "" {
		argv = append(argv, "-i", identity)
	}
	if t.proxy != "" {
		argv = append(argv, "-o", "ProxyCommand="+t.proxy)
	}
	if t.namespace != "" {
		argv = append([]string{"ip", "netns", "exec", t.namespace}, argv...)
	}
	return argv
}

// trustConsole adds the host keys on the instance's console to a known_hosts file. If the console shows no keys, ssh
// learns a key from the guest.
func (t *sshTarget) trustConsole(cmd *cobra.Command, path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	defer cli.Limit(cmd, 10*time.Second)()
	differs, err := learnKeys(path, t.id, t.hostKeys())
	if differs {
		fmt.Fprintf(os.Stderr, "mica: the console of %s shows a different host key than the one in %s. "+
			"Unless the instance's host keys were regenerated, someone may be intercepting the connection. "+
			"To trust the key on the console, delete the instance's lines from that file.\n", t.id, path)
	}
	return err
}

// learnKeys adds an instance's keys to a known_hosts file, unless the file already has keys for it: the user may have
// replaced the guest's keys and updated the file. It reports whether the file's keys differ from the given keys.
func learnKeys(path, instance string, keys []string) (differs bool, err error) {
	old, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return false, err
	}
	known := false
	for line := range strings.Lines(string(old)) {
		if f := strings.Fields(line); len(f) > 2 && f[0] == instance {
			known = true
			differs = differs || (len(keys) > 0 && !slices.Contains(keys, f[1]+" "+f[2]))
		}
	}
	if known || len(keys) == 0 {
		return differs, nil
	}
	text := string(old)
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	for _, k := range keys {
		text += instance + " " + k + "\n"
	}
	return false, atomicfile.Write(path, []byte(text), 0o600)
}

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

// awaitSSH waits until the guest accepts or refuses a login. It probes with ssh itself, so that the probe takes the
// same route as the login. argv is ssh's command line up to the destination.
func awaitSSH(cmd *cobra.Command, t *sshTarget, argv []string, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(cmd.Context(), limit)
	defer cancel()
	args := slices.Concat(argv[1:],
		[]string{"-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "-o", "ControlMaster=no", t.address, "true"})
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
			cmd.PrintErrf("Waiting for the SSH server of %s at %s...\n", t.id, t.address)
		}
		backoff.Sleep(ctx, time.Second) // the loop checks the context
	}
	if err := cmd.Context().Err(); err != nil {
		return err
	}
	return fmt.Errorf("%s did not accept an SSH connection within %s: %s\nCheck that its security group allows port "+
		"22, and that the guest has booted. If this machine has no route to %s, try --tunnel",
		t.id, limit, cli.Printable(last), t.address)
}
