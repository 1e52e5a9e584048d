package awsbackup

import (
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	planUnmatched = problem.Define(problem.Kind{
		Name: "backup-plan-matches-nothing", Severity: problem.Warning, Needs: "backup:ListBackupPlans",
		Title: "Backup plan {name} matches no resource", Page: "/backup-plans",
		Many:   "backup plans match no resource",
		Remedy: problem.Remedy{Label: "Show plans", Command: "aws backup list-backup-selections --backup-plan-id {id}"},
	})
	planIncomplete = problem.Define(problem.Kind{
		Name: "backup-plan-incomplete", Severity: problem.Warning, Needs: "backup:ListBackupPlans",
		Title: "Backup plan {name} has left out resources", Page: "/backup-plans",
		Many:   "backup plans have left out resources",
		Remedy: problem.Remedy{Label: "Show plans", Command: "aws backup list-backup-selections --backup-plan-id {id}"},
	})
	backupJobFailed = problem.Define(problem.Kind{
		Name: "backup-job-failed", Severity: problem.Warning, Needs: "backup:ListBackupJobs",
		Title: "The {name} has failed", Page: "/backup-jobs",
		Many:       "jobs of AWS Backup have failed",
		Remedy:     problem.Remedy{Label: "Show jobs", Command: "aws backup list-backup-jobs --by-resource-arn {id}"},
		QuotesHost: true,
	})
	restoreJobFailed = problem.Define(problem.Kind{
		Name: "restore-job-failed", Severity: problem.Warning, Needs: "backup:ListRestoreJobs",
		Title: "The {name} has failed", Page: "/backup-jobs",
		Many:       "restores of AWS Backup have failed",
		Remedy:     problem.Remedy{Label: "Show jobs", Command: "aws backup describe-restore-job --restore-job-id {id}"},
		QuotesHost: true,
	})
)

func planProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for p := range store.VaultPlansByOwner.Prefix(v, scope.Account) {
		resources, _ := selected(v, p)
		switch {
		case !store.VaultSelectionsByPlan.Has(v, p.ID):
			out = append(out, planUnmatched.Of(p.Owned, p.ID, p.Name, "No resources are assigned to it, so it backs up nothing."))
		case len(resources) == 0:
			cause := "No resource has the tags or IDs of its selections, so it backs up nothing. Tags are case-sensitive."
			out = append(out, planUnmatched.Of(p.Owned, p.ID, p.Name, cause))
		case p.Problem != "" && problem.Recent(v, p.LastRun):
			out = append(out, planIncomplete.Of(p.Owned, p.ID, p.Name, p.Problem).From(p.LastRun))
		}
	}
	return out
}

func jobProblems(v store.View, scope problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for j := range store.VaultJobsByOwner.Prefix(v, scope.Account) {
		resource := j.Source.Resource
		work := store.Key(j.Account, resource, strconv.FormatBool(j.Restore))
		name := resource[strings.LastIndex(resource, "/")+1:]
		switch {
		case j.State == completed:
			latest.Succeeded(work, j.Ended)
		case j.State != failed && j.State != expired:
		case j.Restore:
			latest.Failed(work, j.Ended, restoreJobFailed.Of(j.Owned, j.ID, "restore of "+name, j.Message))
		default:
			latest.Failed(work, j.Ended, backupJobFailed.Of(j.Owned, resource, "backup of "+name, j.Message))
		}
	}
	return latest.Problems(v)
}
