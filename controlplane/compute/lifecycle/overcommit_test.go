package lifecycle

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

func (w *world) setMemory(mib int, pressure string) {
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.MemoryMiB, h.MemoryPressure = mib, pressure
		return store.Hosts.Put(tx, &h)
	})
}

func TestKilledGuestWaitsForMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.running("i", nil)
		w.running("other", nil)
		w.setMemory(1024, "the kernel has killed a guest")
		w.update(func(tx *store.Tx) error {
			reason := model.ReasonFor(agentpb.CodeHostOutOfMemory, "the host ran out of memory")
			return ReportBoot(tx, "host-1", BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndCrashed, Reason: reason})
		})

		time.Sleep(time.Hour)
		w.reconcile()
		if b := w.present("i"); !b.Waits() || !strings.Contains(b.Impaired, "out of memory") || !strings.Contains(b.Placement, "out of memory") {
			t.Errorf("under pressure, its boot is %+v", b)
		}
		if reason := model.StateReasonOf(w.instance("i")); reason.Code != agentpb.CodeHostOutOfMemory {
			t.Errorf("its state reason is %+v", reason)
		}

		w.setMemory(1024, "")
		w.reconcile()
		if w.present("i").Waits() {
			t.Fatal("it still waits after the pressure")
		}
		w.reported("i", 2, model.PhaseRunning, "")
		if i := w.instance("i"); i.Reason.Code != "" || i.Transition != "" {
			t.Errorf("the running instance has the reasons %+v and %q", i.Reason, i.Transition)
		}
	})
}

func TestPressureDelaysNoRestartIfTheGuestsFit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.running("i", nil)
		w.setMemory(1024, "another program uses the memory")
		w.died("i", false)

		time.Sleep(firstPause)
		w.reconcile()
		if w.present("i").Waits() {
			t.Error("the restart waits")
		}
	})
}
