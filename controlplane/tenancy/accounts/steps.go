package accounts

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// steps is the order of a removal. A row goes before the rows that it refers to, because other loops read the state
// between two batches. TestDeletionCoversEveryTable fails for a table that is missing here.
var steps = slices.Concat(automation, onHosts, storage, services, network, access, records)

// automation could launch, replace or retain the resources of later steps, or report their end.
var automation = []step{
	scanned(store.Events, func(e *model.Event) string { return e.Account }),
	indexed(store.Deliveries, ""),
	prefixed(store.EventRules, "id", "EventBridge rules"),
	indexed(store.Jobs, ""),
	indexed(store.Faults, ""),
	indexed(store.Experiments, ""),
	indexed(store.ExperimentTemplates, "Experiment templates"),
	prefixed(store.Alarms, "owner", "Alarms"),
	prefixed(store.ScalingInstances, "owner", ""),
	prefixed(store.ScalingGroups, "name", "Auto Scaling groups"),
	indexed(store.Fleets, "EC2 Fleets"),
	indexed(store.SpotFleets, "Spot Fleets"),
	indexed(store.SpotRequests, "Spot requests"),
	indexed(store.FastLaunches, ""),
	prefixed(store.LifecyclePolicies, "owner", "Snapshot lifecycle policies"),
	prefixed(store.RetentionRules, "owner", "Recycle Bin rules"),
	prefixed(store.SSMAssociations, "owner", "State Manager associations").after(childrenIn(store.AssociationResults, "association")),
	prefixed(store.Trails, "id", "Trails"),
	indexed(store.FlowLogs, "Flow logs"),
	indexed(store.MirrorSessions, "Traffic mirror sessions"),
	indexed(store.ImageTasks, ""),
	indexed(store.Commitments, "Reserved Instances and Savings Plans").resetKeeps(commitmentEnded).removedBy(endCommitment),
}

// onHosts keep their rows until their hosts confirm that nothing of them is left.
var onHosts = []step{
	indexed(store.Peerings, "VPC peering connections"),
	indexed(store.Instances, "Instances").removedBy(endInstance).
		unlistedIf(func(i *model.Instance) bool { return !i.Terminated.IsZero() }),
	indexed(store.Volumes, "Volumes").removedBy(endVolume),
	indexed(store.VPCEndpoints, "VPC endpoints").removedBy(endEndpoint),
	indexed(store.VPCEndpointServices, "VPC endpoint services").removedBy(endEndpointService),
	indexed(store.NATGateways, "NAT gateways").removedBy(endBox).unlistedIf(boxEnded),
	indexed(store.ConnectEndpoints, "Instance Connect endpoints").removedBy(endBox).unlistedIf(boxEnded),
	scanned(store.BalancerNodes, boxOwner).removedBy(endBox),
	scanned(store.ClientVPNNodes, boxOwner).removedBy(endBox),
	scanned(store.Strays, func(s *model.Stray) string { return s.Account }).removedBy(awaitStray),
	stepFunc(barrier),
	indexed(store.CapacityReservations, "Capacity reservations").removedBy(endReservation).
		unlistedIf(func(r *model.CapacityReservation) bool { return !r.Ended.IsZero() }),
	indexed(store.DedicatedHosts, "Dedicated Hosts").removedBy(releaseHost).
		unlistedIf(func(d *model.DedicatedHost) bool { return !d.Released.IsZero() }),
	indexed(store.PlacementGroups, "Placement groups"),
}

// storage goes before the KMS keys, which hosts need to remove encrypted snapshots.
var storage = []step{
	indexed(store.Images, "Images").removedBy(endImage).
		unlistedIf(func(i *model.Image) bool { return i.State == lifecycle.ImageDeregistered && !i.Bin.Holds() }),
	indexed(store.Snapshots, "Snapshots").removedBy(endSnapshot).unlistedIf(inBackup),
	stepFunc(awaitSnapshots),
	indexed(store.Buckets, "S3 buckets, with all objects").removedBy(awaitBucket),
	stepFunc(barrier),
	indexed(store.BucketSizes, ""),
}

