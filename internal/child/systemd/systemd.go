// Package systemd starts the processes that guests depend on, such as the block server and HAProxy, as transient units.
//
// systemd kills a service's processes when the service stops, so a process that must outlive the agent needs its own unit.
// When the host shuts down, systemd stops units at the same time unless they are ordered. Every unit started here is
// therefore ordered to stop after the guests and after Mica.
package systemd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// ErrShuttingDown means that a unit was not started because the host is shutting down.
var ErrShuttingDown = errors.New("the host is shutting down")

// descriptionPrefix begins the description of every transient unit that any release of Mica starts.
const descriptionPrefix = "Mica: "

// Host is the machine that this process runs on. The zero value is the real machine.
type Host struct {
	Root string // prefix of the paths that are read and written, for tests
}

// Unit describes a transient unit.
type Unit struct {
	Description string
	// Scope runs the program as a child of the caller, in the caller's namespaces, directory and environment.
	// Otherwise systemd runs it as a service.
	Scope bool
}

// RunsMica reports whether this process belongs to a systemd service.
func (h Host) RunsMica() bool {
	_, err := os.Stat(h.Root + "/run/systemd/system")
	return err == nil && os.Getenv("INVOCATION_ID") != ""
}

// Command returns the command line that runs args as a transient unit. It returns ErrShuttingDown during a shutdown.
func (h Host) Command(ctx context.Context, u Unit, args ...string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	// The exit status is not zero in any state but "running". Only the printed state matters.
	if state, _ := systemctl(ctx, "is-system-running"); state == "stopping" {
		return nil, ErrShuttingDown
	}
	command := []string{"systemd-run", "--quiet", "--collect", "--description=" + descriptionPrefix + u.Description}
	if u.Scope {
		command = append(command, "--scope")
	} else { // a service stops its own children, in the order that they need
		command = append(command, "--property=KillMode=mixed")
	}
	for _, property := range h.ordering() {
		command = append(command, "--property="+property)
	}
	return slices.Concat(command, []string{"--"}, args), nil
}

// ordering returns the unit settings that order a unit. Units stop in the reverse of their start order, so Before means
// "stops after".
//
// libvirt-guests shuts the guests down. If it is disabled or gives up, systemd stops each guest's scope, and libvirt orders
// those scopes after its daemon. Mica's own service is listed so that the agent does not see the unit end and restart it.
// The block server needs the network and remote file systems to read its repository.
func (h Host) ordering() []string {
	before := "Before=libvirt-guests.service libvirtd.service virtqemud.service"
	if own := h.ownService(); own != "" {
		before += " " + own
	}
	return []string{before, "After=network.target nss-lookup.target remote-fs.target"}
}

// ownService returns the name of the system service that this process belongs to, or "".
func (h Host) ownService() string {
	cgroups, _ := os.ReadFile(h.Root + "/proc/self/cgroup")
	for line := range strings.Lines(string(cgroups)) {
		if line = strings.TrimSpace(line); strings.Contains(line, ":/system.slice/") && strings.HasSuffix(line, ".service") {
			return path.Base(line)
		}
	}
	return ""
}

// OrderRunning adds the ordering to running units that an older release started without it, and returns their names.
// The units are not restarted. systemd cannot set dependencies on a running unit, so each unit gets a drop-in file in /run.
func (h Host) OrderRunning(ctx context.Context) ([]string, error) {
	if !h.RunsMica() {
		return nil, nil
	}
	out, err := systemctl(ctx, "show", "--property=Id,Description,Before", "run-*.service", "run-*.scope")
	if err != nil {
		return nil, err
	}
	units := unordered(out)
	if len(units) == 0 {
		return nil, nil
	}
	dropIn := []byte("[Unit]\n" + strings.Join(h.ordering(), "\n") + "\n")
	for _, unit := range units {
		dir := filepath.Join(h.Root+"/run/systemd/system", unit+".d")
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return nil, err
		}
		if err := atomicfile.Write(filepath.Join(dir, "mica-order.conf"), dropIn, 0o644); err != nil {
			return nil, err
		}
	}
	_, err = systemctl(ctx, "daemon-reload")
	return units, err
}

// unordered returns Mica's units that lack the ordering, from the output of systemctl show.
func unordered(show string) (units []string) {
	for block := range strings.SplitSeq(show, "\n\n") {
		unit := map[string]string{}
		for line := range strings.SplitSeq(block, "\n") {
			key, value, _ := strings.Cut(line, "=")
			unit[key] = value
		}
		ordered := slices.Contains(strings.Fields(unit["Before"]), "libvirt-guests.service")
		if strings.HasPrefix(unit["Description"], descriptionPrefix) && !ordered {
			units = append(units, unit["Id"])
		}
	}
	return units
}

// systemctl returns the standard output of systemctl, even if it fails.
func systemctl(ctx context.Context, args ...string) (string, error) {
	var stderr strings.Builder
	c := exec.CommandContext(ctx, "systemctl", args...)
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		err = fmt.Errorf("systemctl %s: %w: %s", args[0], err, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimSpace(string(out)), err
}
