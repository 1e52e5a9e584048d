package hostdev

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// Linux is the hardware of the machine that this process runs on.
type Linux struct {
	// Root is the directory that has sys, proc, dev, run, etc and var. Empty means /.
	Root string

	// Tests replace these.
	addresses     func(link string) ([]net.Addr, error)
	openExclusive func(path string) error
}

// unit is a Device while a scan relates it to the others.
type unit struct {
	Device
	// dirs are its directories in /sys/devices. Everything below them is connected through it.
	dirs []string
	// through are further directories that it depends on, such as a virtual function's physical function.
	through []string
}

// refuse keeps the first reason that no guest may have the unit.
func (u *unit) refuse(format string, args ...any) {
	u.Report.Refusal = cmp.Or(u.Report.Refusal, fmt.Sprintf(format, args...))
}

// contains reports whether any of the directories is the unit's, or is below it.
func (u *unit) contains(dirs ...string) bool {
	for _, own := range u.dirs {
		if slices.ContainsFunc(dirs, func(dir string) bool { return dir == own || strings.HasPrefix(dir, own+"/") }) {
			return true
		}
	}
	return false
}

// List implements Source. It fails if it cannot tell what the host uses.
func (l Linux) List() ([]Device, error) {
	disks, err := l.blockDevices()
	if err != nil {
		return nil, fmt.Errorf("list the host's disks: %w", err)
	}
	links, err := l.links()
	if err != nil {
		return nil, fmt.Errorf("list the host's network interfaces: %w", err)
	}
	units := l.diskUnits(disks)
	for _, find := range []func() ([]*unit, error){l.pciUnits, l.mdevUnits, l.usbUnits} {
		found, err := find()
		if err != nil {
			return nil, fmt.Errorf("list the host's devices: %w", err)
		}
		units = append(units, found...)
	}
	for _, u := range units {
		u.relate(units)
		u.protect(disks, links)
	}
	var out []Device
	for _, u := range units {
		u.Guest.ID, u.Guest.NUMANode = u.Report.Id, int(u.Report.NumaNode)
		out = append(out, u.Device)
	}
	slices.SortFunc(out, byKindAndID)
	return out, nil
}

// relate records the units that u is connected through, and takes their NUMA node.
func (u *unit) relate(all []*unit) {
	dirs := slices.Concat(u.dirs, u.through)
	for _, parent := range all {
		if parent == u || !parent.contains(dirs...) {
			continue
		}
		u.Report.Parents = append(u.Report.Parents, parent.Report.Id)
		if parent.Report.Kind != PCI {
			continue
		}
		if u.Report.NumaNode < 0 {
			u.Report.NumaNode = parent.Report.NumaNode
		}
		if u.Report.Kind == MDev {
			parent.refuse("it is divided into mediated devices; offer those, or remove them")
		}
	}
	slices.Sort(u.Report.Parents)
}

// protect refuses a unit if the host uses a disk or a network interface that is connected through it.
func (u *unit) protect(disks []*blockDevice, links []link) {
	for _, d := range disks {
		if !u.contains(d.dirs...) {
			continue
		}
		u.disks = append(u.disks, d.node())
		if d.use != "" {
			u.refuse("the host uses it: %s", d.use)
		}
	}
	for _, k := range links {
		if !u.contains(k.dir) {
			continue
		}
		u.Report.Network = true
		if k.use != "" {
			u.refuse("the host uses it: the network interface %s %s", k.name, k.use)
		}
	}
}

// Probe implements Source. The kernel refuses an exclusive open of a disk while anything has claimed the disk or one of its
// partitions: a mount in any namespace, swap, LVM, RAID, ZFS or a Ceph OSD. The open would make a simultaneous mount fail.
func (l Linux) Probe(d Device) error {
	open := l.openExclusive
	if open == nil {
		open = openExclusive
	}
	for _, node := range d.disks {
		switch err := open(l.path(node)); {
		case errors.Is(err, syscall.EBUSY):
			return fmt.Errorf("%w: a file system or a program has %s open exclusively", ErrRefused, node)
		case err != nil && !errors.Is(err, syscall.ENOMEDIUM):
			return fmt.Errorf("%w: cannot check whether the host uses %s: %w", ErrRefused, node, err)
		}
	}
	return nil
}

func openExclusive(path string) error {
	f, err := os.OpenFile(path, os.O_RDONLY|os.O_EXCL|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	return f.Close()
}

func (l Linux) path(elem ...string) string {
	return filepath.Join(l.Root+"/", filepath.Join(elem...))
}

// entry is a link in a directory of sysfs or /dev.
type entry struct {
	name string
	dir  string // what it points to
}

// entries resolves the links in a directory. A kernel without the bus has no such directory.
func (l Linux) entries(dir string) ([]entry, error) {
	all, err := os.ReadDir(l.path(dir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var out []entry
	for _, e := range all {
		if target := resolve(l.path(dir, e.Name())); target != "" { // else it was unplugged just now
			out = append(out, entry{e.Name(), target})
		}
	}
	return out, nil
}

// udev returns the properties that udev has recorded for a device, such as "b8:0" or "+pci:0000:01:00.0".
func (l Linux) udev(device string) map[string]string {
	properties := map[string]string{}
	for line := range strings.Lines(read(l.path("run/udev/data", device))) {
		if property, ok := strings.CutPrefix(strings.TrimSpace(line), "E:"); ok {
			name, value, _ := strings.Cut(property, "=")
			properties[name] = value
		}
	}
	return properties
}

// read returns an attribute. Most attributes exist only on some devices, so a missing attribute is empty.
func read(elem ...string) string {
	b, _ := os.ReadFile(filepath.Join(elem...))
	return strings.TrimSpace(string(b))
}

// readInt returns a decimal or 0x-prefixed attribute, or otherwise the fallback.
func readInt(fallback int64, elem ...string) int64 {
	n, err := strconv.ParseInt(read(elem...), 0, 64)
	if err != nil {
		return fallback
	}
	return n
}

// resolve follows links. It returns "" if the path does not exist.
func resolve(elem ...string) string {
	path, _ := filepath.EvalSymlinks(filepath.Join(elem...))
	return path
}

// linkName returns the last element of a link's target, or "" if the link does not exist.
func linkName(elem ...string) string {
	target, err := os.Readlink(filepath.Join(elem...))
	if err != nil {
		return ""
	}
	return filepath.Base(target)
}

// names lists the entries of a directory that start with a prefix.
func names(dir, prefix string) []string {
	all, _ := os.ReadDir(dir)
	var out []string
	for _, e := range all {
		if strings.HasPrefix(e.Name(), prefix) {
			out = append(out, e.Name())
		}
	}
	return out
}

const maxText = 128

// text joins strings that a device supplies into one bounded line of printable ASCII. A guest may have rewritten them.
func text(parts ...string) string {
	s := strings.Map(func(r rune) rune {
		if r < ' ' || r > '~' {
			return ' '
		}
		return r
	}, strings.Join(parts, " "))
	s = strings.Join(strings.Fields(s), " ")
	return s[:min(len(s), maxText)]
}

// word makes a serial number safe for IDs and command lines.
func word(s string) string {
	s = strings.Map(func(r rune) rune {
		if ('a' <= r && r <= 'z') || ('A' <= r && r <= 'Z') || ('0' <= r && r <= '9') || strings.ContainsRune("-_.", r) {
			return r
		}
		return '_'
	}, strings.TrimSpace(s))
	return s[:min(len(s), maxText)]
}
