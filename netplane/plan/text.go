package plan

import (
	"fmt"
	"net"
	"net/netip"
	"strings"
)

// String returns the plan as text, with a line for each object. Operators read it, and tests compare it with the
// expected text in testdata.
func (d Desired) String() string {
	var b strings.Builder
	for _, n := range d.Namespaces {
		n.write(&b)
	}
	for _, x := range d.Services {
		x.write(&b)
	}
	for _, x := range d.Boxes {
		x.write(&b)
	}
	for _, p := range d.Peers {
		fmt.Fprintln(&b, p)
	}

	d.Host.write(&b)
	for _, k := range d.Keep {
		fmt.Fprintf(&b, "keep %s\n", k)
	}
	for _, w := range d.Warnings {
		fmt.Fprintf(&b, "warning: %s\n", w)
	}
	return b.String()
}

// write appends the namespace to the plan's text.
func (n Namespace) write(b *strings.Builder) {
	fmt.Fprintf(b, "namespace %s\n", n.Name)
	writeSysctls(b, n.Sysctls)

	for _, s := range n.Sets {
		fmt.Fprintf(b, "  set %s %s", s.Name, s.Type)
		if s.Family == IPv6 {
			b.WriteString(" inet6")
		}
		if s.Range.IsValid() {
			fmt.Fprintf(b, " %s", s.Range)
		}
		for _, m := range s.Members {
			fmt.Fprintf(b, " %s", m)
		}
		b.WriteByte('\n')
	}

	writeTables(b, "iptables", n.Tables)
	writeTables(b, "ebtables", n.BridgeTables)
	n.Guard6.write(b)
	n.Meter.write(b)
	writeLinks(b, n.Links, n.Addresses, n.Routes, n.Neighbours)
	for _, p := range n.RoutingRules {
		fmt.Fprintf(b, "  %s\n", p)
	}

	for _, p := range n.Ports {
		fmt.Fprintf(b, "  port %s of %s in %s mac %s mtu %d", p.Name, p.ENI, p.Bridge, p.MAC, p.MTU)
		if p.Rate != (Rate{}) {
			fmt.Fprintf(b, " rate %s", p.Rate)
			if p.SharesRate {
				fmt.Fprintf(b, " with all of %s", p.Shaper)
			}
		}
		b.WriteString("\n" + p.Mirror.String())
	}

	for _, t := range n.Tunnels {
		fmt.Fprintf(b, "  tunnel %s in %s vni %d from %s port %d mtu %d\n", t.Name, t.Bridge, t.VNI, t.Local, t.Port, t.MTU)
		for _, f := range t.Entries {
			fmt.Fprintf(b, "    %s is at %s\n", f.MAC, f.Endpoint())
		}
	}
}

// write appends the service's namespace to the plan's text.
func (x ServiceNamespace) write(b *strings.Builder) {
	fmt.Fprintf(b, "namespace %s behind %s of %s\n", x.Name, x.Port, x.VPCNamespace)
	writeSysctls(b, x.Sysctls)
	writeTables(b, "iptables", x.Tables)
	if x.VPN != nil {
		x.VPN.write(b, x)
		return
	}
	n := x.Network()
	writeLinks(b, []Link{x.Link}, n.Addresses, n.Routes, n.Neighbours)
	x.writeBalancerSettings(b)
}

// write appends the IPv6 checks to the plan's text. g may be nil.
func (g *Guard6) write(b *strings.Builder) {
	if g == nil {
		return
	}
	b.WriteString("  nftables\n")
	for _, br := range g.Bridges {
		fmt.Fprintf(b, "    solicitations on %s are answered with %s\n", br, g.RouterMAC)
	}
	for _, o := range g.PortAddresses {
		fmt.Fprintf(b, "    %s has %s\n", o.Port, o.Prefix)
	}
	for _, port := range g.UncheckedPorts {
		fmt.Fprintf(b, "    %s is unchecked\n", port)
	}
	for _, h := range g.Hops {
		fmt.Fprintf(b, "    next hop %s has mark %#x\n", h.Via, h.Mark)
	}
}

