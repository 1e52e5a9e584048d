package cloudwatch

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *api) putCompositeAlarm(c *action.Call, in *cloudwatch.PutCompositeAlarmInput) (*cloudwatch.PutCompositeAlarmResult, error) {
	row := model.Alarm{
		Owned: c.Owner(), Name: *in.AlarmName, Description: ptr.Val(in.AlarmDescription), Rule: *in.AlarmRule,
		Quiet: !ptr.Or(in.ActionsEnabled, true), OnOK: in.OKActions, OnAlarm: in.AlarmActions, OnNoData: in.InsufficientDataActions,
		Suppressor: nameIn(c, ptr.Val(in.ActionsSuppressor)), Wait: time.Duration(ptr.Val(in.ActionsSuppressorWaitPeriod)) * time.Second, Extension: time.Duration(ptr.Val(in.ActionsSuppressorExtensionPeriod)) * time.Second,
	}
	rule, err := alarm.ParseRule(row.Rule)
	switch {
	case err != nil:
		return nil, invalid("The AlarmRule is not valid: %s.", err)
	case in.ActionsSuppressor != nil && (in.ActionsSuppressorWaitPeriod == nil || in.ActionsSuppressorExtensionPeriod == nil):
		return nil, invalid("ActionsSuppressor requires ActionsSuppressorWaitPeriod and ActionsSuppressorExtensionPeriod.")
	}
	names := rule.Names
	if row.Suppressor != "" {
		names = append(slices.Clone(names), row.Suppressor)
	}
	seen := map[string]bool{}
	for _, name := range names {
		if alarm.Get(c, row.Owned, name) == nil {
			return nil, invalid("The alarm %s does not exist in %s.", apierr.Clip(name), c.Region)
		}
		if path := leads(c, row.Owned, name, row.Name, seen); path != nil {
			return nil, invalid("The alarm would depend on itself through %s.", apierr.Clip(strings.Join(path, ", ")))
		}
	}
	row.Children = slices.Compact(slices.Sorted(slices.Values(names)))
	return nil, a.keep(c, row, in.RequestTags())
}

// leads returns the chain of alarm names through which from depends on to, or nil.
func leads(c *action.Call, of model.Owned, from, to string, seen map[string]bool) []string {
	if from == to {
		return []string{to}
	}
	a := alarm.Get(c, of, from)
	if a == nil || seen[from] {
		return nil
	}
	seen[from] = true
	for _, name := range a.Children {
		if path := leads(c, of, name, to, seen); path != nil {
			return append([]string{from}, path...)
		}
	}
	return nil
}

func toComposite(a *model.Alarm) *cloudwatch.CompositeAlarm {
	out := &cloudwatch.CompositeAlarm{
		AlarmName: &a.Name, AlarmArn: new(a.ARN()), AlarmDescription: ptr.NonZero(a.Description), AlarmConfigurationUpdatedTimestamp: &a.Configured, AlarmRule: &a.Rule,
		ActionsEnabled: new(!a.Quiet), OKActions: orEmpty(a.OnOK), AlarmActions: orEmpty(a.OnAlarm), InsufficientDataActions: orEmpty(a.OnNoData),
		StateValue: &a.State, StateReason: &a.Reason, StateReasonData: ptr.NonZero(a.ReasonData), StateUpdatedTimestamp: &a.Updated, StateTransitionedTimestamp: &a.Turned,
	}
	if a.Suppressor != "" {
		out.ActionsSuppressedBy = ptr.NonZero(a.Held)
		out.ActionsSuppressor = new((&model.Alarm{Owned: a.Owned, Name: a.Suppressor}).ARN())
		out.ActionsSuppressorWaitPeriod, out.ActionsSuppressorExtensionPeriod = new(int64(a.Wait/time.Second)), new(int64(a.Extension/time.Second))
	}
	return out
}
