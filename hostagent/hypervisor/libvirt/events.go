package libvirt

import (
	"context"
	"fmt"
	"strings"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Events implements hypervisor.Hypervisor. The channel delivers hints that a guest may have changed, and is closed when
// ctx ends.
func (d *Driver) Events(ctx context.Context) <-chan hypervisor.Event {
	ch := make(chan hypervisor.Event, 256)
	d.mu.Lock()
	d.subscribers[ch] = struct{}{}
	d.mu.Unlock()
	context.AfterFunc(ctx, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		delete(d.subscribers, ch)
		close(ch)
	})
	return ch
}

// report sends an event to every subscriber. A subscriber whose channel is full loses the event, and notices the change
// at its next Observe.
func (d *Driver) report(instance, what string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for ch := range d.subscribers {
		select {
		case ch <- hypervisor.Event{Instance: instance, What: what}:
		default:
		}
	}
}

// subscribe registers a new connection to libvirtd for libvirt's events. It then reports that any guest may have
// changed, because events were lost while there was no connection. Subscriptions are never cancelled, because
// cancelling one on an open connection can deadlock go-libvirt.
func (d *Driver) subscribe(s *session) error {
	forever := context.Background()
	err := s.callWithTimeout(forever, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		if err := d.subscribeQEMUEvents(s, l); err != nil {
			return err
		}

		life, err := l.LifecycleEvents(forever)
		if err != nil {
			return err
		}
		go func() {
			for e := range life {
				d.handlePanicEvent(e)
				d.handleEvent(e.Dom.Name, lifecycleEventName(e.Event), false)
			}
		}()

		reboots, err := l.SubscribeEvents(forever, golibvirt.DomainEventIDReboot, nil)
		if err != nil {
			return err
		}
		go func() {
			for e := range reboots {
				if m, ok := e.(*golibvirt.DomainEventCallbackRebootMsg); ok {
					d.handleEvent(m.Msg.Dom.Name, "rebooted", true)
				}
			}
		}()

		// A hot-unplug completes later, when the guest releases the device.
		removed, err := l.SubscribeEvents(forever, golibvirt.DomainEventIDDeviceRemoved, nil)
		if err != nil {
			return err
		}
		go func() {
			for e := range removed {
				if m, ok := e.(*golibvirt.DomainEventCallbackDeviceRemovedMsg); ok {
					d.handleEvent(m.Msg.Dom.Name, "released "+m.Msg.DevAlias, false)
				}
			}
		}()

		return d.subscribeWatchdogs(l)
	})
	if err != nil {
		return fmt.Errorf("subscribe to events: %w", err)
	}

	d.report("", "connected")
	return nil
}

// subscribeWatchdogs subscribes to the expiry of guests' watchdogs, the timers that detect a hung guest. Mica only
// records the event: QEMU resets the guest by itself, even while Mica's host agent is not running.
func (d *Driver) subscribeWatchdogs(l *golibvirt.Libvirt) error {
	expired, err := l.SubscribeEvents(context.Background(), golibvirt.DomainEventIDWatchdog, nil)
	if err != nil {
		return err
	}

	go func() {
		for e := range expired {
			if m, ok := e.(*golibvirt.DomainEventCallbackWatchdogMsg); ok {
				d.recordWatchdogExpiry(m.Msg.Dom.Name)
			}
		}
	}()
	return nil
}

// recordWatchdogExpiry notes the time and tells the subscribers, if domain is libvirt's name for one of Mica's guests.
func (d *Driver) recordWatchdogExpiry(domain string) {
	instance, ours := strings.CutPrefix(domain, d.opt.Prefix+"-")
	if !ours {
		return
	}

	d.mu.Lock()
	c := d.reboots[instance]
	c.watchdog = time.Now()
	d.reboots[instance] = c
	d.mu.Unlock()
	d.report(instance, "watchdog")
}

// handleEvent forwards a libvirt event, described by what, to the subscribers if domain names one of Mica's guests. If
// reboot is set, it also counts a reboot.
func (d *Driver) handleEvent(domain, what string, reboot bool) {
	instance, ours := strings.CutPrefix(domain, d.opt.Prefix+"-")
	if !ours {
		return
	}

	if reboot {
		d.mu.Lock()
		d.reboots[instance] = d.reboots[instance].add(time.Now())
		d.mu.Unlock()
	}
	d.report(instance, what)
}

// expectReboot makes the guest's next reset count as a new reboot. Resets in quick succession normally count as one,
// because the BIOS causes several for each reboot.
func (d *Driver) expectReboot(instance string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if c, ok := d.reboots[instance]; ok {
		d.reboots[instance] = c.endBurst()
	}
}

// forgetEvents discards the reboots and shutdowns that were recorded for an instance.
func (d *Driver) forgetEvents(instance string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.reboots, instance)
	delete(d.shutdowns, instance)
}

// lifecycleEventName returns the name of one of libvirt's lifecycle events (virDomainEventType), for the log.
func lifecycleEventName(event int32) string {
	words := []string{"defined", "undefined", "started", "suspended", "resumed", "stopped", "shutdown", "pmsuspended", "crashed"}
	if event < 0 || int(event) >= len(words) {
		return fmt.Sprintf("lifecycle %d", event)
	}
	return words[event]
}
