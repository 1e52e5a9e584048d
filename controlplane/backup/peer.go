package backup

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// peerPatience is how long a peer may be down before another host gets a full copy instead.
	peerPatience = 15 * time.Minute
	// peerVerifyPeriod is how often all of a peer copy is read.
	peerVerifyPeriod = 7 * 24 * time.Hour
)

// original is data that can have peer copies.
type original interface {
	// need says where the data should be copied. It fails if the original is unavailable: its copies may then be the last ones, and
	// are left untouched.
	need(ctx context.Context) (peerNeed, error)
	// refresh brings a copy up to date if that is due, and records the success.
	refresh(ctx context.Context, c *model.PeerCopy, on *model.Host) error
	// remove deletes a copy and its row. The host is nil if it no longer exists.
	remove(ctx context.Context, c *model.PeerCopy, on *model.Host) error
}

// peerNeed asks for copies on a number of suitable hosts. The zero value asks for none.
type peerNeed struct {
	copies int
	suits  func(*model.Host) bool
}

// peerKind lists the data of one kind, and opens it. A subject that has been deleted can be opened too.
type peerKind struct {
	kind     model.PeerCopyKind
	subjects func(store.View) []string
	open     func(v store.View, subject string) original
	hint     func(store.View, store.Write, func(string))
}

func (s *Service) peerKinds() []peerKind {
	return []peerKind{
		{model.PeerState, func(store.View) []string { return []string{""} }, s.stateOriginal, hintState},
		{model.PeerImage, imageDigests, s.imageOriginal, nil},
		{model.PeerBucket, bucketIDs, s.bucketOriginal, nil},
		{model.PeerSnapshots, lineIDs, s.lineOriginal, nil},
	}
}

// peerLoops returns a loop for each kind, so that a large snapshot does not delay the state.
func (s *Service) peerLoops() (loops []reconcile.Loop) {
	for _, k := range s.peerKinds() {
		loops = append(loops, reconcile.Loop{
			Name: "peer " + string(k.kind), Keys: k.keys, Hint: k.hint, Interval: 15 * time.Second,
			Timeout: 7 * 24 * time.Hour, Backoff: backoff.Between(10*time.Second, 2*time.Minute),
			Do: func(ctx context.Context, _ store.DB, key string, _ time.Time) (time.Duration, error) {
				return 0, s.keepCopies(ctx, k, strings.TrimPrefix(key, k.kind.Key("")))
			},
		})
	}
	return loops
}

// keys yields the data that may need a copy, or still has one.
func (k peerKind) keys(v store.View) iter.Seq[string] {
	var all []string
	if keepsPeerCopies(v) {
		for _, subject := range k.subjects(v) {
			all = append(all, k.kind.Key(subject))
		}
	}
	for c := range store.PeerCopiesOf.Prefix(v, k.kind.Key("")) {
		all = append(all, k.kind.Key(c.Subject))
	}
	slices.Sort(all)
	return slices.Values(slices.Compact(all))
}

// keepsPeerCopies reports whether peer copies are on, and the cloud has a second machine that is not simulated.
func keepsPeerCopies(r store.Reader) bool {
	if p := planRow(r); p == nil || !p.PeerCopies {
		return false
	}
	for h := range store.Hosts.List(r) {
		if h.PeerCopies != "" {
			return store.Hosts.Len(r) > 1 || slices.ContainsFunc(servers(r), func(s *model.Server) bool { return !copies.SameMachine(s, h) })
		}
	}
	return false
}

func servers(r store.Reader) []*model.Server { return slices.Collect(store.Servers.List(r)) }

// keepCopies makes the copies that some data needs, and then removes its other copies.
func (s *Service) keepCopies(ctx context.Context, k peerKind, subject string) error {
	v := s.DB.Stale()
	o := k.open(v, subject)
	need, err := o.need(ctx)
	if err != nil || (planRow(v).Restore.Running() && k.kind != model.PeerState) { // PeerStatus shows the reason
		return nil
	}

	var errs []error
	var kept []string
	for _, h := range choosePeers(v, k.kind, subject, need) {
		c := &model.PeerCopy{Kind: k.kind, Subject: subject, Repository: k.kind.RepositoryOn(h)}
		errs, kept = append(errs, s.refreshCopy(ctx, o, c, h)), append(kept, c.ID())
	}

	v = s.DB.Stale()
	replaced := need.copies == 0 || slices.ContainsFunc(kept, func(id string) bool {
		c := store.PeerCopies.Get(v, id)
		return c != nil && !c.Saved.IsZero() && c.Problem == ""
	})
	for c := range store.PeerCopiesOf.All(v, k.kind.Key(subject)) {
		h := copies.Holder(v, c)
		if h == nil || (h.Up && (c.Removing || (replaced && !slices.Contains(kept, c.ID())))) {
			errs = append(errs, o.remove(ctx, c, h))
		}
	}
	return errors.Join(errs...)
}

