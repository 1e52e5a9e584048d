package nodes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (s *service) registerWindows(r *kit.Registry) {
	const kind = "maintenancewindow"
	wire.Handle(r, writes("CreateMaintenanceWindow", kind), s.createWindow)
	wire.Handle(r, writes("UpdateMaintenanceWindow", kind), updateWindow)
	wire.Handle(r, writes("DeleteMaintenanceWindow", kind), deleteWindow)
	wire.Handle(r, reads("GetMaintenanceWindow", kind), getWindow)
	wire.Handle(r, reads("DescribeMaintenanceWindows", kind), describeWindows)
	wire.Handle(r, reads("DescribeMaintenanceWindowsForTarget", kind), describeWindowsForTarget)
	wire.Handle(r, reads("DescribeMaintenanceWindowSchedule", kind), describeWindowSchedule)

	wire.Handle(r, writes("RegisterTargetWithMaintenanceWindow", kind), registerTarget)
	wire.Handle(r, writes("UpdateMaintenanceWindowTarget", kind), s.updateTarget)
	wire.Handle(r, writes("DeregisterTargetFromMaintenanceWindow", kind), deregisterTarget)
	wire.Handle(r, reads("DescribeMaintenanceWindowTargets", kind), describeTargets)

	wire.Handle(r, writes("RegisterTaskWithMaintenanceWindow", kind), s.registerTask)
	wire.Handle(r, writes("UpdateMaintenanceWindowTask", kind), s.updateTask)
	wire.Handle(r, writes("DeregisterTaskFromMaintenanceWindow", kind), deregisterTask)
	wire.Handle(r, reads("GetMaintenanceWindowTask", kind), getTask)
	wire.Handle(r, reads("DescribeMaintenanceWindowTasks", kind), describeTasks)
	r.Rehearse("ssm:RegisterTaskWithMaintenanceWindow", "ssm:UpdateMaintenanceWindowTask")

	wire.Handle(r, writes("CancelMaintenanceWindowExecution", kind), cancelOpening)
	wire.Handle(r, reads("GetMaintenanceWindowExecution", kind), getOpening)
	wire.Handle(r, reads("DescribeMaintenanceWindowExecutions", kind), describeOpenings)
	wire.Handle(r, reads("GetMaintenanceWindowExecutionTask", kind), getTaskRun)
	wire.Handle(r, reads("DescribeMaintenanceWindowExecutionTasks", kind), describeTaskRuns)
	wire.Handle(r, reads("GetMaintenanceWindowExecutionTaskInvocation", kind), getTaskInvocation)
	wire.Handle(r, reads("DescribeMaintenanceWindowExecutionTaskInvocations", kind), describeTaskInvocations)
}

func doesNotExist(what, id string) error {
	return apierr.New("DoesNotExistException", "The %s %s does not exist.", what, apierr.Clip(id))
}

// findWindow returns a copy of one of the caller's windows.
func findWindow(c *action.Call, id string) (*model.MaintenanceWindow, error) {
	w := store.MaintenanceWindows.Get(c, id)
	if w == nil || w.Owned != c.Owner() {
		return nil, doesNotExist("maintenance window", id)
	}
	next := *w
	next.Targets = slices.Clone(w.Targets)
	return &next, nil
}

func windows(c *action.Call) []*model.MaintenanceWindow {
	return slices.Collect(store.MaintenanceWindowsByOwner.All(c, ownerKey(c.Owner())))
}

// minuteFormat is how AWS writes the times of openings.
const minuteFormat = "2006-01-02T15:04Z07:00"

// localTime reads a time, which is in the zone unless it has an offset. An empty text is the zero time.
func localTime(text string, zone *time.Location) (time.Time, error) {
	for _, layout := range []string{time.RFC3339, minuteFormat, "2006-01-02T15:04:05", "2006-01-02T15:04", time.DateOnly} {
		if at, err := time.ParseInLocation(layout, text, zone); err == nil || text == "" {
			return at.UTC(), nil
		}
	}
	return time.Time{}, fmt.Errorf("%.40q is not a time such as 2027-01-31T22:00:00", text)
}

// nextOpening returns a window's first opening after a time, or the zero time.
func nextOpening(w *model.MaintenanceWindow, after time.Time) (next time.Time, err error) {
	zone, err := cron.Zone(w.TimeZone)
	if err != nil {
		return next, err
	}
	start, badStart := localTime(w.StartDate, zone)
	end, badEnd := localTime(w.EndDate, zone)
	if start.After(after) {
		after = start.Add(-time.Nanosecond)
	}

	schedule, err := cron.ParseSSM(w.Schedule)
	switch once, isOnce := strings.CutPrefix(w.Schedule, "at("); {
	case w.OffsetDays != 0 && !strings.HasPrefix(w.Schedule, "cron("):
		err = errors.New("ScheduleOffset needs a cron expression")
	case isOnce:
		next, err = localTime(strings.TrimSuffix(once, ")"), zone)
	case err != nil:
	case schedule.Rate() > 0:
		if next = cmp.Or(start, w.Created); !next.After(after) {
			next = next.Add(after.Sub(next).Truncate(schedule.Rate()) + schedule.Rate())
		}
	default:
		next = schedule.NextIn(zone, int(w.OffsetDays), after)
	}

	if err = cmp.Or(err, badStart, badEnd); err != nil || !w.Enabled || !next.After(after) || (!end.IsZero() && next.After(end)) {
		return time.Time{}, err
	}
	return next, nil
}

