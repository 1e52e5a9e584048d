package labtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// dead reports whether a process has exited, even if its tracer has not reaped it yet.
func dead(pid int) bool {
	b, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/status")
	return err != nil || strings.Contains(string(b), "State:\tZ")
}

// inject makes a process's system calls fail, as specified for strace's -e inject=. The returned function stops the
// injection and returns strace's output.
func (c *cluster) inject(t *testing.T, pid int, how string) (said func() string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "trace")
	calls, _, _ := strings.Cut(how, ":")
	cmd := exec.Command("strace", "-f", "-q", "-o", file, "-e", "trace="+calls, "-e", "inject="+how, "-p", strconv.Itoa(pid))
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	var out strings.Builder
	cmd.Stderr = &out
	require.NoError(t, cmd.Start())
	ended := make(chan struct{})
	go func() { defer close(ended); _ = cmd.Wait() }()
	stop := func() { _ = cmd.Process.Kill(); <-ended }
	t.Cleanup(stop)
	testkit.Wait(t, deadline, "strace to be attached", func() bool {
		select {
		case <-ended:
			return true // the process may already have exited, as expected
		default:
		}
		b, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/status")
		return err != nil || !strings.Contains(string(b), "TracerPid:\t0\n")
	})
	return func() string {
		stop()
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatalf("strace: %v: %s", err, out.String())
		}
		return string(b)
	}
}
