package ec2

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var markets = map[bool]string{true: "spot", false: "on-demand"}

// fleetOption is one launch configuration that a fleet may use.
type fleetOption struct {
	template gen.FleetLaunchTemplateSpecificationRequest
	inline   *gen.RunInstancesRequest // instead of a template, in a Spot fleet
	gen.FleetLaunchTemplateOverridesRequest

	// chooseTypes sets these fields.
	number  int   // the position of the override in the fleet's request
	typeErr error // why the option has no type that can be launched
}

func (o fleetOption) weight() float64 { return ptr.Or(o.WeightedCapacity, 1) }

func (o fleetOption) shown() *gen.LaunchTemplateAndOverridesResponse {
	return &gen.LaunchTemplateAndOverridesResponse{LaunchTemplateSpecification: alike[gen.FleetLaunchTemplateSpecification](o.template), Overrides: alike[gen.FleetLaunchTemplateOverrides](o)}
}

func fleetOptions(configs []*gen.FleetLaunchTemplateConfigRequest) (out []fleetOption) {
	for _, c := range configs {
		if len(c.Overrides) == 0 {
			out = append(out, fleetOption{template: ptr.Val(c.LaunchTemplateSpecification)})
		}
		for _, o := range c.Overrides {
			out = append(out, fleetOption{template: ptr.Val(c.LaunchTemplateSpecification), FleetLaunchTemplateOverridesRequest: ptr.Val(o)})
		}
	}
	return out
}

// optionsOf returns a fleet's launch options. Fleet members refer to the options by number.
func optionsOf(f *model.Fleet, in *gen.CreateFleetRequest) []fleetOption {
	if isSpotFleet(f.ID) {
		return spotFleetOptions(unpacked[gen.SpotFleetRequestConfigData](f.Config))
	}
	return fleetOptions(in.LaunchTemplateConfigs)
}

// fleetLaunch resolves the launch of one instance. The fleet chooses the market, whatever the template says.
func (a *API) fleetLaunch(c *action.Call, o fleetOption, spot bool) (*launch, error) {
	if o.typeErr != nil {
		return nil, o.typeErr
	}
	in, err := a.withTemplate(c, o.request())
	if err != nil {
		return nil, err
	}
	o.mergeInto(in)
	in.Placement = new(ptr.Val(in.Placement))
	if cmp.Or(o.AvailabilityZone, o.AvailabilityZoneId, o.SubnetId) != nil {
		in.Placement.AvailabilityZone, in.Placement.AvailabilityZoneId = o.AvailabilityZone, o.AvailabilityZoneId
	}
	in.SubnetId = o.SubnetId
	for _, n := range in.NetworkInterfaces {
		n.SubnetId, in.SubnetId = cmp.Or(o.SubnetId, n.SubnetId), nil
	}
	if spot {
		in.InstanceMarketOptions = &gen.InstanceMarketOptionsRequest{SpotOptions: &gen.SpotMarketOptions{MaxPrice: o.MaxPrice}}
	}
	l, err := a.resolveLater(c, in)
	if err == nil && !spot {
		l.spot = nil
	}
	return l, err
}

// fleetTarget returns a fleet's target capacity for Spot or for On-Demand.
func fleetTarget(in *gen.CreateFleetRequest, spot bool) float64 {
	s := in.TargetCapacitySpecification
	named := map[bool]int64{true: ptr.Val(s.SpotTargetCapacity), false: ptr.Val(s.OnDemandTargetCapacity)}
	if ptr.Or(s.DefaultTargetCapacityType, "spot") == markets[spot] {
		return float64(*s.TotalTargetCapacity - named[!spot])
	}
	return float64(named[spot])
}

func capacityOf(of []model.FleetMember, spot bool) (n float64) {
	for _, m := range of {
		if m.Spot == spot {
			n += m.Weight
		}
	}
	return n
}

// living returns a fleet's instances that nobody has terminated.
func living(r store.Reader, f *model.Fleet) []model.FleetMember {
	return slices.DeleteFunc(slices.Clone(f.Members), func(m model.FleetMember) bool {
		i := store.Instances.Get(r, m.Instance)
		return i == nil || i.Effective() == model.WantTerminated
	})
}

