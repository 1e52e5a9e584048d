// Package report filters, groups and forecasts the ledger's usage, under the names that AWS has for it. Cost Explorer,
// budgets and `mica usage` all use it, so their figures agree.
package report

import (
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
)

// Item is a line of the ledger with its account and day.
type Item struct {
	Account *model.Account
	Day     time.Time
	*model.UsageLine
}

// Scope is the usage that a report covers.
type Scope struct {
	State    store.Reader
	Now      time.Time
	Accounts []*model.Account
	Filter   Filter // nil selects everything
}

// VisibleTo returns the accounts whose usage an account may see. The operator's account sees all accounts.
func VisibleTo(r store.Reader, account, operator string) []*model.Account {
	if account == operator {
		return slices.Collect(store.Accounts.List(r))
	}
	if row := store.Accounts.Get(r, account); row != nil {
		return []*model.Account{row}
	}
	return nil
}

// Items yields the usage of a period, by account and then by day. An item is valid only until the next is yielded.
func (s Scope) Items(p Period) iter.Seq[*Item] {
	return func(yield func(*Item) bool) {
		var item Item
		for _, account := range s.Accounts {
			for _, d := range ledger.Read(s.State, account.ID, p.Start, p.End, s.Now) {
				for i := range d.Lines {
					item = Item{account, d.Day, &d.Lines[i]}
					if (s.Filter == nil || s.Filter(&item)) && !yield(&item) {
						return
					}
				}
			}
		}
	}
}

// Total returns the sum of a period's usage.
func (s Scope) Total(p Period) (sum Sum) {
	for item := range s.Items(p) {
		sum.Add(item.UsageLine)
	}
	return sum
}

// Group is the usage that has the same value for each key.
type Group struct {
	Values []string
	Sums   []*Sum // by period; nil where there was no usage
}

// Groups sums the usage of one or more consecutive periods, reading each account once. The groups are sorted by their values.
func (s Scope) Groups(periods []Period, keys ...Key) (groups []*Group) {
	byID := map[string]*Group{}
	values := make([]string, len(keys))
	var id []byte
	for item := range s.Items(Period{periods[0].Start, periods[len(periods)-1].End}) {
		id = id[:0]
		for i, key := range keys {
			values[i] = key(item)
			id = append(append(id, values[i]...), 0xff) // UTF-8 never has this byte
		}
		g := byID[string(id)]
		if g == nil {
			g = &Group{slices.Clone(values), make([]*Sum, len(periods))}
			byID[string(id)], groups = g, append(groups, g)
		}
		i, _ := slices.BinarySearchFunc(periods, item.Day, Period.compare)
		if g.Sums[i] == nil {
			g.Sums[i] = new(Sum)
		}
		g.Sums[i].Add(item.UsageLine)
	}
	slices.SortFunc(groups, func(a, b *Group) int { return slices.Compare(a.Values, b.Values) })
	return groups
}
