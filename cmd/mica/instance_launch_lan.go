package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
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

func (l launchLAN) deviceIndex() int {
	if l.only {
		return 0
	}
	return 1
}

// lanSubnet is the part of DescribeSubnets' response that a launch on a LAN uses.
type lanSubnet struct {
	ID      string       `xml:"subnetId"`
	Zone    string       `xml:"availabilityZone"`
	CIDR    netip.Prefix `xml:"cidrBlock"`
	Outpost string       `xml:"outpostArn"`
	Index   *int         `xml:"enableLniAtDeviceIndex"`
	Free    int          `xml:"availableIpAddressCount"`
}

// findLAN looks up the LAN's Outpost, before anything is downloaded or created.
func (l *launch) findLAN(ctx context.Context) error {
	if l.lan.name == "" {
		return nil
	}
	var out struct {
		LANs []struct {
			ARN  string `xml:"outpostArn"`
			Tags tagSet `xml:"tagSet>item"`
		} `xml:"localGatewaySet>item"`
	}
	if err := l.client.ec2(ctx, "DescribeLocalGateways", &out); err != nil {
		return err
	}
	var names []string
	for _, lan := range out.LANs {
		if names = append(names, lan.Tags.get("Name")); lan.Tags.get("Name") == l.lan.name {
			l.lan.arn = lan.ARN
			return nil
		}
	}
	if len(names) == 0 {
		return fmt.Errorf("your account has no LAN in %s; the operator can add one with `mica lan add`, or grant one with `mica lan grant`", l.client.region)
	}
	slices.Sort(names)
	return fmt.Errorf("your account has no LAN named %q; its LANs are %s", l.lan.name, strings.Join(names, ", "))
}

// chooseLANSubnet finds or creates the subnet for the LAN interface, in the VPC and zone of the instance's other interface.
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
	var vpc struct {
		ID     string         `xml:"vpcSet>item>vpcId"`
		Blocks []netip.Prefix `xml:"vpcSet>item>cidrBlockAssociationSet>item>cidrBlock"`
	}
	query := []string{"VpcId.1", l.vpc}
	if l.vpc == "" {
		query = []string{"Filter.1.Name", "is-default", "Filter.1.Value.1", "true"}
	}
	if err := l.client.ec2(ctx, "DescribeVpcs", &vpc, query...); err != nil {
		return err
	}
	if vpc.ID == "" {
		return errors.New("the account has no default VPC; name a subnet with --subnet")
	}
	var out struct {
		Subnets []lanSubnet `xml:"subnetSet>item"`
	}
	if err := l.client.ec2(ctx, "DescribeSubnets", &out, "Filter.1.Name", "vpc-id", "Filter.1.Value.1", vpc.ID); err != nil {
		return err
	}
	var zone string
	var used []netip.Prefix
	for _, s := range out.Subnets {
		if used = append(used, s.CIDR); s.ID == l.subnet {
			zone = s.Zone
		}
	}
	for _, s := range out.Subnets {
		if s.Outpost == l.lan.arn && s.Index != nil && *s.Index == l.lan.deviceIndex() && s.Free > 0 && (zone == "" || s.Zone == zone) {
			l.lan.subnet = s.ID
			return nil
		}
	}
	block, found := lastFreeBlock(vpc.Blocks, used)
	if !found {
		return fmt.Errorf("%s has no free address range for another subnet; associate another CIDR block with it", vpc.ID)
	}
	return l.createLANSubnet(ctx, vpc.ID, zone, block)
}

// createLANSubnet creates a subnet that later launches use too, so it is kept if this launch fails.
func (l *launch) createLANSubnet(ctx context.Context, vpc, zone string, block netip.Prefix) error {
	var out struct {
		ID string `xml:"subnet>subnetId"`
	}
	name := "lan-" + l.lan.name
	if l.lan.only {
		name += "-only"
	}
	err := l.client.ec2(ctx, "CreateSubnet", &out, "VpcId", vpc, "CidrBlock", block.String(), "AvailabilityZone", zone, "OutpostArn", l.lan.arn,
		"TagSpecification.1.ResourceType", "subnet", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", name)
	if err != nil {
		return err
	}
	if err := l.client.ec2(ctx, "ModifySubnetAttribute", nil, "SubnetId", out.ID, "EnableLniAtDeviceIndex", strconv.Itoa(l.lan.deviceIndex())); err != nil {
		l.deleteOnFailure("subnet", "DeleteSubnet", "SubnetId", out.ID)
		return err
	}
	fmt.Fprintf(l.cmd.ErrOrStderr(), "Created the subnet %s (%s) for instances on the LAN %s.\n", name, out.ID, l.lan.name)
	l.lan.subnet = out.ID
	return nil
}

// lastFreeBlock returns the highest /24, or else /28, of a VPC that no subnet uses. Users tend to allocate from the low end.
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

// networkParams returns the parameters of RunInstances for the instance's interfaces.
func (l *launch) networkParams(group string) []string {
	if l.lan.name == "" {
		return []string{"SecurityGroupId.1", group, "SubnetId", l.subnet}
	}
	params := []string{"NetworkInterface.1.DeviceIndex", strconv.Itoa(l.lan.deviceIndex()), "NetworkInterface.1.SubnetId", l.lan.subnet}
	if l.lan.only {
		return params
	}
	return append(params, "NetworkInterface.2.DeviceIndex", "0", "NetworkInterface.2.SubnetId", l.subnet, "NetworkInterface.2.SecurityGroupId.1", group)
}

// reportLAN tells the user how to find the instance on the LAN. Mica does not know the address that the LAN gives it.
func (l *launch) reportLAN(i *instance) {
	if l.lan.name == "" {
		return
	}
	out := l.cmd.OutOrStdout()
	for _, n := range i.Interfaces {
		if n.Subnet == l.lan.subnet && n.Index == l.lan.deviceIndex() {
			fmt.Fprintf(out, "%s is on the LAN %s with the MAC address %s. The LAN's DHCP server gives it an address.\n", i.label(), l.lan.name, n.MAC)
		}
	}
	fmt.Fprintln(out, "Security groups do not apply on the LAN, so all of the instance's ports are open there.")
	if l.lan.only {
		fmt.Fprintf(out, "Open its serial console with:\n  %s\n", commandLine(l.cmd, "mica", "console", l.name))
	}
}

// vpcAddress returns the instance's private address, or "" if its only interface is on a LAN, where that address is unused.
func (i *instance) vpcAddress() string {
	if i.Outpost != "" && len(i.Interfaces) == 1 {
		return ""
	}
	return i.PrivateIP
}
