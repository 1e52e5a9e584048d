// Package alarm has what CloudWatch's alarms do within a transaction. Others make alarms of their own with it, and add
// what alarms may do.
//
// Auto Scaling's target tracking, as an example, makes its alarms with Put, whose OnAlarm has the policy's ARN, and adds
// "autoscaling" to Actions; when the alarm fires, and each minute for as long as it does, its Do is called.
package alarm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// MaxAlarms is how many an account may have in a region.
const MaxAlarms = 5000

// ID is the key of an alarm's row.
func ID(of model.Owned, name string) string { return store.Key(of.Account, of.Region, name) }

// Get returns an alarm, or nil.
func Get(r store.Reader, of model.Owned, name string) *model.Alarm {
	return store.Alarms.Get(r, ID(of, name))
}

// Put makes an alarm, or gives the one of its name new settings: state and tags stay. The caller sets what a user may set, of
// which N and Queries (or Rule) are needed; the dimensions of a metric are put in order.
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

// Remove deletes an alarm. One that is not there is no error.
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

// Ordered returns dimensions by their names, as rows and series have them.
func Ordered(of []model.Dimension) []model.Dimension {
	return slices.SortedFunc(slices.Values(of), func(a, b model.Dimension) int { return strings.Compare(a.Name, b.Name) })
}

// Of yields an account's alarms in a region by name, from one on.
func Of(r store.Reader, of model.Owned, from string) func(func(*model.Alarm) bool) {
	return func(yield func(*model.Alarm) bool) {
		for a := range store.Alarms.From(r, ID(of, from)) {
			if a.Owned != of || !yield(a) {
				return
			}
		}
	}
}
