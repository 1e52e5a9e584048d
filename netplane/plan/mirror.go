package plan

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
)

// MirrorPort is the UDP port to which mirrored packets are sent.
const MirrorPort = 4789

// MirrorTOS is the type-of-service byte in the outer IP header of mirrored packets, and means low priority.
// Mirror.Filter also uses it to recognize these packets, so that they are not mirrored again.
const MirrorTOS = 0x04

// MirrorSession copies some of an interface's packets, and sends the copies to a target inside VXLAN packets.
type MirrorSession struct {
	ID        string
	VNI       int              // the VXLAN network identifier of the copies
	Target    netip.Addr       // receives the copies; invalid if it no longer exists, and nothing is copied then
	TargetMAC net.HardwareAddr // nil if the target is in another subnet
	DNS       bool             // Rules also apply to traffic with the VPC's DNS resolver, which is otherwise never copied
	Rules     []MirrorRule     // in order; a packet that matches no rule is not copied
}

// MirrorRule selects or excludes packets of one direction for mirroring. Source and Destination have the same IP
// family.
type MirrorRule struct {
	Egress, Accept                bool // Egress is for packets that the guest sends; Accept selects, and false excludes
	Protocol                      int  // the IP protocol number; 0 matches all
	Source, Destination           netip.Prefix
	SourcePorts, DestinationPorts *[2]uint16 // first and last port; nil matches all
}

// Mirror is the kernel state for one interface's traffic mirroring. Filters on the guest's tap device copy packets to a
// VXLAN device for each session. These devices send from a separate namespace that has the interface's address, and
// their packets are injected at the tap. The VPC therefore treats the copies as the guest's own packets, and applies
// routes, ACLs and the target's security groups.
type Mirror struct {
	Namespace string       // the name of the namespace that sends the copies
	Link      string       // the veth in the VPC's namespace that leads to Namespace
	Source    netip.Addr   // the interface's private address
	Resolver  netip.Addr   // the address of the VPC's DNS resolver
	Copies    []MirrorCopy // one for each session, in order
}

// MirrorCopy is a MirrorSession with the device and next hop that carry its copies.
type MirrorCopy struct {
	MirrorSession
	Link    string           // its VXLAN device, in the VPC's namespace
	NextHop net.HardwareAddr // the MAC of the target or of the router
}

// MirrorNamespace returns the name of the namespace from which an interface's mirrored packets are sent.
func MirrorNamespace(prefix, eniID string) string {
	return prefixOrDefault(prefix) + "-mirror-" + idSuffix(eniID, 17)
}

// mirror plans an interface's traffic mirroring. It returns the zero Mirror if there are no sessions.
func (n *namespaceBuilder) mirror(i Interface) Mirror {
	if len(i.Mirrors) == 0 {
		return Mirror{}
	}
	m := Mirror{Namespace: MirrorNamespace(n.host.Prefix, i.ID), Link: "mi-" + idSuffix(i.ID, 11), Source: i.PrivateIP, Resolver: DNSOf(n.vpc)}
	for _, s := range i.Mirrors {
		c := MirrorCopy{MirrorSession: s, Link: "ms-" + idSuffix(s.ID, 11), NextHop: s.TargetMAC}
		if c.NextHop == nil {
			c.NextHop = n.routerMAC()
		}
		m.Copies = append(m.Copies, c)
	}
	return m
}

// Active reports whether the interface has mirror sessions.
func (m Mirror) Active() bool { return len(m.Copies) > 0 }

// String returns the sessions as text. It includes every value that affects the kernel's state.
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

// MirrorNamespaces returns the sorted names of all namespaces that send mirrored packets.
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
