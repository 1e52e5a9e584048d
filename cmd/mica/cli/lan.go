package cli

import (
	"context"
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// FindLAN returns the ARN of a LAN's Outpost.
func (c *API) FindLAN(ctx context.Context, name string) (string, error) {
	out, err := client.Do(ctx, c.Client, &gen.DescribeLocalGatewaysRequest{})
	if err != nil {
		return "", err
	}
	var names []string
	for _, lan := range out.LocalGateways {
		names = append(names, client.Tag(lan.Tags, "Name"))
		if client.Tag(lan.Tags, "Name") == name {
			return *lan.OutpostArn, nil
		}
	}
	if len(names) == 0 {
		return "", fmt.Errorf("your account has no LAN in %s; "+
			"the operator can add one with `mica lan add`, or grant one with `mica lan grant`", c.Region)
	}
	slices.Sort(names)
	return "", fmt.Errorf("your account has no LAN named %q; its LANs are %s", name, strings.Join(names, ", "))
}

// LANSubnet describes a subnet whose interfaces join a LAN when they have a device index.
type LANSubnet struct {
	Name, Outpost string
	DeviceIndex   int64
	VPC           string // empty for the default VPC
	Beside        string // a subnet whose zone it must have; may be empty
	OnlyFind      bool   // a subnet that does not exist is not created, and its ID is empty
}

// LANSubnet finds or creates a subnet, and returns its ID.
func (c *API) LANSubnet(ctx context.Context, l LANSubnet, say func(string)) (id string, err error) {
	for range 3 { // a concurrent launch can take the address range first
		if id, err = c.tryLANSubnet(ctx, l, say); !apierr.Is(err, "InvalidSubnet.Conflict") {
			break
		}
	}
	if err != nil {
		return "", fmt.Errorf("cannot prepare a subnet for the LAN %s: %w", l.Name, err)
	}
	return id, nil
}

func (c *API) tryLANSubnet(ctx context.Context, l LANSubnet, say func(string)) (string, error) {
	vpc, err := c.FindVPC(ctx, l.VPC, "name a subnet with --subnet")
	if err != nil {
		return "", err
	}
	subnets, err := c.Subnets(ctx, "vpc-id", *vpc.VpcId)
	if err != nil {
		return "", err
	}

	var zone string
	var used []netip.Prefix
	for _, s := range subnets {
		block, _ := netip.ParsePrefix(ptr.Val(s.CidrBlock)) // an IPv6-only subnet has none
		used = append(used, block)
		if *s.SubnetId == l.Beside {
			zone = *s.AvailabilityZone
		}
	}
	for _, s := range subnets {
		if ptr.Val(s.OutpostArn) == l.Outpost && ptr.Or(s.EnableLniAtDeviceIndex, -1) == l.DeviceIndex &&
			ptr.Val(s.AvailableIpAddressCount) > 0 && (zone == "" || *s.AvailabilityZone == zone) {
			return *s.SubnetId, nil
		}
	}
	if l.OnlyFind {
		return "", nil
	}

	block, found := LastFreeBlock(BlocksOf(vpc), used)
	if !found {
		return "", fmt.Errorf("%s has no free address range for another subnet; associate another CIDR block with it",
			*vpc.VpcId)
	}
	o := recipe.SubnetOptions{
		VPC: *vpc.VpcId, Name: "lan-" + l.Name, Zone: zone, CIDR: block.String(),
		Outpost: l.Outpost, LANIndex: l.DeviceIndex,
	}
	if l.DeviceIndex == 0 {
		o.Name += "-only"
	}

	// Later launches use the subnet too, so it is kept if this launch fails.
	id, err := recipe.CreateSubnet(ctx, c.Client, o, nil)
	if err == nil {
		say(fmt.Sprintf("Created the subnet %s (%s) for instances on the LAN %s.", o.Name, id, l.Name))
	}
	return id, err
}

// LastFreeBlock returns the highest /24, or else /28, of a VPC that no subnet uses. Users tend to allocate from the low
// end.
func LastFreeBlock(blocks, used []netip.Prefix) (netip.Prefix, bool) {
	for _, bits := range []int{24, 28} {
		for _, block := range blocks {
			if block.Bits() > bits {
				continue
			}
			base := binary.BigEndian.Uint32(block.Addr().AsSlice())
			for n := uint32(1) << (bits - block.Bits()); n > 0; n-- {
				address := netip.AddrFrom4([4]byte(binary.BigEndian.AppendUint32(nil, base+(n-1)<<(32-bits))))
				if candidate := netip.PrefixFrom(address, bits); !slices.ContainsFunc(used, candidate.Overlaps) {
					return candidate, true
				}
			}
		}
	}
	return netip.Prefix{}, false
}
