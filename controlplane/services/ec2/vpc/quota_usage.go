package vpc

import (
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// QuotaUsage returns how each quota of this package is counted, by name. The counts are those that the actions check.
func QuotaUsage() map[string]resource.Usage {
	return map[string]resource.Usage{
		quotaVPCs.Name:             resource.Total(store.VPCs, nil),
		quotaGateways.Name:         resource.Total(store.InternetGateways, nil),
		quotaEgressGateways.Name:   resource.Total(store.EgressOnlyGateways, nil),
		quotaVPNGateways.Name:      resource.Total(store.VPNGateways, nil),
		quotaCustomerGateways.Name: resource.Total(store.CustomerGateways, nil),
		quotaExclusions.Name:       resource.Total(store.PublicAccessExclusions, nil),
		quotaConnectEndpoints.Name: resource.Total(store.ConnectEndpoints, natLives),
		AddressesQuota.Name:        resource.Total(store.ElasticIPs, nil),
		quotaInterfaces.Name:       resource.Total(store.Interfaces, nil),
		quotaPrefixLists.Name:      resource.Total(store.PrefixLists, nil),
		quotaMirrorTargets.Name:    resource.Total(store.MirrorTargets, nil),
		quotaMirrorFilters.Name:    resource.Total(store.MirrorFilters, nil),
		quotaInsightsPaths.Name:    resource.Total(store.InsightsPaths, nil),
		quotaInsightsAnalyses.Name: resource.Total(store.InsightsAnalyses, nil),
		quotaGatewayEndpoints.Name: resource.Total(store.VPCEndpoints, func(e *model.VPCEndpoint) bool { return e.Gateway }),
		quotaPendingPeerings.Name: func(r store.Reader, owner model.Owned) int {
			return resource.Count(store.Peerings.By(r, "account", owner.Account), isPending)
		},

		quotaClientVPNs.Name:      resource.Total(store.ClientVPNEndpoints, nil),
		quotaClientVPNRules.Name:  resource.Highest(store.ClientVPNEndpoints, func(_ store.Reader, e *model.ClientVPNEndpoint) int { return len(e.Rules) }),
		quotaClientVPNRoutes.Name: resource.Highest(store.ClientVPNEndpoints, vpnRoutesUsed),

		quotaSubnets.Name:            perVPC(store.Subnets, nil),
		quotaRouteTables.Name:        perVPC(store.RouteTables, nil),
		quotaGroups.Name:             perVPC(store.SecurityGroups, nil),
		quotaACLs.Name:               perVPC(store.NetworkACLs, nil),
		quotaPeerings.Name:           perVPC(store.Peerings, isActive),
		quotaInterfaceEndpoints.Name: perVPC(store.VPCEndpoints, func(e *model.VPCEndpoint) bool { return !e.Gateway }),

		quotaIPv6Blocks.Name:       resource.Highest(store.VPCs, func(_ store.Reader, v *model.VPC) int { return len(v.IPv6Blocks) }),
		quotaIPv6Reservations.Name: resource.Highest(store.Subnets, ipv6Reservations),

		quotaBlocks.Name:          resource.Highest(store.VPCs, func(_ store.Reader, v *model.VPC) int { return len(v.CIDRs()) }),
		quotaRoutes.Name:          resource.Highest(store.RouteTables, routesUsed),
		quotaGroupRules.Name:      resource.Highest(store.SecurityGroups, rulesUsed),
		quotaACLEntries.Name:      resource.Highest(store.NetworkACLs, entriesUsed),
		InterfaceGroupsQuota.Name: resource.Highest(store.Interfaces, func(_ store.Reader, i *model.Interface) int { return len(i.Groups) }),
		quotaPrefixEntries.Name:   resource.Highest(store.PrefixLists, func(_ store.Reader, l *model.PrefixList) int { return l.MaxEntries }),
		quotaNATGateways.Name:     resource.LargestGroup(store.NATGateways, zoneOfLiveNAT),
		quotaFlowLogs.Name:        resource.LargestGroup(store.FlowLogs, func(_ store.Reader, f *model.FlowLog) string { return f.Resource }),
	}
}

// perVPC counts the rows that meet a condition in the VPC that has the most of them.
func perVPC[P any](t *store.Table[P], when func(P) bool) resource.Usage {
	return resource.Highest(store.VPCs, func(r store.Reader, v *model.VPC) int { return resource.Count(t.By(r, "vpc", v.ID), when) })
}

func routesUsed(r store.Reader, t *model.RouteTable) int {
	return max(routesCounted(r, t, false), routesCounted(r, t, true))
}

func rulesUsed(r store.Reader, g *model.SecurityGroup) int {
	in, out := countRules(r, g.ID, false), countRules(r, g.ID, true)
	return max(in.ipv4, in.ipv6, out.ipv4, out.ipv6)
}

func entriesUsed(_ store.Reader, acl *model.NetworkACL) (n int) {
	byDirectionAndFamily := map[[2]bool]int{}
	for _, e := range acl.Entries {
		key := [2]bool{e.Egress, e.IPv6CIDR.IsValid()}
		byDirectionAndFamily[key]++
		n = max(n, byDirectionAndFamily[key])
	}
	return n
}

func zoneOfLiveNAT(r store.Reader, n *model.NATGateway) string {
	if s := store.Subnets.Get(r, n.Subnet); s != nil && natLives(n) {
		return s.Zone
	}
	return ""
}
