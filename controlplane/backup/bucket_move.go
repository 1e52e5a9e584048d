package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
)

// MoveRequest asks to move a bucket.
type MoveRequest struct {
	Bucket string `json:"bucket"`
	// To is a store's ID, or a location in the leader's settings. In a dry run, empty is a directory without an ID.
	To     string `json:"to"`
	DryRun bool   `json:"dry_run,omitempty"`
}

// MoveBucket checks a move, and begins it unless it is a dry run. The notes say what the move cannot keep.
func (s *Service) MoveBucket(ctx context.Context, in MoveRequest) (*BucketJob, error) {
	v, err := s.DB.Read(ctx)
	if err != nil {
		return nil, err
	}
	b := store.Buckets.Get(v, in.Bucket)
	if b == nil {
		return nil, refusal("The bucket %s does not exist.", in.Bucket)
	}
	if err := admitBucketJob(v, b.Name); err != nil {
		return nil, err
	}
	var to objects.Store
	if in.To != "" || !in.DryRun {
		to, err = s.FindStore(ctx, in.To, !in.DryRun)
	}
	if err != nil {
		return nil, err
	} else if to.ID == b.Store {
		return nil, refusal("The bucket %s is already in %s.", b.Name, to.Place)
	}
	j := &model.BucketJob{Name: b.Name, Bucket: b.StableID(), From: b.Store, To: to.ID}
	if j.Notes, err = s.checkMove(ctx, b, to); err != nil {
		return nil, refusal("The bucket cannot be moved: %s.", strings.TrimSuffix(explain(err), "."))
	}
	if in.DryRun {
		return ViewOfBucketJob(j), nil
	}

	err = s.DB.Update(ctx, store.Meta{Action: "MoveBucket", Actor: "operator"}, func(tx *store.Tx) error {
		if now := store.Buckets.Get(tx, b.Name); now == nil || now.ID != b.ID {
			return refusal("The bucket %s has just changed. Try again.", b.Name)
		}
		return beginJob(tx, j, model.BucketCopying)
	})
	return ViewOfBucketJob(j), err
}

// FindStore returns the store with an ID, or at a location in this server's settings. With create, a new directory gets an ID.
func (s *Service) FindStore(ctx context.Context, name string, create bool) (objects.Store, error) {
	at, err := s.Objects.Resolve(ctx, name, false)
	if err != nil {
		return at, refusal("The store cannot be used: %v.", err)
	} else if at.ID != "" || !create {
		return at, nil
	}

	// An empty directory may be the mount point of a store that is missing.
	for b := range store.Buckets.List(s.DB.Stale()) {
		if _, err := s.Objects.Describe(ctx, b.Store); err != nil {
			return at, refusal("No store is created in %s while the store of the bucket %s is missing. Mount it or start its server.", at.Place, b.Name)
		}
	}
	return s.Objects.Resolve(ctx, name, true)
}

// checkMove returns an error if a move would lose data.
func (s *Service) checkMove(ctx context.Context, b *model.Bucket, to objects.Store) (notes []string, err error) {
	from, err := s.target(ctx, b)
	if err != nil {
		return nil, err
	}
	found, err := from.Inventory(ctx)
	switch {
	case err != nil:
		return nil, err
	case found.IndexDamaged || len(found.Damaged) > 0:
		return nil, errors.New("it has damaged data, which `mica bucket list` shows. Restore or delete that data first")
	case found.CustomerKeys > 0 && to.External():
		return nil, fmt.Errorf("an external store cannot take versions with a customer's key (SSE-C), and the bucket has %d", found.CustomerKeys)
	}

	uploads, err := from.Uploads(ctx)
	if len(uploads) > 0 {
		notes = append(notes, fmt.Sprintf("Multipart uploads that are unfinished at the end of the move must start again. The bucket has %d now.", len(uploads)))
	}
	if to.External() {
		notes = append(notes, "The external store gives each version a new ID and time, so the ages in lifecycle rules start again. "+
			"ETags can change, and additional checksums are not kept.")
	}
	if b.Lock.Enabled && (from.External || to.External()) {
		notes = append(notes, "Mica cannot delete locked versions from an external store, so the old copy, or that of a canceled move, can stay there.")
	}
	return notes, err
}

