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
// guest powered itself off, `virsh shutdown` or libvirt-guests.service pressed its power button, or QEMU got SIGTERM.
// QEMU's events tell these cases apart.
type lastWords struct {
	whole   bool          // no event was missed since the guest was last started or reset
	ours    int           // Mica's presses of the power button whose events have not arrived yet
	pressed bool          // something other than Mica pressed the power button
	itself  bool          // the guest, and not a signal to QEMU, caused the shutdown
	down    chan struct{} // closed when the SHUTDOWN event arrives
}

// powerButtonWindow is how long a guest may take to shut down after a press of the power button. It is the time that
// libvirt-guests.service allows.
const pressLimit = 5 * time.Minute

// subscribeQEMUEvents registers a new session for QEMU's shutdown events. It discards the events of earlier sessions,
// because later events may have been missed.
func (d *Driver) listen(s *session, l *golibvirt.Libvirt) error {
	d.mu.Lock()
	d.words, d.listening = map[string]*lastWords{}, time.Now()
	d.mu.Unlock()

	s.conn.hear.Store(new(d.hear))
	const regex = 1 // VIR_CONNECT_DOMAIN_QEMU_MONITOR_EVENT_REGISTER_REGEX
	_, err := l.QEMUConnectDomainMonitorEventRegister(nil, golibvirt.OptString{"^(POWERDOWN|SHUTDOWN|RESET)$"}, regex)
	if _, refused := errors.AsType[golibvirt.Error](err); refused { // everything else works without these events
		d.opt.Log.Warn("libvirt does not report shutdown reasons: no shutdown will be treated as initiated by the guest", "err", err)
		return nil
	}
	return err
}

// shutdownEventsOf returns the instance's record, and creates it if necessary. The caller holds mu.
func (d *Driver) wordsOf(instance string) *lastWords {
	w := d.words[instance]
	if w == nil {
		w = &lastWords{down: make(chan struct{})}
		d.words[instance] = w
	}
	return w
}

// handleQEMUEvent records an event from a guest's QEMU.
func (d *Driver) hear(e qemuEvent) {
	instance, ours := strings.CutPrefix(e.domain, d.opt.Prefix+"-")
	if !ours {
		return
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	w := d.wordsOf(instance)
	switch e.name {
	case "POWERDOWN": // the power button was pressed
		if w.ours > 0 {
			w.ours--
			return
		}
		w.pressed = true
	case "RESET":
		d.words[instance] = &lastWords{whole: true, down: make(chan struct{})}
	case "SHUTDOWN":
		select {
		case <-w.down: // a second SHUTDOWN follows when libvirt ends the QEMU of a guest that has shut down
		default:
			w.itself = e.guest
			close(w.down)
		}
	}
}

// resetShutdownEvents discards the events of the instance's previous boot.
func (d *Driver) startAnew(instance string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.words[instance] = &lastWords{whole: true, down: make(chan struct{})}
}

// countOwnPress records that Mica is about to press the power button (n = 1), or that the press has failed (n = -1).
func (d *Driver) press(instance string, n int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	w := d.wordsOf(instance)
	w.ours = max(w.ours+n, 0)
}

// shutdownCause determines who caused the end of a guest that libvirt reports as shut down. Without an event from QEMU,
// it returns EndUnattributed.
func (d *Driver) whoShutDown(ctx context.Context, instance string) hypervisor.End {
	d.mu.Lock()
	w, since := d.wordsOf(instance), d.listening
	d.mu.Unlock()

	late := time.NewTimer(2 * time.Second)
	defer late.Stop()
	select {
	case <-w.down: // libvirtd may deliver the event shortly after it reports the state
	case <-late.C:
		return hypervisor.EndUnseen
	case <-ctx.Done():
		return hypervisor.EndUnseen
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case w.pressed:
		return hypervisor.EndOutside
	case !w.whole && time.Since(since) < pressLimit:
		// The button may have been pressed before this session subscribed. Also, if the guest shut down while libvirtd
		// was not running, libvirtd ends its QEMU later, and that may be the only event that arrives.
		return hypervisor.EndUnseen
	case !w.itself:
		return hypervisor.EndOutside
	}
	return hypervisor.EndPoweroff
}
