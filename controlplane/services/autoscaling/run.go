package autoscaling

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Runner reconciles groups with their desired state. Each step is committed together with its effects, so nothing is
// launched twice, even if the leader changes.
type Runner struct{ *kit.Env }

var meta = store.Meta{Action: "AutoScaling", Actor: principal}

// Keys yields all groups.
func (r *Runner) Keys(v store.View) iter.Seq[string] {
	return reconcile.Where(store.ScalingGroups, store.ScalingGroups.List(v), nil)
}

// Hint reports the group of a row that was written.
func (r *Runner) Hint(v store.View, w store.Write, hint func(string)) {
	if _, g, _ := store.ScalingGroups.In(w); g != nil {
		hint(g.ID)
	}
	if _, m, _ := store.ScalingInstances.In(w); m != nil {
		hint(m.Group)
	}
	instance := ""
	if _, i, _ := store.Instances.In(w); i != nil {
		instance = i.ID
	}
	if _, b, _ := store.Boots.In(w); b != nil {
		instance = b.Instance
	}
	if was, is, ok := store.Targets.In(w); ok {
		instance = ptr.Val(cmp.Or(is, was)).Target
	}
	if instance != "" {
		if m := store.ScalingInstances.Get(v, instance); m != nil {
			hint(m.Group)
		}
	}
}

// failed is a launch error. The launch's writes are rolled back, and the failure is recorded afterwards.
type failed struct {
	zone string
	err  error
}

// Error implements error.
func (e *failed) Error() string { return e.zone + ": " + e.err.Error() }

// Do runs a group's due steps, and returns when the next step is due.
func (r *Runner) Do(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	for {
		g := Look(db.Stale(), id)
		if g == nil {
			return 0, nil
		}
		if store.Accounts.Get(db.Stale(), g.Account).Locked() {
			return time.Minute, nil
		}
		steps, again := rules.Next(g, now)
		if len(steps) == 0 {
			if again.IsZero() {
				return 0, nil
			}
			return max(again.Sub(now), time.Second), nil
		}
		if lifecycle.CloudIsOff(db.Stale()) {
			return 10 * time.Second, nil
		}
		err := db.Update(ctx, meta, func(tx *store.Tx) error { return r.turn(ctx, tx, id, now) })
		if f, ok := errors.AsType[*failed](err); ok {
			r.Log.Warn("Auto Scaling group failed to launch an instance", "group", id, "zone", f.zone, "err", f.err)
			err = db.Update(ctx, meta, func(tx *store.Tx) error { return setBack(tx, id, f, now) })
		}
		if err != nil {
			return 0, err
		}
	}
}

// turn runs a group's next steps. A step that can fail for lack of capacity is the only step of its turn.
func (r *Runner) turn(ctx context.Context, tx *store.Tx, id string, now time.Time) error {
	g := Look(tx, id)
	if g == nil {
		return nil
	}
	steps, _ := rules.Next(g, now)
	control, err := controlMembers(ctx, r.Env, tx, g.ScalingGroup)
	if err != nil {
		return err
	}
	for _, s := range steps {
		switch {
		case s.Do == rules.Launch:
			err = r.launch(control, g, s, now)
		case s.Do == rules.Wake:
			err = wake(control, g, s, now)
		case s.Instance == "":
			err = changeGroup(tx, *store.ScalingGroups.Get(tx, id), s, now)
		default:
			err = changeMember(control, g, s, now)
		}
		if err != nil && (s.Do == rules.Launch || s.Do == rules.Wake) {
			return &failed{s.Zone, err}
		} else if err != nil {
			return err
		}
	}
	return nil
}

func changeGroup(tx *store.Tx, g model.ScalingGroup, s rules.Step, now time.Time) error {
	switch s.Do {
	case rules.Remove:
		return removeGroup(tx, &g)
	case rules.Recover:
		g.Setbacks = rules.Recovered(&g, s.Zone)
	case rules.RemovePool:
		g.Pool = model.WarmPool{}
	case rules.Cool:
		g.Cooling, g.Cooled = 0, rules.After(now, g.Cooling)
	case rules.Schedule:
		runSchedule(&g, s.Name, now)
	case rules.Progress:
		if err := progress(tx, &g, *s.Refresh); err != nil {
			return err
		}
	}
	return store.ScalingGroups.Put(tx, &g)
}

