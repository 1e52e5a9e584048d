package vpc

import (
	"net"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerConnectEndpoints(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateInstanceConnectEndpoint", Resource: "+instance-connect-endpoint subnet security-group", Mutates: true,
		Partial: "instances see the endpoint's address, not the client's"}, a.createConnectEndpoint)
	wire.Check(r, "CreateInstanceConnectEndpoint", checkCreateConnectEndpoint)
	wire.Handle(r, wire.Spec{Name: "DescribeInstanceConnectEndpoints"}, a.describeConnectEndpoints)
	wire.Handle(r, wire.Spec{Name: "DeleteInstanceConnectEndpoint", Resource: "instance-connect-endpoint", Mutates: true}, a.deleteConnectEndpoint)
}

func checkCreateConnectEndpoint(in *gen.CreateInstanceConnectEndpointRequest) error {
	if ptr.Val(in.PreserveClientIp) {
		return apierr.New("Unsupported",
			"The requested configuration is currently not supported: PreserveClientIp. "+
				"Instances see the endpoint's address, so allow traffic from the endpoint's security groups.")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "instance-connect-endpoint")
}

func (a *API) createConnectEndpoint(c *action.Call, in *gen.CreateInstanceConnectEndpointRequest) (*gen.CreateInstanceConnectEndpointResult, error) {
	if !c.Knows(schema.InstanceConnect) {
		return nil, store.ErrUpgrading
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "instance-connect-endpoint")
	if err != nil {
		return nil, err
	}
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	groups, err := a.ResolveGroups(c, s.VPC, in.SecurityGroupIds, nil)
	if err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaConnectEndpoints, resource.Count(resource.OwnedRows(store.ConnectEndpointsByAccount)(c), natLives), 1); err != nil {
		return nil, err
	}
	e := &model.NetworkNode{ID: ids.New(ids.ConnectEndpoint), Owned: c.Owner(), VPC: s.VPC, Subnet: s.ID, State: model.NATPending, Created: c.Now(), Tags: tags["instance-connect-endpoint"].Clone()}
	eni, err := CreateInterface(c.Tx, e.Owned, InterfaceSpec{Subnet: s, Groups: groups, SourceDestCheck: true, Description: "EC2 Instance Connect Endpoint " + e.ID})
	if err != nil {
		return nil, err
	}
	eni.Kind = kindConnect
	e.Interface, e.PrivateIP = eni.ID, eni.PrivateIP
	if err := store.Interfaces.Put(c.Tx, eni); err != nil {
		return nil, err
	}
	if err := store.ConnectEndpoints.Put(c.Tx, e); err != nil {
		return nil, err
	}
	c.Made = e.ID
	return &gen.CreateInstanceConnectEndpointResult{InstanceConnectEndpoint: a.toConnectEndpoint(natRow{Row: e, Reader: c}), ClientToken: in.ClientToken}, lifecycle.ReconcileNetworkNode(c.Tx, e.ID)
}

func (a *API) deleteConnectEndpoint(c *action.Call, in *gen.DeleteInstanceConnectEndpointRequest) (*gen.DeleteInstanceConnectEndpointResult, error) {
	if _, err := connectEndpointListing.One(c, *in.InstanceConnectEndpointId); err != nil {
		return nil, err
	}
	if err := lifecycle.DeleteNetworkNode(c.Tx, *in.InstanceConnectEndpointId); err != nil {
		return nil, err
	}
	e := store.ConnectEndpoints.Get(c, *in.InstanceConnectEndpointId)
	return &gen.DeleteInstanceConnectEndpointResult{InstanceConnectEndpoint: a.toConnectEndpoint(natRow{Row: e, Reader: c})}, nil
}

// connectStates are the states of endpoints in EC2's words.
var connectStates = map[string]string{
	model.NATPending: "create-in-progress", model.NATAvailable: "create-complete", model.NATFailed: "create-failed",
	model.NATDeleting: "delete-in-progress", model.NATDeleted: "delete-complete",
}

// connectEndpointListing hides the endpoints that have ended. NAT gateways differ in this.
var connectEndpointListing = resource.ConnectEndpoints.ListingWithReader("DescribeInstanceConnectEndpoints", wire.PageLimits{Min: 1, Max: 50},
	resource.Fields[natRow]{
		"instance-connect-endpoint-id": func(e natRow) []string { return resource.StringValue(e.Row.ID) },
		"state":                        func(e natRow) []string { return resource.StringValue(connectStates[e.Row.State]) },
		"subnet-id":                    func(e natRow) []string { return resource.StringValue(e.Row.Subnet) },
		"vpc-id":                       func(e natRow) []string { return resource.StringValue(e.Row.VPC) },
	}).Only(func(e natRow) bool { return e.Row.State != model.NATDeleted })

func (a *API) describeConnectEndpoints(c *action.Call, in *gen.DescribeInstanceConnectEndpointsRequest) (*gen.DescribeInstanceConnectEndpointsResult, error) {
	rows, next, err := connectEndpointListing.Page(c, in.InstanceConnectEndpointIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeInstanceConnectEndpointsResult{InstanceConnectEndpoints: kit.Map(rows, a.toConnectEndpoint), NextToken: next}, err
}

func (a *API) toConnectEndpoint(row natRow) *gen.Ec2InstanceConnectEndpoint {
	e := row.Row
	out := &gen.Ec2InstanceConnectEndpoint{
		OwnerId: &e.Account, InstanceConnectEndpointId: &e.ID, InstanceConnectEndpointArn: new(e.ARNOf("ec2", "instance-connect-endpoint/"+e.ID)),
		State: new(connectStates[e.State]), NetworkInterfaceIds: []string{e.Interface}, VpcId: &e.VPC, SubnetId: &e.Subnet, CreatedAt: &e.Created,
		PreserveClientIp: new(false), SecurityGroupIds: []string{}, Tags: resource.TagsOrEmpty(e.Tags),
	}
	if s := store.Subnets.Get(row.Reader, e.Subnet); s != nil {
		out.AvailabilityZone = &s.Zone
	}
	if eni := store.Interfaces.Get(row.Reader, e.Interface); eni != nil {
		out.SecurityGroupIds = eni.Groups
	}
	// Clients open tunnels to port 443 of this name. If the API uses another port, the operator must forward 443 to it.
	if r := a.cloud.Region(e.Region); r != nil {
		host, _, err := net.SplitHostPort(r.Endpoint)
		if err != nil {
			host = r.Endpoint
		}
		out.DnsName = ptr.NonZero(host)
	}
	return out
}
