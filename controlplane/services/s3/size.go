package s3

import (
	"context"
	"iter"
	"maps"
	"net/http"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// sizeLoop measures each bucket every four hours, for the usage ledger. In an external store, a measurement visits every object.
// The loop also measures a bucket when a move or restore begins and ends, because the operator then looks at its size.
func (a *API) sizeLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "bucket-size", Do: a.measure, Interval: 4 * time.Hour,
		Account: store.Buckets.Account, Timeout: time.Hour, Backoff: backoff.Between(time.Minute, time.Hour),
		Keys: func(v store.View) iter.Seq[string] {
			names := map[string]bool{}
			for b := range store.Buckets.List(v) {
				names[b.Name] = true
			}
			for s := range store.BucketSizes.List(v) {
				names[s.Name] = true
			}
			return maps.Keys(names)
		},
		Hint: func(_ store.View, w store.Write, hint func(string)) {
			if before, after, ok := store.Buckets.In(w); ok && after == nil {
				hint(before.Name)
			}
			if before, after, ok := store.BucketJobs.In(w); ok && after != nil && before.Active() != after.Active() {
				hint(after.Name)
			}
		},
	}
}

func (a *API) measure(ctx context.Context, db store.DB, name string, _ time.Time) (_ time.Duration, err error) {
	if !db.Stale().Knows(schema.Usage) {
		return 0, nil
	}
	var size int64
	b := a.bucketNamed(db.Stale(), name)
	if b != nil {
		var header http.Header
		if header, err = b.Call(ctx, objects.Request{Ticket: objects.Ticket{Operation: "MeasureBucket"}, Method: http.MethodPost}, nil); err != nil {
			return 0, err
		}
		if size, err = strconv.ParseInt(header.Get("Mica-Bucket-Size"), 10, 64); err != nil {
			return 0, err
		}
	}
	return 0, db.Update(ctx, store.Meta{Action: "MeasureBucket", Actor: "s3"}, func(tx *store.Tx) error {
		row, old := store.Buckets.Get(tx, name), ptr.Val(store.BucketSizes.Get(tx, name))
		switch {
		case size == 0 || row == nil || row.StableID() != b.StableID():
			return store.BucketSizes.Delete(tx, name)
		case old.Bytes == size && old.Owned == row.Owned && maps.Equal(old.Tags, row.Tags):
			return nil
		}
		return store.BucketSizes.Put(tx, &model.BucketSize{Name: name, Owned: row.Owned, Bytes: size, Tags: row.Tags})
	})
}
