package cfn

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	sizes = []string{"MinSize", "MaxSize", "DesiredCapacity"}
	// launchSettings are the properties whose change makes a group's instances obsolete.
	launchSettings = []string{"LaunchTemplate", "LaunchConfigurationName", "MixedInstancesPolicy", "VPCZoneIdentifier", "PlacementGroup"}
	// options are the other properties of UpdateAutoScalingGroup, with the values that apply when they are removed.
	options = Map{
		"AvailabilityZones": nil, "CapacityRebalance": false, "Cooldown": 300, "DefaultInstanceWarmup": -1, "DeletionProtection": "none",
		"DesiredCapacityType": "units", "HealthCheckGracePeriod": 0, "HealthCheckType": "EC2", "MaxInstanceLifetime": 0,
		"NewInstancesProtectedFromScaleIn": false, "ServiceLinkedRoleARN": nil, "TerminationPolicies": "Default",

		"AvailabilityZoneDistribution":     Map{"CapacityDistributionStrategy": "balanced-best-effort"},
		"CapacityReservationSpecification": Map{"CapacityReservationPreference": "default"},
		"InstanceMaintenancePolicy":        Map{"MinHealthyPercentage": -1, "MaxHealthyPercentage": -1},
	}
	notifications = []string{"NotificationConfigurations", "NotificationConfiguration"}
)

var group = &provider.Provider{
	Type: "AWS::AutoScaling::AutoScalingGroup", Key: "AutoScalingGroupName", Tags: provider.Tags{Mark: mark}, Lingers: true,
	Name:   provider.Name{Property: "AutoScalingGroupName", Max: 255},
	Rename: map[string]string{"Cooldown": "DefaultCooldown"},
	Create: provider.Op{
		Action: "autoscaling:CreateAutoScalingGroup", Edit: joinSubnets, Skips: []string{"InstanceId", "LoadBalancerNames"},
		Uses: notifications, Func: func(r *provider.Resource, _ Map) { setNotifications(r) }, // before the first launch
	},
	Read: provider.Op{
		Action: "autoscaling:DescribeAutoScalingGroups", Key: "AutoScalingGroupNames", Result: "AutoScalingGroups.0", Func: readGroup,
	},
	Ready: func(r *provider.Resource, _ Map) {
		if r.Creating() {
			awaitCapacity(r, nil)
		}
	},
	Delete: provider.Op{Action: "autoscaling:DeleteAutoScalingGroup", Edit: func(r *provider.Resource, request Map) {
		found := r.Find()
		request["ForceDelete"] = found.Has("Instances.0") || found.Has("WarmPoolSize")
	}},
	Filled: map[string]string{
		"AvailabilityZoneDistribution.CapacityDistributionStrategy":                          "balanced-best-effort",
		"LaunchTemplate.LaunchTemplateId":                                                    provider.AnyValue,
		"LaunchTemplate.LaunchTemplateName":                                                  provider.AnyValue,
		"LifecycleHookSpecificationList.DefaultResult":                                       "ABANDON",
		"LifecycleHookSpecificationList.HeartbeatTimeout":                                    "3600",
		"MixedInstancesPolicy.InstancesDistribution.OnDemandAllocationStrategy":              "prioritized|lowest-price",
		"MixedInstancesPolicy.InstancesDistribution.OnDemandBaseCapacity":                    "0",
		"MixedInstancesPolicy.InstancesDistribution.OnDemandPercentageAboveBaseCapacity":     "100",
		"MixedInstancesPolicy.InstancesDistribution.SpotAllocationStrategy":                  "lowest-price",
		"MixedInstancesPolicy.InstancesDistribution.SpotInstancePools":                       "2",
		"MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification.LaunchTemplateId":   provider.AnyValue,
		"MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification.LaunchTemplateName": provider.AnyValue,
	},
	Ordered: []string{"TerminationPolicies", "MixedInstancesPolicy.LaunchTemplate.Overrides"},
	Ignored: []string{"Context", "SkipZonalShiftValidation"},
	Settings: []provider.Setting{
		provider.SetBy(setTags, "Tags"),
		provider.SetBy(setTargetGroups, "TargetGroupARNs", "TrafficSources"),
		provider.SetBy(setMetrics, "MetricsCollection"),
		provider.SetBy(setNotifications, notifications...).ReadBy(readNotifications),
		provider.SetBy(setHooks, "LifecycleHookSpecificationList").ReadBy(readHooks),
		// This comes last, so that new instances get all other changes.
		provider.SetBy(update, slices.Concat(sizes, launchSettings, options.Names())...),
	},
}

// call runs an action on the group.
func call(r *provider.Resource, action string, request Map) Map {
	return r.Call("autoscaling:"+action, request.With(Map{"AutoScalingGroupName": r.ID}))
}

func joinSubnets(_ *provider.Resource, request Map) {
	if request.Has("VPCZoneIdentifier") {
		request["VPCZoneIdentifier"] = strings.Join(request.Texts("VPCZoneIdentifier"), ",")
	}
}

