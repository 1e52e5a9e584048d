package libvirt

import (
	"context"
	"strings"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// panics lets the guest's kernel say that it has panicked. libvirt then resets the guest within the same QEMU, so a panic costs
// no more than a reboot. arm64 has no ISA bus, and libvirt 9.0 has no other panic device for it.
func panics(d *libvirtxml.Domain, spec hypervisor.Spec) {
	d.OnCrash = "restart" // this is only about panics: a QEMU that dies stays dead
	if spec.ARM64() {
		return
	}
	d.Devices.Panics = []libvirtxml.DomainPanic{{Model: "isa"}}
}

// notePanic records when a guest has panicked.
func (d *Driver) notePanic(e golibvirt.DomainEventLifecycleMsg) {
	instance, ours := strings.CutPrefix(e.Dom.Name, d.opt.Prefix+"-")
	if ours && e.Event == int32(golibvirt.DomainEventCrashed) && e.Detail == int32(golibvirt.DomainEventCrashedPanicked) {
		d.panicked(instance)
	}
}

func (d *Driver) panicked(instance string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := d.reboots[instance].over() // the reset that follows is a new reboot
	c.panicked = time.Now()
	d.reboots[instance] = c
}

// haltedByPanic reports whether a guest stands still after a panic. If libvirtd was not running at the time of the panic, it does not
// reset the guest later. A reset turns the first state into the second.
func haltedByPanic(state, reason int32) bool {
	return state == int32(golibvirt.DomainCrashed) || (state == int32(golibvirt.DomainPaused) && reason == int32(golibvirt.DomainPausedCrashed))
}

// ownResetTime is how long libvirt gets to reset a guest by itself.
const ownResetTime = 3 * time.Second

// survivePanics does for a guest what libvirt would not: it resets a halted guest, and it changes the action of a guest that an earlier
// release has started, whose panic would end QEMU. It works in the background, because libvirt may be busy with the guest for
// minutes. After a failure, the next look at the guest tries again.
func (d *Driver) survivePanics(ctx context.Context, dom golibvirt.Domain, instance, definition string, halted bool) {
	outdated := strings.Contains(definition, "<on_crash>destroy</on_crash>")
	if !outdated && !halted {
		return
	}
	if _, busy := d.surviving.LoadOrStore(instance, true); busy {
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

		d.panicked(instance)
		if err := l.DomainReset(dom, 0); err != nil {
			return err
		}
		return l.DomainResume(dom)
	}
	go func() {
		if !outdated {
			time.Sleep(ownResetTime)
		}

		err := d.reach(context.WithoutCancel(ctx), instance, d.opt.CallLimit, false, repair)
		d.surviving.Delete(instance)
		if err != nil {
			d.opt.Log.Warn("cannot have a guest reset after a kernel panic", "instance_id", instance, "err", err)
			return
		}
		d.report(instance, "resets after a panic")
	}()
}
