package ec2

import (
	"cmp"
	"encoding/json"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// An account may have maxFleets, each with maxOverrides and maxFleetSize instances.
const maxFleets, maxOverrides, maxFleetSize = 1000, 300, 1000

// fleetEnding is the least time for which a deleted fleet is in a state before "deleted".
const fleetEnding = time.Second

// fleetTags has the tag key that names an instance's fleet. The map's key is true for a Spot Fleet.
var fleetTags = map[bool]string{false: "aws:ec2:fleet-id", true: "aws:ec2spot:fleet-request-id"}

func (a *API) registerFleets(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateFleet", Resource: "+fleet", Mutates: true, Partial: "no total prices or rebalancing"}, a.createFleet)
	wire.Handle(r, wire.Spec{Name: "ModifyFleet", Resource: "fleet", Mutates: true}, a.modifyFleet)
	wire.Handle(r, wire.Spec{Name: "DeleteFleets", Resource: "fleet", Mutates: true}, deleteFleets)
	wire.Handle(r, wire.Spec{Name: "DescribeFleets"}, describeFleets)
	wire.Handle(r, wire.Spec{Name: "DescribeFleetInstances", Resource: "fleet"}, describeFleetInstances)
}

func requestOf(f *model.Fleet) *gen.CreateFleetRequest {
	return unpacked[gen.CreateFleetRequest](f.Request)
}

// setFleet validates a fleet's request, fills in its defaults, and stores it in the fleet.
func (a *API) setFleet(c *action.Call, f *model.Fleet, in *gen.CreateFleetRequest) (err error) {
	spot, onDemand, size, options := ptr.Val(in.SpotOptions), ptr.Val(in.OnDemandOptions), ptr.Val(in.TargetCapacitySpecification), optionsOf(f, in)
	switch {
	case len(options) == 0 || len(options) > maxOverrides:
		return apierr.New("InvalidParameterValue", "A fleet must have 1 to %d launch templates and overrides.", maxOverrides)
	case min(ptr.Val(size.OnDemandTargetCapacity), ptr.Val(size.SpotTargetCapacity)) < 0, ptr.Val(size.OnDemandTargetCapacity)+ptr.Val(size.SpotTargetCapacity) > ptr.Val(size.TotalTargetCapacity):
		return apierr.New("InvalidTargetCapacitySpecification",
			"The On-Demand and Spot target capacities must not be negative, and their sum must not exceed the total target capacity.")
	case spot.MaintenanceStrategies != nil, cmp.Or(spot.MaxTotalPrice, onDemand.MaxTotalPrice) != nil,
		ptr.Val(spot.MinTargetCapacity) != 0, ptr.Val(onDemand.MinTargetCapacity) != 0, // Terraform sends 0
		ptr.Val(spot.SingleInstanceType), ptr.Val(spot.SingleAvailabilityZone), ptr.Val(onDemand.SingleInstanceType), ptr.Val(onDemand.SingleAvailabilityZone), onDemand.CapacityReservationOptions != nil,
		ptr.Or(spot.InstanceInterruptionBehavior, "terminate") != "terminate":
		return apierr.New("Unsupported",
			"The requested configuration is currently not supported: Spot and On-Demand options other than the allocation strategies.")
	}
	if err := a.checkFleetOptions(c, options, in); err != nil {
		return err
	}
	if name, ok := kebabStrategies[ptr.Val(spot.AllocationStrategy)]; ok {
		spot.AllocationStrategy = &name
	}
	spot.AllocationStrategy, onDemand.AllocationStrategy = cmp.Or(spot.AllocationStrategy, new("lowestPrice")), cmp.Or(onDemand.AllocationStrategy, new("lowestPrice"))
	spot.InstanceInterruptionBehavior, spot.InstancePoolsToUseCount = new("terminate"), cmp.Or(spot.InstancePoolsToUseCount, new(int64(1)))
	in.SpotOptions, in.OnDemandOptions, in.Type, in.ExcessCapacityTerminationPolicy = &spot, &onDemand, cmp.Or(in.Type, new("maintain")), cmp.Or(in.ExcessCapacityTerminationPolicy, new("termination"))
	if f.Request, err = json.Marshal(in); err != nil {
		return apierr.New("InvalidParameterValue", "Weights and priorities must be finite.")
	}
	return cmp.Or(resource.CheckOneOf("type", in.Type, "maintain", "request", "instant"), resource.CheckOneOf("defaultTargetCapacityType", size.DefaultTargetCapacityType, "spot", "on-demand"),
		resource.CheckOneOf("excessCapacityTerminationPolicy", in.ExcessCapacityTerminationPolicy, "termination", "no-termination"),
		resource.CheckOneOf("allocationStrategy", onDemand.AllocationStrategy, "lowestPrice", "lowest-price", "prioritized"),
		resource.CheckOneOf("allocationStrategy", spot.AllocationStrategy, "lowestPrice", "lowest-price", "diversified", "capacity-optimized", "capacity-optimized-prioritized", "price-capacity-optimized"))
}

func (a *API) createFleet(c *action.Call, request *gen.CreateFleetRequest) (*gen.CreateFleetResult, error) {
	in := new(*request)
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "fleet", "instance", "volume", "network-interface")
	f := &model.Fleet{ID: ids.Fleet + "-" + ids.UUID(), Owned: c.Owner(), Created: c.Now(), Tags: tags["fleet"]}
	if err := cmp.Or(err, a.setFleet(c, f, in), a.delegateFleet(c, f)); err != nil {
		return nil, err
	}
	if *in.Type != "instant" && len(tags["instance"]) > 0 {
		return nil, apierr.New("InvalidParameterValue", "Only a fleet of the type instant can tag its instances. Put the tags into the launch template.")
	}
	if store.FleetsByAccount.Count(c, c.Account) >= maxFleets {
		return nil, apierr.New("ResourceCountExceeded",
			"You have reached the limit of %d fleets. Fleets that were deleted in the last four hours count toward the limit.", maxFleets)
	}
	out := &gen.CreateFleetResult{FleetId: &f.ID}
	c.Made = f.ID
	if *in.Type == "instant" {
		if out.Errors, err = a.fillFleet(c, f, in); err != nil {
			return nil, err
		}
		out.Instances = fleetInstances(c, f, in)
	}
	return out, store.Fleets.Put(c.Tx, f)
}

