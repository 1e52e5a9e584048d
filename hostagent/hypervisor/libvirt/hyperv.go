package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// spinlockRetries is how often a guest spins on a lock before it notifies the hypervisor. QEMU's documentation uses
// this value, 0x1fff.
const spinlockRetries = 8191

// addHyperV gives a Windows guest "enlightenments": interfaces of Microsoft's Hyper-V that KVM imitates, and that are
// faster than emulated hardware. They are listed by name, because passing the host's list through blocks migration.
// Without KVM, QEMU would refuse to start with them.
func addHyperV(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.HyperV || spec.Accel != hypervisor.KVM {
		return
	}

	// Relaxed keeps Windows from crashing when the host delays a vCPU. VAPIC, IPI and TLBFlush make interrupts and TLB
	// flushes cheaper. STimer provides efficient timers, and needs Synic, VPIndex and the clock below. Runtime and
	// Frequencies report the vCPUs' run time and the timers' rates.
	on := libvirtxml.DomainFeatureState{State: "on"}
	d.Features.HyperV = &libvirtxml.DomainFeatureHyperV{
		Relaxed: &on, VAPIC: &on, VPIndex: &on, Runtime: &on, Synic: &on, IPI: &on, Frequencies: &on,
		Spinlocks: &libvirtxml.DomainFeatureHyperVSpinlocks{DomainFeatureState: on, Retries: spinlockRetries},
		STimer:    &libvirtxml.DomainFeatureHyperVSTimer{DomainFeatureState: on},
		TLBFlush:  &libvirtxml.DomainFeatureHyperVTLBFlush{DomainFeatureState: on},
	}
	d.Clock.Timer = append(d.Clock.Timer, libvirtxml.DomainTimer{Name: "hypervclock", Present: "yes"})
}

// inheritHyperV gives d exactly the enlightenments that a guest booted with, even if this release would choose others.
func inheritHyperV(d, theirs *libvirtxml.Domain) {
	var has *libvirtxml.DomainFeatureHyperV
	if theirs.Features != nil {
		has = theirs.Features.HyperV
	}
	if has != nil || d.Features.HyperV != nil {
		d.Features.HyperV, d.Clock = has, theirs.Clock
	}
}
