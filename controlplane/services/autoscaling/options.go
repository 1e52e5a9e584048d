package autoscaling

import (
	"cmp"
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file turns a group's overrides and instance requirements into the types that it launches.

// maxChosenTypes bounds the types that a group's requirements stand for, because a full cloud makes it try them all.
const maxChosenTypes = 40

// launchOptions returns the options that a group tries, in order. Each option with requirements becomes one option for
// each matching type, cheapest first. Options that this cloud cannot run are left out, unless there are no others.
func launchOptions(env *kit.Env, c *action.Call, g *model.ScalingGroup) (out []model.LaunchOption, err error) {
	var unavailable []model.LaunchOption
	declared := optionsOf(g)
	for _, o := range declared {
		template := templateData(c, cmp.Or(o.Launch, g.Launch))
		q := requirementsOf(o, template)
		if q == nil {
			if env.Types.LacksHosts(c, cmp.Or(o.Type, ptr.Val(template.InstanceType))) {
				unavailable = append(unavailable, o)
			} else {
				out = append(out, o)
			}
			continue
		}
		if !c.Knows(schema.ScalingOptions) { // older servers cannot launch from a template's requirements
			return nil, store.ErrUpgrading
		}
		names, err := matchingTypes(env, c, g, o, q)
		if err != nil {
			return nil, err
		}
		for _, name := range names[:min(len(names), max(1, maxChosenTypes/len(declared)))] {
			o.Type, o.Weight = name, cmp.Or(env.Types.Weight(name, g.CapacityType), o.Weight)
			out = append(out, o)
		}
	}
	switch {
	case len(out) > 0:
		return out, nil
	case len(unavailable) > 0: // EC2's error explains the problem
		return unavailable, nil
	}
	return nil, invalid("No instance type that this cloud offers matches the instance requirements and the image.")
}

func matchingTypes(env *kit.Env, c *action.Call, g *model.ScalingGroup, o model.LaunchOption, q *gen.InstanceRequirementsRequest) ([]string, error) {
	from := cmp.Or(o.Launch, g.Launch)
	names, err := env.Types.Matching(c, &gen.RunInstancesRequest{
		LaunchTemplate: &gen.LaunchTemplateSpecification{LaunchTemplateId: &from.Template, Version: ptr.NonZero(from.Version)},
		ImageId:        ptr.NonZero(o.Image), MinCount: new(int64(1)), MaxCount: new(int64(1)),
		TagSpecifications: withTags(nil, requirementsTag(g)),
	}, q)
	return names, launchError(g, err)
}

// templateData returns the parameters of a launch template. They are empty for a launch configuration, and for a version
// that does not exist, which the launch reports.
func templateData(r store.Reader, from model.LaunchSource) gen.RequestLaunchTemplateData {
	v, err := versionOf(r, from)
	if err != nil {
		return gen.RequestLaunchTemplateData{}
	}
	return ptr.Val(kept[gen.RequestLaunchTemplateData](string(v.Parameters)))
}

// requirementsOf returns the instance requirements of an option or of its template, or nil if the option has a type.
func requirementsOf(o model.LaunchOption, template gen.RequestLaunchTemplateData) *gen.InstanceRequirementsRequest {
	if o.Type != "" {
		return nil
	}
	return cmp.Or(kept[gen.InstanceRequirementsRequest](o.Requirements), template.InstanceRequirements)
}

// countsResources reports whether a group's capacity is in vCPUs or MiB.
func countsResources(g *model.ScalingGroup) bool { return cmp.Or(g.CapacityType, "units") != "units" }

// checkCapacityType returns an error if a group counts vCPUs or MiB, but does not choose its types by requirements.
func checkCapacityType(r store.Reader, g *model.ScalingGroup) error {
	if !countsResources(g) {
		return nil
	}
	fixed := func(o model.LaunchOption) bool {
		return requirementsOf(o, templateData(r, cmp.Or(o.Launch, g.Launch))) == nil
	}
	if g.Mixed.Request == "" || slices.ContainsFunc(optionsOf(g), fixed) {
		return invalid("DesiredCapacityType '%s' requires a mixed instances policy with instance requirements.", g.CapacityType)
	}
	return nil
}

// weightOf returns the weight of an instance of a type in a group. It is 0 if the group has no weights.
func weightOf(env *kit.Env, g *model.ScalingGroup, instanceType string) int {
	for _, o := range g.Mixed.Options {
		if o.Type == instanceType {
			return o.Weight
		}
	}
	return env.Types.Weight(instanceType, g.CapacityType)
}

// reweigh recalculates the weights of a group's instances after its capacity type has changed.
func reweigh(env *kit.Env, tx *store.Tx, g *model.ScalingGroup) (err error) {
	for _, m := range slices.Collect(store.ScalingInstancesByGroup.All(tx, g.ID)) {
		next := *m
		next.Weight = weightOf(env, g, m.Type)
		err = errors.Join(err, store.ScalingInstances.Put(tx, &next))
	}
	return err
}
