package ledger

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Users choose tag values and custom instance types freely, so these limits bound the size of a day.
const (
	// taggedLines is the number of lines after which new tag values become model.UsageOther.
	taggedLines = 300
	// typedLines is the number of lines after which new types do too, and new lines have no tags.
	typedLines = 500
)

func sameItem(a, b *model.UsageLine) bool {
	return a.Kind == b.Kind && a.Type == b.Type && a.Region == b.Region && a.Zone == b.Zone &&
		a.Purchase == b.Purchase && a.Commitment == b.Commitment && maps.Equal(a.Tags, b.Tags)
}

// add adds a line's amounts to a day's lines, which it modifies.
func add(lines []model.UsageLine, l model.UsageLine) []model.UsageLine {
	if addToExisting(lines, &l) {
		return lines
	}
	if len(lines) >= taggedLines && len(l.Tags) > 0 {
		l.Tags = l.Tags.Clone()
		for key := range l.Tags {
			l.Tags[key] = model.UsageOther
		}
		if addToExisting(lines, &l) {
			return lines
		}
	}
	if len(lines) >= typedLines {
		l.Tags = nil
		if l.Commitment == "" && (l.Kind == model.UsageInstance || l.Kind == model.UsageCapacity) {
			l.Type = model.UsageOther
		}
		if addToExisting(lines, &l) {
			return lines
		}
	}
	return append(lines, l)
}

func addToExisting(lines []model.UsageLine, l *model.UsageLine) bool {
	for i := range lines {
		if sum := &lines[i]; sameItem(sum, l) {
			sum.Quantity += l.Quantity
			sum.Cost += l.Cost
			sum.Amortized += l.Amortized
			sum.OnDemand += l.OnDemand
			return true
		}
	}
	return false
}

// scaled returns a line with all its amounts multiplied.
func scaled(l model.UsageLine, factor float64) model.UsageLine {
	l.Quantity, l.Cost, l.Amortized, l.OnDemand = l.Quantity*factor, l.Cost*factor, l.Amortized*factor, l.OnDemand*factor
	return l
}

// merged returns the sum of a stored row, which may be nil, and more usage.
func merged(row, more *model.UsageDay) *model.UsageDay {
	if row == nil {
		return more
	}
	sum := *row
	sum.Lines = slices.Clone(row.Lines)
	for _, l := range more.Lines {
		sum.Lines = add(sum.Lines, l)
	}
	return &sum
}

// addTo adds usage to its row in a table.
func addTo(tx *store.Tx, table *store.Table[*model.UsageDay], d *model.UsageDay) error {
	return table.Put(tx, merged(table.Get(tx, store.UsageKey(d.Account, d.Day)), d))
}
