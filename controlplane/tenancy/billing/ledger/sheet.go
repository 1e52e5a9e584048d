package ledger

import (
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/base/ptr"
)

// longestGap bounds the work and the charge after a clock was set forward by years.
const longestGap = 400 * day

// A sheet collects charges of one account in memory.
type sheet struct {
	r       store.Reader
	account string
	now     time.Time
	through time.Time // the account's mark
	tagKeys []string
	prices  price.History
	days    map[time.Time][]model.UsageLine
}

func newSheet(r store.Reader, settings model.UsageSettings, account string, now time.Time) *sheet {
	return &sheet{
		r: r, account: account, now: now.UTC(), through: later(settings.Began, markOf(r, account, "")),
		tagKeys: settings.TagKeys, days: map[time.Time][]model.UsageLine{},
	}
}

// markOf returns a mark's time, or zero.
func markOf(r store.Reader, account, resource string) time.Time {
	return ptr.Val(store.UsageMarks.Get(r, store.Key(account, resource))).Through
}

// chargedThrough returns up to when a resource has been charged.
func (s *sheet) chargedThrough(res *resource) time.Time {
	if mark := markOf(s.r, s.account, res.id); !mark.IsZero() {
		return mark
	}
	return later(s.through, res.created)
}

// charge adds what a resource uses between two times. If `to` is the earlier time, it refunds that.
func (s *sheet) charge(res *resource, from, to time.Time) {
	sign := 1.0
	if to.Before(from) {
		from, to, sign = to, from, -1
	}
	if s.prices == nil {
		s.prices = price.ReadHistory(s.r)
	}
	for from = later(from, to.Add(-longestGap)); from.Before(to); {
		list, listEnds := s.prices.At(from)
		share, shareEnds := s.spotShare(res, from)
		until := earliest(to, from.Truncate(day).Add(day), listEnds, shareEnds)
		s.chargeHours(res, from, sign*until.Sub(from).Hours(), list, share)
		from = until
	}
}

// chargeHours adds hours of one day in which the prices do not change.
func (s *sheet) chargeHours(res *resource, at time.Time, hours float64, list price.List, spotShare float64) {
	item := model.UsageLine{Kind: res.kind, Type: res.typ, Region: res.Region, Zone: res.zone, Tags: allocationTags(res.tags, s.tagKeys)}
	for _, need := range res.devices {
		device := item
		device.Kind, device.Type = model.UsageDevice, need.Class
		s.add(at, scaled(oneUnit(device, list.Of(model.UsageDevice, need.Class)), hours*float64(need.Count)))
	}
	if res.kind == model.UsageInstance || res.kind == model.UsageCapacity {
		item = oneUnit(item, list.Instance(res.typ, res.vCPUs, res.memoryMiB))
	} else {
		item = oneUnit(item, list.Of(res.kind, res.typ))
	}
	if res.spot {
		item.Purchase, item.Cost = model.PurchaseSpot, price.Spot(item.OnDemand, spotShare)
		item.Amortized = item.Cost
	}
	if res.kind.Storage() {
		hours /= model.HoursPerMonth
	}
	s.add(at, scaled(item, hours*res.amount))
}

func oneUnit(l model.UsageLine, cost float64) model.UsageLine {
	l.Quantity, l.Cost, l.Amortized, l.OnDemand = 1, cost, cost, cost
	return l
}

// spotShare returns the share of the On-Demand price that a resource costs at a time, and when that changes, if it does.
func (s *sheet) spotShare(res *resource, at time.Time) (share float64, until time.Time) {
	if !res.spot {
		return 1, until
	}
	for i, point := range slices.Backward(ptr.Val(store.SpotPrices.Get(s.r, res.zone)).History) {
		if i == 0 || !point.At.After(at) {
			return point.Share, until
		}
		until = point.At
	}
	return 1, until
}

// add books a line on the day of a time, but never on a future day.
func (s *sheet) add(at time.Time, l model.UsageLine) {
	d := earliest(at, s.now).UTC().Truncate(day)
	s.days[d] = add(s.days[d], l)
}

// addDay adds a row's lines.
func (s *sheet) addDay(d *model.UsageDay) {
	for _, l := range d.Lines {
		s.add(d.Day, l)
	}
}

// sorted returns the collected days, oldest first.
func (s *sheet) sorted() (out []*model.UsageDay) {
	for _, d := range slices.SortedFunc(maps.Keys(s.days), time.Time.Compare) {
		out = append(out, &model.UsageDay{Account: s.account, Day: d, Lines: s.days[d]})
	}
	return out
}

// save adds the collected days to a table.
func (s *sheet) save(tx *store.Tx, table *store.Table[*model.UsageDay]) error {
	for _, d := range s.sorted() {
		if err := addTo(tx, table, d); err != nil {
			return err
		}
	}
	return nil
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// earliest ignores the zero times among others.
func earliest(first time.Time, others ...time.Time) time.Time {
	for _, t := range others {
		if !t.IsZero() && t.Before(first) {
			first = t
		}
	}
	return first
}
