package lifecycle

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// movers is a world whose instance i runs on host-1, which shares storage with host-2 but not with host-3.
func movers(t *testing.T) *world {
	w := shared(t, nil)
	for _, id := range []string{"host-1", "host-2", "host-3"} {
		w.update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, id)
			h.Migration, h.Disks = id+":7446", 16
			return store.Hosts.Put(tx, &h)
		})
	}
	return w
}

func (w *world) migrate(to string) (b *model.Boot, err error) {
	_ = w.db.Update(context.Background(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		b, err = Migrate(tx, "i", to, "test", scheduler.Policy{})
		return err
	})
	return b, err
}

func (w *world) say(host string, r BootReport) error {
	r.Instance = "i"
	return w.db.Update(context.Background(), store.Meta{Action: "test"}, func(tx *store.Tx) error { return ReportBoot(tx, host, r) })
}

func (w *world) must(err error) {
	if err != nil {
		w.t.Fatalf("%v", err)
	}
}

func (w *world) held(host string) int {
	u := usage(w.view(), host)
	return u.MemoryMiB
}

// TestMigrate: until the source releases the guest, the instance keeps the source's boot and reserves capacity on both
// hosts. After that, the instance and its volume belong to the destination, and the source's reports are ignored.
func TestMigrate(t *testing.T) {
	w := movers(t)
	address := store.Interfaces.Get(w.view(), "eni-i").PublicIP
	was := w.held("host-1")
	to, err := w.migrate("")
	w.must(err)
	if to.Host != "host-2" || to.Epoch != 2 || w.instance("i").Epoch != 1 {
		t.Fatalf("moves to %+v, and is boot %d", to, w.instance("i").Epoch)
	}
	if w.held("host-1") != was || w.held("host-2") != was {
		t.Errorf("held: %d and %d of %d", w.held("host-1"), w.held("host-2"), was)
	}
	if _, err := w.migrate(""); err == nil || !strings.Contains(err.Error(), "already") {
		t.Errorf("a second migration: %v", err)
	}
	// Whatever the destination says, it does not run the instance.
	w.must(w.say("host-2", BootReport{Epoch: 2, Phase: model.PhaseRunning, Ready: true}))
	if b := IncomingMigration(w.view(), "i"); b == nil || b.Phase >= model.PhaseRunning || !b.Move.Ready || w.instance("i").Epoch != 1 {
		t.Fatalf("the destination's word made it %+v", b)
	}
	if err := w.say("host-3", BootReport{Epoch: 2, Phase: model.PhaseEnded}); !errors.Is(err, ErrWrongHost) {
		t.Errorf("another host's word: %v", err)
	}
	w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndMoved}))
	i, b := w.instance("i"), Boot(w.view(), w.instance("i"))
	if i.Epoch != 2 || b.Host != "host-2" || State(w.view(), i) != model.StateRunning {
		t.Fatalf("after the move: %+v", b)
	}
	if v := store.Volumes.Get(w.view(), i.RootVolume); v.Host != "host-2" {
		t.Errorf("the volume is %s's", v.Host)
	}
	if a := store.Interfaces.Get(w.view(), "eni-i").PublicIP; a != address || !a.IsValid() {
		t.Errorf("the public address was %v and is %v", address, a)
	}
	if w.held("host-1") != 0 || w.held("host-2") != was {
		t.Errorf("held after the move: %d and %d", w.held("host-1"), w.held("host-2"))
	}
	if err := w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseRunning}); !errors.Is(err, ErrOldEpoch) {
		t.Errorf("the old boot's host says that it runs: %v", err)
	}
	w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndMoved}))
	if State(w.view(), w.instance("i")) != model.StateRunning {
		t.Error("the end of the old boot ended the instance")
	}
}

// TestMigrationFails: the instance stays on its host, and the failed attempt's epoch is never reused.
func TestMigrationFails(t *testing.T) {
	for name, fail := range map[string]func(w *world) error{
		"the source says that it stays": func(w *world) error {
			return w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseRunning, AbortedEpoch: 2, AbortReason: "no route"})
		},
		"the destination lets go": func(w *world) error {
			return w.say("host-2", BootReport{Epoch: 2, Phase: model.PhaseReleased, Cause: model.EndFailed, Reason: model.Reason{Code: "x", Message: "no route"}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := movers(t)
			_, err := w.migrate("host-2")
			w.must(err)
			w.must(fail(w))
			i := w.instance("i")
			if i.Epoch != 1 || State(w.view(), i) != model.StateRunning || IncomingMigration(w.view(), "i") != nil || w.held("host-2") != 0 {
				t.Fatalf("after it: %+v", i)
			}
			if b := store.Boots.Get(w.view(), model.BootID("i", 2)); !strings.Contains(b.Reason.Message, "no route") {
				t.Errorf("the reason: %+v", b.Reason)
			}
			again, err := w.migrate("host-2")
			w.must(err)
			if again.Epoch != 3 {
				t.Errorf("the next migration is to boot %d", again.Epoch)
			}
			// A late report about the first attempt does not affect the second.
			w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseRunning, AbortedEpoch: 2}))
			if err := w.say("host-2", BootReport{Epoch: 2, Phase: model.PhaseReleased}); err != nil && !errors.Is(err, ErrStale) {
				t.Error(err)
			}
			if IncomingMigration(w.view(), "i") == nil {
				t.Error("it ended the second")
			}
		})
	}
}

