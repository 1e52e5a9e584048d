package costexplorer

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// watched returns the usage that a monitor selects, and how it is grouped.
func watched(m *ce.AnomalyMonitor) (filter report.Filter, group report.Key, err error) {
	dimension, tag := ptr.Val(m.MonitorDimension), ptr.Val(ptr.Val(m.MonitorSpecification).Tags).Key
	switch custom := *m.MonitorType == "CUSTOM"; {
	case custom && dimension == "" && m.MonitorSpecification != nil:
		filter, err = expression(m.MonitorSpecification).Compile()
		return filter, func(*report.Item) string { return "" }, err
	case !custom && dimension == "TAG" && tag != nil:
		return nil, report.Tag(*tag), nil
	case !custom && dimension != "" && dimension != "TAG" && m.MonitorSpecification == nil:
		group, err = report.Dimension(dimension)
		return nil, group, err
	}
	return nil, nil, errors.New("a CUSTOM monitor needs MonitorSpecification, a DIMENSIONAL monitor needs MonitorDimension, and only TAG takes both")
}

// withoutUserPrefix changes the tag keys user:NAME, which monitors use at AWS, to NAME.
func withoutUserPrefix(spec string) *ce.AnomalyMonitor {
	return kit.Unpack[ce.AnomalyMonitor](strings.ReplaceAll(spec, `"Key":"user:`, `"Key":"`))
}

func createMonitor(c *action.Call, in *ce.CreateAnomalyMonitorRequest) (*ce.CreateAnomalyMonitorResponse, error) {
	m := *in.AnomalyMonitor
	if size(m.MonitorSpecification) > maxTerms {
		return nil, errTooManyTerms
	}
	if _, _, err := watched(&m); err != nil {
		return nil, invalid("The monitor is not valid: %v.", err)
	}
	w, err := monitors.draft(c, in.RequestTags())
	if err != nil {
		return nil, err
	}
	m.MonitorArn, m.CreationDate, m.LastUpdatedDate, m.DimensionalValueCount = &w.ID, timestamp(c.Now()), timestamp(c.Now()), nil
	return &ce.CreateAnomalyMonitorResponse{MonitorArn: &w.ID}, saveWatch(c, *w, m)
}

func monitorOf(w *model.CostWatch) *ce.AnomalyMonitor {
	m := kit.Unpack[ce.AnomalyMonitor](w.Spec)
	m.LastEvaluatedDate = timestamp(w.Last)
	return m
}

func updateMonitor(c *action.Call, in *ce.UpdateAnomalyMonitorRequest) (*ce.UpdateAnomalyMonitorResponse, error) {
	w, err := monitors.find(c, *in.MonitorArn)
	if err != nil {
		return nil, err
	}
	m := monitorOf(w)
	m.MonitorName, m.LastUpdatedDate = cmp.Or(in.MonitorName, m.MonitorName), timestamp(c.Now())
	return &ce.UpdateAnomalyMonitorResponse{MonitorArn: &w.ID}, saveWatch(c, *w, m)
}

func getMonitors(c *action.Call, in *ce.GetAnomalyMonitorsRequest) (*ce.GetAnomalyMonitorsResponse, error) {
	l, unknown := monitors.listing(c, in.MonitorArnList)
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextPageToken, l)
	return &ce.GetAnomalyMonitorsResponse{AnomalyMonitors: kit.Map(rows, monitorOf), NextPageToken: next}, cmp.Or(unknown, err)
}

func deleteMonitor(c *action.Call, in *ce.DeleteAnomalyMonitorRequest) (*ce.DeleteAnomalyMonitorResponse, error) {
	m, err := monitors.find(c, *in.MonitorArn)
	if err != nil {
		return nil, err
	}
	for x := range store.CostAnomaliesByMonitor.All(c, m.ID) {
		if err := store.CostAnomalies.Delete(c.Tx, store.CostAnomalies.KeyOf(x)); err != nil {
			return nil, err
		}
	}
	for _, w := range subscriptions.all(c, c.Account) {
		s := subscriptionOf(w)
		s.MonitorArnList = slices.DeleteFunc(s.MonitorArnList, func(id string) bool { return id == m.ID })
		if err := saveWatch(c, *w, s); err != nil {
			return nil, err
		}
	}
	return nil, store.CostWatches.Delete(c.Tx, store.CostWatches.KeyOf(m))
}

