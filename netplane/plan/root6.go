package plan

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// HostIPv6 is Mica's part of the IPv6 of the host's own namespace, besides its routes and neighbours. It is zero until a
// VPC on the host has an IPv6 route to a gateway.
type HostIPv6 struct {
	// Links are the host's ends of the gateways that carry IPv6. It is switched on there only after Tables are in force.
	Links  []string
	Tables []Table // ip6tables; only our own chains
	Jumps  []Jump
	// Proxies are the addresses for which the host answers neighbour solicitations on ProxyLink.
	ProxyLink string
	Proxies   []netip.Addr
}

// open reports whether there is a way to the outside at the moment.
func (o Outside6) open() bool {
	return o.Mode == Mode6Routed || (o.Mode == Mode6LAN && o.LANPrefix.Addr().Is6() && o.LANPrefix.Bits() == 64 && o.LANLink != "")
}

// Of returns the address under which a guest's address appears outside. It is invalid if there is none.
func (o Outside6) Of(a netip.Addr) netip.Addr {
	if o.Mode == Mode6Routed {
		return a
	}
	id, known := o.LANIDs[a]
	if !known || !o.open() {
		return netip.Addr{}
	}
	b := o.LANPrefix.Addr().As16()
	binary.BigEndian.PutUint64(b[8:], id)
	return netip.AddrFrom16(b)
}

// finishRoot6 is finishRoot for IPv6. It also covers VPCs that are kept as they are, because their links stay.
func finishRoot6(h Host, d *Desired) {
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
	d.Host.wall6(h, vpcs)
}

// wall6 plans the host's side of the VPCs' IPv6 gateways.
func (r *HostNamespace) wall6(h Host, vpcs []VPC) {
	o, ours := h.Outside6, r.LinkPattern+"+"
	sources := Chain{Name: r.ChainPrefix + "SOURCES"}
	var blocks []netip.Prefix // that the owner's router may send here
	if o.Pool.IsValid() {
		blocks = append(blocks, o.Pool.Masked())
	}
	for _, v := range vpcs {
		if !v.gateway6.open() {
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
		// Both ends know each other's MAC, so not even neighbour discovery is needed.
		{Name: r.ChainPrefix + "INPUT", Rules: []string{replies, fmt.Sprintf("-i %s -j DROP", ours)}},
		{Name: r.ChainPrefix + "MEMBERS", Rules: memberRules6(h.Members)},
		sources,
	}}}
	r.IPv6.Jumps = []Jump{{"filter", "FORWARD", r.ChainPrefix + "FORWARD"}, {"filter", "INPUT", r.ChainPrefix + "INPUT"}}
}

func (x *HostIPv6) addProxies(o Outside6, v VPC) {
	x.ProxyLink = o.LANLink
	for _, i := range v.Interfaces {
		for _, a := range v.public6(i) {
			x.Proxies = append(x.Proxies, a.Public)
		}
	}
}

func (r *HostNamespace) forwardRules6(h Host, blocks []netip.Prefix) []string {
	ours := r.LinkPattern + "+"
	out := append(throttleRules(h, IPv6),
		fmt.Sprintf("-i %s -j %sSOURCES", ours, r.ChainPrefix),
		fmt.Sprintf("-o %s -j ACCEPT", ours),
		fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours))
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
	// An address that is not here would go back and forth between this host and the router.
	for _, b := range blocks {
		for _, u := range h.Outside6.Uplinks {
			out = append(out, fmt.Sprintf("-d %s -i %s -o %[2]s -j DROP", b, u))
		}
	}
	return out
}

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
