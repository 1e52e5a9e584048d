package libvirt

import (
	"context"
	"strings"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// addPanicDevice adds pvpanic, a device through which the guest's kernel reports a panic. libvirt then resets the guest
// within the same QEMU, so a panic costs no more than a reboot. An arm64 guest gets no such device: libvirt 9.0 offers
// pvpanic only on the ISA bus, which arm64 lacks.
func addPanicDevice(d *libvirtxml.Domain, spec hypervisor.Spec) {
	d.OnCrash = "restart" // applies only to guest panics; libvirt does not restart a QEMU that has died
	if spec.ARM64() {
		return
	}
	d.Devices.Panics = []libvirtxml.DomainPanic{{Model: "isa"}}
}

// handlePanicEvent records a guest's panic, and ignores all other lifecycle events.
func (d *Driver) handlePanicEvent(e golibvirt.DomainEventLifecycleMsg) {
	instance, ours := strings.CutPrefix(e.Dom.Name, d.opt.Prefix+"-")
	if ours && e.Event == int32(golibvirt.DomainEventCrashed) && e.Detail == int32(golibvirt.DomainEventCrashedPanicked) {
		d.recordPanic(instance)
	}
}

// recordPanic stores the time of a guest's kernel panic with the guest's reboot history.
func (d *Driver) recordPanic(instance string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := d.reboots[instance].endBurst() // count the reset after the panic separately from any reboot just before it
	c.panicked = time.Now()
	d.reboots[instance] = c
}

// haltedByPanic reports whether libvirt's state and reason describe a guest that is halted after a panic. A guest stays
// halted if libvirtd was not running at the time, because libvirtd does not reset it later. The state is "crashed" at
// first, and "paused" after a reset.
func haltedByPanic(state, reason int32) bool {
	return state == int32(golibvirt.DomainCrashed) || (state == int32(golibvirt.DomainPaused) && reason == int32(golibvirt.DomainPausedCrashed))
}

// libvirtResetDelay is how long the driver waits for libvirt to reset a panicked guest by itself.
const libvirtResetDelay = 3 * time.Second

// ensureResetAfterPanic handles two cases in which libvirt would not reset a panicked guest. If halted is set, it
// resets the guest. If the guest's XML definition says that a panic ends QEMU, as older releases of Mica had it, it
// changes that setting (on_crash) to "restart".
//
// It works in the background, because libvirt may be busy with the guest for minutes. After a failure, the next call of
// Driver.Observe tries again.
func (d *Driver) ensureResetAfterPanic(ctx context.Context, dom golibvirt.Domain, instance, definition string, halted bool) {
	outdated := strings.Contains(definition, "<on_crash>destroy</on_crash>")
	if !outdated && !halted {
		return
	}
	if _, busy := d.panicRepairs.LoadOrStore(instance, true); busy {
		return
	}

	repair := func(l *golibvirt.Libvirt) error {
		if outdated {
			return l.DomainSetLifecycleAction(dom, uint32(golibvirt.DomainLifecycleCrash), uint32(golibvirt.DomainLifecycleActionRestart), golibvirt.DomainAffectLive)
		}

		state, reason, err := l.DomainGetState(dom, 0)
		if err != nil || !haltedByPanic(state, reason) {
			return err
		}

		d.recordPanic(instance)
		if err := l.DomainReset(dom, 0); err != nil {
			return err
		}
		return l.DomainResume(dom)
	}

	go func() {
		if !outdated {
			time.Sleep(libvirtResetDelay)
		}

		err := d.callQEMU(context.WithoutCancel(ctx), instance, d.opt.CallLimit, false, repair)
		d.panicRepairs.Delete(instance)
		if err != nil {
			d.opt.Log.Warn("cannot have a guest reset after a kernel panic", "instance_id", instance, "err", err)
			return
		}
		d.report(instance, "resets after a panic")
	}()
}
