package vpc

import (
	"errors"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInterfaceIPv6(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "AssignIpv6Addresses", Resource: "network-interface", Mutates: true}, a.assignIPv6Addresses)
	wire.Check(r, "AssignIpv6Addresses", resource.Parses(parseAssignIPv6))
	wire.Handle(r, wire.Spec{Name: "UnassignIpv6Addresses", Resource: "network-interface", Mutates: true}, unassignIPv6Addresses)
	wire.Check(r, "UnassignIpv6Addresses", resource.Parses(parseUnassignIPv6))
}

// IPv6Request holds the IPv6 addresses and prefixes that a request asks for on an interface.
type IPv6Request struct {
	Addresses   []netip.Addr
	Count       int // of random addresses
	Prefixes    []netip.Prefix
	PrefixCount int  // of random prefixes
	Primary     bool // the first address is the primary IPv6 address

	explicit bool // the request decides the number of addresses, even if that is 0
}

// Total returns the number of addresses and prefixes. Both count against an interface's limit.
func (q IPv6Request) Total() int { return len(q.Addresses) + q.Count + len(q.Prefixes) + q.PrefixCount }

// InSubnet returns the request for a new interface of a subnet. Unless the request decides the number of addresses, the
// interface gets one if the subnet has AssignIpv6AddressOnCreation, or if it needs a primary address.
func (q IPv6Request) InSubnet(s *model.Subnet) IPv6Request {
	if !q.explicit && (q.Primary || (s != nil && s.AssignIPv6)) {
		q.Count = 1
	}
	return q
}

// ParseIPv6Request reads the IPv6 parameters of a new interface.
func ParseIPv6Request(s *gen.InstanceNetworkInterfaceSpecification) (IPv6Request, error) {
	addresses := kit.Map(s.Ipv6Addresses, func(x *gen.InstanceIpv6Address) string { return ptr.Val(ptr.Val(x).Ipv6Address) })
	prefixes := kit.Map(s.Ipv6Prefixes, func(x *gen.Ipv6PrefixSpecificationRequest) string { return ptr.Val(ptr.Val(x).Ipv6Prefix) })
	q, err := parseIPv6Request(addresses, prefixes, s.Ipv6AddressCount, s.Ipv6PrefixCount)
	if err != nil {
		return q, err
	}
	q.Primary = ptr.Val(s.PrimaryIpv6)
	if k := slices.IndexFunc(s.Ipv6Addresses, func(x *gen.InstanceIpv6Address) bool { return ptr.Val(x.IsPrimaryIpv6) }); k >= 0 {
		q.Primary, q.Addresses[0], q.Addresses[k] = true, q.Addresses[k], q.Addresses[0]
	}
	if q.Primary && q.explicit && len(q.Addresses)+q.Count == 0 {
		return q, apierr.New("InvalidParameterCombination", "A primary IPv6 address requires at least one IPv6 address.")
	}
	return q, nil
}

func ipv6OfCreateInterface(in *gen.CreateNetworkInterfaceRequest) (IPv6Request, error) {
	return ParseIPv6Request(&gen.InstanceNetworkInterfaceSpecification{
		Ipv6Addresses: in.Ipv6Addresses, Ipv6AddressCount: in.Ipv6AddressCount,
		Ipv6Prefixes: in.Ipv6Prefixes, Ipv6PrefixCount: in.Ipv6PrefixCount, PrimaryIpv6: in.EnablePrimaryIpv6,
	})
}

func parseIPv6Request(addresses, prefixes []string, count, prefixCount *int64) (q IPv6Request, err error) {
	switch {
	case ptr.Val(count) < 0 || ptr.Val(prefixCount) < 0:
		return q, apierr.New("InvalidParameterValue", "The parameters ipv6AddressCount and ipv6PrefixCount cannot be negative.")
	case ptr.Val(count) > 0 && len(addresses) > 0:
		return q, apierr.New("InvalidParameterCombination", "The parameter ipv6AddressCount cannot be used with the parameter ipv6Addresses")
	case ptr.Val(prefixCount) > 0 && len(prefixes) > 0:
		return q, apierr.New("InvalidParameterCombination", "The parameter ipv6PrefixCount cannot be used with the parameter ipv6Prefixes")
	}
	q.Count, q.PrefixCount = int(min(ptr.Val(count), 1<<16)), int(min(ptr.Val(prefixCount), 1<<16))
	q.explicit = count != nil || len(addresses) > 0
	for _, s := range addresses {
		a, err := netip.ParseAddr(s)
		if err != nil || !a.Is6() || a.Is4In6() || a.Zone() != "" {
			return q, apierr.New("InvalidParameterValue", "Value (%s) for parameter ipv6Address is invalid. It is not an IPv6 address.", apierr.Clip(s))
		}
		q.Addresses = append(q.Addresses, a)
	}
	for _, s := range prefixes {
		p, err := netip.ParsePrefix(s)
		if err != nil || p.Bits() != model.IPv6PrefixBits || p != p.Masked() {
			return q, apierr.New("InvalidParameterValue",
				"Value (%s) for parameter ipv6Prefix is invalid. It must be an IPv6 network of length /%d.", apierr.Clip(s), model.IPv6PrefixBits)
		}
		q.Prefixes = append(q.Prefixes, p)
	}
	if twice := repeated(slices.Clone(q.Addresses)); twice.IsValid() {
		return q, apierr.New("InvalidParameterValue", "The address %s was specified more than once.", twice)
	}
	return q, nil
}

