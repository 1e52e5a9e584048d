package dlm

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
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
		if tags[TagPolicy] == p.ID && tags[TagSchedule] == *s.Name {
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
func (r *Runner) expire(ctx context.Context, db store.DB, id string, now time.Time) error {
	v := db.Stale()
	p := store.LifecyclePolicies.Get(v, id)
	if p == nil || !p.Enabled {
		return nil
	}
	d, err := Details(p)
	if err != nil {
		return err
	}
	for _, s := range schedules(d) {
		for _, m := range expired(v, p, s, *d.PolicyType == ofImages, now) {
			err := db.Update(ctx, store.Meta{Action: "RunLifecyclePolicy", Actor: "control"}, func(tx *store.Tx) (err error) {
				x := &run{ctx, tx, p, d, s}
				if *d.PolicyType == ofImages {
					_, err = call[gen.DeregisterImageResult](r, x, m.Owned, "DeregisterImage", &gen.DeregisterImageRequest{ImageId: &m.id, DeleteAssociatedSnapshots: new(true)})
				} else {
					_, err = call[gen.DeleteSnapshotResult](r, x, m.Owned, "DeleteSnapshot", &gen.DeleteSnapshotRequest{SnapshotId: &m.id})
				}
				return err
			})
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err != nil {
				r.Log.Warn("lifecycle policy failed to delete an expired snapshot or image", "policy", id, "what", m.id, "err", err)
			}
		}
	}
	return nil
}
