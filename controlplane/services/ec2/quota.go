package ec2

import (
	"iter"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/internal/apierr"
)

// The quotas that an operator can change. The figures are EC2's defaults: Amazon VPC user
// guide, "Amazon VPC quotas", and EC2 user guide, "Elastic IP address quota".
var (
	quotaVPCs             = quota.Quota{Name: "vpcs-per-region", Default: 5, Error: "VpcLimitExceeded", Noun: "VPCs", AWS: "vpc/L-F678F1CE", Title: "VPCs per Region"}
	quotaBlocks           = quota.Quota{Name: "cidr-blocks-per-vpc", Default: 5, Error: "CidrLimitExceeded", Noun: "CIDR blocks of the VPC", AWS: "vpc/L-83CA0A9D", Title: "IPv4 CIDR blocks per VPC"}
	quotaSubnets          = quota.Quota{Name: "subnets-per-vpc", Default: 200, Error: "SubnetLimitExceeded", Noun: "subnets", AWS: "vpc/L-407747CB", Title: "Subnets per VPC"}
	quotaRouteTables      = quota.Quota{Name: "route-tables-per-vpc", Default: 200, Error: "RouteTableLimitExceeded", Noun: "route tables", AWS: "vpc/L-589F43AA", Title: "Route tables per VPC"}
	quotaRoutes           = quota.Quota{Name: "routes-per-route-table", Default: 50, Error: "RouteLimitExceeded", Noun: "routes", AWS: "vpc/L-93826ACB", Title: "Routes per route table"}
	quotaGateways         = quota.Quota{Name: "internet-gateways-per-region", Default: 5, Error: "InternetGatewayLimitExceeded", Noun: "internet gateways", AWS: "vpc/L-A4707A72", Title: "Internet gateways per Region"}
	quotaEgressGateways   = quota.Quota{Name: "egress-only-internet-gateways-per-region", Default: 5, Error: "EgressOnlyInternetGatewayLimitExceeded", Noun: "egress-only internet gateways", AWS: "vpc/L-45FE3B85", Title: "Egress-only internet gateways per Region"}
	quotaNATGateways      = quota.Quota{Name: "nat-gateways-per-zone", Default: 5, Error: "NatGatewayLimitExceeded", Noun: "NAT Gateways", AWS: "vpc/L-FE5A380F", Title: "NAT gateways per Availability Zone"}
	quotaConnectEndpoints = quota.Quota{Name: "instance-connect-endpoints-per-region", Default: 5, Error: "InstanceConnectEndpointLimitExceeded", Noun: "instance connect endpoints", AWS: "ec2", Title: "EC2 Instance Connect Endpoints per Region"}
	quotaAddresses        = quota.Quota{Name: "elastic-ips-per-region", Default: 5, Error: "AddressLimitExceeded", Noun: "addresses", AWS: "ec2/L-0263D0A3", Title: "EC2-VPC Elastic IPs"}
	quotaPeerings         = quota.Quota{Name: "peerings-per-vpc", Default: 50, Error: "ActiveVpcPeeringConnectionPerVpcLimitExceeded", Noun: "active VPC peering connections", AWS: "vpc/L-7E9ECCDB", Title: "Active VPC peering connections per VPC"}
	quotaVolumes          = quota.Quota{Name: "volumes-per-region", Default: 5000, Error: "VolumeLimitExceeded", Noun: "volumes", AWS: "ebs", Title: "Volumes per Region"}
	quotaImageTasks       = quota.Quota{Name: "image-tasks-per-region", Default: 5, Error: "ResourceLimitExceeded", Noun: "tasks that import or export images at once", AWS: "ec2", Title: "Concurrent image import and export tasks per Region"}
	quotaTemplates        = quota.Quota{Name: "launch-templates-per-region", Default: 5000, Error: "LaunchTemplateLimitExceeded", Noun: "launch templates", AWS: "ec2/L-FB451C26", Title: "Launch templates per Region"}
	quotaVersions         = quota.Quota{Name: "versions-per-launch-template", Default: 10000, Error: "LaunchTemplateVersionLimitExceeded", Noun: "versions of the launch template", AWS: "ec2/L-142B4294", Title: "Versions per launch template"}
	quotaPendingPeerings  = quota.Quota{Name: "pending-peerings-per-region", Default: 25, Error: "OutstandingVpcPeeringConnectionLimitExceeded", Noun: "outstanding VPC peering connection requests", AWS: "vpc/L-DC9F7029", Title: "Outstanding VPC peering connection requests"}
)

var quotas = []quota.Quota{
	quotaVPCs, quotaBlocks, quotaSubnets, quotaRouteTables, quotaRoutes, quotaGateways, quotaEgressGateways, quotaNATGateways, quotaConnectEndpoints, quotaAddresses,
	quotaPeerings, quotaPendingPeerings, quotaVolumes, quotaImageTasks, quotaTemplates, quotaVersions,
}

// Quotas returns all quotas of EC2, EBS and VPCs.
func Quotas() []quota.Quota { return slices.Concat(quotas, filterQuotas, capacityQuotas()) }

// QuotaNames returns the names of the quotas that Deps.Quotas may have, sorted, with their
// defaults.
func QuotaNames() iter.Seq2[string, int] {
	all := map[string]int{}
	for _, q := range Quotas() {
		all[q.Name] = q.Default
	}
	return func(yield func(string, int) bool) {
		for _, name := range slices.Sorted(maps.Keys(all)) {
			if !yield(name, all[name]) {
				return
			}
		}
	}
}

// limit is what a quota is for the caller.
func (a *API) limit(c *action.Call, q quota.Quota) int {
	limits := quota.Limits{Cloud: a.deps.Quotas}
	return limits.Of(c, c.Account, c.Region, &q)
}

// within refuses one thing more, or several, where there are as many as may be.
func (a *API) within(c *action.Call, q quota.Quota, have, more int) error {
	if limit := a.limit(c, q); have+more > limit {
		return apierr.New(q.Error, "The maximum number of %s has been reached.", q.Noun)
	}
	return nil
}

// withinRegion refuses one thing more than a region may have. The account's in all regions cost
// nothing to count; those of the region are counted where that decides.
func (a *API) withinRegion(c *action.Call, q quota.Quota, everywhere int, here func() int) error {
	if err := a.within(c, q, everywhere, 1); err == nil || len(a.deps.Regions) < 2 {
		return err
	}
	return a.within(c, q, here(), 1)
}

// count counts the rows that a condition holds for; nil is all.
func count[R any](rows iter.Seq[R], when func(R) bool) (n int) {
	for r := range rows {
		if when == nil || when(r) {
			n++
		}
	}
	return n
}
