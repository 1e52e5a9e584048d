package hypervisor

import (
	"context"
	"errors"
)

// ErrBusy means that another job, such as a backup, is using one of the guest's disks. The caller should try again
// later.
var ErrBusy = errors.New("another job has a disk of the guest")

// DiskCopy is the progress of copying a running guest's disk to another file.
type DiskCopy struct {
	Path    string // the file that the guest uses now
	Target  string // the destination file; empty if no copy is in progress
	Percent int    // how much has been copied, from 0 to 99; Ready says when the copy is complete
	Ready   bool   // the copy has caught up, and receives every new write of the guest
}

// DiskCopier is a hypervisor that can move a running guest's disk to another file. Starting a backup or a migration,
// saving the guest's memory, or detaching the disk cancels a copy. In all methods, epoch is the guest's boot number,
// and serial is the disk's serial number.
type DiskCopier interface {
	// DiskCopy returns the progress of a disk's copy. It fails while a switch to the copy may be under way, because the
	// file in use is then unknown. The result's Path is empty if the guest does not have the disk.
	DiskCopy(ctx context.Context, instance string, epoch int64, serial string) (DiskCopy, error)
	// StartCopy begins to copy the disk whose serial is to.Serial into the file to.Path. That file must be empty, and
	// have the same size and backing image as the disk.
	StartCopy(ctx context.Context, instance string, epoch int64, to Disk) error
	// CancelCopy stops the copy, and returns when QEMU has closed the destination file.
	CancelCopy(ctx context.Context, instance string, epoch int64, serial string) error
	// SwitchToCopy pauses the guest, completes a copy that is ready, and switches the disk to the new file. The guest
	// stays paused, even after an error, so that the caller can record which file is in use before the next write.
	SwitchToCopy(ctx context.Context, instance string, epoch int64, serial string) error
}
