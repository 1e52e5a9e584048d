package autoscaling

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// shownFor is how long activities are kept, as at AWS. A group keeps at most its newest mostActivities.
	shownFor       = 6 * 7 * 24 * time.Hour
	mostActivities = 500
)

// begin creates an activity for an instance.
func begin(tx *store.Tx, g *model.ScalingGroup, m *model.ScalingInstance, what, cause string) *model.ScalingActivity {
	details := map[string]string{"Availability Zone": m.Zone}
	if i := store.Instances.Get(tx, m.ID); i != nil {
		details["Subnet ID"] = i.SubnetID
	}
	text, _ := json.Marshal(details) // encoding strings cannot fail
	return &model.ScalingActivity{
		ID: ids.UUID(), Owned: g.Owned, Group: g.ID, GroupName: g.Name, Instance: m.ID, What: what, Cause: cause, Details: string(text), Began: tx.Now(),
	}
}

// finish ends an activity; failure is empty if all went well.
func finish(tx *store.Tx, id, failure string) error {
	a := store.ScalingActivities.Get(tx, id)
	if a == nil || !a.Ended.IsZero() {
		return nil
	}
	next := *a
	next.Ended, next.Failure = tx.Now(), failure
	return store.ScalingActivities.Put(tx, &next)
}

func describeActivities(c *action.Call, in *autoscaling.DescribeScalingActivitiesType) (*autoscaling.ActivitiesType, error) {
	all := store.ScalingActivitiesByOwner.All(c, store.Key(c.Account, c.Region))
	if in.AutoScalingGroupName != nil {
		if g, err := groupNamed(c, *in.AutoScalingGroupName); err == nil {
			all = store.ScalingActivitiesByGroup.All(c, g.ID)
		} else if !ptr.Val(in.IncludeDeletedGroups) {
			return nil, err
		}
	}
	var rows []*model.ScalingActivity
	for a := range all {
		visible := ptr.Val(in.IncludeDeletedGroups) || store.ScalingGroups.Get(c, a.Group) != nil
		if visible && wanted(in.ActivityIds, a.ID) && ptr.Or(in.AutoScalingGroupName, a.GroupName) == a.GroupName {
			rows = append(rows, a)
		}
	}
	for _, f := range in.Filters {
		excludes, err := activityFilter(ptr.Val(f.Name), f.Values)
		if err != nil {
			return nil, err
		}
		rows = slices.DeleteFunc(rows, excludes)
	}
	// Activities in progress come first, then the newest.
	place := func(a *model.ScalingActivity) string {
		return fmt.Sprintf("%t %020d %s", !a.Ended.IsZero(), math.MaxInt64-a.Began.UnixNano(), a.ID)
	}
	shown, next, err := pageOf(c, "DescribeScalingActivities", rows, place, in.MaxRecords, in.NextToken)
	activities := kit.Map(shown, func(a *model.ScalingActivity) *autoscaling.Activity { return toActivity(c, a) })
	return &autoscaling.ActivitiesType{Activities: activities, NextToken: next}, err
}

// activityFilter returns a function that reports whether a filter excludes an activity. Time bounds are inclusive.
func activityFilter(name string, values []string) (func(*model.ScalingActivity) bool, error) {
	bound, err := time.Parse(time.RFC3339, strings.Join(values, ","))
	switch {
	case name == "Status":
		return func(a *model.ScalingActivity) bool { return !wanted(values, activityStatus(a)) }, nil
	case name != "StartTimeLowerBound" && name != "StartTimeUpperBound":
		return nil, invalid("The filter %q is not valid. Use Status, StartTimeLowerBound or StartTimeUpperBound.", apierr.Clip(name))
	case err != nil:
		return nil, invalid("The filter %s requires exactly one timestamp, such as 2026-01-31T08:00:00Z.", name)
	case name == "StartTimeLowerBound":
		return func(a *model.ScalingActivity) bool { return a.Began.Before(bound) }, nil
	}
	// Answers show milliseconds, and a bound that was copied from an answer must include its activity.
	return func(a *model.ScalingActivity) bool { return a.Began.Truncate(time.Millisecond).After(bound) }, nil
}

func activityStatus(a *model.ScalingActivity) string {
	switch {
	case a.Failure != "":
		return "Failed"
	case a.Ended.IsZero():
		return "InProgress"
	}
	return "Successful"
}

func toActivity(r store.Reader, a *model.ScalingActivity) *autoscaling.Activity {
	out := &autoscaling.Activity{
		ActivityId: &a.ID, AutoScalingGroupName: &a.GroupName, Description: &a.What, Cause: &a.Cause, StartTime: &a.Began, Details: &a.Details,
		StatusCode: new(activityStatus(a)), StatusMessage: ptr.NonZero(a.Failure), Progress: new(int64(50)),
	}
	if !a.Ended.IsZero() {
		out.EndTime, out.Progress = &a.Ended, new(int64(100))
	}
	if g := store.ScalingGroups.Get(r, a.Group); g == nil {
		out.AutoScalingGroupState = new("Deleted")
	} else {
		out.AutoScalingGroupARN = new(groupARN(g))
	}
	return out
}

// Prune deletes activities that are older than six weeks, and the oldest activities of a group that has too many.
func (r *Runner) Prune(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	groups := map[string][]*model.ScalingActivity{}
	for a := range store.ScalingActivities.List(db.Stale()) {
		if !a.Ended.IsZero() {
			groups[a.Group] = append(groups[a.Group], a)
		}
	}
	var old []string
	for _, all := range groups {
		slices.SortFunc(all, func(a, b *model.ScalingActivity) int { return b.Began.Compare(a.Began) })
		for n, a := range all {
			if n >= mostActivities || now.Sub(a.Ended) > shownFor {
				old = append(old, a.ID)
			}
		}
	}
	if len(old) == 0 {
		return 0, nil
	}
	return 0, db.Update(ctx, meta, func(tx *store.Tx) error {
		for _, id := range old[:min(len(old), 10_000)] {
			if err := store.ScalingActivities.Delete(tx, id); err != nil {
				return err
			}
		}
		return nil
	})
}
