package libvirt

import (
	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// guestState translates libvirt's state of a guest, and its reason for that state, into Mica's terms. end says why an
// ended guest ended. stalled says that QEMU has paused the guest because of a disk error.
//
// libvirtd keeps the reason for a guest's end only in memory. After a restart of libvirtd, the reason is "unknown", as
// for a guest that was never started.
func guestState(state, reason int32) (s hypervisor.State, end hypervisor.End, stalled bool) {
	switch golibvirt.DomainState(state) {
	case golibvirt.DomainShutoff:
		return hypervisor.Ended, translateShutoffReason(golibvirt.DomainShutoffReason(reason)), false
	case golibvirt.DomainPaused:
		switch golibvirt.DomainPausedReason(reason) {
		case golibvirt.DomainPausedShuttingDown:
			return hypervisor.Running, hypervisor.EndNone, false // QEMU is about to exit
		case golibvirt.DomainPausedIoerror:
			return hypervisor.Paused, hypervisor.EndNone, true
		}
		return hypervisor.Paused, hypervisor.EndNone, false
	default: // running, blocked or shutting down: QEMU still exists
		return hypervisor.Running, hypervisor.EndNone, false
	}
}

// translateShutoffReason translates libvirt's reason for a guest's end into Mica's.
func translateShutoffReason(reason golibvirt.DomainShutoffReason) hypervisor.End {
	switch reason {
	case golibvirt.DomainShutoffShutdown: // libvirt does not say who asked for it; Driver.shutdownCause finds that out
		return hypervisor.EndPoweroff
	case golibvirt.DomainShutoffSaved: // `virsh managedsave`, which libvirt-guests.service can run when the host shuts down
		return hypervisor.EndHostShutdown
	case golibvirt.DomainShutoffDestroyed:
		return hypervisor.EndDestroyed
	case golibvirt.DomainShutoffCrashed:
		return hypervisor.EndCrashed
	case golibvirt.DomainShutoffFailed:
		return hypervisor.EndFailed
	default: // unknown, or a restarted libvirtd killed a QEMU that it could not reconnect to
		return hypervisor.EndUnknown
	}
}
