package ec2

import (
	"cmp"
	"encoding/json"
	"strings"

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

// A Spot Fleet is an EC2 Fleet with an older API. This file translates the requests, and one control loop maintains
// both kinds.

func (a *API) registerSpotFleets(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "RequestSpotFleet", Resource: "+spot-fleet-request", Mutates: true,
		Partial: "same limits as CreateFleet; no load balancers"}, a.requestSpotFleet)
	wire.Handle(r, wire.Spec{Name: "ModifySpotFleetRequest", Resource: "spot-fleet-request", Mutates: true}, a.modifySpotFleet)
	wire.Handle(r, wire.Spec{Name: "CancelSpotFleetRequests", Resource: "spot-fleet-request", Mutates: true}, cancelSpotFleets)
	wire.Handle(r, wire.Spec{Name: "DescribeSpotFleetRequests"}, describeSpotFleets)
	wire.Handle(r, wire.Spec{Name: "DescribeSpotFleetInstances", Resource: "spot-fleet-request"}, describeSpotFleetInstances)
}

func isSpotFleet(id string) bool { return strings.HasPrefix(id, ids.SpotFleet+"-") }

func fleetTable(id string) *store.Table[*model.Fleet] {
	if isSpotFleet(id) {
		return store.SpotFleets
	}
	return store.Fleets
}

func spotFleetOptions(in *gen.SpotFleetRequestConfigData) (out []fleetOption) {
	for _, c := range in.LaunchTemplateConfigs {
		options := fleetOptions([]*gen.FleetLaunchTemplateConfigRequest{alike[gen.FleetLaunchTemplateConfigRequest](c)})
		for n, o := range c.Overrides {
			options[n].MaxPrice = o.SpotPrice
		}
		out = append(out, options...)
	}
	for _, s := range in.LaunchSpecifications {
		o := fleetOption{inline: alike[gen.RunInstancesRequest](s)}
		o.inline.SecurityGroups = nil // here they are structures, and not names
		for _, g := range s.SecurityGroups {
			if g.GroupId != nil {
				o.inline.SecurityGroupIds = append(o.inline.SecurityGroupIds, *g.GroupId)
			} else {
				o.inline.SecurityGroups = append(o.inline.SecurityGroups, ptr.Val(g.GroupName))
			}
		}
		o.MaxPrice, o.WeightedCapacity, o.InstanceRequirements = s.SpotPrice, s.WeightedCapacity, *alike[*gen.InstanceRequirementsRequest](s.InstanceRequirements)
		for subnet := range strings.SplitSeq(ptr.Val(s.SubnetId), ",") { // one specification may name several
			o.SubnetId = ptr.NonZero(strings.TrimSpace(subnet))
			out = append(out, o)
		}
	}
	for n := range out {
		out[n].MaxPrice = cmp.Or(out[n].MaxPrice, in.SpotPrice)
	}
	return out
}

