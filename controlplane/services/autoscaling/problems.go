package autoscaling

import (
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	activityFailed = problem.Define(problem.Kind{
		Name: "scaling-failed", Severity: problem.Warning, Needs: "autoscaling:DescribeScalingActivities",
		Title: "Auto Scaling group {name} has failed to scale", Page: "/scaling/{region}/{name}",
		Many: "Auto Scaling groups have failed to scale", List: "/scaling",
		Remedy:     problem.Remedy{Label: "Show activities", Command: "aws autoscaling describe-scaling-activities --auto-scaling-group-name {name}"},
		QuotesHost: true,
	})
	groupCannotAct = problem.Define(problem.Kind{
		Name: "scaling-group-cannot-act", Severity: problem.Warning, Needs: "autoscaling:DescribeAutoScalingGroups",
		Title: "The launches of Auto Scaling group {name} need attention", Page: "/scaling/{region}/{name}",
		Many: "Auto Scaling groups need attention", List: "/scaling",
		Remedy: problem.Remedy{Label: "Show group", Command: "aws autoscaling describe-auto-scaling-groups --auto-scaling-group-names {name}"},
	})
)

func activityProblems(v store.View, scope problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for a := range store.ScalingActivitiesByOwner.Prefix(v, scope.Account) {
		switch {
		case a.Ended.IsZero():
		case a.Failure == "":
			latest.Succeeded(a.Group, a.Ended)
		case store.ScalingGroups.Get(v, a.Group) != nil:
			latest.Failed(a.Group, a.Ended, activityFailed.Of(a.Owned, a.Group, a.GroupName, a.Failure))
		}
	}
	return latest.Problems(v)
}
