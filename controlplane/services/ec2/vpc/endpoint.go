package vpc

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (a *API) registerEndpoints(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeVpcEndpointServices"}, a.describeVpcEndpointServices)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcEndpoints"}, a.describeVpcEndpoints)
	wire.Handle(r, wire.Spec{Name: "CreateVpcEndpoint", Resource: "+vpc-endpoint vpc route-table subnet security-group", Mutates: true,
		Partial: "for Mica's services and endpoint services; gateway endpoints for DynamoDB are only stored"}, a.createVpcEndpoint)
	wire.Check(r, "CreateVpcEndpoint", checkCreateEndpoint)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcEndpoint", Resource: "vpc-endpoint route-table subnet security-group", Mutates: true}, a.modifyVpcEndpoint)
	wire.Check(r, "ModifyVpcEndpoint", checkModifyEndpoint)
	wire.Handle(r, wire.Spec{Name: "DeleteVpcEndpoints", Resource: "vpc-endpoint", Mutates: true}, a.deleteVpcEndpoints)
	a.registerPrivateLink(r)
}

// fullAccess is shown as the policy of an endpoint that has none.
const fullAccess = `{"Version":"2008-10-17","Statement":[{"Effect":"Allow","Principal":"*","Action":"*","Resource":"*"}]}`

type endpointRow = resource.RowWithReader[*model.VPCEndpoint]

var endpointListing = resource.VPCEndpoints.ListingWithReader("DescribeVpcEndpoints", wire.PageLimits{Min: 1, Max: 1000},
	resource.Fields[endpointRow]{
		"ip-address-type":    resource.ConstantValue[endpointRow]("ipv4"),
		"service-name":       func(e endpointRow) []string { return resource.StringValue(e.Row.ServiceName()) },
		"service-region":     func(e endpointRow) []string { return resource.StringValue(e.Row.Region) },
		"vpc-endpoint-id":    func(e endpointRow) []string { return resource.StringValue(e.Row.ID) },
		"vpc-endpoint-state": func(e endpointRow) []string { return resource.StringValue(endpointState(e.Reader, e.Row)) },
		"vpc-endpoint-type":  func(e endpointRow) []string { return resource.StringValue(endpointType(e.Row)) },
		"vpc-id":             func(e endpointRow) []string { return resource.StringValue(e.Row.VPC) },
	})

func (a *API) describeVpcEndpoints(c *action.Call, in *gen.DescribeVpcEndpointsRequest) (*gen.DescribeVpcEndpointsResult, error) {
	deletedRow := func(c *action.Call, id string) (endpointRow, bool) {
		e, ok := resource.VPCEndpoints.DeletedRow(c, id)
		return endpointRow{Row: e, Reader: c}, ok
	}
	listing := endpointListing.WithDeleted(c, resource.Deleted[endpointRow]{Row: deletedRow, Filter: "vpc-endpoint-state", State: stateDeleted})
	to := func(e endpointRow) *gen.VpcEndpoint {
		out := toEndpoint(c, e.Row)
		if resource.VPCEndpoints.IsDeleted(c, e.Row) {
			out.State, out.DnsEntries = new(stateDeleted), []*gen.DnsEntry{}
		}
		return out
	}

	rows, next, err := listing.Page(c, in.VpcEndpointIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVpcEndpointsResult{VpcEndpoints: kit.Map(rows, to), NextToken: next}, err
}

func endpointType(e *model.VPCEndpoint) string {
	if e.Gateway {
		return typeGateway
	}
	return typeInterface
}

// endpointState is in lower case, as in EC2's responses and unlike in its model.
func endpointState(r store.Reader, e *model.VPCEndpoint) string {
	switch {
	case e.Deleting:
		return "deleting"
	case e.Acceptance == model.AcceptancePending:
		return "pendingAcceptance"
	case e.Acceptance == model.AcceptanceRejected:
		return "rejected"
	case slices.ContainsFunc(lifecycle.EndpointNodes(r, e.ID), func(n *model.NetworkNode) bool { return n.State == model.NATPending }):
		return "pending"
	}
	return "available"
}

// endpointTables returns the route tables that have a route to a gateway endpoint.
func endpointTables(r store.Reader, e *model.VPCEndpoint) []string {
	out := []string{}
	for t := range store.RouteTablesByVPC.All(r, e.VPC) {
		if slices.ContainsFunc(t.Routes, func(x model.Route) bool { return x.Target == e.ID }) {
			out = append(out, t.ID)
		}
	}
	return out
}

func toEndpoint(r store.Reader, e *model.VPCEndpoint) *gen.VpcEndpoint {
	out := &gen.VpcEndpoint{
		VpcEndpointId: &e.ID, VpcEndpointType: new(endpointType(e)), VpcId: &e.VPC, OwnerId: &e.Account, State: new(endpointState(r, e)),
		ServiceName: new(e.ServiceName()), ServiceRegion: &e.Region, PolicyDocument: new(cmp.Or(e.Policy, fullAccess)),
		RouteTableIds: endpointTables(r, e), SubnetIds: []string{}, NetworkInterfaceIds: []string{}, DnsEntries: []*gen.DnsEntry{},
		Groups: []*gen.SecurityGroupIdentifier{}, IpAddressType: new("ipv4"), DnsOptions: &gen.DnsOptions{DnsRecordIpType: &e.RecordType},
		PrivateDnsEnabled: &e.PrivateDNS, RequesterManaged: new(false), CreationTimestamp: &e.Created, Tags: resource.TagsOrEmpty(e.Tags),
	}
	if e.Gateway {
		return out
	}
	for _, g := range GroupIdentifiers(r, e.Groups) {
		out.Groups = append(out.Groups, &gen.SecurityGroupIdentifier{GroupId: g.GroupId, GroupName: g.GroupName})
	}
	names := []string{e.DNSName("")}
	for _, n := range lifecycle.EndpointNodes(r, e.ID) {
		out.SubnetIds, out.NetworkInterfaceIds = append(out.SubnetIds, n.Subnet), append(out.NetworkInterfaceIds, n.Interface)
		if s := store.Subnets.Get(r, n.Subnet); s != nil {
			names = append(names, e.DNSName(s.Zone))
		}
	}
	if e.PrivateDNS {
		names = append(names, model.EndpointServiceNamed(e.Service).PrivateDNSName(e.Region))
	}
	for _, name := range names {
		out.DnsEntries = append(out.DnsEntries, &gen.DnsEntry{DnsName: &name})
	}
	return out
}
