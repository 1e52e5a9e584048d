// Package guardian is the host's side of fencing, which keeps an instance from running on two hosts at once. If a host
// loses contact with the control plane, the control plane may restart its guests elsewhere. The guardian kills those
// guests first, when the host's lease expires. The lease is a time-limited permission to run them, which each contact
// with the control plane renews.
//
// The guardian is a separate process from the host agent. They share a directory on an in-memory file system:
//
//   - lease says until when this host may run such guests.
//   - guests/ID marks an instance's guest to be killed when the lease expires.
//   - alive has the time of the guardian's last check.
//   - ended/ID records a guest that the guardian killed.
//
// The guardian needs no disk, network, libvirt or agent, and never starts anything. If the agent hangs, the lease
// expires. If the guardian is not running, the agent does not start marked guests.
package guardian

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// Mark identifies a guest that the guardian must kill when the lease expires.
type Mark struct {
	Instance string `json:"instance"`
	Epoch    int64  `json:"epoch"`  // the number of the instance's run
	Domain   string `json:"domain"` // the guest's name in libvirt, which appears on QEMU's command line
}

// lease is the content of the lease file. It includes the kernel's boot ID, because the lease clock restarts from zero
// when the host reboots.
type lease struct {
	Boot  string        `json:"boot_id"` // the kernel's boot ID
	Until time.Duration `json:"until"`   // the expiry time, counted from the host's boot
}

// Clock is the time source of Now. Only simulations replace it, before they use this package.
var Clock = sinceBoot

// Now returns the time on the lease clock: the time since the host booted, including any time spent suspended. Neither
// an administrator nor NTP can set this clock.
func Now() time.Duration { return Clock() }

// sinceBoot reads the kernel's clock of the time since boot.
func sinceBoot() time.Duration {
	var ts unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_BOOTTIME, &ts); err != nil {
		panic(err) // Linux has had CLOCK_BOOTTIME since 2.6.39
	}
	return time.Duration(ts.Nano())
}

// bootID returns the kernel's random ID of the current boot, which changes when the host reboots.
var bootID = sync.OnceValues(func() (string, error) {
	b, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(b)), err
})

// ErrNoLease means that a marked guest may not start now.
var ErrNoLease = errors.New("this host is not allowed to run guests that can be recovered on another host")

// Folder is the path of the directory that the agent and the guardian share.
type Folder string

// Make creates the folder. It must be on an in-memory file system, so that a hung disk cannot block the guardian.
func (f Folder) Make() error {
	for _, d := range []string{"guests", "ended"} {
		if err := os.MkdirAll(filepath.Join(string(f), d), 0o700); err != nil {
			return err
		}
	}
	return nil
}

// Extend sets the lease's expiry time, on the clock of Now. The caller must count the lease's duration from before it
// requested the renewal, so that the lease expires here no later than the control plane assumes.
func (f Folder) Extend(until time.Duration) error {
	id, err := bootID()
	if err != nil {
		return err
	}
	return f.write("lease", lease{Boot: id, Until: until})
}

// Until returns the lease's expiry time, or 0 (already expired) if there is no valid lease.
func (f Folder) Until() time.Duration {
	var l lease
	id, err := bootID()
	if err != nil || f.read("lease", &l) != nil || l.Boot != id {
		return 0
	}
	return l.Until
}

// Mark registers a guest to be killed when the lease expires. The mark is in effect when Mark returns.
func (f Folder) Mark(m Mark) error { return f.write(filepath.Join("guests", m.Instance), m) }

// Unmark removes an instance's mark, if it has one.
func (f Folder) Unmark(instance string) error {
	err := os.Remove(filepath.Join(string(f), "guests", instance))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// IsMarked reports whether a guest has a mark.
func (f Folder) IsMarked(instance string) bool {
	return f.read(filepath.Join("guests", instance), new(Mark)) == nil
}

// Marks returns all marked guests.
func (f Folder) Marks() ([]Mark, error) {
	files, err := os.ReadDir(filepath.Join(string(f), "guests"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	var out []Mark
	for _, file := range files {
		var m Mark
		if strings.HasPrefix(file.Name(), ".") {
			continue // a temporary file that is still being written
		}
		if err := f.read(filepath.Join("guests", file.Name()), &m); errors.Is(err, fs.ErrNotExist) {
			continue // the mark was just removed
		} else if err != nil {
			return out, fmt.Errorf("record of guarded guest %s: %w", file.Name(), err)
		}
		out = append(out, m)
	}
	return out, nil
}

// Alive reports whether the guardian has checked the lease within the given time.
func (f Folder) Alive(within time.Duration) bool {
	var last time.Duration
	return f.read("alive", &last) == nil && Now()-last < within
}

// aliveWithin is how recent the guardian's last check must be for a marked guest to start.
const aliveWithin = 2 * time.Second

// CheckLease returns nil if a marked guest may start now. That requires a valid lease and a running guardian.
func (f Folder) CheckLease() error {
	if Now() >= f.Until() {
		return fmt.Errorf("%w: its lease expired because the control plane has not acknowledged its heartbeats", ErrNoLease)
	}
	if !f.Alive(aliveWithin) {
		return fmt.Errorf("%w: `mica guardian` is not running", ErrNoLease)
	}
	return nil
}

// write replaces a file atomically with v as JSON. The file is in memory, so it needs no fsync.
func (f Folder) write(name string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}

	path := filepath.Join(string(f), name)
	tmp, err := os.CreateTemp(filepath.Dir(path), ".new-*")
	if err != nil {
		return err
	}

	_, err = tmp.Write(b)
	if err = errors.Join(err, tmp.Close()); err == nil {
		err = os.Rename(tmp.Name(), path)
	}
	if err != nil {
		_ = os.Remove(tmp.Name())
	}
	return err
}

// read decodes a JSON file of the folder into v.
func (f Folder) read(name string, v any) error {
	b, err := os.ReadFile(filepath.Join(string(f), name))
	if err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}
