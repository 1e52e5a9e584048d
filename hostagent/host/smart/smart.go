// Package smart reads the health of a host's drives with smartctl, from smartmontools 7.0 or later.
package smart

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// The values of Drive.Health.
const (
	OK      = "ok"
	Warning = "warning"
	Failing = "failing"
	Unknown = "unknown"
)

// Drive is a disk with its health.
type Drive struct {
	Device, Model, Serial string
	Health                string
	Detail                string // why Health is not OK
}

// asleep is the exit status that smartctl is told to use for a sleeping drive. Its own statuses never have both bits.
const asleep = 3

// Reader reads drives, and remembers the results for drives that do not answer later. It is for one goroutine.
type Reader struct {
	dir     string // has an entry for each block device
	program string
	limit   time.Duration // for each drive
	last    map[string]Drive
}

// NewReader returns a Reader for this machine.
func NewReader() *Reader {
	return &Reader{dir: "/sys/block", program: "smartctl", limit: time.Minute}
}

// Read returns all drives, sorted by device. It does not wake drives that sleep.
func (r *Reader) Read(ctx context.Context) (drives []Drive) {
	now := map[string]Drive{}
	for _, device := range r.devices() {
		d, sleeps := r.read(ctx, device)

		// A drive that stops answering has not recovered.
		last, known := r.last[device]
		if known && (sleeps || (d.Model == "" && (last.Health == Failing || last.Health == Warning))) {
			d = last
		}

		d.Device = device
		drives, now[device] = append(drives, d), d
	}

	r.last = now
	return drives
}

// devices lists the disks. Unlike smartctl --scan, it includes virtual disks and works without smartctl.
func (r *Reader) devices() (found []string) {
	// Loop, RAID, LVM and network block devices have no link to a device.
	links, _ := filepath.Glob(filepath.Join(r.dir, "*", "device"))
	for _, link := range links {
		dir := filepath.Dir(link)
		has := func(file, value string) bool {
			content, _ := os.ReadFile(filepath.Join(dir, file))
			return strings.TrimSpace(string(content)) == value
		}

		// The paths to an NVMe namespace are hidden, and an empty card reader has no size.
		name := filepath.Base(dir)
		isDisk := slices.ContainsFunc([]string{"sd", "nvme", "vd", "xvd"}, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
		if isDisk && !has("hidden", "1") && !has("size", "0") {
			found = append(found, "/dev/"+name)
		}
	}
	return found
}

func (r *Reader) read(ctx context.Context, device string) (_ Drive, sleeps bool) {
	ctx, cancel := context.WithTimeout(ctx, r.limit)
	defer cancel()

	// A process that waits for a broken drive cannot be killed, so only a goroutine waits for it.
	var out []byte
	ended := make(chan error, 1)
	go func() {
		var err error
		out, err = exec.CommandContext(ctx, r.program, "--json", "--nocheck=standby,3", "--info", "--health", "--attributes", device).Output()
		ended <- err
	}()

	var err error
	select {
	case err = <-ended:
	case <-ctx.Done():
	}

	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return Drive{Health: Unknown, Detail: "smartctl did not answer in time"}, false
	case errors.Is(err, exec.ErrNotFound):
		return Drive{Health: Unknown, Detail: "smartmontools is not installed"}, false
	case errors.As(err, &exit) && exit.ExitCode() == asleep:
		return Drive{Health: Unknown, Detail: "the drive is in standby"}, true
	}
	return parse(out), false // the exit status is also not 0 for a failing drive
}
