package elbv2

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	targetsUnhealthy = problem.Define(problem.Kind{
		Name: "targets-unhealthy", Severity: problem.Warning, Needs: "elasticloadbalancing:DescribeTargetHealth",
		Title: "Target group {name} has unhealthy targets", Page: "/scaling/target-groups",
		Many:   "target groups have unhealthy targets",
		Remedy: problem.Remedy{Label: "Show targets", Command: "aws elbv2 describe-target-health --target-group-arn {id}"},
	})
)

// problems reports a target group as critical if all its targets are unhealthy.
func problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for g := range store.TargetGroupsByAccount.Prefix(v, scope.Account) {
		total, unhealthy, example := 0, 0, ""
		for t := range store.TargetsByGroup.All(v, g.ID) {
			total++
			if health := balancing.Of(v, t); health.State == "unhealthy" {
				unhealthy++
				example = t.Target + ": " + health.Description
			}
		}
		if unhealthy == 0 {
			continue
		}

		p := targetsUnhealthy.Of(g.Owned, g.ID, g.Name, fmt.Sprintf("The health check fails for %d of %d. %s", unhealthy, total, example))
		if unhealthy == total {
			p.Severity = problem.Critical
		}
		out = append(out, p)
	}
	return out
}