// fleetInstances returns the instances of an instant fleet, grouped by launch template and overrides.
func fleetInstances(r store.Reader, f *model.Fleet, in *gen.CreateFleetRequest) []*gen.CreateFleetInstance {
	type kind struct {
		option               int
		spot                 bool
		instanceType, subnet string
	}
	out, options, kinds := []*gen.CreateFleetInstance{}, fleetOptions(in.LaunchTemplateConfigs), map[kind]*gen.CreateFleetInstance{}
	for _, m := range f.Members {
		i := ptr.Val(store.Instances.Get(r, m.Instance))
		k := kind{m.Option, m.Spot, m.Type, i.SubnetID}
		if kinds[k] == nil {
			o := options[m.Option]
			o.InstanceType = &m.Type
			kinds[k] = &gen.CreateFleetInstance{Lifecycle: new(markets[m.Spot]), InstanceType: &m.Type}
			if i.ID != "" { // the instance knows the version that $Latest or $Default meant at its launch
				o.template.LaunchTemplateId, o.template.Version = new(i.Tags[templateTag]), new(i.Tags[templateVersionTag])
				kinds[k].SubnetId, kinds[k].AvailabilityZone, kinds[k].AvailabilityZoneId = &i.SubnetID, &i.Zone, new(model.ZoneID(i.Zone))
			}
			kinds[k].LaunchTemplateAndOverrides = o.shown()
			out = append(out, kinds[k])
		}
		kinds[k].InstanceIds = append(kinds[k].InstanceIds, m.Instance)
	}
	return out
}

