package assembly

import (
	"errors"
	"maps"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestStatusCheckMetrics(t *testing.T) {
	for _, test := range []struct {
		hostUp           bool
		status           model.Status
		system, instance int
	}{
		{true, model.StatusInitializing, 0, 0},
		{true, model.StatusOK, 0, 0},
		{true, model.StatusImpaired, 0, 1},
		{false, model.StatusOK, 1, 0},
	} {
		db := store.NewMemory()
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return errors.Join(
				store.Hosts.Put(tx, &model.Host{ID: "host-1", Up: test.hostUp}),
				store.Instances.Put(tx, &model.Instance{ID: "i-1", Epoch: 1, Desired: model.WantRunning}),
				store.Boots.Put(tx, &model.Boot{
					ID: model.BootID("i-1", 1), Instance: "i-1", Epoch: 1, Host: "host-1", Phase: model.PhaseRunning,
					StatusCheck: model.StatusCheck{Status: test.status},
				}),
			)
		}))

		got := map[string]int{}
		statusChecks(db.Stale(), func(_ model.Owned, m model.Metric, value int) { got[m.Name] = value })

		want := map[string]int{
			"StatusCheckFailed_System":   test.system,
			"StatusCheckFailed_Instance": test.instance,
			"StatusCheckFailed":          max(test.system, test.instance),
		}
		if !maps.Equal(got, want) {
			t.Errorf("%+v: the metrics are %v", test, got)
		}
	}
}
