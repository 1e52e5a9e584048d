package s3

import (
	"context"
	"iter"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

const day = 24 * time.Hour

// expiryLoop applies each bucket's lifecycle rules once an hour.
func (a *API) expiryLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "bucket-lifecycle", Interval: time.Hour, Workers: 2,
		Account: store.Buckets.Account, Timeout: day, Backoff: backoff.Between(time.Minute, time.Hour),
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.Buckets, store.Buckets.List(v), func(b *model.Bucket) bool { return len(b.Lifecycle) > 0 })
		},
		Do: a.expire,
	}
}

func (a *API) expire(ctx context.Context, db store.DB, name string, now time.Time) (time.Duration, error) {
	b := a.bucketNamed(db.Stale(), name)
	if b == nil {
		return 0, nil
	}
	if isRestoring(db.Stale(), b.Bucket) {
		return time.Minute, nil // an old version can look like the current one
	}
	b.Author.Lifecycle = true
	e := expiry{*b, slices.DeleteFunc(slices.Clone(b.Lifecycle), func(r model.BucketRule) bool { return !r.Enabled }), now}
	if len(e.rules) == 0 {
		return 0, nil
	}
	for history, err := range e.bucket.Histories(ctx, commonPrefix(e.rules)) {
		if !reflect.DeepEqual(store.Buckets.Get(db.Stale(), name), b.Bucket) { // the rules may have changed
			return time.Minute, nil
		}
		if err == nil {
			err = e.expireKey(ctx, history)
		}
		if err != nil && !lostRace(err) {
			return 0, err
		}
	}
	return 0, e.abortUploads(ctx)
}

// isRestoring reports whether a restore is filling a bucket.
func isRestoring(v store.View, b *model.Bucket) bool {
	p := store.BackupPlans.Get(v, model.BackupPlanID)
	return (p != nil && p.Restore.BucketsLeft[b.StableID()].Name != "") || store.BucketJobs.Get(v, b.Name).Restores()
}

// lostRace reports whether a client has replaced or deleted what was about to expire.
func lostRace(err error) bool {
	return slices.Contains([]int{http.StatusNotFound, http.StatusPreconditionFailed}, apierr.From(err).Status)
}

func commonPrefix(rules []model.BucketRule) string {
	prefix := []rune(rules[0].Prefix)
	for _, r := range rules {
		for !strings.HasPrefix(r.Prefix, string(prefix)) {
			prefix = prefix[:len(prefix)-1]
		}
	}
	return string(prefix)
}

// expiry is one pass over a bucket.
type expiry struct {
	bucket objects.Bucket
	rules  []model.BucketRule
	now    time.Time
}

// passed reports whether some days have passed since a time. Like S3, it rounds up to the next midnight UTC.
func (e expiry) passed(days int64, since time.Time) bool {
	return days > 0 && !e.now.Before(since.Truncate(day).Add(time.Duration(days+1)*day))
}

// due reports whether a rule expires history[i], if that version has the rule's tags.
func (e expiry) due(r model.BucketRule, history []objects.Version, i int) bool {
	v := history[i]
	switch {
	case !strings.HasPrefix(v.Key, r.Prefix), r.HasLarger && v.Size <= r.Larger, r.Smaller > 0 && v.Size >= r.Smaller,
		v.DeleteMarker && len(r.Tags) > 0:
		return false
	case i > 0: // a version becomes noncurrent when its successor is written
		return int64(i) > r.KeepNoncurrent && e.passed(r.NoncurrentDays, history[i-1].Modified)
	case v.DeleteMarker:
		return len(history) == 1 && (r.DeleteMarkers || e.passed(r.Days, v.Modified))
	}
	return e.passed(r.Days, v.Modified) || (!r.Date.IsZero() && !e.now.Before(r.Date))
}

func (e expiry) expireKey(ctx context.Context, history []objects.Version) error {
	for i, v := range slices.Backward(history) {
		expired, err := e.isExpired(ctx, history, i)
		if err != nil {
			return err
		}
		if !expired {
			continue
		}
		r := objects.ForVersion("DeleteObject", http.MethodDelete, v.Key, v.ID)
		if !v.DeleteMarker { // the conditions spare an object that was written since the listing
			r.Header.Set("If-Match", v.ETag)
			r.Header.Set("X-Amz-If-Match-Last-Modified-Time", v.Modified.UTC().Format(http.TimeFormat))
			if i == 0 {
				r.Query = nil
			}
		}
		if _, err := e.bucket.Call(ctx, r, nil); err != nil && !(e.bucket.Lock.Enabled && apierr.Is(err, "AccessDenied")) { // a lock outlasts the rules
			return err
		}
	}
	return nil
}

func (e expiry) isExpired(ctx context.Context, history []objects.Version, i int) (expired bool, err error) {
	var tags model.Tags
	for _, r := range e.rules {
		if !e.due(r, history, i) {
			continue
		}
		if len(r.Tags) > 0 && tags == nil {
			if tags, err = e.bucket.ObjectTags(ctx, history[i].Key, history[i].ID); err != nil {
				return false, err
			}
		}
		if hasAll(tags, r.Tags) {
			return true, nil
		}
	}
	return false, nil
}

func hasAll(have, want model.Tags) bool {
	for key, value := range want {
		if got, ok := have[key]; !ok || got != value {
			return false
		}
	}
	return true
}

func (e expiry) abortUploads(ctx context.Context) error {
	uploads, err := e.bucket.Uploads(ctx)
	for _, u := range uploads {
		due := func(r model.BucketRule) bool {
			return strings.HasPrefix(u.Key, r.Prefix) && e.passed(r.UploadDays, u.Initiated)
		}
		if !slices.ContainsFunc(e.rules, due) {
			continue
		}
		if err := e.bucket.Abort(ctx, u); err != nil && !lostRace(err) {
			return err
		}
	}
	return err
}
