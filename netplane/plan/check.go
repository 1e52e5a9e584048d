package plan

import (
	"bytes"
	"errors"
	"fmt"
	"net/netip"
	"slices"
)

// check validates the VPC, and returns an error if its network namespace cannot be built safely. If leaving out an
// invalid item allows no extra traffic, check only removes the item and records a warning. seen collects the names and
// addresses that must be unique on the whole host.
func (n *namespaceBuilder) check(seen claims) error {
	v := n.vpc
	if !isID(v.ID) {
		return fmt.Errorf("the ID does not match %s", idPattern)
	}

	errs := []error{
		seen.take("VPC", v.ID, v.ID),
		seen.take("link", GatewayName(n.host.Prefix, v.ID), v.ID),
	}
	if len(v.CIDRs) == 0 {
		errs = append(errs, errors.New("no CIDR"))
	}
	for _, c := range v.CIDRs {
		if !c.IsValid() || !c.Addr().Is4() || c.Bits() < 16 || c.Bits() > 28 {
			errs = append(errs, fmt.Errorf("invalid CIDR %v: expected IPv4 from /16 to /28", c))
		}
	}

	// local holds the names and addresses that must be unique within the VPC.
	local := make(claims, 2*len(v.Interfaces)+2*len(v.Remotes)+len(v.Groups)+len(v.Subnets))
	for _, s := range v.Subnets {
		errs = append(errs, n.checkSubnet(s, local))
	}
	for _, i := range v.Interfaces {
		errs = append(errs, n.checkInterface(i, local, seen))
	}
	errs = append(errs, n.checkRemotes(local, seen))

	n.checkIPv6()
	n.checkPeerings(local)
	n.checkLists(local)

	for _, g := range v.Groups {
		if !isID(g.ID) {
			errs = append(errs, fmt.Errorf("invalid group ID %q", g.ID))
		}
		errs = append(errs, local.take("group", g.ID, g.ID))
	}

	return errors.Join(errs...)
}

// checkSubnet validates a subnet's ID, IPv4 block and router address. It reserves the name of the subnet's bridge in
// local, the names in use in the VPC.
func (n *namespaceBuilder) checkSubnet(s Subnet, local claims) error {
	switch {
	case !isID(s.ID):
		return fmt.Errorf("invalid subnet ID %q", s.ID)
	case s.Gateway && (!linkLocal.Contains(s.CIDR.Addr()) || s.CIDR.Bits() != 30):
		return fmt.Errorf("%s: invalid CIDR %v: expected a link-local /30", s.ID, s.CIDR)
	case !s.CIDR.IsValid() || !s.CIDR.Addr().Is4() || s.CIDR.Bits() < 16 || (s.CIDR.Bits() > 28 && !s.Gateway):
		return fmt.Errorf("%s: invalid CIDR %v: expected IPv4 from /16 to /28", s.ID, s.CIDR)
	case !n.vpc.contains(s.CIDR.Addr()) && !linkLocal.Contains(s.CIDR.Addr()):
		return fmt.Errorf("%s: %s is outside of the VPC", s.ID, s.CIDR)
	case !s.CIDR.Contains(s.Router):
		return fmt.Errorf("%s: the router %s is outside of %s", s.ID, s.Router, s.CIDR)
	}

	for _, o := range n.vpc.Subnets {
		if o.ID < s.ID && o.CIDR.Overlaps(s.CIDR) && !s.ipv6Only() {
			return fmt.Errorf("%s overlaps %s", s.ID, o.ID)
		}
	}
	return local.take("bridge", BridgeName(s.ID), s.ID)
}

