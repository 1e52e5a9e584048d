// Package plan computes the kernel state that a host needs for its VPCs: network namespaces, devices, routes, ipsets
// and firewall chains, as plain values. The package is pure: equal input gives equal output, and it changes nothing on
// the host. Package kernel applies the plan.
//
// DESIGN.md in this folder follows a packet through a plan.
package plan

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strings"
)

// Addresses inside every VPC's namespace.
var (
	// MetadataAddress is where the instance metadata service listens, on port 80.
	MetadataAddress = netip.MustParseAddr("169.254.169.254")
	// DNSAddress is the DNS resolver's link-local address. DNSOf returns its other address, which is inside the VPC.
	DNSAddress = netip.MustParseAddr("169.254.169.253")
	// TimeAddress is where the time service listens, on UDP port 123.
	TimeAddress = netip.MustParseAddr("169.254.169.123")
	// hostNextHop and vpcNextHop stand for the two ends of the link between the host and a VPC's namespace. No device
	// has these addresses. Routes use them as next hops, and permanent neighbour (ARP) entries supply their MACs.
	hostNextHop = netip.MustParseAddr("169.254.0.1")
	vpcNextHop  = netip.MustParseAddr("169.254.0.2")

	linkLocal = netip.MustParsePrefix("169.254.0.0/16")
	broadcast = netip.MustParseAddr("255.255.255.255")
)

// IPv6 addresses inside the namespace of a VPC that has an IPv6 block.
var (
	// MetadataAddress6, DNSAddress6 and TimeAddress6 are the IPv6 addresses of the metadata, DNS and time services.
	// They are on the loopback device.
	MetadataAddress6 = netip.MustParseAddr("fd00:ec2::254")
	DNSAddress6      = netip.MustParseAddr("fd00:ec2::253")
	TimeAddress6     = netip.MustParseAddr("fd00:ec2::123")
	// RouterLinkLocal is the guests' default router in every subnet that has an IPv6 block. Router advertisements and
	// DHCPv6 answers have it as their source. No device has this address, so a socket cannot be bound to it.
	RouterLinkLocal = netip.MustParseAddr("fe80::1")
)

// RouterMAC returns the MAC of a VPC's router. Every bridge of the VPC has this MAC, on every host.
func RouterMAC(vpcID string) net.HardwareAddr { return derivedMAC(vpcID, "router") }

// GatewayLink is the name of the device that connects a VPC's namespace to the host, and thereby to the internet.
const GatewayLink = "gw"

// prefixPattern matches the valid values of Host.Prefix.
var prefixPattern = regexp.MustCompile(`^[a-z]([a-z0-9-]{0,14}[a-z0-9])?$`)

// idPattern describes a valid resource ID in error messages.
const idPattern = "^[a-z]+-[0-9a-f]{8,17}$"

// isID reports whether s matches idPattern. It avoids a regular expression, because it runs for every interface at
// every change.
func isID(s string) bool {
	kind, digits, ok := strings.Cut(s, "-")
	return ok && kind != "" && len(digits) >= 8 && len(digits) <= 17 &&
		strings.Trim(kind, "abcdefghijklmnopqrstuvwxyz") == "" && strings.Trim(digits, "0123456789abcdef") == ""
}

