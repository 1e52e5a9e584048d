package dlm

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var (
	policyFailed = problem.Define(problem.Kind{
		Name: "lifecycle-policy-failed", Severity: problem.Warning, Needs: "dlm:GetLifecyclePolicies",
		Title: "Lifecycle policy {name} has failed", Page: "/backup-plans",
		Many:       "lifecycle policies have failed",
		Remedy:     problem.Remedy{Label: "Show policies", Command: "aws dlm update-lifecycle-policy --policy-id {id} --state ENABLED"},
		QuotesHost: true,
	})
	copyLate = problem.Define(problem.Kind{
		Name: "lifecycle-copy-late", Severity: problem.Warning, Needs: "dlm:GetLifecyclePolicies",
		Title: "Lifecycle policy {name} cannot copy to another region", Page: "/backup-plans",
		Many:       "lifecycle policies cannot copy to another region",
		Remedy:     problem.Remedy{Label: "Show policies", Command: "aws dlm get-lifecycle-policy --policy-id {id}"},
		QuotesHost: true,
	})
	policyUnmatched = problem.Define(problem.Kind{
		Name: "lifecycle-policy-matches-nothing", Severity: problem.Warning, Needs: "dlm:GetLifecyclePolicies",
		Title: "Lifecycle policy {name} matches no resource", Page: "/backup-plans",
		Many:   "lifecycle policies match no resource",
		Remedy: problem.Remedy{Label: "Show policies", Command: "aws dlm get-lifecycle-policy --policy-id {id}"},
	})
)

func (r *Runner) problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for p := range store.LifecyclePoliciesByOwner.Prefix(v, scope.Account) {
		if p.Account == "" || !p.Enabled {
			continue
		}

		// As in AWS, a policy keeps its error until it is enabled again.
		failure := p.Message
		if failure != "" {
			failure = "Enable it again to clear this error: " + failure
		}
		if _, err := r.actFor(context.Background(), v.ReadOnly(), p, p.Owned); err != nil {
			failure = apierr.From(err).Message
		}
		if failure != "" {
			out = append(out, policyFailed.Of(p.Owned, p.ID, p.Description, failure))
			continue
		}

		if d, err := Details(p); err == nil && p.Default == "" && targets(v, p, d, "") == nil {
			cause := "No resource has its target tags, so it creates no snapshots. Tags are case-sensitive."
			out = append(out, policyUnmatched.Of(p.Owned, p.ID, p.Description, cause))
		}
	}
	return out
}

// copyProblems reports the policies with a copy that has failed, or that no host can make. Both are tried again, so the
// problem ends by itself.
func copyProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for p := range store.LifecyclePoliciesByOwner.Prefix(v, scope.Account) {
		d, err := Details(p)
		if err != nil || !p.Enabled || !hasCopyRules(d) {
			continue
		}

		for _, a := range awaitedCopies(d, products(v, p, d)) {
			if cause := a.obstacle(v); cause != "" {
				out = append(out, copyLate.Of(p.Owned, p.ID, p.Description, cause))
				break
			}
		}
	}
	return out
}

// obstacle says why a copy makes no progress, or returns "".
func (a awaitedCopy) obstacle(r store.Reader) string {
	for _, id := range a.made.snapshots {
		if s := store.Snapshots.Get(r, id); s != nil && s.State == model.SnapshotError {
			return fmt.Sprintf("The copy of %s to %s has failed, and is tried again within an hour: %s", a.original.id, a.region, s.Message)
		}
	}

	if a.made.id == "" && a.original.state == model.SnapshotCompleted && !a.canBegin(r) {
		return fmt.Sprintf("No host that is up can copy %s to %s.", a.original.id, a.region)
	}
	return ""
}
