package store

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// UsageSettingsID is the key of the only row of UsageSettings.
const UsageSettingsID = "settings"

// The tables of the usage ledger.
var (
	// UsageDays has closed hours. OpenUsage has the usage that ended since, before commitments are applied.
	// Both are keyed by UsageKey.
	UsageDays = Define("usage_days", func(r *model.UsageDay) string { return UsageKey(r.Account, r.Day) }).Since(12).Uncached()
	OpenUsage = Define("open_usage", func(r *model.UsageDay) string { return UsageKey(r.Account, r.Day) }).Since(12)

	UsageMarks    = Define("usage_marks", func(r *model.UsageMark) string { return Key(r.Account, r.Resource) }).Since(12)
	UsageSettings = Define("usage_settings", func(*model.UsageSettings) string { return UsageSettingsID }).Since(12)
	BucketSizes   = Define("bucket_sizes", func(r *model.BucketSize) string { return r.Name },
		by("account", func(r *model.BucketSize) string { return r.Account })).Since(12)

	// PriceLists are ordered by time.
	PriceLists  = Define("price_lists", func(r *model.PriceList) string { return Due(r.From) }).Since(12)
	Offerings   = Define("offerings", func(r *model.Offering) string { return r.ID }).Since(12)
	Commitments = Define("commitments", func(r *model.Commitment) string { return r.ID },
		by("account", func(r *model.Commitment) string { return r.Account }),
		by("reservation", func(r *model.Commitment) string { return r.Reservation })).Since(12)
)

// UsageKey returns the key of an account's usage on a day.
func UsageKey(account string, day time.Time) string {
	return Key(account, day.UTC().Format(time.DateOnly))
}
