package dlm

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// made is a snapshot or an image that a schedule created.
type made struct {
	id, of string
	model.Owned
	at    time.Time
	alone bool // its source volume or instance no longer exists
}

// expired returns a schedule's snapshots or images that are past their retention, oldest first.
func expired(r store.Reader, p *model.LifecyclePolicy, s schedule, images bool, now time.Time) (out []made) {
	all := map[string][]made{}
	note := func(tags model.Tags, m made) {
		if tags[TagPolicy] == p.ID && tags[TagSchedule] == *s.Name && tags[TagOriginal] == "" {
			all[m.of] = append(all[m.of], m)
		}
	}
	if images {
		for i := range rowsOf(r, store.ImagesByAccount, p.Account) {
			if i.State == "available" {
				note(i.Tags, made{id: i.ID, of: i.Tags[TagSource], Owned: i.Owned, at: i.Created})
			}
		}
	} else {
		for x := range rowsOf(r, store.SnapshotsByAccount, p.Account) {
			if x.State == model.SnapshotCompleted && !x.Bin.Holds() && !x.Locked(now) {
				note(x.Tags, made{x.ID, x.Volume, x.Owned, x.Created, store.Volumes.Get(r, x.Volume) == nil})
			}
		}
	}
	for _, some := range all {
		slices.SortFunc(some, func(a, b made) int { return cmp.Or(b.at.Compare(a.at), cmp.Compare(a.id, b.id)) }) // the newest first
		for n, m := range some {
			at, byAge := s.expires(m.at)
			// The last snapshot of a deleted volume is kept, because no newer snapshot will replace it.
			if (byAge && !at.After(now) && !(m.alone && n == 0)) || (!byAge && n >= int(ptr.Val(s.RetainRule.Count))) {
				out = append(out, m)
			}
		}
	}
	slices.SortFunc(out, func(a, b made) int { return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.id, b.id)) })
	return out
}

// expire deletes a policy's snapshots and images that are past their retention. A deletion that fails, for example
// because the snapshot is in use, is retried the next time.
func (r *Runner) expire(ctx context.Context, db store.DB, p *model.LifecyclePolicy, d *dlm.PolicyDetails, now time.Time) error {
	v := db.Stale()
	due := expiredCopies(v, p, d, now)
	for _, s := range schedules(d) {
		for _, m := range expired(v, p, s, *d.PolicyType == ofImages, now) {
			due = append(due, product{id: m.id, Owned: m.Owned})
		}
	}

	for _, old := range due {
		err := db.Update(ctx, runMeta, func(tx *store.Tx) error { return r.remove(&run{ctx: ctx, tx: tx, policy: p, d: d}, old) })
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			r.Log.Warn("lifecycle policy failed to delete an expired snapshot or image", "policy", p.ID, "what", old.id, "err", err)
		}
	}
	return nil
}

// remove deletes a snapshot, or an image with its snapshots.
func (r *Runner) remove(x *run, old product) error {
	if *x.d.PolicyType == ofImages {
		in := &gen.DeregisterImageRequest{ImageId: &old.id, DeleteAssociatedSnapshots: new(true)}
		_, err := call[gen.DeregisterImageResult](r, x, old.Owned, "DeregisterImage", in)
		return err
	}

	_, err := call[gen.DeleteSnapshotResult](r, x, old.Owned, "DeleteSnapshot", &gen.DeleteSnapshotRequest{SnapshotId: &old.id})
	return err
}

// expiredCopies returns the copies that are past their retention, and the failed copies that are due for another try.
//
// The newest copy of a resource in a region stays until the policy has replaced it. It is needed most when the original's
// region no longer creates snapshots.
func expiredCopies(r store.Reader, p *model.LifecyclePolicy, d *dlm.PolicyDetails, now time.Time) (out []product) {
	copies := slices.DeleteFunc(products(r, p, d), func(x product) bool { return !x.isCopy() })

	// After an outage, older originals are copied later than newer ones.
	slices.SortStableFunc(copies, func(a, b product) int { return cmp.Compare(b.tags[TagOriginalTime], a.tags[TagOriginalTime]) })

	replaced := map[string]bool{}
	for _, x := range copies {
		if x.state == model.SnapshotError && now.Sub(x.created) >= retryCopyAfter {
			out = append(out, x)
		}
		if x.state != model.SnapshotCompleted {
			continue
		}

		series := store.Key(x.tags[TagSchedule], x.tags[TagSource], x.Region)
		isLast := !replaced[series] && awaitsSuccessor(r, d, x)
		damaged := anySnapshot(r, x, func(s *model.Snapshot) bool { return s.Damage != "" })
		replaced[series] = replaced[series] || !damaged

		expires, err := time.Parse(time.RFC3339, x.tags[TagExpires])
		locked := anySnapshot(r, x, func(s *model.Snapshot) bool { return s.ID == x.id && s.Locked(now) })
		if err == nil && !expires.After(now) && !isLast && !locked {
			out = append(out, x)
		}
	}
	return out
}

// awaitsSuccessor reports whether the policy still copies to a copy's region. As with originals, the images of a terminated
// instance expire, while the last snapshot of a deleted volume stays.
func awaitsSuccessor(r store.Reader, d *dlm.PolicyDetails, x product) bool {
	if scheduleNamed(d, x.tags[TagSchedule]).ruleFor(x.Region) == nil {
		return false
	}
	if *d.PolicyType != ofImages {
		return true
	}

	i := store.Instances.Get(r, x.tags[TagSource])
	return i != nil && i.Effective() != model.WantTerminated
}
