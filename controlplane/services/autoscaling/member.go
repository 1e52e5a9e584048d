package autoscaling

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The kinds of events.
var (
	launchSucceeded      = eventbus.Declare("aws.autoscaling", "EC2 Instance Launch Successful")
	terminationSucceeded = eventbus.Declare("aws.autoscaling", "EC2 Instance Terminate Successful")
	launchHeld           = eventbus.Declare("aws.autoscaling", "EC2 Instance-launch Lifecycle Action")
	terminationHeld      = eventbus.Declare("aws.autoscaling", "EC2 Instance-terminate Lifecycle Action")
)

func (a *API) registerMembers(r *registry) {
	wire.Handle(r, reads("DescribeAutoScalingInstances", groupResource), describeMembers)
	wire.Handle(r, writes("TerminateInstanceInAutoScalingGroup", groupResource), terminateMembers)
	wire.Handle(r, reads("DescribeScalingActivities", groupResource), describeActivities)
}

// memberOf returns a copy of an instance's membership in one of the caller's groups.
func memberOf(c *action.Call, instance string) (*model.ScalingInstance, *model.ScalingGroup, error) {
	m := store.ScalingInstances.Get(c, instance)
	if m == nil || !m.OwnedBy(c.Account, c.Region) {
		return nil, nil, invalid("Instance Id not found - No managed instance found for instance ID: %s", apierr.Clip(instance))
	}
	return new(*m), store.ScalingGroups.Get(c, m.Group), nil
}

func describeMembers(c *action.Call, in *autoscaling.DescribeAutoScalingInstancesType) (*autoscaling.AutoScalingInstancesType, error) {
	all := store.ScalingInstancesByOwner.All(c, store.Key(c.Account, c.Region))
	rows, next, err := kit.Page(c, pager, in.MaxRecords, in.NextToken, kit.Listing[*model.ScalingInstance]{
		Name: "DescribeAutoScalingInstances", Rows: all, Key: func(m *model.ScalingInstance) string { return m.ID },
		Match: func(m *model.ScalingInstance) bool { return wanted(in.InstanceIds, m.ID) },
	})
	instances := kit.Map(rows, func(m *model.ScalingInstance) *autoscaling.AutoScalingInstanceDetails {
		d := &autoscaling.AutoScalingInstanceDetails{
			InstanceId: &m.ID, InstanceType: &m.Type, AutoScalingGroupName: &store.ScalingGroups.Get(c, m.Group).Name, AvailabilityZone: &m.Zone,
			LifecycleState: new(string(m.State)), HealthStatus: new(strings.ToUpper(health(m))), ProtectedFromScaleIn: &m.Protected, WeightedCapacity: toInstance(m).WeightedCapacity,
			AvailabilityZoneId: new(model.ZoneID(m.Zone)),
		}
		d.LaunchTemplate, d.LaunchConfigurationName = toSource(m.Launch)
		return d
	})
	return &autoscaling.AutoScalingInstancesType{AutoScalingInstances: instances, NextToken: next}, err
}

// record stores a member and begins an activity for it.
func record(tx *store.Tx, g *model.ScalingGroup, m *model.ScalingInstance, what, cause string) error {
	a := begin(tx, g, m, what+m.ID, cause)
	m.Activity = a.ID
	return errors.Join(store.ScalingActivities.Put(tx, a), store.ScalingInstances.Put(tx, m))
}

// join adds an instance to a group.
func join(tx *store.Tx, g *model.ScalingGroup, i *model.Instance, m model.ScalingInstance, what, cause string) error {
	m.ID, m.Owned, m.Group, m.Zone, m.Type, m.Protected = i.ID, g.Owned, g.ID, i.Zone, i.Type, g.Protect
	return errors.Join(setGroupTags(tx, g, i.ID, true), record(tx, g, &m, what, cause))
}

// setGroupTags adds or removes the tags that name an instance's group, and the group's stack. An attached instance that is a
// resource of a stack keeps that stack's tags.
func setGroupTags(tx *store.Tx, g *model.ScalingGroup, instance string, member bool) error {
	i := ptr.Val(store.Instances.Get(tx, instance))
	if i.ID == "" {
		return nil
	}
	i.Tags = i.Tags.Clone()
	i.Tags[GroupTag] = g.Name
	if !member {
		delete(i.Tags, GroupTag)
	}

	marks := without(g.Tags, func(t model.ScalingTag) bool { return !isStackTag(t) })
	if !slices.ContainsFunc(marks, func(t model.ScalingTag) bool { return cmp.Or(i.Tags[t.Key], t.Value) != t.Value }) {
		for _, t := range marks {
			i.Tags[t.Key] = t.Value
			if !member {
				delete(i.Tags, t.Key)
			}
		}
	}
	return store.Instances.Put(tx, &i)
}

