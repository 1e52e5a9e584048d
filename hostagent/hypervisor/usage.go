package hypervisor

import (
	"context"
	"time"
)

// Meter is a hypervisor that tells what guests use. Counters begin with the guest's process.
type Meter interface {
	// CPUTime is cheap, and does not wait for the guest's QEMU.
	CPUTime(ctx context.Context, instance string) (time.Duration, error)
	// Usage asks the guest's QEMU. What that is too busy to tell is left out.
	Usage(ctx context.Context, instance string) (Usage, error)
}

// Usage is what a guest has used.
type Usage struct {
	Steal time.Duration // that its vCPUs waited for the host's
	// MemoryKiB is what the guest says that it has, and UsableKiB what it could use without swapping: its cache is not in use. Both are
	// zero without a balloon driver.
	MemoryKiB, UsableKiB uint64
	Disks                map[string]DiskUsage // by serial
}

// DiskUsage counts a disk's requests.
type DiskUsage struct{ Reads, ReadBytes, Writes, WriteBytes uint64 }