func TestAFailedMigrationIsReleasedWithALaterOne(t *testing.T) {
	w := movers(t)
	for _, epoch := range []int64{2, 3} {
		_, err := w.migrate("host-2")
		w.must(err)
		w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseRunning, AbortedEpoch: epoch, AbortReason: "no route"}))
	}
	w.must(w.say("host-2", BootReport{Epoch: 3, Phase: model.PhaseReleased}))
	if b := store.Boots.Get(w.view(), model.BootID("i", 2)); (b != nil && b.Phase != model.PhaseReleased) || w.held("host-2") != 0 {
		t.Errorf("the first attempt is %+v", b)
	}
}

// TestMovedToNobody: the guest is lost if both the destination and the source have released it. It restarts on a host
// that can certainly reach its disk. Otherwise the user is told why it cannot.
func TestMovedToNobody(t *testing.T) {
	for _, storage := range []string{"", "shared"} {
		w := movers(t)
		for _, id := range []string{"host-1", "host-2", "host-3"} {
			w.update(func(tx *store.Tx) error {
				h := *store.Hosts.Get(tx, id)
				h.Storage = storage
				return store.Hosts.Put(tx, &h)
			})
		}
		_, err := w.migrate("host-2")
		w.must(err)
		w.must(w.say("host-2", BootReport{Epoch: 2, Phase: model.PhaseReleased, Cause: model.EndFailed}))
		w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndMoved}))
		i := w.instance("i")
		switch b := Boot(w.view(), i); {
		case storage == "" && (State(w.view(), i) != model.StateStopped || model.StateReasonOf(i).Code != "Server.MigrationFailed"):
			t.Errorf("%v because %+v", State(w.view(), i), model.StateReasonOf(i))
		case storage != "" && (b.Epoch != 3 || b.Host != "host-1" || !b.Waits()):
			t.Errorf("with storage in common it does not start again: %+v", b)
		}
		if v := store.Volumes.Get(w.view(), i.RootVolume); v.Host != "host-1" {
			t.Errorf("the volume is %s's", v.Host)
		}
	}
}

// TestMoveDiesWithTheGuest: the migration ends if the guest exits at the source. Recovery from a failed host uses a new
// epoch.
func TestMoveDiesWithTheGuest(t *testing.T) {
	w := movers(t)
	_, err := w.migrate("host-2")
	w.must(err)
	w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndCrashed}))
	if b := Boot(w.view(), w.instance("i")); IncomingMigration(w.view(), "i") != nil || b.Epoch != 3 || b.Host != "host-1" || !b.Waits() {
		t.Errorf("a guest that crashed moves on, or does not start again: %+v", b)
	}

	w = movers(t)
	_, err = w.migrate("host-2")
	w.must(err)
	w.hostUp("host-1", false)
	b := w.recover(true)
	if b.Epoch != 3 || b.Host != "host-2" || IncomingMigration(w.view(), "i") != nil {
		t.Errorf("recovered as %+v while boot %v comes", b, IncomingMigration(w.view(), "i"))
	}
}

// TestCancelMove: canceling is a request, and the source decides the outcome.
func TestCancelMove(t *testing.T) {
	w := movers(t)
	_, err := w.migrate("host-2")
	w.must(err)
	b := IncomingMigration(w.view(), "i")
	if why, due := MigrationCancelDue(w.view(), b, b.Created); why != "" || !due.Equal(b.Created.Add(MigrationLimit)) {
		t.Errorf("cancelled at once: %q, or at %v", why, due)
	}
	if why, _ := MigrationCancelDue(w.view(), b, b.Created.Add(MigrationLimit)); why == "" {
		t.Error("it may take for ever")
	}
	w.hostUp("host-2", false)
	why, _ := MigrationCancelDue(w.view(), b, b.Created)
	if !strings.Contains(why, "host-2 is down") {
		t.Fatalf("with its destination down: %q", why)
	}
	w.update(func(tx *store.Tx) error { return CancelMigration(tx, store.Boots.Get(tx, b.ID), why) })
	if b = IncomingMigration(w.view(), "i"); b == nil || b.Move.Cancel == "" {
		t.Fatal("it was decided without the source")
	}
	w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndMoved}))
	if w.instance("i").Epoch != 2 {
		t.Error("the source had let go, and the guest was given up")
	}
}

// TestNotMovable: a guest that cannot move is refused with the reason.
func TestNotMovable(t *testing.T) {
	w := movers(t)
	for to, about := range map[string]string{"host-1": "is already on", "host-3": "storage", "host-9": "the host does not exist"} {
		if _, err := w.migrate(to); err == nil || !strings.Contains(err.Error(), about) {
			t.Errorf("to %s: %v", to, err)
		}
	}
	w.update(func(tx *store.Tx) error { return Cordon(tx, "host-2", true) })
	if _, err := w.migrate(""); err == nil || !strings.Contains(err.Error(), "cannot migrate to any host") {
		t.Errorf("with no open host: %v", err)
	}
	w.update(func(tx *store.Tx) error { return Stop(tx, store.Instances.Get(tx, "i"), false) })
	if _, err := w.migrate(""); err == nil || !strings.Contains(err.Error(), "stopping") {
		t.Errorf("while it stops: %v", err)
	}
}