// The limits on the anomalies of a monitor.
const keptDays, keptAnomalies = 90, 500

func (a api) anomalyLoop() reconcile.Loop {
	isMonitor := func(w *model.CostWatch) bool { return w != nil && strings.Contains(w.ID, monitors.name) }
	return reconcile.Loop{
		Name: "cost-anomalies", Do: a.evaluate, Interval: time.Hour, Timeout: 5 * time.Minute, Account: store.CostWatches.Account,
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.CostWatches, store.CostWatches.List(v), isMonitor)
		},
		Hint: func(v store.View, w store.Write, hint func(string)) {
			if was, is, _ := store.CostWatches.In(w); is != nil && is.Spec != ptr.Val(was).Spec {
				for _, m := range monitors.all(v, is.Account) {
					hint(store.CostWatches.KeyOf(m))
				}
			}
		},
	}
}

// evaluate compares the days since a monitor's last evaluation, at most a week. It reads the ledger outside the transaction.
func (a api) evaluate(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
	v, today := db.Stale(), report.DayOf(now)
	w := store.CostWatches.Get(v, key)
	if w == nil {
		return 0, nil
	}
	filter, group, err := watched(withoutUserPrefix(w.Spec))
	if err != nil {
		return 0, err
	}

	var found []model.CostAnomaly
	scope, last := report.Scope{State: v, Now: now, Accounts: report.VisibleTo(v, w.Account, a.env.Operator), Filter: filter}, w.Last
	for day := today.AddDate(0, 0, -7); !day.After(today); day = day.Add(report.Day) {
		if day.Before(cmp.Or(w.Last, report.DayOf(w.Created))) && day.Before(today) {
			continue
		}
		if more, known := scope.Anomalies(day, group); known {
			found, last = append(found, more...), day
		}
	}

	return 0, db.Update(ctx, store.Meta{Action: "ce:EvaluateMonitor", Actor: w.ID}, func(tx *store.Tx) (err error) {
		next := ptr.Val(store.CostWatches.Get(tx, key))
		if next.ID == "" {
			return nil
		}
		if !next.Last.Equal(last) {
			next.Last = last
			if err := store.CostWatches.Put(tx, &next); err != nil {
				return err
			}
		}
		if err := record(tx, w, found); err != nil {
			return err
		}
		return notify(tx, w.Account)
	})
}

// record adds days to a monitor's anomalies, or begins new anomalies, and deletes the oldest.
func record(tx *store.Tx, monitor *model.CostWatch, days []model.CostAnomaly) (err error) {
	all := slices.Collect(store.CostAnomaliesByMonitor.All(tx, monitor.ID))
	for _, day := range days {
		n := slices.IndexFunc(all, func(x *model.CostAnomaly) bool {
			return x.Group == day.Group && !day.Start.Before(x.Start) && day.Start.Sub(x.End()) <= report.Day
		})
		if n < 0 {
			day.ID, day.Account, day.Monitor = ids.UUID(), monitor.Account, monitor.ID
			n, all = len(all), append(all, &day)
		}
		next := *all[n]
		next.Days, next.Causes = slices.Concat(next.Days[:day.Start.Sub(next.Start)/report.Day], day.Days), day.Causes
		if err := store.CostAnomalies.Put(tx, &next); err != nil {
			return err
		}
		all[n] = &next
	}

	slices.SortFunc(all, func(a, b *model.CostAnomaly) int {
		return cmp.Or(b.End().Compare(a.End()), cmp.Compare(a.Group, b.Group))
	})
	for n, x := range all {
		if n >= keptAnomalies || tx.Now().Sub(x.End()) > keptDays*report.Day {
			if err := store.CostAnomalies.Delete(tx, store.CostAnomalies.KeyOf(x)); err != nil {
				return err
			}
		}
	}
	return err
}
