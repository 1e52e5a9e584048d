package autoscaling

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // any server that becomes leader must know every time zone

	"github.com/robfig/cron/v3"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxSchedules, maxBatch = 125, 50

func registerSchedules(r *registry) {
	wire.Handle(r, writes("PutScheduledUpdateGroupAction", groupResource), putSchedule)
	wire.Handle(r, writes("DeleteScheduledAction", groupResource), deleteSchedule)
	wire.Handle(r, writes("BatchPutScheduledUpdateGroupAction", groupResource), putSchedules)
	wire.Handle(r, writes("BatchDeleteScheduledAction", groupResource), deleteSchedules)
	wire.Handle(r, reads("DescribeScheduledActions", groupResource), describeSchedules)
}

// sunday replaces 7, which Unix cron allows for Sunday, with the 0 that the parser requires.
var sunday = strings.NewReplacer("-7", "-6,0", "/7", "/7", "7", "0")

// recurs returns an action's next occurrence after the given time, or zero if there is none.
func recurs(s model.ScheduledAction, after time.Time) time.Time {
	fields := strings.Fields(s.Recurrence)
	zone, err := time.LoadLocation(s.TimeZone)
	if err != nil || len(fields) != 5 || len(s.Recurrence) > 255 || s.TimeZone == "Local" {
		return time.Time{}
	}
	fields[4] = sunday.Replace(fields[4])
	times, err := cron.NewParser(cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow).Parse(strings.Join(fields, " "))
	if err != nil {
		return time.Time{}
	}
	return times.Next(after.In(zone)).UTC()
}

func putSchedule(c *action.Call, in *autoscaling.PutScheduledUpdateGroupActionType) (*autoscaling.PutScheduledUpdateGroupActionResult, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		s := model.ScheduledAction{
			ID: ids.UUID(), Name: *in.ScheduledActionName, End: ptr.Val(in.EndTime), Recurrence: ptr.Val(in.Recurrence), TimeZone: ptr.Val(in.TimeZone),
			Min: ptr.Or(in.MinSize, -1), Max: ptr.Or(in.MaxSize, -1), Desired: ptr.Or(in.DesiredCapacity, -1),
		}
		s.Next = ptr.Or(cmp.Or(in.StartTime, in.Time), recurs(s, c.Now()))
		if n := scheduleNamed(g, s.Name); n >= 0 {
			s.ID = g.Schedules[n].ID
		}
		g.Schedules = append(without(g.Schedules, func(o model.ScheduledAction) bool { return o.ID == s.ID }), s)
		switch {
		case s.Recurrence != "" && recurs(s, c.Now()).IsZero():
			return invalid("Given recurrence string: %s is invalid. "+
				"Use five fields, such as '30 8 * * 1-5', and a time zone name such as Europe/Berlin.", apierr.Clip(s.Recurrence))
		case !s.Next.After(c.Now()):
			return invalid("A scheduled action requires a recurrence, or a start time that is not in the past.")
		case !s.End.IsZero() && s.End.Before(s.Next):
			return invalid("Given end time must be after start time.")
		case cmp.Or(in.MinSize, in.MaxSize, in.DesiredCapacity) == nil:
			return invalid("At least one of max, min or desired must be specified.")
		case len(g.Schedules) > maxSchedules:
			return apierr.New("LimitExceeded", "A group may have at most %d scheduled actions.", maxSchedules)
		}
		bounds := &model.ScalingGroup{CapacityType: g.CapacityType, Min: ptr.Val(in.MinSize), Max: ptr.Or(in.MaxSize, maxCapacity(g))}
		return cmp.Or(checkName(s.Name), checkName(cmp.Or(s.TimeZone, "UTC")), resized(bounds, in.DesiredCapacity))
	})
}

func scheduleNamed(g *model.ScalingGroup, name string) int {
	return slices.IndexFunc(g.Schedules, func(s model.ScheduledAction) bool { return s.Name == name })
}

// ifSet is nil for -1.
func ifSet(n int64) *int64 {
	if n < 0 {
		return nil
	}
	return &n
}

// runSchedule runs a due action, unless scheduled actions are suspended, and advances it to its next occurrence. If the
// action sets only one bound, the other bound moves as far as needed to keep min <= max.
func runSchedule(g *model.ScalingGroup, name string, now time.Time) {
	s := g.Schedules[scheduleNamed(g, name)]
	was := g.Desired
	if g.Does("ScheduledActions") {
		g.Max = ptr.Or(ifSet(s.Max), max(g.Max, s.Min))
		g.Min = ptr.Or(ifSet(s.Min), min(g.Min, g.Max))
		g.Desired = max(g.Min, min(ptr.Or(ifSet(s.Desired), was), g.Max))
		g.Cause = fmt.Sprintf("At %s the scheduled action %s set min: %d, max: %d, changing the desired capacity from %d to %d.", stamp(now), name, g.Min, g.Max, was, g.Desired)
	}
	g.Schedules = without(g.Schedules, func(o model.ScheduledAction) bool { return o.ID == s.ID })
	if s.Next = recurs(s, now); !s.Next.IsZero() && (s.End.IsZero() || !s.Next.After(s.End)) {
		g.Schedules = append(g.Schedules, s)
	}
}

