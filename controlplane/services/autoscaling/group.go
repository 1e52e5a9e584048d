package autoscaling

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The quotas of an account in a region.
const (
	maxGroups         = 500
	maxConfigurations = 200
)

func (a *API) registerGroups(r *registry) {
	wire.Handle(r, writes("CreateAutoScalingGroup", groupResource), a.createGroup)
	wire.Handle(r, reads("DescribeAutoScalingGroups", groupResource), describeGroups)
	wire.Handle(r, writes("UpdateAutoScalingGroup", groupResource), a.updateGroup)
	wire.Handle(r, writes("SetDesiredCapacity", groupResource), setDesired)
	wire.Handle(r, writes("DeleteAutoScalingGroup", groupResource), deleteGroup)
}

// groupNamed returns the caller's group with the given name.
func groupNamed(c *action.Call, name string) (*model.ScalingGroup, error) {
	if g := store.ScalingGroupsByName.First(c, store.Key(c.Account, c.Region, name)); g != nil {
		return g, nil
	}
	return nil, invalid("AutoScalingGroup name not found - AutoScalingGroup %s not found", apierr.Clip(name))
}

// changing returns a copy of the caller's named group, for the caller to modify and store.
func changing(c *action.Call, name string) (*model.ScalingGroup, error) {
	g, err := groupNamed(c, name)
	if err != nil {
		return nil, err
	}
	if g.Deleting {
		return nil, apierr.New("ScalingActivityInProgress", "The AutoScalingGroup %s is pending delete.", g.Name)
	}
	next := *g
	return &next, nil
}

// userAsked returns the start of the cause for an activity that an API request triggered.
func userAsked(at time.Time, what string, from, to int64) string {
	return fmt.Sprintf("At %s a user request %s changing the desired capacity from %d to %d.", stamp(at), what, from, to)
}

// settings are what CreateAutoScalingGroup and UpdateAutoScalingGroup have in common.
type settings = autoscaling.UpdateAutoScalingGroupType

func (a *API) createGroup(c *action.Call, in *autoscaling.CreateAutoScalingGroupType) (*autoscaling.CreateAutoScalingGroupResult, error) {
	switch {
	case strings.ContainsAny(*in.AutoScalingGroupName, "/:\x1f"):
		return nil, invalid("Group name must not contain '/' or ':'.")
	case store.ScalingGroupsByName.First(c, store.Key(c.Account, c.Region, *in.AutoScalingGroupName)) != nil:
		return nil, apierr.New("AlreadyExists", "AutoScalingGroup by this name already exists - A group with the name %s already exists", apierr.Clip(*in.AutoScalingGroupName))
	case store.ScalingGroupsByName.Count(c, store.Key(c.Account, c.Region, "")) >= maxGroups:
		return nil, apierr.New("LimitExceeded", "The account already has %d Auto Scaling groups, the maximum allowed.", maxGroups)
	case in.InstanceId != nil:
		return nil, invalid("Creating a group from an instance is not supported. Use GetLaunchTemplateData to create a launch template instead.")
	case len(in.LoadBalancerNames) > 0:
		return nil, invalid("Classic Load Balancers are not supported. Specify target groups of an Application or Network Load Balancer.")
	case len(in.TargetGroupARNs)+len(in.TrafficSources)+len(in.LifecycleHookSpecificationList) > 0 && !c.Knows(schema.ScalingPolicies):
		return nil, store.ErrUpgrading
	}
	g := &model.ScalingGroup{
		ID: ids.UUID(), Owned: c.Owner(), Name: *in.AutoScalingGroupName, Created: c.Now(), HealthCheck: "EC2", Cooldown: 300, Warmup: -1, TerminationPolicy: []string{"Default"},
	}
	said := settingsOf(in)
	said.DesiredCapacity = cmp.Or(in.DesiredCapacity, in.MinSize)
	if !namesSource(said) {
		return nil, invalid("Valid requests must contain either LaunchTemplate, LaunchConfigurationName, InstanceId or MixedInstancesPolicy parameter.")
	}
	if !namesLocation(said) {
		return nil, invalid("At least one Availability Zone or VPC Subnet is required.")
	}
	var err error
	if g.Tags, err = tagged(nil, in.Tags, g.Name); err != nil {
		return nil, err
	}
	if err := a.change(c, g, said); err != nil {
		return nil, err
	}
	if err := a.attachTargets(c, g, append(identifiers(in.TrafficSources), in.TargetGroupARNs...)); err != nil {
		return nil, err
	}
	for _, h := range in.LifecycleHookSpecificationList {
		if err := a.setHook(c, g, h); err != nil {
			return nil, err
		}
	}
	g.Cause = userAsked(c.Now(), "created an AutoScalingGroup", 0, g.Desired)
	return &autoscaling.CreateAutoScalingGroupResult{}, store.ScalingGroups.Put(c.Tx, g)
}