// fillFleet launches a fleet's missing capacity. Each launch uses the best option that has not been refused. It returns
// the refusals.
func (a *API) fillFleet(c *action.Call, f *model.Fleet, in *gen.CreateFleetRequest) ([]*gen.CreateFleetError, error) {
	refusals, options := []*gen.CreateFleetError{}, []fleetOption(nil)
	tags, _ := resource.ParseTagSpecs(in.TagSpecifications, "fleet", "instance", "volume", "network-interface") // they were checked
	f.Failure = model.Reason{}
	for _, spot := range []bool{false, true} {
		if capacityOf(f.Members, spot) >= fleetTarget(in, spot) {
			continue
		}
		if options == nil {
			options = a.chooseTypes(c, optionsOf(f, in), capacityUnit(in))
		}
		strategy := *map[bool]*string{true: in.SpotOptions.AllocationStrategy, false: in.OnDemandOptions.AllocationStrategy}[spot]
		costs := map[int]float64{}
		for n := range options {
			costs[n] = a.fleetCost(c, f, options[n], strategy, spot)
		}
		for len(costs) > 0 && capacityOf(f.Members, spot) < fleetTarget(in, spot) {
			n := slices.MinFunc(slices.Collect(maps.Keys(costs)), func(x, y int) int { return cmp.Or(cmp.Compare(costs[x], costs[y]), x-y) })
			var place scheduler.Placement
			l, err := a.fleetLaunch(c, options[n], spot)
			if err == nil {
				for kind := range tags {
					l.tags[kind] = l.tags[kind].Clone()
					maps.Copy(l.tags[kind], tags[kind])
				}
				err = a.checkFleetLaunch(c, l, in.TagSpecifications)
			}
			if err == nil {
				place, err = a.placeLaunch(c, l)
			}
			if e, ok := errors.AsType[*apierr.Error](err); ok {
				delete(costs, n)
				f.Failure = model.Reason{Code: e.Code, Message: e.Message}
				refusals = append(refusals, &gen.CreateFleetError{LaunchTemplateAndOverrides: options[n].pinned(c).shown(), Lifecycle: new(markets[spot]), ErrorCode: &e.Code, ErrorMessage: &e.Message})
				continue
			} else if err != nil {
				return nil, err
			}
			l.tags["instance"] = l.tags["instance"].Clone() // it is nil for a launch without tags or a template
			l.tags["instance"][fleetTags[isSpotFleet(f.ID)]] = f.ID
			// The call's created resource is the fleet, not the instance.
			if err := a.launchForMarket(new(*c), l, place); err != nil {
				return nil, err
			}
			f.Members = append(slices.Clip(f.Members), model.FleetMember{
				Instance: l.ids[0], Type: l.instanceType.Name, Option: options[n].number, Weight: options[n].weight(), Spot: spot,
			})
			if strategy == "diversified" {
				costs[n] += options[n].weight()
			}
		}
	}
	return refusals, nil
}

// fleetCost returns an option's cost under an allocation strategy; lower is better. A zone's price follows its
// utilization, so the cheapest zone also has the most free capacity.
func (a *API) fleetCost(c *action.Call, f *model.Fleet, o fleetOption, strategy string, spot bool) float64 {
	switch l, err := a.fleetLaunch(c, o, spot); {
	case strings.HasSuffix(strategy, "prioritized"), err != nil:
		return ptr.Or(o.Priority, math.MaxFloat64)
	case strategy == "diversified":
		return capacityOf(slices.DeleteFunc(slices.Clone(f.Members), func(m model.FleetMember) bool {
			return m.Option != o.number || m.Type != ptr.Or(o.InstanceType, m.Type)
		}), spot)
	case !spot:
		return l.instanceType.onDemand(price.Current(c)) / o.weight()
	case strategy == "capacity-optimized":
		return a.spotPrice(c, l.zones[0], 1)
	default:
		return a.spotPrice(c, l.zones[0], l.instanceType.onDemand(price.Current(c))) / o.weight()
	}
}

