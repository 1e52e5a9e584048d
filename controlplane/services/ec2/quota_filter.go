package ec2

import "github.com/micacloud/mica/controlplane/compute/quota"

// The quotas of what filters packets: Amazon VPC user guide, "Amazon VPC quotas".
var (
	quotaGroupRules       = quota.Quota{Name: "rules-per-security-group", Default: 60, Error: "RulesPerSecurityGroupLimitExceeded", Noun: "rules per security group", AWS: "vpc/L-0EA8095F", Title: "Inbound or outbound rules per security group"}
	quotaInterfaceGroups  = quota.Quota{Name: "security-groups-per-interface", Default: 5, Error: "SecurityGroupsPerInterfaceLimitExceeded", Noun: "security groups per interface", AWS: "vpc/L-2AFB9258", Title: "Security groups per network interface"}
	quotaGroups           = quota.Quota{Name: "security-groups-per-vpc", Default: 500, Error: "SecurityGroupLimitExceeded", Noun: "security groups", AWS: "vpc", Title: "Security groups per VPC"}
	quotaACLs             = quota.Quota{Name: "network-acls-per-vpc", Default: 200, Error: "NetworkAclLimitExceeded", Noun: "network ACLs", AWS: "vpc/L-B4A6D682", Title: "Network ACLs per VPC"}
	quotaACLEntries       = quota.Quota{Name: "rules-per-network-acl", Default: 20, Error: "NetworkAclEntryLimitExceeded", Noun: "network ACL entries", AWS: "vpc/L-2AEEBF1A", Title: "Rules per network ACL"}
	quotaInterfaces       = quota.Quota{Name: "network-interfaces-per-region", Default: 5000, Error: "NetworkInterfaceLimitExceeded", Noun: "network interfaces", AWS: "vpc/L-DF5E4CA3", Title: "Network interfaces per Region"}
	quotaPrefixLists      = quota.Quota{Name: "prefix-lists-per-region", Default: 100, Error: "PrefixListLimitExceeded", Noun: "prefix lists", AWS: "vpc", Title: "Prefix lists per Region"}
	quotaPrefixEntries    = quota.Quota{Name: "entries-per-prefix-list", Default: 1000, Error: "PrefixListMaxEntriesExceeded", Noun: "entries of a prefix list", AWS: "vpc", Title: "Entries per prefix list"}
	quotaInsightsPaths    = quota.Quota{Name: "network-insights-paths-per-region", Default: 100, Error: "NetworkInsightsPathLimitExceeded", Noun: "network insights paths", AWS: "vpc", Title: "Network insights paths per Region"}
	quotaInsightsAnalyses = quota.Quota{Name: "network-insights-analyses-per-region", Default: 1000, Error: "NetworkInsightsAnalysisLimitExceeded", Noun: "network insights analyses", AWS: "vpc", Title: "Network insights analyses per Region"}
	quotaFlowLogs         = quota.Quota{Name: "flow-logs-per-resource", Default: 2, Error: "FlowLogsLimitExceeded", Noun: "flow logs of the resource", AWS: "vpc", Title: "Flow logs per resource"}
)

var filterQuotas = []quota.Quota{
	quotaGroupRules, quotaInterfaceGroups, quotaGroups, quotaACLs, quotaACLEntries, quotaInterfaces, quotaPrefixLists, quotaPrefixEntries, quotaFlowLogs,
	quotaInsightsPaths, quotaInsightsAnalyses,
}
