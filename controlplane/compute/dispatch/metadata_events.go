package dispatch

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// notices returns the entries of the instance metadata service that announce a scheduled stop, a Spot interruption or a
// change of Auto Scaling state, by path. It returns nil if none applies.
func (a *assigner) notices(b *model.Boot, i *model.Instance) map[string]string {
	var member *model.ScalingInstance
	if i.Tags["aws:autoscaling:groupName"] != "" {
		member = store.ScalingInstances.Get(a.r, i.ID)
	}
	if member == nil && i.Spot.Request == "" && b.ScheduledStop.IsZero() {
		return nil
	}

	out := map[string]string{}
	if !b.ScheduledStop.IsZero() {
		out["events/maintenance/scheduled"] = fmt.Sprintf(`[{"NotBefore":%q,"Code":%q,"Description":%q,"EventId":%q,"State":"active"}]`,
			b.ScheduledStop.UTC().Format("2 Jan 2006 15:04:05 GMT"), model.StopEventCode, model.StopEventDescription, b.StopEventID())
	}

	if member != nil {
		g := new(model.ScalingGroup)
		// Only a warm pool's instances need the group; reading it makes every change to the group recompute this
		// metadata.
		if member.State.Warmed() {
			g = store.ScalingGroups.Get(a.r, member.Group)
		}
		out["autoscaling/target-lifecycle-state"] = member.Heading(g)
	}

	if i.Spot.Request != "" {
		out["instance-life-cycle"] = "spot"
	}
	if !i.Spot.AtRisk.IsZero() {
		out["events/recommendations/rebalance"] = fmt.Sprintf(`{"noticeTime":%q}`, i.Spot.AtRisk.UTC().Format(time.RFC3339))
	}
	at := i.Spot.Ends.UTC().Format(time.RFC3339)
	if !i.Spot.Ends.IsZero() {
		out["spot/instance-action"] = fmt.Sprintf(`{"action":%q,"time":%q}`, i.Spot.Action, at)
		if i.Spot.Action == "terminate" {
			out["spot/termination-time"] = at
		}
	}
	return out
}
