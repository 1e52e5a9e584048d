package autoscaling

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// keptRefreshes is how many instance refreshes of a group are kept.
const keptRefreshes = 20

func (a *API) registerRefreshes(r *registry) {
	wire.Handle(r, writes("StartInstanceRefresh", groupResource), a.startRefresh)
	wire.Handle(r, writes("CancelInstanceRefresh", groupResource), cancelRefresh)
	wire.Handle(r, writes("RollbackInstanceRefresh", groupResource), rollBackRefresh)
	wire.Handle(r, reads("DescribeInstanceRefreshes", groupResource), describeRefreshes)
}

func checkRange(h model.HealthyRange) error {
	if h.Min < 0 || h.Min > 100 || h.Max < 100 || h.Max-h.Min > 100 {
		return invalid("MinHealthyPercentage must be between 0 and 100, MaxHealthyPercentage must be between 100 and 200, and they " +
			"can differ by at most 100.")
	}
	return nil
}

func desiredOf(in *autoscaling.StartInstanceRefreshType) *settings {
	d := ptr.Val(in.DesiredConfiguration)
	return &settings{LaunchTemplate: d.LaunchTemplate, MixedInstancesPolicy: d.MixedInstancesPolicy}
}

func (a *API) startRefresh(c *action.Call, in *autoscaling.StartInstanceRefreshType) (*autoscaling.StartInstanceRefreshAnswer, error) {
	id := ids.UUID()
	return &autoscaling.StartInstanceRefreshAnswer{InstanceRefreshId: &id}, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		if g.Refreshing() != nil {
			return apierr.New("InstanceRefreshInProgress", "An Instance Refresh is already in progress and blocks the execution of this Instance Refresh.")
		}
		r, err := readRefresh(c, g, in)
		if err != nil {
			return err
		}
		desired, p := *g, ptr.Val(in.Preferences)
		if namesSource(desiredOf(in)) {
			if err := a.change(c, &desired, desiredOf(in)); err != nil {
				return err
			}
			r.Launch, r.Mixed, g.RefreshActsFor = desired.Launch, desired.Mixed, desired.ActsFor
		}
		if r.AutoRollback && !reversible(g, &r) {
			return invalid(irreversible)
		}
		var current []model.LaunchOption // stays empty unless matching instances are skipped
		if ptr.Val(p.SkipMatching) {
			if current, err = launchOptions(a.Env, c, &desired); err != nil {
				return err
			}
		}
		for m := range store.ScalingInstancesByGroup.All(c, g.ID) {
			switch {
			case m.State.Ending(), matches(c, &desired, current, m):
			case m.Protected && ptr.Val(p.ScaleInProtectedInstances) == "Ignore", m.State == model.MemberStandby && ptr.Val(p.StandbyInstances) == "Ignore":
			default:
				r.Old = append(r.Old, m.ID)
			}
		}
		slices.Sort(r.Old)
		r.ID, r.Total, r.Left = id, len(r.Old), len(r.Old)
		g.Refreshes = append([]model.Refresh{r}, g.Refreshes[:min(len(g.Refreshes), keptRefreshes-1)]...)
		return announce(c.Tx, g, nil, refreshStarted, map[string]string{"InstanceRefreshId": id})
	})
}

