package dispatch

import (
	"log/slog"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestAReportIsOneUpdate: a report is written in one update. If one status is refused, the others are still written.
func TestAReportIsOneUpdate(t *testing.T) {
	for _, refused := range []bool{false, true} {
		db := store.NewMemory()
		world(t, db)
		s := &Server{DB: db, Log: slog.New(slog.DiscardHandler)}
		r := &agentpb.Report{
			Boots:   []*agentpb.BootStatus{{InstanceId: instance, Epoch: 1, Phase: int32(model.PhaseRunning) - 1}},
			Volumes: []*agentpb.VolumeStatus{{Id: "vol-1", State: agentpb.VolumeStatus_CREATED}},
		}
		if refused {
			r.Boots = append(r.Boots, &agentpb.BootStatus{InstanceId: "i-0000000000000dead", Epoch: 1})
		}
		before := db.Stale().Version().Rev
		require.NoError(t, s.writeReport(t.Context(), newSession(hostA, nil), r))
		v := db.Stale()
		if b, vol := store.Boots.Get(v, model.BootID(instance, 1)), store.Volumes.Get(v, "vol-1"); b.Phase != model.PhaseRunning-1 || vol.State == model.VolumeCreating {
			t.Errorf("with a refused status %t: the boot is in phase %v, the volume %s", refused, b.Phase, vol.State)
		}
		if updates := v.Version().Rev - before; !refused && updates != 1 {
			t.Errorf("%d updates", updates)
		}
	}
}
