package plan

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
)

// MirrorPort is the UDP port at which a target receives mirrored packets.
const MirrorPort = 4789

// MirrorTOS marks the outer header of mirrored packets as low-priority traffic. They are recognized by it, so that they
// are never mirrored again.
const MirrorTOS = 0x04

// MirrorSession copies some of an interface's packets to a target, in VXLAN.
type MirrorSession struct {
	ID        string
	VNI       int
	Target    netip.Addr       // invalid if it is gone; the session's packets are then not copied
	TargetMAC net.HardwareAddr // nil if the target is in another subnet
	DNS       bool             // the rules also apply to traffic with the VPC's resolver
	Rules     []MirrorRule     // in order; a packet that none matches is not copied
}

// MirrorRule accepts or rejects packets of one direction. Source and Destination are of the same family.
type MirrorRule struct {
	Egress, Accept                bool
	Protocol                      int // 0 is all
	Source, Destination           netip.Prefix
	SourcePorts, DestinationPorts *[2]uint16 // inclusive; nil is all
}

// Mirror is what a port needs for its sessions. Filters on the tap copy packets to one VXLAN device for each session.
// Those send from a namespace that has the interface's own addresses, and its packets are injected at the tap. To the
// VPC they are therefore the guest's, and routes, ACLs and the target's groups apply to them.
type Mirror struct {
	Namespace string
	Link      string // the veth from that namespace, in the VPC's
	Source    netip.Addr
	Resolver  netip.Addr
	Copies    []MirrorCopy
}

// MirrorCopy is one session.
type MirrorCopy struct {
	MirrorSession
	Link    string           // its VXLAN device, in the VPC's namespace
	NextHop net.HardwareAddr // the target or the router
}

// MirrorNamespace is the namespace from which an interface's mirrored packets are sent.
func MirrorNamespace(prefix, eniID string) string {
	return orDefault(prefix) + "-mirror-" + tail(eniID, 17)
}

func (n *nsBuilder) mirror(i Interface) Mirror {
	if len(i.Mirrors) == 0 {
		return Mirror{}
	}
	m := Mirror{Namespace: MirrorNamespace(n.host.Prefix, i.ID), Link: "mi-" + tail(i.ID, 11), Source: i.PrivateIP, Resolver: DNSOf(n.vpc)}
	for _, s := range i.Mirrors {
		c := MirrorCopy{MirrorSession: s, Link: "ms-" + tail(s.ID, 11), NextHop: s.TargetMAC}
		if c.NextHop == nil {
			c.NextHop = n.routerMAC()
		}
		m.Copies = append(m.Copies, c)
	}
	return m
}

// Active reports whether the port has sessions.
func (m Mirror) Active() bool { return len(m.Copies) > 0 }

// String has everything that the kernel's objects depend on.
func (m Mirror) String() string {
	var b strings.Builder
	for _, c := range m.Copies {
		fmt.Fprintf(&b, "    mirror %s by %s from %s to %s at %s vni %d dns %t\n", c.ID, c.Link, m.Source, c.Target, c.NextHop, c.VNI, c.DNS)
		for _, r := range c.Rules {
			fmt.Fprintf(&b, "      egress %t accept %t protocol %d from %s ports %v to %s ports %v\n",
				r.Egress, r.Accept, r.Protocol, r.Source, r.SourcePorts, r.Destination, r.DestinationPorts)
		}
	}
	return b.String()
}

// MirrorNamespaces are the namespaces of all ports' mirrors.
func (d Desired) MirrorNamespaces() (names []string) {
	for _, n := range d.Namespaces {
		for _, p := range n.Ports {
			if p.Mirror.Active() {
				names = append(names, p.Mirror.Namespace)
			}
		}
	}
	slices.Sort(names)
	return names
}
