package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/base/ptr"
)

// FailOverBuckets starts the jobs that serve a server's buckets from their newest copies on another server. server is an ID, and
// only has the names of the wanted buckets, or is empty for all.
//
// It returns an item for each bucket that no other server has. An item with a zero Saved stays where it is: it has no copy, it was
// not wanted, no other server can store buckets, or the upgrade to schema 23 is unfinished.
//
// It only writes rows, so a discarded transaction is a preview. The caller must check that the server is down.
func FailOverBuckets(tx *store.Tx, server string, only []string) ([]copies.Item, error) {
	down := store.Servers.Get(tx, server)
	if down == nil {
		return nil, nil
	}
	possible := tx.Knows(schema.BucketFailover) && slices.ContainsFunc(servers(tx), func(s *model.Server) bool {
		return s.ID != down.ID && !s.Witness
	})

	items := bucketsOnlyOn(tx, down)
	for n, item := range items {
		wanted := len(only) == 0 || slices.Contains(only, item.ID)
		if !possible || !wanted || item.Lost() {
			items[n].Saved, items[n].Peer, items[n].Backup = time.Time{}, "", ""
			continue
		}
		if err := beginFailover(tx, down, item); err != nil {
			return nil, fmt.Errorf("fail over the bucket %s: %w", item.ID, err)
		}
	}
	return items, nil
}

// bucketsOnlyOn returns the buckets that only one server has, with the copies that can be read without that server's machine.
func bucketsOnlyOn(r store.Reader, s *model.Server) (items []copies.Item) {
	machine := copies.Machine{Server: s.ID}
	for h := range store.Hosts.List(r) {
		if copies.SameMachine(s, h) {
			machine.Host = h.ID
		}
	}

	for _, item := range copies.Without(r, machine) {
		if item.Kind == copies.Bucket {
			items = append(items, copies.ReachableBucketItem(r, store.Buckets.Get(r, item.ID), machine))
		}
	}
	return items
}

// beginFailover takes a bucket's store out of its row, so that no request reaches the old copy any more.
func beginFailover(tx *store.Tx, down *model.Server, item copies.Item) error {
	b := store.Buckets.Get(tx, item.ID)
	j := &model.BucketJob{
		Name:     b.Name,
		Bucket:   b.StableID(),
		Stage:    model.BucketFilling,
		Epoch:    ptr.Val(store.BucketJobs.Get(tx, b.Name)).Epoch + 1,
		Begun:    tx.Now(),
		From:     b.Store,
		Backup:   cmp.Or(item.Backup, FromPeer),
		Failover: &model.BucketFailover{Server: cmp.Or(down.Name, down.ID), Saved: item.Saved},
	}

	// A backup also fills the gaps of a damaged peer copy.
	backup := cmp.Or(store.Backups.Get(tx, item.Backup), copies.BucketBackup(tx, b))
	j.Archive = ptr.Val(backup).Buckets[j.Bucket]

	if err := endOtherWork(tx, b, j); err != nil {
		return err
	}
	if err := store.BucketJobs.Put(tx, j); err != nil {
		return err
	}
	return edit(tx, store.Buckets, b.Name, func(b *model.Bucket) { b.ID, b.Store = j.Bucket, "" })
}

// endOtherWork replaces a bucket's move or restore with a failover, because that job would wait for the server forever.
func endOtherWork(tx *store.Tx, b *model.Bucket, failover *model.BucketJob) error {
	if _, left := ptr.Val(planRow(tx)).Restore.BucketsLeft[b.StableID()]; left {
		err := edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
			p.Restore.BucketsLeft = maps.Clone(p.Restore.BucketsLeft)
			delete(p.Restore.BucketsLeft, b.StableID())
		})
		if err != nil {
			return err
		}
	}

	old := store.BucketJobs.Get(tx, b.Name)
	if !old.Active() || old.Bucket != b.StableID() {
		return nil
	}
	addNote(failover, fmt.Sprintf("The bucket's unfinished %s was canceled.", ViewOfBucketJob(old).Kind))
	if old.Restores() {
		return nil
	}

	// Peer copies pause during a move, so its other copy can have newer objects.
	failover.Failover.Reopen = true
	other := old.To
	if other == b.Store {
		other = old.From
	}
	return objects.KeepCopy(tx, b, objects.LeftCopy{Store: other, Server: objects.ServerWith(tx, other)})
}

// abandonFailover gives a bucket its old store back. No client has written to the new copy, so nothing is lost.
func abandonFailover(tx *store.Tx, j *model.BucketJob) error {
	switch {
	case j.Failover.Reopen:
		j.Stage = model.BucketOpening
	case j.To == "":
		endJob(tx, j)
	default:
		j.Stage = model.BucketCleaning
	}

	b := bucketOf(tx, j)
	if b == nil {
		return nil
	}
	return store.Buckets.Put(tx, inStore(b, j.From))
}

