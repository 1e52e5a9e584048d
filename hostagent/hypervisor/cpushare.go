package hypervisor

import "context"

// CPUSharer is a hypervisor that can change a running guest's share of the host's CPUs.
type CPUSharer interface {
	// ShareCPU sets the guest's CPU weight and limit. It is idempotent, and does nothing on a host that does not
	// support them.
	ShareCPU(ctx context.Context, instance string, share CPUShare) error
}

// CPUShare describes how much CPU time a guest without dedicated cores may use.
type CPUShare struct {
	// VCPUs is the guest's number of virtual CPUs. Its scheduling weight grows with that number, and matters only while
	// guests compete for CPU time.
	VCPUs     int
	Burstable bool // the instance type, such as t3, is meant to be mostly idle, and gets a lower weight
	// Limit is the fraction of a CPU that each vCPU may use, even on an idle host. 0 is no limit.
	Limit float64
}
