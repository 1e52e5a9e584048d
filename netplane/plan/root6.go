package plan

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// HostIPv6 is Mica's IPv6 configuration in the host's own namespace, except for routes and neighbour entries. It is
// zero unless a VPC on the host has an IPv6 route to a gateway.
type HostIPv6 struct {
	// Links are the host's links to the VPCs that use IPv6. IPv6 is enabled on them only after Tables are loaded.
	Links  []string
	Tables []Table // ip6tables; only Mica's own chains
	Jumps  []Jump
	// ProxyLink is the device on which the host answers neighbour solicitations (IPv6's ARP requests) for the addresses
	// in Proxies.
	ProxyLink string
	Proxies   []netip.Addr
}

// enabled reports whether guests can currently reach the outside over IPv6.
func (o Outside6) enabled() bool {
	return o.Mode == Mode6Routed || (o.Mode == Mode6LAN && o.LANPrefix.Addr().Is6() && o.LANPrefix.Bits() == 64 && o.LANLink != "")
}

// OutsideAddress returns the address under which a guest's address appears outside. It is invalid if there is none.
func (o Outside6) OutsideAddress(a netip.Addr) netip.Addr {
	if o.Mode == Mode6Routed {
		return a
	}

	id, known := o.LANIDs[a]
	if !known || !o.enabled() {
		return netip.Addr{}
	}
	b := o.LANPrefix.Addr().As16()
	binary.BigEndian.PutUint64(b[8:], id)
	return netip.AddrFrom16(b)
}

// addHostRules6 plans the host's IPv6 firewall. It includes the VPCs that are left unchanged because of invalid input,
// since their links still exist.
func addHostRules6(h Host, d *Desired) {
	var vpcs []VPC
	for _, n := range d.Namespaces {
		vpcs = append(vpcs, n.VPC)
	}
	for _, v := range h.VPCs {
		if slices.Contains(d.Keep, NamespaceName(h.Prefix, v.ID)) {
			vpcs = append(vpcs, v.withGateway6(h.Outside6))
		}
	}

	slices.SortFunc(vpcs, func(a, b VPC) int { return strings.Compare(a.ID, b.ID) })
	d.Host.addFirewall6(h, vpcs)
}

// addFirewall6 plans the host's side of the VPCs' IPv6 gateways: its ip6tables chains and proxy entries.
func (r *HostNamespace) addFirewall6(h Host, vpcs []VPC) {
	o, ours := h.Outside6, r.LinkPattern+"+"

	// The chain SOURCES lets each VPC send only from its own blocks, or from the LAN's prefix if addresses are
	// translated.
	sources := Chain{Name: r.ChainPrefix + "SOURCES"}
	var blocks []netip.Prefix // the blocks that the site's router may send to this host
	if o.Pool.IsValid() {
		blocks = append(blocks, o.Pool.Masked())
	}
	for _, v := range vpcs {
		if !v.gateway6.enabled() {
			continue
		}

		link, own := GatewayName(h.Prefix, v.ID), v.CIDRs6
		r.IPv6.Links = append(r.IPv6.Links, link)
		if o.Mode == Mode6LAN {
			own = []netip.Prefix{o.LANPrefix}
			r.IPv6.addProxies(o, v)
		}
		for _, c := range own {
			if !c.IsValid() || !c.Addr().Is6() {
				continue
			}
			sources.Rules = append(sources.Rules, fmt.Sprintf("-s %s -i %s -j RETURN", c.Masked(), link))
			if o.Mode == Mode6Routed && !containsAddr(blocks, c.Addr()) {
				blocks = append(blocks, c.Masked())
			}
		}
	}

	if len(r.IPv6.Links) == 0 {
		return
	}

	sources.Rules = append(sources.Rules, "-j DROP")
	slices.SortFunc(r.IPv6.Proxies, netip.Addr.Compare)
	replies := fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours)
	r.IPv6.Tables = []Table{{Name: "filter", Family: IPv6, Chains: []Chain{
		{Name: r.ChainPrefix + "FORWARD", Rules: r.forwardRules6(h, blocks)},
		// Guests cannot connect to the host. Neighbour discovery needs no exception, because both ends of a link know
		// each other's MAC.
		{Name: r.ChainPrefix + "INPUT", Rules: []string{replies, fmt.Sprintf("-i %s -j DROP", ours)}},
		{Name: r.ChainPrefix + "MEMBERS", Rules: memberRules6(h.ClusterAddresses)},
		sources,
	}}}
	r.IPv6.Jumps = []Jump{{"filter", "FORWARD", r.ChainPrefix + "FORWARD"}, {"filter", "INPUT", r.ChainPrefix + "INPUT"}}
}

// addProxies makes the host answer on the LAN for the outside addresses of a VPC's guests.
func (x *HostIPv6) addProxies(o Outside6, v VPC) {
	x.ProxyLink = o.LANLink
	for _, i := range v.Interfaces {
		for _, a := range v.publicAddresses6(i) {
			x.Proxies = append(x.Proxies, a.Public)
		}
	}
}

// forwardRules6 returns the rules for the IPv6 packets that the host forwards between VPCs and the outside.
func (r *HostNamespace) forwardRules6(h Host, blocks []netip.Prefix) []string {
	ours := r.LinkPattern + "+"
	// Inbound packets are accepted, because the VPC's own firewall checks them. Replies may leave through any device.
	out := append(throttleRules(h, IPv6),
		fmt.Sprintf("-i %s -j %sSOURCES", ours, r.ChainPrefix),
		fmt.Sprintf("-o %s -j ACCEPT", ours),
		fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours))

	// Guests may open connections to GuestReach, and through the uplinks to anything but the cluster's machines.
	for _, n := range h.GuestReach {
		if n.Addr().Is6() {
			out = append(out, fmt.Sprintf("-d %s -i %s -j ACCEPT", n.Masked(), ours))
		}
	}

	out = append(out, fmt.Sprintf("-i %s -j %sMEMBERS", ours, r.ChainPrefix))
	for _, u := range h.Outside6.Uplinks {
		out = append(out, fmt.Sprintf("-i %s -o %s -j ACCEPT", ours, u))
	}
	out = append(out, fmt.Sprintf("-i %s -j DROP", ours))

	// A packet for an address that is not on this host would loop between the host and the router.
	for _, b := range blocks {
		for _, u := range h.Outside6.Uplinks {
			out = append(out, fmt.Sprintf("-d %s -i %s -o %[2]s -j DROP", b, u))
		}
	}
	return out
}

// memberRules6 drop packets for the IPv6 addresses of the cluster's own machines.
func memberRules6(members []netip.Addr) (out []string) {
	for _, a := range slices.Compact(slices.SortedFunc(slices.Values(members), netip.Addr.Compare)) {
		if a.Is6() && !a.Is4In6() {
			out = append(out, fmt.Sprintf("-d %s/128 -j DROP", a.WithZone("")))
		}
	}
	return out
}

func (x HostIPv6) write(b *strings.Builder) {
	for _, l := range x.Links {
		fmt.Fprintf(b, "  forward IPv6 dev %s\n", l)
	}
	writeTables(b, "ip6tables", x.Tables)
	for _, j := range x.Jumps {
		fmt.Fprintf(b, "  jump ip6tables %s %s -> %s\n", j.Table, j.Chain, j.To)
	}
	for _, a := range x.Proxies {
		fmt.Fprintf(b, "  proxy %s dev %s\n", a, x.ProxyLink)
	}
}
