package vpc

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FilterNames returns the filter names of each Describe action, by the action's name in boto3. The client tests use it
// to try every filter.
func FilterNames() map[string][]string {
	return map[string][]string{
		"describe_vpcs":                          namesOf(vpcListing.Filters),
		"describe_subnets":                       namesOf(subnetListing.Filters),
		"describe_route_tables":                  namesOf(routeTableListing.Filters),
		"describe_internet_gateways":             namesOf(gatewayListing.Filters),
		"describe_egress_only_internet_gateways": namesOf(egressOnlyListing.Filters),
		"describe_nat_gateways":                  namesOf(natListing.Filters),
		"describe_addresses":                     namesOf(addressListing.Filters),
		"describe_network_interfaces":            namesOf(interfaceListing.Filters),
		"describe_network_acls":                  namesOf(networkACLListing.Filters),
		"describe_dhcp_options":                  namesOf(dhcpOptionsListing.Filters),
		"describe_managed_prefix_lists":          namesOf(prefixListListing.Filters),
		"describe_vpc_endpoints":                 namesOf(endpointListing.Filters),
		"describe_vpc_endpoint_services":         namesOf(endpointServiceFilters),
		"describe_security_groups":               namesOf(groupListing.Filters),
		"describe_security_group_rules":          namesOf(ruleListing.Filters),
		"get_security_groups_for_vpc":            namesOf(groupsForVPC),
		"describe_vpc_peering_connections":       namesOf(peeringListing.Filters),
		"describe_flow_logs":                     namesOf(flowLogListing.Filters),
		"describe_network_insights_paths":        namesOf(insightsPathListing.Filters),
		"describe_network_insights_analyses":     namesOf(analysisListing.Filters),
	}
}

func namesOf[R any](t wire.FilterTable[R]) []string {
	names := slices.Sorted(maps.Keys(t.Fields))
	if t.Tags != nil {
		names = append(names, "tag:Name", "tag-key", "tag-value")
	}
	return names
}

// partListing lists the parts of one resource, such as the routes of a Client VPN endpoint. parent is that resource's ID.
func partListing[R any](name, parent string, rows []R, key func(R) string, fields resource.Fields[R]) *resource.Listing[R] {
	sorted := slices.SortedFunc(slices.Values(rows), func(a, b R) int { return strings.Compare(key(a), key(b)) })
	return &resource.Listing[R]{
		Action: store.Key(name, parent), ID: key, Limits: wire.PageLimits{Min: 5, Max: 1000}, Filters: wire.FilterTable[R]{Fields: fields},
		Rows: func(*action.Call) iter.Seq[R] { return slices.Values(sorted) },
	}
}
