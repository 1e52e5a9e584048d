package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// KeptBucket describes a kept copy of a bucket for the operator.
type KeptBucket struct {
	Bucket  string    `json:"bucket"`
	Account string    `json:"account"`
	Server  string    `json:"server"`
	Store   string    `json:"store"`
	Kept    time.Time `json:"kept"`
	// Saved is the time after which only this copy may have the writes. It is zero if that is unknown.
	Saved     time.Time `json:"saved,omitzero"`
	Recovered time.Time `json:"recovered,omitzero"`
	Reachable bool      `json:"reachable"`
	// Bytes is zero unless the copy is in a reachable directory.
	Bytes int64 `json:"bytes"`
}

// KeptBuckets lists the kept copies, by bucket and age.
func (s *Service) KeptBuckets(ctx context.Context) ([]KeptBucket, error) {
	v, err := s.DB.Read(ctx)
	if err != nil {
		return nil, err
	}

	out := []KeptBucket{}
	for _, k := range wantedCopies(v) {
		status, err := s.client(keptRow(k)).Status(ctx)
		out = append(out, KeptBucket{
			Bucket: k.Name, Account: k.Account, Server: k.Server, Store: k.Store,
			Kept: k.Created, Saved: k.Saved, Recovered: k.Recovered,
			Reachable: err == nil, Bytes: status.Charged,
		})
	}
	return out, nil
}

func wantedCopies(r store.Reader) (all []*model.KeptBucket) {
	for k := range store.KeptBuckets.List(r) {
		if objects.IsWanted(r, k) {
			all = append(all, k)
		}
	}
	slices.SortStableFunc(all, func(a, b *model.KeptBucket) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), a.Created.Compare(b.Created))
	})
	return all
}

// copiesNamed returns the kept copies of the buckets that have had a name, the oldest first.
func copiesNamed(r store.Reader, name string) ([]*model.KeptBucket, error) {
	all := slices.DeleteFunc(wantedCopies(r), func(k *model.KeptBucket) bool { return k.Name != name })
	if len(all) == 0 {
		return nil, refusal("No bucket named %s has a kept copy. `mica bucket kept` lists the copies.", name)
	}
	return all, nil
}

// keptRow returns a row with which a client reaches a kept copy.
func keptRow(k *model.KeptBucket) *model.Bucket {
	return &model.Bucket{
		Owned: k.Owned, Store: k.Store, ID: cmp.Or(k.Path, k.Store+"-"+k.Bucket),
		Versioning: k.Versioning, Lock: k.Lock, Encryption: k.Encryption, Key: k.Key,
	}
}

// DiscardKeptBuckets has the kept copies of a bucket deleted as soon as their stores are reachable.
func (s *Service) DiscardKeptBuckets(ctx context.Context, name string) error {
	return s.DB.Update(ctx, store.Meta{Action: "DiscardKeptBucket", Actor: "operator"}, func(tx *store.Tx) error {
		all, err := copiesNamed(tx, name)
		if err != nil {
			return err
		}

		for _, k := range all {
			if err := mayDiscard(tx, k); err != nil {
				return err
			}
			if err := edit(tx, store.KeptBuckets, k.ID, func(k *model.KeptBucket) { k.Discarded = true }); err != nil {
				return err
			}
		}
		return nil
	})
}

func mayDiscard(r store.Reader, k *model.KeptBucket) error {
	for j := range store.BucketJobs.List(r) {
		if j.Restores() && j.Backup == FromKept && j.From == k.Bucket {
			return refusal("The copy is being read. Wait for that with `mica bucket wait %s`.", j.Name)
		}
	}

	// The copy of a removed server may never be reachable again.
	if k.Lock.Enabled && k.Recovered.IsZero() && objects.ServerWith(r, k.Store) != "" {
		return refusal("The bucket has Object Lock, and its copy may have locked versions that the bucket lacks. "+
			"Run `mica bucket recover %s` first.", k.Name)
	}
	return nil
}

// keptBucketLoop sets the kept copies aside when their stores return, and deletes those that are no longer wanted.
func (s *Service) keptBucketLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "kept-bucket", Do: s.tendKeptCopy, Interval: 15 * time.Second,
		Timeout: reconcile.NoTimeout, Backoff: backoff.Between(15*time.Second, time.Hour),
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.KeptBuckets, store.KeptBuckets.List(v), func(k *model.KeptBucket) bool {
				return k.Path == "" || !objects.IsWanted(v, k)
			})
		},
		Hint: func(_ store.View, w store.Write, hint func(string)) {
			if _, after, ok := store.KeptBuckets.In(w); ok && after != nil && after.Discarded {
				hint(after.ID)
			}
		},
	}
}

func (s *Service) tendKeptCopy(ctx context.Context, db store.DB, id string, _ time.Time) (time.Duration, error) {
	v, err := db.Read(ctx)
	if err != nil {
		return 0, err
	}
	k := store.KeptBuckets.Get(v, id)
	if k == nil {
		return 0, nil
	}

	// A restore of the cloud puts a bucket into any store that still has it.
	b := store.BucketsByStableID.First(v, k.Bucket)
	if b != nil && b.ID == keptRow(k).ID {
		return 0, s.forgetKeptCopy(ctx, k)
	}

	// A store can be away for weeks, which is no error of this loop.
	kept, err := s.target(ctx, keptRow(k))
	switch {
	case err != nil:
		return 0, nil
	case k.Path == "":
		return time.Millisecond, s.setAsideKeptCopy(ctx, k)
	case objects.IsWanted(v, k):
		return 0, nil
	}

	kept.Epoch = k.Epoch
	if err := kept.Purge(ctx); err != nil && !isAbsent(err) {
		return 0, fmt.Errorf("delete the kept copy %s: %w", k.Path, err)
	}
	return 0, s.forgetKeptCopy(ctx, k)
}

// setAsideKeptCopy closes a copy and frees its ID, so that the bucket can return to that store. It forgets a copy that does not exist.
func (s *Service) setAsideKeptCopy(ctx context.Context, k *model.KeptBucket) error {
	if k.Path != "" {
		return nil
	}
	kept, err := s.target(ctx, keptRow(k))
	if err != nil {
		return err
	}

	kept.Epoch = k.Epoch
	path := k.ID
	if kept.External {
		path, err = kept.ID, kept.SetFence(ctx, true)
	} else {
		err = kept.Keep(ctx, k.ID)
	}
	if isAbsent(err) {
		return s.forgetKeptCopy(ctx, k)
	} else if err != nil {
		return err
	}

	return s.update(ctx, "KeepBucket", func(tx *store.Tx) error {
		return edit(tx, store.KeptBuckets, k.ID, func(k *model.KeptBucket) { k.Path = path })
	})
}

func (s *Service) forgetKeptCopy(ctx context.Context, k *model.KeptBucket) error {
	return s.update(ctx, "DiscardKeptBucket", func(tx *store.Tx) error { return store.KeptBuckets.Delete(tx, k.ID) })
}

// clearWay must precede every write to a bucket's ID in a store that the bucket's row does not name. A kept copy may have that ID.
func (s *Service) clearWay(ctx context.Context, stableID, storeID string) error {
	k := objects.KeptInPlace(s.DB.Stale(), stableID, storeID)
	if k == nil {
		return nil
	}
	if err := s.setAsideKeptCopy(ctx, k); err != nil {
		return err
	}

	if objects.KeptInPlace(s.DB.Stale(), stableID, storeID) != nil {
		return failure{errors.New("the external store has a kept copy of the bucket; run `mica bucket discard " + k.Name + "` first")}
	}
	return nil
}
