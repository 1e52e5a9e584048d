package hypervisor

import "context"

// DiskLoader is a hypervisor whose guests can use a disk while its data is still being loaded. QEMU reads the missing
// blocks from an NBD (Network Block Device) server, which Disk.Backing names. If the server does not respond, the guest
// is paused and reported as Stalled until it is resumed.
type DiskLoader interface {
	// DiskSocket returns the path at which the NBD server must listen for the instance's guest, and prepares the
	// socket's directory.
	DiskSocket(ctx context.Context, instance, volume string) (path string, err error)

	// Load copies a disk's missing blocks into its file in the background. Call it repeatedly; it returns the progress.
	// When whole is true, the disk no longer needs the server, and QEMU has flushed the data to the host's kernel.
	// Loading pauses while another job, such as a backup, uses the disk. A guest loads one disk at a time.
	Load(ctx context.Context, instance string, epoch int64, serial string) (percent int, whole bool, err error)
}
