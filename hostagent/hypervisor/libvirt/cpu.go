package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// cpu gives a guest its CPU model. Without one, it gets the host's own processor under KVM, and every feature
// of the emulator under TCG.
func cpu(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.ARM64() {
		d.CPU = arm64CPU(spec)
		return
	}
	d.CPU = &libvirtxml.DomainCPU{Mode: "maximum"}
	if spec.CPUModel.Name != "" {
		d.CPU = namedCPU(spec)
	} else if spec.Accel == hypervisor.KVM {
		d.CPU = &libvirtxml.DomainCPU{Mode: "host-passthrough", Check: "none", Migratable: "on"}
	} else {
		// Without svm, QEMU's extended CPUID leaves end at 0x80000001. glibc 2.36 then finds no cache sizes, and its memcpy
		// corrupts memory. This is the level that the processor has with svm, so it changes nothing for other guests.
		addQEMUArgs(d, "-global", "max-x86_64-cpu.min-xlevel=0x8000000a")
	}
	feature := func(policy, name string) {
		d.CPU.Features = append(d.CPU.Features, libvirtxml.DomainCPUFeature{Policy: policy, Name: name})
	}
	if spec.Threads > 0 {
		d.CPU.Topology = &libvirtxml.DomainCPUTopology{Sockets: 1, Cores: spec.VCPUs / spec.Threads, Threads: spec.Threads}
	}
	// An AMD processor reports its threads only with topoext, which QEMU does not pass through unless asked.
	// TCG does not implement it.
	if spec.Threads > 1 && spec.Accel == hypervisor.KVM && spec.Host.AMD() {
		feature("require", "topoext")
	}
	if !spec.Nests() {
		feature("disable", "svm")
		feature("disable", "vmx")
	}
}
