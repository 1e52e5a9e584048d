package sim

import "github.com/micacloud/mica/hostagent/hypervisor"

// Inject sets the fault of an instance. The zero Fault clears it. If instance is empty, f.Start applies to every guest,
// as on a host whose hypervisor is broken.
func (h *Hypervisor) Inject(instance string, f Fault) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.faults[instance] = &f
	h.starts[instance] = 0
}

// Fail makes every call return err, as when libvirtd is down. Guests keep running. Fail(nil) ends the outage, and sends
// an event that any guest may have changed.
func (h *Hypervisor) Fail(err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.outageErr = err
	if err == nil {
		h.report("", "connected")
	}
}

// Shape returns the size and I/O limits that Plug last applied to a disk of the instance's guest.
func (h *Hypervisor) Shape(instance, serial string) hypervisor.Shape {
	h.mu.Lock()
	defer h.mu.Unlock()
	if g := h.guests[instance]; g != nil {
		return g.Shapes[serial]
	}
	return hypervisor.Shape{}
}

// Crash ends the instance's guest as if its process had been killed. It reports whether the guest was running or
// paused.
func (h *Hypervisor) Crash(instance string) bool {
	return h.withActiveGuest(instance, func(g *guest) { h.setState(g, hypervisor.Ended, hypervisor.EndCrashed) })
}

// PowerOff ends the guest from inside, as `poweroff` does. It reports whether the guest was running.
func (h *Hypervisor) PowerOff(instance string) bool {
	return h.withRunningGuest(instance, func(g *guest) { h.setState(g, hypervisor.Ended, hypervisor.EndPoweroff) })
}

// ShutDown simulates a shutdown by another program on the host, such as `virsh shutdown`. It reports whether the guest
// was running.
func (h *Hypervisor) ShutDown(instance string) bool {
	return h.withRunningGuest(instance, func(g *guest) { h.setState(g, hypervisor.Ended, hypervisor.EndHostShutdown) })
}

// RebootItself reboots the guest from inside, as `reboot` does. It reports whether the guest was running.
func (h *Hypervisor) RebootItself(instance string) bool {
	return h.withRunningGuest(instance, h.recordReboot)
}

// Stall pauses the guest, as QEMU does when the host's storage is full. It reports whether the guest was running.
func (h *Hypervisor) Stall(instance string) bool {
	return h.withRunningGuest(instance, func(g *guest) {
		g.Guest.Stalled = true
		h.setState(g, hypervisor.Paused, hypervisor.EndNone)
	})
}

// ForgetEndReasons sets the reason of every ended guest to EndUnknown, as a restart of libvirtd does.
func (h *Hypervisor) ForgetEndReasons() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, g := range h.guests {
		if g.Guest.State == hypervisor.Ended {
			g.Guest.End = hypervisor.EndUnknown
			h.save(g)
		}
	}
}

// WriteConsole appends text to a running guest's console log. It reports whether the guest was running.
func (h *Hypervisor) WriteConsole(instance, text string) bool {
	return h.withRunningGuest(instance, func(g *guest) { h.writeConsole(g, text) })
}

// withActiveGuest calls do if the instance's guest is running or paused, and reports whether it did.
func (h *Hypervisor) withActiveGuest(instance string, do func(*guest)) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	g := h.guests[instance]
	if g == nil || (g.Guest.State != hypervisor.Paused && g.Guest.State != hypervisor.Running) {
		return false
	}
	do(g)
	return true
}

// withRunningGuest calls do if the instance's guest is running, and reports whether it did.
func (h *Hypervisor) withRunningGuest(instance string, do func(*guest)) bool {
	ran := false
	h.withActiveGuest(instance, func(g *guest) {
		if ran = g.Guest.State == hypervisor.Running; ran {
			do(g)
		}
	})
	return ran
}
