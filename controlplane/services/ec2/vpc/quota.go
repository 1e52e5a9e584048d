package vpc

import (
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The quotas that an operator can change. The defaults are EC2's: Amazon VPC user guide, "Amazon VPC quotas", and
// EC2 user guide, "Elastic IP address quota".
var (
	quotaVPCs = resource.NewQuota(quota.Quota{
		Name: "vpcs-per-region", Default: 5, Error: "VpcLimitExceeded",
		Noun: "VPCs", AWS: "vpc/L-F678F1CE", Title: "VPCs per Region",
	}, resource.Total(store.VPCsByAccount, nil))
	quotaBlocks = resource.NewQuota(quota.Quota{
		Name: "cidr-blocks-per-vpc", Default: 5, Error: "CidrLimitExceeded",
		Noun: "CIDR blocks of the VPC", AWS: "vpc/L-83CA0A9D", Title: "IPv4 CIDR blocks per VPC",
	}, resource.Highest(store.VPCsByAccount, func(_ store.Reader, v *model.VPC) int { return len(v.CIDRs()) }))
	quotaSubnets = resource.NewQuota(quota.Quota{
		Name: "subnets-per-vpc", Default: 200, Error: "SubnetLimitExceeded",
		Noun: "subnets", AWS: "vpc/L-407747CB", Title: "Subnets per VPC",
	}, perVPC(store.SubnetsByVPC, nil))
	quotaRouteTables = resource.NewQuota(quota.Quota{
		Name: "route-tables-per-vpc", Default: 200, Error: "RouteTableLimitExceeded",
		Noun: "route tables", AWS: "vpc/L-589F43AA", Title: "Route tables per VPC",
	}, perVPC(store.RouteTablesByVPC, nil))
	quotaRoutes = resource.NewQuota(quota.Quota{
		Name: "routes-per-route-table", Default: 50, Error: "RouteLimitExceeded",
		Noun: "routes", AWS: "vpc/L-93826ACB", Title: "Routes per route table",
	}, resource.Highest(store.RouteTablesByAccount, routesUsed))
	quotaGateways = resource.NewQuota(quota.Quota{
		Name: "internet-gateways-per-region", Default: 5, Error: "InternetGatewayLimitExceeded",
		Noun: "internet gateways", AWS: "vpc/L-A4707A72", Title: "Internet gateways per Region",
	}, resource.Total(store.InternetGatewaysByAccount, nil))
	quotaEgressGateways = resource.NewQuota(quota.Quota{
		Name: "egress-only-internet-gateways-per-region", Default: 5, Error: "EgressOnlyInternetGatewayLimitExceeded",
		Noun: "egress-only internet gateways",
		AWS:  "vpc/L-45FE3B85", Title: "Egress-only internet gateways per Region",
	}, resource.Total(store.EgressOnlyGatewaysByAccount, nil))
	quotaNATGateways = resource.NewQuota(quota.Quota{
		Name: "nat-gateways-per-zone", Default: 5, Error: "NatGatewayLimitExceeded",
		Noun: "NAT Gateways", AWS: "vpc/L-FE5A380F", Title: "NAT gateways per Availability Zone",
	}, resource.LargestGroup(store.NATGatewaysByAccount, zoneOfLiveNAT))
	quotaConnectEndpoints = resource.NewQuota(quota.Quota{
		Name: "instance-connect-endpoints-per-region", Default: 5, Error: "InstanceConnectEndpointLimitExceeded",
		Noun: "instance connect endpoints", AWS: "ec2", Title: "EC2 Instance Connect Endpoints per Region",
	}, resource.Total(store.ConnectEndpointsByAccount, natLives))
	AddressesQuota = resource.NewQuota(quota.Quota{
		Name: "elastic-ips-per-region", Default: 5, Error: "AddressLimitExceeded",
		Noun: "addresses", AWS: "ec2/L-0263D0A3", Title: "EC2-VPC Elastic IPs",
	}, resource.Total(store.ElasticIPsByAccount, nil))
	quotaPeerings = resource.NewQuota(quota.Quota{
		Name: "peerings-per-vpc", Default: 50, Error: "ActiveVpcPeeringConnectionPerVpcLimitExceeded",
		Noun: "active VPC peering connections",
		AWS:  "vpc/L-7E9ECCDB", Title: "Active VPC peering connections per VPC",
	}, perVPC(store.PeeringsByVPC, isActive))
	quotaPendingPeerings = resource.NewQuota(quota.Quota{
		Name: "pending-peerings-per-region", Default: 25, Error: "OutstandingVpcPeeringConnectionLimitExceeded",
		Noun: "outstanding VPC peering connection requests",
		AWS:  "vpc/L-DC9F7029", Title: "Outstanding VPC peering connection requests",
	}, func(r store.Reader, owner model.Owned) int {
		return resource.Count(store.PeeringsByAccount.All(r, owner.Account), isPending)
	})
)

// The quotas of interfaces, packet filters and diagnostics: Amazon VPC user guide, "Amazon VPC quotas".
var (
	quotaGroupRules = resource.NewQuota(quota.Quota{
		Name: "rules-per-security-group", Default: 60, Error: "RulesPerSecurityGroupLimitExceeded",
		Noun: "rules per security group",
		AWS:  "vpc/L-0EA8095F", Title: "Inbound or outbound rules per security group",
	}, resource.Highest(store.SecurityGroupsByAccount, rulesUsed))
	InterfaceGroupsQuota = resource.NewQuota(quota.Quota{
		Name: "security-groups-per-interface", Default: 5, Error: "SecurityGroupsPerInterfaceLimitExceeded",
		Noun: "security groups per interface", AWS: "vpc/L-2AFB9258", Title: "Security groups per network interface",
	}, resource.Highest(store.InterfacesByAccount, func(_ store.Reader, i *model.Interface) int { return len(i.Groups) }))
	quotaGroups = resource.NewQuota(quota.Quota{
		Name: "security-groups-per-vpc", Default: 500, Error: "SecurityGroupLimitExceeded",
		Noun: "security groups", AWS: "vpc", Title: "Security groups per VPC",
	}, perVPC(store.SecurityGroupsByVPC, nil))
	quotaACLs = resource.NewQuota(quota.Quota{
		Name: "network-acls-per-vpc", Default: 200, Error: "NetworkAclLimitExceeded",
		Noun: "network ACLs", AWS: "vpc/L-B4A6D682", Title: "Network ACLs per VPC",
	}, perVPC(store.NetworkACLsByVPC, nil))
	quotaACLEntries = resource.NewQuota(quota.Quota{
		Name: "rules-per-network-acl", Default: 20, Error: "NetworkAclEntryLimitExceeded",
		Noun: "network ACL entries", AWS: "vpc/L-2AEEBF1A", Title: "Rules per network ACL",
	}, resource.Highest(store.NetworkACLsByAccount, entriesUsed))
	quotaInterfaces = resource.NewQuota(quota.Quota{
		Name: "network-interfaces-per-region", Default: 5000, Error: "NetworkInterfaceLimitExceeded",
		Noun: "network interfaces", AWS: "vpc/L-DF5E4CA3", Title: "Network interfaces per Region",
	}, resource.Total(store.InterfacesByAccount, nil))
	quotaPrefixLists = resource.NewQuota(quota.Quota{
		Name: "prefix-lists-per-region", Default: 100, Error: "PrefixListLimitExceeded",
		Noun: "prefix lists", AWS: "vpc", Title: "Prefix lists per Region",
	}, resource.Total(store.PrefixListsByAccount, nil))
	quotaPrefixEntries = resource.NewQuota(quota.Quota{
		Name: "entries-per-prefix-list", Default: 1000, Error: "PrefixListMaxEntriesExceeded",
		Noun: "entries per prefix list", AWS: "vpc", Title: "Entries per prefix list",
	}, resource.Highest(store.PrefixListsByAccount, func(_ store.Reader, l *model.PrefixList) int { return l.MaxEntries }))
	quotaInsightsPaths = resource.NewQuota(quota.Quota{
		Name: "network-insights-paths-per-region", Default: 100, Error: "NetworkInsightsPathLimitExceeded",
		Noun: "network insights paths", AWS: "vpc", Title: "Network insights paths per Region",
	}, resource.Total(store.InsightsPathsByAccount, nil))
	quotaInsightsAnalyses = resource.NewQuota(quota.Quota{
		Name: "network-insights-analyses-per-region", Default: 1000, Error: "NetworkInsightsAnalysisLimitExceeded",
		Noun: "network insights analyses", AWS: "vpc", Title: "Network insights analyses per Region",
	}, resource.Total(store.InsightsAnalysesByAccount, nil))
	quotaFlowLogs = resource.NewQuota(quota.Quota{
		Name: "flow-logs-per-resource", Default: 10, Error: "FlowLogsLimitExceeded",
		Noun: "flow logs for the resource", AWS: "vpc", Title: "Flow logs per resource",
	}, resource.LargestGroup(store.FlowLogsByAccount, func(_ store.Reader, f *model.FlowLog) string { return f.Resource }))
)

// The quotas of VPN gateways and of VPC Block Public Access: "AWS Site-to-Site VPN quotas" and "Amazon VPC quotas".
var (
	quotaVPNGateways = resource.NewQuota(quota.Quota{
		Name: "vpn-gateways-per-region", Default: 5, Error: "VpnGatewayLimitExceeded",
		Noun: "virtual private gateways", AWS: "ec2/L-7029FAB6", Title: "Virtual private gateways per region",
	}, resource.Total(store.VPNGatewaysByAccount, nil))
	quotaExclusions = resource.NewQuota(quota.Quota{
		Name: "public-access-exclusions-per-region", Default: 50, Error: "ResourceLimitExceeded",
		Noun: "VPC Block Public Access exclusions",
		AWS:  "vpc", Title: "VPC Block Public Access exclusions per account per Region",
	}, resource.Total(store.PublicAccessExclusionsByAccount, nil))
)

// The quotas of IPv6. The number of reservations is Mica's own, because a /64 does not bound it.
var (
	quotaIPv6Blocks = resource.NewQuota(quota.Quota{
		Name: "ipv6-cidr-blocks-per-vpc", Default: 5, Error: "CidrLimitExceeded",
		Noun: "IPv6 CIDR blocks of the VPC", AWS: "vpc/L-085A6257", Title: "IPv6 CIDR blocks per VPC",
	}, resource.Highest(store.VPCsByAccount, func(_ store.Reader, v *model.VPC) int { return len(v.IPv6Blocks) }))
	quotaIPv6Reservations = resource.NewQuota(quota.Quota{
		Name: "ipv6-cidr-reservations-per-subnet", Default: 32, Error: "ResourceLimitExceeded",
		Noun: "IPv6 CIDR reservations of the subnet", AWS: "vpc", Title: "IPv6 CIDR reservations per subnet",
	}, resource.Highest(store.SubnetsByAccount, ipv6Reservations))
)

// The quotas of VPC endpoints: AWS PrivateLink guide, "AWS PrivateLink quotas".
var (
	quotaGatewayEndpoints = resource.NewQuota(quota.Quota{
		Name: "gateway-endpoints-per-region", Default: 20, Error: "VpcEndpointLimitExceeded",
		Noun: "gateway endpoints", AWS: "vpc/L-1B52E74A", Title: "Gateway VPC endpoints per Region",
	}, resource.Total(store.VPCEndpointsByAccount, func(e *model.VPCEndpoint) bool { return e.Gateway }))
	quotaInterfaceEndpoints = resource.NewQuota(quota.Quota{
		Name: "interface-endpoints-per-vpc", Default: 50, Error: "VpcEndpointLimitExceeded",
		Noun: "interface endpoints", AWS: "vpc/L-29B6F2EB", Title: "Interface VPC endpoints per VPC",
	}, perVPC(store.VPCEndpointsByVPC, func(e *model.VPCEndpoint) bool { return !e.Gateway }))
)
