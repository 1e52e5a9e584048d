package ledger

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// applyCommitments charges the fees of the account's commitments from its mark up to a time, and lets the commitments
// cover the sheet's usage.
func (s *sheet) applyCommitments(to time.Time) {
	for _, c := range slices.SortedFunc(store.CommitmentsByAccount.All(s.r, s.account), applicationOrder) {
		end := earliest(to, c.End)
		for from := later(s.through, c.Start); from.Before(end); {
			d := from.UTC().Truncate(day)
			until := earliest(end, d.Add(day))
			fee := feeLine(c, model.UsageFee)
			fee.Quantity = until.Sub(from).Hours() * float64(c.Count)
			fee.Cost = fee.Quantity * c.RecurringFee()
			fee.Amortized = s.cover(d, c, fee.Quantity) * c.Hourly
			s.add(d, fee)
			from = until
		}
	}
}

// applicationOrder puts the least flexible commitment first, as EC2 does, and then the largest discount.
func applicationOrder(a, b *model.Commitment) int {
	flexibility := func(o *model.Offering) int {
		return slices.Index([]bool{o.Zone != "", o.Purchase == model.PurchaseReserved, o.Family != "", true}, true)
	}
	return cmp.Or(cmp.Compare(flexibility(&a.Offering), flexibility(&b.Offering)),
		cmp.Compare(b.Offering.Discount, a.Offering.Discount), a.Start.Compare(b.Start), cmp.Compare(a.ID, b.ID))
}

func feeLine(c *model.Commitment, kind model.UsageKind) model.UsageLine {
	o := &c.Offering
	return model.UsageLine{Kind: kind, Type: o.InstanceType, Region: o.Region, Zone: o.Zone, Purchase: o.Purchase, Commitment: c.ID}
}

// cover spends hours of a commitment on a day's On-Demand usage, and returns the unused hours.
func (s *sheet) cover(d time.Time, c *model.Commitment, hours float64) (unused float64) {
	var out []model.UsageLine
	for _, l := range s.days[d] {
		needed := l.Quantity
		if c.Offering.Purchase == model.PurchaseSavingsPlan {
			needed = l.OnDemand * (1 - c.Offering.Discount/100) / c.Hourly
		}
		spent := min(needed, hours) // negative for a refund, which goes back to the commitment
		if !applies(&c.Offering, &l) || spent == 0 {
			out = append(out, l)
			continue
		}
		hours -= spent
		share := spent / needed
		covered := scaled(l, share)
		covered.Purchase, covered.Commitment, covered.Cost, covered.Amortized = c.Offering.Purchase, c.ID, 0, spent*c.Hourly
		out = append(out, covered)
		if share < 1-1e-9 {
			out = append(out, scaled(l, 1-share))
		}
	}
	s.days[d] = out
	return hours
}

// applies reports whether a commitment to an offering can cover a line.
func applies(o *model.Offering, l *model.UsageLine) bool {
	family, _, _ := strings.Cut(l.Type, ".")
	allows := func(limit, value string) bool { return limit == "" || limit == value }
	return (l.Kind == model.UsageInstance || l.Kind == model.UsageCapacity) && l.Purchase == model.PurchaseOnDemand &&
		allows(o.Region, l.Region) && allows(o.Zone, l.Zone) && allows(o.InstanceType, l.Type) && allows(o.Family, family)
}

// Commit stores a new commitment and charges its upfront fee. The commitment covers no earlier usage.
func Commit(tx *store.Tx, c *model.Commitment) error {
	if _, err := begin(tx); err != nil {
		return err
	}
	if err := Close(tx, c.Account, c.Start); err != nil {
		return err
	}
	return errors.Join(store.Commitments.Put(tx, c), chargeUpfront(tx, c, 1))
}

// EndCommitment ends an active commitment now, and refunds the rest of its upfront fee.
func EndCommitment(tx *store.Tx, c *model.Commitment) error {
	ended := *c
	ended.End = tx.Now()
	return errors.Join(store.Commitments.Put(tx, &ended), chargeUpfront(tx, c, -c.End.Sub(ended.End).Hours()/c.Offering.Term.Hours()))
}

func chargeUpfront(tx *store.Tx, c *model.Commitment, share float64) error {
	if c.UpfrontFee() == 0 {
		return nil
	}
	fee := feeLine(c, model.UsageUpfront)
	fee.Cost = share * c.UpfrontFee() * float64(c.Count)
	return addTo(tx, store.UsageDays, &model.UsageDay{Account: c.Account, Day: tx.Now().Truncate(day), Lines: []model.UsageLine{fee}})
}