const (
	// openPasses limits the passes during which clients can write. From the second on, one that is faster than
	// shortPass is the last.
	openPasses, shortPass = 6, 2 * time.Second
	// closedPasses limits the passes while writes are refused. The last one must find no difference.
	closedPasses = 4
	// switchGrace lets all servers learn of the new store before the old copy disappears.
	switchGrace = 3 * time.Second
)

// copyIn returns the job's bucket in a store. Only this attempt can write to it while it is closed.
func (a *bucketAttempt) copyIn(ctx context.Context, b *model.Bucket, storeID string) (archive.Target, error) {
	if storeID != b.Store {
		if err := a.clearWay(ctx, b.StableID(), storeID); err != nil {
			return archive.Target{}, err
		}
	}

	t, err := a.target(ctx, inStore(b, storeID))
	t.Epoch, t.Progress = a.job.Epoch, &a.progress
	return t, err
}

// copyAndSwitch fills the new copy, and gives the row its store.
func (a *bucketAttempt) copyAndSwitch(ctx context.Context) error {
	b := bucketOf(a.DB.Stale(), a.job)
	if b == nil {
		return errBucketDeleted
	} else if b.Store != a.job.From {
		return failure{errors.New("the server with the bucket was removed")}
	}
	from, err := a.copyIn(ctx, b, a.job.From)
	if err == nil {
		err = from.Watch(ctx) // this also opens it, if an earlier attempt has closed it
	}
	if err != nil {
		return err
	}
	to, err := a.copyIn(ctx, b, a.job.To)
	if err == nil {
		err = prepareCopy(ctx, to)
	}
	if err == nil {
		err = mirror(ctx, from, to)
	}
	if err == nil && b.Versioning == model.VersioningSuspended {
		err = to.SetVersioning(ctx, b.Versioning)
	}
	if err != nil {
		return a.unlessDamaged(ctx, from, err)
	}

	failpoint.Hit("bucket-job.compared")
	return a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		now := bucketOf(tx, j)
		if now == nil || now.ID != b.ID || now.Versioning != b.Versioning || now.Lock.Enabled != b.Lock.Enabled {
			return errors.New("the bucket's settings have changed during the copy")
		}
		j.Stage, j.Waiting = model.BucketOpening, ""
		return store.Buckets.Put(tx, inStore(now, j.To))
	})
}

// unlessDamaged turns an error into a failure if the source has damage, which looks like a broken connection.
func (a *bucketAttempt) unlessDamaged(ctx context.Context, from archive.Target, cause error) error {
	if status, _ := from.Status(ctx); len(status.Damage) > 0 { // without it, cause says enough
		return failure{fmt.Errorf("the bucket has damaged data: %s", status.Damage[0])}
	}
	return cause
}

// prepareCopy creates a bucket that clients cannot write to.
func prepareCopy(ctx context.Context, to archive.Target) error {
	if err := createCopy(ctx, to); err != nil {
		return err
	}
	return to.SetFence(ctx, true)
}

// createCopy creates a bucket that keeps all versions and locks. The caller suspends versioning afterwards, if the row says so.
func createCopy(ctx context.Context, to archive.Target) error {
	err := to.Create(ctx)
	if err == nil && to.Versioning != "" {
		err = to.SetVersioning(ctx, model.VersioningEnabled) // an external store would otherwise keep only the last version
	}
	if err == nil && to.Lock.Enabled {
		_, err = to.Call(ctx, objects.Request{Ticket: objects.Ticket{Operation: "EnableObjectLock"}, Method: http.MethodPost}, nil)
	}
	return err
}

