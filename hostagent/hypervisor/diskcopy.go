package hypervisor

import (
	"context"
	"errors"
)

// ErrBusy says that another job has one of the guest's disks, such as a backup. The caller tries again later.
var ErrBusy = errors.New("another job has a disk of the guest")

// DiskCopy is the state of a running guest's disk, and of its copy.
type DiskCopy struct {
	Path    string // of the file that the guest writes
	Target  string // of the copy; empty if no copy is being made
	Percent int
	Ready   bool // the copy has caught up, and follows the guest's writes
}

// DiskCopier is a hypervisor that can give a running guest's disk another file. A backup, a migration, saving the guest and
// detaching a disk cancel the guest's copies.
type DiskCopier interface {
	// DiskCopy fails while it is unknown which file the guest has. Its Path is empty if the guest lacks the disk.
	DiskCopy(ctx context.Context, instance string, epoch int64, serial string) (DiskCopy, error)
	// StartCopy begins to copy the disk with the serial of to. That file must be empty, with the same size and backing image.
	StartCopy(ctx context.Context, instance string, epoch int64, to Disk) error
	// CancelCopy returns when the guest has closed the copy.
	CancelCopy(ctx context.Context, instance string, epoch int64, serial string) error
	// SwitchToCopy pauses the guest, completes a copy that is ready, and gives it to the guest in place of the disk's file.
	// The guest stays paused, also after an error, so that the caller can record which file it has before the next write.
	SwitchToCopy(ctx context.Context, instance string, epoch int64, serial string) error
}
