package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FromKept stands for a bucket's kept copies in place of a backup's ID. The job's From is then their bucket's StableID.
const FromKept = "kept"

// clockAllowance is how far a version's time may be before KeptBucket.Saved although the bucket never got the version. The two
// times come from different servers' clocks.
const clockAllowance = 15 * time.Minute

// findKeptCopy is findArchive for the kept copies. The row that it returns has only the settings that the objects need.
func (s *Service) findKeptCopy(ctx context.Context, v store.View, in BucketRequest, j *model.BucketJob) (*model.Bucket, error) {
	if !in.At.IsZero() || in.NewIndex {
		return nil, refusal("A kept copy has no history, and repairs no index. Leave out --at and --new-index.")
	}
	all, err := copiesNamed(v, in.Bucket)
	if err != nil {
		return nil, err
	}

	// The name may have belonged to several buckets. The copies of the last one count.
	j.Backup, j.From = FromKept, all[len(all)-1].Bucket
	reachable, away := s.reachableCopies(ctx, j.From)
	if len(reachable) == 0 {
		return nil, refusal("The kept copy of %s is on %s, which is not reachable. Start that server, and run the command again.",
			in.Bucket, whereKept(all[len(all)-1]))
	}
	for _, k := range away {
		addNote(j, fmt.Sprintf("The copy on %s is not reachable, and is left out.", whereKept(k)))
	}

	into := store.Buckets.Get(v, j.Name)
	j.AllVersions = in.AllVersions || into == nil || into.StableID() != j.From
	if into != nil {
		if at, err := s.Objects.Describe(ctx, into.Store); err == nil && at.External() {
			return nil, refusal("An external store cannot put older versions behind newer ones. Name a new bucket with --into.")
		}
	}
	return keptRow(reachable[len(reachable)-1]), nil
}

func whereKept(k *model.KeptBucket) string { return cmp.Or(k.Server, "the store "+k.Store) }

// reachableCopies divides a bucket's kept copies by whether a server has their stores. Both lists have the oldest first.
func (s *Service) reachableCopies(ctx context.Context, stableID string) (reachable, away []*model.KeptBucket) {
	for _, k := range wantedCopies(s.DB.Stale()) {
		if k.Bucket != stableID {
			continue
		}
		if _, err := s.Objects.Describe(ctx, k.Store); err == nil {
			reachable = append(reachable, k)
		} else {
			away = append(away, k)
		}
	}
	return reachable, away
}

// recoverKept adds the versions of the kept copies that the job's bucket lacks.
func (a *bucketAttempt) recoverKept(ctx context.Context, b *model.Bucket) error {
	to, err := a.target(ctx, b)
	if err != nil {
		return err
	}
	to.Prefix, to.Progress = a.job.Prefix, &a.progress
	if err := createCopy(ctx, to); err != nil {
		return err
	}

	reachable, away := a.reachableCopies(ctx, a.job.From)
	if len(reachable) == 0 && len(away) > 0 {
		return errors.New("the kept copy is no longer reachable")
	}

	var total archive.Merged
	for _, k := range reachable {
		found, err := a.merge(ctx, k, to)
		if err != nil {
			return err
		}
		total.Older += found.Older
		total.Replaced += found.Replaced
		total.Lost = archive.Losses{Count: total.Lost.Count + found.Lost.Count, First: cmp.Or(total.Lost.First, found.Lost.First)}
	}
	if b.Versioning == model.VersioningSuspended {
		if err := to.SetVersioning(ctx, b.Versioning); err != nil {
			return err
		}
	}

	return a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		noteMerged(j, total)
		endJob(tx, j)
		if j.Prefix != "" {
			return nil
		}
		return markRecovered(tx, reachable)
	})
}

// merge first sets a copy aside, so that its ID does not change while it is read.
func (a *bucketAttempt) merge(ctx context.Context, k *model.KeptBucket, to archive.Target) (archive.Merged, error) {
	if err := a.setAsideKeptCopy(ctx, k); err != nil {
		return archive.Merged{}, err
	}
	k = store.KeptBuckets.Get(a.DB.Stale(), k.ID)
	if k == nil {
		return archive.Merged{Lost: archive.Losses{Count: 1, First: "a store no longer has its copy"}}, nil
	}

	var since time.Time
	if !a.job.AllVersions && !k.Saved.IsZero() {
		since = k.Saved.Add(-clockAllowance)
	}
	return archive.Merge(ctx, a.client(keptRow(k)), to, since)
}

func noteMerged(j *model.BucketJob, m archive.Merged) {
	if m.Replaced > 0 {
		addNote(j, fmt.Sprintf("Objects were left out because the bucket has newer ones with the same keys (%d in all). "+
			"To get them, add --into NEW_BUCKET.", m.Replaced))
	}
	if m.Older > 0 {
		addNote(j, fmt.Sprintf("Versions from before the bucket's copy were left out, because clients may have deleted them (%d in all). "+
			"To get them, add --all.", m.Older))
	}
	if m.Lost.Count > 0 {
		j.Error = fmt.Sprintf("%s (%d in all)", m.Lost.First, m.Lost.Count)
	}
}

func markRecovered(tx *store.Tx, all []*model.KeptBucket) error {
	for _, k := range all {
		if err := edit(tx, store.KeptBuckets, k.ID, func(k *model.KeptBucket) { k.Recovered = tx.Now() }); err != nil {
			return err
		}
	}
	return nil
}