// Build computes the desired kernel state of a host. A VPC with invalid input is left unchanged and reported in
// Warnings. An error means that the host cannot be planned at all.
func Build(h Host) (Desired, error) {
	h.Prefix = prefixOrDefault(h.Prefix)
	if !prefixPattern.MatchString(h.Prefix) {
		return Desired{}, fmt.Errorf("invalid prefix %q: expected %s", h.Prefix, prefixPattern)
	}
	if h.PublicPool.IsValid() && !h.PublicPool.Addr().Is4() {
		return Desired{}, fmt.Errorf("public pool %s: expected IPv4", h.PublicPool)
	}

	h.MTU, h.TunnelPort = cmp.Or(h.MTU, 1500), cmp.Or(h.TunnelPort, TunnelPort)
	h.VPCs = h.vpcsWithLegs()
	d := Desired{Prefix: h.Prefix, Host: newHostNamespace(h)}

	interfaces := 0
	for _, v := range h.VPCs {
		interfaces += len(v.Interfaces)
	}
	seen := make(claims, 2*interfaces)
	var members []Remote
	var vnis []int

	spans := multiHostVPCs(h.VPCs)
	for _, v := range slices.SortedFunc(slices.Values(h.VPCs), func(a, b VPC) int { return cmp.Compare(a.ID, b.ID) }) {
		n := newBuilder(h, v)
		n.spansHosts = spans[v.ID]
		if err := n.check(seen); err != nil {
			// Keep lists the namespaces to leave unchanged, by name. Without a valid ID, that name is unknown.
			if !isID(v.ID) {
				return Desired{}, fmt.Errorf("VPC %q: %w", v.ID, err)
			}

			d.Keep = append(d.Keep, NamespaceName(h.Prefix, v.ID))
			for _, i := range v.Interfaces {
				if i.HasServiceNamespace() {
					d.Keep = append(d.Keep, ServiceNamespaceName(h.Prefix, i.ID))
				}
			}
			d.Host.KeepLinks = append(d.Host.KeepLinks, GatewayName(h.Prefix, v.ID))
			d.Host.KeepLinks = append(d.Host.KeepLinks, vpnLinks(h.Prefix, v)...)
			if spans[v.ID] && h.Underlay.IsValid() { // the VPC's tunnels stay, so the host's firewall must go on protecting them
				for _, s := range v.Subnets {
					vnis = append(vnis, s.VNI)
				}
				members = append(members, v.Remotes...)
			}
			d.Warnings = append(d.Warnings, fmt.Sprintf("%s is left unchanged: %v", v.ID, err))
			continue
		}

		n.build(&d.Host)
		n.addVPNs(&d.Host)
		d.Services = append(d.Services, n.services...)
		members = append(members, n.vpc.Remotes...)
		for _, t := range n.out.Tunnels {
			vnis = append(vnis, t.VNI)
		}
		d.Namespaces = append(d.Namespaces, n.out)
		d.Warnings = append(d.Warnings, n.warnings...)
	}

	d.Peers = peerLinks(h, d.Namespaces)
	completeBalancerNodes(&d)
	addRouterBoxes(h, &d, seen)
	for _, m := range members {
		h.ClusterAddresses = append(h.ClusterAddresses, m.Host)
	}
	addHostRules(h, &d.Host)
	addHostRules6(h, &d)
	d.Host.addTunnelFilter(h, vnis, members)
	d.Warnings = append(d.Warnings, tunnelPortWarnings(h, members)...)
	return d, nil
}

// DNSOf returns the DNS resolver's address in a VPC. As on EC2, it is the VPC's first address plus 2.
func DNSOf(v VPC) netip.Addr {
	if len(v.CIDRs) == 0 {
		return netip.Addr{}
	}
	return v.CIDRs[0].Masked().Addr().Next().Next()
}

// claims detects duplicates among names and addresses that must be unique. It maps each to the ID of the resource that
// uses it.
type claims map[claim]string

// claim is a name or an address that only one resource may use.
type claim struct {
	kind, name string     // kind is a description such as "tap" or "public address"
	addr       netip.Addr // set instead of name
}

// take claims a name of the kind what for the resource with the ID by. It fails if the name is in use.
func (c claims) take(what, name, by string) error { return c.claim(claim{kind: what, name: name}, by) }

// takeAddr is like take, but claims an address.
func (c claims) takeAddr(what string, addr netip.Addr, by string) error {
	return c.claim(claim{kind: what, addr: addr}, by)
}

// claim records that the resource with the ID by uses key. It returns an error if key is already in use.
func (c claims) claim(key claim, by string) error {
	if other, taken := c[key]; taken {
		name := key.name
		if key.addr.IsValid() {
			name = key.addr.String()
		}
		return fmt.Errorf("%s %s of %s is already used by %s", key.kind, name, by, other)
	}
	c[key] = by
	return nil
}

// takeAll claims each address in list, and stops at the first that is in use.
func (c claims) takeAll(what string, list []netip.Addr, by string) error {
	for _, a := range list {
		if err := c.takeAddr(what, a, by); err != nil {
			return err
		}
	}
	return nil
}

// namespaceBuilder plans the namespace of one VPC, for one IP family.
type namespaceBuilder struct {
	host       Host
	family     Family
	vpc        VPC                     // during build, only the addresses, routes and rules of family
	out        Namespace               // the plan so far
	members    map[string][]netip.Addr // the sorted addresses in each security group
	services   []ServiceNamespace      // the planned namespaces of NAT gateways, load balancers and endpoints
	warnings   []string
	spansHosts bool // the VPC or a peered VPC has interfaces on other hosts

	// These values are cached, because they are needed for every interface.
	tapPrefix           string           // the names of all taps begin with this
	routerHardwareAddr  net.HardwareAddr // the MAC of the VPC's router
	uncheckedInterfaces []Interface      // the local interfaces that may use others' addresses (no SourceDestCheck)
	realmOf             map[string]int   // by ID of an unchecked interface, the tag (realm) on the routes to it
	definedGroups       map[string]bool  // the security groups that the input defines
	peerGroups          map[string]bool  // the security groups that belong to peered VPCs
}

func newBuilder(h Host, v VPC) *namespaceBuilder {
	n := &namespaceBuilder{host: h, vpc: v.clone(), tapPrefix: TapNamePrefix(h.Prefix), routerHardwareAddr: RouterMAC(v.ID), definedGroups: map[string]bool{}, peerGroups: map[string]bool{}}
	n.uncheckedInterfaces = n.vpc.unchecked()
	for _, g := range n.vpc.Groups {
		n.definedGroups[g.ID] = true
		if g.VPC != "" && g.VPC != v.ID {
			n.peerGroups[g.ID] = true
		}
	}
	return n
}