// checkInterface validates a network interface on this host. It reserves the interface's MAC and private addresses in
// local (unique in the VPC), and its device name and public addresses in seen (unique on the host).
func (n *namespaceBuilder) checkInterface(i Interface, local, seen claims) error {
	s, ok := n.vpc.subnet(i.SubnetID)
	switch {
	case !isID(i.ID):
		return fmt.Errorf("invalid interface ID %q", i.ID)
	case !ok:
		return fmt.Errorf("%s: subnet %q not found", i.ID, i.SubnetID)
	// The lowest bit of the first byte marks a multicast MAC.
	case len(i.MAC) != 6 || i.MAC[0]&1 != 0 || isZero(i.MAC):
		return fmt.Errorf("%s: invalid MAC %v", i.ID, i.MAC)
	case !i.PrivateIP.IsValid():
		return fmt.Errorf("%s: %v is not a valid guest address in %s", i.ID, i.PrivateIP, s.CIDR)
	case bytes.Equal(i.MAC, n.routerHardwareAddr):
		return fmt.Errorf("%s: MAC %v belongs to the router", i.ID, i.MAC)
	}

	errs := []error{
		local.take("MAC", i.MAC.String(), i.ID),
		seen.take("tap", n.tap(i), i.ID),
	}
	for _, a := range i.Addresses() {
		if !s.CIDR.Contains(a.IP) || a.IP == s.Router || a.IP == s.CIDR.Masked().Addr() || a.IP == DNSOf(n.vpc) {
			return fmt.Errorf("%s: %v is not a valid guest address in %s", i.ID, a.IP, s.CIDR)
		}
		errs = append(errs, local.takeAddr("address", a.IP, i.ID))
	}

	for _, a := range n.vpc.addressesWithPublicIP(i) {
		if n.host.PublicPool.IsValid() && !n.host.PublicPool.Contains(a.Public) {
			errs = append(errs, fmt.Errorf("%s: public address %s is not in %s", i.ID, a.Public, n.host.PublicPool))
		}
		errs = append(errs, seen.takeAddr("public address", a.Public, i.ID))
	}
	return errors.Join(errs...)
}

// checkLists removes the prefix lists (named lists of CIDR blocks) and network ACLs whose ID is invalid or a duplicate.
// That is safe for a prefix list, because rules that refer to a missing list match nothing.
func (n *namespaceBuilder) checkLists(local claims) {
	n.vpc.PrefixLists = slices.DeleteFunc(n.vpc.PrefixLists, func(l PrefixList) bool {
		bad := !isID(l.ID) || local.take("prefix list", l.ID, l.ID) != nil
		if bad {
			n.warn("prefix list %q is skipped: its ID is invalid or a duplicate", l.ID)
		}
		return bad
	})

	n.vpc.ACLs = slices.DeleteFunc(n.vpc.ACLs, func(a ACL) bool {
		bad := !isID(a.ID) || local.take("ACL", a.ID, a.ID) != nil
		if bad {
			n.warn("ACL %q is skipped: its ID is invalid or a duplicate", a.ID)
		}
		return bad
	})
}

// checkRemotes validates the identifiers (VNIs) of the subnets' tunnels to other hosts. It also removes the invalid
// entries of Remotes, the VPC's interfaces on other hosts. Such an entry causes only a warning, because bad data about
// another host must not take this host's network down.
func (n *namespaceBuilder) checkRemotes(local, seen claims) error {
	var errs []error
	for _, s := range n.vpc.Subnets {
		if n.canTunnel(s) {
			if s.VNI >= 1<<24 {
				errs = append(errs, fmt.Errorf("%s: VNI %d does not fit in 24 bits", s.ID, s.VNI))
			}
			errs = append(errs, seen.take("VNI", fmt.Sprint(s.VNI), s.ID))
		}
	}

	var kept []Remote
	for _, r := range n.vpc.Remotes {
		s, ok := n.vpc.subnet(r.SubnetID)
		switch {
		case !n.host.Underlay.IsValid():
			continue
		case !ok || !n.canTunnel(s) || !inSubnet(s, r.Addresses()) || !r.Host.Is4() || len(r.MAC) != 6 || r.MAC[0]&1 != 0 || isZero(r.MAC):
			n.warn("%s on another host is skipped: its subnet, address, MAC or host is invalid", r.ID)
		case r.Host == n.host.Underlay:
			n.warn("%s is skipped: it is listed as remote, but with this host's address", r.ID)
		case local.takeAll("address", r.Addresses(), r.ID) != nil || local.take("MAC", r.MAC.String(), r.ID) != nil:
			// An interface that is moving between hosts can be listed twice.
			n.warn("%s on another host is skipped: it has the address or MAC of another interface", r.ID)
		default:
			kept = append(kept, r)
			continue
		}

		if r.forwards() {
			n.vpc.skippedMiddleboxes = append(n.vpc.skippedMiddleboxes, r)
		}
	}

	n.vpc.Remotes = kept
	return errors.Join(errs...)
}

// inSubnet reports whether all addresses are in the subnet, and none is the address of the subnet's router.
func inSubnet(s Subnet, list []netip.Addr) bool {
	return !slices.ContainsFunc(list, func(a netip.Addr) bool { return !s.CIDR.Contains(a) || a == s.Router })
}

func isZero(mac []byte) bool {
	for _, b := range mac {
		if b != 0 {
			return false
		}
	}
	return true
}

// hostPrefix returns the prefix that contains only a: a /32 for IPv4, or a /128 for IPv6.
func hostPrefix(a netip.Addr) netip.Prefix { return netip.PrefixFrom(a, a.BitLen()) }
