package libvirt

import (
	"context"
	"errors"
	"strings"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// shutdownEvents records QEMU's events about a guest's shutdown. libvirt reports the same reason in three cases: the
// guest powered itself off, a program on the host such as `virsh shutdown` pressed its power button, or QEMU got
// SIGTERM. QEMU's events tell these cases apart.
type shutdownEvents struct {
	complete          bool          // no event was missed since the guest was last started or reset
	pendingOwnPresses int           // Mica's presses of the power button whose events have not arrived yet
	pressedByOther    bool          // something other than Mica pressed the power button
	causedByGuest     bool          // the guest, and not a signal to QEMU, caused the shutdown
	shutDown          chan struct{} // closed when the SHUTDOWN event arrives
}

// powerButtonWindow is how long a guest may take to shut down after a press of the power button. It equals the timeout
// of libvirt-guests.service, which shuts guests down when their host shuts down.
const powerButtonWindow = 5 * time.Minute

// subscribeQEMUEvents asks for QEMU's shutdown events on a new connection to libvirtd. It discards what was recorded
// before, because events may have been missed while there was no connection.
func (d *Driver) subscribeQEMUEvents(s *session, l *golibvirt.Libvirt) error {
	d.mu.Lock()
	d.shutdowns, d.listeningSince = map[string]*shutdownEvents{}, time.Now()
	d.mu.Unlock()

	s.conn.onEvent.Store(new(d.handleQEMUEvent))
	const regex = 1 // libvirt's flag that the event name is a regular expression
	_, err := l.QEMUConnectDomainMonitorEventRegister(nil, golibvirt.OptString{"^(POWERDOWN|SHUTDOWN|RESET)$"}, regex)
	if _, refused := errors.AsType[golibvirt.Error](err); refused { // everything else works without these events
		d.opt.Log.Warn("libvirt does not report shutdown reasons: no shutdown will be treated as initiated by the guest", "err", err)
		return nil
	}
	return err
}

// shutdownEventsOf returns the shutdownEvents of an instance, and creates them if necessary. The caller holds d.mu.
func (d *Driver) shutdownEventsOf(instance string) *shutdownEvents {
	w := d.shutdowns[instance]
	if w == nil {
		w = &shutdownEvents{shutDown: make(chan struct{})}
		d.shutdowns[instance] = w
	}
	return w
}

// handleQEMUEvent records an event from a guest's QEMU.
func (d *Driver) handleQEMUEvent(e qemuEvent) {
	instance, ours := strings.CutPrefix(e.domain, d.opt.Prefix+"-")
	if !ours {
		return
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	w := d.shutdownEventsOf(instance)
	switch e.name {
	case "POWERDOWN": // the power button was pressed
		if w.pendingOwnPresses > 0 {
			w.pendingOwnPresses--
			return
		}
		w.pressedByOther = true
	case "RESET":
		d.shutdowns[instance] = &shutdownEvents{complete: true, shutDown: make(chan struct{})}
	case "SHUTDOWN":
		select {
		case <-w.shutDown: // a second SHUTDOWN follows when libvirt ends the QEMU of a guest that has shut down
		default:
			w.causedByGuest = e.causedByGuest
			close(w.shutDown)
		}
	}
}

// resetShutdownEvents discards the events of the instance's previous boot.
func (d *Driver) resetShutdownEvents(instance string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.shutdowns[instance] = &shutdownEvents{complete: true, shutDown: make(chan struct{})}
}

// countOwnPress records that Mica is about to press the power button (n = 1), or that the press has failed (n = -1).
func (d *Driver) countOwnPress(instance string, n int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	w := d.shutdownEventsOf(instance)
	w.pendingOwnPresses = max(w.pendingOwnPresses+n, 0)
}

// shutdownCause determines who caused the end of a guest that libvirt reports as shut down. Without an event from QEMU,
// it returns EndUnattributed.
func (d *Driver) shutdownCause(ctx context.Context, instance string) hypervisor.End {
	d.mu.Lock()
	w, since := d.shutdownEventsOf(instance), d.listeningSince
	d.mu.Unlock()

	late := time.NewTimer(2 * time.Second)
	defer late.Stop()
	select {
	case <-w.shutDown: // libvirtd may deliver the event shortly after it reports the state
	case <-late.C:
		return hypervisor.EndUnattributed
	case <-ctx.Done():
		return hypervisor.EndUnattributed
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case w.pressedByOther:
		return hypervisor.EndHostShutdown
	case !w.complete && time.Since(since) < powerButtonWindow:
		// The button may have been pressed before this session subscribed. Also, if the guest shut down while libvirtd
		// was not running, libvirtd ends its QEMU later, and that may be the only event that arrives.
		return hypervisor.EndUnattributed
	case !w.causedByGuest:
		return hypervisor.EndHostShutdown
	}
	return hypervisor.EndPoweroff
}