// IPv6LimitExceeded returns the error for an interface with more IPv6 addresses and prefixes than its limit.
func IPv6LimitExceeded(limit int) error {
	return apierr.New("PrivateIpAddressLimitExceeded", "The number of IPv6 addresses and prefixes would exceed the interface's limit of %d.", limit)
}

// IPv6Count returns how much of its limit of IPv6 addresses and prefixes an interface uses.
func IPv6Count(i *model.Interface) int { return len(i.IPv6) + len(i.IPv6Prefixes) }

// addIPv6 adds addresses and prefixes of a subnet to an interface, which the caller then stores.
func addIPv6(r store.Reader, s *model.Subnet, i *model.Interface, q IPv6Request) error {
	if q.Total() == 0 {
		return nil
	}
	if !s.DualStack() {
		return NoIPv6Block("IPv6 addresses", s.ID)
	}
	for _, a := range slices.Concat(q.Addresses, make([]netip.Addr, q.Count)) {
		if err := lifecycle.AddIPv6Address(r, s, i, a); err != nil {
			return ipv6Error(err)
		}
	}
	for _, p := range slices.Concat(q.Prefixes, make([]netip.Prefix, q.PrefixCount)) {
		if err := lifecycle.AddIPv6Prefix(r, s, i, p); err != nil {
			return ipv6Error(err)
		}
	}
	i.PrimaryIPv6 = i.PrimaryIPv6 || q.Primary
	return nil
}

// ipv6Error gives an error of lifecycle.AddIPv6Address or AddIPv6Prefix its EC2 code.
func ipv6Error(err error) error {
	switch {
	case errors.Is(err, lifecycle.ErrNoIPv6):
		return apierr.New("InsufficientFreeAddressesInSubnet", "The request failed, because %v. Delete a CIDR reservation, or specify an address.", err)
	case errors.Is(err, lifecycle.ErrIPv6InUse):
		return apierr.New("InvalidIPAddress.InUse", "The %v.", err)
	}
	return apierr.New("InvalidParameterValue", "The %v.", err)
}

// checkHostsCarryIPv6 returns an error if an instance runs on a host, or is migrating to one, that would ignore IPv6 addresses.
func checkHostsCarryIPv6(r store.Reader, instance string) error {
	for b := range store.BootsByInstance.All(r, instance) {
		if b.Phase < model.PhaseEnded && !slices.Contains(ptr.Val(store.Hosts.Get(r, b.Host)).Features, model.FeatureIPv6) {
			return apierr.New("Unsupported", "The requested configuration is currently not supported: the host of instance '%s' does not "+
				"support IPv6. Stop the instance first, or ask the operator to migrate the instance or to upgrade the host.", instance)
		}
	}
	return nil
}

func parseAssignIPv6(in *gen.AssignIpv6AddressesRequest) (IPv6Request, error) {
	q, err := parseIPv6Request(in.Ipv6Addresses, in.Ipv6Prefixes, in.Ipv6AddressCount, in.Ipv6PrefixCount)
	if err == nil && q.Total() == 0 {
		err = resource.MissingParameter("ipv6Addresses, ipv6AddressCount, ipv6Prefixes or ipv6PrefixCount")
	}
	return q, err
}

func (a *API) assignIPv6Addresses(c *action.Call, in *gen.AssignIpv6AddressesRequest) (*gen.AssignIpv6AddressesResult, error) {
	q, err := parseAssignIPv6(in)
	if err != nil {
		return nil, err
	}
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	subnet, err := resource.Subnets.Require(c, i.Subnet)
	if err != nil {
		return nil, err
	}
	if limit := a.addressesOf(c, i); IPv6Count(i)+q.Total() > limit {
		return nil, IPv6LimitExceeded(limit)
	}
	next := *i
	if err := addIPv6(c, subnet, &next, q); err != nil {
		return nil, err
	}
	if err := checkHostsCarryIPv6(c, i.Instance); err != nil {
		return nil, err
	}
	return &gen.AssignIpv6AddressesResult{
		NetworkInterfaceId:    &i.ID,
		AssignedIpv6Addresses: kit.Map(next.IPv6Addrs()[len(i.IPv6):], netip.Addr.String),
		AssignedIpv6Prefixes:  kit.Map(next.IPv6Prefixes[len(i.IPv6Prefixes):], netip.Prefix.String),
	}, store.Interfaces.Put(c.Tx, &next)
}

