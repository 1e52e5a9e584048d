package hostdev

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// uses says how the host uses block devices, as a predicate, by a device's name or by its number (MAJOR:MINOR).
type uses map[string]string

// add keeps the first use of a device.
func (u uses) add(device, predicate string) {
	if device != "" && u[device] == "" {
		u[device] = predicate
	}
}

// findUses sets the use of each disk that the host uses, wholly or in part.
func (l Linux) findUses(disks []*blockDevice) error {
	used := uses{}
	if err := l.addMounts(used); err != nil {
		return err
	}
	l.addTables(used)
	l.addStorageSystems(used)
	for _, d := range disks {
		for _, part := range d.parts {
			number := read(part.dir, "dev")
			if use := cmp.Or(used[number], used[part.name], holder(part.dir), l.importedPool(number)); use != "" {
				d.use = text("/dev/"+part.name, use)
				break
			}
		}
	}
	return nil
}

// addMounts reads the mount table. Its format is in proc_pid_mountinfo(5).
func (l Linux) addMounts(used uses) error {
	table, err := os.ReadFile(l.path("proc/self/mountinfo"))
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(table)) {
		before, after, _ := strings.Cut(line, " - ")
		mount, filesystem := strings.Fields(before), strings.Fields(after)
		if len(mount) < 5 || len(filesystem) < 2 {
			continue
		}
		use := "is mounted at " + mount[4]
		used.add(mount[2], use)
		// btrfs and bcachefs mounts have the number of no disk. bcachefs lists all of its disks.
		used.add(l.deviceName(filesystem[1]), use)
		for source := range strings.SplitSeq(filesystem[1], ":") {
			used.add(l.deviceName(source), use)
		}
	}
	return nil
}

// addTables adds swap, and the disks that the host will use later. A disk in fstab may not be mounted yet when the agent starts.
func (l Linux) addTables(used uses) {
	for _, table := range []struct {
		file   string
		column int
		use    string
	}{
		{"proc/swaps", 0, "is swap space"},
		{"etc/fstab", 0, "is listed in /etc/fstab"},
		{"etc/crypttab", 1, "is listed in /etc/crypttab"},
	} {
		for line := range strings.Lines(read(l.path(table.file))) {
			if fields := strings.Fields(line); len(fields) > table.column && !strings.HasPrefix(fields[0], "#") {
				used.add(l.deviceName(fields[table.column]), table.use)
			}
		}
	}
}

// cephLinks match the links from an OSD's directory to its disks: from packages, from cephadm and from Rook.
var cephLinks = []string{"var/lib/ceph/osd/*/block*", "var/lib/ceph/*/osd.*/block*", "var/lib/rook/*/*/block*"}

// addStorageSystems adds the disks of btrfs, Ceph and loop devices, which are neither mounted by name nor have holders.
func (l Linux) addStorageSystems(used uses) {
	glob := func(pattern string) []string {
		paths, _ := filepath.Glob(l.path(pattern)) // the patterns are valid
		return paths
	}
	for _, path := range glob("sys/fs/btrfs/*/devices/*") {
		used.add(filepath.Base(path), "is part of a mounted btrfs file system")
	}
	for _, pattern := range cephLinks {
		for _, path := range glob(pattern) {
			if node := resolve(path); node != "" {
				used.add(filepath.Base(node), "belongs to a Ceph OSD")
			}
		}
	}
	for _, path := range glob("sys/block/loop*/loop/backing_file") {
		used.add(l.deviceName(read(path)), "backs a loop device")
	}
}

// deviceName returns the kernel's name of a device that is given as in fstab, or "" if there is no such device.
func (l Linux) deviceName(spec string) string {
	if tag, value, ok := strings.Cut(spec, "="); ok && !strings.Contains(tag, "/") { // UUID, LABEL, PARTUUID, PARTLABEL or ID
		spec = "/dev/disk/by-" + strings.ToLower(tag) + "/" + strings.ReplaceAll(strings.Trim(value, `"`), `\040`, `\x20`)
	}
	if !strings.HasPrefix(spec, "/dev/") {
		return ""
	}
	if node := resolve(l.path(spec)); node != "" {
		return filepath.Base(node)
	}
	return ""
}

// holder names the device that is stacked on a disk or a partition: LVM, dm-crypt, multipath, RAID or bcache.
func holder(dir string) string {
	if holders := names(filepath.Join(dir, "holders"), ""); len(holders) > 0 {
		name := cmp.Or(read(dir, "holders", holders[0], "dm", "name"), holders[0])
		return fmt.Sprintf("is part of %s (LVM, RAID or another stacked device)", name)
	}
	if resolve(dir, "bcache") != "" { // a cache that serves no disk yet has no holder
		return "is part of a bcache device"
	}
	return ""
}

// importedPool names the ZFS pool of a device, if the host has imported it. A pool that a guest created is no reason to refuse.
func (l Linux) importedPool(number string) string {
	known := l.udev("b" + number)
	pool := known["ID_FS_LABEL"]
	if known["ID_FS_TYPE"] != "zfs_member" || pool == "" || resolve(l.path("proc/spl/kstat/zfs", filepath.Base(pool), "state")) == "" {
		return ""
	}
	return "is part of the imported ZFS pool " + pool
}
