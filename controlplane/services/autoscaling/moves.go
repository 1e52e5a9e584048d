package autoscaling

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file has the actions on individual instances of a group.

func (a *API) registerMoves(r *registry) {
	wire.Handle(r, writes("EnterStandby", groupResource), enterStandby)
	wire.Handle(r, writes("ExitStandby", groupResource), exitStandby)
	wire.Handle(r, writes("AttachInstances", groupResource), a.attachInstances)
	wire.Handle(r, writes("DetachInstances", groupResource), detachInstances)
	wire.Handle(r, writes("SetInstanceHealth", groupResource), setHealth)
	wire.Handle(r, writes("SetInstanceProtection", groupResource), setProtection)
}

// maxNamed is the maximum number of instances in one request.
const maxNamed = 50

// eachMember applies a change to instances of a group, and returns their resulting activities.
func eachMember(c *action.Call, group *string, instances []string, change func(*model.ScalingGroup, *model.ScalingInstance) error) ([]*autoscaling.Activity, error) {
	if len(instances) > maxNamed {
		return nil, invalid("You can specify at most %d instances in a request.", maxNamed)
	}
	out := []*autoscaling.Activity{}
	err := edit(c, group, func(g *model.ScalingGroup) error {
		for _, id := range instances {
			m := ptr.Val(store.ScalingInstances.Get(c, id))
			if m.Group != g.ID {
				return invalid("The instance %s is not part of Auto Scaling group %s.", apierr.Clip(id), g.Name)
			}
			if err := change(g, &m); err != nil {
				return err
			}
			if a := store.ScalingActivities.Get(c, m.Activity); a != nil {
				out = append(out, toActivity(c, a))
			}
		}
		return nil
	})
	return out, err
}

// adjust changes the desired capacity when an instance joins or leaves, and records the cause.
func adjust(c *action.Call, g *model.ScalingGroup, by int, instance, what string) error {
	to := g.Desired + int64(by)
	switch {
	case by > 0 && !g.Does("Launch"):
		return invalid("The instance %s cannot be %s while the Launch process is suspended.", instance, what)
	case to < g.Min || to > g.Max:
		return invalid("AutoScalingGroup %s has min-size=%d, max-size=%d, and desired-size=%d. For instance %s to be %s, please update the AutoScalingGroup sizes appropriately.", g.Name, g.Min, g.Max, g.Desired, instance, what)
	}
	g.Cause, g.Desired = fmt.Sprintf("At %s instance %s was %s in response to a user request, changing the desired capacity from %d to %d.", stamp(c.Now()), instance, what, g.Desired, to), to
	return nil
}

func decrement(m *model.ScalingInstance, should bool) int {
	if should && m.State.Counts() {
		return -m.Units()
	}
	return 0
}

func enterStandby(c *action.Call, in *autoscaling.EnterStandbyQuery) (*autoscaling.EnterStandbyAnswer, error) {
	begun, err := eachMember(c, in.AutoScalingGroupName, in.InstanceIds, func(g *model.ScalingGroup, m *model.ScalingInstance) error {
		if m.State != model.MemberInService {
			return invalid("The instance %s is not in InService.", m.ID)
		}
		if err := adjust(c, g, decrement(m, *in.ShouldDecrementDesiredCapacity), m.ID, "moved to standby"); err != nil {
			return err
		}
		return depart(c.Tx, g, m, model.MemberEnteringStandby, "Moving EC2 instance to Standby: ", g.Cause)
	})
	return &autoscaling.EnterStandbyAnswer{Activities: begun}, err
}

func exitStandby(c *action.Call, in *autoscaling.ExitStandbyQuery) (*autoscaling.ExitStandbyAnswer, error) {
	begun, err := eachMember(c, in.AutoScalingGroupName, in.InstanceIds, func(g *model.ScalingGroup, m *model.ScalingInstance) error {
		if m.State != model.MemberStandby {
			return invalid("The instance %s is not in Standby.", m.ID)
		}
		if err := adjust(c, g, m.Units(), m.ID, "moved out of standby"); err != nil {
			return err
		}
		m.State, m.Since = model.MemberPending, c.Now()
		return record(c.Tx, g, m, "Moving EC2 instance out of Standby: ", g.Cause)
	})
	return &autoscaling.ExitStandbyAnswer{Activities: begun}, err
}