func (n *namespaceBuilder) warn(format string, args ...any) {
	n.warnings = append(n.warnings, n.vpc.ID+": "+fmt.Sprintf(format, args...))
}

// clone returns a copy that the builder may modify. It fills in the subnets' default router addresses, and sorts the
// lists so that the plan does not depend on the input's order.
func (v VPC) clone() VPC {
	v.Subnets = slices.Clone(v.Subnets)
	for i, s := range v.Subnets {
		if !s.Router.IsValid() && s.CIDR.IsValid() {
			v.Subnets[i].Router = s.CIDR.Masked().Addr().Next()
		}
	}

	v.Interfaces = slices.Clone(v.Interfaces)
	v.Groups = slices.Clone(v.Groups)
	v.Remotes = slices.Clone(v.Remotes)
	v.ACLs = slices.Clone(v.ACLs)
	v.PrefixLists = slices.Clone(v.PrefixLists)

	slices.SortFunc(v.ACLs, func(a, b ACL) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(v.PrefixLists, func(a, b PrefixList) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(v.Remotes, func(a, b Remote) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(v.Subnets, func(a, b Subnet) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(v.Interfaces, func(a, b Interface) int { return cmp.Compare(a.ID, b.ID) })
	slices.SortFunc(v.Groups, func(a, b Group) int { return cmp.Compare(a.ID, b.ID) })
	return v
}

func (v VPC) subnet(id string) (Subnet, bool) {
	i := slices.IndexFunc(v.Subnets, func(s Subnet) bool { return s.ID == id })
	if i < 0 {
		return Subnet{}, false
	}
	return v.Subnets[i], true
}

func (v VPC) contains(a netip.Addr) bool { return containsAddr(v.CIDRs, a) }

// subnetOf returns the subnet that contains an address.
func (v VPC) subnetOf(a netip.Addr) (Subnet, bool) {
	i := slices.IndexFunc(v.Subnets, func(s Subnet) bool { return s.CIDR.Contains(a) })
	if i < 0 {
		return Subnet{}, false
	}
	return v.Subnets[i], true
}

// addressesWithPublicIP returns the interface's private addresses that have a working public address. A public address works
// only if the subnet has a route to an internet gateway.
func (v VPC) addressesWithPublicIP(i Interface) []PrivateAddress {
	if v.family() == IPv6 {
		return v.publicAddresses6(i)
	}
	s, ok := v.subnet(i.SubnetID)
	if !ok || !v.reachesInternet(s) {
		return nil
	}
	return slices.DeleteFunc(i.Addresses(), func(a PrivateAddress) bool { return !a.Public.IsValid() })
}

// publicOf returns the address under which a private address of the interface appears outside the VPC, or false if
// there is none.
func (v VPC) publicOf(i Interface, private netip.Addr) (netip.Addr, bool) {
	for _, a := range v.addressesWithPublicIP(i) {
		if a.IP == private {
			return a.Public, true
		}
	}
	if containsAddr(v.routedPrefixes(i), private) {
		return private, true
	}
	if shared, outside := v.masqueradedPrefixes(i); containsAddr(shared, private) {
		return outside, true
	}
	return netip.Addr{}, false
}

// groupMembers returns the sorted addresses in each security group. It combines the members that the input lists with
// the interfaces on this host, and drops addresses outside the group's VPC.
func (v VPC) groupMembers() map[string][]netip.Addr {
	m, in, family := map[string][]netip.Addr{}, v.groupBlocks(), v.family()
	for _, g := range v.Groups {
		m[g.ID] = slices.DeleteFunc(slices.Clone(g.Members), func(a netip.Addr) bool { return FamilyOf(a) != family })
	}

	addNamed := func(rules []Rule) {
		for _, r := range rules {
			if _, known := m[r.Group]; r.Group != "" && !known && isID(r.Group) {
				m[r.Group] = nil // a rule refers to the group, so its ipset must exist
			}
		}
	}
	for _, g := range v.Groups {
		addNamed(g.Ingress)
		addNamed(g.Egress)
	}

	for _, i := range v.Interfaces {
		for _, g := range i.Groups {
			if _, known := m[g]; known {
				for _, a := range i.Addresses() {
					m[g] = append(m[g], a.IP)
				}
			}
		}
	}

	for g, addrs := range m {
		slices.SortFunc(addrs, netip.Addr.Compare)
		m[g] = slices.DeleteFunc(slices.Compact(addrs), func(a netip.Addr) bool { return !containsAddr(in[g], a) || v.routedToOtherPeer(g, a) })
	}
	return m
}
