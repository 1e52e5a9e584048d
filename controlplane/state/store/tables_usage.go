package store

import (
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of the usage ledger, prices and budgets.
var (
	// UsageDays has closed hours. OpenUsage has the usage that ended since, before commitments are applied.
	UsageDays = Define("usage_days", perPeriod,
		func(r *model.UsageDay) string { return UsageKey(r.Account, r.Day) }).Since(12).Uncached()

	OpenUsage = Define("open_usage", perPeriod,
		func(r *model.UsageDay) string { return UsageKey(r.Account, r.Day) }).Since(12)

	UsageMarks = Define("usage_marks", onePerResource,
		func(r *model.UsageMark) string { return Key(r.Account, r.Resource) }).Since(12)

	UsageSettings = Define("usage_settings", byOperator,
		func(*model.UsageSettings) string { return UsageSettingsID }).Since(12)

	BucketSizes = Define("bucket_sizes", onePerResource,
		func(r *model.BucketSize) string { return r.Name }).Since(12)
	BucketSizesByAccount = byAccount(BucketSizes)

	TransferMeters = Define("transfer_meters", onePerResource,
		func(r *model.TransferMeter) string { return strconv.FormatUint(r.Generation, 16) }).Since(22)

	// PriceLists are ordered by time.
	PriceLists = Define("price_lists", byOperator, func(r *model.PriceList) string { return Due(r.From) }).Since(12)

	Offerings = Define("offerings", byOperator, func(r *model.Offering) string { return r.ID }).Since(12)

	Commitments = Define("commitments", byQuota,
		func(r *model.Commitment) string { return r.ID }).Since(12)
	CommitmentsByAccount     = byAccount(Commitments)
	CommitmentsByReservation = by(Commitments, "reservation", func(r *model.Commitment) string { return r.Reservation })

	Budgets = Define("budgets", byQuota,
		func(r *model.Budget) string { return Key(r.Account, r.Name) }).Since(12)
	BudgetsByAccount = by(Budgets, "account", func(r *model.Budget) string { return r.Account })
)

// UsageSettingsID is the key of the only row of UsageSettings.
const UsageSettingsID = "settings"

// UsageKey returns the key of an account's usage on a day.
func UsageKey(account string, day time.Time) string {
	return Key(account, day.UTC().Format(time.DateOnly))
}
