package cloudformation

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	stackFailed = problem.Define(problem.Kind{
		Name: "stack-failed", Severity: problem.Warning, Needs: "cloudformation:DescribeStacks",
		Title: "The last operation on stack {name} has failed", Page: "/stacks/{region}?id={id}",
		Many: "stacks have failed", List: "/stacks",
		Remedy:     problem.Remedy{Label: "Show events", Command: "aws cloudformation describe-stack-events --stack-name {name}"},
		QuotesHost: true,
	})
)

// problems leaves out nested stacks, whose failures also fail their parents.
func problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for s := range store.StacksByOwner.Prefix(v, scope.Account) {
		canceled := s.Operation.Action == "CancelUpdateStack"
		failed := s.Status.Failed() || s.Status == model.StackRolledBack || (s.Status == model.StackReverted && !canceled)
		at := cmp.Or(s.Updated, s.Created)
		if failed && s.Parent == "" && problem.Recent(v, at) {
			cause := "Its status is " + string(s.Status) + ". " + s.Reason
			out = append(out, stackFailed.Of(s.Owned, s.ID, s.Name, cause).From(at))
		}
	}
	return out
}
