package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// spinlockRetries is how many times a guest retries a spinlock before it tells the hypervisor, which can then run the
// vCPU that holds the lock. QEMU's documentation uses this value, 0x1fff.
const spinlockRetries = 8191

// addHyperV gives a Windows guest "enlightenments": interfaces of Microsoft's Hyper-V that KVM imitates, and that are
// faster than emulated hardware. It names each of them, because QEMU refuses to migrate a guest that simply gets all
// that the host supports. Without KVM it adds nothing, because QEMU would refuse to start.
func addHyperV(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.HyperV || spec.Accel != hypervisor.KVM {
		return
	}

	// Relaxed keeps Windows from crashing when the host delays a vCPU. VAPIC and IPI make interrupts cheaper, and
	// TLBFlush does that for flushes of the processor's address translation cache. STimer provides efficient timers,
	// and needs Synic, VPIndex and the clock below. Runtime and Frequencies report the vCPUs' run time and the timers'
	// rates.
	on := libvirtxml.DomainFeatureState{State: "on"}
	d.Features.HyperV = &libvirtxml.DomainFeatureHyperV{
		Relaxed: &on, VAPIC: &on, VPIndex: &on, Runtime: &on, Synic: &on, IPI: &on, Frequencies: &on,
		Spinlocks: &libvirtxml.DomainFeatureHyperVSpinlocks{DomainFeatureState: on, Retries: spinlockRetries},
		STimer:    &libvirtxml.DomainFeatureHyperVSTimer{DomainFeatureState: on},
		TLBFlush:  &libvirtxml.DomainFeatureHyperVTLBFlush{DomainFeatureState: on},
	}
	d.Clock.Timer = append(d.Clock.Timer, libvirtxml.DomainTimer{Name: "hypervclock", Present: "yes"})
}

// inheritHyperV copies the Hyper-V features from theirs, the definition that a migrated or restored guest booted with,
// to its new definition d. The guest relies on them, even if this release of Mica would choose others.
func inheritHyperV(d, theirs *libvirtxml.Domain) {
	var has *libvirtxml.DomainFeatureHyperV
	if theirs.Features != nil {
		has = theirs.Features.HyperV
	}
	if has != nil || d.Features.HyperV != nil {
		d.Features.HyperV, d.Clock = has, theirs.Clock
	}
}
