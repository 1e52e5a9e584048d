package hypervisor

import (
	"context"
	"io"
)

// MemorySaver is a hypervisor that can save a guest's memory to a stream, and restore a guest from that stream.
type MemorySaver interface {
	// Save pauses a guest, flushes its disks and writes its memory. The guest stays paused, even after an error. The
	// saved memory is valid only as long as nothing writes to the disks.
	Save(ctx context.Context, instance string, epoch int64, to io.Writer) error

	// Restore starts a guest that continues from saved memory instead of booting. That memory may come from another
	// instance, if the root disk is a copy of that instance's root disk. Restore hot-plugs the devices of spec that the
	// saved guest lacked, and fails if spec lacks a device of the saved guest. An error may leave a paused guest, which
	// the caller must destroy.
	Restore(ctx context.Context, spec Spec, from io.Reader) error

	// SetClock sets the clock of a restored, running guest to the current time. It fails if the guest has no
	// qemu-guest-agent.
	SetClock(ctx context.Context, instance string, epoch int64) error
}
