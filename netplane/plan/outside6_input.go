package plan

import "net/netip"

// Outside6 configures IPv6 between this host's VPCs and networks outside the cloud. The zero value allows no such
// traffic.
type Outside6 struct {
	Mode Mode6
	// Pool contains the IPv6 blocks of all VPCs. It is invalid if it is unknown.
	Pool netip.Prefix
	// Uplinks are the host's devices through which guests may open IPv6 connections.
	Uplinks []string
	// LANPrefix is the LAN's current /64 prefix. Mode6LAN passes no traffic without it.
	LANPrefix netip.Prefix
	LANLink   string // the name of the host's device on that LAN
	// LANIDs maps each guest address to the low 64 bits of its address in LANPrefix. An address without an entry cannot
	// reach the outside.
	LANIDs map[netip.Addr]uint64
	// Withdrawn has the IDs of interfaces whose guests no longer run on this host. They get no outside access, because
	// another host may have their addresses by now.
	Withdrawn map[string]bool
}

// Mode6 selects how IPv6 traffic reaches the outside.
type Mode6 string

// The values of Mode6.
const (
	Mode6Off    Mode6 = "off"    // no IPv6 traffic with the outside
	Mode6Routed Mode6 = "routed" // the site's routers have routes to the VPCs' blocks, so nothing is translated
	Mode6LAN    Mode6 = "lan"    // guests appear with addresses in LANPrefix, and the host translates them
)
