package ntp

import (
	"encoding/binary"
	"time"

	"golang.org/x/sys/unix"
)

// packet is an NTP message (RFC 5905, section 7.3) without extensions.
type packet struct {
	Mode            byte // packs the leap indicator (2 bits), the version (3 bits) and the mode (3 bits)
	Stratum         byte // the server's distance from a reference clock
	Poll, Precision int8 // the polling interval and the clock's precision, as powers of two in seconds
	// The delay and error relative to the reference clock; seconds with 16 fractional bits.
	RootDelay, RootDispersion uint32
	ReferenceID               [4]byte // names the server's time source
	// When the clock was last set, the request was sent, the request arrived, and the reply was sent.
	Reference, Originate, Receive, Transmit uint64 // in seconds since 1900, with 32 fractional bits
}

const (
	packetLen  = 48 // in bytes
	modeClient = 3  // the mode of a request
	modeServer = 4  // the mode of a reply

	stratumLocal   = 10  // the conventional stratum of a clock with an unknown source
	stratumUnknown = 0   // sent by a server that is not synchronized
	precision      = -20 // the clock precision that replies state: 2^-20 seconds, about a microsecond
)

// localClockID is the conventional ReferenceID of a server that uses its local clock and cannot name an upstream
// server.
var localClockID = [4]byte{127, 127, 1, 1}

// Leap indicators, which announce a leap second.
const (
	leapNone    = 0 // no leap second is due
	leapInsert  = 1 // the day's last minute has 61 seconds
	leapDelete  = 2 // the day's last minute has 59 seconds
	leapUnknown = 3 // the clock is not synchronized
)

// Clock is the synchronization state of the host's clock.
type Clock struct {
	Synchronized bool
	MaxError     time.Duration // the kernel's upper bound for the clock's error
	leap         byte          // the leap indicator for replies, such as leapNone
}

// HostClock reads the clock's state from the kernel, where the host's NTP daemon maintains it.
func HostClock() (Clock, error) {
	var t unix.Timex
	state, err := unix.Adjtimex(&t)
	if err != nil {
		return Clock{}, err
	}
	return clockOf(state, t.Status, time.Duration(t.Maxerror)*time.Microsecond), nil
}

// clockOf builds a Clock from the return value, status flags and maximum error of the system call adjtimex.
func clockOf(state int, status int32, maxError time.Duration) Clock {
	c := Clock{Synchronized: state != unix.TIME_ERROR && status&unix.STA_UNSYNC == 0, MaxError: maxError}
	switch {
	case !c.Synchronized:
		c.leap = leapUnknown
	case state == unix.TIME_INS:
		c.leap = leapInsert
	case state == unix.TIME_DEL:
		c.leap = leapDelete
	}
	return c
}

// answer returns the reply to the request in b, which arrived at the time received. The reply's Transmit time is set
// later, by bytes. It returns false if b is not a valid client request.
func answer(b []byte, c Clock, received time.Time) (packet, bool) {
	var req packet
	if len(b) < packetLen {
		return req, false
	}
	if _, err := binary.Decode(b, binary.BigEndian, &req); err != nil {
		return req, false
	}
	version := req.Mode >> 3 & 7
	if req.Mode&7 != modeClient || version < 1 || version > 4 {
		return req, false
	}

	rep := packet{
		Mode: c.leap<<6 | version<<3 | modeServer, Stratum: stratumLocal, Poll: req.Poll, Precision: precision,
		RootDispersion: uint32(min(c.MaxError.Seconds(), 1<<15) * (1 << 16)), ReferenceID: localClockID,
		Reference: timestamp(received), Originate: req.Transmit, Receive: timestamp(received),
	}
	if !c.Synchronized {
		rep.Stratum, rep.ReferenceID = stratumUnknown, [4]byte{'I', 'N', 'I', 'T'}
	}
	return rep, true
}

// bytes encodes the packet with sent as its transmit time.
func (p packet) bytes(sent time.Time) []byte {
	p.Transmit = timestamp(sent)
	b, err := binary.Append(make([]byte, 0, packetLen), binary.BigEndian, p)
	if err != nil {
		panic(err) // cannot happen: encoding fails only for types without a fixed size
	}
	return b
}

// unixEpochOffset is the number of seconds from NTP's epoch (1900) to the Unix epoch (1970).
const unixEpochOffset = 2208988800

// timestamp converts a time to NTP's format, which wraps around in 2036.
func timestamp(t time.Time) uint64 {
	seconds := uint64(t.Unix() + unixEpochOffset)
	return seconds<<32 | uint64(t.Nanosecond())<<32/uint64(time.Second)
}