// getFleet returns a copy of one of the caller's fleets.
func getFleet(c *action.Call, id string) (*model.Fleet, error) {
	if f, ok := resource.OwnedByID(store.Fleets)(c, id); ok {
		return new(*f), nil
	}
	return nil, cmp.Or(resource.Fleets.Kind.Check(id), resource.Fleets.Kind.NotFound(id))
}

func (a *API) modifyFleet(c *action.Call, in *gen.ModifyFleetRequest) (*gen.ModifyFleetResult, error) {
	f, err := getFleet(c, *in.FleetId)
	if err != nil {
		return nil, err
	}
	next := requestOf(f)
	if *next.Type != "maintain" || !f.Deleted.IsZero() {
		return nil, apierr.New("FleetNotInModifiableState", "Only an active fleet of type 'maintain' can be modified.")
	}
	overlay(next, &gen.CreateFleetRequest{ExcessCapacityTerminationPolicy: in.ExcessCapacityTerminationPolicy, LaunchTemplateConfigs: in.LaunchTemplateConfigs, Context: in.Context})
	overlay(next.TargetCapacitySpecification, new(ptr.Val(in.TargetCapacitySpecification)))
	if err := a.setFleet(c, f, next); err != nil {
		return nil, err
	}
	if len(in.LaunchTemplateConfigs) > 0 {
		if err := a.delegateFleet(c, f); err != nil {
			return nil, err
		}
	}
	return &gen.ModifyFleetResult{Return: new(true)}, store.Fleets.Put(c.Tx, f)
}

func deleteFleets(c *action.Call, in *gen.DeleteFleetsRequest) (*gen.DeleteFleetsResult, error) {
	if len(in.FleetIds) > 100 {
		return nil, apierr.New("InvalidParameterValue", "At most 100 fleets can be deleted at once.")
	}
	out := &gen.DeleteFleetsResult{SuccessfulFleetDeletions: []*gen.DeleteFleetSuccessItem{}, UnsuccessfulFleetDeletions: []*gen.DeleteFleetErrorItem{}}
	for _, id := range in.FleetIds {
		f, err := getFleet(c, id)
		if err != nil {
			code := map[bool]string{true: "fleetIdDoesNotExist", false: "fleetIdMalformed"}[ids.Valid(ids.Fleet, id)]
			out.UnsuccessfulFleetDeletions = append(out.UnsuccessfulFleetDeletions, &gen.DeleteFleetErrorItem{
				FleetId: new(apierr.Clip(id)), Error: &gen.DeleteFleetError{Code: &code, Message: new("The fleet does not exist.")},
			})
			continue
		}
		was := fleetState(c, f)
		f.Deleted, f.Ends = c.Now(), f.Ends || *in.TerminateInstances
		if err := store.Fleets.Put(c.Tx, f); err != nil {
			return nil, err
		}
		out.SuccessfulFleetDeletions = append(out.SuccessfulFleetDeletions, &gen.DeleteFleetSuccessItem{FleetId: &id, PreviousFleetState: &was, CurrentFleetState: new(fleetState(c, f))})
	}
	return out, nil
}

func fleetState(r store.Reader, f *model.Fleet) string {
	switch {
	case f.Deleted.IsZero():
		return "active"
	case len(living(r, f)) == 0 && r.Now().Sub(f.Deleted) >= fleetEnding:
		return "deleted"
	case f.Ends:
		return "deleted_terminating"
	}
	return "deleted_running"
}