func changeMember(control memberControl, g *rules.Group, s rules.Step, now time.Time) error {
	tx := control.root.Tx
	row, m := *store.ScalingGroups.Get(tx, g.ID), *store.ScalingInstances.Get(tx, s.Instance)
	switch s.Do {
	case rules.Move:
		if s.To == model.WarmedPending {
			return depart(tx, &row, &m, s.To, "Moving EC2 instance to the warm pool: ", row.Cause)
		}
		return move(control, &row, &m, s.To, now)
	case rules.Expire:
		return release(tx, &m, s.Name, hookNamed(&row, s.Name).Continue)
	case rules.Condemn:
		m.Unhealthy = s.Why
	case rules.Terminate:
		if seen := observe(tx, &row, &m); m.Unhealthy != "" && m.Unhealthy != byUser && rules.Short(&seen, now) {
			row.Setbacks = rules.Failed(&row, m.Zone, true, now)
			if err := store.ScalingGroups.Put(tx, &row); err != nil {
				return err
			}
		}
		cause := fmt.Sprintf("At %s an instance was taken out of service in response to %s.", stamp(now), s.Why)
		if s.Why == rules.Difference {
			cause = fmt.Sprintf("%s At %s an instance was taken out of service in response to %s, shrinking the capacity from %d to %d. At %[2]s instance %[6]s was selected for termination.", row.Cause, stamp(now), s.Why, capacity(g), row.Desired, m.ID)
		}
		return leave(tx, &row, &m, cause)
	case rules.End:
		return control.terminate(m.ID)
	case rules.Forget:
		var err error
		if m.State == model.MemberDetaching {
			err = setGroupTags(tx, &row, m.ID, false)
		} else {
			err = announce(tx, &row, &m, terminationSucceeded, map[string]string{"ActivityId": m.Activity})
		}
		return errors.Join(err, finish(tx, m.Activity, ""), store.ScalingInstances.Delete(tx, m.ID))
	}
	return store.ScalingInstances.Put(tx, &m)
}

// capacity counts the capacity units that are in service or pending.
func capacity(g *rules.Group) (n int) {
	for _, m := range g.Members {
		if m.State.Counts() {
			n += m.Units()
		}
	}
	return n
}

// launch launches instances of the first option that has capacity, with the permissions of the group's delegation.
func (r *Runner) launch(control memberControl, g *rules.Group, s rules.Step, now time.Time) (noRoom error) {
	settings := nextLaunch(g.ScalingGroup)
	c, err := r.ActFor(control.root, control.root.Tx, g.Owned, settings.ActsFor, groupARN(settings))
	if err != nil {
		return err
	}
	options, err := launchOptions(r.Env, c, settings)
	if err != nil {
		return err
	}
	for _, option := range options {
		in, from, err := launchRequest(c, settings, option, s.Zone, emptiestSubnet(c, settings, s.Zone))
		if err != nil {
			return err
		}
		in.MaxCount = new(int64(s.Count))
		if s.Spot {
			in.InstanceMarketOptions = spotAt(settings.Mixed.MaxPrice)
		}
		out, err := kit.Do[gen.Reservation](r.Env, c, "ec2:RunInstances", in)
		// Nothing was written after these errors. An option is Unsupported in a zone without hosts of its architecture.
		if apierr.Is(err, "InsufficientInstanceCapacity") || apierr.Is(err, "SpotMaxPriceTooLow") || apierr.Is(err, "Unsupported") {
			noRoom = err
			continue
		} else if err != nil {
			return err
		}
		return launched(control, g, s, out.Instances, model.ScalingInstance{Launch: from, Weight: option.Weight, State: s.To, Since: now, Joined: now})
	}
	return noRoom
}

