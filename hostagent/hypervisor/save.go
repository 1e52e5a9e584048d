package hypervisor

import (
	"context"
	"io"
)

// Saver is a hypervisor that writes a guest's memory to a stream, and makes a guest of such a stream again.
type Saver interface {
	// Save pauses a guest, flushes its disks and writes its memory. The guest stays paused, after an error too. What was
	// written is good for as long as nothing writes to the disks.
	Save(ctx context.Context, instance string, epoch int64, to io.Writer) error

	// Restore is Start for a guest that continues where a saved one was paused. It may be of another instance, with a copy of
	// the root disk. Devices that the saved guest lacked are plugged in; one that the spec lacks is an error. After an error
	// a paused guest may be left, which must be destroyed.
	Restore(ctx context.Context, spec Spec, from io.Reader) error

	// SetClock sets the time of a guest that was restored and runs. It fails if the guest has no qemu-guest-agent.
	SetClock(ctx context.Context, instance string, epoch int64) error
}
