package site

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/sitecopy"
)

// This file looks after the stores on this cloud's hosts: it expires copies, frees their space, and reads them again.

const (
	tendEvery   = time.Minute
	sweepEvery  = day
	verifyEvery = 7 * day
	// scrubTurn is how long one step reads before it records its position.
	scrubTurn = 30 * time.Second
	// moveGrace is how long the copy of a move is kept without a reason, because it arrives before the news that names it.
	moveGrace = 10 * time.Minute
)

// tend is a step of the loop that looks after a site.
func (s *Service) tend(ctx context.Context, site *model.Site) (time.Duration, error) {
	if err := s.update(ctx, "TendSite", func(tx *store.Tx) error { return s.dropUnused(tx, site.Name) }); err != nil {
		return 0, err
	}
	if site.Host == "" {
		return tendEvery, nil
	}

	verifying, failed := s.tendStore(ctx, site.Name)
	if ctx.Err() != nil {
		return 0, ctx.Err()
	}
	err := s.edit(ctx, "TendSite", site.Name, func(site *model.Site) { site.Held.Trouble = firstCause("", failed) })
	if verifying && failed == nil {
		return time.Millisecond, err
	}
	return tendEvery, err
}

// dropUnused deletes the keys of jobs that have ended, and the rows of resources that no longer exist.
func (s *Service) dropUnused(tx *store.Tx, name string) error {
	if activeJob(tx, name) == nil {
		if err := edit(tx, name, func(site *model.Site) { site.MoveKey, site.RecoveryKey = nil, nil }); err != nil {
			return err
		}
		s.locked(name, func(m *memory) { m.opened = nil })
	}

	for _, p := range slices.Collect(store.SitePairsBySite.All(tx, name)) {
		if _, exists := recovery.OwnerOf(tx, p.Here); exists {
			continue
		}
		if err := store.SitePairs.Delete(tx, store.Key(name, p.Here)); err != nil {
			return err
		}
	}
	return dropLoadedSnapshots(tx, name)
}

// dropLoadedSnapshots deletes the rows of a site's snapshots that no volume loads from. No host does that, because their
// blocks belong to the copy.
func dropLoadedSnapshots(tx *store.Tx, name string) error {
	for _, x := range slices.Collect(store.SnapshotsBySite.All(tx, name)) {
		if lifecycle.HasDependents(tx, x) {
			continue
		}
		if err := store.Snapshots.Delete(tx, x.ID); err != nil {
			return err
		}
	}
	return nil
}

// loadingCopies returns the copies of a site from which volumes are loading.
func loadingCopies(r store.Reader, name string) map[sitecopy.Digest]bool {
	roots := map[sitecopy.Digest]bool{}
	for x := range store.SnapshotsBySite.All(r, name) {
		if _, root, ok := sitecopy.ParseRepositoryID(x.Repository); ok && lifecycle.HasDependents(r, x) {
			roots[root] = true
		}
	}
	return roots
}

func backupsIn(copies []sitecopy.Copy) []sitecopy.Copy {
	return slices.DeleteFunc(slices.Clone(copies), func(c sitecopy.Copy) bool { return c.Kind != sitecopy.Backup })
}

// expiryOf returns when the backup at an index of backupsIn expires, or zero for the newest, which never does. The retention
// counts from the arrival of the next copy. A sender that stays silent for a month and then sends garbage thus cannot make the
// last good copy expire at once.
func expiryOf(backups []sitecopy.Copy, n int, keep time.Duration) time.Time {
	if n == len(backups)-1 {
		return time.Time{}
	}
	return backups[n+1].Received.Add(keep)
}

// expired returns the copies that can be deleted. needed has those that a job or a volume uses.
func expired(copies []sitecopy.Copy, keep time.Duration, needed map[sitecopy.Digest]bool, now time.Time) (roots []sitecopy.Digest) {
	backups := backupsIn(copies)
	for n, c := range backups {
		if ends := expiryOf(backups, n, keep); !ends.IsZero() && now.After(ends) && !needed[c.Root] {
			roots = append(roots, c.Root)
		}
	}
	for _, c := range copies {
		if c.Kind != sitecopy.Backup && now.Sub(c.Received) > moveGrace && !needed[c.Root] {
			roots = append(roots, c.Root)
		}
	}
	return roots
}

// neededCopies returns the copies that a volume, a job or the other site's offer uses.
func neededCopies(r store.Reader, site *model.Site) map[sitecopy.Digest]bool {
	needed := loadingCopies(r, site.Name)
	if offer := heard(site).Offer; offer != nil {
		needed[offer.Root] = true
	}
	if j := activeJob(r, site.Name); j != nil {
		needed[recordOf(j).Root] = true
	}
	return needed
}

