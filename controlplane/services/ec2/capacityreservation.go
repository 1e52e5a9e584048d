package ec2

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The platforms of capacity reservations. An instance matches only reservations for its own platform.
const linux, windows = "Linux/UNIX", "Windows"

// The instance match criteria and the end date types of capacity reservations.
const (
	matchOpen     = "open"
	matchTargeted = "targeted"
	endUnlimited  = "unlimited"
	endLimited    = "limited"
)

func (a *API) registerCapacityReservations(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateCapacityReservation", Resource: "+capacity-reservation", Mutates: true,
		Partial: "Linux/UNIX and Windows only; no placement groups"}, a.createCapacityReservation)
	wire.Check(r, "CreateCapacityReservation", checkCreateCapacity)
	wire.Replay(r, "CreateCapacityReservation", func(c *action.Call, id string) (*gen.CreateCapacityReservationResult, error) {
		row := store.CapacityReservations.Get(c, id)
		if row == nil {
			return nil, resource.CapacityReservations.Kind.NotFound(id)
		}
		return &gen.CreateCapacityReservationResult{CapacityReservation: toCapacityReservation(row)}, nil
	})
	wire.Handle(r, wire.Spec{Name: "ModifyCapacityReservation", Resource: "capacity-reservation", Mutates: true}, a.modifyCapacityReservation)
	wire.Check(r, "ModifyCapacityReservation", checkModifyCapacity)
	wire.Handle(r, wire.Spec{Name: "CancelCapacityReservation", Resource: "capacity-reservation", Mutates: true}, a.cancelCapacityReservation)
	wire.Handle(r, wire.Spec{Name: "DescribeCapacityReservations"}, a.describeCapacityReservations)
	wire.Handle(r, wire.Spec{Name: "GetCapacityReservationUsage", Resource: "capacity-reservation"}, a.getCapacityUsage)
	wire.Handle(r, wire.Spec{Name: "ModifyInstanceCapacityReservationAttributes", Resource: "instance capacity-reservation", Mutates: true}, a.modifyInstanceReservation)
}

func checkCreateCapacity(in *gen.CreateCapacityReservationRequest) error {
	switch {
	case *in.InstanceCount < 1 || *in.InstanceCount > maxLaunch:
		return badCount(*in.InstanceCount)
	case *in.InstancePlatform != linux && *in.InstancePlatform != windows:
		return apierr.New("Unsupported", "The requested configuration is currently not supported: the platform %s.", *in.InstancePlatform)
	case (in.AvailabilityZone == nil) == (in.AvailabilityZoneId == nil):
		return resource.RequireOneZone(in.AvailabilityZone, in.AvailabilityZoneId)
	case in.OutpostArn != nil || in.PlacementGroupArn != nil || ptr.Val(in.EphemeralStorage):
		return apierr.New("Unsupported",
			"The requested configuration is currently not supported: Outposts, placement groups and ephemeral storage for Capacity Reservations.")
	}
	return checkEnd(in.EndDate, in.EndDateType)
}

func badCount(n int64) error {
	return apierr.New("InvalidParameterValue", "Value (%d) for parameter instanceCount is invalid. Expecting 1 to %d.", n, maxLaunch)
}

func checkModifyCapacity(in *gen.ModifyCapacityReservationRequest) error {
	if in.InstanceCount != nil && (*in.InstanceCount < 1 || *in.InstanceCount > maxLaunch) {
		return badCount(*in.InstanceCount)
	}
	return checkEnd(in.EndDate, in.EndDateType)
}

func checkEnd(end *time.Time, kind *string) error {
	switch {
	case kind != nil && *kind == endLimited && end == nil:
		return apierr.New("InvalidParameterCombination", "The endDateType 'limited' requires an endDate.")
	case kind != nil && *kind == endUnlimited && end != nil:
		return apierr.New("InvalidParameterCombination", "The parameter endDate cannot be used with the endDateType 'unlimited'.")
	}
	return nil
}