// services exist only as rows, or lose their data when the rows are gone.
var services = []step{
	scanned(store.ConnectKeys, func(k *model.ConnectKey) string { return accountInARN(k.By) }),
	indexed(store.KeyPairs, "Key pairs"),
	indexed(store.LaunchTemplates, "Launch templates").after(childrenIn(store.LaunchTemplateVersions, "template")),
	prefixed(store.LaunchConfigurations, "name", "Launch configurations"),
	prefixed(store.ScalingActivities, "owner", ""),

	prefixed(store.SSMSessions, "newest", ""),
	prefixed(store.Commands, "newest", "").after(childrenUnder(store.StepOutputs, "id"), childrenIn(store.Invocations, "command")),
	prefixed(store.ManagedNodes, "owner", "").after(sameKeyIn(store.Inventories), sameKeyIn(store.PatchStates)),
	prefixed(store.SSMDocuments, "id", "SSM documents"),
	prefixed(store.SSMDocumentVersions, "id", ""),
	prefixed(store.Parameters, "id", "SSM parameters"),
	prefixed(store.ParameterVersions, "id", ""),
	prefixed(store.Secrets, "name", "Secrets").removedBy(endSecret),

	prefixed(store.AlarmHistory, "id", ""),
	indexed(store.Dashboards, "Dashboards"),
	prefixed(store.LogGroups, "name", "Log groups, with all events").after(childrenUnder(store.LogStreams, "name")),
	prefixed(store.QueryDefinitions, "owner", "Saved log queries"),
	indexed(store.Budgets, "Budgets").resetKeeps(func(_ store.Reader, _ *model.Account, b *model.Budget) bool { return b.Operator }),
	prefixed(store.Subscriptions, "owner", ""),
	prefixed(store.Topics, "owner", "SNS topics"),

	indexed(store.HostedZones, "Hosted zones").removedBy(endZone),
	prefixed(store.ZoneChanges, "age", ""),
	indexed(store.DelegationSets, "Delegation sets"),
	indexed(store.DNSHealthChecks, "Route 53 health checks").after(childrenIn(store.DNSHealthChecks, "child", sameKeyIn(store.DNSHealth)),
		sameKeyIn(store.DNSHealth)),

	indexed(store.MirrorTargets, "Traffic mirror targets"),
	indexed(store.MirrorFilters, "Traffic mirror filters").after(childrenIn(store.MirrorRules, "filter")),
	indexed(store.LoadBalancers, "Load balancers").
		after(childrenIn(store.Listeners, "balancer", childrenIn(store.ListenerRules, "listener"))),
	indexed(store.TargetGroups, "Target groups").after(childrenIn(store.Targets, "group")),
	prefixed(store.TrustStores, "name", "Trust stores"),
	indexed(store.ClientVPNEndpoints, "Client VPN endpoints"),
	prefixed(store.CertificateRequests, "token", "").after(childrenIn(store.DNSChallenges, "certificate")),
	prefixed(store.Certificates, "owner", "Certificates"),
	prefixed(store.ACMEAccounts, "id", ""),
}

// network is no longer on any host when its turn comes.
var network = []step{
	indexed(store.InsightsAnalyses, ""),
	indexed(store.InsightsPaths, "Reachability Analyzer paths"),
	indexed(store.ElasticIPs, "Elastic IP addresses").removedBy(releaseAddress),
	indexed(store.Interfaces, "Network interfaces"),
	indexed(store.SecurityRules, ""),
	indexed(store.SecurityGroups, "Security groups").after(childrenIn(store.SecurityRules, "source")),
	indexed(store.PublicAccessExclusions, ""),
	prefixed(store.PublicAccessOptions, "id", ""),
	indexed(store.CIDRReservations, ""),
	indexed(store.Subnets, "Subnets"),
	indexed(store.RouteTables, "Route tables"),
	indexed(store.NetworkACLs, "Network ACLs"),
	indexed(store.InternetGateways, "Internet gateways"),
	indexed(store.EgressOnlyGateways, "Egress-only internet gateways"),
	indexed(store.VPNGateways, "Virtual private gateways"),
	indexed(store.CustomerGateways, "Customer gateways"),
	indexed(store.PrefixLists, "Prefix lists"),
	indexed(store.VPCs, "VPCs").after(leaveZones),
	indexed(store.DHCPOptions, ""),
}

// access has the account's keys and identities, and what others have granted to it.
var access = []step{
	prefixed(store.KMSAliases, "id", ""),
	prefixed(store.KMSKeys, "owner", "KMS keys").after(childrenIn(store.KMSGrants, "key")),
	unlessReset(revokeShares),
	unlessReset(revokeGrants),
	unlessReset(revokeHardware),
	indexed(store.AccessKeys, "Access keys").resetKeeps(keptKey).unlistedIf(func(k *model.AccessKey) bool { return k.Ended }),
	prefixed(store.Logins, "id", "").resetKeeps(keptLogin),
	inIAM(store.MFADevices, "MFA devices").resetKeeps(keptDevice),
	inIAM(store.OIDCProviders, "OpenID Connect providers"),
	prefixed(store.InstanceProfiles, "name", "Instance profiles"),
	identities(model.IAMUser, "IAM users").resetKeeps(keptUser),
	stepFunc(restoreAdministrator),
	identities(model.IAMRole, "IAM roles"),
	identities(model.IAMGroup, "IAM groups"),
	prefixed(store.ManagedPolicies, "name", "IAM policies"),
	prefixed(store.ConsoleSessions, "user", "").resetKeepsAll(), // without its row, a signed-out session would work again
	prefixed(store.ClientTokens, "id", ""),
}

// records are the operator's. The ledger comes last, because it records the end of each resource.
var records = []step{
	prefixed(store.QuotaRequests, "quota", ""),
	prefixed(store.Quotas, "id", "").resetKeepsAll(),
	prefixed(store.RunLimits, "id", "").resetKeepsAll(),
	indexed(store.CourseSteps, "Completed course steps").resetKeepsAll(),
	prefixed(store.UsageDays, "id", "").resetKeepsAll(),
	prefixed(store.OpenUsage, "id", "").resetKeepsAll(),
	prefixed(store.UsageMarks, "id", "").resetKeepsAll(),
}

// unlessReset is a step that only a deletion takes.
func unlessReset(run stepFunc) step {
	return stepFunc(func(p *pass) error {
		if p.account.Removal.Reset {
			return nil
		}
		return run(p)
	})
}
