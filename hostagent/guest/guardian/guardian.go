package guardian

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/backoff"
)

// Tick is how often the guardian checks the host's lease: its time-limited permission from the control plane to run
// guests. A guest that appears after the lease has expired, because its start was already in progress, is killed within
// this time.
const Tick = 100 * time.Millisecond

// Guardian kills guests when the host's lease expires, because the control plane may then restart them on another host.
// It kills only the guests that the host agent has marked for that.
type Guardian struct {
	Folder Folder // the directory with the lease and the marks, shared with the agent
	Log    *slog.Logger
	// Processes finds and kills the guests' processes. The default is QEMUs.
	Processes Processes
	// Tick, if it is not zero, replaces the package's constant Tick. Simulations set it.
	Tick time.Duration
}

// Processes finds and kills guest processes directly, without libvirt or the agent.
type Processes interface {
	// Guests returns the process IDs of each domain, which is libvirt's term for a guest.
	Guests() (map[string][]int, error)
	// Kill kills a process if it still belongs to the domain, and otherwise returns unix.ESRCH. The returned function
	// waits until the process has exited.
	Kill(pid int, domain string) (gone func() error, err error)
}

// Ended is the guardian's record of a guest that it killed. The times count from the host's boot.
type Ended struct {
	Mark                 // identifies the guest
	Pid    int           `json:"pid"`
	Killed time.Duration `json:"killed"` // when the signal was sent
	Gone   time.Duration `json:"gone"`   // when the process was seen to have ended
}

// Run enforces the lease until ctx ends. If the guardian's process exits, it must be restarted at once, because nothing
// else kills the guests.
func (g *Guardian) Run(ctx context.Context) error {
	if err := g.Folder.Make(); err != nil {
		return err
	}

	expired := false
	for {
		if err := g.Folder.write("alive", Now()); err != nil {
			g.Log.Error("cannot write the guardian's heartbeat", "err", err)
		}

		over := Now() >= g.Folder.Until()
		if over {
			g.killAll()
		}
		if over != expired {
			g.Log.Info("lease state changed", "run_out", over)
			expired = over
		}

		// Wake up exactly when the lease expires, if that is before the next tick.
		wait := cmp.Or(g.Tick, Tick)
		if left := g.Folder.Until() - Now(); left > 0 {
			wait = min(wait, left)
		}
		if !backoff.Sleep(ctx, wait) {
			return nil
		}
	}
}

// killAll kills all marked guests. It signals all of them before it waits for any, so that a stuck process does not
// delay the others.
func (g *Guardian) killAll() {
	marks, err := g.Folder.Marks()
	if err != nil {
		g.Log.Error("cannot read the record of a guarded guest", "err", err)
	}
	if len(marks) == 0 {
		return
	}

	processes := g.Processes
	if processes == nil {
		processes = QEMUs{}
	}
	running, err := processes.Guests()
	if err != nil {
		g.Log.Error("cannot list processes", "err", err)
		return
	}

	type victim struct {
		Ended
		gone func() error
	}
	var victims []victim
	for _, m := range marks {
		for _, pid := range running[m.Domain] {
			gone, err := processes.Kill(pid, m.Domain)
			if errors.Is(err, unix.ESRCH) {
				continue
			}
			if err != nil {
				g.Log.Error("cannot kill a guest", "instance_id", m.Instance, "boot", m.Epoch, "pid", pid, "err", err)
				continue
			}
			victims = append(victims, victim{Ended{Mark: m, Pid: pid, Killed: Now()}, gone})
		}
	}

	for _, v := range victims {
		if err := v.gone(); err != nil {
			g.Log.Error("a killed guest has not exited", "instance_id", v.Instance, "boot", v.Epoch, "pid", v.Pid, "err", err)
			continue
		}
		v.Gone = Now()
		g.Log.Warn("the lease expired: killed a guest because it may be restarted on another host",
			"instance_id", v.Instance, "boot", v.Epoch, "pid", v.Pid)
		if err := g.Folder.write(filepath.Join("ended", v.Instance), v.Ended); err != nil {
			g.Log.Error("cannot record that a guest was killed", "instance_id", v.Instance, "err", err)
		}
	}
}

// QEMUs implements Processes for this machine's QEMU processes, each of which runs one guest.
type QEMUs struct{}

// Guests finds the QEMU processes in /proc, and returns them by domain name. It does not ask libvirt, because libvirt
// may have failed too.
func (QEMUs) Guests() (map[string][]int, error) {
	dirs, err := os.ReadDir("/proc")
	if err != nil {
		return nil, err
	}

	out := map[string][]int{}
	for _, d := range dirs {
		pid, err := strconv.Atoi(d.Name())
		if err != nil {
			continue
		}
		if name := domainOf(pid); name != "" {
			out[name] = append(out[name], pid)
		}
	}
	return out, nil
}

// domainOf returns the domain name of a QEMU process that libvirt started, from its argument "-name guest=DOMAIN,...".
// It returns "" for other processes.
func domainOf(pid int) string {
	line, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	if err != nil {
		return ""
	}

	args := bytes.Split(line, []byte{0})
	for i := 1; i+1 < len(args); i++ {
		if string(args[i]) != "-name" {
			continue
		}
		if rest, ok := bytes.CutPrefix(args[i+1], []byte("guest=")); ok {
			name, _, _ := bytes.Cut(rest, []byte(","))
			return string(name)
		}
	}
	return ""
}

// Kill implements Processes.
func (QEMUs) Kill(pid int, domain string) (func() error, error) {
	// A pidfd refers to one specific process, so the signal cannot hit a later process that reuses the ID.
	fd, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return nil, fmt.Errorf("open a pidfd: %w", err)
	}
	if domainOf(pid) != domain { // the process ID was reused
		_ = unix.Close(fd)
		return nil, unix.ESRCH
	}

	if err := unix.PidfdSendSignal(fd, unix.SIGKILL, nil, 0); err != nil {
		_ = unix.Close(fd)
		return nil, fmt.Errorf("send SIGKILL: %w", err)
	}
	return func() error {
		defer unix.Close(fd)
		return waitForExit(fd)
	}, nil
}

// waitForExit waits up to two seconds for a killed process to exit, which makes its pidfd readable. A process that is
// blocked on a hung disk cannot be killed, so the guardian tries again at the next tick.
func waitForExit(fd int) error {
	fds := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}
	for deadline := time.Now().Add(2 * time.Second); ; {
		n, err := unix.Poll(fds, int(time.Until(deadline).Milliseconds()))
		switch {
		case errors.Is(err, unix.EINTR):
			continue
		case err != nil:
			return fmt.Errorf("poll the pidfd: %w", err)
		case n == 0:
			return errors.New("the process was killed but still exists: it is stuck in the kernel")
		}
		return nil
	}
}

// EndedGuest returns the guardian's record of killing an instance's guest, or an error if there is no such record.
func (f Folder) EndedGuest(instance string) (Ended, error) {
	var e Ended
	err := f.read(filepath.Join("ended", instance), &e)
	return e, err
}
