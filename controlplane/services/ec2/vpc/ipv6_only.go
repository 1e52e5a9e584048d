package vpc

import (
	"math/rand/v2"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// NoIPv4Block returns the error for a setting that needs IPv4 in an IPv6-only subnet.
func NoIPv4Block(what, subnet string) error {
	return apierr.New("InvalidParameterValue", "%s cannot be used, because the subnet '%s' is IPv6-only. "+
		"Use a subnet with an IPv4 CIDR block.", what, subnet)
}

func needsIPv6Address(subnet string) error {
	return apierr.New("InvalidParameterValue", "A network interface must have at least one IPv6 address, because the subnet '%s' is IPv6-only.", subnet)
}

// checkSubnetBlocks checks that a request has the blocks that its kind of subnet needs.
func checkSubnetBlocks(in *gen.CreateSubnetRequest, ipv6Only bool) error {
	switch {
	case !ipv6Only && in.CidrBlock == nil:
		return resource.MissingParameter("cidrBlock")
	case !ipv6Only:
		_, err := parseBlock("cidrBlock", *in.CidrBlock)
		return err
	case in.Ipv6CidrBlock == nil:
		return resource.MissingParameter("ipv6CidrBlock")
	case in.CidrBlock != nil:
		return apierr.New("InvalidParameterCombination", "An IPv6-only subnet (Ipv6Native) cannot have an IPv4 CIDR block. Remove cidrBlock.")
	case in.OutpostArn != nil:
		return apierr.New("InvalidParameterCombination", "An IPv6-only subnet (Ipv6Native) cannot be on an Outpost. Use a dual-stack subnet.")
	}
	return nil
}

// checkIPv6OnlyAttributes refuses the attributes that an IPv6-only subnet cannot have.
func checkIPv6OnlyAttributes(s *model.Subnet) error {
	switch {
	case !s.IPv6Only():
		return nil
	case s.MapPublicIP:
		return NoIPv4Block("MapPublicIpOnLaunch", s.ID)
	case !s.AssignIPv6:
		return needsIPv6Address(s.ID)
	}
	return CheckIPv6OnlyNames(s, s.Hostname, s.ARecord)
}

// CheckIPv6OnlyNames refuses the host name options that need an IPv4 address, if the subnet is IPv6-only.
func CheckIPv6OnlyNames(s *model.Subnet, hostnameType string, aRecord bool) error {
	switch {
	case s.IPv6Only() && hostnameType == model.NameByAddress:
		return NoIPv4Block("The hostname type ip-name", s.ID)
	case s.IPv6Only() && aRecord:
		return NoIPv4Block("A resource name DNS A record", s.ID)
	}
	return nil
}

// primaryAddressFor picks the PrivateIP of a new interface.
func primaryAddressFor(tx *store.Tx, s InterfaceSpec) (none netip.Addr, err error) {
	switch {
	case !s.Subnet.IPv6Only():
		return pickAddress(tx, s.Subnet, s.PrivateIP)
	case s.PrivateIP.IsValid() || len(s.Secondary)+s.SecondaryCount > 0:
		return none, NoIPv4Block("Private IPv4 addresses", s.Subnet.ID)
	case s.AutoPublicIP:
		return none, NoIPv4Block("A public IPv4 address", s.Subnet.ID)
	case len(s.IPv6.Addresses)+s.IPv6.Count > 0:
		return pickLinkLocal(tx, s.Subnet.VPC)
	case s.IPv6.explicit:
		return none, needsIPv6Address(s.Subnet.ID)
	}
	// Only the interfaces of services skip the subnet's default, and they all need IPv4.
	return none, NoIPv4Block("NAT gateways, VPC endpoints, Instance Connect endpoints and Client VPN endpoints", s.Subnet.ID)
}

// linkLocalCount is the number of interfaces that the IPv6-only subnets of one VPC can have together.
var linkLocalCount = subnetSize(model.LinkLocalGuests) - reservedFirst - reservedLast

func ipv6OnlySubnets(r store.Reader, vpc string) []*model.Subnet {
	return slices.DeleteFunc(slices.Collect(store.SubnetsByVPC.All(r, vpc)), func(s *model.Subnet) bool { return !s.IPv6Only() })
}

// pickLinkLocal returns a link-local address that is free in the whole VPC, because the services identify callers by it.
func pickLinkLocal(tx *store.Tx, vpc string) (netip.Addr, error) {
	subnets, start := ipv6OnlySubnets(tx, vpc), rand.Uint32N(linkLocalCount)
	for n := range linkLocalCount {
		a := addressAt(model.LinkLocalGuests, reservedFirst+(start+n)%linkLocalCount)
		if !slices.ContainsFunc(subnets, func(s *model.Subnet) bool { return addressTaken(tx, s, a) }) {
			return a, nil
		}
	}
	return netip.Addr{}, apierr.New("InsufficientFreeAddressesInSubnet",
		"The IPv6-only subnets of %s have reached their limit of %d network interfaces. Use a dual-stack subnet or another VPC.", vpc, linkLocalCount)
}

// AddressCapacity is CountFreeAddresses, but counts the free link-local addresses for an IPv6-only subnet.
func AddressCapacity(r store.Reader, s *model.Subnet) int {
	if !s.IPv6Only() {
		return CountFreeAddresses(r, s)
	}
	free := int(linkLocalCount)
	for _, sibling := range ipv6OnlySubnets(r, s.VPC) {
		free -= store.InterfacesByAddress.Count(r, store.Key(sibling.ID, ""))
	}
	return free
}

// privateAddressText returns an interface's PrivateIpAddress, or nil in an IPv6-only subnet.
func privateAddressText(i *model.Interface) *string {
	if i.IPv6Only() {
		return nil
	}
	return new(i.PrivateIP.String())
}
