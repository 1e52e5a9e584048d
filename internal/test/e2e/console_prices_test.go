package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsolePrices sets a price, offers both purchase options, buys them, and ends a purchase.
//
//testrun:covers controlplane/services/savingsplans controlplane/tenancy/billing
func TestConsolePrices(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("Prices")
	o.Click("Set currency…")
	o.Submit("Currency", "credits")
	o.Click("Add price…")
	o.Submit("Name", "instance:t3.micro", "Price", "2")
	o.Sees("2 credits")
	o.Click("Add offering…")
	o.Submit("Instance type", "t3.micro", "Term in days", "10", "Discount in percent", "25", "Percent paid upfront", "50")
	o.Click("Add offering…")
	o.Submit("Kind", "Savings Plans")
	o.Sees("Compute Savings Plan, 365-day term, 30% off")
	o.Inspect("prices")

	o.open("Commitments")
	o.ClickInRow("180 credits upfront and 0.75 credits per hour", "Buy…")
	o.Submit()
	o.ClickInRow("You choose the amount", "Buy…")
	o.Submit("Amount per hour", "1.5")
	o.Sees("0 credits upfront and 1.5 credits per hour")
	o.Inspect("commitments")

	o.open("Prices")
	o.ClickInRow("active", "End")
	o.Submit()
	o.Sees("retired")
}
