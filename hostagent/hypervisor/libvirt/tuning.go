package libvirt

import (
	"cmp"
	"strconv"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// tuning places a guest's threads and memory on the host, and sets its CPU weight. It comes after the devices that
// add I/O threads and the balloon.
func tuning(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.Pinning != nil {
		dedicate(d, spec.Pinning, spec.Tuning)
		return
	}
	d.VCPU.CPUSet = cmp.Or(spec.Tuning.SharedCPUs, d.VCPU.CPUSet) // the emulator and I/O threads follow it
	if spec.Tuning.Shares > 0 {
		d.CPUTune = &libvirtxml.DomainCPUTune{Shares: &libvirtxml.DomainCPUTuneShares{Value: uint(spec.Tuning.Shares)}}
	}
}

func dedicate(d *libvirtxml.Domain, p *hypervisor.Pinning, t hypervisor.Tuning) {
	d.CPUTune = &libvirtxml.DomainCPUTune{EmulatorPin: &libvirtxml.DomainCPUTuneEmulatorPin{CPUSet: t.SharedCPUs}}
	for vcpu, cpu := range p.VCPUs {
		d.CPUTune.VCPUPin = append(d.CPUTune.VCPUPin, libvirtxml.DomainCPUTuneVCPUPin{VCPU: uint(vcpu), CPUSet: strconv.Itoa(cpu)})
	}
	for n := range d.IOThreads {
		d.CPUTune.IOThreadPin = append(d.CPUTune.IOThreadPin, libvirtxml.DomainCPUTuneIOThreadPin{IOThread: n + 1, CPUSet: t.SharedCPUs})
	}

	// A memfd needs no hugetlbfs mount for the page size, but it needs a rule in deploy/packaging/debian/apparmor. The source cannot
	// change, because libvirt refuses a migration between a memfd and a file.
	//
	// Immediate allocation makes a lack of pages fail the start instead of killing the guest later.
	d.MemoryBacking = &libvirtxml.DomainMemoryBacking{
		MemoryHugePages:  &libvirtxml.DomainMemoryHugepages{Hugepages: []libvirtxml.DomainMemoryHugepage{{Size: uint(p.PageKiB), Unit: "KiB"}}},
		MemorySource:     &libvirtxml.DomainMemorySource{Type: "memfd"},
		MemoryAllocation: &libvirtxml.DomainMemoryAllocation{Mode: "immediate"},
	}
	if !t.OneNode { // binding would gain nothing, and fails on a kernel without NUMA support
		d.NUMATune = &libvirtxml.DomainNUMATune{Memory: &libvirtxml.DomainNUMATuneMemory{Mode: "strict", Nodeset: strconv.Itoa(p.Node)}}
	}
	if b := d.Devices.MemBalloon; b != nil { // a page that the guest reports as free would go back to the host's pool
		b.FreePageReporting = ""
	}
}