func detachInstances(c *action.Call, in *autoscaling.DetachInstancesQuery) (*autoscaling.DetachInstancesAnswer, error) {
	begun, err := eachMember(c, in.AutoScalingGroupName, in.InstanceIds, func(g *model.ScalingGroup, m *model.ScalingInstance) error {
		if m.State != model.MemberInService && m.State != model.MemberStandby {
			return invalid("The instance %s is not in InService or Standby.", m.ID)
		}
		if err := adjust(c, g, decrement(m, *in.ShouldDecrementDesiredCapacity), m.ID, "detached"); err != nil {
			return err
		}
		return depart(c.Tx, g, m, model.MemberDetaching, "Detaching EC2 instance: ", g.Cause)
	})
	return &autoscaling.DetachInstancesAnswer{Activities: begun}, err
}

func (a *API) attachInstances(c *action.Call, in *autoscaling.AttachInstancesQuery) (*autoscaling.AttachInstancesResult, error) {
	if len(in.InstanceIds) > maxNamed {
		return nil, invalid("You can specify at most %d instances in a request.", maxNamed)
	}
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		control, err := controlMembers(c, a.Env, c.Tx, g)
		if err != nil {
			return err
		}
		for _, id := range in.InstanceIds {
			i := store.Instances.Get(c, id)
			switch {
			case i == nil || i.Owned != g.Owned:
				return invalid("Invalid Instance ID(s): [%s] specified.", apierr.Clip(id))
			case store.ScalingInstances.Get(c, id) != nil:
				return invalid("The instance %s is already part of an Auto Scaling group.", id)
			case lifecycle.State(c, i) != model.StateRunning:
				return invalid("Instance %s is not in correct state. Instance(s) must be in 'running' state.", id)
			case !slices.Contains(g.Zones, i.Zone) || !inVPC(c, g, i.VPCID):
				return invalid("The instance %s must be in the VPC and Availability Zones of the group %s.", id, g.Name)
			}
			if err := a.checkAttach(c, i); err != nil {
				return err
			}
			m := model.ScalingInstance{State: model.MemberPending, Origin: model.PlaceGroup, Since: c.Now(), Joined: c.Now()}
			m.Weight = weightOf(a.Env, g, i.Type)
			if err := adjust(c, g, m.Units(), id, "attached"); err != nil {
				return err
			}
			if err := a.tagAttached(c, control, id, propagatedTags(g)); err != nil {
				return err
			}
			if err := join(c.Tx, g, i, m, "Attaching an existing EC2 instance: ", g.Cause); err != nil {
				return err
			}
		}
		return nil
	})
}

func inVPC(r store.Reader, g *model.ScalingGroup, vpc string) bool {
	if len(g.Subnets) == 0 {
		return ptr.Val(store.VPCs.Get(r, vpc)).Default
	}
	return slices.ContainsFunc(g.Subnets, func(id string) bool { return ptr.Val(store.Subnets.Get(r, id)).VPC == vpc })
}

const byUser = "a user health-check"

func setHealth(c *action.Call, in *autoscaling.SetInstanceHealthQuery) (*autoscaling.SetInstanceHealthResult, error) {
	m, g, err := memberOf(c, *in.InstanceId)
	switch {
	case err != nil:
		return nil, err
	case *in.HealthStatus == "Healthy":
		m.Unhealthy = ""
	case *in.HealthStatus != "Unhealthy":
		return nil, invalid("Valid instance health states are: [Healthy, Unhealthy].")
	case !ptr.Or(in.ShouldRespectGracePeriod, true) || !c.Now().Before(rules.After(m.Since, g.Grace)):
		m.Unhealthy = byUser
	}
	return nil, store.ScalingInstances.Put(c.Tx, m)
}

func setProtection(c *action.Call, in *autoscaling.SetInstanceProtectionQuery) (*autoscaling.SetInstanceProtectionAnswer, error) {
	_, err := eachMember(c, in.AutoScalingGroupName, in.InstanceIds, func(_ *model.ScalingGroup, m *model.ScalingInstance) error {
		m.Protected = *in.ProtectedFromScaleIn
		return store.ScalingInstances.Put(c.Tx, m)
	})
	return nil, err
}