func readRefresh(c *action.Call, g *model.ScalingGroup, in *autoscaling.StartInstanceRefreshType) (r model.Refresh, err error) {
	p, usual := ptr.Val(in.Preferences), cmp.Or(g.Maintenance, rules.TerminateFirst)
	r = model.Refresh{
		Status: model.RefreshInProgress, Started: c.Now(), Moved: c.Now(), Healthy: model.HealthyRange{Min: ptr.Or(p.MinHealthyPercentage, usual.Min), Max: ptr.Or(p.MaxHealthyPercentage, usual.Max)},
		Warmup: ptr.Or(p.InstanceWarmup, rules.RefreshWarmup(g)), Delay: ptr.Or(p.CheckpointDelay, 3600), Checkpoints: p.CheckpointPercentages, Alarms: ptr.Val(p.AlarmSpecification).Alarms,
		AutoRollback: ptr.Val(p.AutoRollback), Protected: ptr.Val(p.ScaleInProtectedInstances) == "Refresh", Standby: ptr.Val(p.StandbyInstances) == "Terminate",
	}
	if r.Bake = ptr.Val(p.BakeTime); r.Bake != 0 && !c.Knows(schema.ScalingOptions) {
		return r, store.ErrUpgrading
	}
	if len(r.Checkpoints) == 0 {
		r.Checkpoints = []int64{100}
	}
	if !slices.IsSorted(r.Checkpoints) || r.Checkpoints[0] < 1 || slices.Max(r.Checkpoints) > 100 || r.Warmup < 0 || r.Delay < 0 {
		return r, invalid("Checkpoints must be ascending percentages between 1 and 100, and durations must not be negative.")
	}
	for _, name := range r.Alarms {
		if alarm.Get(c, g.Owned, name) == nil {
			return r, invalid("The alarm %s does not exist.", apierr.Clip(name))
		}
	}
	p.MinHealthyPercentage, p.InstanceWarmup, p.SkipMatching, p.AutoRollback = &r.Healthy.Min, &r.Warmup, new(ptr.Val(p.SkipMatching)), &r.AutoRollback
	r.Request, err = keep(autoscaling.InstanceRefresh{Preferences: &p, DesiredConfiguration: in.DesiredConfiguration})
	return r, cmp.Or(err, checkRange(r.Healthy), allOf([]string{"Rolling"}, ptr.Or(in.Strategy, "Rolling")),
		allOf([]string{"Wait", "Ignore", "Refresh"}, ptr.Or(p.ScaleInProtectedInstances, "Wait")), allOf([]string{"Wait", "Ignore", "Terminate"}, ptr.Or(p.StandbyInstances, "Wait")))
}

// matches reports whether an instance matches the group's current launch settings.
func matches(r store.Reader, g *model.ScalingGroup, options []model.LaunchOption, m *model.ScalingInstance) bool {
	image := ptr.Val(store.Instances.Get(r, m.ID)).ImageID
	return slices.ContainsFunc(options, func(o model.LaunchOption) bool {
		from := cmp.Or(o.Launch, g.Launch)
		if v, err := versionOf(r, from); err == nil {
			from.Version = strconv.FormatInt(v.Number, 10)
		}
		return from == m.Launch && cmp.Or(o.Type, m.Type) == m.Type && cmp.Or(o.Image, image) == image
	})
}

const irreversible = "An instance refresh can be rolled back only if it has a desired configuration and the group uses a numbered launch template version."

func reversible(g *model.ScalingGroup, r *model.Refresh) bool {
	return r.Launch != (model.LaunchSource{}) && (numbered(g.Launch) || g.Launch.Configuration != "")
}

func declareRefresh(what string) eventbus.Kind {
	return eventbus.Declare("aws.autoscaling", "EC2 Auto Scaling Instance Refresh "+what)
}

var refreshStarted = declareRefresh("Started")

var refreshEvents = map[string]eventbus.Kind{
	model.RefreshInProgress:  declareRefresh("Checkpoint Reached"),
	model.RefreshSuccessful:  declareRefresh("Succeeded"),
	model.RefreshFailed:      declareRefresh("Failed"),
	model.RefreshCancelled:   declareRefresh("Cancelled"),
	model.RollbackInProgress: declareRefresh("Rollback Started"),
	model.RollbackSuccessful: declareRefresh("Rollback Succeeded"),
	model.RollbackFailed:     declareRefresh("Rollback Failed"),
}

// progress stores the new state of a refresh in its group.
func progress(tx *store.Tx, g *model.ScalingGroup, r model.Refresh) error {
	was, detail := g.Refreshes[0], map[string]string{"InstanceRefreshId": r.ID}
	if r.Status == model.RefreshSuccessful {
		*g = *nextLaunch(g)
	}
	g.Refreshes = append([]model.Refresh{r}, g.Refreshes[1:]...)
	if r.Status == was.Status {
		passed := len(was.Checkpoints) - len(r.Checkpoints)
		if passed == 0 {
			return nil
		}
		detail["CheckpointPercentage"], detail["CheckpointDelay"] = fmt.Sprint(was.Checkpoints[passed-1]), fmt.Sprint(r.Delay)
	}
	return announce(tx, g, nil, refreshEvents[r.Status], detail)
}

