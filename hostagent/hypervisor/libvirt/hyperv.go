package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// spinlockRetries is how often a guest spins on a lock before it tells the hypervisor: QEMU's documented 0x1fff.
const spinlockRetries = 8191

// hyperV gives a Windows guest Hyper-V enlightenments. They are listed by name, because passthrough blocks migration.
// Without KVM, QEMU would refuse to start with them.
func hyperV(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.HyperV || spec.Accel != hypervisor.KVM {
		return
	}
	on := libvirtxml.DomainFeatureState{State: "on"}
	d.Features.HyperV = &libvirtxml.DomainFeatureHyperV{
		Relaxed: &on, VAPIC: &on, VPIndex: &on, Runtime: &on, Synic: &on, IPI: &on, Frequencies: &on,
		Spinlocks: &libvirtxml.DomainFeatureHyperVSpinlocks{DomainFeatureState: on, Retries: spinlockRetries},
		STimer:    &libvirtxml.DomainFeatureHyperVSTimer{DomainFeatureState: on},
		TLBFlush:  &libvirtxml.DomainFeatureHyperVTLBFlush{DomainFeatureState: on},
	}
	d.Clock.Timer = append(d.Clock.Timer, libvirtxml.DomainTimer{Name: "hypervclock", Present: "yes"})
}

// inheritHyperV gives d exactly the enlightenments that a guest booted with, whatever this release would choose.
func inheritHyperV(d, theirs *libvirtxml.Domain) {
	var has *libvirtxml.DomainFeatureHyperV
	if theirs.Features != nil {
		has = theirs.Features.HyperV
	}
	if has != nil || d.Features.HyperV != nil {
		d.Features.HyperV, d.Clock = has, theirs.Clock
	}
}
