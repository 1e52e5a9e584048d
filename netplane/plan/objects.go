package plan

import (
	"slices"
	"strconv"
	"strings"
)

// Object is a kernel object of the plan, such as a device or a chain, that an operator can inspect.
type Object struct {
	Kind, Name string // Kind is a word such as "bridge" or "chain"
	// ShowCommand is the command that shows the object. It normally fails if the object does not exist.
	ShowCommand []string
	NeedsOutput bool // ShowCommand succeeds even without the object, and then prints nothing
}

// Command returns ShowCommand as a command line.
func (o Object) Command() string { return strings.Join(o.ShowCommand, " ") }

// Objects lists the kernel objects that belong to one interface in the VPC's namespace n, or to the whole VPC if eniID
// is empty.
func (d Desired) Objects(n Namespace, eniID string) []Object {
	inside := func(args ...string) []string { return append([]string{"ip", "netns", "exec", n.Name}, args...) }
	out := []Object{{Kind: "namespace", Name: n.Name, ShowCommand: []string{"ip", "-n", n.Name, "link", "show"}}}
	for _, l := range d.Host.Links {
		if l.PeerIn == n.Name {
			out = append(out, Object{Kind: "veth", Name: l.Name, ShowCommand: []string{"ip", "-d", "link", "show", "dev", l.Name}})
		}
	}

	var groups, bridges []string
	for _, i := range n.VPC.Interfaces {
		if eniID != "" && i.ID != eniID {
			continue
		}

		tap := TapName(d.Prefix, i.ID)
		groups, bridges = append(groups, i.Groups...), append(bridges, BridgeName(i.SubnetID))
		out = append(out,
			Object{Kind: "tap", Name: tap, ShowCommand: []string{"ip", "-n", n.Name, "-d", "link", "show", "dev", tap}},
			Object{Kind: "fdb", Name: i.MAC.String(), ShowCommand: inside("bridge", "fdb", "get", i.MAC.String(), "br", BridgeName(i.SubnetID))},
			Object{Kind: "neighbour", Name: i.PrivateIP.String(), NeedsOutput: true,
				ShowCommand: []string{"ip", "-n", n.Name, "neigh", "show", i.PrivateIP.String(), "dev", BridgeName(i.SubnetID)}},
			Object{Kind: "set", Name: pairsSet(i.SubnetID), ShowCommand: inside("ipset", "test", pairsSet(i.SubnetID), Member{IP: i.PrivateIP, MAC: i.MAC.String()}.String())},
			Object{Kind: "set", Name: setLocal, ShowCommand: inside("ipset", "test", setLocal, i.PrivateIP.String())})
		for _, g := range i.Groups {
			out = append(out, Object{Kind: "set", Name: g, ShowCommand: inside("ipset", "test", g, i.PrivateIP.String())})
		}

		for _, a := range i.IPv6 {
			out = append(out,
				Object{Kind: "neighbour", Name: a.String(), NeedsOutput: true,
					ShowCommand: []string{"ip", "-n", n.Name, "neigh", "show", a.String(), "dev", BridgeName(i.SubnetID)}},
				Object{Kind: "set", Name: IPv6.setName(setLocal), ShowCommand: inside("ipset", "test", IPv6.setName(setLocal), a.String())})
		}
		for _, p := range i.Prefixes6 {
			out = append(out, Object{Kind: "route", Name: p.String(), ShowCommand: []string{"ip", "-n", n.Name, "-6", "route", "show", p.String()}, NeedsOutput: true})
		}

		for _, a := range n.VPC.addressesWithPublicIP(i) {
			out = append(out, Object{Kind: "route", Name: a.Public.String(), ShowCommand: []string{"ip", "route", "show", a.Public.String()}, NeedsOutput: true})
		}
		out = append(out, Object{Kind: "routes", Name: i.SubnetID, ShowCommand: []string{"ip", "-n", n.Name, "route", "show", "table", strconv.Itoa(RouteTable(i.SubnetID))}, NeedsOutput: true})
	}

	slices.Sort(bridges)
	for _, b := range slices.Compact(bridges) {
		out = append(out, Object{Kind: "bridge", Name: b, ShowCommand: []string{"ip", "-n", n.Name, "-d", "addr", "show", "dev", b}})
	}
	for _, t := range n.Tunnels {
		if slices.Contains(bridges, t.Bridge) {
			out = append(out,
				Object{Kind: "tunnel", Name: t.Name, ShowCommand: []string{"ip", "-n", n.Name, "-d", "link", "show", "dev", t.Name}},
				Object{Kind: "fdb", Name: t.Name, ShowCommand: inside("bridge", "fdb", "show", "dev", t.Name)})
		}
	}

	slices.Sort(groups)
	for _, g := range slices.Compact(groups) {
		for _, c := range []string{g + "-in", g + "-out"} {
			out = append(out, Object{Kind: "chain", Name: c, ShowCommand: inside("iptables", "-nvL", c)})
			if n.Guard6 != nil {
				out = append(out, Object{Kind: "chain", Name: c + " (IPv6)", ShowCommand: inside("ip6tables", "-nvL", c)})
			}
		}
	}

	for _, c := range n.VPC.aclChainsOf(bridges) {
		out = append(out, Object{Kind: "chain", Name: c, ShowCommand: inside("iptables", "-nvL", c)})
	}
	for _, c := range [][2]string{{"filter", "FORWARD"}, {"filter", chainIngress}, {"raw", chainGuest}, {"nat", chainInbound}} {
		out = append(out, Object{Kind: "chain", Name: c[1], ShowCommand: inside("iptables", "-t", c[0], "-nvL", c[1])})
	}
	return append(out,
		Object{Kind: "chain", Name: "arp", ShowCommand: inside("ebtables", "-t", "nat", "-L", "arp", "--Lc")},
		Object{Kind: "connections", Name: n.Name, ShowCommand: inside("conntrack", "-L")})
}
