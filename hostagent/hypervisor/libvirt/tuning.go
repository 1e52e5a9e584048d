package libvirt

import (
	"cmp"
	"strconv"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// setTuning chooses the host CPUs and memory that a guest uses, and sets its share of CPU time (weight). It also
// changes the settings of d's I/O threads and memory balloon device, so it must run after those have been added.
func setTuning(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.Pinning != nil {
		dedicateCores(d, spec.Pinning, spec.Tuning)
		return
	}
	d.VCPU.CPUSet = cmp.Or(spec.Tuning.SharedCPUs, d.VCPU.CPUSet) // also applies to QEMU's main thread and I/O threads
	if spec.Tuning.Shares > 0 {
		d.CPUTune = &libvirtxml.DomainCPUTune{Shares: &libvirtxml.DomainCPUTuneShares{Value: uint(spec.Tuning.Shares)}}
	}
}

// dedicateCores pins each vCPU to its own host CPU, and backs the guest's memory with huge pages. QEMU's other threads
// run on the shared CPUs, so that they do not interrupt the vCPUs.
func dedicateCores(d *libvirtxml.Domain, p *hypervisor.Pinning, t hypervisor.Tuning) {
	d.CPUTune = &libvirtxml.DomainCPUTune{EmulatorPin: &libvirtxml.DomainCPUTuneEmulatorPin{CPUSet: t.SharedCPUs}}
	for vcpu, cpu := range p.VCPUs {
		d.CPUTune.VCPUPin = append(d.CPUTune.VCPUPin, libvirtxml.DomainCPUTuneVCPUPin{VCPU: uint(vcpu), CPUSet: strconv.Itoa(cpu)})
	}
	for n := range d.IOThreads {
		d.CPUTune.IOThreadPin = append(d.CPUTune.IOThreadPin, libvirtxml.DomainCPUTuneIOThreadPin{IOThread: n + 1, CPUSet: t.SharedCPUs})
	}

	// The memory comes from a memfd, an anonymous file. A regular file would need a hugetlbfs mount for each page size;
	// a memfd needs only a rule in deploy/packaging/debian/apparmor. Do not change the source type, because libvirt
	// refuses a migration between a memfd and a file.
	//
	// With immediate allocation, a lack of huge pages fails the start instead of killing the guest later.
	d.MemoryBacking = &libvirtxml.DomainMemoryBacking{
		MemoryHugePages:  &libvirtxml.DomainMemoryHugepages{Hugepages: []libvirtxml.DomainMemoryHugepage{{Size: uint(p.PageKiB), Unit: "KiB"}}},
		MemorySource:     &libvirtxml.DomainMemorySource{Type: "memfd"},
		MemoryAllocation: &libvirtxml.DomainMemoryAllocation{Mode: "immediate"},
	}

	// A NUMA node is a group of cores with their local memory, which they access fastest. "strict" takes memory only
	// from the node of the guest's cores. On a host with one node, that gains nothing, and it fails on a kernel without
	// NUMA support.
	if !t.OneNode {
		d.NUMATune = &libvirtxml.DomainNUMATune{Memory: &libvirtxml.DomainNUMATuneMemory{Mode: "strict", Nodeset: strconv.Itoa(p.Node)}}
	}

	if b := d.Devices.MemBalloon; b != nil { // keep the guest from returning free huge pages, which it might not get back
		b.FreePageReporting = ""
	}
}
