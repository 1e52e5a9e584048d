package replication

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// inReplicatedWorld is inPooledWorld with a complete replica on h2. holds says whether h1 keeps the disks that move away.
func inReplicatedWorld(t *testing.T, holds bool, test func(w *world)) {
	inPooledWorld(t, func(w *world) {
		if holds {
			w.changeHost("h1", func(h *model.Host) { h.Features = append(slices.Clone(h.Features), model.FeatureHeldDisks) })
		}
		w.replicate(0)
		time.Sleep(time.Minute)
		test(w)
	})
}

// drain migrates the instance away from h1, and returns what the plan says about it.
func (w *world) drain() (d lifecycle.Departure) {
	w.Helper()
	w.update(func(tx *store.Tx) error {
		plan, err := lifecycle.RehearseDrain(tx, "h1", scheduler.Policy{})
		if err == nil {
			d = plan[0]
		}
		return err
	})
	if d.Stops() {
		w.Fatalf("the instance does not migrate: %s", d.Why)
	}
	return d
}

// wantRecoverable fails unless the instance is recoverable on a host to a time.
func (w *world) wantRecoverable(on string, at time.Time) {
	w.Helper()
	if s := w.status(); s.On != on || !s.At.Equal(at) {
		w.Fatalf("want it recoverable to %v on %s, have %+v", at, on, s)
	}
}

func TestHeldDisksAreTheParentsOfTheNextReplica(t *testing.T) {
	inReplicatedWorld(t, true, func(w *world) {
		if d := w.drain(); d.Unprotected {
			t.Errorf("the plan says that the instance loses its protection: %+v", d)
		}
		moved := time.Now()
		w.wantRecoverable("h1", moved)

		// Neither a snapshot nor a replica that is due ends the conversion.
		w.update(func(tx *store.Tx) error {
			s, err := lifecycle.BeginSnapshot(tx, store.Volumes.Get(tx, "root"), model.Snapshot{})
			return errors.Join(err, lifecycle.DeleteSnapshot(tx, s))
		})
		root, data := w.begins(6 * time.Minute)
		if !root.IsHeld() || !data.IsHeld() {
			t.Fatalf("the pending snapshots are %+v and %+v", root, data)
		}

		w.damage = "the manifest does not exist"
		_, err := w.r.check(t.Context(), w.db, "i", time.Now())
		require.NoError(t, err)
		w.report(model.SnapshotCompleted, root, data)
		w.wantRecoverable("h1", moved)

		if next, _ := w.begins(0); next.Parent != root.ID || next.Peer != "h1" {
			t.Errorf("the next replica is %+v", next)
		}
		_, err = w.r.check(t.Context(), w.db, "i", time.Now())
		require.NoError(t, err)
		if s := w.status(); !s.At.IsZero() {
			t.Errorf("the converted replica was not read back: %+v", s)
		}
	})
}

func TestHeldDisksStayUntilAnotherHostHasAReplica(t *testing.T) {
	inReplicatedWorld(t, true, func(w *world) {
		w.drain()
		moved := time.Now()
		root, _ := w.begins(0)
		w.tell(root, lifecycle.SnapshotReport{State: model.SnapshotPending, Message: "its pool is too full"})
		w.wantProblem("its pool is too full")

		w.reportPools("h1", 0, 0)
		w.addHost("h3")
		w.reportPools("h3", 8000, 90000)
		fresh := slices.DeleteFunc(w.after(6*time.Minute), (*model.Snapshot).IsHeld)
		w.wantRecoverable("h1", moved)

		w.report(model.SnapshotCompleted, fresh...)
		w.wantRecoverable("h3", time.Now())
		if left := w.after(0); len(left) > 0 {
			t.Errorf("h1 still holds %+v", left[0])
		}
	})
}

func TestNothingIsCopiedWhileTheHostWithHeldDisksIsDown(t *testing.T) {
	inReplicatedWorld(t, true, func(w *world) {
		w.drain()
		w.setUp("h1", false)

		w.wantRecoverable("h1", time.Now())
		if s := w.status(); s.Copying || s.Problem == "" {
			t.Errorf("the status is %+v", s)
		}
	})
}

func TestMigrationPrefersThePeerOnlyIfTheDisksAreHeld(t *testing.T) {
	for holds, want := range map[bool]string{true: "h2", false: "h3"} {
		inReplicatedWorld(t, holds, func(w *world) {
			w.addHost("h3")
			w.reportPools("h3", 8000, 90000)
			if d := w.drain(); d.To != want || d.Unprotected {
				t.Errorf("with held disks %v, the plan is %+v", holds, d)
			}
		})
	}
}

func TestPlanNamesAnInstanceThatLosesItsReplica(t *testing.T) {
	inReplicatedWorld(t, false, func(w *world) {
		if d := w.drain(); !d.Unprotected {
			t.Errorf("h1 runs an older release, but the plan is %+v", d)
		}
	})
}
