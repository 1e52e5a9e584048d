package plan

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// HostIPv6 is Mica's IPv6 configuration in the host's own namespace, except for routes and neighbour entries. It is
// zero unless a VPC on the host has an IPv6 route to an internet gateway.
type HostIPv6 struct {
	// Links name the host's devices that lead to the VPCs that use IPv6. IPv6 is enabled on them only after the
	// firewall in Tables is loaded.
	Links  []string
	Tables []Table // ip6tables; only Mica's own chains
	Jumps  []Jump  // the rules that make the built-in chains call Mica's chains
	// ProxyLink is the device on which the host answers neighbour solicitations (IPv6's ARP requests) for the addresses
	// in ProxyAddresses.
	ProxyLink      string
	ProxyAddresses []netip.Addr // guests' addresses as they appear on the LAN
}

// enabled reports whether guests can currently reach the outside over IPv6.
func (o Outside6) enabled() bool {
	return o.Mode == Mode6Routed || (o.Mode == Mode6LAN && o.LANPrefix.Addr().Is6() && o.LANPrefix.Bits() == 64 && o.LANLink != "")
}

// OutsideAddress returns the address under which a guest's address appears outside the cloud. It is invalid if there is
// none.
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

// addHostRules6 plans the host's IPv6 firewall. It also covers the VPCs that Build leaves unchanged because their input
// is invalid, since those VPCs are still connected to the host.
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

// addFirewall6 plans the host's side of the VPCs' IPv6 internet gateways: its ip6tables chains, and the addresses for
// which it answers on the LAN.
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
	slices.SortFunc(r.IPv6.ProxyAddresses, netip.Addr.Compare)
	replies := fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours)
	r.IPv6.Tables = []Table{{Name: "filter", Family: IPv6, Chains: []Chain{
		{Name: r.ChainPrefix + "FORWARD", Rules: r.forwardRules6(h, blocks)},
		// Guests cannot connect to the host. Neighbour discovery needs no exception, because the host and each VPC's
		// namespace are configured with each other's MAC.
		{Name: r.ChainPrefix + "INPUT", Rules: []string{replies, fmt.Sprintf("-i %s -j DROP", ours)}},
		{Name: r.ChainPrefix + "MEMBERS", Rules: clusterMachineRules6(h.ClusterAddresses)},
		sources,
	}}}
	r.IPv6.Jumps = []Jump{{"filter", "FORWARD", r.ChainPrefix + "FORWARD"}, {"filter", "INPUT", r.ChainPrefix + "INPUT"}}
}

// addProxies makes the host answer neighbour solicitations on the LAN for the outside addresses of a VPC's guests.
func (x *HostIPv6) addProxies(o Outside6, v VPC) {
	x.ProxyLink = o.LANLink
	for _, i := range v.Interfaces {
		for _, a := range v.publicAddresses6(i) {
			x.ProxyAddresses = append(x.ProxyAddresses, a.Public)
		}
	}
}

// forwardRules6 returns the rules for the IPv6 packets that the host forwards between VPCs and the outside. blocks are
// the prefixes that the site's router may send to this host.
func (r *HostNamespace) forwardRules6(h Host, blocks []netip.Prefix) []string {
	ours := r.LinkPattern + "+"
	// Inbound packets are accepted, because the VPC's own firewall checks them. Replies may leave through any device.
	out := append(throttleRules(h, IPv6),
		fmt.Sprintf("-i %s -j %sSOURCES", ours, r.ChainPrefix),
		fmt.Sprintf("-o %s -j ACCEPT", ours),
		fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours))

	// Guests may open connections to the networks that the operator lists in GuestReach. Through the uplinks (the
	// devices toward the internet), they may reach anything but the cluster's machines.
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

	// Do not send a packet for one of blocks back out of the uplink on which it came. The site's router would return
	// it, in a loop.
	for _, b := range blocks {
		for _, u := range h.Outside6.Uplinks {
			out = append(out, fmt.Sprintf("-d %s -i %s -o %[2]s -j DROP", b, u))
		}
	}
	return out
}

// clusterMachineRules6 drop packets for the IPv6 addresses of the cluster's own machines.
func clusterMachineRules6(members []netip.Addr) (out []string) {
	for _, a := range slices.Compact(slices.SortedFunc(slices.Values(members), netip.Addr.Compare)) {
		if a.Is6() && !a.Is4In6() {
			out = append(out, fmt.Sprintf("-d %s/128 -j DROP", a.WithZone("")))
		}
	}
	return out
}

// write prints the configuration as lines of the plan's text.
func (x HostIPv6) write(b *strings.Builder) {
	for _, l := range x.Links {
		fmt.Fprintf(b, "  forward IPv6 dev %s\n", l)
	}
	writeTables(b, "ip6tables", x.Tables)
	for _, j := range x.Jumps {
		fmt.Fprintf(b, "  jump ip6tables %s %s -> %s\n", j.Table, j.Chain, j.To)
	}
	for _, a := range x.ProxyAddresses {
		fmt.Fprintf(b, "  proxy %s dev %s\n", a, x.ProxyLink)
	}
}