// reconcileFleet keeps a fleet at its capacity while it is valid, and returns when to look again.
func (a *API) reconcileFleet(c *action.Call, f *model.Fleet) (again time.Duration, err error) {
	was, in := *f, requestOf(f)
	if f.Deleted.IsZero() && in.ValidUntil != nil && !c.Now().Before(*in.ValidUntil) {
		f.Deleted, f.Ends = c.Now(), ptr.Val(in.TerminateInstancesWithExpiration)
	}
	switch over := !f.Deleted.IsZero() || *in.Type == "instant"; {
	case over && len(living(c, f)) == 0 && c.Now().Sub(cmp.Or(f.Deleted, f.Created)) > endedShown:
		return 0, fleetTable(f.ID).Delete(c.Tx, f.ID)
	case over:
		for _, m := range living(c, f) {
			if f.Ends {
				err = errors.Join(err, a.terminateMember(c, f, m.Instance))
			}
		}
	case c.Now().Before(ptr.Val(in.ValidFrom)):
		return in.ValidFrom.Sub(c.Now()), nil
	default:
		again = marketEvery
		if *in.Type == "maintain" {
			err = a.trimFleet(c, f, in)
		}
		if err == nil {
			err = a.fillAsAuthor(c, f, in)
		}
	}
	if err != nil || (slices.Equal(f.Members, was.Members) && f.Failure.Code == was.Failure.Code && f.Deleted.Equal(was.Deleted)) {
		return again, err
	}
	return again, fleetTable(f.ID).Put(c.Tx, f)
}

// fillAsAuthor records in the fleet if its author is gone, so that the rest of the fleet's turn is not undone.
func (a *API) fillAsAuthor(c *action.Call, f *model.Fleet, in *gen.CreateFleetRequest) error {
	author, err := a.env.ActFor(c.Context, c.Tx, f.Owned, f.ActsFor, fleetARN(f))
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		f.Failure = model.Reason{Code: e.Code, Message: e.Message}
		return nil
	}
	if err == nil {
		_, err = a.fillFleet(author, f, in)
	}
	return err
}

// trimFleet drops instances that have ended, and terminates surplus or unhealthy instances. An instance that ended
// within a minute counts until that minute is over, so that a broken image is not relaunched in a tight loop.
func (a *API) trimFleet(c *action.Call, f *model.Fleet, in *gen.CreateFleetRequest) error {
	alive := living(c, f)
	have := map[bool]float64{true: capacityOf(alive, true), false: capacityOf(alive, false)}
	f.Members = slices.Clone(f.Members)
	for n, m := range slices.Backward(f.Members) {
		switch i := store.Instances.Get(c, m.Instance); {
		case i == nil || i.Effective() == model.WantTerminated:
			if c.Now().Sub(ptr.Val(i).Created) < time.Minute && i.Desired != model.WantTerminated {
				continue
			}
		case *in.ExcessCapacityTerminationPolicy == "termination" && have[m.Spot]-m.Weight >= fleetTarget(in, m.Spot), ptr.Val(in.ReplaceUnhealthyInstances) && longImpaired(c, i):
			have[m.Spot] -= m.Weight
			if err := a.terminateMember(c, f, i.ID); err != nil {
				return err
			}
		default:
			continue
		}
		f.Members = slices.Delete(f.Members, n, n+1)
	}
	return nil
}

// terminateMember terminates an instance in its fleet's name. It needs no permission, and ignores termination protection.
func (a *API) terminateMember(c *action.Call, f *model.Fleet, id string) error {
	fleet, err := a.env.ActFor(c.Context, c.Tx, f.Owned, model.Delegation{}, fleetARN(f))
	if err != nil {
		return err
	}
	return a.env.RunAs(fleet, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: []string{id}},
		func() (wire.Output, error) { return nil, lifecycle.Terminate(c.Tx, store.Instances.Get(c, id), false) })
}

func longImpaired(c *action.Call, i *model.Instance) bool {
	since := lifecycle.ImpairedSince(c, i)
	return !since.IsZero() && c.Now().Sub(since) > 3*time.Minute
}