func futureEnd(c *action.Call, end *time.Time) (time.Time, error) {
	if end == nil {
		return time.Time{}, nil
	}
	if !end.After(c.Now()) {
		return time.Time{}, apierr.New("InvalidParameterValue", "Value (%s) for parameter endDate is invalid. It must be in the future.",
			end.UTC().Format(time.RFC3339))
	}
	return end.UTC(), nil
}

func (a *API) createCapacityReservation(c *action.Call, in *gen.CreateCapacityReservationRequest) (*gen.CreateCapacityReservationResult, error) {
	instanceType, err := a.instanceType(c, in.InstanceType)
	if err == nil {
		err = refuseDedicated(instanceType, "Capacity Reservations")
	}
	if err != nil {
		return nil, err
	}
	if len(instanceType.Devices) > 0 {
		return nil, apierr.New("Unsupported", "Capacity Reservations do not support the instance type %s, because they cannot hold its "+
			"GPUs or other host devices. Use a Dedicated Host, or ask the operator of this cloud to grant you a device.", instanceType.Name)
	}
	if *in.InstancePlatform == windows {
		if err := checkWindows(c.Knows(schema.Windows), instanceType.Arch); err != nil {
			return nil, err
		}
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "capacity-reservation")
	if err != nil {
		return nil, err
	}
	zone, err := a.cloud.ZoneName(c, ptr.Val(in.AvailabilityZone), ptr.Val(in.AvailabilityZoneId))
	if err != nil {
		return nil, err
	}
	row := &model.CapacityReservation{
		ID: ids.New(ids.CapacityReserve), Owned: c.Owner(), Zone: zone, InstanceType: instanceType.Name, Arch: instanceType.Arch, Accel: instanceType.Accel, Platform: *in.InstancePlatform,
		Tenancy: ptr.Or(in.Tenancy, resource.TenancyDefault), EBSOptimized: ptr.Val(in.EbsOptimized), Match: ptr.Or(in.InstanceMatchCriteria, matchOpen),
		VCPUs: instanceType.VCPUs, MemoryMiB: instanceType.MemoryMiB, Total: int(*in.InstanceCount), State: model.ReservationActive, Created: c.Now(),
		Tags: tags["capacity-reservation"].Clone(),
	}
	if row.End, err = futureEnd(c, in.EndDate); err != nil {
		return nil, err
	}
	if err := a.moreInstances(c, instanceType.Name, instanceType.size(), row.Total); err != nil {
		return nil, err
	}
	if err := store.CapacityReservations.Put(c.Tx, row); err != nil {
		return nil, err
	}
	if err := a.addSlots(c, row, row.Total); err != nil {
		return nil, err
	}
	c.Made = row.ID
	return &gen.CreateCapacityReservationResult{CapacityReservation: toCapacityReservation(store.CapacityReservations.Get(c, row.ID))}, nil
}

// addSlots reserves capacity for n more instances in a reservation. It reserves all of them or none.
func (a *API) addSlots(c *action.Call, row *model.CapacityReservation, n int) error {
	place, why := scheduler.Place(lifecycle.View(c, c.Region, a.deps.Placement), lifecycle.SlotRequest(row, n, n))
	if len(place.Assignments) == 0 {
		zones := []string{row.Zone}
		return cmp.Or(a.checkOfferedIn(c, row.InstanceType, row.Arch, zones), noCapacity(row.InstanceType, zones, why))
	}
	return lifecycle.AddSlots(c.Tx, row.ID, lifecycle.HostsOf(place)...)
}

