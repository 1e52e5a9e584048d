package vpc

import (
	"encoding/binary"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

type subnetRow = resource.RowWithReader[*model.Subnet]

var subnetListing = resource.Subnets.ListingWithReader("DescribeSubnets", wire.PageLimits{Min: 5, Max: 1000}, resource.Fields[subnetRow]{
	"availability-zone":          subnetZone,
	"availabilityZone":           subnetZone,
	"availability-zone-id":       subnetZoneID,
	"availabilityZoneId":         subnetZoneID,
	"available-ip-address-count": func(s subnetRow) []string { return resource.IntValue(CountFreeAddresses(s.Reader, s.Row)) },
	"cidr":                       subnetCIDR,
	"cidr-block":                 subnetCIDR,
	"cidrBlock":                  subnetCIDR,
	"default-for-az":             subnetDefault,
	"defaultForAz":               subnetDefault,
	"enable-dns64":               func(s subnetRow) []string { return resource.BoolValue(s.Row.DNS64) },
	"ipv6-native":                func(s subnetRow) []string { return resource.BoolValue(s.Row.IPv6Only()) },
	"map-public-ip-on-launch":    func(s subnetRow) []string { return resource.BoolValue(s.Row.MapPublicIP) },
	"owner-id":                   func(s subnetRow) []string { return resource.StringValue(s.Row.Account) },
	"state":                      resource.ConstantValue[subnetRow]("available"),
	"subnet-arn":                 func(s subnetRow) []string { return resource.StringValue(subnetARN(s.Row)) },
	"subnet-id":                  func(s subnetRow) []string { return resource.StringValue(s.Row.ID) },
	"vpc-id":                     subnetVPC,
	"vpcId":                      subnetVPC,

	"map-customer-owned-ip-on-launch":                                         resource.ConstantValue[subnetRow]("false"),
	"private-dns-name-options-on-launch.hostname-type":                        func(s subnetRow) []string { return resource.StringValue(HostnameType(s.Row)) },
	"private-dns-name-options-on-launch.enable-resource-name-dns-a-record":    func(s subnetRow) []string { return resource.BoolValue(s.Row.ARecord) },
	"private-dns-name-options-on-launch.enable-resource-name-dns-aaaa-record": func(s subnetRow) []string { return resource.BoolValue(s.Row.AAAARecord) },

	"customer-owned-ipv4-pool":                    resource.NoValue[subnetRow],
	"enable-lni-at-device-index":                  subnetLocalDeviceIndex,
	"ipv6-cidr-block-association.ipv6-cidr-block": blockFilter(subnetBlocksOf, listedBlock.cidr),
	"ipv6-cidr-block-association.association-id":  blockFilter(subnetBlocksOf, listedBlock.id),
	"ipv6-cidr-block-association.state":           blockFilter(subnetBlocksOf, listedBlock.status),
	"outpost-arn":                                 func(s subnetRow) []string { return resource.StringValue(s.Row.LAN.ARN) },
})

func subnetZone(s subnetRow) []string    { return resource.StringValue(s.Row.Zone) }
func subnetZoneID(s subnetRow) []string  { return resource.StringValue(model.ZoneID(s.Row.Zone)) }
func subnetVPC(s subnetRow) []string     { return resource.StringValue(s.Row.VPC) }
func subnetCIDR(s subnetRow) []string    { return resource.PrefixValue(s.Row.CIDR) }
func subnetDefault(s subnetRow) []string { return resource.BoolValue(s.Row.Default) }

func subnetARN(s *model.Subnet) string {
	return s.ARNOf("ec2", "subnet/"+s.ID)
}

func (a *API) describeSubnets(c *action.Call, in *gen.DescribeSubnetsRequest) (*gen.DescribeSubnetsResult, error) {
	rows, next, err := subnetListing.Page(c, in.SubnetIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeSubnetsResult{Subnets: kit.Map(rows, toSubnet), NextToken: next}, err
}

func toSubnet(s subnetRow) *gen.Subnet {
	return &gen.Subnet{
		SubnetId:                    &s.Row.ID,
		SubnetArn:                   new(subnetARN(s.Row)),
		OwnerId:                     &s.Row.Account,
		VpcId:                       &s.Row.VPC,
		AvailabilityZone:            &s.Row.Zone,
		AvailabilityZoneId:          new(model.ZoneID(s.Row.Zone)),
		AvailableIpAddressCount:     new(int64(CountFreeAddresses(s.Reader, s.Row))),
		CidrBlock:                   prefixText(s.Row.CIDR),
		DefaultForAz:                &s.Row.Default,
		MapPublicIpOnLaunch:         &s.Row.MapPublicIP,
		BlockPublicAccessStates:     toBlockStates(s.Reader, s.Row.Owned, s.Row.VPC, s.Row.ID),
		MapCustomerOwnedIpOnLaunch:  new(false),
		OutpostArn:                  ptr.NonZero(s.Row.LAN.ARN),
		EnableLniAtDeviceIndex:      localDeviceIndex(s.Row),
		AssignIpv6AddressOnCreation: &s.Row.AssignIPv6,
		EnableDns64:                 &s.Row.DNS64,
		Ipv6Native:                  new(s.Row.IPv6Only()),
		Ipv6CidrBlockAssociationSet: toSubnetBlocks(s),
		PrivateDnsNameOptionsOnLaunch: &gen.PrivateDnsNameOptionsOnLaunch{
			HostnameType:                    new(HostnameType(s.Row)),
			EnableResourceNameDnsARecord:    &s.Row.ARecord,
			EnableResourceNameDnsAAAARecord: &s.Row.AAAARecord,
		},
		State: new("available"),
		Tags:  resource.ToTags(s.Row.Tags),
	}
}

// A subnet's first four addresses and its last one are EC2's own: network, router, DNS,
// future use, broadcast (Amazon VPC user guide, "Subnet CIDR blocks").
const (
	reservedFirst = 4
	reservedLast  = 1
)

// subnetSize returns how many addresses a subnet has, reserved ones too.
func subnetSize(cidr netip.Prefix) uint32 { return 1 << (32 - cidr.Bits()) }

// addressAt returns the n-th address of a subnet.
func addressAt(cidr netip.Prefix, n uint32) netip.Addr {
	b := cidr.Masked().Addr().As4()
	binary.BigEndian.PutUint32(b[:], binary.BigEndian.Uint32(b[:])+n)
	return netip.AddrFrom4(b)
}

// reserved reports whether EC2 reserves an address of a subnet.
func reserved(cidr netip.Prefix, a netip.Addr) bool {
	b, base := a.As4(), cidr.Masked().Addr().As4()
	n := binary.BigEndian.Uint32(b[:]) - binary.BigEndian.Uint32(base[:])
	return n < reservedFirst || n >= subnetSize(cidr)-reservedLast
}

// CountFreeAddresses returns the number of IPv4 addresses that a subnet can still assign.
func CountFreeAddresses(r store.Reader, s *model.Subnet) int {
	if s.IPv6Only() {
		return 0
	}
	free := int(subnetSize(s.CIDR)) - reservedFirst - reservedLast
	return max(free-store.InterfacesByAddress.Count(r, store.Key(s.ID, "")), 0)
}

// pickAddress returns wanted if it is free in the subnet. If wanted is the zero Addr, it returns the first free address
// after a random offset, so that a released address is not reused soon.
func pickAddress(tx *store.Tx, s *model.Subnet, wanted netip.Addr) (netip.Addr, error) {
	if wanted.IsValid() {
		switch {
		case !wanted.Is4() || !s.CIDR.Contains(wanted):
			return netip.Addr{}, apierr.New("InvalidParameterValue", "Address %s does not fall within the subnet's address range", wanted)
		case reserved(s.CIDR, wanted):
			return netip.Addr{}, apierr.New("InvalidParameterValue", "Address %s is in subnet's reserved address range", wanted)
		case addressTaken(tx, s, wanted):
			return netip.Addr{}, apierr.New("InvalidIPAddress.InUse", "Address %s is in use.", wanted)
		}
		return wanted, nil
	}
	usable := subnetSize(s.CIDR) - reservedFirst - reservedLast
	start, kept := rand.Uint32N(usable), keptBack(tx, s.ID)
	for i := uint32(0); i < usable; i++ {
		at := (start + i) % usable
		a := addressAt(s.CIDR, reservedFirst+at)
		if slices.ContainsFunc(kept, func(p netip.Prefix) bool { return p.Contains(a) }) {
			continue
		}
		if !addressTaken(tx, s, a) {
			return a, nil
		}
		if a.As4()[3] == 0 && at+255 < usable && blockTaken(tx, s, a) {
			i += 255
		}
	}
	return netip.Addr{}, apierr.New("InsufficientFreeAddressesInSubnet", "The specified subnet does not have enough free addresses to satisfy the request.")
}

// blockTaken reports whether interfaces use all 256 addresses of the /24 that begins at first.
func blockTaken(tx *store.Tx, s *model.Subnet, first netip.Addr) bool {
	return store.InterfacesByAddress.Count(tx, store.Key(s.ID, strings.TrimSuffix(first.String(), "0"))) == 256
}

func addressTaken(tx *store.Tx, s *model.Subnet, a netip.Addr) bool {
	key := store.Key(s.ID, a.String())
	return store.InterfacesByAddress.Has(tx, key) || store.StraysByAddress.Has(tx, key)
}
