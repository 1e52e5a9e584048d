package backup

import (
	"context"
	"errors"
	"iter"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/base/ptr"
)

// BucketJob describes a move, a restore or a failover of a bucket for the operator.
type BucketJob struct {
	Bucket string `json:"bucket"`
	Kind   string `json:"kind"` // move, restore or failover
	// Stage is empty after a dry run.
	Stage  string    `json:"stage"`
	From   string    `json:"from"` // a store or a backup
	To     string    `json:"to,omitempty"`
	Begun  time.Time `json:"begun,omitzero"`
	Ended  time.Time `json:"ended,omitzero"`
	Copied int64     `json:"copied_versions"`
	Bytes  int64     `json:"copied_bytes"`

	Waiting string   `json:"waiting,omitempty"`
	Error   string   `json:"error,omitempty"`
	Notes   []string `json:"notes,omitempty"`
}

// ViewOfBucketJob returns nil for nil.
func ViewOfBucketJob(j *model.BucketJob) *BucketJob {
	if j == nil {
		return nil
	}
	out := &BucketJob{
		Bucket: j.Name, Kind: "move", Stage: j.Stage, From: j.From, To: j.To, Begun: j.Begun, Ended: j.Ended,
		Copied: j.Versions, Bytes: j.Bytes, Waiting: j.Waiting, Error: j.Error, Notes: j.Notes,
	}
	if j.Backup != "" {
		out.Kind, out.From = "restore", j.Backup
	}
	if j.Failover != nil {
		out.Kind = "failover"
	}
	return out
}

const (
	// bucketJobKept is how long the outcome of a job is shown.
	bucketJobKept = 7 * 24 * time.Hour
	// progressPeriod is the time between two writes of a job's progress.
	progressPeriod = 5 * time.Second
)

func refusal(format string, args ...any) error { return apierr.New("InvalidRequest", format, args...) }

// admitBucketJob returns an error unless a job can begin on a bucket, which need not exist.
func admitBucketJob(r store.Reader, name string) error {
	b, p := store.Buckets.Get(r, name), store.BackupPlans.Get(r, model.BackupPlanID)
	if !r.Knows(schema.BucketStores) {
		return store.ErrUpgrading
	}
	if j := store.BucketJobs.Get(r, name); j.Active() {
		return refusal("A %s of the bucket %s is in progress. Follow it with `mica bucket wait %[2]s`.", ViewOfBucketJob(j).Kind, name)
	}
	if b == nil {
		return nil
	}
	if _, left := ptr.Val(p).Restore.BucketsLeft[b.StableID()]; left || b.Store == "" {
		return refusal("The bucket %s is still being restored. Follow that with `mica backup progress --wait`.", name)
	}
	return nil
}

// CancelBucketJob ends a restore, or turns a move or a failover back unless the bucket is in its new store. For a move that waits to delete
// a copy, it leaves that copy behind.
func (s *Service) CancelBucketJob(ctx context.Context, name string) error {
	return s.DB.Update(ctx, store.Meta{Action: "CancelBucketJob", Actor: "operator"}, func(tx *store.Tx) error {
		old := store.BucketJobs.Get(tx, name)
		if !old.Active() {
			return refusal("No move or restore of the bucket %s is in progress.", name)
		}
		j := *old
		j.Epoch++
		switch {
		case j.Stage == model.BucketCleaning && j.Waiting != "":
			leaveCopy(tx, &j, j.Waiting)
		case j.Stage == model.BucketCopying || j.Restores() || j.Fills():
			if err := failJob(tx, &j, "it was canceled"); err != nil {
				return err
			}
		default:
			return refusal("The %s of %s is about to end, and can no longer be canceled.", ViewOfBucketJob(old).Kind, name)
		}
		return store.BucketJobs.Put(tx, &j)
	})
}

func endJob(tx *store.Tx, j *model.BucketJob) {
	j.Stage, j.Ended, j.Waiting = model.BucketJobEnded, tx.Now(), ""
}

// failJob ends a restore, and turns a move or a failover back.
func failJob(tx *store.Tx, j *model.BucketJob, why string) error {
	j.Error, j.Waiting = why, ""

	switch {
	case j.Fills():
		return abandonFailover(tx, j)
	case j.Restores():
		endJob(tx, j)
	default:
		j.Stage = model.BucketOpening
	}
	return nil
}

func addNote(j *model.BucketJob, note string) { j.Notes = append(slices.Clip(j.Notes), note) }

func (s *Service) bucketJobLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "bucket-job", Do: s.runBucketJob, Interval: time.Minute, Workers: 4, Account: store.Buckets.Account, Urgent: true,
		Timeout: reconcile.NoTimeout, Backoff: backoff.Between(time.Second, 30*time.Second),
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.BucketJobs, store.BucketJobs.List(v), func(*model.BucketJob) bool { return true })
		},
		Hint: func(_ store.View, w store.Write, hint func(string)) {
			if before, after, ok := store.BucketJobs.In(w); ok && after.Active() && (before == nil || before.Stage != after.Stage) {
				hint(after.Name)
			}
		},
	}
}

// bucketAttempt is one try at a job's stage.
type bucketAttempt struct {
	*Service
	job      *model.BucketJob // as it was at the start
	progress archive.Progress
}

// failure is a permanent error, which a retry would not fix.
type failure struct{ error }

