package hostdev

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// WholeDisk describes a disk for a use other than passing it to a guest.
type WholeDisk struct {
	Path    string   // a name in /dev/disk/by-id, or else the first node
	Nodes   []string // the disk, and then its partitions
	Model   string   // with the serial number
	SizeMiB int64
}

// UnusedDisk describes a disk or a loop device. It fails if the host, a guest or any other program uses it.
func (l Linux) UnusedDisk(path string) (out WholeDisk, err error) {
	name := l.deviceName(path)
	dir := resolve(l.path("sys/block", name))
	switch {
	case name == "":
		return out, fmt.Errorf("%s is not a device on this host; `lsblk` lists the disks", path)
	case dir == "" || (resolve(dir, "device") == "" && resolve(dir, "loop") == ""):
		return out, fmt.Errorf("%s is not a whole disk", path)
	case read(dir, "ro") == "1":
		return out, fmt.Errorf("%s is read-only", path)
	case remoteDisk.MatchString(dir):
		return out, fmt.Errorf("%s is network storage, which another machine may use", path)
	}

	d := &blockDevice{name: name, dirs: []string{dir}, parts: []entry{{name, dir}}}
	for _, part := range names(dir, name) {
		d.parts = append(d.parts, entry{part, filepath.Join(dir, part)})
	}
	if err := l.findUses([]*blockDevice{d}); err != nil {
		return out, err
	} else if d.use != "" {
		return out, fmt.Errorf("the disk is in use: %s", d.use)
	}

	r := l.diskUnit(d, l.stableNames()[name]).Report
	out = WholeDisk{Path: r.Id, Model: text(r.Product, r.Serial, read(dir, "loop", "backing_file")), SizeMiB: r.SizeMib}
	for _, part := range d.parts {
		out.Nodes = append(out.Nodes, "/dev/"+part.name)
	}

	// QEMU does not open a disk exclusively. udev opens each disk briefly after a change.
	open, _ := filepath.Glob(l.path("proc/[0-9]*/fd/*"))
	for _, fd := range open {
		if node, _ := os.Readlink(fd); slices.Contains(out.Nodes, node) {
			if program := read(filepath.Dir(filepath.Dir(fd)), "comm"); !strings.Contains(program, "udev") {
				return out, fmt.Errorf("the disk is in use: the program %s has %s open", text(program), node)
			}
		}
	}
	if err := openExclusive(l.path(d.node())); err != nil {
		return out, fmt.Errorf("the disk is in use or broken: %s: %w", d.node(), err)
	}
	return out, nil
}
