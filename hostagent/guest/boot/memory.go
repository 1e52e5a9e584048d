package boot

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// copying is a guest's memory on its way to or from its file. That may take longer than a step may.
type copying struct {
	cancel context.CancelFunc
	done   chan struct{}
	err    error
}

// copyMemory runs do in the background unless it runs already, and returns its error, or ErrNotYet after a while.
func (t *task) copyMemory(ctx context.Context, do func(context.Context) error) error {
	l := t.seen(t.instance, t.want.GetEpoch())
	if l.copying == nil {
		ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
		c := &copying{cancel: cancel, done: make(chan struct{})}
		l.copying = c
		go func() {
			defer cancel()
			defer close(c.done)
			c.err = do(ctx)
		}()
	}
	select {
	case <-l.copying.done:
		err := l.copying.err
		l.copying = nil
		return err
	case <-time.After(t.o.Limits.Force): // the assignment may say by now that the guest is to end at once
	case <-ctx.Done():
	}
	return ErrNotYet
}

// endCopying gives up what copyMemory began.
func (t *task) endCopying() {
	if l := t.seen(t.instance, t.want.GetEpoch()); l.copying != nil {
		l.copying.cancel()
		<-l.copying.done
		l.copying = nil
	}
}

// hibernate saves the guest's memory. Where that fails the guest runs again, to be shut down as EC2 does it.
func (t *task) hibernate(ctx context.Context) (err error) {
	r := t.o.Record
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
		r.mark(StepSaved, t.now(), "")
	}
	return t.save()
}

// launch starts the guest paused: from saved memory if the assignment names some, and else to boot. The last try boots.
func (t *task) launch(ctx context.Context, spec hypervisor.Spec) error {
	r, l := t.o.Record, t.seen(t.instance, t.want.GetEpoch())
	if l.copying == nil {
		if r.Restoring && t.o.Guest != nil { // of an attempt that failed, or died with its process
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
	r.mark(StepRestored, t.now(), t.want.GetMemory())
	return t.save()
}

// restorable reports whether the guest is to continue from saved memory. Where it was to and cannot, the timeline says why.
func (t *task) restorable(l *live) (bool, error) {
	if t.Memories == nil || t.want.GetMemory() == "" {
		return false, nil
	}
	if r := t.o.Record; r.Starts >= max(t.o.Limits.Starts-1, 1) {
		t.note(l, StepNotRestored, r.StartError)
		return false, nil
	}
	has, err := t.Memories.Has(t.want)
	if err == nil && !has {
		t.note(l, StepNotRestored, "the saved memory is not on this host")
	}
	return has, err
}

// Restoring reports whether an instance's guest is being started from saved memory.
func (e *Executor) Restoring(instance string) bool {
	r, err := e.load(instance)
	return err == nil && r != nil && r.Restoring && r.Ended == nil
}
