// Package alarm implements CloudWatch alarms within a transaction. Other services use it to create their own alarms,
// and to register alarm actions.
//
// For example, Auto Scaling's target tracking creates its alarms with Put, with the policy's ARN in OnAlarm, and adds
// "autoscaling" to Actions. That action's Do is called when the alarm fires, and every minute while it stays in that
// state.
package alarm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// MaxAlarms limits an account's alarms in a region.
const MaxAlarms = 5000

// ID is the key of an alarm's row.
func ID(of model.Owned, name string) string { return store.Key(of.Account, of.Region, name) }

// Get returns an alarm, or nil.
func Get(r store.Reader, of model.Owned, name string) *model.Alarm {
	return store.Alarms.Get(r, ID(of, name))
}

// Put creates an alarm, or updates the alarm with the same name and keeps its state and tags. The caller sets the
// fields that a user may set. N and Queries (or Rule) are required. Put sorts each metric's dimensions.
func Put(tx *store.Tx, a model.Alarm) error {
	a.ID = ID(a.Owned, a.Name)
	a.Configured = tx.Now()
	if a.M == 0 {
		a.M = a.N
	}
	a.Queries = slices.Clone(a.Queries)
	for i := range a.Queries {
		a.Queries[i].Metric.Dimensions = Ordered(a.Queries[i].Metric.Dimensions)
	}
	old, summary := store.Alarms.Get(tx, a.ID), "updated"
	if old != nil {
		a.State, a.Reason, a.ReasonData, a.Updated, a.Turned, a.Tags = old.State, old.Reason, old.ReasonData, old.Updated, old.Turned, old.Tags
	} else {
		if store.AlarmsByOwner.Count(tx, store.Key(a.Account, a.Region)) >= MaxAlarms {
			return apierr.New("LimitExceeded",
				"The account already has %d alarms in %s, the maximum allowed. Delete alarms that you no longer need.", MaxAlarms, a.Region)
		}
		summary = "created"
		a.State, a.Reason, a.Updated, a.Turned = model.AlarmNoData, "Unchecked: Initial alarm creation", tx.Now(), tx.Now()
	}
	if err := store.Alarms.Put(tx, &a); err != nil {
		return err
	}
	return note(tx, &a, "ConfigurationUpdate", fmt.Sprintf("Alarm %q %s", a.Name, summary), configured(&a, strings.ToUpper(summary[:1])+summary[1:]))
}

// Remove deletes an alarm. It succeeds if the alarm does not exist.
func Remove(tx *store.Tx, of model.Owned, name string) error {
	a := Get(tx, of, name)
	if a == nil {
		return nil
	}
	if err := store.Alarms.Delete(tx, a.ID); err != nil {
		return err
	}
	return note(tx, a, "ConfigurationUpdate", fmt.Sprintf("Alarm %q deleted", a.Name), configured(a, "Deleted"))
}

// Ordered returns dimensions sorted by name, as rows and series store them.
func Ordered(of []model.Dimension) []model.Dimension {
	return slices.SortedFunc(slices.Values(of), func(a, b model.Dimension) int { return strings.Compare(a.Name, b.Name) })
}

// Of yields an account's alarms in a region in order of name, starting at from.
func Of(r store.Reader, of model.Owned, from string) func(func(*model.Alarm) bool) {
	return func(yield func(*model.Alarm) bool) {
		for a := range store.Alarms.From(r, ID(of, from)) {
			if a.Owned != of || !yield(a) {
				return
			}
		}
	}
}
