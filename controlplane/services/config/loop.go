package config

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	wholePassEvery = 10 * time.Minute
	retryAfter     = time.Minute
	// A pass is followed by a pause of restFactor times its length, within these limits.
	restFactor   = 60
	shortestRest = time.Second
	longestRest  = 2 * time.Minute
)

// watch is the leader's memory of one recorder.
type watch struct {
	changed map[string]bool // the types that must be read again; guarded by service.mu

	revision         string
	restUntil, whole time.Time // the earliest next pass, and the next pass over everything
}

func (s *service) loop() reconcile.Loop {
	return reconcile.Loop{
		Name: "config", Do: s.record, Hint: s.noteWrite, Interval: time.Minute, Workers: 2, Account: store.Recorders.Account, Timeout: 5 * time.Minute,
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.Recorders, store.Recorders.List(v), func(r *model.Recorder) bool { return r.Recording })
		},
		End: func() { // another leader sees the next writes
			s.mu.Lock()
			defer s.mu.Unlock()
			clear(s.watches)
		},
	}
}

func (s *service) noteWrite(v store.View, w store.Write, hint func(string)) {
	if was, is, _ := store.Recorders.In(w); (was != nil || is != nil) && ptr.Val(was).Revision != ptr.Val(is).Revision {
		hint(under(cmp.Or(was, is).Owned))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	e, affected := effects()[w.Table()]
	if !affected || len(s.watches) == 0 {
		return
	}
	account := e.account(v, w)
	if account == "" {
		return
	}

	for r := range store.Recorders.Prefix(v, account) {
		key := under(r.Owned)
		for _, name := range e.kinds {
			if watch := s.watches[key]; watch != nil && !watch.changed[name] {
				watch.changed[name] = true
				hint(key)
			}
		}
	}
}

// takeChanges returns a recorder's watch, and the types that have changed unless the recorder still rests.
func (s *service) takeChanges(key string, r *model.Recorder, now time.Time) (*watch, map[string]bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r == nil || !r.Recording {
		delete(s.watches, key)
		return nil, nil
	}
	w := cmp.Or(s.watches[key], &watch{changed: map[string]bool{}})
	s.watches[key] = w
	if now.Before(w.restUntil) {
		return w, nil
	}

	changed := w.changed
	w.changed = map[string]bool{}
	return w, changed
}

func (s *service) record(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
	w, changed := s.takeChanges(key, store.Recorders.Get(db.Stale(), key), now)
	if changed == nil {
		return max(ptr.Val(w).restUntil.Sub(now), 0), nil
	}
	v := db.Stale() // it has all writes that were noted
	r := store.Recorders.Get(v, key)
	if r == nil || !r.Recording {
		return 0, nil
	}

	began, whole := time.Now(), r.Revision != w.revision || !now.Before(w.whole)
	p := &pass{service: s, ctx: ctx, db: db, v: v, recorder: new(*r), rules: rulesOf(v, r.Owned)}
	err := p.run(changed, whole)
	remediating := false
	if err == nil {
		remediating, err = p.remediate()
	}
	if whole || len(changed) > 0 {
		w.restUntil = v.Now().Add(min(max(restFactor*(time.Since(began)-p.waited), shortestRest), longestRest))
	}

	w.revision = r.Revision
	switch {
	case errors.Is(err, errRevised):
		return shortestRest, nil
	case err != nil:
		w.whole = now
	case problemOf(p.recorder) != "" && (whole || w.whole.Sub(now) > retryAfter):
		w.whole = now.Add(retryAfter)
	case whole:
		w.whole = now.Add(wholePassEvery)
	}
	if remediating {
		return 5 * time.Second, err
	}
	return 0, err
}