func deleteSchedule(c *action.Call, in *autoscaling.DeleteScheduledActionType) (*autoscaling.DeleteScheduledActionResult, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		n := scheduleNamed(g, *in.ScheduledActionName)
		if n < 0 {
			return invalid("Scheduled action name not found - %s", apierr.Clip(*in.ScheduledActionName))
		}
		g.Schedules = slices.Concat(g.Schedules[:n], g.Schedules[n+1:])
		return nil
	})
}

// batch applies up to 50 changes to a group's schedule. Each change can fail independently.
func batch(c *action.Call, group *string, n int, do func(k int) (name *string, err error)) ([]*autoscaling.FailedScheduledUpdateGroupActionRequest, error) {
	if _, err := groupNamed(c, *group); err != nil {
		return nil, err
	}
	if n > maxBatch {
		return nil, invalid("A batch may have at most %d scheduled actions.", maxBatch)
	}
	refused := []*autoscaling.FailedScheduledUpdateGroupActionRequest{}
	for k := range n {
		name, err := do(k)
		if e, ok := errors.AsType[*apierr.Error](err); ok {
			refused = append(refused, &autoscaling.FailedScheduledUpdateGroupActionRequest{ScheduledActionName: name, ErrorCode: &e.Code, ErrorMessage: &e.Message})
		} else if err != nil {
			return nil, err
		}
	}
	return refused, nil
}

func putSchedules(c *action.Call, in *autoscaling.BatchPutScheduledUpdateGroupActionType) (*autoscaling.BatchPutScheduledUpdateGroupActionAnswer, error) {
	refused, err := batch(c, in.AutoScalingGroupName, len(in.ScheduledUpdateGroupActions), func(k int) (*string, error) {
		s := in.ScheduledUpdateGroupActions[k]
		_, err := putSchedule(c, &autoscaling.PutScheduledUpdateGroupActionType{
			AutoScalingGroupName: in.AutoScalingGroupName, ScheduledActionName: s.ScheduledActionName, StartTime: s.StartTime, EndTime: s.EndTime, Recurrence: s.Recurrence,
			TimeZone: s.TimeZone, MinSize: s.MinSize, MaxSize: s.MaxSize, DesiredCapacity: s.DesiredCapacity,
		})
		return s.ScheduledActionName, err
	})
	return &autoscaling.BatchPutScheduledUpdateGroupActionAnswer{FailedScheduledUpdateGroupActions: refused}, err
}

func deleteSchedules(c *action.Call, in *autoscaling.BatchDeleteScheduledActionType) (*autoscaling.BatchDeleteScheduledActionAnswer, error) {
	refused, err := batch(c, in.AutoScalingGroupName, len(in.ScheduledActionNames), func(k int) (*string, error) {
		name := &in.ScheduledActionNames[k]
		_, err := deleteSchedule(c, &autoscaling.DeleteScheduledActionType{AutoScalingGroupName: in.AutoScalingGroupName, ScheduledActionName: name})
		return name, err
	})
	return &autoscaling.BatchDeleteScheduledActionAnswer{FailedScheduledActions: refused}, err
}

func describeSchedules(c *action.Call, in *autoscaling.DescribeScheduledActionsType) (*autoscaling.ScheduledActionsType, error) {
	groups, err := groupsNamed(c, in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	var all []*autoscaling.ScheduledUpdateGroupAction
	for _, g := range groups {
		for _, s := range g.Schedules {
			if !wanted(in.ScheduledActionNames, s.Name) || (len(in.ScheduledActionNames) == 0 && (s.Next.Before(ptr.Val(in.StartTime)) || s.Next.After(ptr.Or(in.EndTime, s.Next)))) {
				continue
			}
			all = append(all, &autoscaling.ScheduledUpdateGroupAction{
				AutoScalingGroupName: &g.Name, ScheduledActionName: &s.Name, Time: &s.Next, StartTime: &s.Next, EndTime: ifTime(s.End), Recurrence: ptr.NonZero(s.Recurrence), TimeZone: ptr.NonZero(s.TimeZone),
				ScheduledActionARN: new(arnInGroup(g, "scheduledUpdateGroupAction", s.ID) + ":scheduledActionName/" + s.Name),
				MinSize:            ifSet(s.Min), MaxSize: ifSet(s.Max), DesiredCapacity: ifSet(s.Desired),
			})
		}
	}
	rows, next, err := pageOf(c, "DescribeScheduledActions", all, func(s *autoscaling.ScheduledUpdateGroupAction) string {
		return store.Key(*s.AutoScalingGroupName, *s.ScheduledActionName)
	}, in.MaxRecords, in.NextToken)
	return &autoscaling.ScheduledActionsType{ScheduledUpdateGroupActions: rows, NextToken: next}, err
}

func ifTime(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}
