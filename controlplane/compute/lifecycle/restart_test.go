package lifecycle

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// running launches an instance and has its guest run.
func (w *world) running(id string, change func(*model.Instance, *model.Interface, *model.Volume)) {
	w.launch(id, change)
	w.reported(id, 1, model.PhaseRunning, "")
}

// died reports the unexpected exit of an instance's current guest.
func (w *world) died(id string, byHost bool) {
	w.update(func(tx *store.Tx) error {
		b := Boot(tx, store.Instances.Get(tx, id))
		cause := model.EndCrashed
		if byHost {
			cause = model.EndHost
		}
		return ReportBoot(tx, b.Host, BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseEnded, Cause: cause})
	})
}

// reconcile is what the control loop does with each instance.
func (w *world) reconcile() {
	for i := range store.Instances.List(w.view()) {
		if due := DueAt(w.view(), i.ID, time.Now()); !due.IsZero() && !due.After(time.Now()) {
			w.update(func(tx *store.Tx) error { _, err := Settle(tx, i.ID); return err })
		}
	}
}

// begun are the instances whose boots were sent to their host and do not run yet.
func (w *world) begun() (ids []string) {
	for b := range store.Boots.List(w.view()) {
		if b.Phase < model.PhaseRunning && !b.Waits() {
			ids = append(ids, b.Instance)
		}
	}
	return ids
}

func (w *world) present(id string) *model.Boot { return Boot(w.view(), w.instance(id)) }

// TestWhatRanRunsAgain: after its host restarts, an instance returns to its previous state, regardless of its recovery
// setting. An instance that was stopping is not started.
func TestWhatRanRunsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.running("i", func(i *model.Instance, _ *model.Interface, _ *model.Volume) {
			i.AutoRecovery, i.ShutdownAction = "disabled", "terminate"
		})
		w.running("stopped", nil)
		was, row := store.Interfaces.Get(w.view(), "eni-i").PublicIP, w.instance("i")
		w.stop("stopped", false)
		w.died("i", true)
		w.died("stopped", true)
		w.wantState("stopped", "stopped")
		w.wantState("i", "running")
		w.wantUsage()
		b := w.present("i")
		if b.Epoch != 2 || b.Host != "host-1" || !b.Waits() {
			t.Fatalf("the next boot is %+v", b)
		}
		if now := store.Interfaces.Get(w.view(), "eni-i").PublicIP; now != was || !now.IsValid() {
			t.Errorf("the address was %v and is %v", was, now)
		}
		time.Sleep(hostReportWindow)
		w.reconcile()
		if b = w.present("i"); b.Waits() {
			t.Errorf("it still waits: %+v", b)
		}
		w.reported("i", 2, model.PhaseRunning, "")
		if now := w.instance("i"); !now.LaunchTime.Equal(row.LaunchTime) || now.Outcome != row.Outcome || now.Transition != "" {
			t.Errorf("it was %+v and is %+v", row, now)
		}
	})
}

// TestNotAllAtOnce: on a host with two processors two guests start at a time, routers first,
// and the others wait for them.
func TestNotAllAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-1")
			h.VCPUs = 2
			return store.Hosts.Put(tx, &h)
		})
		for n := range 4 {
			w.running(fmt.Sprint("i", n), func(_ *model.Instance, eni *model.Interface, _ *model.Volume) { eni.SourceDestCheck = n != 3 })
			time.Sleep(time.Second)
		}
		for n := range 4 {
			w.died(fmt.Sprint("i", n), true)
		}
		want := func(ids ...string) {
			t.Helper()
			w.reconcile()
			if got := w.begun(); !slices.Equal(got, ids) {
				t.Fatalf("%v start, want %v", got, ids)
			}
		}
		want("i3")
		time.Sleep(hostReportWindow)
		want("i3")
		w.update(func(tx *store.Tx) error {
			return ReportBoot(tx, "host-1", BootReport{Instance: "i3", Epoch: 2, Phase: model.PhaseRunning, Steps: []model.BootEvent{{Name: bootedStep, At: tx.Now()}}})
		})
		want("i0", "i1")
		w.reported("i0", 2, model.PhaseRunning, "") // a guest that reports nothing counts as starting for a minute
		want("i1")
		time.Sleep(maxStartingTime)
		want("i1", "i2")
	})
}

