package operation

import (
	"context"
	"iter"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// History limits the ended rows of a table, for each account and region. The oldest rows go first.
type History[R any] struct {
	Table *store.Table[R]
	// ByEnded is the table's index by endedKey.
	ByEnded *store.Index[R]
	// End returns a row's owner and the time of its end.
	End func(R) (model.Owned, time.Time)

	For   time.Duration
	Count int
	// Full reports whether an owner's rows exceed a further limit. It may be nil.
	Full func(store.Reader, model.Owned) bool
	// DeleteParts deletes the rows that belong to a row. It may be nil.
	DeleteParts func(*store.Tx, R) error
}

// Prune deletes an owner's rows that exceed the limits. Call it in each transaction that adds a row.
func (h *History[R]) Prune(tx *store.Tx, owner model.Owned) error {
	return h.pruneAt(tx, owner, tx.Now())
}

func (h *History[R]) pruneAt(tx *store.Tx, owner model.Owned, now time.Time) error {
	ended := store.Key("yes", owner.Account, owner.Region, "")
	for row := range h.ByEnded.Prefix(tx, ended) {
		full := h.ByEnded.Count(tx, ended) > h.Count || (h.Full != nil && h.Full(tx, owner))
		if _, at := h.End(row); !full && now.Sub(at) < h.For {
			return nil
		}

		if h.DeleteParts != nil {
			if err := h.DeleteParts(tx, row); err != nil {
				return err
			}
		}
		if err := h.Table.Delete(tx, h.Table.KeyOf(row)); err != nil {
			return err
		}
	}
	return nil
}

// Loop returns the leader's loop that prunes the history of accounts which add no rows.
func (h *History[R]) Loop(name string) reconcile.Loop {
	return reconcile.Loop{Name: name, Interval: time.Hour, Keys: h.owners, Do: h.prune}
}

// owners yields each account and region that has ended rows. It reads one row of each.
func (h *History[R]) owners(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		for from, found := "yes", true; found; {
			found = false
			for row := range h.ByEnded.Range(v, "yes", from) {
				owner, _ := h.End(row)
				from = store.Key("yes", owner.Account, owner.Region, "\xff")
				found = yield(store.Key(owner.Account, owner.Region))
				break
			}
		}
	}
}

func (h *History[R]) prune(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
	account, region, _ := strings.Cut(key, store.Key("", ""))
	return 0, db.Update(ctx, store.Meta{Action: "ExpireHistory", Actor: "control"}, func(tx *store.Tx) error {
		return h.pruneAt(tx, model.Owned{Account: account, Region: region}, now)
	})
}