// saveWindow applies the members that a request has.
func saveWindow(c *action.Call, w *model.MaintenanceWindow, in *ssm.UpdateMaintenanceWindowRequest) (err error) {
	rescheduled := ptr.Or(in.Schedule, w.Schedule) != ptr.Val(store.MaintenanceWindows.Get(c, w.ID)).Schedule
	w.Name, w.Description = ptr.Or(in.Name, w.Name), ptr.Or(in.Description, w.Description)
	w.Schedule, w.TimeZone = ptr.Or(in.Schedule, w.Schedule), ptr.Or(in.ScheduleTimezone, w.TimeZone)
	w.StartDate, w.EndDate = ptr.Or(in.StartDate, w.StartDate), ptr.Or(in.EndDate, w.EndDate)
	w.Hours, w.CutoffHours, w.OffsetDays = ptr.Or(in.Duration, w.Hours), ptr.Or(in.Cutoff, w.CutoffHours), ptr.Or(in.ScheduleOffset, w.OffsetDays)
	w.AnyTarget, w.Enabled, w.Updated = ptr.Or(in.AllowUnassociatedTargets, w.AnyTarget), ptr.Or(in.Enabled, w.Enabled), c.Now()

	switch w.Due, err = nextOpening(w, c.Now()); {
	case err != nil:
		return invalid("The schedule is not valid: %v.", err)
	case rescheduled && w.Enabled && w.Due.IsZero():
		return invalid("The window would never open. Check its schedule, its dates and its time zone, which is %s.", cmp.Or(w.TimeZone, "UTC"))
	case !validName.MatchString(w.Name):
		return invalid("A window's name must have 3 to 128 letters, digits and _.-")
	case w.CutoffHours >= w.Hours:
		return invalid("Cutoff must be less than Duration, or no task could start.")
	}
	return store.MaintenanceWindows.Put(c.Tx, w)
}

func (s *service) createWindow(c *action.Call, in *ssm.CreateMaintenanceWindowRequest) (*ssm.CreateMaintenanceWindowResult, error) {
	if !c.Knows(schema.Automation) {
		return nil, store.ErrUpgrading
	}
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err = cmp.Or(err, kit.CheckQuota(c, s.limits, &quotaWindows, len(windows(c)))); err != nil {
		return nil, err
	}

	w := &model.MaintenanceWindow{ID: ids.New("mw"), Owned: c.Owner(), Enabled: true, Tags: tags, Created: c.Now()}
	return &ssm.CreateMaintenanceWindowResult{WindowId: &w.ID}, saveWindow(c, w, kit.Alike[ssm.UpdateMaintenanceWindowRequest](in))
}

func updateWindow(c *action.Call, in *ssm.UpdateMaintenanceWindowRequest) (*ssm.UpdateMaintenanceWindowResult, error) {
	w, err := findWindow(c, *in.WindowId)
	if err != nil {
		return nil, err
	}
	if ptr.Val(in.Replace) {
		w = &model.MaintenanceWindow{ID: w.ID, Owned: w.Owned, Enabled: w.Enabled, Tags: w.Tags, Created: w.Created, Targets: w.Targets}
	}
	err = saveWindow(c, w, in)
	return kit.Alike[ssm.UpdateMaintenanceWindowResult](windowOf(w)), err
}

// deleteWindow lets the commands and automations finish that the window has started.
func deleteWindow(c *action.Call, in *ssm.DeleteMaintenanceWindowRequest) (*ssm.DeleteMaintenanceWindowResult, error) {
	out := &ssm.DeleteMaintenanceWindowResult{WindowId: in.WindowId}
	w, err := findWindow(c, *in.WindowId)
	if err != nil { // AWS reports success too
		return out, nil
	}

	for t := range store.WindowTasksByWindow.All(c, w.ID) {
		if err := store.WindowTasks.Delete(c.Tx, t.ID); err != nil {
			return nil, err
		}
	}
	for _, o := range openings(c, w) {
		if err := store.WindowOpenings.Delete(c.Tx, o.ID); err != nil {
			return nil, err
		}
	}
	return out, store.MaintenanceWindows.Delete(c.Tx, w.ID)
}

func openingText(w *model.MaintenanceWindow, at time.Time) *string {
	zone, err := cron.Zone(w.TimeZone)
	if err != nil || at.IsZero() {
		return nil
	}
	return new(at.In(zone).Format(minuteFormat))
}

