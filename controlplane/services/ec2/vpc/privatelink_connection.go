package vpc

import (
	"errors"
	"iter"
	"slices"
	"strings"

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

// A connection is an interface endpoint as the owner of its PrivateLink service sees it.

// maxServiceEndpoints is how many endpoints a service can have. Each adds a namespace to the hosts of its load balancers.
const maxServiceEndpoints = 250

// activeConnections returns the endpoints of a service that are neither rejected nor being deleted.
func activeConnections(r store.Reader, service string) []*model.VPCEndpoint {
	return slices.DeleteFunc(slices.Collect(store.VPCEndpointsByService.All(r, service)), func(e *model.VPCEndpoint) bool {
		return e.Deleting || e.Acceptance == model.AcceptanceRejected
	})
}

// balancersOf returns the ARNs of the load balancers that an endpoint leads to.
func balancersOf(r store.Reader, e *model.VPCEndpoint) []string {
	arns := kit.Map(lifecycle.EndpointNodes(r, e.ID), func(n *model.NetworkNode) string { return n.ServiceBalancer })
	slices.Sort(arns)
	return slices.Compact(arns)
}

func checkServiceCapacity(r store.Reader, service string) error {
	if len(activeConnections(r, service)) >= maxServiceEndpoints {
		return apierr.New("VpcEndpointLimitExceeded", "The service %s already has %d endpoints, the maximum.", service, maxServiceEndpoints)
	}
	return nil
}

// requestConnection prepares a new endpoint for a PrivateLink service.
func requestConnection(c *action.Call, e *model.VPCEndpoint, in *gen.CreateVpcEndpointRequest) error {
	e.PrivateDNS, e.Acceptance = ptr.Val(in.PrivateDnsEnabled), model.AcceptanceAccepted
	if store.VPCEndpointServices.Get(c, e.Service).AcceptanceRequired {
		e.Acceptance = model.AcceptancePending
	}
	return checkServiceCapacity(c, e.Service)
}

// checkConnection refuses the settings that only the endpoints of Mica's own services can have.
func checkConnection(e *model.VPCEndpoint) error {
	switch {
	case !e.IsPrivateLink():
	case e.PrivateDNS:
		return apierr.New("InvalidParameter", "Private DNS cannot be enabled, because the service %s has no private DNS name.", e.ServiceName())
	case e.Policy != "" && e.Policy != fullAccess:
		return apierr.New("InvalidParameter", "The service %s does not support endpoint policies.", e.ServiceName())
	}
	return nil
}

// linkNode chooses the load balancer for a node of a PrivateLink endpoint. It leaves other nodes unchanged.
func linkNode(r store.Reader, e *model.VPCEndpoint, zone string, n *model.NetworkNode) error {
	if !e.IsPrivateLink() {
		return nil
	}
	if s := store.VPCEndpointServices.Get(r, e.Service); s == nil || !lifecycle.LinkToService(r, s, zone, n) {
		return apierr.New("InvalidParameter", "The service %s has no load balancer in %s, the zone of the endpoint's subnet.", e.ServiceName(), zone)
	}
	return nil
}

func acceptConnections(c *action.Call, in *gen.AcceptVpcEndpointConnectionsRequest) (*gen.AcceptVpcEndpointConnectionsResult, error) {
	failed, err := decideConnections(c, *in.ServiceId, in.VpcEndpointIds, model.AcceptanceAccepted)
	return &gen.AcceptVpcEndpointConnectionsResult{Unsuccessful: failed}, err
}

func rejectConnections(c *action.Call, in *gen.RejectVpcEndpointConnectionsRequest) (*gen.RejectVpcEndpointConnectionsResult, error) {
	failed, err := decideConnections(c, *in.ServiceId, in.VpcEndpointIds, model.AcceptanceRejected)
	return &gen.RejectVpcEndpointConnectionsResult{Unsuccessful: failed}, err
}

// decideConnections sets the Acceptance of a service's endpoints, and returns those for which it could not.
func decideConnections(c *action.Call, service string, endpoints []string, acceptance string) ([]*gen.UnsuccessfulItem, error) {
	if err := checkServiceItems("endpoints", endpoints); err != nil {
		return nil, err
	}
	if err := resource.VPCEndpoints.Kind.Check(endpoints...); err != nil {
		return nil, err
	}
	s, err := resource.EndpointServices.Require(c, service)
	if err != nil {
		return nil, err
	}
	failed := []*gen.UnsuccessfulItem{}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(endpoints))) {
		err := decideConnection(c, s, id, acceptance)
		if refusal, ok := errors.AsType[*apierr.Error](err); ok {
			failed = append(failed, unsuccessful(id, refusal))
		} else if err != nil {
			return nil, err
		}
	}
	return failed, nil
}

