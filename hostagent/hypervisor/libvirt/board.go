package libvirt

import (
	"cmp"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// board sets the architecture and the machine type, with the interrupt controller and the timers that belong to them:
// q35 on x86-64, and virt on arm64. virt has PCIe like q35, but no ISA bus, SATA, VGA, PS/2 or BIOS.
func board(d *libvirtxml.Domain, spec hypervisor.Spec) {
	arch := spec.Host.Arch
	d.OS = &libvirtxml.DomainOS{Type: &libvirtxml.DomainOSType{Arch: arch.QEMU(), Machine: cmp.Or(spec.Machine, arch.Machine()), Type: "hvm"}}
	d.Features = &libvirtxml.DomainFeatureList{ACPI: &libvirtxml.DomainFeature{}}
	d.Clock = &libvirtxml.DomainClock{Offset: "utc"}
	d.VCPU.CPUSet = spec.Host.GuestCPUs
	if spec.ARM64() {
		// Under KVM the interrupt controller must be of the host's version, which libvirt chooses. Under emulation it would
		// choose version 2, which is limited to eight vCPUs.
		if spec.Accel != hypervisor.KVM {
			d.Features.GIC = &libvirtxml.DomainFeatureGIC{Version: "3"}
		}
		return
	}
	d.Features.APIC = &libvirtxml.DomainFeatureAPIC{}
	d.Clock.Timer = []libvirtxml.DomainTimer{{Name: "rtc", TickPolicy: "catchup"}, {Name: "pit", TickPolicy: "delay"}, {Name: "hpet", Present: "no"}}
	off := &libvirtxml.DomainPMPolicy{Enabled: "no"}
	d.PM = &libvirtxml.DomainPM{SuspendToMem: off, SuspendToDisk: off} // nobody could wake the guest; virt has no sleep states
}

// emulatedARM64 is the processor of emulated arm64 guests: the core of Graviton2. QEMU's "max" would add pointer
// authentication and SVE, which are very slow to emulate.
const emulatedARM64 = "neoverse-n1"

// arm64CPU returns the processor of an arm64 guest. KVM on arm64 supports only the host's own model.
func arm64CPU(spec hypervisor.Spec) *libvirtxml.DomainCPU {
	c := &libvirtxml.DomainCPU{Mode: "host-passthrough", Check: "none"}
	if spec.Accel != hypervisor.KVM {
		c = &libvirtxml.DomainCPU{Mode: "custom", Match: "exact", Check: "none", Model: &libvirtxml.DomainCPUModel{Fallback: "forbid", Value: emulatedARM64}}
	}
	if spec.Threads > 0 {
		c.Topology = &libvirtxml.DomainCPUTopology{Sockets: 1, Cores: spec.VCPUs / spec.Threads, Threads: spec.Threads}
	}
	return c
}