func readGroup(r *provider.Resource, found Map) {
	found["VPCZoneIdentifier"] = strings.Split(found.Text("VPCZoneIdentifier"), ",")
	found["Tags"] = slices.DeleteFunc(found.Maps("Tags"), func(tag Map) bool { return strings.HasPrefix(tag.Text("Key"), "aws:") })

	found["MetricsCollection"] = metricsAsStated(r.Props.Maps("MetricsCollection"), found.List("EnabledMetrics.*.Metric"))
}

// metricsAsStated returns the template's collections if they enable the same metrics as the group has. A collection that names
// no metrics enables all.
func metricsAsStated(stated []Map, enabled []any) []Map {
	var wanted []any
	for _, collection := range stated {
		if len(collection.List("Metrics")) == 0 {
			wanted = append(wanted, value.Of(autoscaling.GroupMetrics()).([]any)...)
		}
		wanted = append(wanted, collection.List("Metrics")...)
	}

	switch {
	case len(value.Without(wanted, enabled))+len(value.Without(enabled, wanted)) == 0:
		return stated
	case len(enabled) == 0:
		return nil
	}
	return []Map{{"Granularity": "1Minute", "Metrics": enabled}}
}

// mark adds reserved tags, which the group passes on to its instances.
func mark(r *provider.Resource, marks model.Tags) error {
	g := *store.ScalingGroupsByName.First(r.As, store.Key(r.As.Account, r.As.Region, r.ID))
	g.Tags = slices.DeleteFunc(slices.Clone(g.Tags), func(t model.ScalingTag) bool { return marks[t.Key] != "" })
	for key, text := range marks {
		g.Tags = append(g.Tags, model.ScalingTag{Key: key, Value: text, Propagate: true})
	}
	slices.SortFunc(g.Tags, func(a, b model.ScalingTag) int { return strings.Compare(a.Key, b.Key) })
	return store.ScalingGroups.Put(r.As.Tx, &g)
}

func setTags(r *provider.Resource) {
	send := func(action string, tags []any) {
		owner := Map{"ResourceId": r.ID, "ResourceType": "auto-scaling-group"}
		if len(tags) > 0 {
			r.Call(action, Map{"Tags": value.Each(tags, func(tag any) any { return owner.With(tag.(Map)) })})
		}
	}
	added, removed := r.Diff("Tags")
	kept := r.Props.Texts("Tags.*.Key")
	send("autoscaling:DeleteTags", slices.DeleteFunc(removed, func(tag any) bool { return slices.Contains(kept, tag.(Map).Text("Key")) }))
	send("autoscaling:CreateOrUpdateTags", added)
}

func setTargetGroups(r *provider.Resource) {
	in := func(m Map) []any {
		return slices.Concat(m.List("TargetGroupARNs"), m.List("TrafficSources.*.Identifier"))
	}
	attached := r.Find().List("TargetGroupARNs")
	for _, arn := range value.Without(in(r.Old), in(r.Props)) {
		if slices.Contains(attached, arn) {
			call(r, "DetachLoadBalancerTargetGroups", Map{"TargetGroupARNs": arn})
		}
	}
	for _, arn := range value.Without(in(r.Props), attached) {
		call(r, "AttachLoadBalancerTargetGroups", Map{"TargetGroupARNs": arn})
	}
}

func setMetrics(r *provider.Resource) {
	for _, collection := range r.Old.Maps("MetricsCollection") {
		call(r, "DisableMetricsCollection", collection.Pick("Metrics"))
	}
	for _, collection := range r.Props.Maps("MetricsCollection") {
		call(r, "EnableMetricsCollection", collection)
	}
}

func setNotifications(r *provider.Resource) {
	in := func(m Map) []any {
		if m.Has("NotificationConfiguration") {
			return append([]any{m["NotificationConfiguration"]}, m.List("NotificationConfigurations")...)
		}
		return m.List("NotificationConfigurations")
	}
	for _, removed := range value.Without(in(r.Old), in(r.Props)) {
		call(r, "DeleteNotificationConfiguration", removed.(Map).Pick("TopicARN"))
	}
	for _, added := range value.Without(in(r.Props), in(r.Old)) {
		call(r, "PutNotificationConfiguration", added.(Map))
	}
}

func readNotifications(r *provider.Resource) Map {
	types := map[string][]any{}
	for _, n := range r.Call("autoscaling:DescribeNotificationConfigurations", Map{"AutoScalingGroupNames": r.ID}).Maps(notifications[0]) {
		types[n.Text("TopicARN")] = append(types[n.Text("TopicARN")], n["NotificationType"])
	}

	// The list gets all topics except the topic of the older property, which holds only one.
	found, single := Map{}, r.Props.Text("NotificationConfiguration.TopicARN")
	for _, topic := range slices.Sorted(maps.Keys(types)) {
		actual := Map{"TopicARN": topic, "NotificationTypes": types[topic]}
		if topic == single {
			found["NotificationConfiguration"] = actual
		} else {
			found["NotificationConfigurations"] = append(found.List("NotificationConfigurations"), actual)
		}
	}
	return found
}

