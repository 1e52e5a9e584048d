package autoscaling

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// terminateMembers terminates one instance, or several instances of a named group. It terminates all of them or none.
func terminateMembers(c *action.Call, in *autoscaling.TerminateInstanceInAutoScalingGroupType) (*autoscaling.ActivityType, error) {
	instances := slices.Compact(slices.Sorted(slices.Values(in.InstanceIds)))
	switch {
	case (in.InstanceId == nil) == (len(instances) == 0):
		return nil, invalid("Specify either InstanceId or InstanceIds.")
	case len(instances) > 100:
		return nil, invalid("You can terminate at most 100 instances in one request.")
	case in.InstanceId != nil:
		instances = []string{*in.InstanceId}
	case in.AutoScalingGroupName == nil:
		return nil, invalid("AutoScalingGroupName is required with InstanceIds.")
	}
	var activities []*autoscaling.Activity
	for _, id := range instances {
		activity, err := terminateMember(c, id, in)
		if err != nil {
			return nil, err
		}
		activities = append(activities, activity)
	}
	if in.InstanceId != nil {
		return &autoscaling.ActivityType{Activity: activities[0]}, nil
	}
	return &autoscaling.ActivityType{Activities: activities}, nil
}

func terminateMember(c *action.Call, id string, in *autoscaling.TerminateInstanceInAutoScalingGroupType) (*autoscaling.Activity, error) {
	m, g, err := memberOf(c, id)
	if err != nil {
		return nil, err
	}
	// A request with InstanceIds was authorized only for the group that it names.
	if name := in.AutoScalingGroupName; name != nil && *name != g.Name {
		return nil, invalid("The instance %s is not part of the group %s. Check AutoScalingGroupName.", m.ID, apierr.Clip(*name))
	}
	cause := fmt.Sprintf("At %s instance %s was taken out of service in response to a user request.", stamp(c.Now()), m.ID)
	if *in.ShouldDecrementDesiredCapacity && m.State.Counts() {
		next := *g
		if next.Desired -= int64(m.Units()); next.Desired < next.Min {
			return nil, invalid("Currently, desiredSize equals minSize (%d). Terminating instance without replacement will violate "+
				"group's min size constraint. Either set shouldDecrementDesiredCapacity flag to false or lower group's min size.", g.Min)
		}
		cause = fmt.Sprintf("At %s instance %s was taken out of service in response to a user request, shrinking the capacity from %d to %d.",
			stamp(c.Now()), m.ID, g.Desired, next.Desired)
		if err := store.ScalingGroups.Put(c.Tx, &next); err != nil {
			return nil, err
		}
		g = &next
	}
	if !m.State.Ending() {
		if err := leave(c.Tx, g, m, cause); err != nil {
			return nil, err
		}
	}
	return toActivity(c, store.ScalingActivities.Get(c, m.Activity)), nil
}
