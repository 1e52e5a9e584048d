// Package commitment has the code that Reserved Instances and Savings Plans share: the operator's offerings, and their
// purchase. Package ledger applies commitments to usage.
package commitment

import (
	"fmt"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

const (
	// MaxPerAccount also counts the ended commitments that the ledger still keeps.
	MaxPerAccount = 200
	maxOfferings  = 1000
	maxTerm       = 5 * 365 * 24 * time.Hour
)

// Offer stores an offering and sets its ID. If an equal offering exists, o becomes that offering.
func Offer(tx *store.Tx, o *model.Offering) error {
	switch {
	case o.Term < time.Hour || o.Term > maxTerm || o.Term%time.Hour != 0:
		return invalid("invalid term: expected whole hours, from one hour to five years")
	case !(o.Discount >= 0 && o.Discount <= 99):
		return invalid("invalid discount %v: expected 0 to 99 percent", o.Discount)
	case !(o.Upfront >= 0 && o.Upfront <= 100):
		return invalid("invalid upfront share %v: expected 0 to 100 percent", o.Upfront)
	}
	count := 0
	for other := range store.Offerings.List(tx) {
		o.ID, o.Created = other.ID, other.Created
		if *o == *other {
			return nil
		}
		count++
	}
	if count >= maxOfferings {
		return invalid("there are already %d offerings; remove one first", maxOfferings)
	}
	o.ID, o.Created = ids.UUID(), tx.Now()
	return store.Offerings.Put(tx, o)
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}

// Of yields an account's commitments of one purchase option, ordered by ID.
func Of(r store.Reader, account, purchase string) iter.Seq[*model.Commitment] {
	return func(yield func(*model.Commitment) bool) {
		for c := range store.CommitmentsByAccount.All(r, account) {
			if c.Offering.Purchase == purchase && !yield(c) {
				return
			}
		}
	}
}

// Quote returns one unit of an offering at the given prices. The buyer of a Savings Plan chooses its Hourly.
func Quote(prices price.List, o *model.Offering) *model.Commitment {
	return &model.Commitment{Offering: *o, Count: 1, Hourly: prices.Instance(o.InstanceType, o.VCPUs, o.MemoryMiB) * (1 - o.Discount/100)}
}

// Buy starts a quoted commitment now. limitCode is the service's error code for too many commitments.
func Buy(tx *store.Tx, c *model.Commitment, limitCode string) error {
	count := 0
	for range store.CommitmentsByAccount.All(tx, c.Account) {
		count++
	}
	if count >= MaxPerAccount {
		return apierr.New(limitCode, "An account can have at most %d purchases of Reserved Instances and Savings Plans, "+
			"including those that ended in the last %d months.", MaxPerAccount, ledger.DailyMonths)
	}
	c.ID, c.Start, c.End = ids.UUID(), tx.Now(), tx.Now().Add(c.Offering.Term)
	if err := budget.CheckPurchase(tx, c); err != nil {
		return err
	}
	return ledger.Commit(tx, c)
}

// End ends a commitment early, refunds the rest of its upfront fee, and releases its capacity.
func End(tx *store.Tx, c *model.Commitment) error {
	if !c.End.After(tx.Now()) {
		return nil
	}
	if r := store.CapacityReservations.Get(tx, c.Reservation); r != nil && r.State == model.ReservationActive {
		if err := lifecycle.EndReservation(tx, r.ID, model.ReservationCancelled); err != nil {
			return err
		}
	}
	return ledger.EndCommitment(tx, c)
}

// State returns a commitment's state, as both APIs name it.
func State(c *model.Commitment, now time.Time) string {
	if now.Before(c.End) {
		return "active"
	}
	return "retired"
}

// PaymentOption returns AWS's name for an offering's upfront share.
func PaymentOption(o *model.Offering) string {
	switch o.Upfront {
	case 0:
		return "No Upfront"
	case 100:
		return "All Upfront"
	}
	return "Partial Upfront"
}

// Describe returns one line that says what an offering covers, for how long, and at what discount.
func Describe(o *model.Offering) string {
	what := "Compute Savings Plan"
	switch {
	case o.Zone != "":
		what = fmt.Sprintf("Reserved %s with capacity in %s", o.InstanceType, o.Zone)
	case o.Purchase == model.PurchaseReserved:
		what = fmt.Sprintf("Reserved %s in %s", o.InstanceType, o.Region)
	case o.Family != "":
		what = fmt.Sprintf("EC2 Instance Savings Plan for %s in %s", o.Family, o.Region)
	}
	count, unit := int(o.Term.Hours()), "hour"
	if count%24 == 0 {
		count, unit = count/24, "day"
	}
	return fmt.Sprintf("%s, %d-%s term, %g%% off, %g%% upfront", what, count, unit, o.Discount, o.Upfront)
}
