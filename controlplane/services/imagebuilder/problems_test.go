package imagebuilder

import (
	"fmt"
	gotest "testing" // this package has a constant named testing

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestLaterBuildEndsTheProblem(t *gotest.T) {
	db := store.NewMemory()
	for n, status := range []string{failed, available} {
		require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
			owner := model.Owned{Account: "1", Region: "r"}
			return store.ImageBuilds.Put(tx, &model.ImageBuild{ID: fmt.Sprint("image/web/1.0.0/", n), Owned: owner, Status: status, Ended: tx.Now()})
		}))

		if got := problems(db.Stale(), problem.Scope{}); (len(got) > 0) != (status == failed) {
			t.Errorf("after a build that is %s, the problems are %+v", status, got)
		}
	}
}
