package autoscaling

import (
	"reflect"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ptr"
)

// resources says which group or launch configuration a request is about. Who makes a group, or has it launch something else, needs
// to be allowed to launch that, too.
func (a *API) resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if len(name) > 8 && name[:8] == "Describe" {
		return nil
	}
	of := reflect.ValueOf(in).Elem()
	said := func(member string) string {
		if f := of.FieldByName(member); f.IsValid() {
			if s, ok := f.Interface().(*string); ok {
				return ptr.Val(s)
			}
		}
		return ""
	}
	if name := said("LaunchConfigurationName"); name != "" && said("AutoScalingGroupName") == "" {
		l := configurationNamed(c, c.Owner(), name)
		if l == nil {
			l = &model.LaunchConfiguration{ID: "*", Owned: c.Owner(), Name: name}
		}
		return []wire.Resource{{ARN: configurationARN(l), Keys: map[string][]string{}}}
	}
	g := orNew(c, groupOfPolicy(said("AutoScalingGroupName"), said("PolicyName")))
	if m := store.ScalingInstances.Get(c, said("InstanceId")); m != nil && g.Name == "" && m.OwnedBy(c.Account, c.Region) {
		g = store.ScalingGroups.Get(c, m.Group)
	}
	var tags []*autoscaling.Tag
	if f := of.FieldByName("Tags"); f.IsValid() {
		tags, _ = f.Interface().([]*autoscaling.Tag)
	}
	out := []wire.Resource{groupAccess(g, tags)}
	switch in := in.(type) {
	case *autoscaling.CreateAutoScalingGroupType:
		out = append(out, a.newSource(c, g, settingsOf(in))...)
	case *autoscaling.StartInstanceRefreshType:
		out = append(out, a.newSource(c, g, desiredOf(in))...)
	case *autoscaling.CreateOrUpdateTagsType, *autoscaling.DeleteTagsType: // each tag names its group
		for n, t := range tags[:min(len(tags), maxTags)] {
			out = append(out[:n], groupAccess(orNew(c, ptr.Val(t.ResourceId)), tags))
		}
	case *settings:
		out = append(out, a.newSource(c, g, in)...)
	}
	return out
}

// newSource returns what the launches of a group will be about, if a request changes it.
func (a *API) newSource(c *action.Call, g *model.ScalingGroup, in *settings) []wire.Resource {
	if !namesSource(in) {
		return nil
	}
	next := *g
	if setSource(c, &next, in) != nil {
		return nil // the action says so
	}
	if subnets, zones, err := where(c, in.AvailabilityZones, ptr.Val(in.VPCZoneIdentifier)); err == nil && len(zones) > 0 {
		next.Subnets, next.Zones = subnets, zones
	}
	return a.launchAccess(c, &next)
}

// orNew returns the caller's group of a name, or one that might be made with it.
func orNew(c *action.Call, name string) *model.ScalingGroup {
	if g, err := groupNamed(c, name); err == nil {
		return g
	}
	return &model.ScalingGroup{ID: "*", Owned: c.Owner(), Name: name}
}

func groupAccess(g *model.ScalingGroup, requested []*autoscaling.Tag) wire.Resource {
	res := wire.Resource{ARN: groupARN(g), Keys: map[string][]string{}}
	for _, t := range g.Tags {
		res.Keys["aws:ResourceTag/"+t.Key] = []string{t.Value}
		res.Keys["autoscaling:ResourceTag/"+t.Key] = []string{t.Value}
	}
	for _, t := range requested {
		if or(t.ResourceId, g.Name) == g.Name {
			res.Keys["aws:TagKeys"] = append(res.Keys["aws:TagKeys"], ptr.Val(t.Key))
			res.Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
		}
	}
	return res
}
