package hypervisor

import "time"

// LoadGauge is a hypervisor that measures the host's CPU and memory use.
type LoadGauge interface {
	// ReadLoad reads the kernel's counters. It does not wait for the hypervisor or for any guest.
	ReadLoad() (LoadCounters, error)
}

// LoadCounters are the load of a host at one moment. The durations are running totals, so only the difference between
// two readings has a meaning.
type LoadCounters struct {
	CPUs       int           // the number of processors that Busy and Idle cover
	Busy, Idle time.Duration // summed over all processors
	// MemoryKiB is the host's memory, and AvailableKiB the part that programs could still use without swapping.
	MemoryKiB, AvailableKiB int64
	Guests                  map[string]GuestCounters // by instance ID
}

// GuestCounters are the counters of one guest's QEMU process.
type GuestCounters struct {
	Busy        time.Duration // CPU time that it has used
	Waiting     time.Duration // time that its current threads have waited for a processor, so it drops when a thread exits
	ResidentKiB int64         // its memory that is in RAM
}

// MemoryGauge is a hypervisor that measures the host's memory.
type MemoryGauge interface {
	// ReadMemory reads the kernel's memory statistics, without waiting for the hypervisor or for any guest. Values that
	// the kernel does not provide are 0.
	ReadMemory() Memory
}

// Memory describes a host's memory at one moment. It excludes the huge pages that are reserved for guests with
// dedicated cores.
type Memory struct {
	// AvailableKiB is the part of TotalKiB that programs could still use without swapping.
	TotalKiB, AvailableKiB int64
	// StalledPercent is the share of about the last minute in which at least one task waited for memory.
	StalledPercent float64
	// ResidentKiB is the memory of the guests' processes. MergedKiB is the part of it that the kernel has merged with
	// identical pages (KSM).
	ResidentKiB, MergedKiB int64
	// SwappedKiB is the memory of those processes that is in swap.
	SwappedKiB int64
}
