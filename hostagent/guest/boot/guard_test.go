package boot

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// lender is a Guardian whose lease the test gives and takes.
type lender struct {
	lease  bool
	marked map[string]int64
	ended  map[int64]bool
}

func (l *lender) Mark(instance string, epoch int64) error { l.marked[instance] = epoch; return nil }
func (l *lender) Unmark(instance string) error            { delete(l.marked, instance); return nil }
func (l *lender) Ended(_ string, epoch int64) bool        { return l.ended[epoch] }
func (l *lender) MayMarkRunning() bool                    { return l.lease }
func (l *lender) CheckLease() error {
	if l.lease {
		return nil
	}
	return errors.New("no lease")
}

func guarded(t *testing.T) (*world, *lender) {
	t.Helper()
	w := newWorld(t.TempDir())
	l := &lender{marked: map[string]int64{}, ended: map[int64]bool{}}
	w.exec.Guardian = l
	return w, l
}

// TestAMarkedGuestRunsUnderALease checks that a recoverable guest is marked before it is created, and does not start
// running without a lease. Other guests need no lease.
func TestAMarkedGuestRunsUnderALease(t *testing.T) {
	w, l := guarded(t)
	want := boot(1, running)
	want.Recoverable = true
	for range 50 {
		if _, next, err := w.step(want); err != nil {
			t.Fatal(err)
		} else if next > AgainNow {
			w.now = w.now.Add(next)
		}
		if w.guest() != nil && l.marked[testInstance] != 1 {
			t.Fatal("the guest was there before its mark")
		}
	}
	if g := w.guest(); g != nil {
		t.Fatalf("without a lease there is %+v", *g)
	}
	l.lease = true
	s := mustSettle(t, w, want)
	wantStatus(t, s, 1, PhaseRunning, "")
	if !s.Guarded || w.guest().State != hypervisor.Running || l.marked[testInstance] != 1 {
		t.Fatalf("%v, marked %v", s, l.marked)
	}
	wantStatus(t, mustSettle(t, w, boot(1, destroyed)), 1, PhaseReleased, CauseAsked)
	if len(l.marked) != 0 {
		t.Errorf("still marked: %v", l.marked)
	}

	w, l = guarded(t)
	if s := mustSettle(t, w, boot(1, running)); s.Guarded || len(l.marked) != 0 {
		t.Errorf("a guest that stays where it is: %v, marked %v", s, l.marked)
	}
}

// TestALeaseThatRunsOutBetweenStartAndResume checks that the guest then exists but does not run.
func TestALeaseThatRunsOutBetweenStartAndResume(t *testing.T) {
	w, l := guarded(t)
	want := boot(1, running)
	want.Recoverable, l.lease = true, true
	for w.guest() == nil {
		if _, _, err := w.step(want); err != nil {
			t.Fatal(err)
		}
	}
	l.lease = false
	for range 20 {
		if _, _, err := w.step(want); err != nil {
			t.Fatal(err)
		}
		w.now = w.now.Add(1e9)
	}
	if g := w.guest(); g == nil || g.State != hypervisor.Paused || w.resumes != 0 {
		t.Fatalf("the guest is %+v after %d resumes", g, w.resumes)
	}
}

// TestWhatTheGuardianEndedIsToldApart checks that a guest killed by the guardian is not reported as crashed.
func TestWhatTheGuardianEndedIsToldApart(t *testing.T) {
	w, l := guarded(t)
	want := boot(1, running)
	want.Recoverable, l.lease = true, true
	mustSettle(t, w, want)
	l.lease, l.ended[1] = false, true
	if !w.hyp.Crash(testInstance) {
		t.Fatal("there is no guest to crash")
	}
	wantStatus(t, mustSettle(t, w, want), 1, PhaseReleased, CauseFenced)
}

func withGuard(round int64, released bool) *agentpb.Boot {
	want := boot(1, running)
	want.Recoverable, want.Guard = true, &agentpb.Guard{Round: round, Released: released}
	return want
}

func TestARunningGuestIsReleasedAndMarkedAgain(t *testing.T) {
	w, l := guarded(t)
	l.lease = true
	mustSettle(t, w, withGuard(0, false))

	if s := mustSettle(t, w, withGuard(1, true)); s.Guarded || s.GuardRound != 1 || len(l.marked) != 0 {
		t.Fatalf("after the release: %v, marked %v", s, l.marked)
	}

	// A mark without a lease would end the guest.
	l.lease = false
	s, again, err := w.step(withGuard(2, false))
	if err != nil || s.Guarded || len(l.marked) != 0 || again == 0 {
		t.Fatalf("without a lease: %v, %v, marked %v, again after %v", s, err, l.marked, again)
	}

	l.lease = true
	if s := mustSettle(t, w, withGuard(2, false)); !s.Guarded || s.GuardRound != 2 || l.marked[testInstance] != 1 {
		t.Errorf("with a lease: %v, marked %v", s, l.marked)
	}
}

// The servers may count on a mark until they release the guest.
func TestAMarkOutlastsTheEndOfRecovery(t *testing.T) {
	w, l := guarded(t)
	l.lease = true
	want := withGuard(0, false)
	mustSettle(t, w, want)

	want.Recoverable = false
	if s := mustSettle(t, w, want); !s.Guarded || l.marked[testInstance] != 1 {
		t.Errorf("%v, marked %v", s, l.marked)
	}
}

// A host that returns with a saved assignment must not start what the operator has started elsewhere.
func TestAReleasedGuestStartsOnlyUnderALease(t *testing.T) {
	w, _ := guarded(t)
	for range 50 {
		if _, _, err := w.step(withGuard(1, true)); err != nil {
			t.Fatal(err)
		}
	}
	if g := w.guest(); g != nil {
		t.Errorf("without a lease there is %+v", *g)
	}
}

func TestTheMarkOfAnEarlierEpochIsRemoved(t *testing.T) {
	w, l := guarded(t)
	l.lease = true
	mustSettle(t, w, withGuard(0, false))

	mustSettle(t, w, boot(2, running))
	if len(l.marked) != 0 {
		t.Errorf("a guest that is not recoverable has the mark %v", l.marked)
	}
}
