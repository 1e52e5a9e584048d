package fileserver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/child"
)

// volumeNode is the name of the volume in QEMU, and of its NBD export.
const volumeNode = "volume"

// device is a volume as a block device: a loop device over the bridge's FUSE file, over QEMU's NBD export.
type device struct {
	qemu, bridge *process
	loop         *os.File
}

// openDevice must run in a private mount namespace. Close the result even after an error.
func openDevice(ctx context.Context, disk Disk) (*device, error) {
	d := new(device)
	if err := d.startQEMU(ctx, disk); err != nil {
		return d, err
	}

	const file = "disk"
	if err := d.startBridge(file); err != nil {
		return d, fmt.Errorf("mount the volume with FUSE: %w", err)
	}
	if err := d.attach(file); err != nil {
		return d, errors.Join(fmt.Errorf("attach a loop device: %w", err), d.bridge.failure())
	}
	return d, nil
}

func (d *device) close() {
	_ = d.loop.Close() // it may be nil
	d.bridge.stop(syscall.SIGKILL)
	d.qemu.stop(syscall.SIGTERM)
	_ = os.Remove(stallFile)
}

func (d *device) startQEMU(ctx context.Context, disk Disk) error {
	c, image := exec.Command("qemu-storage-daemon", "--pidfile", child.PIDFile), disk.Opts()
	if disk.Passphrase != "" {
		var secret string
		secret, image = disk.EncryptedOpts()
		c.Args, image = append(c.Args, "--object", secret), image+",encrypt.format=luks"
	}
	c.Args = append(c.Args,
		"--blockdev", image+",discard=unmap,node-name="+volumeNode,
		"--nbd-server", "addr.type=unix,addr.path="+nbdSocket,
		"--export", "nbd,id=disk,writable=on,node-name="+volumeNode,
		"--chardev", "socket,id=monitor,server=on,wait=off,path="+monitorSocket, "--monitor", "chardev=monitor")

	done, err := imagestore.PipePassphrase(c, disk.Passphrase)
	if err != nil {
		return err
	}
	defer done()

	if d.qemu, err = startWorker("qemu-storage-daemon", c); err != nil {
		return err
	}
	return d.qemu.await(ctx, "unix", monitorSocket)
}

func (d *device) startBridge(file string) error {
	fd, err := unix.Open("/dev/fuse", unix.O_RDWR|unix.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	channel := os.NewFile(uintptr(fd), "/dev/fuse")
	defer channel.Close() // only the bridge keeps it, so that requests fail when the bridge dies

	if err := os.WriteFile(file, nil, 0o600); err != nil {
		return err
	}
	if err := unix.Mount("mica", file, "fuse", 0, fmt.Sprintf("fd=%d,rootmode=100000,user_id=0,group_id=0,allow_other", fd)); err != nil {
		return err
	}

	c := child.Self("mica", []string{"nfs", "disk"})
	c.ExtraFiles = []*os.File{channel}
	d.bridge, err = startWorker("mica nfs disk", c)
	return err
}

// attach opens a loop device that the kernel frees after its last use.
func (d *device) attach(file string) error {
	backing, err := unix.Open(file, unix.O_RDWR|unix.O_DIRECT|unix.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(backing)

	// The loop driver of Linux 6.12 takes the file's cached size, which is 0 before the first stat.
	if err := unix.Fstat(backing, new(unix.Stat_t)); err != nil {
		return err
	}

	control, err := os.Open("/dev/loop-control")
	if err != nil {
		return err
	}
	defer control.Close()

	config := unix.LoopConfig{Fd: uint32(backing), Size: blockSize, Info: unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR | unix.LO_FLAGS_DIRECT_IO}}
	for {
		n, err := unix.IoctlRetInt(int(control.Fd()), unix.LOOP_CTL_GET_FREE)
		if err != nil {
			return err
		}
		if d.loop, err = os.OpenFile(fmt.Sprint("/dev/loop", n), os.O_RDWR, 0); err != nil {
			return err
		}
		if err := unix.IoctlLoopConfigure(int(d.loop.Fd()), &config); !errors.Is(err, unix.EBUSY) {
			return err
		}
		_ = d.loop.Close() // another program has just taken it
	}
}
