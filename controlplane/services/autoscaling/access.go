package autoscaling

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	"autoscaling:OperatorPrincipal":   "managed instances are not supported",
	"autoscaling:TargetCapacityTypes": "distribution segments are not supported in mixed instances policies",
}

// resources returns the resources that policies evaluate for a request. delegate checks the launch permissions.
func (a *API) resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if strings.HasPrefix(name, "Describe") {
		return nil
	}
	g := groupOfRequest(c, in)
	group := wire.Resource{ARN: groupARN(g)}
	switch in := in.(type) {
	case *autoscaling.CreateLaunchConfigurationType:
		return a.configurationAccess(c, in)
	case *autoscaling.LaunchConfigurationNameType:
		return []wire.Resource{configurationResourceOf(c, in.LaunchConfigurationName)}
	case *autoscaling.CreateAutoScalingGroupType:
		group = withTargets(group, append(identifiers(in.TrafficSources), in.TargetGroupARNs...))
		out := a.settingsAccess(c, g, group.With("autoscaling:LoadBalancerNames", in.LoadBalancerNames...), settingsOf(in))
		for _, h := range in.LifecycleHookSpecificationList {
			out = append(out, passRole(g, h.RoleARN)...)
		}
		return out
	case *settings:
		return a.settingsAccess(c, g, group, in)
	case *autoscaling.StartInstanceRefreshType:
		return a.settingsAccess(c, g, group, desiredOf(in))
	case *autoscaling.CreateOrUpdateTagsType:
		return tagAccess(c, in.Tags)
	case *autoscaling.DeleteTagsType:
		return tagAccess(c, in.Tags)
	case *autoscaling.PutLifecycleHookType:
		return append(passRole(g, in.RoleARN), group)
	case *autoscaling.BatchPutScheduledUpdateGroupActionType:
		var out []wire.Resource
		for _, s := range in.ScheduledUpdateGroupActions[:min(len(in.ScheduledUpdateGroupActions), maxBatch)] {
			out = append(out, withScheduledSizes(group, g, s.MinSize, s.MaxSize))
		}
		if len(out) > 0 {
			return out
		}
	}
	return []wire.Resource{withRequestKeys(group, g, in)}
}

// withRequestKeys adds the condition keys of the requests that are about only one group.
func withRequestKeys(group wire.Resource, g *model.ScalingGroup, in wire.Input) wire.Resource {
	switch in := in.(type) {
	case *autoscaling.DeleteAutoScalingGroupType:
		return group.With("autoscaling:ForceDelete", strconv.FormatBool(ptr.Val(in.ForceDelete)))
	case *autoscaling.AttachLoadBalancerTargetGroupsType, *autoscaling.DetachLoadBalancerTargetGroupsType:
		return withTargets(group, kit.Members(in, "TargetGroupARNs"))
	case *autoscaling.AttachTrafficSourcesType:
		return withTargets(group, identifiers(in.TrafficSources))
	case *autoscaling.DetachTrafficSourcesType:
		return withTargets(group, identifiers(in.TrafficSources))
	case *autoscaling.PutScheduledUpdateGroupActionType:
		return withScheduledSizes(group, g, in.MinSize, in.MaxSize)
	case *autoscaling.PutScalingPolicyType: // a forecast may raise the maximum without a bound
		if ptr.Val(ptr.Val(in.PredictiveScalingConfiguration).MaxCapacityBreachBehavior) == "IncreaseMaxCapacity" {
			return withSizes(group, nil, new(maxCapacity(g)))
		}
	case *autoscaling.PutWarmPoolType: // the group's maximum does not limit its pool
		if size := max(ptr.Val(in.MinSize), ptr.Val(in.MaxGroupPreparedCapacity)); size > g.Max {
			return withSizes(group, nil, &size)
		}
	}
	return group
}

