package boot

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/proto/agentpb"
)

// A guest that is stopped from its host must not be reported as having shut itself down, because that can terminate the
// instance.
func TestWhatEndsAGuestFromItsHost(t *testing.T) {
	for _, c := range []struct {
		reason string
		do     func(*world)
		cause  string
	}{
		{"its own poweroff", func(w *world) { w.hyp.PowerOff(testInstance) }, CausePoweroff},
		{"virsh shutdown by hand", func(w *world) { w.hyp.ShutDown(testInstance) }, CauseOutside},
		{"libvirt-guests.service on a host that shuts down", func(w *world) { w.down = true; w.hyp.ShutDown(testInstance) }, CauseHost},
		{"killed late in the host's shutdown", func(w *world) { w.down = true; w.hyp.Crash(testInstance) }, CauseHost},
		{"the same, the agent gone first", func(w *world) { w.hyp.ShutDown(testInstance); w.reboot() }, CauseHost},
		{"a power cut", func(w *world) { w.reboot() }, CauseHost},
		{"a restart of libvirtd that lost the cause", func(w *world) { w.hyp.Crash(testInstance); w.hyp.ForgetEndReasons() }, CauseCrashed},
	} {
		t.Run(c.reason, func(t *testing.T) {
			w := newWorld(t.TempDir())
			if s, err := w.settle(boot(1, running)); err != nil || s.GetPhase() != PhaseRunning {
				t.Fatal(s, err)
			}
			c.do(w)
			s, err := w.settle(boot(1, running))
			if err != nil || s.GetPhase() != PhaseReleased || s.GetCause() != c.cause || s.GetReasonMessage() == "" {
				t.Fatalf("%v %v, want %s", s, err, c.cause)
			}
		})
	}
}

// A boot assigned while the host shuts down starts after the host is back, with its full timeout.
func TestAHostThatIsShutDownStartsNothing(t *testing.T) {
	w := newWorld(t.TempDir())
	w.down = true
	for range 5 {
		s, next, err := w.step(boot(1, running))
		if err != nil || next <= AgainNow || s.GetPhase() != PhaseAssigned || w.guest() != nil {
			t.Fatalf("%v, again in %v: %v", s, next, err)
		}
	}
	w.reboot()
	if s, err := w.settle(boot(1, running)); err != nil || s.GetPhase() != PhaseRunning {
		t.Fatal(s, err)
	}
}

// The host's downtime, which may last days, does not count against a boot's timeout.
func TestABootThatItsHostInterruptedHasItsTimeAgain(t *testing.T) {
	w := newWorld(t.TempDir())
	w.imageErr = ErrNotYet
	if s, _, err := w.step(boot(1, running)); err != nil || s.GetPhase() != PhasePreparing {
		t.Fatal(s, err)
	}
	w.now = w.now.Add(48 * 3600e9)
	w.imageErr = nil
	w.reboot()
	if s, err := w.settle(boot(1, running)); err != nil || s.GetPhase() != PhaseRunning || w.guest().State != hypervisor.Running {
		t.Fatal(s, err)
	}
}

// Transient errors, such as a libvirtd restart or a busy host, are retried for the boot's whole timeout. An error in
// the guest itself fails the boot quickly.
func TestPassingErrorsEndNoBoot(t *testing.T) {
	w := newWorld(t.TempDir())
	busy := fmt.Errorf("%w: cannot acquire state change lock", hypervisor.ErrTransient)
	w.hyp.Inject(testInstance, sim.Fault{Start: busy, StartTimes: 20})
	if s, err := w.settle(boot(1, running)); err != nil || s.GetPhase() != PhaseRunning {
		t.Fatal(s, err)
	}

	w = newWorld(t.TempDir())
	w.hyp.Inject(testInstance, sim.Fault{Start: busy})
	s, err := w.settle(boot(1, running))
	if err != nil || s.GetCause() != CauseFailed || !strings.Contains(s.GetReasonMessage(), "did not start within 30m0s: ") || !strings.Contains(s.GetReasonMessage(), "state change lock") {
		t.Fatalf("for ever: %v %v", s, err)
	}

	w = newWorld(t.TempDir())
	w.hyp.Inject(testInstance, sim.Fault{Start: errors.New("no such machine type"), StartTimes: 3})
	if s, err := w.settle(boot(1, running)); err != nil || s.GetCause() != CauseFailed {
		t.Fatalf("an error that lasts: %v %v", s, err)
	}
}