// tendStore does what is due in a site's store, and reports whether more of it is to be read.
func (s *Service) tendStore(ctx context.Context, name string) (verifying bool, err error) {
	copies, err := s.refresh(ctx, name)
	if err != nil {
		return false, err
	}
	swept := s.sweep(ctx, name, copies)

	v := s.DB.Stale()
	site := store.Sites.Get(v, name)
	if site == nil {
		return false, nil
	}
	if site.Held.Verifying.IsZero() {
		// Each blob was read back when it arrived, so the first pass is due a week after the first copy.
		backups := backupsIn(copies)
		if len(backups) == 0 || v.Now().Sub(site.Held.Verified) < verifyEvery || v.Now().Sub(backups[0].Received) < verifyEvery {
			return false, swept
		}
		if err := s.beginVerifying(ctx, name); err != nil {
			return false, err
		}
	}
	verifying, err = s.scrub(ctx, name)
	return verifying, errors.Join(err, swept)
}

// sweep deletes the expired copies. Once a day it also deletes what abandoned transfers have left.
func (s *Service) sweep(ctx context.Context, name string, copies []sitecopy.Copy) error {
	m := s.of(name)
	m.expiring.Lock()
	defer m.expiring.Unlock()
	v := s.DB.Stale()
	site := store.Sites.Get(v, name)
	if site == nil {
		return nil
	}
	old := expired(copies, site.Held.Keep, neededCopies(v, site), v.Now())
	if len(old) == 0 && v.Now().Sub(site.Swept) < sweepEvery {
		return nil
	}

	if _, err := s.storeOf(site).call(ctx, sitecopy.OpSweep, sitecopy.Request{Expired: old}); err != nil {
		return err
	}
	if err := s.edit(ctx, "TendSite", name, func(site *model.Site) { site.Swept = v.Now() }); err != nil {
		return err
	}
	_, err := s.refresh(ctx, name)
	return err
}

// refresh brings a site's row up to date with its store, and returns the copies.
func (s *Service) refresh(ctx context.Context, name string) ([]sitecopy.Copy, error) {
	return s.refreshWith(ctx, name, nil)
}

// refreshWith is refresh with a further change of the row. With a change, it also checks that the newest copy is complete.
func (s *Service) refreshWith(ctx context.Context, name string, change func(*model.Site)) ([]sitecopy.Copy, error) {
	m := s.of(name)
	m.refreshing.Lock()
	defer m.refreshing.Unlock()
	site, err := find(s.DB.Stale(), name)
	if err != nil {
		return nil, err
	}
	listed, err := s.storeOf(site).call(ctx, sitecopy.OpList, sitecopy.Request{})
	if err != nil {
		return nil, err
	}

	var newest sitecopy.Copy
	var missing sitecopy.Missing
	digest, backups := "", backupsIn(listed.Copies)
	if len(backups) > 0 {
		newest = backups[len(backups)-1]
		digest = newest.Root.String()
	}
	if digest != "" && (change != nil || site.Held.Incomplete) {
		if missing, err = s.storeOf(site).Missing(ctx, newest.Root); err != nil {
			return nil, err
		}
	}

	return listed.Copies, s.edit(ctx, "TendSite", name, func(site *model.Site) {
		held := &site.Held
		held.Used, held.Copies, held.Incomplete = listed.Used, len(backups), len(missing.Refs) > 0
		held.Newest, held.Made, held.Received = digest, newest.Made.UTC(), newest.Received.UTC()
		if change != nil {
			change(site)
		}
	})
}

// beginVerifying has a site's store read again, unless that is under way.
func (s *Service) beginVerifying(ctx context.Context, name string) error {
	return s.update(ctx, "VerifySite", func(tx *store.Tx) error {
		return edit(tx, name, func(site *model.Site) {
			if site.Held.Verifying.IsZero() {
				site.Held.Verifying, site.Scrubbed = tx.Now(), 0
			}
		})
	})
}

// scrub reads the next parts of a store, and reports whether more are left.
func (s *Service) scrub(ctx context.Context, name string) (more bool, err error) {
	site, err := find(s.DB.Stale(), name)
	if err != nil {
		return false, err
	}

	next := site.Scrubbed
	for began := time.Now(); next < sitecopy.Shards && time.Since(began) < scrubTurn; next++ {
		found, err := s.storeOf(site).call(ctx, sitecopy.OpScrub, sitecopy.Request{Shard: next})
		if err != nil {
			return false, err
		}
		for _, blob := range found.Damaged {
			s.Log.Error("a blob of another site's copies was damaged, and is requested again", "site", name, "blob", blob)
		}
	}
	if next < sitecopy.Shards {
		return true, s.edit(ctx, "VerifySite", name, func(site *model.Site) { site.Scrubbed = next })
	}

	_, err = s.refreshWith(ctx, name, func(site *model.Site) {
		site.Held.Verified, site.Held.Verifying, site.Scrubbed = site.Held.Verifying, time.Time{}, 0
	})
	return false, err
}
