package model

import (
	"encoding/binary"
	"net/netip"
)

// HostEdge is what a host last reported about its connection to the networks outside the cloud.
type HostEdge struct {
	BGP        []BGPSession // in the order of the host's settings
	BGPProblem string       // why BIRD does not run, or does not have the current configuration
	IPv6       HostIPv6
}

// BGPSession is a host's session with one of its BGP peers.
type BGPSession struct {
	Peer  string // its address
	AS    int64
	State string // BGPEstablished or "Down"
	Error string // why the last attempt or session failed; empty while the session is established
}

// BGPEstablished is the state of a session that carries routes.
const BGPEstablished = "Established"

// HostIPv6 says how IPv6 packets get from a host's guests to the outside.
type HostIPv6 struct {
	// Mode is one of the IPv6Outside constants. It is empty if the host's release has no IPv6.
	Mode string
	// LANPrefix is the current /64 of the host's uplink. It is zero if the uplink has none, and in the other modes.
	LANPrefix netip.Prefix
	// Problem says why no IPv6 packet can leave, although the mode is not IPv6OutsideOff.
	Problem string
	// Addresses are the host's own addresses. Guests on other hosts cannot reach them.
	Addresses []netip.Addr
}

// The values of HostIPv6.Mode.
const (
	IPv6OutsideRouted = "routed" // guests keep their addresses
	IPv6OutsideLAN    = "lan"    // guests appear in the uplink's /64
	IPv6OutsideOff    = "off"
)

// Outside returns the address under which a guest's address appears beyond this host, or the zero Addr if it has none.
func (h HostIPv6) Outside(a IPv6Address) netip.Addr {
	switch {
	case h.Mode == IPv6OutsideRouted:
		return a.IP
	case h.Mode == IPv6OutsideLAN && h.LANPrefix.IsValid():
		b := h.LANPrefix.Addr().As16()
		binary.BigEndian.PutUint64(b[8:], a.LANID())
		return netip.AddrFrom16(b)
	}
	return netip.Addr{}
}
