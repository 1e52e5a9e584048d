package recipe

import (
	"cmp"
	"context"
	"fmt"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// SubnetOptions describe a subnet.
type SubnetOptions struct {
	VPC  string `json:"vpc"`
	Name string `json:"name"`
	Zone string `json:"zone"` // empty lets the API choose
	CIDR string `json:"cidr"` // empty for an IPv6-only subnet
	// With an IPv6CIDR, instances get an IPv6 address when they are launched. With Public, they get a public address.
	IPv6CIDR   string `json:"ipv6_cidr"`
	Public     bool   `json:"public"`
	RouteTable string `json:"route_table"` // empty for the VPC's main route table
	// Outpost is the ARN of a LAN, or empty. The subnet's interfaces at the device index LANIndex are on that LAN.
	Outpost  string `json:"outpost"`
	LANIndex int64  `json:"lan_index"`
}

// CreateSubnet creates a subnet and returns its ID.
func CreateSubnet(ctx context.Context, api *client.Client, o SubnetOptions, progress func(string)) (string, error) {
	return perform(ctx, api, progress, o.create)
}

func (o SubnetOptions) create(r *run) string {
	r.say("Creating the subnet %s (%s)", o.Name, cmp.Or(o.CIDR, o.IPv6CIDR))
	id := ptr.Val(create(r, &gen.CreateSubnetRequest{
		VpcId: &o.VPC, AvailabilityZone: ptr.NonZero(o.Zone), OutpostArn: ptr.NonZero(o.Outpost),
		CidrBlock: ptr.NonZero(o.CIDR), Ipv6CidrBlock: ptr.NonZero(o.IPv6CIDR), Ipv6Native: ptr.NonZero(o.CIDR == ""),
		TagSpecifications: named("subnet", o.Name),
	}).Subnet).SubnetId
	undoWith(r, "subnet", id, &gen.DeleteSubnetRequest{SubnetId: id})

	// EC2 changes only one attribute in a call.
	if o.Public {
		step(r, &gen.ModifySubnetAttributeRequest{SubnetId: id, MapPublicIpOnLaunch: enabled()})
	}
	if o.IPv6CIDR != "" {
		step(r, &gen.ModifySubnetAttributeRequest{SubnetId: id, AssignIpv6AddressOnCreation: enabled()})
	}
	if o.Outpost != "" {
		step(r, &gen.ModifySubnetAttributeRequest{SubnetId: id, EnableLniAtDeviceIndex: &o.LANIndex})
	}
	if o.RouteTable != "" {
		step(r, &gen.AssociateRouteTableRequest{SubnetId: id, RouteTableId: &o.RouteTable})
	}
	return ptr.Val(id)
}

// InternetGatewayOptions describe an internet gateway.
type InternetGatewayOptions struct {
	Name string `json:"name"`
	VPC  string `json:"vpc"` // empty leaves the gateway detached
}

// CreateInternetGateway creates and attaches an internet gateway, and returns its ID.
func CreateInternetGateway(
	ctx context.Context, api *client.Client, o InternetGatewayOptions, progress func(string),
) (string, error) {
	return perform(ctx, api, progress, o.create)
}

func (o InternetGatewayOptions) create(r *run) string {
	r.say("Creating the internet gateway %s", o.Name)
	request := &gen.CreateInternetGatewayRequest{TagSpecifications: named("internet-gateway", o.Name)}
	id := ptr.Val(create(r, request).InternetGateway).InternetGatewayId
	undoWith(r, "gateway", id, &gen.DeleteInternetGatewayRequest{InternetGatewayId: id})

	if o.VPC != "" {
		step(r, &gen.AttachInternetGatewayRequest{InternetGatewayId: id, VpcId: &o.VPC})
		undoWith(r, "the attachment of", id, &gen.DetachInternetGatewayRequest{InternetGatewayId: id, VpcId: &o.VPC})
	}
	return ptr.Val(id)
}

// natAddressTag marks an Elastic IP that was allocated for a NAT gateway. The console releases it with the gateway.
const natAddressTag = "mica:allocated-for-nat-gateway"

// NATGatewayOptions describe a public NAT gateway.
type NATGatewayOptions struct {
	Name       string `json:"name"`
	Subnet     string `json:"subnet"`
	Allocation string `json:"allocation"` // of an Elastic IP; empty allocates one
}

// CreateNATGateway creates a NAT gateway and returns its ID. It does not wait until the gateway is available.
func CreateNATGateway(
	ctx context.Context, api *client.Client, o NATGatewayOptions, progress func(string),
) (string, error) {
	return perform(ctx, api, progress, o.create)
}

func (o NATGatewayOptions) create(r *run) string {
	r.say("Creating the NAT gateway %s", o.Name)
	address := &o.Allocation
	if o.Allocation == "" {
		tags := client.TagSpecs("elastic-ip", map[string]string{natAddressTag: "true"})
		address = create(r, &gen.AllocateAddressRequest{Domain: new("vpc"), TagSpecifications: tags}).AllocationId
		undoWith(r, "Elastic IP", address, &gen.ReleaseAddressRequest{AllocationId: address})
	}

	id := ptr.Val(step(r, &gen.CreateNatGatewayRequest{
		SubnetId: &o.Subnet, AllocationId: address, TagSpecifications: named("natgateway", o.Name),
	}).NatGateway).NatGatewayId
	r.undoFunc("NAT gateway", id, func(ctx context.Context) error { return deleteNATGateway(ctx, r.api, id) })

	// CreateNatGateway answers "pending" even for a gateway that has already failed.
	for _, failed := range step(r, natInState(id, "failed")).NatGateways {
		r.err = fmt.Errorf("the NAT gateway failed: %s", ptr.Val(failed.FailureMessage))
	}
	return ptr.Val(id)
}

func natInState(id *string, state string) *gen.DescribeNatGatewaysRequest {
	return &gen.DescribeNatGatewaysRequest{Filter: []*gen.Filter{client.Filter("nat-gateway-id", ptr.Val(id)), client.Filter("state", state)}}
}

// deleteNATGateway returns when the gateway has freed its subnet and its address.
func deleteNATGateway(ctx context.Context, api *client.Client, id *string) error {
	if err := client.Call(ctx, api, &gen.DeleteNatGatewayRequest{NatGatewayId: id}); err != nil {
		return err
	}

	defer api.BeginWait("Waiting for the NAT gateway to be deleted")()
	return backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, api, natInState(id, "deleting"))
		return len(out.NatGateways) == 0, err
	})
}
