package cloudwatch

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// principal is the name under which alarms act for their authors.
const principal = "cloudwatch.amazonaws.com"

var unsetKeys = map[string]string{
	"cloudwatch:HasAccessGrant": "access grants are not supported",
}

// resources returns the alarms or dashboards that a request is about.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	alarms := func(names ...string) []wire.Resource { return each(c, alarmARN, names) }
	withActions := func(name string, actions ...[]string) []wire.Resource {
		return []wire.Resource{alarms(name)[0].With("cloudwatch:AlarmActions", slices.Concat(actions...)...)}
	}
	switch in := in.(type) {
	case *cloudwatch.PutMetricAlarmInput:
		return withActions(*in.AlarmName, in.AlarmActions, in.OKActions, in.InsufficientDataActions)
	case *cloudwatch.PutCompositeAlarmInput:
		return withActions(*in.AlarmName, in.AlarmActions, in.OKActions, in.InsufficientDataActions)
	case *cloudwatch.DescribeAlarmsInput:
		if len(in.AlarmNames) == 0 {
			return alarms("*")
		}
		return alarms(in.AlarmNames...)
	case *cloudwatch.DescribeAlarmHistoryInput:
		return alarms(ptr.Or(in.AlarmName, "*"))
	case *cloudwatch.PutDashboardInput:
		dashboard := dashboardARN(c, *in.DashboardName)
		if len(in.Tags) > 0 {
			return []wire.Resource{{ARN: dashboard}, {ARN: dashboard, Action: "cloudwatch:TagResource"}}
		}
	case *cloudwatch.PutMetricDataInput:
		return []wire.Resource{wire.Resource{ARN: "*"}.With("cloudwatch:namespace", *in.Namespace)}
	}
	if tagged := kit.Member(in, "ResourceARN"); isDashboard(c, tagged) {
		return []wire.Resource{{ARN: tagged}}
	} else if tagged != "" {
		return alarms(nameIn(c, tagged))
	}
	dashboards := each(c, dashboardARN, kit.Members(in, "DashboardName", "DashboardNames"))
	return append(dashboards, alarms(kit.Members(in, "AlarmName", "AlarmNames")...)...)
}

func each(c *action.Call, arnOf func(*action.Call, string) string, names []string) []wire.Resource {
	return kit.Map(names, func(name string) wire.Resource { return wire.Resource{ARN: arnOf(c, name)} })
}

// findings lists the alarms that act as the account's root because they are from an earlier release, and those that
// may no longer act.
func (a *api) findings(ctx context.Context, tx *store.Tx) (out []kit.Finding) {
	for row := range store.Alarms.List(tx) {
		for _, target := range row.AllActions() {
			problem := ""
			if err := a.Alarms.Allowed(ctx, tx, row, target); err != nil {
				problem = fmt.Sprintf("The alarm is not allowed to run the action %s: %s", target, apierr.From(err).Message)
			} else if row.ActsFor.Service == "" && a.Alarms.NeedsPermission(target) && !tracksTarget(row, target) {
				problem = fmt.Sprintf("The alarm runs %s as the account's root user because its creator is unknown. "+
					"Save the alarm again, or delete it.", target)
			}
			if problem != "" {
				out = append(out, kit.Finding{Resource: row.ARN(), Problem: problem})
				break
			}
		}
	}
	return out
}

// tracksTarget reports whether Auto Scaling created an alarm for one of its policies. Such an alarm has no author.
func tracksTarget(a *model.Alarm, target string) bool {
	return strings.HasPrefix(a.Name, "TargetTracking-") && strings.Contains(target, ":scalingPolicy:")
}