func (a *API) modifyCapacityReservation(c *action.Call, in *gen.ModifyCapacityReservationRequest) (*gen.ModifyCapacityReservationResult, error) {
	row, err := changeableReservation(c, in.CapacityReservationId)
	if err != nil {
		return nil, err
	}
	if in.InstanceCount == nil && in.EndDate == nil && in.EndDateType == nil {
		return nil, apierr.New("InvalidParameterCombination", "No attributes specified.")
	}
	next := *row
	if in.EndDate != nil {
		if next.End, err = futureEnd(c, in.EndDate); err != nil {
			return nil, err
		}
	} else if ptr.Val(in.EndDateType) == endUnlimited {
		next.End = time.Time{}
	}
	next.Total = int(ptr.Or(in.InstanceCount, int64(next.Total)))
	if next.Total < row.Used {
		return nil, apierr.New("InvalidParameterValue",
			"Value (%d) for parameter instanceCount is invalid. It cannot be less than the %d instances that use the Capacity Reservation.",
			next.Total, row.Used)
	}
	if more := next.Total - row.Total; more > 0 {
		if err := a.moreInstances(c, row.InstanceType, lifecycle.Size{VCPUs: row.VCPUs, MemoryMiB: row.MemoryMiB}, more); err != nil {
			return nil, err
		}
	}
	if err := store.CapacityReservations.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	switch more := next.Total - row.Total; {
	case more > 0:
		err = a.addSlots(c, &next, more)
	case next.Used+next.Available() > next.Total:
		_, err = lifecycle.DropSlots(c.Tx, row.ID, next.Used+next.Available()-next.Total)
	}
	return &gen.ModifyCapacityReservationResult{Return: new(true)}, err
}

// activeReservation returns the caller's reservation, if it has not ended.
func activeReservation(c *action.Call, id *string) (*model.CapacityReservation, error) {
	row, err := resource.CapacityReservations.Require(c, ptr.Val(id))
	if err == nil && row.State != model.ReservationActive {
		err = apierr.New("InvalidCapacityReservationState", "The Capacity Reservation '%s' is %s, not active.", row.ID, row.State)
	}
	return row, err
}

// changeableReservation returns an active reservation that the caller may modify or cancel.
func changeableReservation(c *action.Call, id *string) (*model.CapacityReservation, error) {
	row, err := activeReservation(c, id)
	if err == nil && store.CommitmentsByReservation.Has(c, row.ID) {
		err = apierr.New("OperationNotPermitted", "The Capacity Reservation '%s' belongs to a Reserved Instance, and ends with it.", row.ID)
	}
	return row, err
}

func (a *API) cancelCapacityReservation(c *action.Call, in *gen.CancelCapacityReservationRequest) (*gen.CancelCapacityReservationResult, error) {
	row, err := changeableReservation(c, in.CapacityReservationId)
	if err != nil {
		return nil, err
	}
	return &gen.CancelCapacityReservationResult{Return: new(true)}, lifecycle.EndReservation(c.Tx, row.ID, model.ReservationCancelled)
}

var capacityReservations = resource.CapacityReservations.Listing("DescribeCapacityReservations", wire.PageLimits{Min: 1, Max: 1000},
	resource.Fields[*model.CapacityReservation]{
		"availability-zone":       func(r *model.CapacityReservation) []string { return resource.StringValue(r.Zone) },
		"end-date":                func(r *model.CapacityReservation) []string { return resource.TimeValue(endOf(r)) },
		"end-date-type":           func(r *model.CapacityReservation) []string { return resource.StringValue(endType(r)) },
		"instance-match-criteria": func(r *model.CapacityReservation) []string { return resource.StringValue(r.Match) },
		"instance-platform":       func(r *model.CapacityReservation) []string { return resource.StringValue(r.Platform) },
		"instance-type":           func(r *model.CapacityReservation) []string { return resource.StringValue(r.InstanceType) },
		"outpost-arn":             resource.NoValue[*model.CapacityReservation],
		"owner-id":                func(r *model.CapacityReservation) []string { return resource.StringValue(r.Account) },
		"placement-group-arn":     resource.NoValue[*model.CapacityReservation],
		"start-date":              func(r *model.CapacityReservation) []string { return resource.TimeValue(r.Created) },
		"state":                   func(r *model.CapacityReservation) []string { return resource.StringValue(r.State) },
		"tenancy":                 func(r *model.CapacityReservation) []string { return resource.StringValue(r.Tenancy) },
	})

