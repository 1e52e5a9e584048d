package queue

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// sweepBatch is how many messages one transaction deletes.
const sweepBatch = 500

// Sweeper deletes the messages that have expired, and those of purged and deleted queues. Its keys are values of Queue.Contents.
var Sweeper = reconcile.Loop{
	Name: "queue retention", Interval: 10 * time.Second, Keys: contents, Do: sweep,
	Hint: func(_ store.View, w store.Write, hint func(string)) {
		if before, _, ok := store.Queues.In(w); ok && before != nil {
			hint(before.Contents)
		}
	},
}

func contents(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		for from, found := "", true; found; {
			found = false
			for m := range store.QueueMessagesBySent.Range(v, "", from) {
				from, found = store.Key(m.Contents, "\xff"), yield(m.Contents)
				break
			}
		}
	}
}

// sweep deletes one batch, and asks to be called again until nothing is left.
func sweep(ctx context.Context, db store.DB, contents string, now time.Time) (again time.Duration, err error) {
	if len(waste(db.Stale(), contents, now)) == 0 {
		return 0, nil
	}

	err = db.Update(ctx, store.Meta{Action: "ExpireMessages", Actor: "control"}, func(tx *store.Tx) error {
		for _, id := range waste(tx, contents, now) {
			if err := Delete(tx, id); err != nil {
				return err
			}
		}
		return nil
	})
	return 10 * time.Millisecond, err
}

// waste returns a batch of the messages that can no longer be received.
func waste(r store.Reader, contents string, now time.Time) (ids []string) {
	q := store.QueuesByContents.First(r, contents)
	for m := range store.QueueMessagesBySent.Prefix(r, store.Key(contents, "")) {
		if len(ids) == sweepBatch || (q != nil && !q.Expired(m, now)) {
			break
		}
		ids = append(ids, m.ID)
	}
	return ids
}
