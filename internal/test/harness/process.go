package harness

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

// Process is one run of a server, an agent or `mica up`.
type Process struct {
	cmd    *exec.Cmd
	log    string
	exited chan struct{}
}

// Start starts cmd, and appends what it prints to the file log. It is killed when the caller's process ends.
// It refuses settings with which Mica could touch the machine's own cloud.
func Start(cmd *exec.Cmd, log string) (*Process, error) {
	if err := checkIsolation(cmd); err != nil {
		return nil, err
	}

	f, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	cmd.Stdout, cmd.Stderr = f, f
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &Process{cmd: cmd, log: log, exited: make(chan struct{})}
	go func() {
		_ = cmd.Wait() // Ready reports how it ended
		close(p.exited)
	}()
	return p, nil
}

// Pid returns the process's id.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Exited reports whether the process has ended.
func (p *Process) Exited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// ExitCode returns the status of a process that has ended, and -1 if a signal ended it.
func (p *Process) ExitCode() int { return p.cmd.ProcessState.ExitCode() }

// Ready waits until the server takes calls at an address of plain HTTP. It fails at once if the process ends.
func (p *Process) Ready(address string, limit time.Duration) error {
	client := &http.Client{Timeout: limit}
	return p.await(limit, func() bool {
		resp, err := client.Get("http://" + address + "/readyz")
		if err != nil {
			return false
		}
		resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	})
}

// HostsReady waits until the hosts of `mica up` have registered, which is later than Ready. The log must be that of one run.
func (p *Process) HostsReady(limit time.Duration) error {
	return p.await(limit, func() bool { return strings.Contains(Tail(p.log, 1<<20), "mica is up") })
}

func (p *Process) await(limit time.Duration, ready func() bool) error {
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); {
		if ready() {
			return nil
		}
		select {
		case <-p.exited:
			return fmt.Errorf("mica ended: %v\n%s", p.cmd.ProcessState, Tail(p.log, 6000))
		case <-time.After(20 * time.Millisecond):
		}
	}
	return fmt.Errorf("mica is not ready after %v\n%s", limit, Tail(p.log, 6000))
}

// Signal sends a signal, unless the process has ended.
func (p *Process) Signal(sig syscall.Signal) { _ = p.cmd.Process.Signal(sig) }

// Wait waits until the process has ended. After the limit it kills the process, and returns an error.
func (p *Process) Wait(limit time.Duration) error {
	select {
	case <-p.exited:
		return nil
	case <-time.After(limit):
		p.Signal(syscall.SIGKILL)
		<-p.exited
		return fmt.Errorf("mica did not end within %v", limit)
	}
}

// End sends a signal and waits as Wait does.
func (p *Process) End(sig syscall.Signal, limit time.Duration) error {
	p.Signal(sig)
	return p.Wait(limit)
}

// Tail returns the last n bytes of a log, and nothing if there is none.
func Tail(log string, n int) string {
	b, _ := os.ReadFile(log)
	return string(b[max(0, len(b)-n):])
}
