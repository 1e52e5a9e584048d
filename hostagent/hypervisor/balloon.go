package hypervisor

import (
	"context"
	"time"
)

// Reclaimer is a hypervisor that can take a guest's file cache back.
//
// A guest fills its unused memory with cached files, and the host cannot tell those pages from others. The balloon is a
// driver in the guest that allocates memory on request, and gives it to the host. To make room for it, the guest drops
// its cache. When the balloon is released, its pages are free in the guest, and cost the host nothing until they are
// used again.
type Reclaimer interface {
	// GuestMemory returns what a guest has last reported about its memory.
	GuestMemory(ctx context.Context, instance string) (GuestMemory, error)
	// Reclaim inflates a running guest's balloon by kib, or as far as the guest allows, and releases it again. A
	// migration or a save of the guest interrupts it.
	Reclaim(ctx context.Context, instance string, epoch, kib int64) error
	// Processes returns the process IDs of the guests, by the ID of their instance or template. It does not wait for the hypervisor.
	Processes() map[string]int
}

// GuestMemory is a report of a guest's balloon driver. It is zero if the guest has none.
type GuestMemory struct {
	TotalKiB int64
	FreeKiB  int64
	CacheKiB int64
	// AvailableKiB is the memory that the guest could use without swapping: FreeKiB and most of CacheKiB.
	AvailableKiB int64
	At           time.Time
}
