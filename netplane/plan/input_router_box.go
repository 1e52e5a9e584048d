package plan

import (
	"net"
	"net/netip"
)

// RouterBox is a gateway that forwards IPv4 packets between VPCs and VPN tunnels, without translating their addresses.
// Legs and tunnels are its ports. Each port has a table, which routes the packets that enter the box there.
type RouterBox struct {
	ID      string // the gateway's ID, such as vgw-...
	Account string // the owner; used only to limit each account's open connections
	Legs    []Leg
	Tunnels []VPNTunnel
	Tables  []BoxTable
}

// Leg is a router box's network interface in a VPC. Build adds it to that VPC's interfaces, as a router that allows all
// traffic. Subnets send packets to the box with a route to the leg's ID.
type Leg struct {
	ID        string // eni-...
	VPC       string
	SubnetID  string
	MAC       net.HardwareAddr
	PrivateIP netip.Addr
	Table     string // the ID of a BoxTable; if the box has no such table, the leg's packets are dropped
}

// TransitPeer is another VPC that a VPC reaches through a router box.
type TransitPeer struct {
	VPC   string
	CIDRs []netip.Prefix // its IPv4 blocks
	Legs  []string       // the IDs of the box's interfaces in the first VPC
}

// VPNTunnel is an encrypted tunnel between a router box and a device at another site.
type VPNTunnel struct {
	ID        string       // the connection's ID, a dash, and 1 or 2
	Table     string       // as in Leg
	WireGuard bool         // false means IPsec
	Outside   netip.Addr   // the public address of this end
	Peer      netip.Addr   // the public address of the other end; invalid if that end may connect from anywhere
	Inside    netip.Prefix // a link-local /30 for the two ends; this end has the first usable address
	BGP       bool         // the two ends exchange routes between their inside addresses
	// Sources are the blocks from which the other end may send. The addresses of the legs' VPCs, and of the VPCs that
	// are peered with them, are always excluded.
	Sources []netip.Prefix
	// The tunnel carries only packets between CloudBlock and SiteBlock.
	CloudBlock, SiteBlock netip.Prefix
	// Up means that the tunnel can carry packets now. The host agent observes that.
	Up bool
}

// BoxTable is a route table of a router box.
type BoxTable struct {
	ID     string
	Routes []BoxRoute
}

// BoxRoute is a route of a BoxTable.
type BoxRoute struct {
	To netip.Prefix
	// Targets are IDs of legs and tunnels, best first. Tunnels that are down are skipped, unless all targets are down.
	// A route without a target drops its packets.
	Targets []string
}
