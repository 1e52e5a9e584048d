package hypervisor

import "time"

// Gauge is a hypervisor that measures how much of the host is in use.
type Gauge interface {
	// ReadLoad reads the kernel's counters. It does not wait for the hypervisor or for any guest.
	ReadLoad() (LoadCounters, error)
}

// LoadCounters are the load of a host at one moment. The times are counters, and only their differences have a meaning.
type LoadCounters struct {
	CPUs       int
	Busy, Idle time.Duration // summed over all processors
	// MemoryKiB is the host's memory, and AvailableKiB the part that programs could still use without swapping.
	MemoryKiB, AvailableKiB int64
	Guests                  map[string]GuestCounters // by instance
}

// GuestCounters are the share of one guest's process in LoadCounters.
type GuestCounters struct {
	Busy        time.Duration
	Waiting     time.Duration // that its threads waited for a processor; it decreases when a thread ends
	ResidentKiB int64
}