// String returns the rule in the terms of `ip rule`.
func (r RoutingRule) String() string {
	s := fmt.Sprintf("rule iif %s lookup %d", r.Link, r.Table)
	if r.Mark != 0 {
		s += fmt.Sprintf(" for fwmark %#x", r.Mark)
	}
	if r.Family == IPv6 {
		s += " (IPv6)"
	}
	return s
}

// write appends the host's own namespace to the plan's text.
func (r HostNamespace) write(b *strings.Builder) {
	b.WriteString("host\n")
	writeSysctls(b, r.Sysctls)
	writeTables(b, "iptables", r.Tables)
	for _, j := range r.Jumps {
		fmt.Fprintf(b, "  jump %s %s -> %s\n", j.Table, j.Chain, j.To)
	}
	for _, a := range r.ProxyAddresses() {
		fmt.Fprintf(b, "  proxy %s dev %s\n", a, r.ProxyLink)
	}
	r.IPv6.write(b)
	writeLinks(b, r.Links, nil, r.Routes, r.Neighbours)
}

// String returns the set member as the ipset command prints it.
func (m Member) String() string {
	if m.Bits > 0 {
		return netip.PrefixFrom(m.IP, m.Bits).String()
	}
	if m.MAC == "" {
		return m.IP.String()
	}
	return m.IP.String() + "," + strings.ToUpper(m.MAC)
}

func writeSysctls(b *strings.Builder, list []Sysctl) {
	for _, s := range list {
		fmt.Fprintf(b, "  sysctl %s = %s\n", s.Path, s.Value)
	}
}

// writeTables prints firewall tables under the name of the program that loads them, such as "iptables".
func writeTables(b *strings.Builder, program string, tables []Table) {
	for _, t := range tables {
		program := program
		if t.Family == IPv6 {
			program = IPv6.Program()
		}
		fmt.Fprintf(b, "  %s %s\n", program, t.Name)
		for _, c := range t.Chains {
			fmt.Fprintf(b, "    %s %s\n", c.Name, c.Policy)
			for _, r := range c.Rules {
				fmt.Fprintf(b, "      %s\n", r)
			}
		}
	}
}

// writeLinks prints devices, followed by addresses, routes and neighbour entries.
func writeLinks(b *strings.Builder, links []Link, addrs []Address, routes []Route, neighs []Neighbour) {
	for _, l := range links {
		fmt.Fprintf(b, "  link %s %s mac %s mtu %d", l.Name, l.Kind, macOrNone(l.MAC), l.MTU)
		if l.Peer != "" {
			fmt.Fprintf(b, " peer %s mac %s in %s", l.Peer, l.PeerMAC, l.PeerIn)
		}
		b.WriteByte('\n')
	}

	for _, a := range addrs {
		fmt.Fprintf(b, "  address %s dev %s\n", a.Prefix, a.Link)
	}

	for _, r := range routes {
		fmt.Fprintf(b, "  route %s\n", r)
	}

	for _, n := range neighs {
		fmt.Fprintf(b, "  neighbour %s is %s dev %s\n", n.IP, n.MAC, n.Link)
	}
}

// String returns the route as `ip route` prints it.
func (r Route) String() string {
	s := r.To.String()
	switch {
	case r.Unreachable:
		s = "unreachable " + s
	case r.Blackhole:
		s = "blackhole " + s
	case r.Throw:
		s = "throw " + s
	case r.Via.IsValid():
		s += " via " + r.Via.String()
	}

	if r.Link != "" {
		s += " dev " + r.Link
	}
	if r.Table != 0 {
		s += fmt.Sprintf(" table %d", r.Table)
	}
	if r.Source.IsValid() {
		s += " src " + r.Source.String()
	}
	if r.Realm != 0 {
		s += fmt.Sprintf(" realm %d", r.Realm)
	}
	return s
}

func macOrNone(m net.HardwareAddr) string {
	if len(m) == 0 {
		return "-"
	}
	return m.String()
}
