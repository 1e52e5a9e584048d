package dlm

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The supported policy types.
const (
	ofSnapshots = "EBS_SNAPSHOT_MANAGEMENT"
	ofImages    = "IMAGE_MANAGEMENT"
)

// The default policies' intervals, in days.
const (
	defaultCreate = 1
	defaultRetain = 7
)

// check validates a policy's details, and fills in the defaults.
func check(d *dlm.PolicyDetails, simple bool) error {
	d.PolicyType = cmp.Or(d.PolicyType, new(ofSnapshots))
	switch {
	case *d.PolicyType != ofSnapshots && *d.PolicyType != ofImages, d.EventSource != nil, d.Actions != nil:
		return invalid("Event-based policies are not supported.")
	case len(d.ResourceLocations) > 0 && !slices.Equal(d.ResourceLocations, []string{"CLOUD"}):
		return invalid("The only supported ResourceLocation is CLOUD.")
	}
	if simple {
		create, retain := ptr.Or(d.CreateInterval, defaultCreate), ptr.Or(d.RetainInterval, defaultRetain)
		if create < 1 || create > 7 || retain < 2 || retain > 14 || retain <= create {
			return invalid("For a default policy, CreateInterval must be 1 to 7 days, and RetainInterval must be 2 to 14 days and " +
				"greater than CreateInterval.")
		}
		if len(d.Schedules)+len(d.TargetTags) > 0 {
			return invalid("A default policy cannot have Schedules or TargetTags.")
		}
		d.CreateInterval, d.RetainInterval = &create, &retain
		return nil
	}
	switch {
	case d.ResourceType != nil || ptr.Val(d.PolicyLanguage) == "SIMPLIFIED":
		return invalid("ResourceType and PolicyLanguage SIMPLIFIED apply only to default policies.")
	case len(d.ResourceTypes) != 1:
		return invalid("The policy requires exactly one ResourceType: VOLUME or INSTANCE.")
	case *d.PolicyType == ofImages && d.ResourceTypes[0] != "INSTANCE":
		return invalid("The ResourceType of an image policy must be INSTANCE.")
	case len(d.TargetTags) == 0:
		return invalid("The policy requires TargetTags to select volumes or instances.")
	case len(d.Schedules) == 0 || len(d.Schedules) > 4:
		return invalid("The policy has %d Schedules, but must have 1 to 4.", len(d.Schedules))
	case d.Parameters != nil && d.ResourceTypes[0] != "INSTANCE":
		return invalid("Parameters apply only to policies that target instances.")
	}
	names := map[string]bool{}
	for i, s := range d.Schedules {
		s.Name = cmp.Or(s.Name, new("Schedule "+strconv.Itoa(i+1)))
		if names[*s.Name] {
			return invalid("More than one schedule is named '%s'.", *s.Name)
		}
		names[*s.Name] = true
		if err := checkSchedule(s, d.ResourceTypes[0]); err != nil {
			return err
		}
	}
	return nil
}

func checkSchedule(s *dlm.Schedule, on string) error {
	switch {
	case s.CreateRule == nil:
		return invalid("The schedule '%s' requires a CreateRule.", *s.Name)
	case s.RetainRule == nil:
		return invalid("The schedule '%s' requires a RetainRule.", *s.Name)
	case s.FastRestoreRule != nil || s.ArchiveRule != nil || s.DeprecateRule != nil || len(s.CreateRule.Scripts) > 0 || (ptr.Val(s.CreateRule.Location) != "" && *s.CreateRule.Location != "CLOUD"):
		return invalid("Invalid schedule '%s': FastRestoreRule, ArchiveRule, DeprecateRule, Scripts and locations other "+
			"than CLOUD are not supported.", *s.Name)
	case len(s.VariableTags) > 0 && on != "INSTANCE":
		return invalid("Invalid schedule '%s': VariableTags apply only to policies that target instances.", *s.Name)
	}
	for _, t := range s.VariableTags {
		if v := ptr.Val(t.Value); v != "$(instance-id)" && v != "$(timestamp)" {
			return invalid("Invalid schedule '%s': the value of a variable tag must be $(instance-id) or $(timestamp).", *s.Name)
		}
	}
	r := s.RetainRule
	if byAge := r.Interval != nil || r.IntervalUnit != nil; byAge == (r.Count != nil) || (byAge && (ptr.Val(r.Interval) < 1 || r.IntervalUnit == nil)) || (r.Count != nil && (*r.Count < 1 || *r.Count > 1000)) {
		return invalid("Invalid schedule '%s': a RetainRule requires either a Count between 1 and 1000, or an Interval and IntervalUnit.", *s.Name)
	}
	if _, err := next(s.CreateRule, time.Unix(0, 0)); err != nil {
		return invalid("Invalid schedule '%s': %v", *s.Name, err)
	}
	return nil
}

