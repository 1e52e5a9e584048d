package hypervisor

import "context"

// CPUSharer is a hypervisor that can change a running guest's share of the host's CPUs.
type CPUSharer interface {
	// ShareCPU is idempotent. It does nothing on a host that cannot weigh or limit its guests.
	ShareCPU(ctx context.Context, instance string, share CPUShare) error
}

// CPUShare describes a guest on the host's shared CPUs.
type CPUShare struct {
	// VCPUs and Burstable decide the guest's weight, which matters only while guests compete.
	VCPUs     int
	Burstable bool
	// Limit is the fraction of a CPU that each vCPU may use, even on an idle host. 0 is no limit.
	Limit float64
}