func decideConnection(c *action.Call, s *model.VPCEndpointService, id, acceptance string) error {
	e := store.VPCEndpoints.Get(c, id)
	switch {
	case e == nil || e.Service != s.ID:
		return apierr.New("InvalidVpcEndpoint.NotFound", "The service %s has no endpoint '%s'", s.ID, id)
	case e.Deleting:
		return apierr.New("InvalidState", "The VPC endpoint %s is being deleted.", id)
	case e.Acceptance == acceptance:
		return nil
	case e.Acceptance == model.AcceptanceRejected:
		if err := checkServiceCapacity(c, s.ID); err != nil {
			return err
		}
		if err := relinkNodes(c, s, e); err != nil {
			return err
		}
	}
	next := *e
	next.Acceptance = acceptance
	if err := store.VPCEndpoints.Put(c.Tx, &next); err != nil {
		return err
	}
	for _, n := range lifecycle.EndpointNodes(c, id) {
		if err := lifecycle.ReconcileNetworkNode(c.Tx, n.ID); err != nil {
			return err
		}
	}
	return nil
}

// relinkNodes replaces the load balancers that left the service while an endpoint was rejected.
func relinkNodes(c *action.Call, s *model.VPCEndpointService, e *model.VPCEndpoint) error {
	for _, n := range lifecycle.EndpointNodes(c, e.ID) {
		if slices.Contains(s.Balancers, n.ServiceBalancer) {
			continue
		}
		next := *n
		if err := linkNode(c, e, ptr.Val(store.Subnets.Get(c, n.Subnet)).Zone, &next); err != nil {
			return err
		}
		if err := store.EndpointNodes.Put(c.Tx, &next); err != nil {
			return err
		}
	}
	return nil
}

var connectionListing = &resource.Listing[endpointRow]{
	Action: "DescribeVpcEndpointConnections", Kind: resource.VPCEndpoints.Kind, Limits: wire.PageLimits{Min: 1, Max: 1000},
	Rows: connectionRows, ID: func(e endpointRow) string { return store.Key(e.Row.Service, e.Row.ID) },
	Filters: wire.FilterTable[endpointRow]{Fields: resource.Fields[endpointRow]{
		"ip-address-type":     resource.ConstantValue[endpointRow]("ipv4"),
		"service-id":          func(e endpointRow) []string { return resource.StringValue(e.Row.Service) },
		"vpc-endpoint-id":     func(e endpointRow) []string { return resource.StringValue(e.Row.ID) },
		"vpc-endpoint-owner":  func(e endpointRow) []string { return resource.StringValue(e.Row.Account) },
		"vpc-endpoint-region": func(e endpointRow) []string { return resource.StringValue(e.Row.Region) },
		"vpc-endpoint-state":  func(e endpointRow) []string { return resource.StringValue(endpointState(e.Reader, e.Row)) },
	}},
}

// connectionRows yields the endpoints of the caller's services, ordered by service and endpoint.
func connectionRows(c *action.Call) iter.Seq[endpointRow] {
	return func(yield func(endpointRow) bool) {
		for s := range resource.OwnedRows(store.VPCEndpointServicesByAccount)(c) {
			for e := range store.VPCEndpointsByService.All(c, s.ID) {
				if !yield(endpointRow{Row: e, Reader: c}) {
					return
				}
			}
		}
	}
}

func describeConnections(c *action.Call, in *gen.DescribeVpcEndpointConnectionsRequest) (*gen.DescribeVpcEndpointConnectionsResult, error) {
	rows, next, err := connectionListing.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	to := func(row endpointRow) *gen.VpcEndpointConnection {
		e := row.Row
		return &gen.VpcEndpointConnection{
			ServiceId: &e.Service, VpcEndpointId: &e.ID, VpcEndpointOwner: &e.Account, VpcEndpointRegion: &e.Region,
			VpcEndpointConnectionId: new(ids.VPCEndpoint + "-con" + strings.TrimPrefix(e.ID, ids.VPCEndpoint)),
			VpcEndpointState:        new(endpointState(c, e)), CreationTimestamp: &e.Created, IpAddressType: new("ipv4"),
			DnsEntries: toEndpoint(c, e).DnsEntries, NetworkLoadBalancerArns: balancersOf(c, e), Tags: []*gen.Tag{},
		}
	}
	return &gen.DescribeVpcEndpointConnectionsResult{VpcEndpointConnections: kit.Map(rows, to), NextToken: next}, err
}
