package guestfiles

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

const (
	// maxLine is below the size of guestfish's line buffer. It would take the rest of a longer line for another command.
	maxLine = 8000
	// maxOutput bounds a command's output, which the guest's file system controls.
	maxOutput = 16 << 20
	// exitGrace is how long guestfish may take to end its appliance and remove its files.
	exitGrace = 5 * time.Second
)

// errEnded means that guestfish has exited, or can no longer be used.
var errEnded = errors.New("libguestfs has ended")

// guestfish is a running guestfish that reads commands from its standard input. It exits when that is closed, so it does
// not outlive the agent.
type guestfish struct {
	in     io.WriteCloser
	out    *bufio.Reader
	errors *os.File // its standard error, read up to the end of the last command
	mark   string   // follows each command's output; no file name can guess it
	stop   context.CancelFunc
	ended  chan struct{}
}

// startGuestfish starts a guestfish that keeps its temporary files in dir, and runs until ctx ends.
func startGuestfish(ctx context.Context, dir string, env ...string) (_ *guestfish, err error) {
	g := &guestfish{mark: rand.Text(), ended: make(chan struct{})}
	stderr, err := os.Create(filepath.Join(dir, "errors"))
	if err != nil {
		return nil, err
	}
	defer stderr.Close()

	cmd := exec.Command("guestfish", "--no-progress-bars")
	cmd.Env = append(append(os.Environ(), "LC_ALL=C", "LIBGUESTFS_BACKEND=direct", "LIBGUESTFS_TMPDIR="+dir), env...)
	cmd.Stderr, cmd.SysProcAttr = stderr, &syscall.SysProcAttr{Setpgid: true}
	if g.in, err = cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if g.errors, err = os.Open(stderr.Name()); err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, errors.Join(err, g.errors.Close())
	}
	g.out = bufio.NewReader(out)

	ctx, g.stop = context.WithCancel(ctx)
	context.AfterFunc(ctx, func() {
		defer close(g.ended)
		_ = g.in.Close()
		kill := time.AfterFunc(exitGrace, func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) })
		_ = cmd.Wait() // the command that was running reports a failure
		kill.Stop()
		_ = g.errors.Close()
	})
	return g, nil
}

// quote escapes all bytes that could mean something to guestfish, such as ! and |, which run programs on the host.
func quote(argument string) string {
	var b strings.Builder
	for _, c := range []byte(argument) {
		if ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('-' <= c && c <= ':') || c == '_' {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, `\x%02x`, c)
		}
	}
	return `"` + b.String() + `"`
}

// run runs a command, and returns its output without the last line break. After errEnded, no command succeeds.
func (g *guestfish) run(command string, arguments ...string) (string, error) {
	line := "-" + command // with the dash, an error does not end guestfish
	for _, a := range arguments {
		if strings.Contains(a, "\x00") {
			return "", errors.New("a path cannot contain a zero byte")
		}
		line += " " + quote(a)
	}
	if len(line) > maxLine {
		return "", errors.New("the path is too long")
	}

	var out []byte
	end := []byte(g.mark + "\n")
	_, err := fmt.Fprintf(g.in, "%s\necho %s\n", line, g.mark)
	for err == nil && !bytes.HasSuffix(out, end) {
		var part []byte
		if part, err = g.out.ReadSlice('\n'); errors.Is(err, bufio.ErrBufferFull) {
			err = nil
		}
		if out = append(out, part...); len(out) > maxOutput {
			err = errors.New("the output is too long")
		}
	}

	said, _ := io.ReadAll(io.LimitReader(g.errors, maxOutput))
	_, reason, failed := strings.Cut(strings.TrimSpace(string(said)), "libguestfs: error: ")
	reason, _, _ = strings.Cut(reason, "\n")
	switch {
	case err != nil:
		g.stop()
		return "", fmt.Errorf("%w: %s", errEnded, strings.TrimSpace(reason+" "+err.Error()))
	case failed:
		return "", errors.New(reason)
	}
	return strings.TrimSuffix(string(bytes.TrimSuffix(out, end)), "\n"), nil
}

// pairs runs a command that prints lines of the form "key: value".
func (g *guestfish) pairs(command string, arguments ...string) (map[string]string, error) {
	out, err := g.run(command, arguments...)
	found := map[string]string{}
	for line := range strings.Lines(out) {
		if key, value, ok := strings.Cut(strings.TrimSuffix(line, "\n"), ": "); ok {
			found[key] = value
		}
	}
	return found, err
}

// copyOut runs a command whose arguments are a path in the guest, a file on the host and options. That file is a named pipe,
// so the data goes to w without being stored.
func (g *guestfish) copyOut(w io.Writer, command, path string, options ...string) error {
	pipe := filepath.Join(filepath.Dir(g.errors.Name()), "pipe")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		return err
	}
	defer os.Remove(pipe)

	from, err := os.OpenFile(pipe, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer from.Close()

	// This writer holds back the end of the data until the command has returned, even if the command never opens the pipe.
	held, err := os.OpenFile(pipe, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	ran := make(chan error, 1)
	go func() {
		defer held.Close()
		_, err := g.run(command, append([]string{path, pipe}, options...)...)
		ran <- err
	}()

	if _, err := io.Copy(w, from); err != nil {
		g.stop()
		<-ran
		return fmt.Errorf("%w: %w", errEnded, err)
	}
	return <-ran
}
