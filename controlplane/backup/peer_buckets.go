package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// peerBucket is the original for a bucket. Its copy is an archive, as in a backup.
type peerBucket struct {
	serverData
	row *model.Bucket // nil if it was deleted
}

func bucketIDs(v store.View) (all []string) {
	for b := range store.Buckets.List(v) {
		all = append(all, b.StableID())
	}
	return all
}

func (s *Service) bucketOriginal(v store.View, id string) original {
	return peerBucket{serverData{s, v}, store.BucketsByStableID.First(v, id)}
}

func (b peerBucket) need(ctx context.Context) (peerNeed, error) {
	if b.row == nil {
		return peerNeed{}, nil
	}
	if !b.isSettled(b.v) {
		return peerNeed{}, errors.New("the bucket is being moved or restored")
	}
	at, err := b.Objects.Describe(ctx, b.row.Store)
	if err != nil {
		return peerNeed{}, errors.New("its store is unavailable; see `mica bucket list` and `mica cluster status`")
	} else if at.External() {
		return peerNeed{}, nil
	}

	need := b.unlessShared(1, func(s *model.Server) bool { return slices.Contains(s.Stores(), b.row.Store) })
	if c, _ := copies.OnPeer(b.v, model.PeerBucket, b.row.StableID()); c == nil || need.copies > 0 {
		return need, nil
	}
	status, err := b.client(b.row).Status(ctx)
	if err == nil && status.Damaged > 0 {
		err = fmt.Errorf("the copy is kept, because the bucket is damaged; run `mica backup restore-bucket %s`", b.row.Name)
	}
	return need, err
}

// isSettled reports whether the bucket is still in the same store, and complete. A half-filled bucket must not replace its copy.
func (b peerBucket) isSettled(r store.Reader) bool {
	now := store.Buckets.Get(r, b.row.Name)
	_, filling := planRow(r).Restore.BucketsLeft[b.row.StableID()]
	return now != nil && now.ID == b.row.ID && now.Store != "" && !filling && !store.BucketJobs.Get(r, now.Name).Active()
}

func (b peerBucket) refresh(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	began, whole := b.now(), b.isUnverified(c)
	f, err := b.peerFolder(c, on)
	if err != nil || (began.Before(c.Next) && (!whole || c.Problem != "")) {
		return err
	}
	last, err := f.newest(ctx)
	if err == nil && whole {
		last, err = b.unlessDamaged(ctx, c, f, last)
	}
	if err != nil {
		return err
	}

	lost, failed := b.save(ctx, f, last, began)
	// Each copy lists all objects, so a large bucket rests four times as long as its copy took.
	rested := b.now().Add(min(4*b.now().Sub(began), time.Hour))
	if failed != nil {
		return errors.Join(failed, f.dropUnpublished(ctx), b.editCopy(ctx, c, func(c *model.PeerCopy) { c.Next = rested }))
	}

	return b.editCopy(ctx, c, func(c *model.PeerCopy) {
		noteCopied(c, began, whole)
		c.Next = latest(rested, began.Add(peerInterval(planRow(b.v))))
		if lost.Count > 0 {
			c.Problem = fmt.Sprintf("%s (%d in all; the other objects were copied)", lost.First, lost.Count)
		}
	})
}

// unlessDamaged reads a copy, and returns the zero head if the next copy cannot build on it.
func (b peerBucket) unlessDamaged(ctx context.Context, c *model.PeerCopy, f peerFolder, last head) (head, error) {
	found, err := archive.Check{Manifest: last.manifest}.Run(ctx, f)
	if err != nil || found.Damage == "" {
		return last, err
	}
	return head{}, b.noteRepair(ctx, c, copies.Holder(b.v, c))
}

// save writes and publishes an archive.
func (b peerBucket) save(ctx context.Context, f peerFolder, last head, began time.Time) (archive.Losses, error) {
	saved, err := archive.Save(ctx, b.client(b.row), f, last.manifest)
	if err != nil {
		return saved.Lost, err
	}
	m, err := archive.Open(ctx, f, saved.Manifest)
	if err != nil {
		return saved.Lost, err
	}
	if !b.isSettled(b.DB.Stale()) {
		return saved.Lost, errors.New("the bucket was moved or restored during the copy")
	}
	return saved.Lost, f.publish(ctx, head{saved.Manifest, began}, m.Blobs())
}

// dropUnpublished frees the blobs of a bucket's failed copy, unless damage hides which blobs the last copy needs.
func (f peerFolder) dropUnpublished(ctx context.Context) error {
	h, err := f.newest(ctx)
	if err != nil {
		return err
	}
	m, err := archive.Open(ctx, f, h.manifest)
	if err != nil {
		return err
	}
	return f.keepOnly(ctx, append(m.Blobs(), h.manifest, h.name()))
}

// savedBucket is an archive and the place that has it.
type savedBucket struct {
	blobs    archive.Blobs
	manifest string
}

func (s *Service) inBackups(p *model.BackupPlan, a model.BackupBucket) (savedBucket, error) {
	key, err := keyOf(p)
	return savedBucket{s.main(p).folder(key, a.Folder), a.Manifest}, err
}

// onPeer returns a bucket's peer copy, unless it has none that is newer than a time.
func (s *Service) onPeer(ctx context.Context, id string, after time.Time) (_ savedBucket, found bool, _ error) {
	c, on := copies.OnPeer(s.DB.Stale(), model.PeerBucket, id)
	if c == nil || (!on.Up && c.Saved.Before(after)) {
		return savedBucket{}, false, nil
	}
	f, err := s.peerFolder(c, on)
	if err != nil {
		return savedBucket{}, false, err
	}
	h, err := f.newest(ctx)
	return savedBucket{f, h.manifest}, h.saved.After(after), err
}
