package plan

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
)

// The beginnings of the names of a router box's devices.
const (
	LegDevicePrefix    = "lg-"
	TunnelDevicePrefix = "tu-"
)

// The numbers of a router box's kernel routing tables begin at these values.
const (
	firstBoxTable   = 1000
	firstReplyTable = 100000
)

// legAddress is the source of the ICMP errors that a box sends into a VPC. The box does not use its legs' private
// addresses: they would hide the same addresses in the VPCs of its other legs.
var legAddress = netip.MustParseAddr("169.254.0.4")

// BoxNamespace is the network namespace of a RouterBox. It tracks no connections, so a reply may use another tunnel
// than its request, and the box can move to another host without breaking connections.
type BoxNamespace struct {
	ID           string // the gateway's ID
	Account      string
	Name         string // <prefix>-<gateway id>
	Sysctls      []Sysctl
	Tables       []Table
	Legs         []BoxLeg
	Tunnels      []TunnelNamespace
	Addresses    []Address
	Neighbours   []Neighbour
	Routes       []Route
	RoutingRules []RoutingRule
}

// BoxLeg is the veth pair (a virtual cable) between a router box and a subnet's bridge.
type BoxLeg struct {
	VPCID string
	Port  string // the end in the VPC's namespace
	Link  Link   // the end in the box
}

// BoxNamespaceName returns the name of the namespace of a router box or of a VPN tunnel.
func BoxNamespaceName(prefix, id string) string { return prefixOrDefault(prefix) + "-" + id }

// BoxNamespaceNames returns the names of the namespaces of all router boxes and their tunnels.
func (d Desired) BoxNamespaceNames() (names []string) {
	for _, box := range d.Boxes {
		names = append(names, box.Name)
		for _, t := range box.Tunnels {
			names = append(names, t.Name)
		}
	}
	return names
}

// vpcsWithLegs returns the host's VPCs with the legs of its router boxes among their interfaces.
func (h Host) vpcsWithLegs() []VPC {
	vpcs := slices.Clone(h.VPCs)
	for _, box := range h.RouterBoxes {
		for _, leg := range box.Legs {
			if at := slices.IndexFunc(vpcs, func(v VPC) bool { return v.ID == leg.VPC }); at >= 0 {
				vpcs[at] = vpcs[at].withLeg(leg)
			}
		}
	}
	return vpcs
}

// withLeg returns a copy of the VPC in which the leg is a local router. A leg has no security groups, so it gets a
// group that allows everything.
func (v VPC) withLeg(leg Leg) VPC {
	everything := []Rule{{ID: "open", Protocol: ProtocolAll, CIDR: IPv4.Everywhere()}}
	group := Group{ID: "sg-" + idSuffix(leg.ID, 17), Ingress: everything, Egress: everything}
	router := Interface{ID: leg.ID, SubnetID: leg.SubnetID, MAC: leg.MAC, PrivateIP: leg.PrivateIP, Groups: []string{group.ID}}

	v.Groups = append(slices.Clip(v.Groups), group)
	v.Interfaces = append(slices.Clip(v.Interfaces), router)

	// All hosts get the same description of a VPC, so the box's own host finds the leg among the remote interfaces.
	v.Remotes = filtered(v.Remotes, func(r Remote) bool { return r.ID != leg.ID })
	return v
}

// addRouterBoxes adds the host's router boxes to d, which already has the VPCs. An invalid box, leg or tunnel is skipped
// with a warning. seen has the names and addresses that are in use on the host.
func addRouterBoxes(h Host, d *Desired, seen claims) {
	boxes := slices.SortedFunc(slices.Values(h.RouterBoxes), func(a, b RouterBox) int { return cmp.Compare(a.ID, b.ID) })
	for _, box := range boxes {
		if !isID(box.ID) || seen.take("router box", box.ID, box.ID) != nil {
			d.Warnings = append(d.Warnings, fmt.Sprintf("the router box %q is skipped: its ID is invalid or a duplicate", box.ID))
			continue
		}

		b := boxBuilder{host: h, plan: d, box: box, ports: map[string]boxPort{}}
		d.Boxes = append(d.Boxes, b.build(seen))
	}
}

// boxBuilder plans the namespaces of one router box.
type boxBuilder struct {
	host  Host
	plan  *Desired
	box   RouterBox
	out   BoxNamespace
	ports map[string]boxPort // by the ID of the leg or tunnel

	// cloudBlocks are the addresses that no tunnel may send from. Security groups recognize their members by address,
	// so another site could otherwise pose as a member.
	cloudBlocks []netip.Prefix
	firewall    boxFirewall
}

// boxPort is a leg or a tunnel, as a route's target.
type boxPort struct {
	link string
	via  netip.Addr // invalid for a tunnel, which has no link layer
	up   bool
}

func (b *boxBuilder) warn(format string, args ...any) {
	b.plan.Warnings = append(b.plan.Warnings, b.box.ID+": "+fmt.Sprintf(format, args...))
}

func (b *boxBuilder) build(seen claims) BoxNamespace {
	b.out = BoxNamespace{ID: b.box.ID, Account: b.box.Account, Name: BoxNamespaceName(b.host.Prefix, b.box.ID), Sysctls: boxSysctls()}

	for _, leg := range b.box.Legs {
		b.addLeg(leg)
	}
	for _, t := range b.box.Tunnels {
		if err := b.checkTunnel(t, seen); err != nil {
			b.warn("the tunnel %q is skipped: %v", t.ID, err)
			continue
		}
		b.addTunnel(t)
	}
	for n, table := range b.box.Tables {
		b.addTable(table, firstBoxTable+n)
	}

	b.out.Tables = b.firewall.tables()
	return b.out
}

