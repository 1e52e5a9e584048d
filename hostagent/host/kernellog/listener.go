package kernellog

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// A Listener hears denials as they happen, including those that reach no log. libvirt loads a guest's AppArmor profile about ten
// times in a launch, and each load is an audit record. Without auditd, those records use up the kernel's rate limit just before
// QEMU starts. The kernel's audit socket has no such limit.
//
// The zero value is ready to use.
type Listener struct {
	mu      sync.Mutex
	denials []Event
}

// maxHeard is how many denials a Listener keeps.
const maxHeard = 1000

// Run listens until ctx ends, and logs at most one denial a minute. It needs root in the machine's own network
// namespace; elsewhere, as in a container, it hears nothing.
func (l *Listener) Run(ctx context.Context, log *slog.Logger) {
	socket, err := openAuditSocket()
	if err != nil {
		log.Debug("not listening for security denials", "err", err)
		return
	}
	defer socket.Close()
	defer context.AfterFunc(ctx, func() { _ = socket.Close() })()

	buffer := make([]byte, 16<<10) // an audit record has less than 9000 bytes
	var logged time.Time
	for {
		n, err := socket.Read(buffer)
		if errors.Is(err, unix.ENOBUFS) { // records were lost, but the socket still works
			continue
		}
		if err != nil {
			return
		}

		// A guest can repeat an access forever, and must not fill Mica's log.
		if event, found := l.hear(buffer[:n]); found && time.Since(logged) > time.Minute {
			logged = time.Now()
			log.Warn("the host's security policy has denied an access", "denial", event.Line)
		}
	}
}

func openAuditSocket() (*os.File, error) {
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, unix.NETLINK_AUDIT)
	if err != nil {
		return nil, fmt.Errorf("open the audit socket: %w", err)
	}
	socket := os.NewFile(uintptr(fd), "audit socket")

	// This group gets a copy of each record, so auditd and the journal still get theirs.
	if err := unix.Bind(fd, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: unix.AUDIT_NLGRP_READLOG}); err != nil {
		return nil, errors.Join(fmt.Errorf("join the audit group: %w", err), socket.Close())
	}
	return socket, nil
}

// hear keeps the denial in a netlink message, if it has one that concerns guests.
func (l *Listener) hear(message []byte) (Event, bool) {
	// Each record is one datagram, and the header has its type after its length.
	if len(message) < unix.NLMSG_HDRLEN || binary.NativeEndian.Uint16(message[4:]) != unix.AUDIT_AVC {
		return Event{}, false
	}

	text := strings.TrimRight(string(message[unix.NLMSG_HDRLEN:]), "\x00\n")
	event, found := denial(record{text: text})
	if !found {
		return Event{}, false
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.denials = append(l.denials[max(0, len(l.denials)-maxHeard+1):], event)
	return event, true
}

// Read is ReadContext, with the denials that only the Listener has heard.
func (l *Listener) Read(ctx context.Context, since time.Time) ([]Event, error) {
	events, err := ReadContext(ctx, since)

	l.mu.Lock()
	defer l.mu.Unlock()
	for _, heard := range l.denials {
		isLogged := slices.ContainsFunc(events, func(e Event) bool { return e.Line == heard.Line })
		if !isLogged && !heard.Time.Before(since) {
			events = append(events, heard)
		}
	}

	slices.SortStableFunc(events, func(a, b Event) int { return a.Time.Compare(b.Time) })
	return events, err
}