// editRefresh changes the refresh in progress, and returns its ID.
func editRefresh(c *action.Call, group *string, change func(*model.ScalingGroup, *model.Refresh) error) (*string, error) {
	var r model.Refresh
	return &r.ID, edit(c, group, func(g *model.ScalingGroup) error {
		if r = ptr.Val(g.Refreshing()); r.ID == "" {
			return apierr.New("ActiveInstanceRefreshNotFound",
				"No in progress, baking, pending, or cancelling Instance Refresh found for Auto Scaling group %s", g.Name)
		}
		if err := change(g, &r); err != nil {
			return err
		}
		return progress(c.Tx, g, r)
	})
}

func cancelRefresh(c *action.Call, in *autoscaling.CancelInstanceRefreshType) (*autoscaling.CancelInstanceRefreshAnswer, error) {
	id, err := editRefresh(c, in.AutoScalingGroupName, func(_ *model.ScalingGroup, r *model.Refresh) error {
		r.Status, r.Reason, r.Ended, r.Old = model.RefreshCancelled, "Cancelled due to user request.", c.Now(), nil
		return nil
	})
	return &autoscaling.CancelInstanceRefreshAnswer{InstanceRefreshId: id}, err
}

func rollBackRefresh(c *action.Call, in *autoscaling.RollbackInstanceRefreshType) (*autoscaling.RollbackInstanceRefreshAnswer, error) {
	id, err := editRefresh(c, in.AutoScalingGroupName, func(g *model.ScalingGroup, r *model.Refresh) error {
		if !reversible(g, r) {
			return apierr.New("IrreversibleInstanceRefresh", irreversible)
		}
		if r.Status == model.RefreshInProgress {
			r.Reason = "Rolled back due to user request."
			rules.RollBack(Look(c, g.ID), r, c.Now())
		}
		return nil
	})
	return &autoscaling.RollbackInstanceRefreshAnswer{InstanceRefreshId: id}, err
}

func describeRefreshes(c *action.Call, in *autoscaling.DescribeInstanceRefreshesType) (*autoscaling.DescribeInstanceRefreshesAnswer, error) {
	g, err := groupNamed(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	var all []*autoscaling.InstanceRefresh
	for _, r := range g.Refreshes {
		if !wanted(in.InstanceRefreshIds, r.ID) {
			continue
		}
		x := kept[autoscaling.InstanceRefresh](r.Request)
		x.InstanceRefreshId, x.AutoScalingGroupName, x.Status, x.StatusReason, x.StartTime, x.EndTime = &r.ID, &g.Name, &r.Status, ptr.NonZero(r.Reason), &r.Started, ifTime(r.Ended)
		x.InstancesToUpdate, x.PercentageComplete = new(int64(r.Left)), new(int64(100-100*r.Left/max(r.Total, 1)))
		if r.Status == model.RefreshInProgress && r.Baking {
			x.Status, x.StatusReason = new("Baking"), new("Waiting for the bake time to end at "+stamp(r.Moved)+".")
		} else if r.Ended.IsZero() && r.Moved.After(c.Now()) {
			x.StatusReason = new("Waiting at a checkpoint until " + stamp(r.Moved) + ".")
		}
		all = append(all, x)
	}
	newest := func(r *autoscaling.InstanceRefresh) string {
		return fmt.Sprintf("%020d %s", math.MaxInt64-r.StartTime.UnixNano(), *r.InstanceRefreshId)
	}
	rows, next, err := pageOf(c, "DescribeInstanceRefreshes", all, newest, in.MaxRecords, in.NextToken)
	return &autoscaling.DescribeInstanceRefreshesAnswer{InstanceRefreshes: rows, NextToken: next}, err
}
