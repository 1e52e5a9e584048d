// Package swap finds out how much swap space a host has, and whether it is encrypted.
package swap

import (
	"io/fs"
	"path"
	"strconv"
	"strings"
)

// Swap is all swap space of a host.
type Swap struct {
	// MiB is how much memory it can free.
	MiB int64
	// Unencrypted says that some of it is on a disk without dm-crypt.
	Unencrypted bool
	// Compressed says that zswap or zram keeps swapped pages in memory.
	Compressed bool
}

// Read describes the swap space of the host whose root directory is root.
func Read(root fs.FS) Swap {
	s := Swap{Compressed: read(root, "sys/module/zswap/parameters/enabled") == "Y"}
	for line := range strings.Lines(read(root, "proc/swaps")) {
		// The columns are the path, "file" or "partition", and the size in KiB.
		f := strings.Fields(line)
		if len(f) < 3 {
			continue
		}
		kib, err := strconv.ParseInt(f[2], 10, 64)
		if err != nil {
			continue // the heading
		}

		device := f[0]
		if f[1] == "file" {
			device = deviceOf(root, f[0])
		}
		name := kernelName(root, device)

		// zram is memory itself. Pages typically shrink to a half or a third there.
		if strings.HasPrefix(name, "zram") {
			s.MiB += kib >> 10 / 2
			s.Compressed = true
			continue
		}
		s.MiB += kib >> 10
		s.Unencrypted = s.Unencrypted || !isEncrypted(root, name)
	}
	return s
}

// read returns a file's text, or "" if the kernel lacks that feature.
func read(root fs.FS, file string) string {
	text, _ := fs.ReadFile(root, file)
	return strings.TrimSpace(string(text))
}

// deviceOf returns the device of the file system that contains a file.
func deviceOf(root fs.FS, file string) (device string) {
	longest := 0
	for line := range strings.Lines(read(root, "proc/mounts")) {
		f := strings.Fields(line)
		if len(f) >= 2 && len(f[1]) >= longest && strings.HasPrefix(file, strings.TrimSuffix(f[1], "/")+"/") {
			device, longest = f[0], len(f[1])
		}
	}
	return device
}

// kernelName returns a device's name in /sys, such as dm-1 for /dev/mapper/root.
func kernelName(root fs.FS, device string) string {
	if target, err := fs.ReadLink(root, strings.TrimPrefix(device, "/")); err == nil {
		device = target
	}
	return path.Base(device)
}

// isEncrypted reports whether a device is dm-crypt, or stores its data only on such devices, as LVM and RAID can.
func isEncrypted(root fs.FS, name string) bool {
	dir := "sys/class/block/" + name
	if strings.HasPrefix(read(root, dir+"/dm/uuid"), "CRYPT-") {
		return true
	}

	below, _ := fs.ReadDir(root, dir+"/slaves") // a partition has no such directory
	for _, device := range below {
		if !isEncrypted(root, device.Name()) {
			return false
		}
	}
	return len(below) > 0
}
