package jobs

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

var (
	jobFailed = problem.Define(problem.Kind{
		Name: "job-failed", Severity: problem.Warning, Needs: "ec2:DescribeInstances",
		Title: "The {name} has failed", Page: "/jobs",
		Many:       "jobs have failed",
		Remedy:     problem.Remedy{Label: "Show jobs", Command: "mica job list"},
		QuotesHost: true,
	})
	migrationFailed = problem.Define(problem.Kind{
		Name: "migration-failed", Severity: problem.Warning, Needs: "ec2:DescribeInstances",
		Title: "The migration of {name} has failed", Page: "/instances/{id}",
		Many: "migrations have failed", List: "/instances",
		Remedy:      problem.Remedy{Label: "Show instance", Command: "mica show {id}"},
		TenantCause: "The instance could not be moved to another host. The operator can see why.",
		Operator:    problem.Remedy{Label: "Show instance", Command: "mica instance migrate {id}"},
	})
)

// migrationKind is the kind of the jobs that follow live migrations. Their subject is the instance.
const migrationKind = "migration"

// problems leaves out stacks and the operator's work on machines, which report their own failures.
func problems(v store.View, scope problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for j := range store.JobsByAccount.Prefix(v, scope.Account) {
		if j.Active() || job.WasCanceled(j) || j.Kind == stackKind || j.OfOperator() {
			continue
		}

		work := store.Key(j.Account, j.Kind, cmp.Or(j.Subject, j.Name))
		i := store.Instances.Get(v, j.Subject)
		switch {
		case j.State != model.JobFailed:
			latest.Succeeded(work, j.Ended)
		case j.Kind != migrationKind:
			name := j.Kind + " of " + cmp.Or(ptr.Val(i).Tags["Name"], j.Subject, j.Name)
			latest.Failed(work, j.Ended, jobFailed.Of(j.Owned, j.ID, name, j.Error))
		case i != nil && i.Effective() != model.WantTerminated:
			latest.Failed(work, j.Ended, migrationFailed.Of(i.Owned, i.ID, i.Tags["Name"], errorForOperator(j)))
		}
	}
	addUnfollowedMigrations(v, scope, latest)
	return latest.Problems(v)
}

// addUnfollowedMigrations adds the failed migrations that have no job, such as those of a drain or of rebalancing.
// Such a failure ends when the instance migrates or starts again.
func addUnfollowedMigrations(v store.View, scope problem.Scope, latest problem.Latest) {
	for i := range store.InstancesByAccount.Prefix(v, scope.Account) {
		if i.LastEpoch <= i.Epoch || i.Effective() != model.WantRunning {
			continue
		}
		b := store.Boots.Get(v, model.BootID(i.ID, i.LastEpoch))
		if b == nil || !b.Migrating() || b.Cause != model.EndFailed || b.Move.Cancel != "" {
			continue
		}

		cause := strings.TrimPrefix(b.Reason.Message, "Server.MigrationFailed: ")
		latest.Failed(store.Key(i.Account, migrationKind, i.ID), b.LastChange, migrationFailed.Of(i.Owned, i.ID, i.Tags["Name"], cause))
	}
}