func (a *API) describeCapacityReservations(c *action.Call, in *gen.DescribeCapacityReservationsRequest) (*gen.DescribeCapacityReservationsResult, error) {
	rows, next, err := capacityReservations.Page(c, in.CapacityReservationIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeCapacityReservationsResult{CapacityReservations: kit.Map(rows, toCapacityReservation), NextToken: next}, err
}

// getCapacityUsage lists the accounts that use a reservation. This is only the owner, because reservations cannot be
// shared.
func (a *API) getCapacityUsage(c *action.Call, in *gen.GetCapacityReservationUsageRequest) (*gen.GetCapacityReservationUsageResult, error) {
	row, err := resource.CapacityReservations.Require(c, *in.CapacityReservationId)
	if err != nil {
		return nil, err
	}
	if ptr.Val(in.NextToken) != "" {
		return nil, apierr.New("InvalidNextToken", "The specified NextToken is not valid. The results have only one page.")
	}
	out := &gen.GetCapacityReservationUsageResult{
		CapacityReservationId: &row.ID, InstanceType: &row.InstanceType, State: &row.State, TotalInstanceCount: new(int64(row.Total)),
		AvailableInstanceCount: new(int64(row.Available())), InstanceUsages: []*gen.InstanceUsage{},
	}
	if row.Used > 0 {
		out.InstanceUsages = append(out.InstanceUsages, &gen.InstanceUsage{AccountId: &row.Account, UsedInstanceCount: new(int64(row.Used))})
	}
	return out, nil
}

func endType(r *model.CapacityReservation) string {
	if r.End.IsZero() {
		return endUnlimited
	}
	return endLimited
}

// endOf is when a reservation ends or ended.
func endOf(r *model.CapacityReservation) time.Time {
	if !r.Ended.IsZero() {
		return r.Ended
	}
	return r.End
}

func toCapacityReservation(r *model.CapacityReservation) *gen.CapacityReservation {
	out := &gen.CapacityReservation{
		CapacityReservationId: &r.ID, OwnerId: &r.Account, CapacityReservationArn: new(r.ARNOf("ec2", "capacity-reservation/"+r.ID)),
		AvailabilityZone: &r.Zone, AvailabilityZoneId: new(model.ZoneID(r.Zone)), InstanceType: &r.InstanceType, InstancePlatform: &r.Platform, Tenancy: &r.Tenancy,
		TotalInstanceCount: new(int64(r.Total)), AvailableInstanceCount: new(int64(r.Available())), EbsOptimized: &r.EBSOptimized, EphemeralStorage: &r.Ephemeral,
		State: &r.State, StartDate: &r.Created, CreateDate: &r.Created, EndDateType: new(endType(r)), InstanceMatchCriteria: &r.Match, Tags: resource.TagsOrEmpty(r.Tags),
		ReservationType: new("default"), CapacityAllocations: []*gen.CapacityAllocation{},
	}
	if used := int64(r.Total - r.Available()); used > 0 && r.State == model.ReservationActive {
		out.CapacityAllocations = append(out.CapacityAllocations, &gen.CapacityAllocation{AllocationType: new("used"), Count: &used})
	}
	out.EndDate = resource.NonZeroTime(endOf(r))
	return out
}

// reservationWish reads which reservations an instance may run in.
func reservationWish(c *action.Call, p model.Placement, s *gen.CapacityReservationSpecification) (model.Placement, error) {
	if s == nil {
		return p, nil
	}
	t := s.CapacityReservationTarget
	switch {
	case s.CapacityReservationPreference != nil && t != nil:
		return p, apierr.New("InvalidParameterCombination", "Specify either a Capacity Reservation preference or a target, not both.")
	case t != nil && t.CapacityReservationResourceGroupArn != nil:
		return p, apierr.New("Unsupported", "The requested configuration is currently not supported: Capacity Reservation groups.")
	case t != nil:
		row, err := activeReservation(c, t.CapacityReservationId)
		if err != nil {
			return p, err
		}
		p.Preference, p.Target = "", row.ID
	default:
		p.Preference, p.Target = ptr.Or(s.CapacityReservationPreference, matchOpen), ""
	}
	return p, nil
}

// addSlots lets a request take slots of the reservations that the instance matches.
func addSlots(c *action.Call, p model.Placement, instanceType *InstanceType, platform string, r *scheduler.Request) error {
	fits := func(row *model.CapacityReservation) bool {
		return row.State == model.ReservationActive && row.InstanceType == instanceType.Name && row.Tenancy == tenancy(p) && row.VCPUs == instanceType.VCPUs &&
			row.Platform == model.PlatformDetails(platform) && row.MemoryMiB == instanceType.MemoryMiB && (len(r.Zones) == 0 || slices.Contains(r.Zones, row.Zone))
	}
	add := func(row *model.CapacityReservation) {
		for _, h := range slices.Sorted(maps.Keys(row.Slots)) {
			r.Slots = append(r.Slots, scheduler.Slot{Reservation: row.ID, Host: h, Count: row.Slots[h]})
		}
	}
	switch {
	case p.Target != "":
		row, err := activeReservation(c, &p.Target)
		if err != nil {
			return err
		}
		if !fits(row) {
			return apierr.New("InvalidParameterValue",
				"The Capacity Reservation '%s' does not match the request. It is for %s instances with %s tenancy in %s, and the platform %s.",
				row.ID, row.InstanceType, row.Tenancy, row.Zone, row.Platform)
		}
		add(row)
		r.SlotsOnly = true
	case p.Preference == "none" || p.Tenancy == resource.TenancyHost:
	default:
		for row := range resource.OwnedRows(store.CapacityReservationsByAccount)(c) {
			if row.Match == matchOpen && fits(row) {
				add(row)
			}
		}
	}
	return nil
}

func reservationExceeded(id string) error {
	return apierr.New("ReservationCapacityExceeded", "The targeted Capacity Reservation '%s' does not have enough available instance capacity to fulfill your request.", id)
}

// inReservation returns the reservation that an instance runs in, or "" if the reservation has ended.
func inReservation(i *instanceRow) string {
	if i.boot == nil || i.boot.Phase >= model.PhaseEnded {
		return ""
	}
	if row := store.CapacityReservations.Get(i.r, i.boot.Reservation); row == nil || row.State != model.ReservationActive {
		return ""
	}
	return i.boot.Reservation
}

func reservationSpec(p model.Placement) *gen.CapacityReservationSpecificationResponse {
	switch {
	case p.Target != "":
		return &gen.CapacityReservationSpecificationResponse{CapacityReservationTarget: &gen.CapacityReservationTargetResponse{CapacityReservationId: &p.Target}}
	case p.Preference == "none":
		return &gen.CapacityReservationSpecificationResponse{CapacityReservationPreference: new("none")}
	}
	return openReservations
}

// modifyInstanceReservation changes which reservations a stopped instance may run in
// from its next start on.
func (a *API) modifyInstanceReservation(c *action.Call, in *gen.ModifyInstanceCapacityReservationAttributesRequest) (*gen.ModifyInstanceCapacityReservationAttributesResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	next := *i.Instance
	if next.Placement, err = reservationWish(c, next.Placement, in.CapacityReservationSpecification); err != nil {
		return nil, err
	}
	if i.state != model.StateStopped {
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in the 'stopped' state.", i.ID)
	}
	return &gen.ModifyInstanceCapacityReservationAttributesResult{Return: new(true)}, store.Instances.Put(c.Tx, &next)
}
