// Package child starts and stops the long-running processes of a server or an agent. There are two kinds:
//
//   - A Daemon carries guests' traffic or data, so it outlives the agent. The next agent finds it through its directory.
//   - A Worker ends with its parent.
//
// No child inherits the parent's environment, which can contain secrets.
package child

import (
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
)

// Self returns a command that runs this program under a name. It runs the same release as the caller, even if the file on
// disk was upgraded. Besides the settings of the Go runtime, of TLS and of proxies, it inherits only the variables with
// one of the prefixes.
func Self(name string, args []string, prefixes ...string) *exec.Cmd {
	prefixes = append(prefixes, "PATH=", "TMPDIR=", "GO", "SSL_CERT_", "HTTP_PROXY=", "HTTPS_PROXY=", "NO_PROXY=", "MICA_FAILPOINT=")
	return &exec.Cmd{Path: "/proc/self/exe", Args: append([]string{name}, args...), Env: environment(prefixes...)}
}

// environment returns the caller's variables that have one of the prefixes, in upper or lower case.
func environment(prefixes ...string) []string {
	out := []string{} // nil would inherit everything
	for _, v := range os.Environ() {
		if slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(strings.ToUpper(v), p) }) {
			out = append(out, v)
		}
	}
	return out
}

// A Worker is a child that the kernel kills when this process ends.
type Worker struct {
	*os.Process
	Exited chan struct{} // closed when the process has exited
	Err    error         // the result of the function wait; valid once Exited is closed
}

// StartWorker starts a command in its own process group. It then calls wait in a goroutine, which reads what it needs of the
// command's pipes and calls the command's Wait.
func StartWorker(c *exec.Cmd, wait func() error) (*Worker, error) {
	c.SysProcAttr = endingWithParent()
	if c.Env == nil {
		c.Env = environment("PATH=")
	}

	w, started := &Worker{Exited: make(chan struct{})}, make(chan error)
	go func() {
		// The kernel sends Pdeathsig when the starting thread ends, so that thread must outlive the child.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()

		err := c.Start()
		w.Process = c.Process
		started <- err
		if err == nil {
			w.Err = wait()
			close(w.Exited)
		}
	}()
	return w, <-started
}

// Running reports whether the worker has not exited. A nil Worker is not running.
func (w *Worker) Running() bool {
	if w == nil {
		return false
	}
	select {
	case <-w.Exited:
		return false
	default:
		return true
	}
}