// setSpotFleet fills in the defaults of a Spot Fleet request, and converts it to the fleet's configuration.
func (a *API) setSpotFleet(c *action.Call, f *model.Fleet, in *gen.SpotFleetRequestConfigData) (err error) {
	in.AllocationStrategy, in.OnDemandAllocationStrategy = cmp.Or(in.AllocationStrategy, new("lowestPrice")), cmp.Or(in.OnDemandAllocationStrategy, new("lowestPrice"))
	in.Type, in.InstanceInterruptionBehavior, in.ExcessCapacityTerminationPolicy = cmp.Or(in.Type, new("maintain")), cmp.Or(in.InstanceInterruptionBehavior, new("terminate")), cmp.Or(in.ExcessCapacityTerminationPolicy, new("Default"))
	in.ReplaceUnhealthyInstances, in.TerminateInstancesWithExpiration, in.OnDemandTargetCapacity = new(ptr.Val(in.ReplaceUnhealthyInstances)), new(ptr.Val(in.TerminateInstancesWithExpiration)), new(ptr.Val(in.OnDemandTargetCapacity))
	excess := map[string]string{"default": "termination", "notermination": "no-termination"}[strings.ToLower(*in.ExcessCapacityTerminationPolicy)]
	switch {
	case len(in.LaunchSpecifications) > 0 && len(in.LaunchTemplateConfigs) > 0, *in.Type == "instant", excess == "":
		return apierr.New("InvalidSpotFleetRequestConfig",
			"A Spot fleet cannot have both launch specifications and launch templates. "+
				"Its type must be 'request' or 'maintain', and its excess capacity termination policy must be 'default' or 'noTermination'.")
	case in.LoadBalancersConfig != nil:
		return apierr.New("Unsupported",
			"The requested configuration is currently not supported: load balancers for a Spot fleet. Use an Auto Scaling group.")
	}
	if f.Config, err = json.Marshal(in); err != nil {
		return apierr.New("InvalidParameterValue", "Weights and priorities must be finite.")
	}
	return a.setFleet(c, f, &gen.CreateFleetRequest{
		Type: in.Type, ValidFrom: in.ValidFrom, ValidUntil: in.ValidUntil, ExcessCapacityTerminationPolicy: &excess,
		ReplaceUnhealthyInstances: in.ReplaceUnhealthyInstances, TerminateInstancesWithExpiration: in.TerminateInstancesWithExpiration,
		TargetCapacitySpecification: &gen.TargetCapacitySpecificationRequest{TotalTargetCapacity: in.TargetCapacity, OnDemandTargetCapacity: in.OnDemandTargetCapacity, TargetCapacityUnitType: in.TargetCapacityUnitType},
		OnDemandOptions:             &gen.OnDemandOptionsRequest{AllocationStrategy: in.OnDemandAllocationStrategy, MaxTotalPrice: in.OnDemandMaxTotalPrice},
		SpotOptions: &gen.SpotOptionsRequest{
			AllocationStrategy: in.AllocationStrategy, InstanceInterruptionBehavior: in.InstanceInterruptionBehavior,
			MaxTotalPrice: in.SpotMaxTotalPrice, MaintenanceStrategies: *alike[*gen.FleetSpotMaintenanceStrategiesRequest](in.SpotMaintenanceStrategies),
		},
	})
}

func (a *API) requestSpotFleet(c *action.Call, request *gen.RequestSpotFleetRequest) (*gen.RequestSpotFleetResponse, error) {
	in := new(*request.SpotFleetRequestConfig)
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, resource.SpotFleets.Name)
	f := &model.Fleet{ID: ids.SpotFleet + "-" + ids.UUID(), Owned: c.Owner(), Created: c.Now(), Tags: tags[resource.SpotFleets.Name]}
	if err := cmp.Or(err, a.setSpotFleet(c, f, in), a.delegateFleet(c, f)); err != nil {
		return nil, err
	}
	// This action's client token is nested, so the front end does not see it.
	for other := range resource.OwnedRows(store.SpotFleetsByAccount)(c) {
		if ptr.Val(in.ClientToken) != "" && ptr.Val(unpacked[gen.SpotFleetRequestConfigData](other.Config).ClientToken) == *in.ClientToken {
			return &gen.RequestSpotFleetResponse{SpotFleetRequestId: &other.ID}, nil
		}
	}
	if store.SpotFleetsByAccount.Count(c, c.Account) >= maxFleets {
		return nil, apierr.New("MaxSpotFleetRequestCountExceeded",
			"You have reached the limit of %d Spot fleets. Fleets that were cancelled in the last four hours count toward the limit.", maxFleets)
	}
	return &gen.RequestSpotFleetResponse{SpotFleetRequestId: &f.ID}, store.SpotFleets.Put(c.Tx, f)
}

// getSpotFleet returns a copy of one of the caller's Spot Fleets.
func getSpotFleet(c *action.Call, id string) (*model.Fleet, error) {
	if f, ok := resource.OwnedByID(store.SpotFleets)(c, id); ok {
		return new(*f), nil
	}
	return nil, cmp.Or(resource.SpotFleets.Kind.Check(id), resource.SpotFleets.Kind.NotFound(id))
}

func (a *API) modifySpotFleet(c *action.Call, in *gen.ModifySpotFleetRequestRequest) (*gen.ModifySpotFleetRequestResponse, error) {
	f, err := getSpotFleet(c, *in.SpotFleetRequestId)
	if err != nil {
		return nil, err
	}
	next := unpacked[gen.SpotFleetRequestConfigData](f.Config)
	if ptr.Val(next.Type) != "maintain" || !f.Deleted.IsZero() {
		return nil, apierr.New("FleetNotInModifiableState", "Only an active Spot fleet of type 'maintain' can be modified.")
	}
	overlay(next, alike[gen.SpotFleetRequestConfigData](in))
	if err := a.setSpotFleet(c, f, next); err != nil {
		return nil, err
	}
	if len(in.LaunchTemplateConfigs) > 0 {
		if err := a.delegateFleet(c, f); err != nil {
			return nil, err
		}
	}
	return &gen.ModifySpotFleetRequestResponse{Return: new(true)}, store.SpotFleets.Put(c.Tx, f)
}

