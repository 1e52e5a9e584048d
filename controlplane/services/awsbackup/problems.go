package awsbackup

import (
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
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
	copyJobFailed = problem.Define(problem.Kind{
		Name: "copy-job-failed", Severity: problem.Warning, Needs: "backup:ListCopyJobs",
		Title: "The {name} has failed", Page: "/backup-jobs",
		Many:       "copies of AWS Backup have failed",
		Remedy:     problem.Remedy{Label: "Show jobs", Command: "aws backup describe-copy-job --copy-job-id {id}"},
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
		work := store.Key(j.Account, resource, j.Kind())
		if j.Kind() == model.VaultCopy { // a copy to one vault does not make up for another
			work = store.Key(work, j.Source.Vault)
		}

		name := resource[strings.LastIndex(resource, "/")+1:]
		switch {
		case j.State == completed:
			latest.Succeeded(work, j.Ended)
		case j.State != failed && j.State != expired:
		case j.Restore:
			latest.Failed(work, j.Ended, restoreJobFailed.Of(j.Owned, j.ID, "restore of "+name, j.Message))
		case j.Kind() == model.VaultCopy:
			what := "copy of the backup of " + name + " to " + *vaultName(j.Source.Vault) + " in " + ownerOf(j.Source.Vault).Region
			latest.Failed(work, j.Ended, copyJobFailed.Of(j.Owned, j.ID, what, j.Message))
		default:
			latest.Failed(work, j.Ended, backupJobFailed.Of(j.Owned, resource, "backup of "+name, j.Message))
		}
	}
	return latest.Problems(v)
}
