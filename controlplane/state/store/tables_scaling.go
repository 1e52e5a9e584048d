package store

import (
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of Auto Scaling and load balancers.
var (
	ScalingGroups       = Define("scaling_groups", byQuota, func(r *model.ScalingGroup) string { return r.ID }).Since(4).Shown()
	ScalingGroupsByName = unique(ScalingGroups, "name",
		func(r *model.ScalingGroup) string { return Key(r.Account, r.Region, r.Name) })

	ScalingInstances = Define("scaling_instances", perResource,
		func(r *model.ScalingInstance) string { return r.ID }).Since(4)
	ScalingInstancesByGroup = by(ScalingInstances, "group", func(r *model.ScalingInstance) string { return r.Group })
	ScalingInstancesByOwner = byOwner(ScalingInstances)

	ScalingActivities = Define("scaling_activities", byCountAndAge,
		func(r *model.ScalingActivity) string { return r.ID }).Since(4)
	ScalingActivitiesByGroup = by(ScalingActivities, "group", func(r *model.ScalingActivity) string { return r.Group })
	ScalingActivitiesByOwner = byOwner(ScalingActivities)

	LaunchConfigurations = Define("launch_configurations", byQuota,
		func(r *model.LaunchConfiguration) string { return r.ID }).Since(4)
	LaunchConfigurationsByName = unique(LaunchConfigurations, "name",
		func(r *model.LaunchConfiguration) string { return Key(r.Account, r.Region, r.Name) })

	LoadBalancers = Define("load_balancers", byQuota,
		func(r *model.LoadBalancer) string { return r.ID }).Since(4).Shown()
	LoadBalancersByAccount = byAccount(LoadBalancers)
	LoadBalancersByVPC     = by(LoadBalancers, "vpc", func(r *model.LoadBalancer) string { return r.VPC })
	LoadBalancersByDNS     = by(LoadBalancers, "dns",
		func(r *model.LoadBalancer) string { return strings.ToLower(r.DNSName()) })
	LoadBalancersByName = unique(LoadBalancers, "name",
		func(r *model.LoadBalancer) string { return Key(r.Account, r.Region, r.Name) })

	// BalancerNodes carry the traffic of load balancers, one in each of their subnets.
	BalancerNodes = Define("balancer_nodes", perResource,
		func(r *model.NetworkNode) string { return r.ID }).Since(5)
	BalancerNodesByBalancer  = by(BalancerNodes, "balancer", func(r *model.NetworkNode) string { return r.Balancer })
	BalancerNodesByInterface = by(BalancerNodes, "interface", func(r *model.NetworkNode) string { return r.Interface })
	BalancerNodesByHost      = by(BalancerNodes, "host", func(r *model.NetworkNode) string { return r.Host })

	TrustStores       = Define("trust_stores", byQuota, func(r *model.TrustStore) string { return r.ID }).Since(5)
	TrustStoresByName = unique(TrustStores, "name",
		func(r *model.TrustStore) string { return Key(r.Account, r.Region, r.Name) })

	// The groups of Listeners and ListenerRules are the target groups that they forward to.
	Listeners             = Define("listeners", byQuota, func(r *model.Listener) string { return r.ID }).Since(4)
	ListenersByTrustStore = by(Listeners, "trust_store", func(r *model.Listener) string { return r.Mutual.TrustStore })
	ListenersByBalancer   = by(Listeners, "balancer", func(r *model.Listener) string { return r.Balancer })
	ListenersByGroup      = byEach(Listeners, "group",
		func(r *model.Listener) []string { return model.GroupsOf(r.Actions) })
	ListenersByCertificate = byEach(Listeners, "certificate",
		func(r *model.Listener) []string { return r.Certificates })

	ListenerRules = Define("listener_rules", byQuota,
		func(r *model.ListenerRule) string { return r.ID }).Since(4)
	ListenerRulesByListener = by(ListenerRules, "listener", func(r *model.ListenerRule) string { return r.Listener })
	ListenerRulesByGroup    = byEach(ListenerRules, "group",
		func(r *model.ListenerRule) []string { return model.GroupsOf(r.Actions) })

	TargetGroups          = Define("target_groups", byQuota, func(r *model.TargetGroup) string { return r.ID }).Since(4)
	TargetGroupsByAccount = byAccount(TargetGroups)
	TargetGroupsByVPC     = by(TargetGroups, "vpc", func(r *model.TargetGroup) string { return r.VPC })
	TargetGroupsByName    = unique(TargetGroups, "name",
		func(r *model.TargetGroup) string { return Key(r.Account, r.Region, r.Name) })

	// A target is an instance or an address.
	Targets         = Define("targets", byQuota, func(r *model.Target) string { return r.ID }).Since(4)
	TargetsByGroup  = by(Targets, "group", func(r *model.Target) string { return r.Group })
	TargetsByTarget = by(Targets, "target", func(r *model.Target) string { return r.Target })
)
