package plan

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
)

// Meter describes the data transfer that a VPC's namespace counts for usage reports: traffic between availability zones
// and through NAT gateways. Traffic through the internet gateway is counted too, but its device has a fixed name and so
// needs no field here.
type Meter struct {
	Zones          map[string][]string // the names of the subnets' bridges, by availability zone
	Peers          []MeteredPeer       // peered VPCs' subnets to which traffic may cross zones
	NATGatewayMACs []net.HardwareAddr  // the MACs of the NAT gateways on this host
}

// MeteredPeer is a subnet of a peered VPC.
type MeteredPeer struct {
	Link, Zone string       // the device that leads to that VPC, and the subnet's availability zone
	Block      netip.Prefix // the subnet's IPv4 or IPv6 block
}

// meter returns the VPC's Meter.
func (n *namespaceBuilder) meter() Meter {
	m := Meter{Zones: map[string][]string{}}
	subnets := filtered(n.vpc.Subnets, Subnet.isInZone)
	for _, s := range subnets {
		m.Zones[s.Zone] = append(m.Zones[s.Zone], BridgeName(s.ID))
	}
	for _, i := range n.unchecked() {
		if i.NAT {
			m.NATGatewayMACs = append(m.NATGatewayMACs, i.MAC)
		}
	}

	for _, p := range n.vpc.Peerings {
		peer := slices.IndexFunc(n.host.VPCs, func(v VPC) bool { return v.ID == p.VPC })
		if peer < 0 {
			continue
		}
		for _, s := range filtered(n.host.VPCs[peer].Subnets, Subnet.isInZone) {
			for _, block := range []netip.Prefix{s.CIDR, s.CIDR6} {
				// If all local subnets are in the peer subnet's zone, no traffic to it crosses zones.
				if block.IsValid() && len(m.Zones[s.Zone]) < len(subnets) {
					m.Peers = append(m.Peers, MeteredPeer{PeeringName(p.ID), s.Zone, block.Masked()})
				}
			}
		}
	}

	slices.SortFunc(m.Peers, func(a, b MeteredPeer) int {
		return cmp.Or(cmp.Compare(a.Link, b.Link), a.Block.Addr().Compare(b.Block.Addr()), cmp.Compare(a.Zone, b.Zone))
	})
	return m
}

// isInZone reports whether the subnet belongs to an availability zone. A virtual private gateway serves all zones.
func (s Subnet) isInZone() bool { return !s.Gateway }

// write prints the meter as a line of the plan's text, unless it has nothing to count.
func (m Meter) write(b *strings.Builder) {
	if len(m.Zones) > 1 || len(m.Peers)+len(m.NATGatewayMACs) > 0 {
		fmt.Fprintf(b, "  meter zones %v peers %v nat %v\n", m.Zones, m.Peers, m.NATGatewayMACs)
	}
}
