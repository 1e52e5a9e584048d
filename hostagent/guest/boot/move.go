package boot

import (
	"context"
	"errors"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// migrationAttempt is one attempt to move a running guest to another host (live migration). It runs in the background,
// and does not survive a restart of this process.
type migrationAttempt struct {
	cancel context.CancelFunc

	mu        sync.Mutex
	done      bool                 // the attempt has finished, with or without success
	cancelled bool                 // cancel was called before the attempt finished
	sent      hypervisor.SentGuest // after a success, the handle of the paused copy that remains on this host
	err       error
}

// state returns the attempt's progress, whether it was cancelled, and its error text if it failed. a may be nil.
func (a *migrationAttempt) state() (g MigrationState, cancelled bool, failure string) {
	if a == nil {
		return MigrationNone, false, ""
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case !a.done:
		return MigrationInProgress, a.cancelled, ""
	case a.err != nil:
		return MigrationFailed, a.cancelled, a.err.Error()
	}
	return MigrationCompleted, a.cancelled, ""
}

// migrationStep runs one step of a live migration.
func (t *task) migrationStep(ctx context.Context, s Step) error {
	r, l := t.observed.Record, t.cacheFor(t.instance, t.want.GetEpoch())
	switch s.Op {
	case OpPrepareIncoming:
		return t.prepareIncoming(ctx, l)
	case OpRecordArrival:
		r.Arrived = t.now()
		r.setEventOnce(StepArrived, r.Arrived, "from "+r.Incoming.Host)
		l.network = "" // apply the network again, because it was prepared before the guest's interfaces moved here
		return t.save()
	case OpMigrateOut:
		return t.startMigration(l, s.Count)
	case OpCancelMigration:
		l.migration.mu.Lock()
		l.migration.cancelled = true
		l.migration.mu.Unlock()
		l.migration.cancel()
		return nil
	case OpRecordMigrationFailure:
		if h, ok := t.Hypervisor.(hypervisor.ChangeSender); ok {
			if err := h.EndSending(ctx, t.instance, s.Epoch); err != nil {
				return err
			}
		}

		t.log().Warn("migration failed; the guest stays on this host", "instance_id", t.instance, "boot", s.Epoch, "as", s.Count, "why", s.Why)
		// s.Count identifies the attempt. With Stays (the last failed attempt) equal to Going (the last attempt begun),
		// no attempt is unresolved.
		r.Going, r.Stays, r.StaysWhy = s.Count, s.Count, s.Why
		if err := t.save(); err != nil {
			return err
		}
		l.migration = nil
		return nil
	case OpDestroySource:
		return t.destroySource(ctx, l, s)
	}

	// The remaining step is OpDropVolumes.
	for _, v := range r.volumes() {
		if err := t.Volumes.Drop(ctx, v); err != nil {
			return err
		}
	}

	r.Volume = ""
	return t.save()
}

// prepareIncoming makes this host ready to receive a migrating guest. It first registers the guest with the guardian,
// the process that kills guests when their host loses contact with the control plane. The guest could otherwise keep
// running here after it was restarted elsewhere.
func (t *task) prepareIncoming(ctx context.Context, l *bootCache) error {
	if t.Mover == nil {
		return &Failure{Code: "Server.InternalError", Message: "this host does not accept incoming migrations"}
	}
	if err := t.guard(); err != nil {
		return err
	}

	spec, err := t.spec(ctx)
	if err != nil {
		return err
	}

	t.Mover.Expect(spec, t.want.GetFrom())
	t.observed.ExpectsIncoming = true
	t.addEvent(l, StepReadyToReceive, "")
	return nil
}

// startMigration starts an outgoing migration in the background. epoch is the number of the guest's next run, on the
// destination, and identifies the attempt. It is saved on disk first, so that after a crash the next agent process
// knows that an attempt was interrupted.
func (t *task) startMigration(l *bootCache, epoch int64) error {
	r := t.observed.Record
	r.Going, r.GoingShared = epoch, t.want.GetTo().GetShared()
	if err := t.save(); err != nil {
		return err
	}

	if t.Mover == nil {
		l.migration = &migrationAttempt{done: true, err: errors.New("this host does not support outgoing migrations")}
		return nil
	}
	if len(t.want.GetDevices()) > 0 {
		l.migration = &migrationAttempt{done: true, err: errHasDevices}
		return nil
	}

	ctx, cancel := context.WithCancel(context.Background())
	a := &migrationAttempt{cancel: cancel}
	l.migration = a

	b, hint := proto.CloneOf(t.want), t.Hint
	go func() {
		defer cancel()
		sent, err := t.Mover.Send(ctx, b)
		a.mu.Lock()
		a.done, a.sent, a.err = true, sent, err
		a.mu.Unlock()
		if hint != nil {
			hint(b.InstanceId)
		}
	}()
	return nil
}

// destroySource destroys the paused guest that a completed migration leaves on the source. If this process ran the
// migration, it tells the hypervisor that the migration has succeeded, which ends the guest. If an earlier process ran
// it, or if that call fails, destroySource kills the guest.
func (t *task) destroySource(ctx context.Context, l *bootCache, s Step) error {
	if l.migration != nil && l.migration.sent != nil {
		sent := l.migration.sent
		l.migration = nil
		if err := sent.Release(ctx); err == nil {
			return nil
		}
	}

	err := t.Hypervisor.Signal(ctx, t.instance, s.Epoch, hypervisor.Destroy)
	if errors.Is(err, hypervisor.ErrNoGuest) {
		return nil
	}
	return err
}
