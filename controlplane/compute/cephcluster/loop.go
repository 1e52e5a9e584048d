package cephcluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ceph"
)

// The pauses between two looks at Ceph, unless the state changes.
const busyPause, idlePause = 5 * time.Second, 20 * time.Second

// Loop takes one step at a time, and then looks again. A new leader needs nothing but the layout.
func Loop(hosts Hosts) reconcile.Loop {
	r := new(runner)
	return reconcile.Loop{
		Name: "ceph", Do: r.do, Timeout: 2 * stepLimit,
		Keys:  func(v store.View) iter.Seq[string] { return reconcile.Where(store.Ceph, store.Ceph.List(v), nil) },
		Begin: func() { *r = runner{hosts: hosts, failed: map[ceph.Step]failure{}} },
	}
}

type runner struct {
	hosts  Hosts
	via    string
	seen   string // the state at the last look
	due    time.Time
	failed map[ceph.Step]failure
}

type failure struct {
	at  time.Time
	err error
}

var meta = store.Meta{Action: "ReconcileCeph", Actor: "control"}

func (r *runner) do(ctx context.Context, db store.DB, _ string, _ time.Time) (time.Duration, error) {
	v := db.Stale()
	l, err := Layout(v)
	seen := fmt.Sprint(l.Generation, known(v, l))
	if err != nil || len(l.Members) == 0 || (seen == r.seen && time.Now().Before(r.due)) {
		return 0, err
	}

	o := observe(ctx, r.hosts, v, l, r.via)
	r.via, r.seen, r.due = o.Via, seen, time.Time{}
	plan := ceph.Next(l, o.World)
	if o.newest.Generation > l.Generation {
		plan.Layout = o.newest
	}
	if !reflect.DeepEqual(plan.Layout, l) {
		return time.Millisecond, advance(ctx, db, l, plan.Layout)
	}

	// A step that keeps failing must not hold up the others.
	maps.DeleteFunc(r.failed, func(s ceph.Step, _ failure) bool { return !slices.Contains(plan.Steps, s) })
	slices.SortStableFunc(plan.Steps, func(a, b ceph.Step) int { return r.failed[a].at.Compare(r.failed[b].at) })
	status := describe(v, o, plan)
	for _, s := range plan.Steps {
		if f := r.failed[s]; f.err != nil {
			status.Problems = append(status.Problems, fmt.Sprintf("cannot %s yet: %v", s, f.err))
		}
	}
	r.allowStop(ctx, &status, StatusOf(v).Draining, o)
	if err := publish(ctx, db, status); err != nil {
		return 0, err
	}

	switch {
	case len(plan.Steps) > 0:
		return time.Millisecond, r.take(ctx, db, l, plan.Steps[0])
	case len(plan.Waits) > 0:
		r.due = time.Now().Add(busyPause)
	default:
		r.due = time.Now().Add(idlePause)
	}
	return 0, nil
}

func (r *runner) take(ctx context.Context, db store.DB, l ceph.Layout, s ceph.Step) error {
	if now, err := Layout(db.Stale()); err != nil || now.Generation != l.Generation {
		return err
	}
	_, err := send(ctx, r.hosts, l.Member(s.On).Host, stepLimit, ceph.Request{Step: s, Layout: l})
	switch {
	case errors.Is(err, dispatch.ErrNoHost): // a host also connects again when its storage has changed
	case err != nil:
		r.failed[s], r.due = failure{time.Now(), err}, time.Now().Add(busyPause)
	default:
		if next, changes := l.After(s); changes {
			return advance(ctx, db, l, next)
		}
	}
	return nil
}

// advance stores the loop's progress, unless the operator has changed the layout meanwhile.
func advance(ctx context.Context, db store.DB, old, next ceph.Layout) error {
	next.Generation++
	if err := db.Update(ctx, meta, func(tx *store.Tx) error { return save(tx, old.Generation, next) }); !errors.Is(err, errChanged) {
		return err
	}
	return nil
}

func publish(ctx context.Context, db store.DB, s Status) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return db.Update(ctx, meta, func(tx *store.Tx) error {
		row := store.Ceph.Get(tx, model.CephID)
		if row == nil || bytes.Equal(row.Status, text) {
			return nil
		}
		next := *row
		next.Status = text
		return store.Ceph.Put(tx, &next)
	})
}

// allowStop lets one drained member stop at a time. A member keeps its turn until it is uncordoned.
func (r *runner) allowStop(ctx context.Context, s *Status, turn string, o observation) {
	l := o.newest
	for _, m := range l.Members {
		if o.Hosts[m.Name].Draining && (m.Monitor || len(m.Disks) > 0) && (s.Draining == "" || m.Name == turn) {
			s.Draining = m.Name
		}
	}
	if m := l.Member(s.Draining); m != nil && o.Report != nil && o.Report.Survives(*m) && o.Report.NoOut[m.ID()] {
		_, err := send(ctx, r.hosts, l.Member(o.Via).Host, questionLimit, ceph.Request{Step: ceph.Step{Op: ceph.OKToStop, On: o.Via, Member: m.Name}, Layout: l})
		s.MayStop = err == nil
	}
}
