package runlimit

import (
	"context"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/activity"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Loop returns the control loop that enforces the limits. Its keys are the instances that have a limit. It keeps nothing in
// memory, so a new leader continues where the old one stopped. If metrics is nil, no instance is idle.
func Loop(metrics metric.Reader) reconcile.Loop {
	return reconcile.Loop{Name: "run limit", Keys: limited, Hint: hint, Do: enforcer{metrics}.do, Interval: 10 * time.Minute, Workers: 4,
		Account: store.Instances.Account, Urgent: true}
}

func runningIn(r store.Reader, account string) iter.Seq[*model.Instance] {
	return store.InstancesByRunning.Prefix(r, store.Key(account, ""))
}

func limited(v store.View) iter.Seq[string] {
	ids := map[string]bool{}
	for i := range store.InstancesByRunLimit.Prefix(v, "") {
		ids[i.ID] = true
	}
	for row := range store.RunLimits.List(v) {
		for i := range runningIn(v, row.Account) {
			ids[i.ID] = true
		}
	}
	return maps.Keys(ids)
}

func hint(v store.View, w store.Write, hint func(string)) {
	if _, i, _ := store.Instances.In(w); i != nil && (i.HasRunLimitTags() || store.RunLimits.Get(v, i.Account) != nil) {
		hint(i.ID)
	}
	if _, row, _ := store.RunLimits.In(w); row != nil {
		for i := range runningIn(v, row.Account) {
			hint(i.ID)
		}
	}
}

type enforcer struct{ metrics metric.Reader }

// do ends an instance if a limit is reached. Otherwise it returns the time until that can happen.
func (e enforcer) do(ctx context.Context, db store.DB, id string, now time.Time) (wait time.Duration, err error) {
	v := db.Stale()
	i := store.Instances.Get(v, id)
	if i == nil || !v.Knows(schema.RunLimits) {
		return 0, nil
	}
	r, b := rulesOf(i, OfAccount(v, i.Account)), lifecycle.Boot(v, i)
	if !r.expires.IsZero() {
		if wait = r.expires.Sub(now); wait <= 0 {
			if !r.onExpiry.terminate && lifecycle.State(v, i) == model.StatePending && b.IsFirst() {
				return 5 * time.Second, nil // as in StopInstances: its root volume may not exist yet
			}
			return 0, end(ctx, db, i, r, r.onExpiry)
		}
	}
	if r.idle > 0 && e.metrics != nil && b != nil {
		left, err := e.idleLeft(ctx, i, b.VCPUs, r.idle, now)
		if err != nil {
			return 0, err
		}
		if left <= 0 {
			return 0, end(ctx, db, i, r, r.onIdle)
		}
		if wait == 0 || left < wait {
			wait = left
		}
	}
	return min(wait, time.Hour), nil
}

// idleLeft returns zero if an instance has been idle for a duration. Otherwise it returns how long to wait for the next check.
func (e enforcer) idleLeft(ctx context.Context, i *model.Instance, vCPUs int, idle time.Duration, now time.Time) (time.Duration, error) {
	n := int((idle + activity.Step - 1) / activity.Step)
	from := activity.Reported(now).Add(-time.Duration(n) * activity.Step)
	if from.Before(i.LaunchTime) {
		return max(i.LaunchTime.Sub(from), time.Minute), nil
	}
	periods, err := activity.Read(ctx, e.metrics, i, from, n+1)
	if err != nil || periods[n].Busy(vCPUs) { // the last period is incomplete, but shows work that has just begun
		return time.Minute, err
	}
	for k, p := range slices.Backward(periods[:n]) {
		if !p.Idle(vCPUs) {
			return time.Duration(k)*activity.Step + time.Minute, nil
		}
	}
	return 0, nil
}

// end stops or terminates an instance, unless it was restarted or its limits changed since they were read. Such a change
// causes a new check.
func end(ctx context.Context, db store.DB, seen *model.Instance, r rules, e ending) error {
	return db.Update(ctx, store.Meta{Action: "EnforceRunLimit", Actor: "control"}, func(tx *store.Tx) error {
		i := store.Instances.Get(tx, seen.ID)
		if i == nil || !i.LaunchTime.Equal(seen.LaunchTime) || rulesOf(i, OfAccount(tx, i.Account)) != r {
			return nil
		}
		if e.terminate {
			return lifecycle.EndWithReason(tx, i, model.WantTerminated, e.reason)
		}
		if member := store.ScalingInstances.Get(tx, i.ID); member != nil && e.operator {
			why := "the operator's limit for this account stopped " + i.ID
			if err := lifecycle.SuspendScalingGroup(tx, store.ScalingGroups.Get(tx, member.Group), why); err != nil {
				return err
			}
		}
		return lifecycle.EndWithReason(tx, i, model.WantStopped, e.reason)
	})
}
