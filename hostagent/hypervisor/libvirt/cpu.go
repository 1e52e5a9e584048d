package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// setCPU sets the processor that the guest sees. If the spec names no CPU model, the guest gets the host's processor
// under KVM ("host-passthrough"). Under QEMU's software emulator, TCG, it gets every feature that can be emulated
// ("maximum").
func setCPU(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.ARM64() {
		d.CPU = arm64CPU(spec)
		return
	}

	d.CPU = &libvirtxml.DomainCPU{Mode: "maximum"}
	if spec.CPUModel.Name != "" {
		d.CPU = namedCPU(spec)
	} else if spec.Accel == hypervisor.KVM {
		// Migratable hides the host's features that would block a live migration.
		d.CPU = &libvirtxml.DomainCPU{Mode: "host-passthrough", Check: "none", Migratable: "on"}
	} else {
		// A guest queries its processor with the CPUID instruction, in numbered "leaves". Without the feature svm,
		// QEMU's extended leaves end at 0x80000001, before those with the cache sizes. The memcpy of glibc 2.36 then
		// corrupts memory. So raise the last leaf to 0x8000000a, which is what a guest with svm has anyway.
		addQEMUArgs(d, "-global", "max-x86_64-cpu.min-xlevel=0x8000000a")
	}

	feature := func(policy, name string) {
		d.CPU.Features = append(d.CPU.Features, libvirtxml.DomainCPUFeature{Policy: policy, Name: name})
	}
	if spec.Threads > 0 {
		d.CPU.Topology = &libvirtxml.DomainCPUTopology{Sockets: 1, Cores: spec.VCPUs / spec.Threads, Threads: spec.Threads}
	}

	// An AMD processor reports its threads only with the feature topoext, which QEMU does not pass through by default.
	// TCG does not implement it.
	if spec.Threads > 1 && spec.Accel == hypervisor.KVM && spec.Host.AMD() {
		feature("require", "topoext")
	}

	// svm and vmx are AMD's and Intel's virtualization extensions. Without them, the guest cannot run virtual machines.
	if !spec.Nests() {
		feature("disable", "svm")
		feature("disable", "vmx")
	}
}