// groupOfRequest returns the group that a request's handler acts on.
func groupOfRequest(c *action.Call, in wire.Input) *model.ScalingGroup {
	name := kit.Member(in, "AutoScalingGroupName")
	switch in.(type) {
	case *autoscaling.DeletePolicyType, *autoscaling.ExecutePolicyType, *autoscaling.GetPredictiveScalingForecastType:
		name = groupOfPolicy(name, kit.Member(in, "PolicyName"))
	case *autoscaling.TerminateInstanceInAutoScalingGroupType, *autoscaling.SetInstanceHealthQuery:
		if _, g, err := memberOf(c, kit.Member(in, "InstanceId")); err == nil {
			return g
		}
	}
	return groupOrNew(c, name)
}

// groupOrNew returns the caller's group with a name, or a placeholder for a group that does not exist yet.
func groupOrNew(c *action.Call, name string) *model.ScalingGroup {
	if g, err := groupNamed(c, name); err == nil {
		return g
	}
	return &model.ScalingGroup{ID: "*", Owned: c.Owner(), Name: name}
}

// settingsAccess returns the resources of a request that changes a group's settings. The group is listed once for each
// launch option, so that a condition on one image or instance type is tested against all of them.
func (a *API) settingsAccess(c *action.Call, g *model.ScalingGroup, group wire.Resource, in *settings) (out []wire.Resource) {
	target := ptr.Val(ptr.Val(in.CapacityReservationSpecification).CapacityReservationTarget)
	group = withSizes(group, in.MinSize, in.MaxSize).
		With("autoscaling:CapacityReservationIds", target.CapacityReservationIds...).
		With("autoscaling:CapacityReservationResourceGroupArns", target.CapacityReservationResourceGroupArns...).
		With("autoscaling:LaunchConfigurationName", ptr.Val(in.LaunchConfigurationName)).
		With("autoscaling:VPCZoneIdentifiers", requestedSubnets(c, in)...)
	if next := *g; !namesSource(in) || setSource(c, &next, in) != nil { // the handler reports the error
		out = append(out, group)
	} else {
		options, err := launchOptions(a.Env, c, &next)
		if err != nil { // the handler reports it
			options = optionsOf(&next)
		}
		for _, option := range options {
			from := cmp.Or(option.Launch, next.Launch)
			r := group.With("autoscaling:InstanceTypes", option.Type)
			if data, _, err := launchData(c, g.Owned, from); err == nil {
				r = r.With("autoscaling:ImageId", a.imageID(c, cmp.Or(ptr.NonZero(option.Image), data.ImageId)))
			}
			if from.Template != "" {
				r = r.With("autoscaling:LaunchTemplateVersionSpecified", strconv.FormatBool(numbered(from) && numbered(next.Launch)))
			}
			out = append(out, r)
		}
	}
	if ptr.Val(in.ServiceLinkedRoleARN) != defaultRole(g) { // as at AWS, the default role needs no permission
		out = append(out, passRole(g, in.ServiceLinkedRoleARN)...)
	}
	return out
}

// requestedSubnets returns the subnets that a request names, or the default subnets of the zones that it names.
func requestedSubnets(c *action.Call, in *settings) []string {
	subnets := splitSubnets(ptr.Val(in.VPCZoneIdentifier))
	if len(subnets) > 0 || len(in.AvailabilityZones)+len(in.AvailabilityZoneIds) == 0 {
		return subnets
	}
	for s := range store.SubnetsByAccount.All(c, c.Account) {
		named := slices.Contains(in.AvailabilityZones, s.Zone) || slices.Contains(in.AvailabilityZoneIds, model.ZoneID(s.Zone))
		if named && s.Default && s.Region == c.Region {
			subnets = append(subnets, s.ID)
		}
	}
	return subnets
}

// imageID returns the id of an image that is named directly or by an SSM parameter.
func (a *API) imageID(c *action.Call, image *string) string {
	if name, ok := strings.CutPrefix(ptr.Val(image), "resolve:ssm:"); ok && a.Parameter != nil {
		if id, err := a.Parameter(c, name); err == nil {
			return id
		}
	}
	return ptr.Val(image)
}

