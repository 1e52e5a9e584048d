// Package ledger records what each account uses and what that costs, by day. DESIGN.md explains how.
package ledger

import (
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// MaxTagKeys is the number of cost allocation tags that can be active.
	MaxTagKeys = 10
	// DailyMonths is how many past months keep their days. An older month has one row, dated its first day.
	DailyMonths = 13

	day = 24 * time.Hour
)

// Settings returns the ledger's settings. They are zero until something has been used.
func Settings(r store.Reader) model.UsageSettings {
	return ptr.Val(store.UsageSettings.Get(r, store.UsageSettingsID))
}

// begin returns the settings, and starts the ledger if it has not started.
func begin(tx *store.Tx) (model.UsageSettings, error) {
	s := Settings(tx)
	if !s.Began.IsZero() {
		return s, nil
	}
	s.Began = tx.Now()
	return s, store.UsageSettings.Put(tx, &s)
}

// SetTagKeys replaces the active cost allocation tags. Usage that is already recorded keeps its tags.
func SetTagKeys(tx *store.Tx, keys []string) error {
	keys = slices.Compact(slices.Sorted(slices.Values(keys)))
	if len(keys) > MaxTagKeys {
		return apierr.New("LimitExceededException", "At most %d cost allocation tags can be active.", MaxTagKeys)
	}
	s, err := begin(tx)
	if err != nil {
		return err
	}
	changed := map[string]time.Time{}
	for _, key := range keys {
		if changed[key] = s.TagsChanged[key]; changed[key].IsZero() {
			changed[key] = tx.Now()
		}
	}
	s.TagKeys, s.TagsChanged = keys, changed
	return store.UsageSettings.Put(tx, &s)
}

// Read returns an account's usage on the days from `from` up to, but not including, `to`, oldest first. It includes the
// usage of existing resources until now. Days without usage are left out. The caller must not modify the result.
func Read(r store.Reader, account string, from, to, now time.Time) []*model.UsageDay {
	var out []*model.UsageDay
	from = from.Truncate(day)
	for d := range daysOf(r, store.UsageDays, account, from) {
		if !d.Day.Before(to) {
			break
		}
		out = append(out, d)
	}
	settings := Settings(r)
	if settings.Began.IsZero() {
		return out
	}
	s := newSheet(r, settings, account, now)
	if s.closedBefore(to) {
		return out
	}
	s.preview()
	for _, d := range s.sorted() {
		if d.Day.Before(from) || !d.Day.Before(to) {
			continue
		}
		i, found := slices.BinarySearchFunc(out, d.Day, func(have *model.UsageDay, t time.Time) int { return have.Day.Compare(t) })
		if found {
			out[i] = merged(out[i], d)
		} else {
			out = slices.Insert(out, i, d)
		}
	}
	return out
}

// Cost returns the sum of what Read's lines cost.
func Cost(r store.Reader, account string, from, to, now time.Time) (sum float64) {
	for _, d := range Read(r, account, from, to, now) {
		for i := range d.Lines {
			sum += d.Lines[i].Cost
		}
	}
	return sum
}

// daysOf yields an account's rows of a table from a day on.
func daysOf(r store.Reader, table *store.Table[*model.UsageDay], account string, from time.Time) iter.Seq[*model.UsageDay] {
	return func(yield func(*model.UsageDay) bool) {
		for d := range table.From(r, store.UsageKey(account, from)) {
			if d.Account != account || !yield(d) {
				return
			}
		}
	}
}
