package boot

import (
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// Attachment reports reflect the guest's actual state. An interface is attached once its link is up, and detached once
// the guest has released it.
func TestAttachmentsAreToldAsTheGuestHasThem(t *testing.T) {
	w := newWorld(t.TempDir())
	told := func(b *agentpb.Boot, want string) {
		t.Helper()
		if got := attachments(mustSettle(t, w, b)); got != want {
			t.Fatalf("told %q, want %q", got, want)
		}
	}
	for range 3 {
		s, _, err := w.step(rewired(boot(1, running), 1, 2))
		if err != nil || attachments(s) != "" {
			t.Fatalf("before it runs: %q %v", attachments(s), err)
		}
	}
	told(rewired(boot(1, running), 1, 2), "a1 attached, a2 attached")
	told(rewired(boot(1, running), 1, 2, 3), "a1 attached, a2 attached, a3 attached")
	told(detaching(rewired(boot(1, running), 1, 2, 3), 1, agentpb.Interface_ASKED), "a1 attached, a2 detached, a3 attached")
	if w.guest().NICs["02:00:00:00:00:02"] != hypervisor.Gone || w.taps["eni-00000000002"] != TapAbsent {
		t.Errorf("of what was detached there is %v, %v", w.guest().NICs, w.taps)
	}
	w.restart() // the report survives a restart of the agent
	told(detaching(rewired(boot(1, running), 1, 2, 3), 1, agentpb.Interface_ASKED), "a1 attached, a2 detached, a3 attached")
	told(detaching(rewired(boot(1, running), 1, 3, 4), 2, agentpb.Interface_ASKED), "a1 attached, a3 attached, a4 detached") // never plugged
}

// A guest that ignores a detach request keeps the interface and its address until a forced detach. The network then
// stops serving the interface, and the device left in the guest is disconnected.
func TestAGuestThatLetsNothingGo(t *testing.T) {
	w := newWorld(t.TempDir())
	mustSettle(t, w, rewired(boot(1, running), 1, 2))
	w.hyp.Inject(testInstance, sim.Fault{Unresponsive: true})
	says := func(b *agentpb.Boot, steps int) string {
		t.Helper()
		last := ""
		for range steps {
			s, next, err := w.step(b)
			require.NoError(t, err)
			if next > AgainNow {
				w.now = w.now.Add(next)
			}
			last = attachments(s)
			require.NoError(t, w.falselyTold(b, s))
		}
		return last
	}
	asked := detaching(rewired(boot(1, running), 1, 2), 1, agentpb.Interface_ASKED)
	if got := says(asked, 300); got != "a1 attached" || !w.served["eni-00000000002"] {
		t.Errorf("a deaf guest: %q, served %v", got, w.served)
	}
	forced := detaching(rewired(boot(1, running), 1, 2), 1, agentpb.Interface_FORCED)
	if got := says(forced, 10); got != "a1 attached, a2 detached" || w.served["eni-00000000002"] {
		t.Errorf("by force: %q, served %v", got, w.served)
	}
	if w.guest().NICs["02:00:00:00:00:02"] != hypervisor.Up || w.taps["eni-00000000002"] != TapAttached {
		t.Errorf("the guest's own end is %v, %v", w.guest().NICs, w.taps)
	}
	// Before the interface can be attached again, the old device must be removed.
	again := rewired(boot(1, running), 1, 2)
	again.Interfaces[1].Attachment = "b2"
	if got := says(again, 20); got != "a1 attached" {
		t.Errorf("attached again: %q", got)
	}
	w.hyp.Inject(testInstance, sim.Fault{})
	if got := attachments(mustSettle(t, w, again)); got != "a1 attached, b2 attached" {
		t.Errorf("when the guest hears again: %q", got)
	}
}

// A volume is reported as attached once the guest has it, and as detached once the guest has released it. A forced
// detach is complete once the device is cut off from its file. Neither an unavailable volume nor an unresponsive guest
// blocks other volumes.
func TestDisksAreToldAsTheGuestHasThem(t *testing.T) {
	w := newWorld(t.TempDir())
	told := func(b *agentpb.Boot, want string) {
		t.Helper()
		last := ""
		for range 40 {
			s, next, err := w.step(b)
			require.NoError(t, err)
			require.NoError(t, w.falselyTold(b, s))
			if next > AgainNow {
				w.now = w.now.Add(next)
			}
			last = attachments(s)
		}
		if last != want {
			t.Fatalf("told %q, want %q", last, want)
		}
	}
	one := func() *agentpb.Boot { return rewired(boot(1, running), 1) }
	told(disked(one(), 1), "a1 attached, d1 attached")
	w.diskErrs = map[string]error{volumeID(2): ErrNotYet}
	told(disked(one(), 1, 2, 3), "a1 attached, d1 attached, d3 attached")
	w.diskErrs = nil
	told(disked(one(), 1, 2, 3), "a1 attached, d1 attached, d2 attached, d3 attached")
	told(detachingDisk(disked(one(), 1, 2), agentpb.Interface_ASKED), "a1 attached, d1 detached, d2 attached")
	w.hyp.Inject(testInstance, sim.Fault{Unresponsive: true})
	told(detachingDisk(disked(one(), 2), agentpb.Interface_ASKED), "a1 attached")
	told(detachingDisk(disked(one(), 2, 1), agentpb.Interface_FORCED), "a1 attached, d2 detached, d1 attached")
	if at := w.disk(volumeID(2)); at != hypervisor.Down {
		t.Errorf("what was taken by force is %v in the guest", at)
	}
}

// A running guest gets a volume's new size and limits when they are assigned. They are applied again after a restart of
// the agent, which does not know what the guest was given.
func TestVolumesChangeTheirShapeUnderAGuest(t *testing.T) {
	w := newWorld(t.TempDir())
	b := disked(boot(1, running), 1)
	serial := Serial(volumeID(1))
	w.shapes = map[string]hypervisor.Shape{volumeID(1): {SizeGiB: 1, IOPS: 100}}
	mustSettle(t, w, b)
	for _, c := range []struct {
		restart bool
		want    hypervisor.Shape
	}{{false, hypervisor.Shape{SizeGiB: 2, IOPS: 100}}, {false, hypervisor.Shape{SizeGiB: 2, ThroughputMiB: 5}}, {true, hypervisor.Shape{SizeGiB: 3}}} {
		if c.restart {
			w.restart()
		}
		w.shapes = map[string]hypervisor.Shape{volumeID(1): c.want, b.RootVolume: {SizeGiB: 8}}
		mustSettle(t, w, b)
		if got := w.hyp.Shape(testInstance, serial); got != c.want {
			t.Errorf("the guest has %+v, want %+v", got, c.want)
		}
		if got := w.hyp.Shape(testInstance, Serial(b.RootVolume)); got.SizeGiB != 8 {
			t.Errorf("its root is %+v", got)
		}
	}
}