const hookNames = "LifecycleHookSpecificationList.*.LifecycleHookName"

// hooksOf returns the existing hooks that some properties of the group name. Other hooks may be separate resources.
func hooksOf(r *provider.Resource, properties Map) []Map {
	return slices.DeleteFunc(call(r, "DescribeLifecycleHooks", nil).Maps("LifecycleHooks"), func(hook Map) bool {
		return !slices.Contains(properties.Texts(hookNames), hook.Text("LifecycleHookName"))
	})
}

// readHooks leaves out the hooks that an AWS::AutoScaling::LifecycleHook has added.
func readHooks(r *provider.Resource) Map {
	isSeparate := func(hook Map) bool {
		name := hook.Text("LifecycleHookName")
		return slices.ContainsFunc(r.Managed("AWS::AutoScaling::LifecycleHook"), func(other provider.Record) bool {
			return other.ID == name && other.Actual().Text("AutoScalingGroupName") == r.ID
		})
	}
	return Map{"LifecycleHookSpecificationList": slices.DeleteFunc(call(r, "DescribeLifecycleHooks", nil).Maps("LifecycleHooks"), isSeparate)}
}

func setHooks(r *provider.Resource) {
	old := map[string]Map{}
	for _, hook := range hooksOf(r, r.Old) {
		old[hook.Text("LifecycleHookName")] = hook
		if !slices.Contains(r.Props.Texts(hookNames), hook.Text("LifecycleHookName")) {
			call(r, "DeleteLifecycleHook", hook.Pick("LifecycleHookName"))
		}
	}

	added, _ := r.Diff("LifecycleHookSpecificationList")
	for _, hook := range added {
		next := hook.(Map).With(Map{"AutoScalingGroupName": r.ID})
		putHook(r, old[next.Text("LifecycleHookName")], next)
	}
}

// updateRequest returns the changed properties as a request of UpdateAutoScalingGroup.
func updateRequest(r *provider.Resource) Map {
	role := "arn:aws:iam::" + r.As.Account + ":role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling"
	request, wanted := Map{}, options.With(Map{"PlacementGroup": "", "ServiceLinkedRoleARN": role}).With(r.Props)
	for _, property := range slices.Concat(sizes, launchSettings, options.Names()) {
		if r.Changed(property) {
			request.Set(property, wanted[property])
		}
	}
	if r.Changed("AvailabilityZones", "VPCZoneIdentifier") {
		request = request.With(r.Props.Pick("AvailabilityZones", "VPCZoneIdentifier"))
	}

	// As on AWS, an update also resets the sizes that it does not change, unless they are left to scheduled actions.
	if !r.Definition.UpdatePolicy.Bool("AutoScalingScheduledAction.IgnoreUnmodifiedGroupSizeProperties") ||
		!call(r, "DescribeScheduledActions", nil).Has("ScheduledUpdateGroupActions.0") {
		request = request.With(r.Props.Pick(sizes...))
	}

	request.Move("Cooldown", "DefaultCooldown")
	joinSubnets(r, request)
	return request
}

func update(r *provider.Resource) {
	r.Step("update", func() {
		request := updateRequest(r)
		if r.Notes[noteCapacity] != "" && request.Has("DesiredCapacity") { // the rolling update chooses which instances go
			r.Notes[noteCapacity] = request.Text("DesiredCapacity")
			delete(request, "DesiredCapacity")
		}
		if request.Has("MixedInstancesPolicy") {
			completeMixedPolicy(request.Map("MixedInstancesPolicy"))
		}
		call(r, "UpdateAutoScalingGroup", request)

		if r.Changed(launchSettings...) && !r.Creating() {
			beginRolling(r)
		}
	})

	roll(r)
	if r.Changed(sizes...) && !r.RollingBack() {
		awaitCapacity(r, nil)
	}
}

// completeMixedPolicy spells out the defaults of a mixed instances policy, because the service keeps what a request leaves out.
func completeMixedPolicy(policy Map) {
	policy.Set("LaunchTemplate.Overrides", append([]any{}, policy.List("LaunchTemplate.Overrides")...))

	defaults := Map{
		"OnDemandAllocationStrategy": "prioritized", "OnDemandBaseCapacity": 0, "OnDemandPercentageAboveBaseCapacity": 100,
		"SpotAllocationStrategy": "lowest-price", "SpotMaxPrice": "",
	}
	if policy.Has("LaunchTemplate.Overrides.0.InstanceRequirements") {
		defaults["OnDemandAllocationStrategy"] = "lowest-price"
	}
	policy["InstancesDistribution"] = defaults.With(policy.Map("InstancesDistribution"))
}