func parseUnassignIPv6(in *gen.UnassignIpv6AddressesRequest) (IPv6Request, error) {
	q, err := parseIPv6Request(in.Ipv6Addresses, in.Ipv6Prefixes, nil, nil)
	if err == nil && q.Total() == 0 {
		err = resource.MissingParameter("ipv6Addresses or ipv6Prefixes")
	}
	return q, err
}

func unassignIPv6Addresses(c *action.Call, in *gen.UnassignIpv6AddressesRequest) (*gen.UnassignIpv6AddressesResult, error) {
	gone, err := parseUnassignIPv6(in)
	if err != nil {
		return nil, err
	}
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	next := *i
	next.IPv6 = slices.DeleteFunc(slices.Clone(i.IPv6), func(a model.IPv6Address) bool { return slices.Contains(gone.Addresses, a.IP) })
	next.IPv6Prefixes = slices.DeleteFunc(slices.Clone(i.IPv6Prefixes), func(p netip.Prefix) bool { return slices.Contains(gone.Prefixes, p) })
	if IPv6Count(i)-IPv6Count(&next) != gone.Total() {
		return nil, apierr.New("InvalidParameterValue", "Some of the specified addresses or prefixes are not assigned to interface %s", i.ID)
	}
	if i.IPv6Only() && len(next.IPv6) == 0 {
		return nil, needsIPv6Address(i.Subnet)
	}
	if i.PrimaryIPv6 && slices.Contains(gone.Addresses, i.IPv6[0].IP) {
		if i.Instance != "" {
			return nil, apierr.New("InvalidParameterValue", "The address %s is the primary IPv6 address of network interface '%s', "+
				"and cannot be unassigned while the interface is attached.", i.IPv6[0].IP, i.ID)
		}
		next.PrimaryIPv6 = false
	}
	return &gen.UnassignIpv6AddressesResult{
		NetworkInterfaceId:      &i.ID,
		UnassignedIpv6Addresses: kit.Map(gone.Addresses, netip.Addr.String),
		UnassignedIpv6Prefixes:  kit.Map(gone.Prefixes, netip.Prefix.String),
	}, store.Interfaces.Put(c.Tx, &next)
}

// SetPrimaryIPv6 makes the first IPv6 address of an interface its primary address. As in EC2, that cannot be undone.
func SetPrimaryIPv6(i *model.Interface, on bool) error {
	switch {
	case on && len(i.IPv6) == 0:
		return apierr.New("InvalidParameterValue", "The network interface '%s' has no IPv6 address. Assign one with AssignIpv6Addresses.", i.ID)
	case !on && i.PrimaryIPv6:
		return apierr.New("InvalidParameterValue", "The primary IPv6 address of network interface '%s' cannot be disabled.", i.ID)
	}
	i.PrimaryIPv6 = on
	return nil
}

// FirstIPv6 returns the address that EC2 shows as Ipv6Address, or nil if the interface has none.
func FirstIPv6(i *model.Interface) *string {
	if len(i.IPv6) == 0 {
		return nil
	}
	return new(i.IPv6[0].IP.String())
}

func toInstanceIPv6(i *model.Interface) []*gen.InstanceIpv6Address {
	out := []*gen.InstanceIpv6Address{}
	for k, a := range i.IPv6 {
		out = append(out, &gen.InstanceIpv6Address{Ipv6Address: new(a.IP.String()), IsPrimaryIpv6: new(k == 0 && i.PrimaryIPv6)})
	}
	return out
}

func toInterfaceIPv6(i *model.Interface) []*gen.NetworkInterfaceIpv6Address {
	return kit.Map(toInstanceIPv6(i), func(a *gen.InstanceIpv6Address) *gen.NetworkInterfaceIpv6Address {
		return &gen.NetworkInterfaceIpv6Address{Ipv6Address: a.Ipv6Address, IsPrimaryIpv6: a.IsPrimaryIpv6}
	})
}

func interfaceIPv6Addresses(i InterfaceRow) []string {
	return kit.Map(i.Row.IPv6Addrs(), netip.Addr.String)
}

func interfaceIPv6Primary(i InterfaceRow) (out []string) {
	for _, a := range toInstanceIPv6(i.Row) {
		out = append(out, resource.BoolValue(*a.IsPrimaryIpv6)...)
	}
	return out
}
