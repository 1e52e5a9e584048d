package dhcp

import (
	"encoding/binary"
	"math"
	"net"
	"time"
)

// Flags and option types of a router advertisement, the ICMPv6 message from which a guest learns its router and subnet
// (RFC 4861 and RFC 4191).
const (
	flagManaged   = 0x80 // addresses come from DHCPv6
	flagOther     = 0x40 // other settings, such as DNS servers, also come from DHCPv6
	preferenceLow = 0x18 // guests prefer other routers to this one
	// A prefix is reachable without a router; the flag "autonomous" stays unset, so guests do not invent addresses.
	flagOnLink = 0x80

	optionSourceMAC = 1  // the router's MAC address
	optionPrefix    = 3  // the subnet's address range
	optionMTU       = 5  // the largest packet size on the link
	optionRoute     = 24 // a route through this router
)

// advertisement returns the router advertisement for one interface, without its checksum.
//
// The header's field for the default route's lifetime holds at most 18 hours, so a route option repeats that route with
// the longer leaseTime. For an interface without IPv6 addresses, the lifetime is zero, which removes the route. The
// route of a secondary interface has a low preference, so that a guest's packets leave through its primary interface.
func advertisement(g guest6, routerMAC net.HardwareAddr) []byte {
	const guestHops = 64
	lease, route := uint32(leaseTime/time.Second), uint32(0)
	if g.getsDefaultRoute {
		route = lease
	}
	var preference byte
	if !g.primary && g.getsDefaultRoute { // RFC 4191, section 2.2, requires the medium preference with a lifetime of zero
		preference = preferenceLow
	}

	be := binary.BigEndian
	b := []byte{routerAdvertisement, 0, 0, 0, guestHops, flagManaged | flagOther | preference}
	b = be.AppendUint16(b, uint16(min(route, math.MaxUint16)))
	b = append(b, make([]byte, 8)...) // zero timers: guests keep their defaults for neighbor discovery

	// The second byte of an option is its length in units of 8 bytes.
	b = append(append(b, optionSourceMAC, 1), routerMAC...)
	b = be.AppendUint32(append(b, optionMTU, 1, 0, 0), uint32(g.mtu))
	b = append(b, optionPrefix, 4, byte(g.subnet.Bits()), flagOnLink)
	b = be.AppendUint32(be.AppendUint32(b, lease), lease) // the prefix's valid lifetime and preferred lifetime
	b = append(append(b, 0, 0, 0, 0), g.subnet.Addr().AsSlice()...)
	return be.AppendUint32(append(b, optionRoute, 1, 0, preference), route)
}

// advertisementDelays are the pauses between the advertisements that an interface gets without asking ("unsolicited").
// The sequence restarts when the interface changes, and the last pause repeats. The first pauses are short, because a
// guest may miss an advertisement while it boots or migrates.
var advertisementDelays = []time.Duration{4 * time.Second, 16 * time.Second, 10 * time.Minute}

// schedule decides when each interface gets an unsolicited advertisement. Its keys are MAC addresses.
type schedule map[string]scheduleEntry

// scheduleEntry is the advertisement schedule of one interface.
type scheduleEntry struct {
	fingerprint string    // summarizes the interface's settings; a different value restarts the schedule
	sent        int       // advertisements sent since the schedule restarted
	next        time.Time // when the next advertisement is due
}

// due returns the interfaces that need an advertisement now, and schedules their next one. It forgets the interfaces that
// are not in all.
func (s *schedule) due(all []guest6, now time.Time) (out []guest6) {
	next := make(schedule, len(all))
	for _, g := range all {
		e := (*s)[string(g.mac)]
		if state := g.fingerprint(); e.fingerprint != state {
			e = scheduleEntry{fingerprint: state, next: now}
		}
		if !now.Before(e.next) {
			e.next = now.Add(advertisementDelays[min(e.sent, len(advertisementDelays)-1)])
			e.sent++
			out = append(out, g)
		}
		next[string(g.mac)] = e
	}

	*s = next
	return out
}
