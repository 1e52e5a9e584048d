package backup

import (
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestBackupsAsProblems(t *testing.T) {
	db := store.NewMemory()
	for _, step := range []struct {
		enabled       bool
		trouble, want string
	}{
		{want: "backups-off"},
		{enabled: true, trouble: "the disk is full", want: "backups-failing"},
		{enabled: true},
	} {
		require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
			return store.BackupPlans.Put(tx, &model.BackupPlan{
				ID: model.BackupPlanID, Repository: "repo", Access: model.AccessOwner, Since: tx.Now(), Hours: 24,
				Enabled: step.enabled, Trouble: step.trouble,
			})
		}))

		got := ""
		for _, p := range new(Service).ProblemSource(db.Stale(), problem.Scope{}) {
			got += p.Kind
		}
		if got != step.want {
			t.Errorf("%+v has the problems %q", step, got)
		}
	}
}
