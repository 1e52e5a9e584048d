package cloudwatch

import (
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	alarmFiring = problem.Define(problem.Kind{
		Name: "alarm", Severity: problem.Warning, Needs: "cloudwatch:DescribeAlarms",
		Title: "Alarm {name} is firing", Page: "/monitoring",
		Many:   "alarms are firing",
		Remedy: problem.Remedy{Label: "Show alarms", Command: "aws cloudwatch describe-alarms --alarm-names {name}"},
	})
	alarmCannotAct = problem.Define(problem.Kind{
		Name: "alarm-cannot-act", Severity: problem.Warning, Needs: "cloudwatch:DescribeAlarms",
		Title: "The actions of alarm {name} need attention", Page: "/monitoring",
		Many:   "alarms have actions that need attention",
		Remedy: problem.Remedy{Label: "Show alarms", Command: "aws cloudwatch describe-alarms --alarm-names {name}"},
	})
)

// alarmProblems leaves out the alarms of target tracking, which fire in a group's ordinary work.
func alarmProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for a := range store.AlarmsByOwner.Prefix(v, scope.Account) {
		if a.State == model.AlarmFires && !strings.HasPrefix(a.Name, "TargetTracking-") {
			out = append(out, alarmFiring.Of(a.Owned, a.ARN(), a.Name, a.Reason).From(a.Turned))
		}
	}
	return out
}
