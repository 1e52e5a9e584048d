package vpc

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerNATGateways(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateNatGateway", Resource: "+natgateway subnet vpc elastic-ip", Mutates: true, Partial: "one address per gateway"}, a.createNatGateway)
	wire.Check(r, "CreateNatGateway", checkCreateNatGateway)
	wire.Handle(r, wire.Spec{Name: "DeleteNatGateway", Resource: "natgateway", Mutates: true}, a.deleteNatGateway)
	wire.Handle(r, wire.Spec{Name: "DescribeNatGateways"}, a.describeNatGateways)
}

func checkCreateNatGateway(in *gen.CreateNatGatewayRequest) error {
	private := ptr.Val(in.ConnectivityType) == "private"
	switch {
	case len(in.SecondaryAllocationIds) > 0 || len(in.SecondaryPrivateIpAddresses) > 0 || ptr.Val(in.SecondaryPrivateIpAddressCount) > 0:
		return apierr.New("Unsupported", "The requested configuration is currently not supported: secondary addresses for NAT gateways.")
	case private && in.AllocationId != nil:
		return apierr.New("InvalidParameterCombination", "The parameter allocationId cannot be used with a private NAT gateway")
	case !private && in.AllocationId == nil:
		return resource.MissingParameter("AllocationId")
	}
	if err := resource.NATSubnetKind.Check(ptr.Val(in.SubnetId)); err != nil {
		return err
	}
	if in.AllocationId != nil {
		if err := resource.NATAddressKind.Check(*in.AllocationId); err != nil {
			return err
		}
	}
	if err := CheckPrivateAddress(in.PrivateIpAddress); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "natgateway")
}

func (a *API) createNatGateway(c *action.Call, in *gen.CreateNatGatewayRequest) (*gen.CreateNatGatewayResult, error) {
	if err := checkCreateNatGateway(in); err != nil {
		return nil, err
	}
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "natgateway")
	n := &model.NetworkNode{
		ID: ids.New(ids.NATGateway), Owned: c.Owner(), VPC: s.VPC, Subnet: s.ID, Private: in.AllocationId == nil,
		State: model.NATPending, Created: c.Now(), Tags: tags,
	}
	var e *model.ElasticIP
	if in.AllocationId != nil {
		if e, err = resource.ElasticIPs.Require(c, *in.AllocationId); err != nil {
			return nil, err
		}
		n.Allocation = e.ID
	}
	inZone := func(n *model.NetworkNode) bool {
		at := store.Subnets.Get(c, n.Subnet)
		return natLives(n) && at != nil && at.Zone == s.Zone
	}
	if err := a.cloud.CheckQuota(c, quotaNATGateways, resource.Count(resource.OwnedRows(store.NATGatewaysByAccount)(c), inZone), 1); err != nil {
		return nil, err
	}
	var at netip.Addr
	if in.PrivateIpAddress != nil {
		at, _ = netip.ParseAddr(*in.PrivateIpAddress)
	}
	if err := equipNAT(c, n, s, e, at); err != nil {
		return nil, err
	}
	c.Made = n.ID
	out := toNatGateway(natRow{Row: n, Reader: c})
	// EC2 validates asynchronously, so a failure appears only in later descriptions.
	out.State, out.FailureCode, out.FailureMessage, out.DeleteTime = new(model.NATPending), nil, nil, nil
	return &gen.CreateNatGatewayResult{NatGateway: out, ClientToken: in.ClientToken}, lifecycle.ReconcileNetworkNode(c.Tx, n.ID)
}

// equipNAT stores a new NAT gateway with its interface and address. A problem that EC2 detects asynchronously puts the
// gateway in the failed state.
func equipNAT(c *action.Call, n *model.NetworkNode, s *model.Subnet, e *model.ElasticIP, at netip.Addr) error {
	if why := natFailure(c, n, e); why.Code != "" {
		return putFailed(c, n, why)
	}
	eni, err := CreateInterface(c.Tx, n.Owned, InterfaceSpec{Subnet: s, PrivateIP: at, Description: "Interface for NAT Gateway " + n.ID})
	if apierr.Is(err, "InsufficientFreeAddressesInSubnet") {
		return putFailed(c, n, model.Reason{Code: "InsufficientFreeAddressesInSubnet", Message: "Subnet has insufficient free addresses to create this NAT gateway"})
	}
	if err != nil {
		return err
	}
	eni.Kind = kindNAT
	if err := store.Interfaces.Put(c.Tx, eni); err != nil {
		return err
	}
	n.Interface, n.PrivateIP = eni.ID, eni.PrivateIP
	if e != nil {
		n.PublicIP = e.PublicIP
		if _, err := lifecycle.AssociateAddress(c.Tx, e.ID, eni.ID, eni.PrivateIP); err != nil {
			return err
		}
	}
	return store.NATGateways.Put(c.Tx, n)
}

