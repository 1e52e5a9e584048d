package nodes

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
)

var (
	windowFailure = problem.Define(problem.Kind{
		Name: "window-failed", Severity: problem.Warning, Needs: "ssm:DescribeMaintenanceWindows",
		Title: "Maintenance window {name} has failed", Page: "/maintenance-windows/{region}/{id}",
		Many: "maintenance windows have failed", List: "/maintenance-windows",
		Remedy: problem.Remedy{Label: "Show window", Command: "aws ssm describe-maintenance-window-executions --window-id {id}"},
	})
	windowUnmatched = problem.Define(problem.Kind{
		Name: "window-matches-nothing", Severity: problem.Warning, Needs: "ssm:DescribeMaintenanceWindows",
		Title: "Maintenance window {name} matches no instance", Page: "/maintenance-windows/{region}/{id}",
		Many: "maintenance windows match no instance", List: "/maintenance-windows",
		Remedy: problem.Remedy{Label: "Show window", Command: "aws ssm describe-maintenance-window-targets --window-id {id}"},
	})
	associationFailure = problem.Define(problem.Kind{
		Name: "association-failed", Severity: problem.Warning, Needs: "ssm:ListAssociations",
		Title: "Association {name} has failed", Page: "/commands",
		Many:   "associations have failed",
		Remedy: problem.Remedy{Label: "Show associations", Command: "aws ssm describe-association-executions --association-id {id}"},
	})
	associationUnmatched = problem.Define(problem.Kind{
		Name: "association-matches-nothing", Severity: problem.Warning, Needs: "ssm:ListAssociations",
		Title: "Association {name} matches no instance", Page: "/commands",
		Many:   "associations match no instance",
		Remedy: problem.Remedy{Label: "Show associations", Command: "aws ssm describe-association --association-id {id}"},
	})
	automationFailure = problem.Define(problem.Kind{
		Name: "automation-failed", Severity: problem.Warning, Needs: "ssm:DescribeAutomationExecutions",
		Title: "Automation {name} has failed", Page: "/automations/{region}/{id}",
		Many: "automations have failed", List: "/automations",
		Remedy: problem.Remedy{Label: "Show steps", Command: "aws ssm get-automation-execution --automation-execution-id {id}"},
	})
)

func windowProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for w := range store.MaintenanceWindowsByOwner.Prefix(v, scope.Account) {
		if o := failedOpening(v, w); o != nil && problem.Recent(v, o.Ended) {
			cause := cmp.Or(o.Details, "Its last execution has the status "+o.Status+".")
			out = append(out, windowFailure.Of(w.Owned, w.ID, w.Name, cause).From(o.Ended))
		}

		for _, target := range w.Targets {
			if !w.Due.IsZero() && len(matching(v, w.Owned, target.Targets)) == 0 {
				out = append(out, windowUnmatched.Of(w.Owned, w.ID, w.Name, describeUnmatched(target.Targets)))
				break
			}
		}
	}
	return out
}

// failedOpening returns a window's last execution that has a result, if that has failed.
func failedOpening(r store.Reader, w *model.MaintenanceWindow) *model.WindowOpening {
	for _, o := range openings(r, w) {
		switch o.Status {
		case windowFailed, windowTimedOut:
			return o
		case windowSuccess:
			return nil
		}
	}
	return nil
}

func describeUnmatched(targets []model.NodeTarget) string {
	conditions := kit.Map(targets, func(t model.NodeTarget) string { return t.Key + "=" + strings.Join(t.Values, ",") })
	return "No instance has " + strings.Join(conditions, " and ") + ". Tags are case-sensitive."
}

func associationProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for a := range store.SSMAssociationsByOwner.Prefix(v, scope.Account) {
		name := cmp.Or(a.Name, a.Document)
		failed := 0
		for result := range store.AssociationResultsByAssociation.All(v, a.ID) {
			hasFailed := associationStatus(result.Status) == "Failed" && result.Status != model.RunCancelled
			if hasFailed && problem.Recent(v, result.At) {
				failed++
			}
		}

		switch {
		case a.Problem != "":
			out = append(out, associationFailure.Of(a.Owned, a.ID, name, "It cannot run. "+a.Problem))
		case failed > 0:
			cause := "Its last run has failed on " + units.Count(failed, "instance") + "."
			out = append(out, associationFailure.Of(a.Owned, a.ID, name, cause))
		case len(a.Targets) > 0 && len(matching(v, a.Owned, a.Targets)) == 0:
			out = append(out, associationUnmatched.Of(a.Owned, a.ID, name, describeUnmatched(a.Targets)))
		}
	}
	return out
}

// automationProblems leaves out child executions, whose parents report their failures.
func automationProblems(v store.View, scope problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for a := range store.AutomationsByNewest.Prefix(v, scope.Account) {
		work := store.Key(a.Account, a.Region, a.Document)
		switch {
		case a.Parent != "":
		case a.Status == runbook.Failed || a.Status == runbook.TimedOut:
			latest.Failed(work, a.Ended, automationFailure.Of(a.Owned, a.ID, a.Document, a.Failure))
		case a.Status == runbook.Success:
			latest.Succeeded(work, a.Ended)
		}
	}
	return latest.Problems(v)
}
