package vpc

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The types of endpoints.
const (
	typeInterface = "Interface"
	typeGateway   = "Gateway"
)

// EndpointServiceOwner is the owner of Mica's own endpoint services, as EC2 names it.
const EndpointServiceOwner = "amazon"

// findEndpointService returns the service with a name such as com.amazonaws.eu-west-1.ssm.
func (a *API) findEndpointService(c *action.Call, name string) (model.EndpointService, error) {
	if s := OfferedService(c, name); s != nil {
		return model.EndpointServiceNamed(s.ID), nil
	}
	for _, s := range a.deps.Env.EndpointServices() {
		if s.ServiceName(c.Region) == name {
			return s, nil
		}
	}
	return model.EndpointService{}, apierr.New("InvalidServiceName",
		"The Vpc Endpoint Service '%s' does not exist: %s has no service of this name that you may use. "+
			"DescribeVpcEndpointServices lists the available services.", apierr.Clip(name), c.Region)
}

func checkServiceRegion(c *action.Call, region string) error {
	if region != c.Region {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: endpoints for a service in another region (%s).",
			apierr.Clip(region))
	}
	return nil
}

func serviceTypes(d *gen.ServiceDetail) []string {
	return kit.Map(d.ServiceType, func(t *gen.ServiceTypeDetail) string { return *t.ServiceType })
}

var endpointServiceFilters = wire.FilterTable[*gen.ServiceDetail]{
	Fields: resource.Fields[*gen.ServiceDetail]{
		"owner":                      func(d *gen.ServiceDetail) []string { return resource.StringValue(*d.Owner) },
		"service-name":               func(d *gen.ServiceDetail) []string { return resource.StringValue(*d.ServiceName) },
		"service-region":             func(d *gen.ServiceDetail) []string { return resource.StringValue(*d.ServiceRegion) },
		"service-type":               serviceTypes,
		"supported-ip-address-types": func(d *gen.ServiceDetail) []string { return d.SupportedIpAddressTypes },
	},
	Tags: func(d *gen.ServiceDetail) map[string]string {
		tags := map[string]string{}
		for _, t := range d.Tags {
			tags[*t.Key] = *t.Value
		}
		return tags
	},
}

func (a *API) describeVpcEndpointServices(c *action.Call, in *gen.DescribeVpcEndpointServicesRequest) (*gen.DescribeVpcEndpointServicesResult, error) {
	match, err := endpointServiceFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	scope := store.Key("DescribeVpcEndpointServices", c.Account, c.Region)
	page, err := wire.PageLimits{Min: 1, Max: 1000}.Page(scope, 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	for _, region := range in.ServiceRegions {
		if err := checkServiceRegion(c, region); err != nil {
			return nil, err
		}
	}
	for _, name := range in.ServiceNames {
		if _, err := a.findEndpointService(c, name); err != nil {
			if publisher.HidesNotFound(c.Identity.Agent) { // Terraform would not say which service is missing
				return nil, apierr.New("UnsupportedOperation", "This cloud does not support the endpoint service %s.", apierr.Clip(name))
			}
			return nil, err
		}
	}
	var all []*gen.ServiceDetail
	for _, s := range a.deps.Env.EndpointServices() {
		if len(in.ServiceNames) == 0 || slices.Contains(in.ServiceNames, s.ServiceName(c.Region)) {
			all = append(all, a.toServiceDetail(c.Region, s))
		}
	}
	for s := range store.VPCEndpointServices.List(c) {
		if mayUseService(c, s) && (len(in.ServiceNames) == 0 || slices.Contains(in.ServiceNames, s.ServiceName())) {
			all = append(all, a.toOfferedService(c, s))
		}
	}
	name := func(d *gen.ServiceDetail) string { return *d.ServiceName }
	slices.SortFunc(all, func(x, y *gen.ServiceDetail) int { return strings.Compare(name(x), name(y)) })
	rows, next := wire.Take(page, slices.Values(all), name, match)
	return &gen.DescribeVpcEndpointServicesResult{
		ServiceNames: kit.Map(rows, name), ServiceDetails: append([]*gen.ServiceDetail{}, rows...), NextToken: next,
	}, nil
}

func (a *API) toServiceDetail(region string, s model.EndpointService) *gen.ServiceDetail {
	name, zones := s.ServiceName(region), ptr.Val(a.cloud.Region(region)).Zones
	out := &gen.ServiceDetail{
		ServiceName: &name, ServiceRegion: &region, Owner: new(EndpointServiceOwner),
		ServiceId:                  new(ids.EndpointService + strings.TrimPrefix(model.AWSPrefixListID(region, name), ids.PrefixList)),
		AvailabilityZones:          kit.Map(zones, func(z resource.Zone) string { return z.Name }),
		AvailabilityZoneIds:        kit.Map(zones, func(z resource.Zone) string { return z.ID }),
		BaseEndpointDnsNames:       []string{s.PrivateDNSName(region)},
		VpcEndpointPolicySupported: new(true), AcceptanceRequired: new(false), ManagesVpcEndpoints: new(false),
		SupportedIpAddressTypes: []string{"ipv4"}, Tags: []*gen.Tag{},
	}
	if s.Interface {
		out.ServiceType = append(out.ServiceType, &gen.ServiceTypeDetail{ServiceType: new(typeInterface)})
		out.BaseEndpointDnsNames = []string{s.BaseDNSName(region)}
		out.PrivateDnsName, out.PrivateDnsNameVerificationState = new(s.PrivateDNSName(region)), new("verified")
		out.PrivateDnsNames = []*gen.PrivateDnsDetails{{PrivateDnsName: out.PrivateDnsName}}
	}
	if s.Gateway {
		out.ServiceType = append(out.ServiceType, &gen.ServiceTypeDetail{ServiceType: new(typeGateway)})
	}
	return out
}