func settingsOf(in *autoscaling.CreateAutoScalingGroupType) *settings {
	return &settings{
		AutoScalingGroupName: in.AutoScalingGroupName, LaunchConfigurationName: in.LaunchConfigurationName, LaunchTemplate: in.LaunchTemplate, MixedInstancesPolicy: in.MixedInstancesPolicy,
		MinSize: in.MinSize, MaxSize: in.MaxSize, DesiredCapacity: in.DesiredCapacity, DefaultCooldown: in.DefaultCooldown, AvailabilityZones: in.AvailabilityZones,
		HealthCheckType: in.HealthCheckType, HealthCheckGracePeriod: in.HealthCheckGracePeriod, PlacementGroup: in.PlacementGroup, VPCZoneIdentifier: in.VPCZoneIdentifier,
		TerminationPolicies: in.TerminationPolicies, NewInstancesProtectedFromScaleIn: in.NewInstancesProtectedFromScaleIn, ServiceLinkedRoleARN: in.ServiceLinkedRoleARN,
		MaxInstanceLifetime: in.MaxInstanceLifetime, CapacityRebalance: in.CapacityRebalance, Context: in.Context,
		DefaultInstanceWarmup: in.DefaultInstanceWarmup, InstanceMaintenancePolicy: in.InstanceMaintenancePolicy,
		AvailabilityZoneIds: in.AvailabilityZoneIds, DesiredCapacityType: in.DesiredCapacityType, DeletionProtection: in.DeletionProtection,
		AvailabilityZoneDistribution: in.AvailabilityZoneDistribution, CapacityReservationSpecification: in.CapacityReservationSpecification,
	}
}