func toFleet(r store.Reader, f *model.Fleet) *gen.FleetData {
	out, in, members := unpacked[gen.FleetData](f.Request), requestOf(f), living(r, f)
	out.FleetId, out.CreateTime, out.FleetState, out.Tags = &f.ID, &f.Created, new(fleetState(r, f)), resource.TagsOrEmpty(f.Tags)
	out.FulfilledOnDemandCapacity, out.FulfilledCapacity = new(capacityOf(members, false)), new(capacityOf(members, false)+capacityOf(members, true))
	switch {
	case capacityOf(f.Members, false) >= fleetTarget(in, false) && capacityOf(f.Members, true) >= fleetTarget(in, true):
		out.ActivityStatus = new("fulfilled")
	case f.Failure.Code != "":
		out.ActivityStatus, out.Errors = new("error"), []*gen.DescribeFleetError{{ErrorCode: &f.Failure.Code, ErrorMessage: &f.Failure.Message}}
	default:
		out.ActivityStatus = new("pending_fulfillment")
	}
	if *in.Type == "instant" {
		out.Instances = *alike[[]*gen.DescribeFleetsInstances](fleetInstances(r, f, in))
	}
	return out
}

// describeFleets lists an instant fleet only if the request names it.
func describeFleets(c *action.Call, in *gen.DescribeFleetsRequest) (*gen.DescribeFleetsResult, error) {
	list := resource.Fleets.Listing("DescribeFleets", wire.PageLimits{Min: 1, Max: 1000}, resource.Fields[*model.Fleet]{
		"fleet-state":     func(f *model.Fleet) []string { return resource.StringValue(fleetState(c, f)) },
		"activity-status": func(f *model.Fleet) []string { return resource.StringValue(*toFleet(c, f).ActivityStatus) },
		"excess-capacity-termination-policy": func(f *model.Fleet) []string {
			return resource.BoolValue(*requestOf(f).ExcessCapacityTerminationPolicy == "termination")
		},
		"replace-unhealthy-instances": func(f *model.Fleet) []string {
			return resource.BoolValue(ptr.Val(requestOf(f).ReplaceUnhealthyInstances))
		},
		"type": func(f *model.Fleet) []string { return resource.StringValue(*requestOf(f).Type) },
	}).Where(func(f *model.Fleet) bool { return *requestOf(f).Type != "instant" })
	rows, next, err := list.Page(c, in.FleetIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeFleetsResult{Fleets: kit.Map(rows, func(f *model.Fleet) *gen.FleetData { return toFleet(c, f) }), NextToken: next}, err
}

func describeFleetInstances(c *action.Call, in *gen.DescribeFleetInstancesRequest) (*gen.DescribeFleetInstancesResult, error) {
	f, err := getFleet(c, *in.FleetId)
	if err != nil {
		return nil, err
	}
	rows, next, err := activeInstances(c, "DescribeFleetInstances", f, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeFleetInstancesResult{FleetId: &f.ID, NextToken: next, ActiveInstances: rows}, err
}

func activeInstances(
	c *action.Call, name string, f *model.Fleet, filters []*gen.Filter, size *int64, token *string,
) ([]*gen.ActiveInstance, *string, error) {
	type member = model.FleetMember
	members := slices.SortedFunc(slices.Values(living(c, f)), func(a, b member) int { return cmp.Compare(a.Instance, b.Instance) })
	rows, next, err := (&resource.Listing[member]{
		Action: name, Rows: func(*action.Call) iter.Seq[member] { return slices.Values(members) }, ID: func(m member) string { return m.Instance }, Limits: wire.PageLimits{Min: 1, Max: 1000},
		Filters: wire.FilterTable[member]{Fields: map[string]func(member) []string{"instance-type": func(m member) []string { return resource.StringValue(m.Type) }}},
	}).Page(c, nil, filters, size, token)
	return kit.Map(rows, func(m member) *gen.ActiveInstance {
		out := &gen.ActiveInstance{InstanceId: &m.Instance, InstanceType: &m.Type}
		if m.Spot {
			out.SpotInstanceRequestId = &store.Instances.Get(c, m.Instance).Spot.Request
		}
		return out
	}), next, err
}