// move advances an instance to its next lifecycle state.
func move(control memberControl, g *model.ScalingGroup, m *model.ScalingInstance, to model.LifecycleState, now time.Time) (err error) {
	tx := control.root.Tx
	m.State, m.Since, m.Waits = to, now, nil
	i := store.Instances.Get(tx, m.ID)
	switch {
	case strings.HasSuffix(string(to), ":Wait"):
		return hold(tx, g, m)
	case to.Ending():
		return store.ScalingInstances.Put(tx, m)
	case to == model.MemberInService:
		err = announce(tx, g, m, launchSucceeded, map[string]string{"ActivityId": m.Activity})
		if g.Does("AddToLoadBalancer") {
			err = errors.Join(err, control.register(g.TargetGroups, m.ID))
		}
	case to == model.WarmedStopped, to == model.WarmedHibernated:
		if err = control.stop(i, to == model.WarmedHibernated); isRefusal(err) { // a Spot Instance, for example
			err, m.Unhealthy = nil, "a failure to stop it for the warm pool"
		}
	}
	err, m.Activity = errors.Join(err, finish(tx, m.Activity, "")), ""
	return errors.Join(err, store.ScalingInstances.Put(tx, m))
}

// depart takes an instance out of service, and deregisters it from the group's target groups.
func depart(tx *store.Tx, g *model.ScalingGroup, m *model.ScalingInstance, to model.LifecycleState, what, cause string) error {
	failure := ""
	if m.Unhealthy != "" { // if it still has an activity, it never came into service
		failure = "Instance became unhealthy while waiting for instance to be in InService state. Cause: " + m.Unhealthy + ". Termination Reason: " + reason(tx, m.ID)
	}
	m.State, m.Since, m.Waits, m.Origin = to, tx.Now(), nil, model.PlaceGroup
	if to == model.WarmedTerminating {
		m.Origin = model.PlacePool
	}
	if err := errors.Join(finish(tx, m.Activity, failure), deregister(tx, g.TargetGroups, m.ID)); err != nil {
		return err
	}
	return record(tx, g, m, what, cause)
}

// leave begins the termination of a group's instance.
func leave(tx *store.Tx, g *model.ScalingGroup, m *model.ScalingInstance, cause string) error {
	if m.State.Warmed() {
		return depart(tx, g, m, model.WarmedTerminating, "Terminating EC2 instance from warm pool: ", cause)
	}
	return depart(tx, g, m, model.MemberTerminating, "Terminating EC2 instance: ", cause)
}

// announce sends an event about a group, and about one of its instances if m is not nil.
func announce(tx *store.Tx, g *model.ScalingGroup, m *model.ScalingInstance, kind eventbus.Kind, detail map[string]string) error {
	detail["AutoScalingGroupName"] = g.Name
	if m != nil {
		detail["EC2InstanceId"], detail["Origin"], detail["Destination"] = m.ID, cmp.Or(m.Origin, model.PlaceEC2), model.PlaceGroup
		if m.State.Ending() {
			detail["Destination"] = model.PlaceEC2
		} else if m.State.Warmed() {
			detail["Destination"] = model.PlacePool
		}
	}
	if event := map[eventbus.Kind]string{launchSucceeded: launchedEvent, terminationSucceeded: terminatedEvent}[kind]; event != "" {
		if err := notify(tx, g, event, store.ScalingActivities.Get(tx, m.Activity)); err != nil {
			return err
		}
	}
	return eventbus.Keep(tx, kind.Event(g.Owned, tx.Now(), []string{groupARN(g)}, detail))
}

// reason returns EC2's state reason for an instance.
func reason(r store.Reader, instance string) string {
	if i := store.Instances.Get(r, instance); i != nil {
		return model.StateReasonOf(i).Message
	}
	return "the instance no longer exists"
}

// Look returns the current state of a group, or nil if the group does not exist.
func Look(r store.Reader, id string) *rules.Group {
	row := store.ScalingGroups.Get(r, id)
	if row == nil {
		return nil
	}
	g := &rules.Group{ScalingGroup: row, Zones: row.Zones}
	// A small cloud has zones without hosts. Launches there would always fail, and Terraform gives up at the first
	// failure.
	if some := without(row.Zones, func(z string) bool { return !store.HostsByZone.Has(r, store.Key(row.Region, z)) }); len(some) > 0 {
		g.Zones = some
	}
	for _, name := range ptr.Val(row.Refreshing()).Alarms {
		if ptr.Val(alarm.Get(r, row.Owned, name)).State == model.AlarmFires {
			g.Alarmed = name
		}
	}
	for m := range store.ScalingInstancesByGroup.All(r, id) {
		g.Members = append(g.Members, observe(r, row, m))
	}
	return g
}
