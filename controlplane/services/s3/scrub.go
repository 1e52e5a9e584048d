package s3

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// scrubPeriod is the time between two scrubs of a bucket.
	scrubPeriod = 30 * day
	// scrubPause follows each step of a scrub, and leaves most of a disk's speed to clients.
	scrubPause = 5 * time.Second
)

// scrubLoop reads all data in steps, to find damage while the backups still have a good copy. The leader drives it, so only the
// engine that serves a bucket scrubs it.
func (a *API) scrubLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "bucket-scrub", Interval: 6 * time.Hour, Workers: 1,
		Account: store.Buckets.Account, Timeout: day, Backoff: backoff.Between(time.Minute, time.Hour),
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.Buckets, store.Buckets.List(v), func(*model.Bucket) bool { return true })
		},
		Do: func(ctx context.Context, db store.DB, name string, _ time.Time) (time.Duration, error) {
			b := a.bucketNamed(db.Stale(), name)
			if b == nil {
				return 0, nil
			}
			status, err := b.Scrub(ctx, scrubPeriod)
			if status.Scrubbing {
				return scrubPause, err
			} else if apierr.Is(err, "NotImplemented") { // the bucket's server has not been upgraded yet
				err = nil
			}
			return 0, err
		},
	}
}

// findings reports a store that cannot be reached, is full or has data of deleted accounts, and buckets that are damaged or missing.
func (a *API) findings(ctx context.Context, tx *store.Tx) (all []kit.Finding) {
	reported := map[string]bool{} // stores
	for b := range store.Buckets.List(tx) {
		if reported[b.Store] || store.BucketJobs.Get(tx, b.Name).Fills() {
			continue
		}
		add := func(format string, args ...any) {
			all = append(all, kit.Finding{Resource: b.ARN(), Topic: "buckets", Problem: fmt.Sprintf(format, args...)})
		}
		limit, cancel := context.WithTimeout(ctx, 10*time.Second)
		status, err := a.client(b).Status(limit)
		cancel()

		switch {
		case apierr.Is(err, "NoSuchBucket") || apierr.Is(err, "NotFound"):
			add("The store has no bucket %s. Restore it from a backup, or delete the bucket.", b.ID)
		case apierr.Is(err, "InternalError"):
			add("The bucket cannot be opened. The log of the server that has it says why.")
		case err != nil:
			e := apierr.From(err)
			add("The buckets in the store %s (%s) are not available: %s. Start the server that has them, or check the settings buckets and bucket-stores. "+
				"While that server is down, `mica bucket failover SERVER` serves them from their copies.",
				b.Store, firstFew(bucketsIn(tx, b.Store)), cmp.Or(e.Cause, e.Message))
			reported[b.Store] = true
		case status.Damaged > 0:
			add("The bucket has damaged data (%d in all): %s. Check the disk. Then restore the objects from a backup, or delete them.",
				status.Damaged, strings.Join(status.Damage[:min(len(status.Damage), 3)], "; "))
		}
		if status.Full && !reported["full "+b.Store] {
			add("The disk that holds the buckets is full, so writes are refused. Delete objects, or make room on that disk.")
			reported["full "+b.Store] = true
		}
	}
	return slices.Concat(all, keptFindings(tx), a.remainsFindings(ctx, tx, reported))
}

func bucketsIn(r store.Reader, storeID string) (names []string) {
	for b := range store.Buckets.List(r) {
		if b.Store == storeID {
			names = append(names, b.Name)
		}
	}
	return names
}

// firstFew returns a text such as "5 in all: a, b, c, ...".
func firstFew(names []string) string {
	shown := names
	if len(names) > 3 {
		shown = append(names[:3:3], "...")
	}
	return fmt.Sprintf("%d in all: %s", len(names), strings.Join(shown, ", "))
}

// remainsFindings reports what the stores still have of deleted and reset accounts. Mica does not delete it, because the state
// may be older than the store, and a trial restore shares an external store with its original.
func (a *API) remainsFindings(ctx context.Context, tx *store.Tx, unavailable map[string]bool) (all []kit.Finding) {
	router, ok := a.env.Objects.(*objects.Router)
	if !ok {
		return nil
	}
	stores, exists := map[string]bool{}, map[string]bool{}
	for _, s := range router.Own() {
		stores[s.ID] = true
	}
	for server := range store.Servers.List(tx) {
		for _, id := range server.Stores() {
			stores[id] = true
		}
	}
	for b := range store.Buckets.List(tx) {
		exists[b.StableID()] = true
	}

	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	for _, id := range slices.Sorted(maps.Keys(stores)) {
		if unavailable[id] {
			continue
		}
		copies, _ := router.Copies(ctx, id) // an unreachable store is a problem only if it has buckets
		var remains []string
		for _, c := range copies {
			if owner := store.Accounts.Get(tx, objects.OwnerOf(c.StableID)); !exists[c.StableID] && (owner == nil || !owner.LastReset.IsZero()) {
				remains = append(remains, c.Path)
			}
		}
		if len(remains) > 0 {
			at, _ := router.Describe(ctx, id) // it has just answered
			all = append(all, kit.Finding{Resource: cmp.Or(at.Place, id), Topic: "buckets", Problem: fmt.Sprintf(
				"The store %s still has data of deleted or reset accounts (%s). Delete it there, unless you or another cloud need it.", id, firstFew(remains))})
		}
	}
	return all
}
