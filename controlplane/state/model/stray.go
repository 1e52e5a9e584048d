package model

import (
	"net/netip"
	"time"
)

// Stray is a guest that runs on a host although the state does not assign it to that host. This happens if the guest
// was launched after the backup that the state was restored from, or if the log was lost. A stray guest holds its
// capacity and its addresses until it is adopted or terminated.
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
	Pinning   Pinning `since:"10,optional"`
	// Addresses are the guest's private addresses, each as Key(subnet, address). Public are the public addresses that
	// map to them.
	Addresses []string
	Public    []netip.Addr
	VPCs      []string
	Groups    []string
	// Devices are the names of the host devices that it has.
	Devices []string `since:"10,optional"`
	// Assignment is the host's last assignment for the guest and its root volume, as an encoded KeptGuest message of
	// the agent protocol.
	Assignment []byte `sealed:"own"`
}

// StrayID returns the key of a stray guest.
func StrayID(host, instance string) string { return host + "/" + instance }

// Holds reports whether the guest uses capacity on its host.
func (s *Stray) Holds() bool { return s.Phase < PhaseEnded }
