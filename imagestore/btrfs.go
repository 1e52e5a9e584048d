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

// overwriteInPlace turns copy-on-write off for an empty file on btrfs, as libvirt does for its own pools. Otherwise each
// small write of a guest becomes a new extent, and the disk's file fragments without end.
//
// btrfs can neither checksum nor compress such a file. An owner who wants that marks the directory with chattr +c, which new
// files inherit. A failure only costs speed, so it is not reported.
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
