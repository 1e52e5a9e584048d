package vpc

import (
	"slices"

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

// A service needs a load balancer that no other service has, so the limit on load balancers also bounds the services.
const (
	serviceType  = "vpc-endpoint-service"
	serviceState = "Available" // a service has no resources to wait for
	// maxServiceItems bounds the lists in a request that names services, load balancers or endpoints.
	maxServiceItems = 50
)

func (a *API) registerPrivateLink(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateVpcEndpointServiceConfiguration", Resource: "+vpc-endpoint-service", Mutates: true}
	create.Partial = "network load balancers and IPv4, in one region, without a private DNS name"
	wire.Handle(r, create, a.createService)
	wire.Check(r, create.Name, checkCreateService)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcEndpointServiceConfigurations"}, a.describeServices)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcEndpointServiceConfiguration", Resource: "vpc-endpoint-service", Mutates: true}, modifyService)
	wire.Handle(r, wire.Spec{Name: "DeleteVpcEndpointServiceConfigurations", Resource: "vpc-endpoint-service", Mutates: true}, deleteServices)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcEndpointServicePermissions", Resource: "vpc-endpoint-service"}, describeServicePermissions)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcEndpointServicePermissions", Resource: "vpc-endpoint-service", Mutates: true}, modifyServicePermissions)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcEndpointConnections"}, describeConnections)
	wire.Handle(r, wire.Spec{Name: "AcceptVpcEndpointConnections", Resource: "vpc-endpoint-service", Mutates: true}, acceptConnections)
	wire.Handle(r, wire.Spec{Name: "RejectVpcEndpointConnections", Resource: "vpc-endpoint-service", Mutates: true}, rejectConnections)
}

func checkServiceItems(what string, items []string) error {
	if len(items) > maxServiceItems {
		return apierr.New("InvalidParameterValue", "A request can name at most %d %s.", maxServiceItems, what)
	}
	return nil
}

// checkServiceReach refuses address types and regions other than those that every service has.
func checkServiceReach(c *action.Call, addressTypes, regions []string) error {
	for _, t := range addressTypes {
		if t != "ipv4" {
			return apierr.New("Unsupported", "The IP address type '%s' is not supported for endpoint services. Use ipv4.", apierr.Clip(t))
		}
	}
	for _, region := range regions {
		if err := checkServiceRegion(c, region); err != nil {
			return err
		}
	}
	return nil
}

func checkCreateService(in *gen.CreateVpcEndpointServiceConfigurationRequest) error {
	return resource.CheckTagSpecs(in.TagSpecifications, serviceType)
}

func (a *API) createService(c *action.Call, in *gen.CreateVpcEndpointServiceConfigurationRequest,
) (*gen.CreateVpcEndpointServiceConfigurationResult, error) {
	if !c.Knows(schema.PrivateLink) {
		return nil, store.ErrUpgrading
	}
	if err := checkCreateService(in); err != nil {
		return nil, err
	}
	if err := checkServiceReach(c, in.SupportedIpAddressTypes, in.SupportedRegions); err != nil {
		return nil, err
	}
	s := &model.VPCEndpointService{
		ID: ids.New(ids.EndpointService), Owned: c.Owner(), AcceptanceRequired: ptr.Or(in.AcceptanceRequired, true),
		Created: c.Now(), Tags: resource.NewTags(in.TagSpecifications, serviceType),
	}
	if err := putService(c, s, in.NetworkLoadBalancerArns); err != nil {
		return nil, err
	}
	c.Made = s.ID
	return &gen.CreateVpcEndpointServiceConfigurationResult{ServiceConfiguration: a.toService(c, s), ClientToken: in.ClientToken}, nil
}

// putService adds load balancers to a service, and stores it.
func putService(c *action.Call, s *model.VPCEndpointService, added []string) error {
	if err := checkServiceItems("load balancers", added); err != nil {
		return err
	}
	for _, id := range added {
		if err := checkServiceBalancer(c, s, id); err != nil {
			return err
		}
	}
	if s.Balancers = slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.Balancers, added)))); len(s.Balancers) == 0 {
		return apierr.New("InvalidParameter", "An endpoint service must have at least one network load balancer.")
	}
	return store.VPCEndpointServices.Put(c.Tx, s)
}

