package hypervisor

import (
	"context"
	"time"
)

// UsageMeter is a hypervisor that reports each guest's use of resources. The counters start at zero with the guest's
// process.
type UsageMeter interface {
	// CPUTime returns the CPU time that the guest has used. It is cheap, and does not wait for the guest's QEMU.
	CPUTime(ctx context.Context, instance string) (time.Duration, error)
	// Usage queries the guest's QEMU. It omits the values that a busy QEMU cannot report at once.
	Usage(ctx context.Context, instance string) (Usage, error)
}

// Usage is a guest's use of resources.
type Usage struct {
	Steal time.Duration // time that its vCPUs waited for a CPU of the host
	// MemoryKiB is the total memory that the guest reports. UsableKiB is the part that it could use without swapping,
	// including its page cache. Both are zero if the guest has no virtio balloon driver, which reports them,
	// and while a Reclaimer uses the balloon.
	MemoryKiB, UsableKiB uint64
	Disks                map[string]DiskUsage // by the disk's serial number
}

// DiskUsage counts a disk's read and write requests, and the bytes that they transferred.
type DiskUsage struct{ Reads, ReadBytes, Writes, WriteBytes uint64 }
