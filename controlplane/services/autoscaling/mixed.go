package autoscaling

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxOptions = 40

func namesSource(in *settings) bool {
	return in.LaunchTemplate != nil || in.LaunchConfigurationName != nil || in.MixedInstancesPolicy != nil
}

// setSource gives a group the launch template, launch configuration or mixed instances policy of a request. Fields that
// the policy omits keep their values.
func setSource(r store.Reader, g *model.ScalingGroup, in *settings) (err error) {
	if in.MixedInstancesPolicy == nil {
		g.Mixed = model.MixedPolicy{}
		g.Launch, err = sourceOf(r, g.Owned, in.LaunchTemplate, in.LaunchConfigurationName)
		return err
	}
	was, said := ptr.Val(kept[autoscaling.MixedInstancesPolicy](g.Mixed.Request)), ptr.Val(in.MixedInstancesPolicy.LaunchTemplate)
	template := cmp.Or(said.LaunchTemplateSpecification, byID(ptr.Val(was.LaunchTemplate).LaunchTemplateSpecification))
	switch {
	case template == nil:
		return invalid("A mixed instances policy must specify a launch template.")
	case len(said.Overrides) > maxOptions:
		return invalid("A mixed instances policy may have at most %d overrides.", maxOptions)
	case g.Pool.State != "":
		return invalid("A group cannot have both a warm pool and a mixed instances policy.")
	}
	if g.Launch, err = sourceOf(r, g.Owned, template, nil); err != nil {
		return err
	}
	g.Launch.Version = cmp.Or(g.Launch.Version, "$Default")
	if said.Overrides != nil {
		if g.Mixed.Options, err = readOptions(r, g.Owned, said.Overrides); err != nil {
			return err
		}
	}
	previous := ptr.Val(was.InstancesDistribution)
	if slices.ContainsFunc(g.Mixed.Options, func(o model.LaunchOption) bool { return o.Requirements != "" }) {
		previous.OnDemandAllocationStrategy = new("lowest-price") // requirements have no order of priority
	}
	d, err := distribution(ptr.Val(in.MixedInstancesPolicy.InstancesDistribution), previous)
	if err != nil {
		return err
	}
	g.Mixed.Base, g.Mixed.Percent, g.Mixed.MaxPrice = int(*d.OnDemandBaseCapacity), int(*d.OnDemandPercentageAboveBaseCapacity), ptr.Val(d.SpotMaxPrice)
	shown := &autoscaling.LaunchTemplate{Overrides: []*autoscaling.LaunchTemplateOverrides{}}
	shown.LaunchTemplateSpecification, _ = toSource(g.Launch)
	for _, o := range g.Mixed.Options {
		x := &autoscaling.LaunchTemplateOverrides{
			InstanceType: ptr.NonZero(o.Type), ImageId: ptr.NonZero(o.Image), InstanceRequirements: kept[autoscaling.InstanceRequirements](o.Requirements),
		}
		x.LaunchTemplateSpecification, _ = toSource(o.Launch)
		if o.Weight > 0 {
			x.WeightedCapacity = new(strconv.Itoa(o.Weight))
		}
		shown.Overrides = append(shown.Overrides, x)
	}
	g.Mixed.Request, err = keep(autoscaling.MixedInstancesPolicy{LaunchTemplate: shown, InstancesDistribution: d})
	return err
}

func byID(s *autoscaling.LaunchTemplateSpecification) *autoscaling.LaunchTemplateSpecification {
	if s != nil {
		s.LaunchTemplateName = nil
	}
	return s
}

func readOptions(r store.Reader, of model.Owned, overrides []*autoscaling.LaunchTemplateOverrides) (out []model.LaunchOption, err error) {
	for _, o := range overrides {
		option := model.LaunchOption{Type: ptr.Val(o.InstanceType), Image: ptr.Val(o.ImageId)}
		if o.InstanceRequirements != nil {
			if option.Requirements, err = keep(o.InstanceRequirements); err != nil {
				return nil, err
			}
		}
		option.Weight, _ = strconv.Atoi(ptr.Val(o.WeightedCapacity))
		switch {
		case o.InstanceRequirements != nil && (o.InstanceType != nil || o.WeightedCapacity != nil):
			return nil, invalid("An override with instance requirements cannot have an instance type or a weight.")
		case (o.WeightedCapacity == nil) != (overrides[0].WeightedCapacity == nil), o.WeightedCapacity != nil && (option.Weight < 1 || option.Weight > 999):
			return nil, invalid("If any override has a weight, every override must have a weight between 1 and 999.")
		case o.LaunchTemplateSpecification != nil:
			if option.Launch, err = sourceOf(r, of, o.LaunchTemplateSpecification, nil); err != nil {
				return nil, err
			}
		}
		out = append(out, option)
	}
	return out, nil
}

// distribution fills in the fields that a request's instances distribution omits.
func distribution(d, was autoscaling.InstancesDistribution) (*autoscaling.InstancesDistribution, error) {
	d.OnDemandAllocationStrategy = cmp.Or(d.OnDemandAllocationStrategy, was.OnDemandAllocationStrategy, new("prioritized"))
	d.OnDemandBaseCapacity = cmp.Or(d.OnDemandBaseCapacity, was.OnDemandBaseCapacity, new(int64(0)))
	d.OnDemandPercentageAboveBaseCapacity = cmp.Or(d.OnDemandPercentageAboveBaseCapacity, was.OnDemandPercentageAboveBaseCapacity, new(int64(100)))
	d.SpotMaxPrice = ptr.NonZero(ptr.Val(cmp.Or(d.SpotMaxPrice, was.SpotMaxPrice)))
	if d.SpotAllocationStrategy = cmp.Or(d.SpotAllocationStrategy, was.SpotAllocationStrategy, new("lowest-price")); *d.SpotAllocationStrategy == "lowest-price" {
		d.SpotInstancePools = cmp.Or(d.SpotInstancePools, was.SpotInstancePools, new(int64(2)))
	}
	price, _ := strconv.ParseFloat(ptr.Or(d.SpotMaxPrice, "1"), 64)
	switch percent := *d.OnDemandPercentageAboveBaseCapacity; {
	case percent < 0 || percent > 100 || *d.OnDemandBaseCapacity < 0 || !(price > 0):
		return nil, invalid("The On-Demand percentage must be between 0 and 100, the base capacity must not be negative, and the " +
			"Spot price must be positive.")
	case !slices.Contains([]string{"prioritized", "lowest-price"}, *d.OnDemandAllocationStrategy):
		return nil, invalid("OnDemandAllocationStrategy must be prioritized or lowest-price.")
	case !slices.Contains([]string{"lowest-price", "capacity-optimized", "capacity-optimized-prioritized", "price-capacity-optimized"}, *d.SpotAllocationStrategy):
		return nil, invalid("SpotAllocationStrategy must be lowest-price, capacity-optimized, capacity-optimized-prioritized or price-capacity-optimized.")
	}
	return &d, nil
}

// optionsOf returns a group's launch options. There is always at least one.
func optionsOf(g *model.ScalingGroup) []model.LaunchOption {
	if len(g.Mixed.Options) == 0 {
		return []model.LaunchOption{{}}
	}
	return g.Mixed.Options
}

func spotAt(maxPrice string) *gen.InstanceMarketOptionsRequest {
	return &gen.InstanceMarketOptionsRequest{MarketType: new("spot"), SpotOptions: &gen.SpotMarketOptions{MaxPrice: ptr.NonZero(maxPrice)}}
}