// launched puts new instances into their group.
func launched(control memberControl, g *rules.Group, s rules.Step, made []*gen.Instance, like model.ScalingInstance) error {
	tx, row := control.root.Tx, *g.ScalingGroup
	if b := rules.Failing(&row, s.Zone); b != nil && !b.Died {
		row.Setbacks = rules.Recovered(&row, s.Zone)
		if err := store.ScalingGroups.Put(tx, &row); err != nil {
			return err
		}
	}
	what, cause := "Launching a new EC2 instance: ", fmt.Sprintf("At %s an instance was started in response to %s", stamp(tx.Now()), s.Why)
	if s.To.Warmed() {
		what = "Launching a new EC2 instance into warm pool: "
	} else if s.Why == rules.Difference {
		cause = fmt.Sprintf("%s %s, increasing the capacity from %d to %d", row.Cause, cause, capacity(g), capacity(g)+len(made)*like.Units())
	}
	for _, x := range made {
		if err := control.tag(*x.InstanceId, propagatedTags(&row)); err != nil {
			return err
		}
		if err := join(tx, &row, store.Instances.Get(tx, *x.InstanceId), like, what, cause+"."); err != nil {
			return err
		}
	}
	return nil
}

// wake starts an instance from the warm pool.
func wake(control memberControl, g *rules.Group, s rules.Step, now time.Time) error {
	tx := control.root.Tx
	if err := control.start(s.Instance); err != nil {
		return err
	}
	m := *store.ScalingInstances.Get(tx, s.Instance)
	m.State, m.Since, m.Origin = model.MemberPending, now, model.PlacePool
	return record(tx, g.ScalingGroup, &m, "Launching a new EC2 instance from warm pool: ", fmt.Sprintf("%s At %s an instance was started in response to %s.", g.Cause, stamp(now), rules.Difference))
}

// setBack records a failed launch, which determines when the zone is tried again.
func setBack(tx *store.Tx, id string, f *failed, now time.Time) error {
	g := store.ScalingGroups.Get(tx, id)
	if g == nil {
		return nil
	}
	next := *g
	next.Setbacks = rules.Failed(g, f.zone, false, now)
	why := explainFailure(f.err)
	cause := fmt.Sprintf("%s At %s an instance was started in response to %s.", g.Cause, stamp(tx.Now()), rules.Difference)
	a := begin(tx, g, &model.ScalingInstance{Zone: f.zone}, "Launching a new EC2 instance.  Status Reason: "+why, cause)
	a.Ended = a.Began
	a.Failure = fmt.Sprintf("%s Launching EC2 instance failed. The zone %s will be retried at %s.",
		why, f.zone, stamp(rules.Failing(&next, f.zone).Until))
	return errors.Join(store.ScalingGroups.Put(tx, &next), store.ScalingActivities.Put(tx, a), notify(tx, g, launchFailed, a))
}

// observe returns a member with its state in EC2 and its health in the load balancers.
func observe(r store.Reader, g *model.ScalingGroup, m *model.ScalingInstance) rules.Member {
	out := rules.Member{ScalingInstance: m, EC2: model.StateTerminated, Launched: m.Joined, Ended: true}
	number, _ := strconv.ParseInt(m.Launch.Version, 10, 64)
	if v := store.LaunchTemplateVersions.Get(r, store.TemplateVersion(m.Launch.Template, number)); v != nil {
		out.Source = v.Created
	}
	if l := configurationNamed(r, m.Owned, m.Launch.Configuration); l != nil {
		out.Source = l.Created
	}
	i := store.Instances.Get(r, m.ID)
	if i == nil {
		return out
	}
	out.EC2, out.Launched = lifecycle.State(r, i), i.Created
	out.Ended = model.StateReasonOf(i).Code == "Client.UserInitiatedShutdown"
	out.Spot, out.AtRisk = i.Spot.Request != "", !i.Spot.AtRisk.IsZero()
	out.Impaired, out.Lost = lifecycle.ImpairedSince(r, i), !ptr.Val(store.Hosts.Get(r, ptr.Val(lifecycle.Boot(r, i)).Host)).Up
	if b := lifecycle.Boot(r, i); b != nil && b.Restart.ByHost && b.Restart.Count == 0 {
		out.Restarted = b.Restart.Begun
		if b.Waits() {
			out.Restarted = r.Now()
		}
	}
	for _, group := range g.TargetGroups {
		switch balancing.HealthOf(r, group, m.ID).State {
		case balancing.Initial:
			out.Unchecked = true
		case balancing.Unhealthy:
			out.Failing = true
		case balancing.Draining:
			out.Draining = true
		}
	}
	return out
}
