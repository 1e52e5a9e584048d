package backup

import (
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	backupsOff = problem.Define(problem.Kind{
		Name: "backups-off", Severity: problem.Notice,
		Title: "Backups are off", Page: "/backups",
		Many:   "backup plans are off",
		Remedy: problem.Remedy{Label: "Set up backups", Command: "mica backup on PLACE"},
	})
	backupsFailing = problem.Define(problem.Kind{
		Name: "backups-failing", Severity: problem.Warning,
		Title: "The backups need attention", Page: "/backups",
		Many:   "backups need attention",
		Remedy: problem.Remedy{Label: "Show backups", Command: "mica backup show"},
	})
)

// ProblemSource is Problems as a problem.Source. It also says if backups are off.
func (s *Service) ProblemSource(v store.View, _ problem.Scope) []problem.Problem {
	if p := Plan(v); p == nil || !p.Enabled {
		return []problem.Problem{backupsOff.OfMachine("backups", "", "Mica does not back up the cloud's state, volumes or buckets.")}
	}

	reasons := s.Problems(v, v.Now())
	if len(reasons) == 0 {
		return nil
	}
	return []problem.Problem{backupsFailing.OfMachine("backups", "", strings.Join(reasons, "; "))}
}
