package machine

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/guest/machine"
)

// sourceHost runs programs on the machine that has the source's disks.
type sourceHost struct {
	target  string   // SSH's destination; empty for this machine
	options []string // of ssh
	dir     string   // a private directory on this machine, for sockets
}

// shell returns the command for a script with arguments. forward is SSH's -L, or empty.
func (h *sourceHost) shell(ctx context.Context, forward, script string, args ...string) *exec.Cmd {
	words := append([]string{"sh", "-c", "export LC_ALL=C.UTF-8 LANGUAGE= PATH=\"$PATH:/usr/sbin\"; " + script, "sh"}, args...)
	if h.target != "" {
		quoted := cli.Map(words, func(word string) string { return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'" })

		// All commands share one connection, so SSH asks for a password only once.
		words = append([]string{"ssh", "-T", "-oControlMaster=auto", "-oControlPersist=30", "-oServerAliveInterval=15",
			"-S", h.controlSocket()}, h.options...)
		if forward != "" {
			words = append(words, "-oExitOnForwardFailure=yes", "-L", forward)
		}
		words = append(words, "--", h.target, strings.Join(quoted, " "))
	}
	c := exec.CommandContext(ctx, words[0], words[1:]...)
	c.WaitDelay = 5 * time.Second
	return c
}

// controlSocket exists while the shared SSH connection does.
func (h *sourceHost) controlSocket() string { return filepath.Join(h.dir, "ssh") }

// allowLogin leaves the terminal to ssh if the next command opens the connection, because ssh may then ask for a password.
func (h *sourceHost) allowLogin() (end func()) {
	if h.target == "" {
		return func() {}
	}
	if _, err := os.Stat(h.controlSocket()); err == nil {
		return func() {}
	}
	return cli.LendTerminal("Connecting to " + h.target)
}

// run returns a program's output.
func (h *sourceHost) run(ctx context.Context, words ...string) (string, error) {
	return h.script(ctx, words[0], `command -v "$1" >/dev/null || { echo "it is not installed" >&2; exit 127; }; exec "$@"`, words...)
}

// script returns the output of a script. An error calls it by its name.
func (h *sourceHost) script(ctx context.Context, name, script string, args ...string) (string, error) {
	defer h.allowLogin()()

	var stderr bytes.Buffer
	c := h.shell(ctx, "", script, args...)
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		return "", cmp.Or(context.Cause(ctx), h.failure(name, stderr.String(), err))
	}
	return strings.TrimRight(string(out), "\n"), nil
}

func (h *sourceHost) failure(program, stderr string, err error) error {
	reason := cmp.Or(strings.Join(strings.Fields(stderr), " "), err.Error())
	return fmt.Errorf("%s failed on %s: %s", program, cmp.Or(h.target, "this machine"), cli.Printable(reason))
}

// untilReleased ends a script for hold. Its input also closes if mica is killed or loses its connection, so the script's EXIT
// trap always cleans up.
const untilReleased = `; trap exit HUP INT TERM PIPE; echo mica-ready; read -r _`

// hold starts a script, and keeps it until release is called.
func (h *sourceHost) hold(ctx context.Context, forward, script string, args ...string) (release func(), _ error) {
	defer h.allowLogin()()

	var stderr bytes.Buffer
	ctx, cancel := context.WithCancel(ctx)
	c := h.shell(ctx, forward, script+untilReleased, args...)
	in, inErr := c.StdinPipe()
	out, outErr := c.StdoutPipe()
	c.Stderr, c.Cancel = &stderr, func() error { return in.Close() }
	if err := cmp.Or(inErr, outErr, c.Start()); err != nil {
		cancel()
		return nil, err
	}

	release = func() { cancel(); _ = c.Wait() }
	defer context.AfterFunc(ctx, func() { _ = out.Close() })()
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if lines.Text() == "mica-ready" {
			return release, nil
		}
	}
	release()
	return nil, h.failure("a command", stderr.String(), io.ErrUnexpectedEOF)
}

// serve has qemu-nbd serve a disk read-only, and returns a socket on this machine. Only the user can reach either end.
func (h *sourceHost) serve(ctx context.Context, d machine.Disk) (socket string, release func(), err error) {
	const script = `mkdir -m 700 "$1" || exit; trap 'kill $! 2>/dev/null; wait; rm -rf "$1"' EXIT; ` +
		`MALLOC_MMAP_THRESHOLD_=4194304 MALLOC_TRIM_THRESHOLD_=67108864 ` + // or it maps new memory for each read
		`qemu-nbd --read-only --persistent --shared=16 --socket="$1/nbd" --pid-file="$1/pid" --format="$2" -- "$3" >&2 & ` +
		`until [ -s "$1/pid" ]; do kill -0 $! 2>/dev/null || exit; sleep 0.004; done`
	name := rand.Text()[:12]
	dir := "/tmp/mica-import-" + name
	socket = cli.Either(h.target == "", dir+"/nbd", filepath.Join(h.dir, name))
	release, err = h.hold(ctx, socket+":"+dir+"/nbd", script, dir, d.Format, imageName(d))
	return socket, release, err
}

// close ends the shared connection.
func (h *sourceHost) close() {
	if h.target != "" {
		_ = exec.Command("ssh", "-S", h.controlSocket(), "-O", "exit", "--", h.target).Run() // it also ends by itself
	}
}

// scratchDir creates a directory that is removed even if mica is killed.
func scratchDir(ctx context.Context, parent string) (dir string, remove func(), err error) {
	if dir, err = os.MkdirTemp(parent, "mica-import-"); err != nil {
		return "", nil, err
	}
	remove, err = new(sourceHost).hold(context.WithoutCancel(ctx), "", `trap 'rm -rf "$1"' EXIT`, dir)
	return dir, remove, err
}