// fillAndSwitch fills a new copy of the bucket, and gives the row its store. Clients wait meanwhile, because they would take an
// object that has not arrived yet for one that does not exist.
func (a *bucketAttempt) fillAndSwitch(ctx context.Context) error {
	b := bucketOf(a.DB.Stale(), a.job)
	if b == nil {
		return errBucketDeleted
	}
	storeID, err := a.settleStore(ctx, b)
	if err != nil {
		return err
	}

	to, err := a.copyIn(ctx, b, storeID)
	if err != nil {
		return err
	}
	if err := prepareCopy(ctx, to); err != nil {
		return err
	}
	lost, err := a.fillFromCopies(ctx, to)
	if err != nil {
		return err
	}
	if b.Versioning == model.VersioningSuspended {
		if err := to.SetVersioning(ctx, b.Versioning); err != nil {
			return err
		}
	}

	failpoint.Hit("bucket-job.filled")
	return a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error { return finishFailover(tx, j, lost) })
}

// finishFailover gives a bucket its new store, and keeps the copy in the old store.
func finishFailover(tx *store.Tx, j *model.BucketJob, lost archive.Losses) error {
	b := bucketOf(tx, j)
	if b == nil {
		return errBucketDeleted
	}

	left := objects.LeftCopy{Store: j.From, Server: j.Failover.Server, Saved: j.Failover.Saved}
	if lost.Count > 0 {
		left.Saved = time.Time{} // older versions are missing too
		addNote(j, fmt.Sprintf("Some objects could not be restored: %s (%d in all).", lost.First, lost.Count))
	}
	if err := objects.KeepCopy(tx, b, left); err != nil {
		return err
	}

	j.Stage, j.Waiting = model.BucketOpening, ""
	return store.Buckets.Put(tx, inStore(b, j.To))
}

// fillFromCopies restores the job's peer copy or backup. It fails if that brings no object back because of damage.
func (a *bucketAttempt) fillFromCopies(ctx context.Context, to archive.Target) (lost archive.Losses, err error) {
	restore := func(from savedBucket, err error) (archive.Losses, error) {
		if err != nil {
			return archive.Losses{}, err
		}
		return archive.Restore(ctx, from.blobs, from.manifest, to)
	}

	lost, err = restore(a.source(ctx))
	if damage, ok := errors.AsType[failure](err); ok {
		lost, err = archive.Losses{Count: 1, First: damage.Error()}, nil
	}
	if err != nil || lost.Count == 0 {
		return lost, err
	}

	if a.job.Backup == FromPeer && a.job.Archive.Manifest != "" {
		if _, err := restore(a.inBackups(planRow(a.DB.Stale()), a.job.Archive)); err != nil {
			return lost, err
		}
	}
	for _, err := range to.Histories(ctx, "") {
		return lost, err
	}
	return lost, failure{fmt.Errorf("no object could be restored: %s", lost.First)}
}

// settleStore returns the store of the new copy. It chooses a store if the job has none, or if that store has failed too.
func (a *bucketAttempt) settleStore(ctx context.Context, b *model.Bucket) (string, error) {
	if _, err := a.Objects.Describe(ctx, a.job.To); a.job.To != "" && err == nil {
		return a.job.To, nil
	}
	storeID, err := a.storeForFailover(ctx)
	if err != nil || storeID == a.job.To {
		return storeID, err
	}

	// The store can have an earlier copy that the state does not know, for example after a restore of the cloud.
	_, err = a.client(inStore(b, storeID)).Status(ctx)
	if err != nil && !isAbsent(err) {
		return "", err
	}
	hasCopy := err == nil

	return storeID, a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		if hasCopy {
			if err := objects.KeepCopy(tx, b, objects.LeftCopy{Store: storeID, Server: objects.ServerWith(tx, storeID)}); err != nil {
				return err
			}
		}
		if j.To != "" {
			addNote(j, fmt.Sprintf("The store %s has failed too. The unfinished copy %[1]s-%s stays there.", j.To, j.Bucket))
		}
		j.To = storeID
		return nil
	})
}

// storeForFailover returns a reachable store other than the old one. It prefers a directory, because an external store would
// give the versions other IDs.
func (a *bucketAttempt) storeForFailover(ctx context.Context) (string, error) {
	v := a.DB.Stale()
	own, noOwn := objects.OwnStore(ctx, a.Objects, v)
	candidates := []string{own}
	for s := range store.Servers.List(v) {
		candidates = append(candidates, s.Stores()...)
	}

	external := ""
	for _, id := range candidates {
		if id == "" || id == a.job.From {
			continue
		}
		if at, err := a.Objects.Describe(ctx, id); err == nil && !at.External() {
			return id, nil
		} else if err == nil {
			external = cmp.Or(external, id)
		}
	}

	switch {
	case external != "":
		return external, nil
	case noOwn != nil:
		return "", noOwn
	}
	return "", failure{errors.New("its server is back and leads the cluster, and no other server has a store")}
}
