package libvirt

import (
	"encoding/binary"
	"encoding/json"
	"errors"
)

// qemuEvent is an event from a guest's QEMU, such as SHUTDOWN.
type qemuEvent struct {
	domain        string // libvirt's name of the guest
	name          string // the kind of event, such as "SHUTDOWN"
	causedByGuest bool   // the guest, and not the host, caused the event
}

// eventParser extracts QEMU's events from the byte stream that libvirtd sends. It is needed because go-libvirt drops
// events without details, such as POWERDOWN, which reports a press of the power button.
type eventParser struct {
	head    [headerSize]byte // the header of the message being received
	headLen int              // bytes of head received so far
	skip    int              // remaining bytes of a message that is not an event
	payload []byte           // the body of the event being received; its capacity is the full size
}

// Constants of libvirt's RPC protocol. Each message begins with seven fields of four bytes: length, program, version,
// procedure, type, serial and status.
const (
	headerSize       = 28         // in bytes
	qemuProgram      = 0x20008087 // the header's program number for QEMU-specific messages
	qemuMonitorEvent = 6          // the header's procedure number for an event from QEMU
	maxEventSize     = 1 << 20    // in bytes; larger events are skipped
)

// read consumes the next received bytes, and calls onEvent for each complete event. A message may be split across
// calls.
func (e *eventParser) read(b []byte, onEvent func(qemuEvent)) {
	for len(b) > 0 {
		switch {
		case e.skip > 0:
			n := min(e.skip, len(b))
			e.skip, b = e.skip-n, b[n:]
		case cap(e.payload) > 0:
			n := min(cap(e.payload)-len(e.payload), len(b))
			e.payload, b = append(e.payload, b[:n]...), b[n:]
			if len(e.payload) < cap(e.payload) {
				continue
			}
			if event, err := decodeEvent(e.payload); err == nil {
				onEvent(event)
			}
			e.payload = nil
		default:
			n := copy(e.head[e.headLen:], b)
			e.headLen, b = e.headLen+n, b[n:]
			if e.headLen == headerSize {
				e.beginMessage()
			}
		}
	}
}

// beginMessage parses a complete header, and prepares to collect or skip the message's body.
func (e *eventParser) beginMessage() {
	word := func(n int) uint32 { return binary.BigEndian.Uint32(e.head[4*n:]) }
	e.headLen = 0
	size := int(word(0)) - headerSize
	if word(1) == qemuProgram && word(3) == qemuMonitorEvent && size > 0 && size <= maxEventSize {
		e.payload = make([]byte, 0, size)
		return
	}
	e.skip = max(size, 0)
}

// decodeEvent decodes the body of an event message (libvirt's qemu_domain_monitor_event_msg). It is in XDR, a
// big-endian binary format. Its fields are the callback's ID, the domain (name, UUID and ID), the event's name,
// seconds, microseconds, and optional details in JSON.
func decodeEvent(b []byte) (qemuEvent, error) {
	short := false
	take := func(n int) []byte {
		if n < 0 || n > len(b) {
			short = true
			return nil
		}
		out := b[:n]
		b = b[n:]
		return out
	}
	number := func() int {
		if w := take(4); w != nil {
			return int(binary.BigEndian.Uint32(w))
		}
		return 0
	}
	text := func() string {
		n := number()
		s := take(n)
		take(-n & 3) // XDR pads strings to a multiple of four bytes
		return string(s)
	}

	var e qemuEvent
	number() // the callback's ID
	e.domain = text()
	take(16 + 4) // the domain's UUID and ID
	e.name = text()
	take(8 + 4) // seconds and microseconds
	if number() != 0 {
		var details struct{ Guest bool }
		if err := json.Unmarshal([]byte(text()), &details); err != nil {
			return e, err
		}
		e.causedByGuest = details.Guest
	}

	if short {
		return e, errors.New("truncated event")
	}
	return e, nil
}