// addLeg connects the box to a VPC. The box sends every packet to the VPC's router, whose MAC it is given.
func (b *boxBuilder) addLeg(leg Leg) {
	at := slices.IndexFunc(b.host.VPCs, func(v VPC) bool { return v.ID == leg.VPC })
	if at >= 0 {
		b.cloudBlocks = append(b.cloudBlocks, b.host.VPCs[at].CIDRs...)
		for _, p := range b.host.VPCs[at].Peerings {
			b.cloudBlocks = append(b.cloudBlocks, IPv4.prefixes(p.CIDRs)...)
		}
	}

	// The leg was validated with its VPC.
	if !slices.ContainsFunc(b.plan.Namespaces, func(n Namespace) bool { return n.VPCID == leg.VPC }) {
		b.warn("%s is skipped: its VPC %s is missing or invalid", leg.ID, leg.VPC)
		return
	}

	link := Link{Name: LegDevicePrefix + idSuffix(leg.ID, 11), Kind: KindVeth, MAC: leg.MAC, MTU: b.host.subnetMTU()}
	b.out.Legs = append(b.out.Legs, BoxLeg{VPCID: leg.VPC, Port: TapName(b.host.Prefix, leg.ID), Link: link})
	b.out.Addresses = append(b.out.Addresses, Address{link.Name, hostPrefix(legAddress)})
	b.out.Neighbours = append(b.out.Neighbours, Neighbour{link.Name, vpcNextHop, RouterMAC(leg.VPC)})

	b.firewall.addLeg(link.Name, leg, b.host.VPCs[at].CIDRs)
	b.addPort(leg.ID, boxPort{link: link.Name, via: vpcNextHop, up: true}, leg.Table)
}

// addPort makes a leg or a tunnel a possible target, and selects the table for the packets that enter through it.
func (b *boxBuilder) addPort(id string, port boxPort, table string) {
	b.ports[id] = port

	// Without this rule, the kernel uses the main table. That table has only link-local routes, which the firewall blocks.
	if at := slices.IndexFunc(b.box.Tables, func(t BoxTable) bool { return t.ID == table }); at >= 0 {
		b.out.RoutingRules = append(b.out.RoutingRules, RoutingRule{Link: port.link, Table: firstBoxTable + at})
	}

	// An ICMP error, such as "packet too big", must return through the port by which its cause arrived. The firewall
	// marks each packet with its port, the kernel copies that mark to the error, and the mark selects a table.
	mark := len(b.ports)
	b.firewall.markPackets(port.link, mark)
	b.out.RoutingRules = append(b.out.RoutingRules, RoutingRule{Link: "lo", Mark: mark, Table: firstReplyTable + mark})
	b.out.Routes = append(b.out.Routes, Route{To: IPv4.Everywhere(), Via: port.via, Link: port.link, Table: firstReplyTable + mark})
}

// addTable adds the routes of a table. If two routes have the same destination, the first one counts.
func (b *boxBuilder) addTable(table BoxTable, number int) {
	// Without a default route, the kernel would answer with an ICMP error. EC2 drops such packets silently.
	routes := map[netip.Prefix]Route{}
	for _, r := range append(slices.Clip(table.Routes), BoxRoute{To: IPv4.Everywhere()}) {
		to := r.To.Masked()
		if _, exists := routes[to]; exists || !to.Addr().Is4() {
			continue
		}

		port, found := b.choose(r.Targets)
		routes[to] = Route{To: to, Via: port.via, Link: port.link, Blackhole: !found, Table: number}
	}

	for _, to := range slices.SortedFunc(maps.Keys(routes), comparePrefix) {
		b.out.Routes = append(b.out.Routes, routes[to])
	}
}

// choose returns the first target that is up. If all are down, it returns the first one anyway. That tunnel then carries
// packets as soon as it is back, even while the agent is stopped, and no packet falls to a route for another site.
func (b *boxBuilder) choose(targets []string) (best boxPort, found bool) {
	for _, id := range targets {
		port, exists := b.ports[id]
		if port.up {
			return port, true
		}
		if exists && !found {
			best, found = port, true
		}
	}
	return best, found
}

// boxSysctls returns the kernel settings of a router box. Writing ip_forward resets other settings, so it comes first.
func boxSysctls() []Sysctl {
	return append([]Sysctl{
		{Path: "net/ipv4/ip_forward", Value: "1"},
		{Path: "net/ipv4/fwmark_reflect", Value: "1"}, // see addPort
	}, isolationSysctls()...)
}

// write appends the box's namespaces to the plan's text.
func (x BoxNamespace) write(b *strings.Builder) {
	fmt.Fprintf(b, "namespace %s\n", x.Name)
	writeSysctls(b, x.Sysctls)
	writeTables(b, "iptables", x.Tables)

	for _, leg := range x.Legs {
		fmt.Fprintf(b, "  leg %s mac %s mtu %d behind %s of %s\n", leg.Link.Name, leg.Link.MAC, leg.Link.MTU, leg.Port, leg.VPCID)
	}
	for _, t := range x.Tunnels {
		fmt.Fprintf(b, "  tunnel %s mtu %d of %s\n", t.Device, t.MTU, t.Name)
	}
	writeLinks(b, nil, x.Addresses, x.Routes, x.Neighbours)
	for _, rule := range x.RoutingRules {
		fmt.Fprintf(b, "  %s\n", rule)
	}

	for _, t := range x.Tunnels {
		t.write(b)
	}
}