func checkServiceBalancer(c *action.Call, s *model.VPCEndpointService, id string) error {
	b := store.LoadBalancers.Get(c, id)
	switch other := store.VPCEndpointServicesByBalancer.First(c, id); {
	case b == nil || !b.OwnedBy(c.Account, c.Region):
		return apierr.New("InvalidParameter", "The load balancer '%s' does not exist.", apierr.Clip(id))
	case b.Type != model.BalancerNetwork:
		return apierr.New("InvalidParameter", "The load balancer %s is not a network load balancer.", b.Name)
	case other != nil && other.ID != s.ID:
		return apierr.New("InvalidParameter", "The load balancer %s already belongs to the endpoint service %s.", b.Name, other.ID)
	}
	for _, n := range lifecycle.BalancerNodes(c, id) {
		if h := store.Hosts.Get(c, n.Host); h != nil && !slices.Contains(h.Features, model.FeaturePrivateLink) {
			return apierr.New("Unsupported",
				"The load balancer %s runs on a host whose Mica release does not support PrivateLink. Ask your operator to upgrade all hosts.", b.Name)
		}
	}
	return nil
}

func modifyService(c *action.Call, in *gen.ModifyVpcEndpointServiceConfigurationRequest,
) (*gen.ModifyVpcEndpointServiceConfigurationResult, error) {
	old, err := resource.EndpointServices.Require(c, *in.ServiceId)
	if err != nil {
		return nil, err
	}
	if err := checkServiceReach(c, in.AddSupportedIpAddressTypes, in.AddSupportedRegions); err != nil {
		return nil, err
	}
	if slices.Contains(in.RemoveSupportedIpAddressTypes, "ipv4") || slices.Contains(in.RemoveSupportedRegions, c.Region) {
		return nil, apierr.New("InvalidParameter", "An endpoint service always supports IPv4 and its own region.")
	}
	s := *old
	s.AcceptanceRequired = ptr.Or(in.AcceptanceRequired, s.AcceptanceRequired)
	for _, id := range in.RemoveNetworkLoadBalancerArns {
		if !slices.Contains(s.Balancers, id) {
			return nil, apierr.New("InvalidParameter", "The load balancer '%s' does not belong to %s.", apierr.Clip(id), s.ID)
		}
		for _, e := range activeConnections(c, s.ID) {
			if slices.Contains(balancersOf(c, e), id) {
				return nil, apierr.New("ExistingVpcEndpointConnections", "The endpoint %s uses the load balancer %s. Reject the endpoint first.", e.ID, id)
			}
		}
		s.Balancers = slices.DeleteFunc(slices.Clone(s.Balancers), func(other string) bool { return other == id })
	}
	return &gen.ModifyVpcEndpointServiceConfigurationResult{Return: new(true)}, putService(c, &s, in.AddNetworkLoadBalancerArns)
}

func deleteServices(c *action.Call, in *gen.DeleteVpcEndpointServiceConfigurationsRequest,
) (*gen.DeleteVpcEndpointServiceConfigurationsResult, error) {
	if err := checkServiceItems("endpoint services", in.ServiceIds); err != nil {
		return nil, err
	}
	if err := resource.EndpointServices.Kind.Check(in.ServiceIds...); err != nil {
		return nil, err
	}
	out := &gen.DeleteVpcEndpointServiceConfigurationsResult{Unsuccessful: []*gen.UnsuccessfulItem{}}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.ServiceIds))) {
		if s, err := resource.EndpointServices.Require(c, id); err != nil { // EC2 has another code here than in its other actions
			out.Unsuccessful = append(out.Unsuccessful,
				unsuccessful(id, apierr.New("InvalidVpcEndpointService.NotFound", "The VpcEndpointService Id '%s' does not exist", id)))
		} else if active := activeConnections(c, id); len(active) > 0 {
			out.Unsuccessful = append(out.Unsuccessful, unsuccessful(id, apierr.New("ExistingVpcEndpointConnections",
				"The service has endpoints that are accepted or wait for acceptance, such as %s. Reject them first.", active[0].ID)))
		} else if err := resource.EndpointServices.Delete(c, s); err != nil {
			return nil, err
		}
	}
	return out, nil
}

