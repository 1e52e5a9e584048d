package recipe

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	anyIPv4, anyIPv6 = "0.0.0.0/0", "::/0"
	// The prefix lengths of the largest VPC, of a usual subnet, and of the smallest subnet.
	largestVPC, usualSubnet, smallestSubnet = 16, 24, 28
)

// VPCOptions describe a VPC with a public subnet, a private subnet or both in each of some zones.
type VPCOptions struct {
	Name    string   `json:"name"`
	CIDR    string   `json:"cidr"`
	Zones   []string `json:"zones"`
	Public  bool     `json:"public"`
	Private bool     `json:"private"`
	NAT     bool     `json:"nat"` // one NAT gateway serves all private subnets
	IPv6    bool     `json:"ipv6"`
}

// Subnets divides the VPC into subnets of at most /24, the public subnets first. If it can, it leaves half of the VPC
// free for later subnets.
func (o VPCOptions) Subnets() ([]SubnetOptions, error) {
	whole, err := netip.ParsePrefix(o.CIDR)
	if err != nil || !whole.Addr().Is4() || whole.Bits() < largestVPC || whole.Bits() > smallestSubnet {
		return nil, fmt.Errorf("%s cannot be a VPC: it must be an IPv4 block with a prefix length from /16 to /28",
			o.CIDR)
	}

	subnets := []SubnetOptions{}
	add := func(kind string) {
		for _, zone := range o.Zones {
			name := cmp.Or(o.Name, "vpc") + "-" + kind + "-" + zone[max(len(zone)-1, 0):]
			subnets = append(subnets, SubnetOptions{Name: name, Zone: zone, Public: kind == "public"})
		}
	}
	if o.Public {
		add("public")
	}
	if o.Private {
		add("private")
	}

	length := min(smallestSubnet, max(usualSubnet, whole.Bits()+bits.Len(uint(len(subnets)-1))+1))
	if len(subnets) > 1<<(length-whole.Bits()) {
		return nil, fmt.Errorf("%s is too small for %d subnets: use a larger block or fewer subnets",
			o.CIDR, len(subnets))
	}
	for n := range subnets {
		subnets[n].CIDR = nthBlock(whole, length, n)
	}
	return subnets, nil
}

// nthBlock returns one of the blocks into which a prefix length of at most 64 divides a larger block.
func nthBlock(whole netip.Prefix, length, n int) string {
	address := whole.Masked().Addr().AsSlice()
	var upper [8]byte
	copy(upper[:], address)
	binary.BigEndian.PutUint64(upper[:], binary.BigEndian.Uint64(upper[:])+uint64(n)<<(64-length))
	copy(address, upper[:])

	first, _ := netip.AddrFromSlice(address) // it has the length of an address
	return netip.PrefixFrom(first, length).String()
}

// CreateVPC creates a VPC with its route tables, gateways and subnets, and returns its ID.
func CreateVPC(ctx context.Context, api *client.Client, o VPCOptions, progress func(string)) (string, error) {
	subnets, err := o.Subnets()
	if err != nil {
		return "", err
	}
	if o.NAT && !(o.Public && o.Private && len(o.Zones) > 0) {
		return "", errors.New("a NAT gateway needs both a public and a private subnet")
	}
	return perform(ctx, api, progress, func(r *run) string { return o.create(r, subnets) })
}

func (o VPCOptions) create(r *run, subnets []SubnetOptions) string {
	r.say("Creating the VPC %s", o.Name)
	id := ptr.Val(create(r, &gen.CreateVpcRequest{
		CidrBlock: &o.CIDR, AmazonProvidedIpv6CidrBlock: ptr.NonZero(o.IPv6), TagSpecifications: named("vpc", o.Name),
	}).Vpc).VpcId
	undoWith(r, "VPC", id, &gen.DeleteVpcRequest{VpcId: id})
	step(r, &gen.ModifyVpcAttributeRequest{VpcId: id, EnableDnsHostnames: enabled()})

	// Route tables come before subnets, because the undo runs in reverse and a table in use cannot be deleted.
	var public, private *string
	if o.Public {
		public = o.createPublicTable(r, id)
	}
	if o.Private {
		private = o.createPrivateTable(r, id)
	}

	var ipv6 netip.Prefix
	if o.IPv6 {
		ipv6 = ipv6Block(r, id)
	}
	var ids []string
	for n, s := range subnets {
		s.VPC, s.RouteTable = ptr.Val(id), ptr.Val(private)
		if s.Public {
			s.RouteTable = ptr.Val(public)
		}
		if ipv6.IsValid() {
			s.IPv6CIDR = nthBlock(ipv6, 64, n)
		}
		ids = append(ids, s.create(r))
	}

	if o.NAT {
		gateway := NATGatewayOptions{Name: o.Name + "-nat", Subnet: ids[0]}.create(r)
		step(r, &gen.CreateRouteRequest{
			RouteTableId: private, DestinationCidrBlock: new(anyIPv4), NatGatewayId: &gateway,
		})
	}
	return ptr.Val(id)
}

func (o VPCOptions) createPublicTable(r *run, vpc *string) *string {
	table := createRouteTable(r, vpc, o.Name+"-public")
	gateway := InternetGatewayOptions{Name: o.Name + "-internet", VPC: ptr.Val(vpc)}.create(r)
	step(r, &gen.CreateRouteRequest{RouteTableId: table, DestinationCidrBlock: new(anyIPv4), GatewayId: &gateway})
	if o.IPv6 {
		step(r, &gen.CreateRouteRequest{
			RouteTableId: table, DestinationIpv6CidrBlock: new(anyIPv6), GatewayId: &gateway,
		})
	}
	return table
}

func (o VPCOptions) createPrivateTable(r *run, vpc *string) *string {
	table := createRouteTable(r, vpc, o.Name+"-private")
	if !o.IPv6 {
		return table
	}

	gateway := ptr.Val(step(r, &gen.CreateEgressOnlyInternetGatewayRequest{
		VpcId: vpc, TagSpecifications: named("egress-only-internet-gateway", o.Name+"-egress"),
	}).EgressOnlyInternetGateway).EgressOnlyInternetGatewayId
	undoWith(r, "gateway", gateway, &gen.DeleteEgressOnlyInternetGatewayRequest{EgressOnlyInternetGatewayId: gateway})
	step(r, &gen.CreateRouteRequest{
		RouteTableId: table, DestinationIpv6CidrBlock: new(anyIPv6), EgressOnlyInternetGatewayId: gateway,
	})
	return table
}

func createRouteTable(r *run, vpc *string, name string) *string {
	request := &gen.CreateRouteTableRequest{VpcId: vpc, TagSpecifications: named("route-table", name)}
	id := ptr.Val(step(r, request).RouteTable).RouteTableId
	undoWith(r, "route table", id, &gen.DeleteRouteTableRequest{RouteTableId: id})
	return id
}

// ipv6Block returns the IPv6 block of a new VPC.
func ipv6Block(r *run, id *string) (block netip.Prefix) {
	for _, vpc := range step(r, &gen.DescribeVpcsRequest{VpcIds: []string{ptr.Val(id)}}).Vpcs {
		for _, a := range vpc.Ipv6CidrBlockAssociationSet {
			block, r.err = netip.ParsePrefix(ptr.Val(a.Ipv6CidrBlock))
		}
	}
	return block
}

func enabled() *gen.AttributeBooleanValue { return &gen.AttributeBooleanValue{Value: new(true)} }
