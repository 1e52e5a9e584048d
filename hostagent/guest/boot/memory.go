package boot

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// memoryCopy is a save of a guest's memory to disk, or a restore from there. It runs in the background, because it can
// take minutes, and the executor must meanwhile be able to react to a forced stop.
type memoryCopy struct {
	cancel context.CancelFunc
	done   chan struct{} // closed when the copy has ended
	err    error         // the result; valid once done is closed
}

// copyMemory starts do in the background, unless a copy is already running. It waits a few seconds, and returns the
// copy's result, or ErrNotYet if the copy is still running.
func (t *task) copyMemory(ctx context.Context, do func(context.Context) error) error {
	l := t.cacheFor(t.instance, t.want.GetEpoch())
	if l.memoryCopy == nil {
		ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
		c := &memoryCopy{cancel: cancel, done: make(chan struct{})}
		l.memoryCopy = c
		go func() {
			defer cancel()
			defer close(c.done)
			c.err = do(ctx)
		}()
	}

	select {
	case <-l.memoryCopy.done:
		err := l.memoryCopy.err
		l.memoryCopy = nil
		return err
	case <-time.After(t.observed.Limits.ForceDetach): // a short wait, after which the caller checks whether a forced stop was requested
	case <-ctx.Done():
	}
	return ErrNotYet
}

// cancelMemoryCopy cancels a running copy, and waits for it to end.
func (t *task) cancelMemoryCopy() {
	if l := t.cacheFor(t.instance, t.want.GetEpoch()); l.memoryCopy != nil {
		l.memoryCopy.cancel()
		<-l.memoryCopy.done
		l.memoryCopy = nil
	}
}

// hibernate saves the guest's memory to disk, which leaves the guest paused. If the save fails, hibernate resumes the
// guest so that it can be shut down normally instead.
func (t *task) hibernate(ctx context.Context) (err error) {
	r := t.observed.Record
	if r.StopAsked.IsZero() {
		r.StopAsked = t.at
		if err := t.save(); err != nil {
			return err
		}
	}

	if len(t.want.GetDevices()) > 0 {
		r.SaveError = errHasDevices.Error()
		return t.save()
	}

	if t.Memories != nil {
		err = t.copyMemory(ctx, func(ctx context.Context) error { return t.Memories.Save(ctx, t.want) })
	}
	switch {
	case errors.Is(err, ErrNotYet), errors.Is(err, hypervisor.ErrUnavailable):
		return err
	case err != nil:
		t.log().Warn("cannot hibernate a guest; shutting it down instead", "instance_id", t.instance, "boot", r.Epoch, "err", err)
		if err := errors.Join(t.Memories.Forget(t.want), t.Hypervisor.Signal(ctx, t.instance, r.Epoch, hypervisor.Resume)); err != nil {
			return err
		}
		r.SaveError, r.StopAsked = err.Error(), t.now()
	default:
		r.Saved = true
		r.setEvent(StepSaved, t.now(), "")
	}

	return t.save()
}

// launch starts the guest paused. It restores the saved memory that the control plane has named, if any, and otherwise
// boots the guest normally.
func (t *task) launch(ctx context.Context, spec hypervisor.Spec) error {
	r, l := t.observed.Record, t.cacheFor(t.instance, t.want.GetEpoch())
	if l.memoryCopy == nil {
		if r.Restoring && t.observed.Guest != nil { // a partly restored guest, left by a failed attempt or a crashed agent
			if err := t.Hypervisor.Signal(ctx, t.instance, r.Epoch, hypervisor.Destroy); err != nil {
				return err
			}
		}

		restore, err := t.restorable(l)
		if err != nil {
			return err
		}
		if restore != r.Restoring {
			r.Restoring = restore
			if err := t.save(); err != nil {
				return err
			}
		}

		if !restore {
			return t.Hypervisor.Start(ctx, spec)
		}
	}

	if err := t.copyMemory(ctx, func(ctx context.Context) error { return t.Memories.Restore(ctx, t.want, spec) }); err != nil {
		return err
	}

	r.Restoring = false
	r.setEvent(StepRestored, t.now(), t.want.GetMemory())
	return t.save()
}

// restorable reports whether the guest should be restored from saved memory. The last permitted start attempt always
// boots normally, in case the saved memory caused the earlier failures. If a requested restore is not possible, the
// reason is added to the events that are reported with the guest's status.
func (t *task) restorable(l *bootCache) (bool, error) {
	if t.Memories == nil || t.want.GetMemory() == "" {
		return false, nil
	}
	if r := t.observed.Record; r.Starts >= max(t.observed.Limits.MaxStarts-1, 1) {
		t.addEvent(l, StepNotRestored, r.StartError)
		return false, nil
	}
	has, err := t.Memories.Has(t.want)
	if err == nil && !has {
		t.addEvent(l, StepNotRestored, "the saved memory is not on this host")
	}
	return has, err
}

// Restoring reports whether an instance's guest is being started from saved memory.
func (e *Executor) Restoring(instance string) bool {
	r, err := e.load(instance)
	return err == nil && r != nil && r.Restoring && r.Ended == nil
}