const serviceDeleted = "Deleted"

var serviceListing = resource.EndpointServices.Listing("DescribeVpcEndpointServiceConfigurations", wire.PageLimits{Min: 1, Max: 1000},
	resource.Fields[*model.VPCEndpointService]{
		"service-id":                 func(s *model.VPCEndpointService) []string { return resource.StringValue(s.ID) },
		"service-name":               func(s *model.VPCEndpointService) []string { return resource.StringValue(s.ServiceName()) },
		"service-state":              resource.ConstantValue[*model.VPCEndpointService](serviceState),
		"supported-ip-address-types": resource.ConstantValue[*model.VPCEndpointService]("ipv4"),
	})

func (a *API) describeServices(c *action.Call, in *gen.DescribeVpcEndpointServiceConfigurationsRequest,
) (*gen.DescribeVpcEndpointServiceConfigurationsResult, error) {
	listing := serviceListing.WithDeleted(c, resource.Deleted[*model.VPCEndpointService]{
		Row: resource.EndpointServices.DeletedRow, Filter: "service-state", State: serviceDeleted, OnlyByID: true,
	})
	to := func(row *model.VPCEndpointService) *gen.ServiceConfiguration {
		out := a.toService(c, row)
		if resource.EndpointServices.IsDeleted(c, row) {
			out.ServiceState = new(serviceDeleted)
		}
		return out
	}

	rows, next, err := listing.Page(c, in.ServiceIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVpcEndpointServiceConfigurationsResult{ServiceConfigurations: kit.Map(rows, to), NextToken: next}, err
}

// serviceZones returns the names of the zones in which a service has a load balancer.
func serviceZones(r store.Reader, s *model.VPCEndpointService) []string {
	var zones []string
	for _, id := range s.Balancers {
		for _, subnet := range ptr.Val(store.LoadBalancers.Get(r, id)).Subnets {
			zones = append(zones, subnet.Zone)
		}
	}
	slices.Sort(zones)
	return slices.Compact(zones)
}

func (a *API) toService(r store.Reader, s *model.VPCEndpointService) *gen.ServiceConfiguration {
	out := &gen.ServiceConfiguration{
		ServiceId: &s.ID, ServiceName: new(s.ServiceName()), ServiceState: new(serviceState),
		ServiceType:       []*gen.ServiceTypeDetail{{ServiceType: new(typeInterface)}},
		AvailabilityZones: serviceZones(r, s), AcceptanceRequired: &s.AcceptanceRequired, ManagesVpcEndpoints: new(false),
		NetworkLoadBalancerArns: s.Balancers, SupportedIpAddressTypes: []string{"ipv4"}, BaseEndpointDnsNames: []string{s.BaseDNSName()},
		SupportedRegions:    []*gen.SupportedRegionDetail{{Region: &s.Region, ServiceState: new(serviceState)}},
		RemoteAccessEnabled: new(false), Tags: resource.TagsOrEmpty(s.Tags),
	}
	for _, z := range ptr.Val(a.cloud.Region(s.Region)).Zones {
		if slices.Contains(out.AvailabilityZones, z.Name) {
			out.AvailabilityZoneIds = append(out.AvailabilityZoneIds, z.ID)
		}
	}
	return out
}

// toOfferedService describes a service to a consumer. Only the owner's account sees its tags.
func (a *API) toOfferedService(c *action.Call, s *model.VPCEndpointService) *gen.ServiceDetail {
	x := a.toService(c, s)
	if s.Account != c.Account {
		x.Tags = []*gen.Tag{}
	}
	return &gen.ServiceDetail{
		ServiceId: x.ServiceId, ServiceName: x.ServiceName, ServiceType: x.ServiceType, ServiceRegion: &s.Region, Owner: &s.Account,
		AvailabilityZones: x.AvailabilityZones, AvailabilityZoneIds: x.AvailabilityZoneIds, BaseEndpointDnsNames: x.BaseEndpointDnsNames,
		AcceptanceRequired: x.AcceptanceRequired, ManagesVpcEndpoints: x.ManagesVpcEndpoints, VpcEndpointPolicySupported: new(false),
		SupportedIpAddressTypes: x.SupportedIpAddressTypes, Tags: x.Tags,
	}
}