// isPassing reports whether an error may be temporary.
func isPassing(err error) bool {
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return (e.Status >= http.StatusInternalServerError && e.Status != http.StatusNotImplemented && e.Status != http.StatusInsufficientStorage) ||
			slices.Contains([]string{"IncompleteBody", "RequestTimeout", "OperationAborted"}, e.Code)
	}
	_, failed := errors.AsType[failure](err)
	return !failed
}

// runBucketJob makes an attempt. Its first write proves that this server leads, and shows the outcome of all earlier writes.
func (s *Service) runBucketJob(ctx context.Context, db store.DB, name string, now time.Time) (time.Duration, error) {
	j := store.BucketJobs.Get(db.Stale(), name)
	if j == nil || (!j.Active() && now.Sub(j.Ended) < bucketJobKept) {
		return 0, nil
	}
	if j.Stage == model.BucketCleaning && open(db.Stale()) != nil { // the backup may be reading the old copy
		return time.Second, nil
	}
	a := &bucketAttempt{Service: s}
	err := s.update(ctx, "RunBucketJob", func(tx *store.Tx) error {
		if a.job = store.BucketJobs.Get(tx, name); a.job.Active() {
			next := *a.job
			a.job, next.Epoch = &next, max(next.Epoch+1, tx.Now().UnixMilli())
			return store.BucketJobs.Put(tx, &next)
		} else if a.job == nil || now.Sub(a.job.Ended) < bucketJobKept {
			return nil
		}
		return store.BucketJobs.Delete(tx, name)
	})
	if err != nil || !a.job.Active() {
		return 0, err
	}

	failed := a.run(ctx)
	failpoint.Hit("bucket-job.stage")
	if failed == nil || ctx.Err() != nil {
		return 0, failed
	}
	err = a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		why := explain(failed)
		switch {
		case j.Stage != a.job.Stage: // a write whose outcome was unknown has taken effect
		case isPassing(failed) || j.Stage == model.BucketOpening:
			j.Waiting = why
		case j.Stage == model.BucketCleaning:
			leaveCopy(tx, j, why)
		default:
			return failJob(tx, j, why)
		}
		return nil
	})
	if errors.Is(err, errSuperseded) || (err == nil && !isPassing(failed) && a.job.Stage != model.BucketOpening) {
		return time.Millisecond, nil
	}
	return 0, failed
}

// explain is archive.Reason with the context that wraps the store's error.
func explain(err error) string {
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return strings.Replace(err.Error(), e.Error(), archive.Reason(e), 1)
	}
	return err.Error()
}

// run does the stage, and meanwhile records its progress and watches for a cancellation.
func (a *bucketAttempt) run(ctx context.Context) error {
	var reporter sync.WaitGroup
	defer reporter.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	reporter.Go(func() {
		for reported := int64(0); ctx.Err() == nil; {
			backoff.Sleep(ctx, progressPeriod)
			if j := store.BucketJobs.Get(a.DB.Stale(), a.job.Name); j == nil || j.Epoch > a.job.Epoch {
				cancel()
			} else if n := a.progress.Versions.Load(); n != reported && ctx.Err() == nil {
				reported = n
				_ = a.edit(ctx, func(_ *store.Tx, j *model.BucketJob) error { j.Waiting = ""; return nil }) // the next period tries again
			}
		}
	})

	switch a.job.Stage {
	case model.BucketRestoring:
		return a.restore(ctx)
	case model.BucketFilling:
		return a.fillAndSwitch(ctx)
	case model.BucketCopying:
		return a.copyAndSwitch(ctx)
	case model.BucketOpening:
		return a.openCurrent(ctx)
	case model.BucketCleaning:
		return a.deleteOtherCopy(ctx)
	}
	return errors.New("this server does not know the stage " + a.job.Stage + "; upgrade it")
}

var errSuperseded = errors.New("the job was canceled, or another attempt has begun")

// edit changes the job and records the progress, unless this attempt is no longer the latest.
func (a *bucketAttempt) edit(ctx context.Context, change func(*store.Tx, *model.BucketJob) error) error {
	return a.update(ctx, "RunBucketJob", func(tx *store.Tx) error {
		old := store.BucketJobs.Get(tx, a.job.Name)
		if old == nil || old.Epoch != a.job.Epoch {
			return errSuperseded
		}
		j := *old
		j.Versions, j.Bytes = a.job.Versions+a.progress.Versions.Load(), a.job.Bytes+a.progress.Bytes.Load()
		if err := change(tx, &j); err != nil {
			return err
		}
		return store.BucketJobs.Put(tx, &j)
	})
}

// bucketOf returns the row of a job's bucket, or nil if its owner has deleted it.
func bucketOf(r store.Reader, j *model.BucketJob) *model.Bucket {
	if b := store.Buckets.Get(r, j.Name); b != nil && b.StableID() == j.Bucket {
		return b
	}
	return nil
}

var errBucketDeleted = failure{errors.New("the bucket was deleted")}

// beginJob replaces the outcome of the bucket's last job.
func beginJob(tx *store.Tx, j *model.BucketJob, stage string) error {
	if err := admitBucketJob(tx, j.Name); err != nil {
		return err
	}
	j.Stage, j.Begun, j.Epoch = stage, tx.Now(), ptr.Val(store.BucketJobs.Get(tx, j.Name)).Epoch+1
	row := *j
	return store.BucketJobs.Put(tx, &row)
}
