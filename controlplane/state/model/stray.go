package model

import (
	"net/netip"
	"time"
)

// Stray is a guest that runs on a host, and that the state does not know as that host's: it was
// launched after the backup that the state was restored from, or the log was lost. It holds its
// room and its addresses until it is adopted or ended.
type Stray struct {
	ID       string // StrayID(host, instance)
	Host     string
	Instance string
	Epoch    int64
	Phase    Phase
	Since    time.Time // when it was first reported
	Owned

	VCPUs     int
	MemoryMiB int
	Pinning   Pinning `since:"10"`
	// Addresses are the private ones, by subnet: Key(subnet, address). Public are those that
	// stand for them.
	Addresses []string
	Public    []netip.Addr
	VPCs      []string
	Groups    []string
	// Devices are the names of the host devices that it has.
	Devices []string `since:"10"`
	// Assignment is what the host was last told of it, and of its root volume: an encoded
	// KeptGuest of the agents' protocol.
	Assignment []byte `sealed:"own"`
}

// StrayID names a stray guest.
func StrayID(host, instance string) string { return host + "/" + instance }

// Holds reports whether it takes room on its host.
func (s *Stray) Holds() bool { return s.Phase < PhaseEnded }