func windowOf(w *model.MaintenanceWindow) *ssm.GetMaintenanceWindowResult {
	return &ssm.GetMaintenanceWindowResult{
		WindowId: &w.ID, Name: &w.Name, Description: optional(w.Description), StartDate: optional(w.StartDate), EndDate: optional(w.EndDate),
		Schedule: &w.Schedule, ScheduleTimezone: optional(w.TimeZone), ScheduleOffset: optional(w.OffsetDays), NextExecutionTime: openingText(w, w.Due),
		Duration: &w.Hours, Cutoff: &w.CutoffHours, AllowUnassociatedTargets: &w.AnyTarget, Enabled: &w.Enabled,
		CreatedDate: &w.Created, ModifiedDate: &w.Updated,
	}
}

func getWindow(c *action.Call, in *ssm.GetMaintenanceWindowRequest) (*ssm.GetMaintenanceWindowResult, error) {
	w, err := findWindow(c, *in.WindowId)
	if err != nil {
		return nil, err
	}
	return windowOf(w), nil
}

func (f *filter[R]) with(filters []*ssm.MaintenanceWindowFilter) *filter[R] {
	for _, x := range filters {
		f.add(ptr.Val(x.Key), "Equal", x.Values...)
	}
	return f
}

func windowID(w *model.MaintenanceWindow) string { return w.ID }

func describeWindows(c *action.Call, in *ssm.DescribeMaintenanceWindowsRequest) (*ssm.DescribeMaintenanceWindowsResult, error) {
	type row = *model.MaintenanceWindow
	f := filter[row]{fields: map[string]func(row) string{
		"Name": func(w row) string { return w.Name }, "Enabled": func(w row) string { return strconv.FormatBool(w.Enabled) },
	}}
	rows, next, err := f.with(in.Filters).page(c, in.MaxResults, in.NextToken, kit.Sorted("DescribeMaintenanceWindows", windows(c), windowID))
	list := *kit.Alike[[]*ssm.MaintenanceWindowIdentity](kit.Map(rows, windowOf))
	return &ssm.DescribeMaintenanceWindowsResult{WindowIdentities: list, NextToken: next}, err
}

// windowsFor returns the windows with a target that selects one of the instances that a request selects.
func windowsFor(c *action.Call, targets []*ssm.Target) ([]*model.MaintenanceWindow, error) {
	if err := checkRun(model.RunRequest{Targets: targetsOf(targets)}); err != nil {
		return nil, err
	}
	wanted := matching(c, c.Owner(), targetsOf(targets))
	selects := func(t model.WindowTarget) bool {
		return c.Err() == nil && slices.ContainsFunc(matching(c, c.Owner(), t.Targets), func(id string) bool {
			_, found := slices.BinarySearch(wanted, id)
			return found
		})
	}
	return slices.DeleteFunc(windows(c), func(w *model.MaintenanceWindow) bool { return !slices.ContainsFunc(w.Targets, selects) }), c.Err()
}

func describeWindowsForTarget(c *action.Call, in *ssm.DescribeMaintenanceWindowsForTargetRequest) (*ssm.DescribeMaintenanceWindowsForTargetResult, error) {
	all, err := windowsFor(c, in.Targets)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Sorted("DescribeMaintenanceWindowsForTarget", all, windowID))
	list := *kit.Alike[[]*ssm.MaintenanceWindowIdentityForTarget](kit.Map(rows, windowOf))
	return &ssm.DescribeMaintenanceWindowsForTargetResult{WindowIdentities: list, NextToken: next}, err
}

// describeWindowSchedule lists the next 25 openings of each window.
func describeWindowSchedule(c *action.Call, in *ssm.DescribeMaintenanceWindowScheduleRequest) (_ *ssm.DescribeMaintenanceWindowScheduleResult, err error) {
	chosen := windows(c)
	if in.WindowId != nil {
		chosen = make([]*model.MaintenanceWindow, 1)
		chosen[0], err = findWindow(c, *in.WindowId)
	} else if len(in.Targets) > 0 {
		chosen, err = windowsFor(c, in.Targets)
	}
	if err != nil {
		return nil, err
	}

	type row = model.MaintenanceWindow // a copy for each Due
	var all []row
	for _, w := range chosen {
		for future, n := *w, 0; !future.Due.IsZero() && n < 25; n++ {
			all = append(all, future)
			future.Due, _ = nextOpening(w, future.Due)
		}
	}

	f := filter[row]{time: func(w row) time.Time { return w.Due }}
	for _, x := range in.Filters {
		f.add(ptr.Val(x.Key), "", x.Values...)
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken,
		kit.Sorted("DescribeMaintenanceWindowSchedule", all, func(w row) string { return store.Due(w.Due) + w.ID }))
	list := kit.Map(rows, func(w row) *ssm.ScheduledWindowExecution {
		return &ssm.ScheduledWindowExecution{WindowId: &w.ID, Name: &w.Name, ExecutionTime: openingText(&w, w.Due)}
	})
	return &ssm.DescribeMaintenanceWindowScheduleResult{ScheduledWindowExecutions: list, NextToken: next}, err
}