func spotFleetState(r store.Reader, f *model.Fleet) *string {
	return new(strings.Replace(fleetState(r, f), "deleted", "cancelled", 1))
}

func cancelSpotFleets(c *action.Call, in *gen.CancelSpotFleetRequestsRequest) (*gen.CancelSpotFleetRequestsResponse, error) {
	if len(in.SpotFleetRequestIds) > 100 {
		return nil, apierr.New("InvalidParameterValue", "At most 100 Spot fleets can be cancelled at once.")
	}
	out := &gen.CancelSpotFleetRequestsResponse{SuccessfulFleetRequests: []*gen.CancelSpotFleetRequestsSuccessItem{}, UnsuccessfulFleetRequests: []*gen.CancelSpotFleetRequestsErrorItem{}}
	for _, id := range in.SpotFleetRequestIds {
		f, err := getSpotFleet(c, id)
		if err != nil {
			code := map[bool]string{true: "fleetRequestIdDoesNotExist", false: "fleetRequestIdMalformed"}[ids.Valid(ids.SpotFleet, id)]
			out.UnsuccessfulFleetRequests = append(out.UnsuccessfulFleetRequests, &gen.CancelSpotFleetRequestsErrorItem{
				SpotFleetRequestId: new(apierr.Clip(id)), Error: &gen.CancelSpotFleetRequestsError{Code: &code, Message: new("The Spot fleet does not exist.")},
			})
			continue
		}
		was := spotFleetState(c, f)
		f.Deleted, f.Ends = c.Now(), f.Ends || *in.TerminateInstances
		if err := store.SpotFleets.Put(c.Tx, f); err != nil {
			return nil, err
		}
		out.SuccessfulFleetRequests = append(out.SuccessfulFleetRequests, &gen.CancelSpotFleetRequestsSuccessItem{SpotFleetRequestId: &id, PreviousSpotFleetRequestState: was, CurrentSpotFleetRequestState: spotFleetState(c, f)})
	}
	return out, nil
}

func describeSpotFleets(c *action.Call, in *gen.DescribeSpotFleetRequestsRequest) (*gen.DescribeSpotFleetRequestsResponse, error) {
	list := resource.SpotFleets.Listing("DescribeSpotFleetRequests", wire.PageLimits{Min: 1, Max: 1000}, nil)
	rows, next, err := list.Page(c, in.SpotFleetRequestIds, nil, in.MaxResults, in.NextToken)
	to := func(f *model.Fleet) *gen.SpotFleetRequestConfig {
		config, fleet := unpacked[gen.SpotFleetRequestConfigData](f.Config), toFleet(c, f)
		config.FulfilledCapacity, config.OnDemandFulfilledCapacity, config.TagSpecifications = fleet.FulfilledCapacity, fleet.FulfilledOnDemandCapacity, nil
		for _, s := range config.LaunchSpecifications {
			s.SpotPrice = new(ptr.Val(s.SpotPrice)) // Terraform's provider crashes without it
		}
		config.InstancePoolsToUseCount = cmp.Or(config.InstancePoolsToUseCount, new(int64(1)))
		return &gen.SpotFleetRequestConfig{SpotFleetRequestId: &f.ID, SpotFleetRequestState: spotFleetState(c, f), ActivityStatus: fleet.ActivityStatus, CreateTime: &f.Created, SpotFleetRequestConfig: config, Tags: fleet.Tags}
	}
	return &gen.DescribeSpotFleetRequestsResponse{NextToken: next, SpotFleetRequestConfigs: kit.Map(rows, to)}, err
}

func describeSpotFleetInstances(c *action.Call, in *gen.DescribeSpotFleetInstancesRequest) (*gen.DescribeSpotFleetInstancesResponse, error) {
	f, err := getSpotFleet(c, *in.SpotFleetRequestId)
	if err != nil {
		return nil, err
	}
	rows, next, err := activeInstances(c, "DescribeSpotFleetInstances", f, nil, in.MaxResults, in.NextToken)
	return &gen.DescribeSpotFleetInstancesResponse{SpotFleetRequestId: &f.ID, ActiveInstances: rows, NextToken: next}, err
}
