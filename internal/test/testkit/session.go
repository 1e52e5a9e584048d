package testkit

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// SessionPlugin returns the path of Amazon's session-manager-plugin, or skips the test.
func SessionPlugin(t testing.TB) string {
	t.Helper()
	install, err := RepositoryFile("deploy/dev/install-session-plugin.sh")
	require.NoError(t, err)
	path, err := exec.CommandContext(t.Context(), install, "-n").Output()
	if err != nil {
		Skip(t, "needs session-manager-plugin: deploy/dev/install-session-plugin.sh")
	}
	return strings.TrimSpace(string(path))
}

// Interactive is a running program that a test types into.
type Interactive struct {
	t      testing.TB
	input  io.Writer
	output *os.File
	unread []byte
}

// Interact starts a program. The program and its children are killed when the test ends.
func Interact(t testing.TB, cmd *exec.Cmd) *Interactive {
	t.Helper()
	input, inputErr := cmd.StdinPipe()
	output, w, err := os.Pipe()
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = w, w, &syscall.SysProcAttr{Setsid: true}
	require.NoError(t, errors.Join(inputErr, err, cmd.Start(), w.Close()))
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait()
		_ = output.Close()
	})
	return &Interactive{t: t, input: input, output: output}
}

// Type writes to the program's standard input.
func (p *Interactive) Type(text string) {
	p.t.Helper()
	if _, err := io.WriteString(p.input, text); err != nil {
		p.t.Fatal(err)
	}
}

// Expect reads the program's output up to a match of a pattern, and returns the match and its groups.
func (p *Interactive) Expect(pattern string) []string {
	p.t.Helper()
	want, buffer := regexp.MustCompile(pattern), make([]byte, 64<<10)
	_ = p.output.SetReadDeadline(time.Now().Add(3 * time.Minute))
	for !want.Match(p.unread) {
		n, err := p.output.Read(buffer)
		p.unread = append(p.unread, buffer[:n]...)
		if err != nil {
			p.t.Fatalf("waiting for %s: %v; the output is:\n%s", pattern, err, p.unread)
		}
	}
	match := want.FindStringSubmatch(string(p.unread))
	p.unread = p.unread[want.FindIndex(p.unread)[1]:]
	return match
}
