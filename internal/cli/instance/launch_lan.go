package instance

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/cli"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/client/recipe"
)

// launchLAN is the part of a launch that puts the instance on a LAN.
type launchLAN struct {
	name   string // empty if the instance is only in its VPC
	only   bool   // the LAN interface is the instance's only interface
	arn    string // of the LAN's Outpost
	subnet string // whose interfaces are on the LAN at deviceIndex
}

func (f *launchFlags) parseLAN(changed func(flag string) bool) (launchLAN, error) {
	l := launchLAN{name: f.lan, only: f.lanOnly}
	switch {
	case f.lanOnly && f.lan == "":
		return l, errors.New("--lan-only needs --lan NAME")
	case f.lanOnly && (f.userData != "" || changed("open") || changed("ssh-key")):
		return l, errors.New("--lan-only cannot be combined with --user-data, --ssh-key or --open, " +
			"because the instance has no metadata service and no security group")
	}
	return l, nil
}

func (l launchLAN) deviceIndex() int64 {
	if l.only {
		return 0
	}
	return 1
}

// findLAN looks up the LAN's Outpost, before anything is downloaded or created.
func (l *launch) findLAN(ctx context.Context) error {
	if l.lan.name == "" {
		return nil
	}
	out, err := client.Do(ctx, l.api.Client, &gen.DescribeLocalGatewaysRequest{})
	if err != nil {
		return err
	}
	var names []string
	for _, lan := range out.LocalGateways {
		if names = append(names, client.Tag(lan.Tags, "Name")); client.Tag(lan.Tags, "Name") == l.lan.name {
			l.lan.arn = *lan.OutpostArn
			return nil
		}
	}
	if len(names) == 0 {
		return fmt.Errorf("your account has no LAN in %s; "+
			"the operator can add one with `mica lan add`, or grant one with `mica lan grant`", l.api.Region)
	}
	slices.Sort(names)
	return fmt.Errorf("your account has no LAN named %q; its LANs are %s", l.lan.name, strings.Join(names, ", "))
}

// chooseLANSubnet finds or creates the subnet for the LAN interface, in the VPC and zone of the instance's other
// interface.
func (l *launch) chooseLANSubnet(ctx context.Context) (err error) {
	if l.lan.name == "" {
		return nil
	}
	for range 3 { // a concurrent launch can take the address range first
		if err = l.tryLANSubnet(ctx); !apierr.Is(err, "InvalidSubnet.Conflict") {
			break
		}
	}
	if err != nil {
		return fmt.Errorf("cannot prepare a subnet for the LAN %s: %w", l.lan.name, err)
	}
	return nil
}

func (l *launch) tryLANSubnet(ctx context.Context) error {
	vpc, err := l.api.FindVPC(ctx, l.vpc, "name a subnet with --subnet")
	if err != nil {
		return err
	}
	subnets, err := l.api.Subnets(ctx, "vpc-id", *vpc.VpcId)
	if err != nil {
		return err
	}

	var zone string
	var used []netip.Prefix
	for _, s := range subnets {
		block, _ := netip.ParsePrefix(ptr.Val(s.CidrBlock)) // an IPv6-only subnet has none
		if used = append(used, block); *s.SubnetId == l.subnet {
			zone = *s.AvailabilityZone
		}
	}
	for _, s := range subnets {
		if ptr.Val(s.OutpostArn) == l.lan.arn && ptr.Or(s.EnableLniAtDeviceIndex, -1) == l.lan.deviceIndex() &&
			ptr.Val(s.AvailableIpAddressCount) > 0 && (zone == "" || *s.AvailabilityZone == zone) {
			l.lan.subnet = *s.SubnetId
			return nil
		}
	}

	block, found := lastFreeBlock(cli.BlocksOf(vpc), used)
	if !found {
		return fmt.Errorf("%s has no free address range for another subnet; associate another CIDR block with it",
			*vpc.VpcId)
	}
	o := recipe.SubnetOptions{
		VPC: *vpc.VpcId, Name: "lan-" + l.lan.name, Zone: zone, CIDR: block.String(),
		Outpost: l.lan.arn, LANIndex: l.lan.deviceIndex(),
	}
	if l.lan.only {
		o.Name += "-only"
	}

	// Later launches use the subnet too, so it is kept if this launch fails.
	if l.lan.subnet, err = recipe.CreateSubnet(ctx, l.api.Client, o, nil); err == nil {
		l.cmd.PrintErrf("Created the subnet %s (%s) for instances on the LAN %s.\n",
			o.Name, l.lan.subnet, l.lan.name)
	}
	return err
}

// lastFreeBlock returns the highest /24, or else /28, of a VPC that no subnet uses. Users tend to allocate from the low
// end.
func lastFreeBlock(blocks, used []netip.Prefix) (netip.Prefix, bool) {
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

// addNetwork adds the instance's subnet or interfaces to a request.
func (l *launch) addNetwork(request *gen.RunInstancesRequest) {
	if l.lan.name == "" {
		request.SubnetId = ptr.NonZero(l.subnet)
		return
	}
	all := []*gen.InstanceNetworkInterfaceSpecification{
		{DeviceIndex: new(l.lan.deviceIndex()), SubnetId: &l.lan.subnet},
		{DeviceIndex: new(int64(0)), SubnetId: ptr.NonZero(l.subnet)},
	}
	if request.NetworkInterfaces = all; l.lan.only {
		request.NetworkInterfaces = all[:1]
	}
}

// reportLAN tells the user how to find the instance on the LAN. Mica does not know the address that the LAN gives it.
func (l *launch) reportLAN(i *gen.Instance) {
	if l.lan.name == "" {
		return
	}
	out := l.cmd.OutOrStdout()
	for _, n := range i.NetworkInterfaces {
		if *n.SubnetId == l.lan.subnet && ptr.Val(ptr.Val(n.Attachment).DeviceIndex) == l.lan.deviceIndex() {
			fmt.Fprintf(out, "%s is on the LAN %s with the MAC address %s. The LAN's DHCP server gives it an "+
				"address.\n",
				client.Label(i), l.lan.name, *n.MacAddress)
		}
	}
	fmt.Fprintln(out, "Security groups do not apply on the LAN, so all of the instance's ports are open there.")
	if l.lan.only {
		fmt.Fprintf(out, "Open its serial console with:\n  %s\n", cli.CommandLine(l.cmd, "mica", "console", l.name))
	}
}
