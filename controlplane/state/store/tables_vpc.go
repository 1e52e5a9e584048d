package store

import (
	"net/netip"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of VPCs, their interfaces and their filters.
var (
	// DefaultNetworks are stored by Key(account, region).
	DefaultNetworks = Define("default_networks", perPeriod, func(r *model.DefaultNetwork) string { return r.ID })

	VPCs          = Define("vpcs", byQuota, func(r *model.VPC) string { return r.ID })
	VPCsByAccount = byAccount(VPCs)
	VPCsByIPv6    = uniqueEach(VPCs, "ipv6", vpcIPv6Blocks)

	Subnets          = Define("subnets", byQuota, func(r *model.Subnet) string { return r.ID }).Shown()
	SubnetsByAccount = byAccount(Subnets)
	SubnetsByVPC     = by(Subnets, "vpc", func(r *model.Subnet) string { return r.VPC })
	SubnetsByVNI     = unique(Subnets, "vni", subnetVNI)

	// IPv6Ranges are the cluster's ranges of unique local addresses.
	IPv6Ranges = Define("ipv6_ranges", byOperator, func(r *model.IPv6Range) string { return r.ID }).Since(11)

	CIDRReservations = Define("cidr_reservations", byQuota,
		func(r *model.CIDRReservation) string { return r.ID }).Since(3)
	CIDRReservationsByAccount = byAccount(CIDRReservations)
	CIDRReservationsBySubnet  = by(CIDRReservations, "subnet",
		func(r *model.CIDRReservation) string { return r.Subnet })

	RouteTables          = Define("route_tables", byQuota, func(r *model.RouteTable) string { return r.ID }).Shown()
	RouteTablesByAccount = byAccount(RouteTables)
	RouteTablesByVPC     = by(RouteTables, "vpc", func(r *model.RouteTable) string { return r.VPC })

	DHCPOptions          = Define("dhcp_options", byQuota, func(r *model.DHCPOptions) string { return r.ID })
	DHCPOptionsByAccount = byAccount(DHCPOptions)

	Interfaces            = Define("interfaces", byQuota, func(r *model.Interface) string { return r.ID })
	InterfacesByAccount   = byAccount(Interfaces)
	InterfacesByVPC       = by(Interfaces, "vpc", func(r *model.Interface) string { return r.VPC })
	InterfacesBySubnet    = by(Interfaces, "subnet", func(r *model.Interface) string { return r.Subnet })
	InterfacesByInstance  = by(Interfaces, "instance", func(r *model.Interface) string { return r.Instance })
	InterfacesByGroup     = byEach(Interfaces, "group", func(r *model.Interface) []string { return r.Groups })
	InterfacesByAddress   = uniqueEach(Interfaces, "address", interfaceAddresses)
	InterfacesByPublic    = uniqueEach(Interfaces, "public", interfacePublics)
	InterfacesByIPv6      = uniqueEach(Interfaces, "ipv6", interfaceIPv6)
	InterfacesByIPv6LANID = uniqueEach(Interfaces, "ipv6_lan_id", interfaceLANIDs)
	InterfacesByMAC       = unique(Interfaces, "mac", func(r *model.Interface) string { return Key(r.VPC, r.MAC) })

	ElasticIPs              = Define("elastic_ips", byQuota, func(r *model.ElasticIP) string { return r.ID }).Shown()
	ElasticIPsByAccount     = byAccount(ElasticIPs)
	ElasticIPsByInterface   = by(ElasticIPs, "interface", func(r *model.ElasticIP) string { return r.Interface })
	ElasticIPsByAssociation = by(ElasticIPs, "association", func(r *model.ElasticIP) string { return r.Association })
	ElasticIPsByPublic      = unique(ElasticIPs, "public",
		func(r *model.ElasticIP) string { return r.PublicIP.String() })

	SecurityGroups          = Define("security_groups", byQuota, func(r *model.SecurityGroup) string { return r.ID }).Shown()
	SecurityGroupsByAccount = byAccount(SecurityGroups)
	SecurityGroupsByVPC     = by(SecurityGroups, "vpc", func(r *model.SecurityGroup) string { return r.VPC })
	SecurityGroupsByName    = unique(SecurityGroups, "name",
		func(r *model.SecurityGroup) string { return Key(r.VPC, r.Name) })

	// The source of a rule is the security group that it refers to.
	SecurityRules             = Define("security_rules", byQuota, func(r *model.SecurityRule) string { return r.ID }).Shown()
	SecurityRulesByAccount    = byAccount(SecurityRules)
	SecurityRulesByGroup      = by(SecurityRules, "group", func(r *model.SecurityRule) string { return r.Group })
	SecurityRulesBySource     = by(SecurityRules, "source", func(r *model.SecurityRule) string { return r.Source })
	SecurityRulesByPrefixList = by(SecurityRules, "prefix_list",
		func(r *model.SecurityRule) string { return r.PrefixList })

	NetworkACLs          = Define("network_acls", byQuota, func(r *model.NetworkACL) string { return r.ID })
	NetworkACLsByAccount = byAccount(NetworkACLs)
	NetworkACLsByVPC     = by(NetworkACLs, "vpc", func(r *model.NetworkACL) string { return r.VPC })

	PrefixLists          = Define("prefix_lists", byQuota, func(r *model.PrefixList) string { return r.ID })
	PrefixListsByAccount = byAccount(PrefixLists)

	FlowLogs           = Define("flow_logs", byQuota, func(r *model.FlowLog) string { return r.ID })
	FlowLogsByAccount  = byAccount(FlowLogs)
	FlowLogsByResource = by(FlowLogs, "resource", func(r *model.FlowLog) string { return r.Resource })

	InsightsPaths          = Define("insights_paths", byQuota, func(r *model.InsightsPath) string { return r.ID })
	InsightsPathsByAccount = byAccount(InsightsPaths)

	InsightsAnalyses = Define("insights_analyses", byQuota,
		func(r *model.InsightsAnalysis) string { return r.ID })
	InsightsAnalysesByAccount = byAccount(InsightsAnalyses)
	InsightsAnalysesByPath    = by(InsightsAnalyses, "path", func(r *model.InsightsAnalysis) string { return r.Path })

	MirrorTargets = Define("mirror_targets", byQuota,
		func(r *model.MirrorTarget) string { return r.ID }).Since(11)
	MirrorTargetsByAccount   = byAccount(MirrorTargets)
	MirrorTargetsByInterface = by(MirrorTargets, "interface", func(r *model.MirrorTarget) string { return r.Interface })

	MirrorFilters = Define("mirror_filters", byQuota,
		func(r *model.MirrorFilter) string { return r.ID }).Since(11)
	MirrorFiltersByAccount = byAccount(MirrorFilters)

	MirrorRules          = Define("mirror_rules", byQuota, func(r *model.MirrorRule) string { return r.ID }).Since(11)
	MirrorRulesByAccount = byAccount(MirrorRules)
	MirrorRulesByFilter  = by(MirrorRules, "filter", func(r *model.MirrorRule) string { return r.Filter })

	MirrorSessions = Define("mirror_sessions", byQuota,
		func(r *model.MirrorSession) string { return r.ID }).Since(11)
	MirrorSessionsByAccount   = byAccount(MirrorSessions)
	MirrorSessionsByInterface = by(MirrorSessions, "interface",
		func(r *model.MirrorSession) string { return r.Interface })
	MirrorSessionsByTarget = by(MirrorSessions, "target", func(r *model.MirrorSession) string { return r.Target })
	MirrorSessionsByFilter = by(MirrorSessions, "filter", func(r *model.MirrorSession) string { return r.Filter })
)

func subnetVNI(r *model.Subnet) string {
	if r.VNI == 0 {
		return ""
	}
	return strconv.Itoa(r.VNI)
}

func interfaceAddresses(r *model.Interface) (out []string) {
	for _, a := range r.GuestIPs() {
		if a.IsValid() {
			out = append(out, Key(r.Subnet, a.String()))
		}
	}
	return out
}

func interfacePublics(r *model.Interface) (out []string) {
	for _, a := range r.PublicIPs() {
		out = append(out, a.String())
	}
	return out
}

// InterfaceWithIPv6 returns the interface that has an IPv6 address, or a delegated prefix that contains the address. It
// returns nil if there is none. IPv6 blocks are unique in the cluster, so the interface can be in any account.
func InterfaceWithIPv6(r Reader, a netip.Addr) *model.Interface {
	if i := InterfacesByIPv6.First(r, Key(enclosingPrefix(a), a.String())); i != nil {
		return i
	}
	return InterfacesByIPv6.First(r, Key(enclosingPrefix(a), ""))
}

// IPv6PrefixInUse reports whether an interface has a /80, or an address in it.
func IPv6PrefixInUse(r Reader, p netip.Prefix) bool {
	return InterfacesByIPv6.Count(r, Key(p.String(), "")) > 0
}

// LANIDInUse reports whether an interface has an IPv6 address with this model.IPv6Address.LANID.
func LANIDInUse(r Reader, id uint64) bool {
	return InterfacesByIPv6LANID.Has(r, strconv.FormatUint(id, 16))
}

// enclosingPrefix returns the text of the /80 that contains an address.
func enclosingPrefix(a netip.Addr) string {
	return netip.PrefixFrom(a, model.IPv6PrefixBits).Masked().String()
}

// interfaceIPv6 returns Key(enclosing /80, address) for each address, and Key(prefix, "") for each delegated prefix.
func interfaceIPv6(r *model.Interface) (out []string) {
	for _, a := range r.IPv6 {
		out = append(out, Key(enclosingPrefix(a.IP), a.IP.String()))
	}
	for _, p := range r.IPv6Prefixes {
		out = append(out, Key(p.String(), ""))
	}
	return out
}

func interfaceLANIDs(r *model.Interface) (out []string) {
	for _, a := range r.IPv6 {
		out = append(out, strconv.FormatUint(a.LANID(), 16))
	}
	return out
}

func vpcIPv6Blocks(r *model.VPC) (out []string) {
	for _, b := range r.IPv6Blocks {
		out = append(out, b.CIDR.String())
	}
	return out
}