// choosePeers returns the hosts that get a copy now. A host keeps its copy unless it is full, retiring or down for long, because
// another host would need all the data again.
func choosePeers(r store.Reader, kind model.PeerCopyKind, subject string, need peerNeed) []*model.Host {
	if need.copies == 0 {
		return nil
	}
	has := map[string]*model.PeerCopy{} // by host
	for c := range store.PeerCopiesOf.All(r, kind.Key(subject)) {
		if h := copies.Holder(r, c); h != nil && !c.Removing {
			has[h.ID] = c
		}
	}
	ready := func(h *model.Host) bool { return h.Up && kind.RepositoryOn(h) != "" }

	var keeping, others, full []*model.Host
	for h := range store.Hosts.List(r) {
		switch {
		case h.PeerCopies == "" || h.Retiring || !need.suits(h):
		case has[h.ID] != nil && has[h.ID].Full && ready(h):
			full = append(full, h)
		case has[h.ID] != nil && (ready(h) || r.Now().Sub(h.UpChanged) < peerPatience):
			keeping = append(keeping, h)
		case ready(h):
			others = append(others, h)
		}
	}
	slices.SortStableFunc(keeping, func(a, b *model.Host) int { return has[b.ID].Saved.Compare(has[a.ID].Saved) })
	mostFreeFirst := func(a, b *model.Host) int { return cmp.Compare(b.FreeMiB, a.FreeMiB) }
	slices.SortStableFunc(others, mostFreeFirst)
	slices.SortStableFunc(full, mostFreeFirst)

	all := slices.Concat(keeping, others, full)
	return slices.DeleteFunc(all[:min(len(all), need.copies)], func(h *model.Host) bool { return !ready(h) })
}

// refreshCopy creates a copy's row if necessary, refreshes the copy, and records a failure.
func (s *Service) refreshCopy(ctx context.Context, o original, c *model.PeerCopy, h *model.Host) error {
	if old := store.PeerCopies.Get(s.DB.Stale(), c.ID()); old != nil {
		c = old
	} else if err := s.update(ctx, "CopyToPeer", func(tx *store.Tx) error { return store.PeerCopies.Put(tx, c) }); err != nil {
		return err
	}
	if c.Removing {
		return nil
	}

	failed := o.refresh(ctx, c, h)
	if failed == nil || ctx.Err() != nil {
		return failed
	}
	return errors.Join(failed, s.editCopy(ctx, c, func(c *model.PeerCopy) {
		c.Problem, c.Full = strings.Split(failed.Error(), "\n")[0], agentpb.HasCode(failed, agentpb.CodeRepositoryFull)
	}))
}

func (s *Service) editCopy(ctx context.Context, c *model.PeerCopy, change func(*model.PeerCopy)) error {
	return s.update(ctx, "CopyToPeer", func(tx *store.Tx) error { return edit(tx, store.PeerCopies, c.ID(), change) })
}

// noteCopied records a complete copy that began at a time. whole says that all of it was read.
func noteCopied(c *model.PeerCopy, began time.Time, whole bool) {
	c.Saved, c.Problem, c.Full = began, "", false
	if whole {
		c.Verified = began
	}
}

// noteRepair records that a verification has found damage on a host, whose disk may be failing. An unfinished copy is not damaged.
func (s *Service) noteRepair(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	if c.Saved.IsZero() {
		return nil
	}
	s.Log.Warn("repairing damage that the check of a peer copy has found; check the host's disk", "host_id", on.ID, "copy", c.ID())
	return s.editCopy(ctx, c, func(c *model.PeerCopy) { c.Repaired, c.RepairedOn = s.now(), on.Name })
}

func noteRemoving(c *model.PeerCopy) { c.Saved, c.Removing = time.Time{}, true }

func (s *Service) forgetCopy(ctx context.Context, c *model.PeerCopy) error {
	return s.update(ctx, "RemovePeerCopy", func(tx *store.Tx) error { return store.PeerCopies.Delete(tx, c.ID()) })
}

func (s *Service) isUnverified(c *model.PeerCopy) bool {
	return s.now().Sub(c.Verified) > peerVerifyPeriod
}