// natFailure returns the reason why a NAT gateway cannot work in its subnet.
func natFailure(c *action.Call, n *model.NetworkNode, e *model.ElasticIP) model.Reason {
	switch {
	case n.Private:
		return model.Reason{}
	case gatewayOf(c, n.VPC) == nil:
		return model.Reason{Code: "Gateway.NotAttached", Message: "Network " + n.VPC + " has no Internet gateway attached"}
	case e.Association != "":
		return model.Reason{Code: "Resource.AlreadyAssociated", Message: "Elastic IP address " + e.ID + " is already associated"}
	}
	return model.Reason{}
}

func putFailed(c *action.Call, n *model.NetworkNode, why model.Reason) error {
	n.State, n.Failure, n.Deleted = model.NATFailed, why, c.Now()
	return store.NATGateways.Put(c.Tx, n)
}

func (a *API) deleteNatGateway(c *action.Call, in *gen.DeleteNatGatewayRequest) (*gen.DeleteNatGatewayResult, error) {
	n, err := resource.NATGateways.Require(c, *in.NatGatewayId)
	if err != nil {
		return nil, err
	}
	return &gen.DeleteNatGatewayResult{NatGatewayId: &n.ID}, lifecycle.DeleteNetworkNode(c.Tx, n.ID)
}

type natRow = resource.RowWithReader[*model.NetworkNode]

var natListing = resource.NATGateways.ListingWithReader("DescribeNatGateways", wire.PageLimits{Min: 5, Max: 1000}, resource.Fields[natRow]{
	"nat-gateway-id": func(n natRow) []string { return resource.StringValue(n.Row.ID) },
	"state":          func(n natRow) []string { return resource.StringValue(n.Row.State) },
	"subnet-id":      func(n natRow) []string { return resource.StringValue(n.Row.Subnet) },
	"vpc-id":         func(n natRow) []string { return resource.StringValue(n.Row.VPC) },
})

func (a *API) describeNatGateways(c *action.Call, in *gen.DescribeNatGatewaysRequest) (*gen.DescribeNatGatewaysResult, error) {
	rows, next, err := natListing.Page(c, in.NatGatewayIds, in.Filter, in.MaxResults, in.NextToken)
	return &gen.DescribeNatGatewaysResult{NatGateways: kit.Map(rows, toNatGateway), NextToken: next}, err
}

func toNatGateway(row natRow) *gen.NatGateway {
	n := row.Row
	out := &gen.NatGateway{
		NatGatewayId: &n.ID, VpcId: &n.VPC, SubnetId: &n.Subnet, State: &n.State, CreateTime: &n.Created,
		ConnectivityType: new("public"), FailureCode: ptr.NonZero(n.Failure.Code), FailureMessage: ptr.NonZero(n.Failure.Message), Tags: resource.TagsOrEmpty(n.Tags),
		NatGatewayAddresses: []*gen.NatGatewayAddress{},
	}
	if n.Private {
		*out.ConnectivityType = "private"
	}
	out.DeleteTime = resource.NonZeroTime(n.Deleted)
	x := &gen.NatGatewayAddress{AllocationId: ptr.NonZero(n.Allocation), NetworkInterfaceId: ptr.NonZero(n.Interface), IsPrimary: new(true), Status: new("succeeded")}
	x.PrivateIp, x.PublicIp = addr(n.PrivateIP), addr(n.PublicIP)
	if e := store.ElasticIPs.Get(row.Reader, n.Allocation); natLives(n) && e != nil {
		x.AssociationId = ptr.NonZero(e.Association)
	}
	if n.State == model.NATFailed {
		*x.Status = "failed"
	}
	if n.Allocation != "" || n.Interface != "" {
		out.NatGatewayAddresses = append(out.NatGatewayAddresses, x)
	}
	return out
}
