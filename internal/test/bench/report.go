package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/costexplorer"
	"github.com/micacloud/mica/controlplane/services/iam"
	servicekit "github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

// reportScale compares all pages of a month's GetCostAndUsage, by day and account, in clouds of two sizes.
func reportScale(ctx context.Context, quick bool) (float64, float64, error) {
	accounts := pick(quick, 10, 100)
	large, largeErr := monthReport(ctx, 10*accounts)
	small, smallErr := monthReport(ctx, accounts)
	if err := cmp.Or(largeErr, smallErr); err != nil {
		return 0, 0, err
	}
	// A round of the small cloud has ten reports, so that both sides pay for their garbage collections.
	ours, tenSmall, err := turns(pick(quick, 1, 9),
		func() (time.Duration, error) { return timed(large) },
		func() (time.Duration, error) {
			return timed(func() (err error) {
				for range 10 {
					err = cmp.Or(err, small())
				}
				return err
			})
		})
	return ours, tenSmall / 10, err
}

// reportRow is the time for each row of the large cloud's repeated report. A slower small cloud cannot improve this figure.
func reportRow(ctx context.Context, quick bool) (float64, error) {
	large, _, err := reportScale(ctx, quick)
	return large / pick(quick, 100.0, 1000) / reportDays, err
}

const reportDays = 30

// firstReportScale is reportScale with a new cloud for each report. The store's cache of decoded rows is then empty in
// both sizes, whereas a repeated report finds a larger share of the small cloud's rows there.
func firstReportScale(ctx context.Context, quick bool) (float64, float64, error) {
	round := func(clouds, accounts int) func() (time.Duration, error) {
		return func() (_ time.Duration, err error) {
			reports := make([]func() error, clouds)
			for i := range reports {
				if reports[i], err = monthReport(ctx, accounts); err != nil {
					return 0, err
				}
			}
			runtime.GC()
			return timed(func() (err error) {
				for _, run := range reports {
					err = cmp.Or(err, run())
				}
				return err
			})
		}
	}
	accounts := pick(quick, 10, 100)
	ours, tenSmall, err := turns(pick(quick, 1, 7), round(1, 10*accounts), round(10, accounts))
	return ours, tenSmall / 10, err
}

// monthReport fills a cloud with 30 days of usage up to today, and returns a function that reports it to the operator.
func monthReport(ctx context.Context, accounts int) (func() error, error) {
	const operator = "000000000000"
	db, end := store.NewMemory(), report.DayOf(time.Now()).Add(report.Day)
	month := report.Period{Start: end.AddDate(0, 0, -reportDays), End: end}
	for n := range accounts {
		if err := db.Update(ctx, store.Meta{}, func(tx *store.Tx) error { return fillUsage(tx, fmt.Sprintf("%012d", n), month) }); err != nil {
			return nil, err
		}
	}
	env := servicekit.Install(servicekit.Env{Operator: operator}, iam.New, costexplorer.New)
	return func() error {
		c := &action.Call{Tx: db.Stale().ReadOnly(), Context: ctx, Account: operator, Identity: action.Identity{Account: operator}}
		in := &ce.GetCostAndUsageRequest{
			TimePeriod:  &ce.DateInterval{Start: new(month.Start.Format(time.DateOnly)), End: new(month.End.Format(time.DateOnly))},
			Granularity: new("DAILY"), Metrics: []string{"UnblendedCost"},
			GroupBy: []*ce.GroupDefinition{{Type: new("DIMENSION"), Key: new("LINKED_ACCOUNT")}},
		}
		groups := 0
		for more := true; more; more = in.NextPageToken != nil {
			page, err := servicekit.Do[ce.GetCostAndUsageResponse](env, c, "ce:GetCostAndUsage", in)
			if err != nil {
				return err
			}
			for _, day := range page.ResultsByTime {
				groups += len(day.Groups)
			}
			in.NextPageToken = page.NextPageToken
		}
		if groups != accounts*reportDays {
			return fmt.Errorf("the report has %d groups, expected %d", groups, accounts*reportDays)
		}
		return nil
	}, nil
}

// fillUsage creates an account with six lines a day, and with a volume whose newest usage is not recorded yet.
func fillUsage(tx *store.Tx, account string, p report.Period) error {
	var lines []model.UsageLine
	for _, team := range []string{"web", "data"} {
		for kind, typ := range map[model.UsageKind]string{model.UsageInstance: "t3.small", model.UsageVolume: "gp3", model.UsageSnapshot: ""} {
			lines = append(lines, model.UsageLine{Kind: kind, Type: typ, Region: "eu-central-1", Tags: model.Tags{"team": team}, Quantity: 24, Cost: 1})
		}
	}
	err := errors.Join(ledger.SetTagKeys(tx, []string{"team"}), store.Accounts.Put(tx, &model.Account{ID: account, Name: account}),
		store.Volumes.Put(tx, &model.Volume{ID: "vol-" + account, Owned: model.Owned{Account: account}, Type: "gp3", SizeGiB: 8}))
	for day := p.Start; day.Before(p.End); day = day.Add(report.Day) {
		err = errors.Join(err, store.UsageDays.Put(tx, &model.UsageDay{Account: account, Day: day, Lines: lines}))
	}
	return err
}
