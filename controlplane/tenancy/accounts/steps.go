package accounts

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// steps is the order of a removal. A row is deleted before the rows that it refers to, because other loops read the
// state between two batches. TestDeletionCoversEveryTable fails for a table that is missing here and declares no phase.
var steps = slices.Concat(automation, onHosts, storage, services, network, access, records)

// automation could launch, replace or retain the resources of later steps, or report their end.
var automation = []step{
	declared(store.Observers),
	scanned(store.Events, func(e *model.Event) string { return e.Account }),
	indexed(store.DeliveriesByAccount, ""),
	indexed(store.PendingReplicasByAccount, ""),
	keyed(store.EventRules, "EventBridge rules"),
	indexed(store.JobsByAccount, ""),
	declared(store.Orchestrators),
	prefixed(store.AlarmsByOwner, "Alarms"),
	prefixed(store.ScalingInstancesByOwner, ""),
	prefixed(store.ScalingGroupsByName, "Auto Scaling groups"),
	indexed(store.FleetsByAccount, "EC2 Fleets"),
	indexed(store.SpotFleetsByAccount, "Spot Fleets"),
	indexed(store.SpotRequestsByAccount, "Spot requests"),
	indexed(store.FastLaunchesByAccount, ""),
	declared(store.Automation),
	indexed(store.FlowLogsByAccount, "Flow logs"),
	indexed(store.MirrorSessionsByAccount, "Traffic mirror sessions"),
	indexed(store.ImageTasksByAccount, ""),
	indexed(store.CommitmentsByAccount, "Reserved Instances and Savings Plans").resetKeeps(commitmentEnded).removedBy(endCommitment),
}

// onHosts removes the resources that are on hosts. Their rows stay until the hosts confirm the removal.
var onHosts = []step{
	indexed(store.PeeringsByAccount, "VPC peering connections"),
	indexed(store.InstancesByAccount, "Instances").removedBy(endInstance).
		unlistedIf(func(i *model.Instance) bool { return !i.Terminated.IsZero() }),
	indexed(store.VolumesByAccount, "Volumes").removedBy(endVolume),
	scanned(store.MountTargets, nodeOwner).removedBy(endNode),
	indexed(store.FileSystemsByAccount, "EFS file systems").removedBy(endFileSystem),
	indexed(store.VPCEndpointsByAccount, "VPC endpoints").removedBy(endEndpoint),
	indexed(store.VPCEndpointServicesByAccount, "VPC endpoint services").removedBy(endEndpointService),
	indexed(store.NATGatewaysByAccount, "NAT gateways").removedBy(endNode).unlistedIf(nodeEnded),
	indexed(store.ConnectEndpointsByAccount, "Instance Connect endpoints").removedBy(endNode).unlistedIf(nodeEnded),
	scanned(store.BalancerNodes, nodeOwner).removedBy(endNode),
	scanned(store.ClientVPNNodes, nodeOwner).removedBy(endNode),
	scanned(store.Strays, func(s *model.Stray) string { return s.Account }).removedBy(awaitStray),
	stepFunc(barrier),
	indexed(store.CapacityReservationsByAccount, "Capacity reservations").removedBy(endReservation).
		unlistedIf(func(r *model.CapacityReservation) bool { return !r.Ended.IsZero() }),
	indexed(store.DedicatedHostsByAccount, "Dedicated Hosts").removedBy(releaseHost).
		unlistedIf(func(d *model.DedicatedHost) bool { return !d.Released.IsZero() }),
	indexed(store.PlacementGroupsByAccount, "Placement groups"),
}

// storage is removed before the KMS keys, which hosts need to remove encrypted snapshots.
var storage = []step{
	indexed(store.ImagesByAccount, "Images").removedBy(endImage).
		unlistedIf(func(i *model.Image) bool { return i.State == lifecycle.ImageDeregistered && !i.Bin.Holds() }),
	indexed(store.SnapshotsByAccount, "Snapshots").removedBy(endSnapshot).unlistedIf(inBackup),
	stepFunc(awaitSnapshots),
	indexed(store.BucketsByAccount, "S3 buckets, with all objects").removedBy(awaitBucket),
	stepFunc(barrier),
	indexed(store.BucketSizesByAccount, ""),
}

