package plan

import "net/netip"

// Outside6 says how IPv6 packets get from this host's VPCs to the outside. The zero value lets none through.
type Outside6 struct {
	Mode Mode6
	// Pool contains the blocks of all VPCs. Invalid means that it is not known.
	Pool netip.Prefix
	// Uplinks are the devices by which guests may open IPv6 connections.
	Uplinks []string
	// LANPrefix is the current /64 of the device LANLink. Without it, Mode6LAN lets nothing through.
	LANPrefix netip.Prefix
	LANLink   string
	// LANIDs has the low 64 bits that each guest address gets behind LANPrefix. An address without an entry stays in its VPC.
	LANIDs map[netip.Addr]uint64
	// Withdrawn has the IDs of interfaces whose guests have ended here. Another host may have their addresses by now.
	Withdrawn map[string]bool
}

// Mode6 is a way to the outside for IPv6.
type Mode6 string

// The ways to the outside for IPv6.
const (
	Mode6Off    Mode6 = "off"
	Mode6Routed Mode6 = "routed" // the owner's routers know the way to the VPCs' blocks, and nothing is translated
	Mode6LAN    Mode6 = "lan"    // addresses are translated into the uplink's /64, where the host answers for them
)
