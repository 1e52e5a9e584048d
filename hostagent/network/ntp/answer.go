package ntp

import (
	"encoding/binary"
	"time"

	"golang.org/x/sys/unix"
)

// packet is an NTP message (RFC 5905, section 7.3) without extensions.
type packet struct {
	Mode                                    byte // leap indicator, version and mode: 2, 3 and 3 bits
	Stratum                                 byte
	Poll, Precision                         int8
	RootDelay, RootDispersion               uint32 // seconds, 16 bits of them after the point
	ReferenceID                             [4]byte
	Reference, Originate, Receive, Transmit uint64 // seconds since 1900, 32 bits after the point
}

const (
	packetLen  = 48
	modeClient = 3
	modeServer = 4

	stratumLocal   = 10 // by convention that of a clock whose source is not known
	stratumUnknown = 0  // what a server without the time says
	precision      = -20
)

// localClock is the reference of a clock that follows no server it could name.
var localClock = [4]byte{127, 127, 1, 1}

// Leap indicators.
const (
	leapNone    = 0
	leapInsert  = 1
	leapDelete  = 2
	leapUnknown = 3 // the clock is not synchronized
)

// Clock is what is known of the host's clock.
type Clock struct {
	Synchronized bool
	MaxError     time.Duration // how far it may be off
	leap         byte
}

// HostClock asks the kernel what the host's NTP daemon has told it.
func HostClock() (Clock, error) {
	var t unix.Timex
	state, err := unix.Adjtimex(&t)
	if err != nil {
		return Clock{}, err
	}
	return clockOf(state, t.Status, time.Duration(t.Maxerror)*time.Microsecond), nil
}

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

// answer returns the answer to a client's request that came at received, except the
// transmit time, or false if it is none.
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
		RootDispersion: uint32(min(c.MaxError.Seconds(), 1<<15) * (1 << 16)), ReferenceID: localClock,
		Reference: timestamp(received), Originate: req.Transmit, Receive: timestamp(received),
	}
	if !c.Synchronized {
		rep.Stratum, rep.ReferenceID = stratumUnknown, [4]byte{'I', 'N', 'I', 'T'}
	}
	return rep, true
}

// bytes is the packet as it is sent at a moment.
func (p packet) bytes(sent time.Time) []byte {
	p.Transmit = timestamp(sent)
	b, err := binary.Append(make([]byte, 0, packetLen), binary.BigEndian, p)
	if err != nil {
		panic(err) // the type has a fixed size
	}
	return b
}

// sinceEpoch is from 1900 to 1970, in seconds.
const sinceEpoch = 2208988800

// timestamp wraps around in 2036, as NTP's does.
func timestamp(t time.Time) uint64 {
	seconds := uint64(t.Unix() + sinceEpoch)
	return seconds<<32 | uint64(t.Nanosecond())<<32/uint64(time.Second)
}