// services exist only as rows, or lose their data when the rows are gone.
var services = []step{
	scanned(store.ConnectKeys, func(k *model.ConnectKey) string { return accountInARN(k.By) }),
	indexed(store.KeyPairsByAccount, "Key pairs"),
	indexed(store.LaunchTemplatesByAccount, "Launch templates").after(childrenIn(store.LaunchTemplateVersionsByTemplate)),
	prefixed(store.LaunchConfigurationsByName, "Launch configurations"),
	prefixed(store.ScalingActivitiesByOwner, ""),

	prefixed(store.SSMSessionsByNewest, ""),
	prefixed(store.CommandsByNewest, "").after(childrenKeyed(store.StepOutputs), childrenIn(store.InvocationsByCommand)),
	prefixed(store.ManagedNodesByOwner, "").after(sameKeyIn(store.Inventories), sameKeyIn(store.PatchStates)),
	keyed(store.SSMDocuments, "SSM documents"),
	keyed(store.SSMDocumentVersions, ""),
	keyed(store.Parameters, "SSM parameters"),
	keyed(store.ParameterVersions, ""),
	prefixed(store.SecretsByName, "Secrets").removedBy(endSecret),

	prefixed(store.LogGroupsByName, "Log groups, with all events").after(childrenUnder(store.LogStreamsByName)),
	indexed(store.BudgetsByAccount, "Budgets").resetKeeps(func(_ store.Reader, _ *model.Account, b *model.Budget) bool { return b.Operator }),
	declared(store.Data),

	indexed(store.HostedZonesByAccount, "Hosted zones").removedBy(endZone),
	prefixed(store.ZoneChangesByAge, ""),
	indexed(store.DelegationSetsByAccount, "Delegation sets"),
	indexed(store.DNSHealthChecksByAccount, "Route 53 health checks").after(childrenIn(store.DNSHealthChecksByChild, sameKeyIn(store.DNSHealth)),
		sameKeyIn(store.DNSHealth)),

	indexed(store.MirrorTargetsByAccount, "Traffic mirror targets"),
	indexed(store.MirrorFiltersByAccount, "Traffic mirror filters").after(childrenIn(store.MirrorRulesByFilter)),
	indexed(store.LoadBalancersByAccount, "Load balancers").
		after(childrenIn(store.ListenersByBalancer, childrenIn(store.ListenerRulesByListener))),
	indexed(store.TargetGroupsByAccount, "Target groups").after(childrenIn(store.TargetsByGroup)),
	prefixed(store.TrustStoresByName, "Trust stores"),
	indexed(store.ClientVPNEndpointsByAccount, "Client VPN endpoints"),
	prefixed(store.CertificateRequestsByToken, "").after(childrenIn(store.DNSChallengesByCertificate)),
	prefixed(store.CertificatesByOwner, "Certificates"),
	keyed(store.ACMEAccounts, ""),
}

// network removes the network resources. By then, no host uses them.
var network = []step{
	indexed(store.InsightsAnalysesByAccount, ""),
	indexed(store.InsightsPathsByAccount, "Reachability Analyzer paths"),
	indexed(store.ElasticIPsByAccount, "Elastic IP addresses").removedBy(releaseAddress),
	indexed(store.InterfacesByAccount, "Network interfaces"),
	indexed(store.SecurityRulesByAccount, ""),
	indexed(store.SecurityGroupsByAccount, "Security groups").after(childrenIn(store.SecurityRulesBySource)),
	indexed(store.PublicAccessExclusionsByAccount, ""),
	keyed(store.PublicAccessOptions, ""),
	indexed(store.CIDRReservationsByAccount, ""),
	indexed(store.SubnetsByAccount, "Subnets"),
	indexed(store.RouteTablesByAccount, "Route tables"),
	indexed(store.NetworkACLsByAccount, "Network ACLs"),
	indexed(store.InternetGatewaysByAccount, "Internet gateways"),
	indexed(store.EgressOnlyGatewaysByAccount, "Egress-only internet gateways"),
	indexed(store.VPNGatewaysByAccount, "Virtual private gateways"),
	indexed(store.PrefixListsByAccount, "Prefix lists"),
	indexed(store.VPCsByAccount, "VPCs").after(leaveZones),
	indexed(store.DHCPOptionsByAccount, ""),
	indexed(store.DeletedResourcesByAccount, ""),
	declared(store.Unreferenced),
}

// access has the account's keys and identities, and what others have granted to it.
var access = []step{
	keyed(store.KMSAliases, ""),
	prefixed(store.KMSKeysByOwner, "KMS keys").after(childrenIn(store.KMSGrantsByKey)),
	unlessReset(revokeShares),
	unlessReset(revokeGrants),
	unlessReset(revokeHardware),
	indexed(store.AccessKeysByAccount, "Access keys").resetKeeps(keptKey).unlistedIf(func(k *model.AccessKey) bool { return k.Ended }),
	keyed(store.AccountLinks, ""),
	keyed(store.Logins, "").resetKeeps(keptLogin),
	inIAM(store.MFADevices, "MFA devices").resetKeeps(keptDevice),
	inIAM(store.OIDCProviders, "OpenID Connect providers"),
	prefixed(store.InstanceProfilesByName, "Instance profiles"),
	identities(model.IAMUser, "IAM users").resetKeeps(keptUser),
	stepFunc(restoreAdministrator),
	identities(model.IAMRole, "IAM roles"),
	identities(model.IAMGroup, "IAM groups"),
	prefixed(store.ManagedPoliciesByName, "IAM policies"),
	prefixed(store.ConsoleSessionsByUser, "").resetKeepsAll(), // without its row, a signed-out session would work again
	keyed(store.ClientTokens, ""),
}

// records removes the operator's records of the account. The ledger comes last, because it records the end of each
// resource.
var records = []step{
	prefixed(store.QuotaRequestsByQuota, ""),
	keyed(store.Quotas, "").resetKeepsAll(),
	keyed(store.RunLimits, "").resetKeepsAll(),
	indexed(store.CourseStepsByAccount, "Completed course steps").resetKeepsAll(),
	keyed(store.UsageDays, "").resetKeepsAll(),
	keyed(store.OpenUsage, "").resetKeepsAll(),
	keyed(store.UsageMarks, "").resetKeepsAll(),
}

// unlessReset returns a step that runs in a deletion but not in a reset.
func unlessReset(run stepFunc) step {
	return stepFunc(func(p *pass) error {
		if p.account.Removal.Reset {
			return nil
		}
		return run(p)
	})
}
