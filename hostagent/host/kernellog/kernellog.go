// Package kernellog finds what the kernel has reported about a host: security denials that concern guests, failing disks and
// hung network cards. None of these faults shows in an API's response, or only as "Permission denied".
//
// No single log has everything:
//
//   - The kernel's buffer, /dev/kmsg, always exists. It is small, and empty after a reboot.
//   - While auditd runs, the kernel sends denials to auditd and not to its buffer.
//   - systemd's journal keeps the kernel's messages of earlier boots, and has denials if it listens to the audit socket.
//
// Without auditd, the kernel prints at most ten audit records in five seconds (kernel.printk_ratelimit), and drops the rest.
// A running agent therefore records the denials itself: see Record.
package kernellog

import (
	"context"
	"errors"
	"slices"
	"time"
)

// Kind says what went wrong.
type Kind string

// The kinds of Event.
const (
	// Denial is an access that AppArmor or SELinux refused to a guest, to libvirt or to a program that Mica runs.
	Denial Kind = "denial"
	// IOError is a failed request to a disk, or damage that a file system has found.
	IOError Kind = "io-error"
	// HungNIC is a network card that has stopped sending.
	HungNIC Kind = "hung-nic"
)

// Event is one message of the kernel.
type Event struct {
	Time time.Time `json:"time"`
	Kind Kind      `json:"kind"`
	// Subject is the AppArmor profile or SELinux type that was denied, the disk, or the network interface.
	Subject string `json:"subject"`
	// Domain is the UUID of the libvirt domain that a denial concerns. It is empty if the logs do not name a domain, as for
	// most denials of libvirt's own programs.
	Domain string `json:"domain,omitempty"`
	// Line is the first line of the message, without the log's prefix.
	Line string `json:"line"`
}

// readLimit ends a journalctl that hangs.
const readLimit = 2 * time.Minute

// Read returns the events at or after since, oldest first. It needs root.
//
// If a log cannot be read, Read returns an error together with the events of the other logs.
func Read(since time.Time) ([]Event, error) {
	ctx, cancel := context.WithTimeout(context.Background(), readLimit)
	defer cancel()

	return ReadContext(ctx, since)
}

// ReadContext is like Read, but stops when ctx ends.
func ReadContext(ctx context.Context, since time.Time) ([]Event, error) {
	c := newCollector(since)

	// The journal comes first, because its times are better than those that readBuffer computes.
	err := errors.Join(
		readJournal(ctx, since, c.add),
		readBuffer(bufferDevice, c.add),
		readAuditLogs("/", since, c.add),
		readRecorded(recordFile, c.add),
	)
	c.guests.addRunning("/")

	return c.result(), err
}

// record is a message from any of the logs.
type record struct {
	time time.Time
	// uptime identifies a message of the kernel's buffer in each log that has it. It is zero for audit records.
	uptime time.Duration
	text   string
}

// collector turns records into events, and drops those that it has seen in another log.
type collector struct {
	since  time.Time
	seen   map[record]bool
	events []Event
	guests guestLabels
}

func newCollector(since time.Time) *collector {
	// The audit system reads a clock that only advances with the kernel's tick, which takes at most 10 ms.
	return &collector{since: since.Add(-10 * time.Millisecond), seen: map[record]bool{}, guests: guestLabels{}}
}

func (c *collector) add(r record) {
	c.guests.addAudited(r.text)

	event, found := classify(r)
	if !found || event.Time.Before(c.since) {
		return
	}

	key := record{uptime: r.uptime, text: event.Line}
	if event.Kind == Denial {
		key = record{time: event.Time, text: event.Line}
	}
	if c.seen[key] {
		return
	}

	c.seen[key] = true
	c.events = append(c.events, event)
}

func (c *collector) result() []Event {
	for i, event := range c.events {
		if event.Kind == Denial && event.Domain == "" {
			c.events[i].Domain = c.guests.domainOf(event.Line)
		}
	}

	slices.SortStableFunc(c.events, func(a, b Event) int { return a.Time.Compare(b.Time) })
	return c.events
}

func classify(r record) (Event, bool) {
	if event, found := denial(r); found {
		return event, true
	}
	return hardwareFault(r)
}
