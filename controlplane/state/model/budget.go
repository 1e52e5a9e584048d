package model

import "time"

// OperatorBudget is the name of the budget that the operator sets for an account. The account cannot use this name.
const OperatorBudget = "operator-budget"

// The time units of a budget, with AWS's names. A custom budget has one period, from its start to its end.
const (
	BudgetDaily     = "DAILY"
	BudgetMonthly   = "MONTHLY"
	BudgetQuarterly = "QUARTERLY"
	BudgetAnnually  = "ANNUALLY"
	BudgetCustom    = "CUSTOM"
)

// Budget is a limit on an account's cost or usage in all regions.
type Budget struct {
	Account, Name string
	// Operator is set if the operator owns the budget. The account can only read it, and a reset keeps it.
	Operator bool

	Usage bool    // the limit is a quantity, not a cost
	Limit float64 // for each period, in Unit
	Unit  string
	// Planned replaces Limit with limits that change over time. It is sorted by From.
	Planned []PlannedLimit

	TimeUnit   string // such as BudgetMonthly
	Start, End time.Time

	// A budget selects usage with CostFilters and CostTypes, or with Expression and Metric.
	CostFilters map[string][]string
	CostTypes   map[string]bool // the switches that the request set, by AWS's names
	Expression  string          // a filter expression as JSON
	Metric      string

	Notifications []BudgetNotification
	Tags          Tags
	Updated       time.Time

	// Stops makes an operator's budget stop the account's instances at the limit.
	Stops bool
	// BlockedUntil is the end of the period in which such a budget was used up. Until then, no instance can start.
	BlockedUntil time.Time
}

// PlannedLimit is a budget's limit for the periods from a time on.
type PlannedLimit struct {
	From  time.Time
	Limit float64
}

// BudgetThreshold is the condition of a notification. It also identifies the notification within its budget.
type BudgetThreshold struct {
	Forecast   bool   // it compares the forecast instead of the actual amount
	Comparison string // GREATER_THAN, LESS_THAN or EQUAL_TO
	Value      float64
	Absolute   bool // Value is an amount instead of a percentage of the limit
}

// BudgetNotification tells subscribers once in each period that a threshold was crossed.
type BudgetNotification struct {
	Threshold   BudgetThreshold
	Subscribers []BudgetSubscriber
	// SentFor is the start of the last period in which the notification was sent.
	SentFor time.Time
}

// BudgetSubscriber is a topic or a mailbox.
type BudgetSubscriber struct {
	Type    string // SNS or EMAIL
	Address string
}
