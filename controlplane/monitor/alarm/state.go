package alarm

import (
	"context"
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Actions has the alarm actions, by the service in their ARNs, such as "autoscaling" in arn:aws:autoscaling:...
// Services add their actions when they are registered, before the first call.
type Actions struct{ of map[string]Action }

// Action is one service's implementation of alarm actions.
type Action struct {
	// Check returns an error if an alarm may not use an ARN as an action. Nil accepts all ARNs.
	Check func(r store.Reader, a *model.Alarm, arn string) error
	// Allowed returns an error unless the user or role that the alarm acts for may take the action. It is asked when
	// the alarm is saved, and before each Do. Nil is for notifications, which need no permission.
	Allowed func(ctx context.Context, tx *store.Tx, a *model.Alarm, arn string) error
	// Do runs the action in the transaction that changes the alarm's state. It must return any error before it writes,
	// because the state changes anyway. The error is recorded in the alarm's history.
	Do func(ctx context.Context, tx *store.Tx, h Happened) error
	// Repeats has Do called every minute while the alarm stays in its state. A call that changes nothing causes no
	// write.
	Repeats bool
}

// Happened describes an alarm that has entered a state, or remains in it.
type Happened struct {
	Alarm *model.Alarm // as it is now
	ARN   string       // the action's ARN
	Was   string       // the previous state; equal to the current state if the alarm remains in it
	// Value is the newest value that was compared. It is nil if there was none, or if a user set the state.
	Value *float64
}

// Add registers a service's action.
func (x *Actions) Add(service string, a Action) {
	if x.of == nil {
		x.of = map[string]Action{}
	}
	x.of[service] = a
}

// serviceOf is more lenient than arn.Parse, because stored alarms may name another partition.
func serviceOf(arn string) string {
	if parts := strings.SplitN(arn, ":", 4); len(parts) == 4 && parts[0] == "arn" {
		return parts[2]
	}
	return ""
}

// NeedsPermission reports whether an action is more than a notification.
func (x *Actions) NeedsPermission(target string) bool { return x.of[serviceOf(target)].Allowed != nil }

// Allowed returns an error unless the user or role that an alarm acts for may take an action.
func (x *Actions) Allowed(ctx context.Context, tx *store.Tx, a *model.Alarm, target string) error {
	if !x.NeedsPermission(target) {
		return nil
	}
	return x.of[serviceOf(target)].Allowed(ctx, tx, a, target)
}

// Check returns an error if an alarm may not use an ARN as an action.
func (x *Actions) Check(r store.Reader, a *model.Alarm, arn string) error {
	do, ok := x.of[serviceOf(arn)]
	switch {
	case serviceOf(arn) == "":
		return fmt.Errorf("%q is not a valid ARN", arn)
	case !ok:
		return fmt.Errorf("the alarm action %s is not supported; use an SNS topic or arn:aws:mica:::webhook/URL", arn)
	case do.Check == nil:
		return nil
	}
	return do.Check(r, a, arn)
}

// State is an alarm's new state.
type State struct {
	Value  string // AlarmOK, AlarmFires or AlarmNoData
	Reason string
	Data   string // JSON: StateReasonData
	// Newest is the newest value that was compared.
	Newest *float64
}

// Set changes an alarm's state, and runs the actions of the new state unless the alarm is Quiet or suppressed. If the
// state is unchanged, Set writes only the reason.
func (x *Actions) Set(ctx context.Context, tx *store.Tx, a *model.Alarm, to State) error {
	next := *a
	next.State, next.Reason, next.ReasonData, next.Updated = to.Value, to.Reason, to.Data, tx.Now()
	if a.State == to.Value {
		return store.Alarms.Put(tx, &next)
	}
	next.Turned = tx.Now()
	next.Held, _ = held(tx, &next, tx.Now())
	if err := store.Alarms.Put(tx, &next); err != nil {
		return err
	}
	if err := note(tx, &next, "StateUpdate", fmt.Sprintf("Alarm updated from %s to %s", a.State, to.Value), turned(a, &next)); err != nil {
		return err
	}
	return x.act(ctx, tx, &next, a.State, to.Newest, false)
}

// Stay runs the repeating actions of an alarm that remains in its state.
func (x *Actions) Stay(ctx context.Context, tx *store.Tx, a *model.Alarm, newest *float64) error {
	return x.act(ctx, tx, a, a.State, newest, true)
}

// Repeats reports whether an alarm has a repeating action for its current state.
func (x *Actions) Repeats(a *model.Alarm) bool {
	for _, arn := range a.Does(a.State) {
		if !a.Quiet && x.of[serviceOf(arn)].Repeats {
			return true
		}
	}
	return false
}

func (x *Actions) act(ctx context.Context, tx *store.Tx, a *model.Alarm, was string, newest *float64, again bool) error {
	if a.Quiet || a.Held != "" {
		return nil
	}
	for _, arn := range a.Does(a.State) {
		do, ok := x.of[serviceOf(arn)]
		if again && !do.Repeats {
			continue
		}
		err := fmt.Errorf("the service %q is not supported", serviceOf(arn))
		if ok {
			err = x.Allowed(ctx, tx, a, arn)
		}
		if err == nil {
			err = do.Do(ctx, tx, Happened{Alarm: a, ARN: arn, Was: was, Value: newest})
		}
		if again {
			continue // only the first run is recorded in the history
		}
		if err := note(tx, a, "Action", acted(arn, err), actionData(a, arn, err)); err != nil {
			return err
		}
	}
	return nil
}
