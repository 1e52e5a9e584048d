package child

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/child/systemd"
)

// Names in a daemon's directory. Daemons that earlier releases started are found by them, so they must not change.
const (
	PIDFile = "pid"
	LogFile = "messages"
	Jail    = "jail" // the root directory of a daemon that confines itself
)

// A Daemon is a program that works in its own directory, and outlives the agent. Only that directory leads to the process,
// so another process of the same program is never touched.
type Daemon struct {
	Description string // of its systemd unit
	Dir         string
	// Socket names a control socket in Dir, for a daemon that writes no PIDFile. The daemon is the process that listens on it.
	Socket string
	// Log replaces the name LogFile.
	Log string
	// Service has systemd run the daemon as a service. Otherwise it is a scope, in the calling thread's network namespace.
	Service bool
}

// Path returns the path of a file in the daemon's directory.
func (d Daemon) Path(name string) string { return filepath.Join(d.Dir, name) }

// Read returns the text of a file in the directory, or "" if the file does not exist.
func (d Daemon) Read(name string) string {
	text, _ := os.ReadFile(d.Path(name))
	return strings.TrimSpace(string(text))
}

// Command returns the command that starts the daemon. Under systemd, it makes the daemon a unit that stops after the guests.
func (d Daemon) Command(ctx context.Context, host systemd.Host, args ...string) (_ *exec.Cmd, err error) {
	if host.RunsMica() {
		if args, err = host.Command(ctx, systemd.Unit{Description: d.Description, Scope: !d.Service}, args...); err != nil {
			return nil, fmt.Errorf("cannot start the %s: %w", d.Description, err)
		}
	}
	return exec.Command(args[0], args[1:]...), nil
}

// Start starts a command in the directory, with an empty log. The channel receives the command's result. For a program that
// forks into the background, that is when it has done so.
func (d Daemon) Start(c *exec.Cmd) (<-chan error, error) {
	// The log is a file, because a pipe would end with the agent. It is appended to, so that it can be emptied later.
	log, err := os.OpenFile(d.Path(cmp.Or(d.Log, LogFile)), os.O_WRONLY|os.O_CREATE|os.O_TRUNC|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close()

	c.Dir, c.Stdout, c.Stderr, c.SysProcAttr = cmp.Or(c.Dir, d.Dir), log, log, inOwnSession()
	if c.Env == nil {
		c.Env = environment("PATH=")
	}
	if err := c.Start(); err != nil {
		return nil, err
	}

	result := make(chan error, 1)
	go func() { result <- c.Wait() }()
	return result, nil
}

// Run is like Start, but waits for the result.
func (d Daemon) Run(c *exec.Cmd) error {
	result, err := d.Start(c)
	if err != nil {
		return err
	}
	return <-result
}

// At calls fn with a path to a file in the directory that is short enough for a socket address.
func (d Daemon) At(name string, fn func(path string) error) error {
	dir, err := os.Open(d.Dir)
	if err != nil {
		return err
	}
	defer dir.Close()
	return fn(fmt.Sprintf("/proc/self/fd/%d/%s", dir.Fd(), name))
}

// Dial connects to a socket in the directory.
func (d Daemon) Dial(name string) (c *net.UnixConn, err error) {
	err = d.At(name, func(path string) (err error) {
		c, err = net.DialUnix("unix", nil, &net.UnixAddr{Name: path})
		return err
	})
	return c, err
}

// PID returns the daemon's process ID, or 0 if it does not run.
func (d Daemon) PID() int {
	if d.Socket != "" {
		return d.listener()
	}

	// The ID may have gone to another process, which then has another working directory.
	pid, _ := strconv.Atoi(d.Read(PIDFile))
	its, _ := os.Stat(workingDir(pid))
	for _, dir := range []string{d.Dir, d.Path(Jail)} {
		if ours, _ := os.Stat(dir); os.SameFile(its, ours) {
			return pid
		}
	}
	return 0
}

// listener returns the ID of the process that listens on the control socket, or 0.
func (d Daemon) listener() (pid int) {
	c, err := d.Dial(d.Socket)
	if err != nil {
		return 0
	}
	defer c.Close()

	if raw, err := c.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { pid = peerPID(fd) }) // after an error, the ID stays 0
	}
	return pid
}

// workingDir returns the path of a process's working directory. It stops resolving as soon as the process exits.
func workingDir(pid int) string { return fmt.Sprintf("/proc/%d/cwd", pid) }

// Stop ends the daemon, if it runs. With a grace period it sends SIGTERM first, and SIGKILL only after that time.
func (d Daemon) Stop(grace time.Duration) error {
	pid := d.PID()
	if pid == 0 {
		return nil
	}

	// The handle is a pidfd, so no signal reaches another process that gets the ID later.
	p, err := os.FindProcess(pid)
	if err != nil {
		return err
	}
	defer p.Release()

	if (grace > 0 && signal(p, syscall.SIGTERM, grace)) || signal(p, syscall.SIGKILL, 3*time.Second) {
		return nil
	}
	return fmt.Errorf("cannot stop the %s: process %d still runs after SIGKILL", d.Description, pid)
}

// signal sends a signal, and reports whether the process exits within a time.
func signal(p *os.Process, s os.Signal, limit time.Duration) bool {
	_ = p.Signal(s) // it may have exited already
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if _, err := os.Stat(workingDir(p.Pid)); err != nil {
			return true
		}
	}
	return false
}

// Sweep stops the daemons in the subdirectories of dir that are not to be kept, and removes their files.
func Sweep(dir string, grace time.Duration, keep func(name string) bool) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}

	for _, e := range entries {
		d := (Daemon{Description: "daemon of " + e.Name(), Dir: filepath.Join(dir, e.Name())})
		if !keep(e.Name()) {
			err = errors.Join(err, d.Stop(grace), os.RemoveAll(d.Dir))
		}
	}
	return err
}