func withSizes(r wire.Resource, minSize, maxSize *int64) wire.Resource {
	return r.With("autoscaling:MinSize", decimal(minSize)).With("autoscaling:MaxSize", decimal(maxSize))
}

// withScheduledSizes also sets the bound that a scheduled action moves without naming it. See runSchedule.
func withScheduledSizes(r wire.Resource, g *model.ScalingGroup, minSize, maxSize *int64) wire.Resource {
	switch {
	case maxSize == nil && ptr.Val(minSize) > g.Max:
		maxSize = minSize
	case minSize == nil && ptr.Or(maxSize, g.Min) < g.Min:
		minSize = maxSize
	}
	return withSizes(r, minSize, maxSize)
}

func decimal(n *int64) string {
	if n == nil {
		return ""
	}
	return strconv.FormatInt(*n, 10)
}

// withTargets sets both keys, because a target group can also be attached as a traffic source.
func withTargets(r wire.Resource, targetGroups []string) wire.Resource {
	return r.With("autoscaling:TargetGroupARNs", targetGroups...).With("autoscaling:TrafficSourceIdentifiers", targetGroups...)
}

// passRole returns the permission to give a group a role, if the request names a role.
func passRole(g *model.ScalingGroup, role *string) []wire.Resource {
	if ptr.Val(role) == "" {
		return nil
	}
	return []wire.Resource{kit.PassRole(*role, principal, groupARN(g))}
}

// tagAccess returns each group that a request tags, with the keys of that group's tags only. The front would give all
// groups the last value of a repeated key, which would hide the other values from policies.
func tagAccess(c *action.Call, tags []*autoscaling.Tag) (out []wire.Resource) {
	for _, t := range tags[:min(len(tags), kit.MaxTags)] {
		id := groupARN(groupOrNew(c, ptr.Val(t.ResourceId)))
		n := slices.IndexFunc(out, func(r wire.Resource) bool { return r.ARN == id })
		if n < 0 {
			n, out = len(out), append(out, wire.Resource{ARN: id, Keys: map[string][]string{}})
		}
		out[n].Keys["aws:TagKeys"] = append(out[n].Keys["aws:TagKeys"], ptr.Val(t.Key))
		out[n].Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
	}
	return out
}

func configurationResourceOf(c *action.Call, name *string) wire.Resource {
	placeholder := &model.LaunchConfiguration{ID: "*", Owned: c.Owner(), Name: ptr.Val(name)}
	return wire.Resource{ARN: configurationARN(cmp.Or(configurationNamed(c, c.Owner(), ptr.Val(name)), placeholder))}
}

func (a *API) configurationAccess(c *action.Call, in *autoscaling.CreateLaunchConfigurationType) []wire.Resource {
	metadata := ptr.Val(in.MetadataOptions)
	out := []wire.Resource{configurationResourceOf(c, in.LaunchConfigurationName).
		With("autoscaling:ImageId", a.imageID(c, in.ImageId)).
		With("autoscaling:InstanceType", ptr.Val(in.InstanceType)).
		With("autoscaling:SpotPrice", ptr.Val(in.SpotPrice)).
		With("autoscaling:MetadataHttpEndpoint", ptr.Val(metadata.HttpEndpoint)).
		With("autoscaling:MetadataHttpTokens", ptr.Val(metadata.HttpTokens)).
		With("autoscaling:MetadataHttpPutResponseHopLimit", decimal(metadata.HttpPutResponseHopLimit))}
	name := ptr.Val(in.IamInstanceProfile)
	if parsed, ok := arn.Parse(name); ok {
		name = parsed.Name()
	}
	profile := store.InstanceProfilesByName.First(c, store.IAMName(c.Account, "instance-profile", name))
	if role := store.Identities.Get(c, ptr.Val(profile).Role); role != nil {
		out = append(out, kit.PassRole(role.ARN(), "ec2.amazonaws.com", c.ARN("ec2", "instance/*")))
	}
	return out
}