// A running guest whose tap was deleted is impaired until it has the interface again. That happens immediately, or
// after a reboot if the guest ignores hot plugging.
func TestAGuestGetsBackAnInterfaceWhoseTapWasDeleted(t *testing.T) {
	w := newWorld(t.TempDir())
	if s, err := w.settle(boot(1, running)); err != nil || s.GetImpaired() != "" {
		t.Fatal(s, err)
	}
	w.hyp.Inject(testInstance, sim.Fault{Unresponsive: true})
	clearTaps(w)
	var s *agentpb.BootStatus
	for range 20 {
		var err error
		if s, _, err = w.step(boot(1, running)); err != nil {
			t.Fatal(err)
		}
	}
	if !strings.Contains(s.GetImpaired(), "reboot the instance") || s.GetPhase() != PhaseRunning {
		t.Fatalf("while it does not let go: %v", s)
	}
	w.hyp.Inject(testInstance, sim.Fault{})
	s, err := w.settle(boot(1, running))
	if err != nil || s.GetImpaired() != "" || len(w.guest().NICs) != 2 {
		t.Fatalf("%v %v, with %v", s, err, w.guest())
	}
	for eni, at := range w.taps {
		if at != TapAttached {
			t.Errorf("the tap of %s is at %v", eni, at)
		}
	}
}

// offlineWorld returns a world whose guest runs, and may be restarted without a server.
func offlineWorld(t *testing.T) *world {
	w := newWorld(t.TempDir())
	w.offline = Offline{Allowed: true}
	if s, err := w.settle(boot(1, running)); err != nil || s.GetPhase() != PhaseRunning {
		t.Fatal(s, err)
	}
	delete(w.ran, 1) // this boot may run a second time
	return w
}

func TestRestartWithoutAServer(t *testing.T) {
	for name, c := range map[string]struct {
		do    func(*world)
		cause string // empty if the guest runs again
	}{
		"a power cut":           {do: (*world).reboot},
		"a server answers":      {func(w *world) { w.reboot(); w.offline.ServerAnswers = true }, CauseHost},
		"it could be elsewhere": {func(w *world) { w.reboot(); w.offline.Allowed = false }, CauseHost},
		"its own poweroff":      {func(w *world) { w.hyp.PowerOff(testInstance) }, CausePoweroff},
		"a crash":               {func(w *world) { w.hyp.Crash(testInstance) }, CauseCrashed},
	} {
		t.Run(name, func(t *testing.T) {
			w := offlineWorld(t)
			c.do(w)
			s, err := w.settle(boot(1, running))
			if runs := s.GetPhase() == PhaseRunning && w.guest() != nil; err != nil || s.GetCause() != c.cause || runs != (c.cause == "") {
				t.Fatalf("%v %v, want the cause %q", s, err, c.cause)
			}
		})
	}
}

// A host that a UPS shuts down keeps its assignments, although a server still answers.
func TestRestartAfterAShutdown(t *testing.T) {
	w := offlineWorld(t)
	w.down, w.offline.ServerAnswers = true, true
	w.hyp.ShutDown(testInstance)
	for range 10 {
		if s, _, err := w.step(boot(1, running)); err != nil || s.GetPhase() != PhaseRunning {
			t.Fatalf("during the shutdown: %v %v", s, err)
		}
	}

	w.reboot()
	w.offline = Offline{Allowed: true, Wait: time.Minute}
	if _, next, err := w.step(boot(1, running)); err != nil || next != time.Minute || w.guest() != nil {
		t.Fatalf("while a server may still answer: again in %v, %v", next, err)
	}
	w.offline.Wait = 0
	if s, err := w.settle(boot(1, running)); err != nil || s.GetEpoch() != 1 || w.guest().State != hypervisor.Running {
		t.Fatal(s, err)
	}
}
