// Package routerbox describes the data plane of gateways. A router box forwards packets between legs, which are its
// interfaces in VPCs, and the tunnels of VPN connections. The package derives each box from the gateway's rows, chooses
// its host, and records that host's reports. See DESIGN.md.
package routerbox

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Box is a gateway as its host and the reachability analysis see it. Legs and tunnels are its ports. Each port has a
// table, which routes the packets that enter the box there.
type Box struct {
	ID string // the gateway's ID
	model.Owned
	Zone    string // the zone in which it should run; empty if any will do
	ASN     int64  // for BGP
	Legs    []Leg
	Tunnels []Tunnel
	Tables  []Table
}

// Leg is a box's network interface in a VPC. It has no security groups and no source/destination check.
type Leg struct {
	ID      string // eni-...
	VPC     string
	Subnet  string
	MAC     string
	Address netip.Addr
	Table   string // if the box has no such table, the leg's packets are dropped
	// Attachment is the ID of the leg's attachment to a transit gateway, or empty.
	Attachment string
	// Hidden means that neither the interface nor its subnet has a row. Such a subnet has no network ACL, and routes only
	// to the VPC's own addresses.
	Hidden bool
}

// Tunnel is a tunnel of a VPN connection that has everything that it needs to run.
type Tunnel struct {
	ID         string // see TunnelID
	Connection *model.VPNConnection
	Index      int // in the connection's tunnels
	Peer       *model.CustomerGateway
	Table      string // as in Leg
	Attachment string // as in Leg
	// Sources are the blocks from which the other site may send, except for the Box's CloudBlocks.
	Sources []netip.Prefix
	// Announced are the blocks that the other site can reach through the tunnel.
	Announced []netip.Prefix
}

// Table is a route table of a box.
type Table struct {
	ID     string
	Routes []Route // with distinct destinations
}

// Route is a route of a box.
type Route struct {
	Destination netip.Prefix
	// Targets are IDs of legs and tunnels, best first. Tunnels that are down are skipped, unless all targets are down.
	// Without a target, the route drops its packets.
	Targets []string
}

// Describe returns the box of a gateway, or nil if the gateway does not exist. The result does not depend on hosts, and
// is also defined for a gateway that needs no RouterBox row.
func Describe(r store.Reader, gateway string) *Box {
	if g := store.VPNGateways.Get(r, gateway); g != nil {
		return describeVPNGateway(r, g)
	}
	if g := store.TransitGateways.Get(r, gateway); g != nil {
		return describeTransitGateway(r, g)
	}
	return nil
}

// IsGateway reports whether an ID is that of a kind of gateway that has a box.
func IsGateway(id string) bool {
	return ids.Valid(ids.VPNGateway, id) || ids.Valid(ids.TransitGateway, id)
}

// Leg returns the leg with an ID, or nil.
func (b *Box) Leg(id string) *Leg {
	if at := slices.IndexFunc(b.Legs, func(l Leg) bool { return l.ID == id }); at >= 0 {
		return &b.Legs[at]
	}
	return nil
}

// Tunnel returns the tunnel with an ID, or nil.
func (b *Box) Tunnel(id string) *Tunnel {
	if at := slices.IndexFunc(b.Tunnels, func(t Tunnel) bool { return t.ID == id }); at >= 0 {
		return &b.Tunnels[at]
	}
	return nil
}

// Lookup returns the route of a table with the longest prefix that contains an address.
func (b *Box) Lookup(table string, to netip.Addr) (best Route, found bool) {
	for _, t := range b.Tables {
		if t.ID != table {
			continue
		}
		for _, route := range t.Routes {
			if route.Destination.Contains(to) && route.Destination.Bits() > best.Destination.Bits() {
				best, found = route, true
			}
		}
	}
	return best, found
}

// CloudBlocks returns the IPv4 blocks of the legs' VPCs, and of the VPCs that are peered with them. No tunnel may send
// from these addresses, because security groups recognize their members by address.
func (b *Box) CloudBlocks(r store.Reader) (blocks []netip.Prefix) {
	for _, leg := range b.Legs {
		blocks = append(blocks, blocksOf(r, leg.VPC)...)
		for p := range store.PeeringsByVPC.All(r, leg.VPC) {
			if p.State == model.PeeringActive {
				blocks = append(blocks, blocksOf(r, p.Other(leg.VPC).VPC)...)
			}
		}
	}
	return blocks
}

// blocksOf returns the IPv4 blocks of a VPC, or nil if the VPC does not exist.
func blocksOf(r store.Reader, vpc string) []netip.Prefix {
	if v := store.VPCs.Get(r, vpc); v != nil {
		return v.CIDRs()
	}
	return nil
}

// Enclosing returns the first of the blocks that contains all of p.
func Enclosing(blocks []netip.Prefix, p netip.Prefix) (netip.Prefix, bool) {
	for _, block := range blocks {
		if block.Bits() <= p.Bits() && block.Contains(p.Addr()) {
			return block, true
		}
	}
	return netip.Prefix{}, false
}