// TestCrashLoopEnds: the delay grows with each crash, and after the last crash the instance is stopped with a reason. A
// long run resets the count.
func TestCrashLoopEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.running("i", nil)
		crash := func() (pause time.Duration) {
			w.died("i", false)
			died := time.Now()
			for w.state("i") == "running" && w.present("i").Waits() {
				time.Sleep(time.Second)
				w.reconcile()
			}
			if w.state("i") == "running" {
				w.reported("i", w.instance("i").Epoch, model.PhaseRunning, "")
			}
			return time.Since(died)
		}
		if a, b, c := crash(), crash(), crash(); a != firstPause || b != 2*a || c != 2*b {
			t.Errorf("pauses of %v, %v, %v", a, b, c)
		}
		time.Sleep(stableRunTime)
		if again := crash(); again != firstPause {
			t.Errorf("after a long run it paused for %v", again)
		}
		for range maxConsecutiveCrashes - 1 {
			if crash() > longestPause {
				t.Error("a pause is too long")
			}
			w.wantState("i", "running")
		}
		crash()
		w.wantState("i", "stopped")
		if r := model.StateReasonOf(w.instance("i")); !strings.Contains(r.Message, "11 times in a row") {
			t.Errorf("it is stopped because %+v", r)
		}
		if a := store.Interfaces.Get(w.view(), "eni-i").PublicIP; a.IsValid() {
			t.Errorf("a stopped instance has %v", a)
		}
		w.wantUsage()
	})
}

// TestPowerCutDuringTheRecovery: restarts that a second power cut interrupts begin again when the host returns, however
// long that takes. A failed start is retried.
func TestPowerCutDuringTheRecovery(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.running("i", nil)
		w.died("i", true)
		w.hostUp("host-1", false)
		time.Sleep(30 * 24 * time.Hour)
		w.reconcile()
		if b := w.present("i"); !b.Waits() {
			t.Fatalf("it was sent to a host that is down: %+v", b)
		}
		w.hostUp("host-1", true)
		w.reconcile()
		w.hostUp("host-1", false)
		time.Sleep(30 * 24 * time.Hour)
		w.reconcile()
		w.wantState("i", "running")
		if i := w.instance("i"); !strings.Contains(i.Transition, "has not restarted the instance yet") {
			t.Errorf("its user reads %q", i.Transition)
		}
		w.reported("i", 2, model.PhaseEnded, model.EndFailed) // its disk is not mounted yet
		w.hostUp("host-1", true)
		time.Sleep(firstPause)
		w.reconcile()
		w.reported("i", 3, model.PhaseRunning, "")
		if i := w.instance("i"); i.Transition != "" {
			t.Errorf("it runs, and its user reads %q", i.Transition)
		}
		w.wantUsage()
	})
}

// TestStoppedBeforeItsTurn: a user can stop an instance that waits for its restart, and the host receives the stop.
func TestStoppedBeforeItsTurn(t *testing.T) {
	w := newWorld(t)
	w.running("i", nil)
	w.died("i", false)
	w.stop("i", false)
	w.wantState("i", "stopping")
	if i := w.instance("i"); WantOf(w.view(), i, w.present("i")) != Destroy {
		t.Error("its host is not asked to give it up")
	}
	w.reported("i", 2, model.PhaseReleased, model.EndAsked)
	w.wantState("i", "stopped")
	w.wantUsage()
}

// TestRecoveredFromTheRecovery: if a host fails again, the instances that it was restarting start elsewhere, whether
// they were queued or already starting.
func TestRecoveredFromTheRecovery(t *testing.T) {
	for _, sent := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			w := shared(t, nil)
			w.died("i", true)
			if sent {
				time.Sleep(hostReportWindow)
				w.reconcile()
			}
			if b := w.present("i"); b.Waits() == sent {
				t.Fatalf("sent: %v, but %+v", sent, b)
			}
			w.hostUp("host-1", false)
			if b := w.recover(false); b.Epoch != 2 {
				t.Errorf("recovered before the host was fenced: %+v", b)
			}
			if b := w.recover(true); b.Epoch != 3 || b.Host != "host-2" || b.Waits() {
				t.Errorf("it is now %+v", b)
			}
		})
	}
}