func (a *API) updateGroup(c *action.Call, in *settings) (*autoscaling.UpdateAutoScalingGroupResult, error) {
	g, err := changing(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	was, unit := g.Desired, cmp.Or(g.CapacityType, "units")
	if err := a.change(c, g, in); err != nil {
		return nil, err
	}
	if cmp.Or(g.CapacityType, "units") != unit {
		if err := reweigh(a.Env, c.Tx, g); err != nil {
			return nil, err
		}
	}
	if g.Desired != was {
		g.Cause = userAsked(c.Now(), fmt.Sprintf("update of AutoScalingGroup constraints to min: %d, max: %d, desired: %d", g.Min, g.Max, g.Desired), was, g.Desired)
	}
	return &autoscaling.UpdateAutoScalingGroupResult{}, store.ScalingGroups.Put(c.Tx, g)
}

// change applies and checks the settings of a request. If they change what the group launches, or where, the group
// acts for the caller from now on.
func (a *API) change(c *action.Call, g *model.ScalingGroup, in *settings) (err error) {
	if (in.LaunchConfigurationName != nil && in.LaunchTemplate != nil) || (in.MixedInstancesPolicy != nil && (in.LaunchTemplate != nil || in.LaunchConfigurationName != nil)) {
		return invalid("Valid requests must contain only one of LaunchTemplate, LaunchConfigurationName and MixedInstancesPolicy.")
	}
	if (in.MixedInstancesPolicy != nil || in.InstanceMaintenancePolicy != nil) && !c.Knows(schema.ScalingPolicies) {
		return store.ErrUpgrading
	}
	before := *g
	if namesSource(in) {
		if err := setSource(c, g, in); err != nil {
			return err
		}
		newer := func(o model.LaunchOption) bool { return o.Requirements != "" || o.Image != "" }
		if slices.ContainsFunc(g.Mixed.Options, newer) && !c.Knows(schema.ScalingOptions) {
			return store.ErrUpgrading
		}
	}
	if err := setOptions(c, g, in); err != nil {
		return err
	}
	if namesSource(in) || in.DesiredCapacityType != nil {
		if err := checkCapacityType(c, g); err != nil {
			return err
		}
	}
	ptr.Assign(&g.Min, in.MinSize)
	ptr.Assign(&g.Max, in.MaxSize)
	if err := resized(g, in.DesiredCapacity); err != nil {
		return err
	}
	ptr.Assign(&g.Cooldown, in.DefaultCooldown)
	ptr.Assign(&g.Grace, in.HealthCheckGracePeriod)
	ptr.Assign(&g.Protect, in.NewInstancesProtectedFromScaleIn)
	ptr.Assign(&g.CapacityRebalance, in.CapacityRebalance)
	ptr.Assign(&g.Context, in.Context)
	ptr.Assign(&g.Warmup, in.DefaultInstanceWarmup)
	ptr.Assign(&g.MaxLifetime, in.MaxInstanceLifetime)
	ptr.Assign(&g.PlacementGroup, in.PlacementGroup)
	ptr.Assign(&g.HealthCheck, in.HealthCheckType)
	if in.TerminationPolicies != nil {
		g.TerminationPolicy = in.TerminationPolicies
	}
	if err := checkSettings(g, in); err != nil {
		return err
	}
	if namesLocation(in) {
		if g.Subnets, g.Zones, err = locationOf(c, in); err != nil {
			return err
		}
	}
	sameSubnets := slices.Equal(sortedSet(g.Subnets), sortedSet(before.Subnets))
	if namesSource(in) || !sameSubnets || !slices.Equal(g.Zones, before.Zones) || g.PlacementGroup != before.PlacementGroup {
		return a.delegate(c, g)
	}
	return nil
}

// resized sets a group's desired capacity to the requested value, or else clamps it to the group's bounds.
func resized(g *model.ScalingGroup, desired *int64) error {
	switch {
	case g.Min < 0 || g.Max < 0 || (desired != nil && *desired < 0):
		return invalid("Min, max and desired capacity must not be negative.")
	case g.Min > g.Max:
		return invalid("Max bound, %d, must be greater than or equal to min bound, %d", g.Max, g.Min)
	case g.Max > maxCapacity(g):
		return invalid("Max bound, %d, must be at most %d.", g.Max, maxCapacity(g))
	case desired != nil && (*desired < g.Min || *desired > g.Max):
		return invalid("Desired capacity:%d must be between the specified min size:%d and max size:%d", *desired, g.Min, g.Max)
	}
	ptr.Assign(&g.Desired, desired)
	g.Desired = max(g.Min, min(g.Desired, g.Max))
	return nil
}

// maxInstances is the maximum size of a group.
const maxInstances = 10_000

// bestEffort is the distribution strategy that launches in other zones when a zone fails.
const bestEffort = "balanced-best-effort"

func defaultRole(g *model.ScalingGroup) string {
	return arn.IAM(g.Account, "role/aws-service-role/"+principal+"/AWSServiceRoleForAutoScaling")
}

// checkSettings refuses values that a group can't have.
func checkSettings(g *model.ScalingGroup, in *settings) error {
	for n, name := range g.TerminationPolicy {
		if !slices.Contains(rules.TerminationPolicies(), name) {
			return invalid("Invalid termination policy: %s. Custom (Lambda) termination policies are not supported.", apierr.Clip(name))
		}
		if name == "Default" && n < len(g.TerminationPolicy)-1 {
			return invalid("The Default termination policy must be last in the list.")
		}
	}
	if len(g.TerminationPolicy) == 0 {
		g.TerminationPolicy = []string{"Default"}
	}
	for kind := range strings.SplitSeq(g.HealthCheck, ",") {
		if !slices.Contains([]string{"EC2", "ELB"}, strings.TrimSpace(kind)) {
			return invalid("Invalid HealthCheckType: %s. Valid values are EC2 and ELB.", apierr.Clip(kind))
		}
	}
	if role := ptr.Val(in.ServiceLinkedRoleARN); role == defaultRole(g) {
		g.Role = ""
	} else if role != "" {
		if !strings.HasPrefix(role, defaultRole(g)+"_") {
			return invalid("The service-linked role must be %s, with or without a suffix.", defaultRole(g))
		}
		g.Role = role
	}
	switch {
	case g.MaxLifetime != 0 && (g.MaxLifetime < 86400 || g.MaxLifetime > 31536000):
		return invalid("Maximum instance lifetime must be 0 (no limit) or between 86400 and 31536000 seconds.")
	case g.Warmup < -1 || g.Grace < 0 || g.Cooldown < 0:
		return invalid("Cooldown, grace period and warm-up must not be negative.")
	case in.InstanceMaintenancePolicy != nil:
		g.Maintenance = model.HealthyRange{Min: ptr.Or(in.InstanceMaintenancePolicy.MinHealthyPercentage, -1), Max: ptr.Or(in.InstanceMaintenancePolicy.MaxHealthyPercentage, -1)}
		if g.Maintenance != (model.HealthyRange{Min: -1, Max: -1}) {
			return checkRange(g.Maintenance)
		}
		g.Maintenance = model.HealthyRange{}
	}
	return nil
}

func setDesired(c *action.Call, in *autoscaling.SetDesiredCapacityType) (*autoscaling.SetDesiredCapacityResult, error) {
	g, err := changing(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	switch n := *in.DesiredCapacity; {
	case n > g.Max:
		return nil, invalid("New SetDesiredCapacity value %d is above max value %d for the AutoScalingGroup.", n, g.Max)
	case n < g.Min:
		return nil, invalid("New SetDesiredCapacity value %d is below min value %d for the AutoScalingGroup.", n, g.Min)
	case ptr.Val(in.HonorCooldown) && rules.Cooling(g, c.Now()):
		return nil, inCooldown(g)
	case n != g.Desired:
		g.Cause = userAsked(c.Now(), "explicitly set group desired capacity", g.Desired, n)
		g.Desired = n
	}
	return &autoscaling.SetDesiredCapacityResult{}, store.ScalingGroups.Put(c.Tx, g)
}

func deleteGroup(c *action.Call, in *autoscaling.DeleteAutoScalingGroupType) (*autoscaling.DeleteAutoScalingGroupResult, error) {
	out := &autoscaling.DeleteAutoScalingGroupResult{}
	g, err := groupNamed(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	if err := checkDeletion(g, ptr.Val(in.ForceDelete)); err != nil {
		return nil, err
	}
	ending := false
	for m := range store.ScalingInstancesByGroup.All(c, g.ID) {
		ending = true
		if !m.State.Ending() && !ptr.Val(in.ForceDelete) {
			return nil, apierr.New("ResourceInUse", "You cannot delete an AutoScalingGroup while there are instances or pending Spot instance request(s) still in the group.")
		}
	}
	if !ending {
		return out, removeGroup(c.Tx, g)
	}
	if !ptr.Val(in.ForceDelete) {
		return nil, apierr.New("ScalingActivityInProgress", "You cannot delete an AutoScalingGroup while there are scaling activities in progress for that group.")
	}
	next := *g
	next.Deleting, next.Min, next.Max, next.Desired = true, 0, 0, 0
	return out, store.ScalingGroups.Put(c.Tx, &next)
}

// removeGroup deletes a group that has no instances, with the alarms of its policies.
func removeGroup(tx *store.Tx, g *model.ScalingGroup) error {
	for _, p := range g.Policies {
		if err := removeAlarms(tx, g, p); err != nil {
			return err
		}
	}
	return store.ScalingGroups.Delete(tx, g.ID)
}

// ownGroups yields the caller's groups in the order of their names.
func ownGroups(c *action.Call) iter.Seq[*model.ScalingGroup] {
	return store.ScalingGroupsByName.Prefix(c, store.Key(c.Account, c.Region, ""))
}

// groupsNamed returns the caller's group with the given name, or all of the caller's groups if no name is given.
func groupsNamed(c *action.Call, name *string) ([]*model.ScalingGroup, error) {
	if name == nil {
		return slices.Collect(ownGroups(c)), nil
	}
	g, err := groupNamed(c, *name)
	return []*model.ScalingGroup{g}, err
}

func describeGroups(c *action.Call, in *autoscaling.AutoScalingGroupNamesType) (*autoscaling.AutoScalingGroupsType, error) {
	match, err := tagFilter(in.Filters)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.MaxRecords, in.NextToken, kit.Listing[*model.ScalingGroup]{
		Name: "DescribeAutoScalingGroups", Rows: ownGroups(c), Key: func(g *model.ScalingGroup) string { return g.Name },
		Match: func(g *model.ScalingGroup) bool { return wanted(in.AutoScalingGroupNames, g.Name) && match(g) },
	})
	groups := kit.Map(rows, func(g *model.ScalingGroup) *autoscaling.AutoScalingGroup {
		return toGroup(c, g, ptr.Or(in.IncludeInstances, true))
	})
	return &autoscaling.AutoScalingGroupsType{AutoScalingGroups: groups, NextToken: next}, err
}

func toGroup(r store.Reader, g *model.ScalingGroup, withInstances bool) *autoscaling.AutoScalingGroup {
	out := &autoscaling.AutoScalingGroup{
		AutoScalingGroupName: &g.Name, AutoScalingGroupARN: new(groupARN(g)), CreatedTime: &g.Created,
		MinSize: &g.Min, MaxSize: &g.Max, DesiredCapacity: &g.Desired, DefaultCooldown: &g.Cooldown,
		AvailabilityZones: g.Zones, VPCZoneIdentifier: new(strings.Join(g.Subnets, ",")), LoadBalancerNames: []string{}, TargetGroupARNs: []string{},
		HealthCheckType: &g.HealthCheck, HealthCheckGracePeriod: &g.Grace, PlacementGroup: ptr.NonZero(g.PlacementGroup), TerminationPolicies: g.TerminationPolicy,
		NewInstancesProtectedFromScaleIn: &g.Protect, CapacityRebalance: &g.CapacityRebalance, Context: ptr.NonZero(g.Context),
		Instances:            []*autoscaling.Instance{},
		TrafficSources:       []*autoscaling.TrafficSourceIdentifier{},
		AvailabilityZoneIds:  kit.Map(g.Zones, model.ZoneID),
		ServiceLinkedRoleARN: new(cmp.Or(g.Role, defaultRole(g))),
	}
	showOptions(g, out)
	out.LaunchTemplate, out.LaunchConfigurationName = toSource(g.Launch)
	out.DefaultInstanceWarmup, out.MaxInstanceLifetime = ifSet(g.Warmup), ptr.NonZero(g.MaxLifetime)
	if g.Deleting {
		out.Status = new("Delete in progress")
	}
	out.Tags = kit.Map(g.Tags, func(t model.ScalingTag) *autoscaling.TagDescription { return toTag(g, t) })
	for m := range store.ScalingInstancesByGroup.All(r, g.ID) {
		if !m.State.Warmed() {
			out.Instances = append(out.Instances, toInstance(m))
		}
	}
	if out.MixedInstancesPolicy = kept[autoscaling.MixedInstancesPolicy](g.Mixed.Request); out.MixedInstancesPolicy != nil {
		out.LaunchTemplate = nil
	}
	if out.WarmPoolConfiguration = toPool(g.Pool); out.WarmPoolConfiguration != nil {
		out.WarmPoolSize = new(int64(store.ScalingInstancesByGroup.Count(r, g.ID) - len(out.Instances)))
	}
	if !withInstances {
		out.Instances = nil
	}
	if g.Maintenance.Max > 0 {
		out.InstanceMaintenancePolicy = &autoscaling.InstanceMaintenancePolicy{MinHealthyPercentage: &g.Maintenance.Min, MaxHealthyPercentage: &g.Maintenance.Max}
	}
	for _, id := range g.TargetGroups {
		out.TargetGroupARNs = append(out.TargetGroupARNs, id)
		out.TrafficSources = append(out.TrafficSources, &autoscaling.TrafficSourceIdentifier{Identifier: &id, Type: new(sourceType)})
	}
	out.SuspendedProcesses = kit.Map(slices.Sorted(maps.Keys(g.Suspended)), func(name string) *autoscaling.SuspendedProcess {
		return &autoscaling.SuspendedProcess{ProcessName: &name, SuspensionReason: new(g.Suspended[name])}
	})
	out.EnabledMetrics = kit.Map(g.Metrics, func(name string) *autoscaling.EnabledMetric {
		return &autoscaling.EnabledMetric{Metric: &name, Granularity: new(granularity)}
	})
	return out
}

func toInstance(m *model.ScalingInstance) *autoscaling.Instance {
	i := &autoscaling.Instance{
		InstanceId: &m.ID, InstanceType: &m.Type, AvailabilityZone: &m.Zone, LifecycleState: new(string(m.State)), HealthStatus: new(health(m)), ProtectedFromScaleIn: &m.Protected,
		AvailabilityZoneId: new(model.ZoneID(m.Zone)),
	}
	i.LaunchTemplate, i.LaunchConfigurationName = toSource(m.Launch)
	if m.Weight > 0 {
		i.WeightedCapacity = new(strconv.Itoa(m.Weight))
	}
	return i
}

func toSource(s model.LaunchSource) (*autoscaling.LaunchTemplateSpecification, *string) {
	if s.Template == "" {
		return nil, ptr.NonZero(s.Configuration)
	}
	return &autoscaling.LaunchTemplateSpecification{LaunchTemplateId: &s.Template, LaunchTemplateName: &s.TemplateName, Version: ptr.NonZero(s.Version)}, nil
}

func health(m *model.ScalingInstance) string {
	if m.Unhealthy != "" {
		return "Unhealthy"
	}
	return "Healthy"
}
