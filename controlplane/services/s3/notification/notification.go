// Package notification turns the changes of objects into S3's event notifications and into pending replicas.
//
// The server that made a write reports it before it answers the client, and the leader stores the deliveries. Each
// acknowledged write therefore has its event, on any kind of store. A report that is repeated sends its event twice.
package notification

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"golang.org/x/time/rate"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/store"
)

// retryPause is the time between two attempts to reach a leader.
const retryPause = 200 * time.Millisecond

// Recorder stores the events of changes.
type Recorder struct {
	db  store.DB
	log *slog.Logger
	// Forward calls Record on the leader. It is nil on a server without a cluster.
	Forward func(context.Context, objects.Change) error

	warnings rate.Sometimes
}

// NewRecorder returns a recorder that writes to db.
func NewRecorder(db store.DB, log *slog.Logger) *Recorder {
	return &Recorder{db: db, log: log, warnings: rate.Sometimes{Interval: time.Minute}}
}

// Report returns when the leader has stored a change's events. It works on any server, and tries until ctx ends.
func (r *Recorder) Report(ctx context.Context, c objects.Change) error {
	for {
		err := r.Record(ctx, c)
		if errors.Is(err, store.ErrNotLeader) && r.Forward != nil {
			err = r.Forward(ctx, c)
		}
		if err == nil {
			return nil
		}

		select {
		case <-ctx.Done():
			return err
		case <-time.After(retryPause):
		}
	}
}

// Record stores a change's events in one transaction. It works only on the leader. An event that has no room or no topic is
// dropped, because a slow consumer must not stop uploads.
func (r *Recorder) Record(ctx context.Context, c objects.Change) error {
	var dropped error
	err := r.db.Update(ctx, store.Meta{Action: "RecordObjectChange", Actor: "control", RequestID: c.RequestID}, func(tx *store.Tx) (err error) {
		dropped, err = record(tx, c)
		return err
	})
	if err == nil && dropped != nil {
		r.warnings.Do(func() {
			r.log.Warn("dropping a bucket's event; this is logged at most once a minute", "bucket", c.Bucket, "err", dropped)
		})
	}
	return err
}

var errUnmatched = errors.New("too many of the account's events are waiting for its EventBridge rules")

func record(tx *store.Tx, c objects.Change) (dropped, err error) {
	b := store.Buckets.Get(tx, c.Bucket)
	if b == nil || b.StableID() != c.StableID {
		return nil, nil
	}
	if err := addReplicas(tx, b, c); err != nil {
		return nil, err
	}

	if toEventBridge(b, c) {
		if !eventbus.HasRoom(tx, b.Account) {
			dropped = errUnmatched
		} else if err := eventbus.Keep(tx, busEvent(b, c, tx.Now())); err != nil {
			return nil, err
		}
	}
	if rule := findRule(b, c); rule != nil {
		err = eventbus.SendForBucket(tx, b, rule.Target, message(b, rule.ID, c, tx.Now()))
	}
	if errors.Is(err, eventbus.ErrBacklog) || errors.Is(err, eventbus.ErrNoTopic) {
		return err, nil
	}
	return dropped, err
}
