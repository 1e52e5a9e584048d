package imagestore

import (
	"os"

	"golang.org/x/sys/unix"
)

// The file attributes "compressed" and "no copy-on-write" (c and C in chattr), from linux/fs.h.
const (
	compressedFlag    = 0x00000004
	noCopyOnWriteFlag = 0x00800000
)

// overwriteInPlace turns copy-on-write off for an empty file on btrfs, as libvirt does for the disk files that it
// creates. With copy-on-write, btrfs puts each small write of a guest in a new place, and the file fragments without
// end.
//
// btrfs can neither checksum nor compress a file without copy-on-write. An administrator who wants those features runs
// chattr +c on the directory; new files inherit that attribute, and are left alone here. A failure only costs speed, so
// it is not reported.
func overwriteInPlace(f *os.File) {
	fd := int(f.Fd())

	var fs unix.Statfs_t
	if err := unix.Fstatfs(fd, &fs); err != nil || fs.Type != unix.BTRFS_SUPER_MAGIC {
		return
	}

	flags, err := unix.IoctlGetUint32(fd, unix.FS_IOC_GETFLAGS)
	if err != nil || flags&compressedFlag != 0 {
		return
	}
	_ = unix.IoctlSetPointerInt(fd, unix.FS_IOC_SETFLAGS, int(flags|noCopyOnWriteFlag))
}
