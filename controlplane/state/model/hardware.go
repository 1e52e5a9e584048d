package model

import "strings"

// The values of CPUOptions.Nested, as EC2 names them.
const (
	NestedEnabled  = "enabled"
	NestedDisabled = "disabled"
)

// CPUOptions describe the processor of an instance.
type CPUOptions struct {
	// Cores and Threads (per core) are zero for an instance that was last started before schema 6.
	Cores, Threads int
	// Custom is set if the user chose Cores and Threads. Otherwise each start takes them from the instance type.
	Custom bool
	// Nested is NestedEnabled or NestedDisabled. Empty leaves nested virtualization to the host's setting.
	Nested string
}

// Hardware is the part of a guest's virtual machine that needs FeatureHardware. It is fixed when the guest boots, and the
// guest keeps it through live migration and hibernation.
//
// The zero value is what hosts without the feature provide: a socket for each vCPU, one queue for each network interface,
// and no I/O threads.
type Hardware struct {
	Cores, Threads int    // the topology of the only socket
	Nested         string // as in CPUOptions
	NetQueues      int    // pairs of receive and transmit queues, for each network interface
	IOThreads      int    // shared by all disks

	CPUModel CPUModel `since:"10,optional"` // needs FeatureCPUModel

	Peripherals Peripherals `since:"10,optional"`
}

const (
	// maxNetQueues bounds the vhost threads of an interface: each pair of queues has one.
	maxNetQueues = 8
	// A guest gets an I/O thread for every vcpusPerIOThread vCPUs, and at most maxIOThreads.
	vcpusPerIOThread = 4
	maxIOThreads     = 4
)

// Hardware sizes the virtual machine of a guest that boots with these options.
func (o CPUOptions) Hardware() Hardware {
	vcpus := o.Cores * o.Threads
	return Hardware{
		Cores: o.Cores, Threads: o.Threads, Nested: o.Nested,
		NetQueues: min(vcpus, maxNetQueues), IOThreads: min((vcpus+vcpusPerIOThread-1)/vcpusPerIOThread, maxIOThreads),
	}
}

// IsDefault reports whether the user left all options to the instance type and the host.
func (o CPUOptions) IsDefault() bool { return !o.Custom && o.Nested == "" }

// DefaultThreads is the number of threads per core of an instance type that does not specify it.
func DefaultThreads(vcpus int) int { return 2 - vcpus%2 }

// SavedGuest describes the machine that the memory of a hibernated guest belongs to.
type SavedGuest struct {
	Hardware   Hardware
	Accel, CPU string // of the host that saved it
}

// HasSavedGuest reports whether the instance's next boot continues from its own hibernated guest.
func (i *Instance) HasSavedGuest() bool { return strings.HasPrefix(i.Memory, i.ID+"/") }

// GuestVCPUs returns the number of vCPUs that the guest has. CPU options can make it less than VCPUs, but the boot
// still reserves VCPUs on its host.
func (b *Boot) GuestVCPUs() int {
	if b.Hardware.Cores == 0 {
		return b.VCPUs
	}
	return b.Hardware.Cores * b.Hardware.Threads
}