// next returns the next time at which a rule runs, or zero if it never runs again.
func next(r *dlm.CreateRule, after time.Time) (time.Time, error) {
	if r.CronExpression != nil {
		if r.Interval != nil || r.IntervalUnit != nil || len(r.Times) > 0 {
			return time.Time{}, invalid("A CreateRule must have either a CronExpression, or an Interval with IntervalUnit and Times.")
		}
		c, err := cron.ParseDLM(*r.CronExpression)
		if err != nil {
			return time.Time{}, err
		}
		return c.Next(after), nil
	}
	hours := ptr.Val(r.Interval)
	if !slices.Contains([]int64{1, 2, 3, 4, 6, 8, 12, 24}, hours) || ptr.Val(r.IntervalUnit) != "HOURS" {
		return time.Time{}, invalid("The Interval of a CreateRule must be 1, 2, 3, 4, 6, 8, 12 or 24 HOURS.")
	}
	begins := 9 * time.Hour
	if len(r.Times) > 0 {
		at, err := time.Parse("15:04", r.Times[0])
		if err != nil || len(r.Times) > 1 {
			return time.Time{}, invalid("Times must contain a single time, such as 09:00.")
		}
		begins = time.Duration(at.Hour())*time.Hour + time.Duration(at.Minute())*time.Minute
	}
	return cron.Every(time.Duration(hours)*time.Hour, begins, after), nil
}

// schedule is a policy's schedule in the form that Runner uses.
type schedule struct {
	*dlm.Schedule
	days int // a default policy's interval
}

// schedules returns a policy's schedules. A default policy has exactly one.
func schedules(d *dlm.PolicyDetails) []schedule {
	if d.ResourceType == nil {
		return kit.Map(d.Schedules, func(s *dlm.Schedule) schedule { return schedule{Schedule: s} })
	}
	return []schedule{{days: int(ptr.Or(d.CreateInterval, defaultCreate)), Schedule: &dlm.Schedule{
		Name: new("Default"), CopyTags: d.CopyTags, CreateRule: &dlm.CreateRule{Interval: new(int64(24)), IntervalUnit: new("HOURS")},
		RetainRule: &dlm.RetainRule{Interval: new(ptr.Or(d.RetainInterval, defaultRetain)), IntervalUnit: new("DAYS")},

		CrossRegionCopyRules: defaultCopyRules(d),
	}}}
}

// scheduleNamed returns one of a policy's schedules. A schedule that was removed or renamed is empty.
func scheduleNamed(d *dlm.PolicyDetails, name string) schedule {
	for _, s := range schedules(d) {
		if *s.Name == name {
			return s
		}
	}
	return schedule{Schedule: &dlm.Schedule{Name: &name}}
}

// due returns the time of the schedule's next run.
func (s schedule) due(after time.Time) (time.Time, error) {
	if s.days > 1 {
		after = after.AddDate(0, 0, s.days-1)
	}
	return next(s.CreateRule, after)
}

// Begin returns the runs of a policy that begins now.
func Begin(d *dlm.PolicyDetails, now time.Time) ([]model.PolicyRun, error) {
	var out []model.PolicyRun
	for _, s := range schedules(d) {
		due, err := next(s.CreateRule, now)
		if err != nil {
			return nil, err
		}
		out = append(out, model.PolicyRun{Due: due})
	}
	return out, nil
}

// expires returns when a resource that the schedule created expires. ok is false if retention is by count instead of
// age.
func (s schedule) expires(made time.Time) (at time.Time, ok bool) {
	if s.RetainRule.IntervalUnit == nil {
		return time.Time{}, false
	}
	return after(made, ptr.Val(s.RetainRule.Interval), *s.RetainRule.IntervalUnit), true
}

// after returns the end of a retention.
func after(start time.Time, interval int64, unit string) time.Time {
	n := int(interval)
	switch unit {
	case "WEEKS":
		return start.AddDate(0, 0, 7*n)
	case "MONTHS":
		return start.AddDate(0, n, 0)
	case "YEARS":
		return start.AddDate(n, 0, 0)
	}
	return start.AddDate(0, 0, n)
}

// tagsFor returns the tags that a schedule gives to the resources it creates.
func (s schedule) tagsFor(instance string, now time.Time) model.Tags {
	out := model.Tags{}
	for _, t := range s.TagsToAdd {
		out[ptr.Val(t.Key)] = ptr.Val(t.Value)
	}
	for _, t := range s.VariableTags {
		out[ptr.Val(t.Key)] = strings.NewReplacer("$(instance-id)", instance, "$(timestamp)", now.UTC().Format("2006-01-02T15:04:05Z")).Replace(ptr.Val(t.Value))
	}
	return out
}
