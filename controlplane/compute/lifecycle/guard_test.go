package lifecycle

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// releasing is like shared, with an agent on host-1 that follows guards.
func releasing(t *testing.T) *world {
	w := shared(t, nil)
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Features = []string{model.FeatureGuardRelease}
		return store.Hosts.Put(tx, &h)
	})
	return w
}

func (w *world) updateGuards(stop Exit) *model.Boot {
	w.update(func(tx *store.Tx) error { return UpdateGuards(tx, "host-1", stop) })
	return Boot(w.view(), w.instance("i"))
}

func (w *world) reportGuard(guarded bool, round int64) *model.Boot {
	w.update(func(tx *store.Tx) error {
		return ReportBoot(tx, "host-1", BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseRunning, Guarded: guarded, GuardRound: round})
	})
	return Boot(w.view(), w.instance("i"))
}

func TestOnlyAReportOfTheCurrentRoundGuardsAGuest(t *testing.T) {
	w := releasing(t)
	released := w.updateGuards(Exit{Agent: true})
	if released.Guarded || !released.Guard.Released {
		t.Fatalf("after the release, the boot has %t and %+v", released.Guarded, released.Guard)
	}
	if w.reportGuard(true, 0).Guarded || w.reportGuard(true, released.Guard.Round).Guarded {
		t.Fatal("a report has guarded a released guest")
	}

	again := w.updateGuards(Exit{})
	if again.Guarded || again.Guard.Released || w.reportGuard(true, 0).Guarded {
		t.Fatalf("before the host has marked the guest again, the boot has %+v", again.Guard)
	}
	w.hostUp("host-1", false)
	if b := w.recover(true); b.Epoch != 1 {
		t.Fatalf("a guest without a mark was started on %s", b.Host)
	}

	w.reportGuard(true, again.Guard.Round)
	if b := w.recover(true); b.Epoch != 2 {
		t.Error("a guest that is guarded again was not recovered")
	}
}

// A boot that follows a crash counts as marked before it has reported.
func TestAReleasedRestartIsNotRecovered(t *testing.T) {
	w := releasing(t)
	w.update(func(tx *store.Tx) error {
		b := *Boot(tx, store.Instances.Get(tx, "i"))
		b.Phase, b.Guarded, b.Restart = model.PhasePreparing, false, model.Restart{Why: "a crash", Begun: tx.Now()}
		return store.Boots.Put(tx, &b)
	})

	w.updateGuards(Exit{Agent: true})
	w.hostUp("host-1", false)
	if b := w.recover(true); b.Epoch != 1 {
		t.Errorf("a guest without a mark was started on %s", b.Host)
	}
}

func TestAServersReleaseOutlastsItsStop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := releasing(t)
		round := w.updateGuards(Exit{Server: time.Minute}).Guard.Round
		marked := func() int { return GuardCountsOf(w.view(), store.Hosts.Get(w.view(), "host-1")).Marked }
		if marked() != 1 {
			t.Error("the server need not wait for the host's confirmation")
		}
		w.reportGuard(false, round)
		if marked() != 0 {
			t.Error("the server still waits after the host's confirmation")
		}

		time.Sleep(59 * time.Second)
		if GuardsNeedUpdate(w.view(), "host-1", Exit{}) {
			t.Error("the next leader guards the guest while the server may still be stopping")
		}
		time.Sleep(time.Second)
		if w.updateGuards(Exit{}).Guard.Released {
			t.Error("the release never ends")
		}
	})
}

func TestAnOlderAgentKeepsItsGuestsGuarded(t *testing.T) {
	if b := shared(t, nil).updateGuards(Exit{Server: time.Minute}); !b.Guarded || b.Guard != (model.Guard{}) {
		t.Errorf("the boot has %t and %+v", b.Guarded, b.Guard)
	}
}

func TestAReleasedGuestOnSharedStorageNeedsTheOperatorsWord(t *testing.T) {
	w := releasing(t)
	w.updateGuards(Exit{Agent: true})
	w.hostUp("host-1", false)

	w.update(func(tx *store.Tx) error {
		if _, err := FailOverHost(tx, "host-1", FailoverRequest{HasStopped: func(guarded bool) bool { return guarded }}); err == nil {
			t.Error("a released guest fails over on the guardian's word")
		}

		result, err := FailOverHost(tx, "host-1", FailoverRequest{HasStopped: func(bool) bool { return true }})
		if len(result.FailedOver) != 1 || result.FailedOver[0].Lost() {
			t.Errorf("the result is %+v", result)
		}
		return err
	})

	if b := Boot(w.view(), w.instance("i")); b.Epoch != 2 || b.Host != "host-2" {
		t.Errorf("boot %d is on %s", b.Epoch, b.Host)
	}
}
