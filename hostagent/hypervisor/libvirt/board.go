package libvirt

import (
	"cmp"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// setBoard defines the guest's virtual mainboard: the architecture, the machine type (the chipset), the interrupt
// controller and the timers. The machine type is q35 on x86-64, and virt on arm64. virt has PCIe like q35, but no ISA
// bus, SATA, VGA, PS/2 or BIOS.
func setBoard(d *libvirtxml.Domain, spec hypervisor.Spec) {
	// "hvm" is a fully virtualized machine, which runs an unmodified operating system. ACPI gives it a power button and
	// hot-plugging. Its hardware clock starts at UTC.
	arch := spec.Host.Arch
	d.OS = &libvirtxml.DomainOS{Type: &libvirtxml.DomainOSType{Arch: arch.QEMU(), Machine: cmp.Or(spec.Machine, arch.Machine()), Type: "hvm"}}
	d.Features = &libvirtxml.DomainFeatureList{ACPI: &libvirtxml.DomainFeature{}}
	d.Clock = &libvirtxml.DomainClock{Offset: "utc"}
	d.VCPU.CPUSet = spec.Host.GuestCPUs

	if spec.ARM64() {
		// Under KVM, the interrupt controller (GIC) must have the host's version, which libvirt chooses. Under
		// emulation, libvirt would choose version 2, which is limited to eight vCPUs.
		if spec.Accel != hypervisor.KVM {
			d.Features.GIC = &libvirtxml.DomainFeatureGIC{Version: "3"}
		}
		return
	}

	// The APIC is x86's interrupt controller. The RTC, PIT and HPET are a PC's timers, whose ticks a guest misses while
	// the host does not run it. The RTC, by which Windows can keep time, then delivers the missed ticks faster
	// ("catchup"), and the PIT at its normal rate ("delay"). The HPET is slow to emulate, so the guest has none.
	d.Features.APIC = &libvirtxml.DomainFeatureAPIC{}
	d.Clock.Timer = []libvirtxml.DomainTimer{{Name: "rtc", TickPolicy: "catchup"}, {Name: "pit", TickPolicy: "delay"}, {Name: "hpet", Present: "no"}}

	// Disable the sleep states, because Mica has no way to wake a guest. arm64's virt has no sleep states.
	off := &libvirtxml.DomainPMPolicy{Enabled: "no"}
	d.PM = &libvirtxml.DomainPM{SuspendToMem: off, SuspendToDisk: off}
}

// emulatedARM64Model is the processor of emulated arm64 guests, the core of AWS Graviton2. QEMU's model "max" would add
// pointer authentication and vector instructions (SVE), which are very slow to emulate.
const emulatedARM64Model = "neoverse-n1"

// arm64CPU returns the processor of an arm64 guest. KVM on arm64 can only pass the host's processor through.
func arm64CPU(spec hypervisor.Spec) *libvirtxml.DomainCPU {
	c := &libvirtxml.DomainCPU{Mode: "host-passthrough", Check: "none"}
	if spec.Accel != hypervisor.KVM {
		c = &libvirtxml.DomainCPU{Mode: "custom", Match: "exact", Check: "none", Model: &libvirtxml.DomainCPUModel{Fallback: "forbid", Value: emulatedARM64Model}}
	}
	if spec.Threads > 0 {
		c.Topology = &libvirtxml.DomainCPUTopology{Sockets: 1, Cores: spec.VCPUs / spec.Threads, Threads: spec.Threads}
	}
	return c
}