// passes repeats a mirror. Its first pass copies the bucket, and the second compares both listings. From a directory, each later
// pass covers only the keys that have changed, or that differed in the pass before.
type passes struct {
	archive.Mirror
	done     int
	differed []string // in the last pass
	seen     uint64   // the latest change that a deep pass has covered
	// closedPass is the number of the first pass after the source was closed, or 0.
	closedPass int
}

func (p *passes) next(ctx context.Context) error {
	changes, err := p.From.Changes(ctx, p.seen)
	if err != nil {
		return err
	}
	deep := p.done == 0 || (p.done > 1 && (changes.Recorded || p.done == p.closedPass))
	if p.done > 1 && changes.Recorded && max(len(changes.Keys), len(p.differed)) < objects.MaxChanges {
		p.differed, err = p.PassOver(ctx, append(changes.Keys, p.differed...))
	} else {
		p.differed, err = p.Pass(ctx, deep)
	}
	p.done++
	if deep {
		p.seen = changes.Last
	}
	return err
}

// mirror returns when from is closed, and each key was found equal in both copies after its last change.
func mirror(ctx context.Context, from, to archive.Target) error {
	p := &passes{Mirror: archive.Mirror{From: from.Bucket, To: to}}
	var longest time.Duration
	for took := shortPass; p.done < 2 || (p.done < openPasses && took >= shortPass); longest = max(longest, took) {
		begun := time.Now()
		if err := p.next(ctx); err != nil {
			return err
		}
		took = time.Since(begun)
	}

	// A store that hangs must not keep the bucket closed.
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute+closedPasses*longest)
	defer cancel()
	if err := from.SetFence(ctx, true); err != nil {
		return err
	}
	failpoint.Hit("bucket-job.closed")
	for p.closedPass = p.done; p.done < p.closedPass+closedPasses; {
		if err := p.next(ctx); err != nil || len(p.differed) == 0 {
			return err
		}
	}
	return failure{fmt.Errorf("the new store does not keep the versions of %q as they were written", p.differed[0])}
}

// openCurrent lets clients write again, after the switch or after a failure.
func (a *bucketAttempt) openCurrent(ctx context.Context) error {
	if b := bucketOf(a.DB.Stale(), a.job); b != nil {
		current := a.client(b)
		current.Epoch = a.job.Epoch
		if err := current.SetFence(ctx, false); err != nil && !isAbsent(err) {
			return err
		}
	}
	return a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		j.Stage, j.Waiting = model.BucketCleaning, ""

		// A failover keeps the old copy. If it has failed before it chose a store, there is no other copy.
		if j.Failover != nil && (j.Error == "" || j.To == "") {
			endJob(tx, j)
		}
		return nil
	})
}

// otherStore returns the store of the copy that a move does not need any more.
func otherStore(j *model.BucketJob) string {
	if j.Error != "" {
		return j.To
	}
	return j.From
}

func leaveCopy(tx *store.Tx, j *model.BucketJob, why string) {
	addNote(j, fmt.Sprintf("The copy %s-%s was not deleted from its store: %s", otherStore(j), j.Bucket, why))
	endJob(tx, j)
}

func (a *bucketAttempt) deleteOtherCopy(ctx context.Context) error {
	backoff.Sleep(ctx, switchGrace)
	v, other := a.DB.Stale(), otherStore(a.job)
	b := bucketOf(v, a.job)
	if b != nil && (b.Store == other || (b.Store != a.job.From && b.Store != a.job.To)) {
		return failure{errors.New("the server with the bucket was removed, so this copy may have its newest objects")}
	}

	row := cmp.Or(b, &model.Bucket{Name: a.job.Name, ID: a.job.Bucket, Versioning: model.VersioningEnabled})
	unused, err := a.copyIn(ctx, row, other)
	if err == nil {
		err = unused.Purge(ctx)
	}
	if err != nil && !apierr.Is(err, "NoSuchBucket") {
		return err
	}
	return a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		endJob(tx, j)
		return nil
	})
}
