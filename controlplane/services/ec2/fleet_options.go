package ec2

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file turns the overrides of a fleet's request into launches with one instance type each.

// maxChosenTypes bounds the types that one set of requirements stands for, because a full cloud makes a fleet try them all.
const maxChosenTypes = 40

// kebabStrategies maps the Spot Fleet API's names of allocation strategies to those of CreateFleet, which accepts both.
// "lowestPrice" is kept as it was sent, because it is also the default that CreateFleet shows.
var kebabStrategies = map[string]string{
	"capacityOptimized":            "capacity-optimized",
	"capacityOptimizedPrioritized": "capacity-optimized-prioritized",
	"priceCapacityOptimized":       "price-capacity-optimized",
}

// request returns the option's launch, before its template, place and market are applied.
func (o fleetOption) request() *gen.RunInstancesRequest {
	in := alike[gen.RunInstancesRequest](o.inline) // a copy, which callers change
	if o.inline == nil {
		in = alike[gen.RunInstancesRequest](o.FleetLaunchTemplateOverridesRequest)
		in.LaunchTemplate = alike[gen.LaunchTemplateSpecification](o.template)
		in.SubnetId, in.BlockDeviceMappings, in.MetadataOptions = nil, nil, nil // fleetLaunch merges these with the template's
	}
	in.InstanceType = cmp.Or(o.InstanceType, in.InstanceType)
	in.MinCount, in.MaxCount = new(int64(1)), new(int64(1))
	return in
}

// mergeInto applies the overrides that change only a part of a template's parameter.
func (o fleetOption) mergeInto(in *gen.RunInstancesRequest) {
	for _, b := range o.BlockDeviceMappings {
		mapping := alike[gen.BlockDeviceMapping](b)
		in.BlockDeviceMappings = append(slices.DeleteFunc(in.BlockDeviceMappings, func(m *gen.BlockDeviceMapping) bool {
			return ptr.Val(m.DeviceName) == ptr.Val(mapping.DeviceName)
		}), mapping)
	}
	if o.MetadataOptions != nil {
		in.MetadataOptions = new(ptr.Val(in.MetadataOptions))
		overlay(in.MetadataOptions, alike[gen.InstanceMetadataOptionsRequest](o.MetadataOptions))
	}
}

// requirements returns the instance requirements of an option or of its template. It returns nil if the option has a type.
func (o fleetOption) requirements(c *action.Call) *gen.InstanceRequirementsRequest {
	if o.InstanceRequirements != nil || o.InstanceType != nil || o.inline != nil {
		return o.InstanceRequirements
	}
	t, err := findTemplate(c, o.template.LaunchTemplateId, o.template.LaunchTemplateName)
	if err != nil {
		return nil // the launch reports it
	}
	v, err := findVersion(c, t, o.template.Version)
	if err != nil {
		return nil
	}
	return unpacked[gen.RequestLaunchTemplateData](v.Parameters).InstanceRequirements
}

// pinned returns the option with its template's ID and version number, as EC2 shows it in the results of a launch.
func (o fleetOption) pinned(c *action.Call) fleetOption {
	if t, err := findTemplate(c, o.template.LaunchTemplateId, o.template.LaunchTemplateName); err == nil {
		if v, err := findVersion(c, t, o.template.Version); err == nil {
			o.template.LaunchTemplateId, o.template.Version = &t.ID, new(strconv.FormatInt(v.Number, 10))
		}
	}
	return o
}

// chooseTypes numbers a fleet's options, and replaces each option that has requirements with one option for each matching
// type. unit is the fleet's TargetCapacityUnitType. An option that cannot be launched for its type stays, with typeErr set.
func (a *API) chooseTypes(c *action.Call, options []fleetOption, unit string) (out []fleetOption) {
	types := typeChooser{a}
	for n, o := range options {
		o.number = n
		q := o.requirements(c)
		if q == nil {
			if name := o.request().InstanceType; name != nil {
				var t *InstanceType
				if t, o.typeErr = a.instanceType(c, name); o.typeErr == nil {
					o.typeErr = a.checkOffered(c, t)
				}
			}
			out = append(out, o)
			continue
		}
		names, err := types.Matching(c, o.request(), q)
		if len(names) == 0 {
			o.typeErr = cmp.Or[error](err, apierr.New("InvalidParameterValue",
				"No instance type that this cloud offers matches the instance requirements and the image."))
			out = append(out, o)
		}
		for _, name := range names[:min(len(names), maxChosenTypes, max(1, maxOverrides/len(options)))] {
			o.InstanceType = &name
			if weight := types.Weight(name, unit); weight > 0 {
				o.WeightedCapacity = new(float64(weight))
			}
			out = append(out, o)
		}
	}
	return out
}

// usableOptions returns the options whose type can be launched. If there is none, it returns all options.
func usableOptions(options []fleetOption) []fleetOption {
	if some := slices.DeleteFunc(slices.Clone(options), func(o fleetOption) bool { return o.typeErr != nil }); len(some) > 0 {
		return some
	}
	return options
}

func capacityUnit(in *gen.CreateFleetRequest) string {
	return ptr.Or(ptr.Val(in.TargetCapacitySpecification).TargetCapacityUnitType, "units")
}

// checkFleetOptions checks a fleet's overrides. It accepts unknown and unavailable types if any other type is usable.
func (a *API) checkFleetOptions(c *action.Call, options []fleetOption, in *gen.CreateFleetRequest) error {
	for _, o := range options {
		if err := checkFleetOption(c, o, capacityUnit(in)); err != nil {
			return err
		}
	}
	target := float64(ptr.Val(ptr.Val(in.TargetCapacitySpecification).TotalTargetCapacity))
	for _, o := range usableOptions(a.chooseTypes(c, options, capacityUnit(in))) {
		if _, err := a.fleetLaunch(c, o, ptr.Val(o.MaxPrice) != ""); err != nil {
			return err
		}
		if !(o.weight() > 0) || target/o.weight() > maxFleetSize {
			return apierr.New("InvalidParameterValue",
				"Weights must be positive, and the target capacity must not require more than %d instances.", maxFleetSize)
		}
	}
	return nil
}

func checkFleetOption(c *action.Call, o fleetOption, unit string) error {
	q := o.requirements(c)
	newer := q != nil || o.KeyName != nil || o.IamInstanceProfile != nil || o.MetadataOptions != nil || len(o.BlockDeviceMappings) > 0
	switch {
	case newer && !c.Knows(schema.LaunchOptions): // older servers would ignore these members
		return store.ErrUpgrading
	case q != nil && o.request().InstanceType != nil:
		return apierr.New("InvalidParameterCombination", "Specify either an instance type or instance requirements, not both.")
	case unit != "units" && (q == nil || o.WeightedCapacity != nil):
		return apierr.New("InvalidParameterCombination", "TargetCapacityUnitType '%s' requires instance requirements without weights.", unit)
	case q != nil:
		return checkInstanceRequirements(q)
	}
	return nil
}
