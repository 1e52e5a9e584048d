package autoscaling

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file has a group's capacity type, deletion protection, zone distribution and Capacity Reservation preference.

const reservationsFirst = "capacity-reservations-first"

// setOptions applies and checks these settings.
func setOptions(c *action.Call, g *model.ScalingGroup, in *settings) error {
	reservations := ptr.Val(in.CapacityReservationSpecification)
	if t := ptr.Val(reservations.CapacityReservationTarget); len(t.CapacityReservationIds)+len(t.CapacityReservationResourceGroupArns) > 0 {
		return invalid("CapacityReservationTarget is not supported for a group. Specify the Capacity Reservation in the launch template.")
	}
	for _, s := range []struct {
		name      string
		field     *string
		value     *string
		supported []string // the default first
	}{
		{"DesiredCapacityType", &g.CapacityType, in.DesiredCapacityType, []string{"units", "vcpu", "memory-mib"}},
		{"DeletionProtection", &g.DeletionProtection, in.DeletionProtection, []string{"none", "prevent-force-deletion", "prevent-all-deletion"}},
		{"CapacityDistributionStrategy", &g.ZoneDistribution, ptr.Val(in.AvailabilityZoneDistribution).CapacityDistributionStrategy,
			[]string{bestEffort, model.BalancedOnly}},
		{"CapacityReservationPreference", &g.ReservationPreference, reservations.CapacityReservationPreference,
			[]string{"default", "none", reservationsFirst}},
	} {
		if s.value == nil {
			continue
		}
		switch err := allOf(s.supported, *s.value); {
		case err != nil:
			return invalid("%s: %s", s.name, apierr.From(err).Message)
		case c.Knows(schema.ScalingOptions):
			*s.field = *s.value
		case *s.value != s.supported[0]:
			return store.ErrUpgrading
		}
	}
	return nil
}

// showOptions adds these settings to the description of a group.
func showOptions(g *model.ScalingGroup, out *autoscaling.AutoScalingGroup) {
	out.DesiredCapacityType, out.DeletionProtection = ptr.NonZero(g.CapacityType), ptr.NonZero(g.DeletionProtection)
	out.AvailabilityZoneDistribution = &autoscaling.AvailabilityZoneDistribution{
		CapacityDistributionStrategy: new(cmp.Or(g.ZoneDistribution, bestEffort)),
	}
	out.CapacityReservationSpecification = &autoscaling.CapacityReservationSpecification{
		CapacityReservationPreference: new(cmp.Or(g.ReservationPreference, "default")),
	}
}

// checkDeletion returns an error if a group's deletion protection forbids a request.
func checkDeletion(g *model.ScalingGroup, force bool) error {
	if g.DeletionProtection == "prevent-all-deletion" || (g.DeletionProtection == "prevent-force-deletion" && force) {
		return invalid("The group %s cannot be deleted, because its DeletionProtection is %s. Set it to none first.", g.Name, g.DeletionProtection)
	}
	return nil
}

// reservationOf returns the Capacity Reservation preference of a group's launches, or nil to use the template's.
func reservationOf(g *model.ScalingGroup) *gen.CapacityReservationSpecification {
	switch g.ReservationPreference {
	case "none":
		return &gen.CapacityReservationSpecification{CapacityReservationPreference: new("none")}
	case reservationsFirst:
		return &gen.CapacityReservationSpecification{CapacityReservationPreference: new("open")}
	}
	return nil
}

// maxCapacity is the largest size of a group, in the group's unit.
func maxCapacity(g *model.ScalingGroup) int64 {
	if g.CapacityType == "memory-mib" {
		return maxInstances * 512 // the smallest standard type
	}
	return maxInstances
}
