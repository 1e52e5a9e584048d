package fileserver

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/child"
)

const (
	blockSize  = 4096
	mountPoint = child.Jail + "/volume"

	// features are fixed, so that a host with older e2fsprogs can check a file system from a newer host.
	features = "none,has_journal,ext_attr,dir_index,filetype,extent,64bit,flex_bg,meta_bg,sparse_super,large_file,huge_file," +
		"dir_nlink,extra_isize,metadata_csum"

	// reservedID is Ganesha's own group. Only it gets the reserved blocks, so that it can record clients in a full file system.
	reservedID = 1<<32 - 3
)

// mountExt4 checks and mounts the file system of a device, and extends it to the device's size.
func mountExt4(ctx context.Context, device *os.File, format bool) error {
	if err := prepareExt4(ctx, device, format); err != nil {
		return err
	}

	// NFS promises that a change to a directory is durable when it is acknowledged, but Ganesha syncs only data.
	options := fmt.Sprintf("errors=remount-ro,discard,noinit_itable,commit=1,resuid=%d,resgid=%[1]d", reservedID)
	const flags = unix.MS_DIRSYNC | unix.MS_NOATIME | unix.MS_NODEV | unix.MS_NOSUID | unix.MS_NOEXEC
	if err := unix.Mount(device.Name(), mountPoint, "ext4", flags, options); err != nil {
		return fmt.Errorf("mount the file system: %w", err)
	}
	return errors.Join(os.MkdirAll(mountPoint+"/files", 0o755), os.MkdirAll(mountPoint+"/clients", 0o700))
}

func prepareExt4(ctx context.Context, device *os.File, format bool) error {
	run := func(name string, args ...string) error {
		const repaired = 1
		c := exec.CommandContext(ctx, name, append(args, device.Name())...)
		if out, err := c.CombinedOutput(); err != nil && (name != "e2fsck" || c.ProcessState.ExitCode() != repaired) {
			return fmt.Errorf("%s: %w: %s", name, err, out)
		}
		return nil
	}

	var superblock [1024]byte
	if _, err := device.ReadAt(superblock[:], 1024); err != nil {
		return fmt.Errorf("read the superblock: %w", err)
	}
	if format && superblock == [1024]byte{} { // mke2fs writes it last
		return run("mke2fs", "-qF", "-O", features, "-b", fmt.Sprint(blockSize), "-I", "256", "-i", "16384", "-m", "0.1",
			"-E", "nodiscard,lazy_itable_init=1")
	}

	size, err := device.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	const countLow, countHigh = 0x4, 0x150 // the halves of s_blocks_count
	le := binary.LittleEndian
	if count := int64(le.Uint32(superblock[countHigh:]))<<32 | int64(le.Uint32(superblock[countLow:])); count*blockSize >= size {
		return run("e2fsck", "-p")
	}

	// With meta_bg, resize2fs only appends block groups and moves no data.
	if err := run("e2fsck", "-pf"); err != nil {
		return err
	}
	return run("resize2fs", "-f")
}

// usedBytes returns the space in use, or an error if the file system needs a check.
func usedBytes(device *os.File) (int64, error) {
	count, err := os.ReadFile("/sys/fs/ext4/" + filepath.Base(device.Name()) + "/errors_count")
	if err == nil && string(count) != "0\n" {
		return 0, errors.New("the kernel has found errors in the file system")
	}

	var fs unix.Statfs_t
	err = unix.Statfs(mountPoint, &fs)
	return int64(fs.Blocks-fs.Bfree) * blockSize, err
}
