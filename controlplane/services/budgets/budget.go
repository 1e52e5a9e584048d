package budgets

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxPlannedLimits = 60
	maxFilterBytes   = 32 << 10
)

var (
	validName   = regexp.MustCompile(`^[^:\\\p{Cc}]+$`)
	validAmount = regexp.MustCompile(`^(\d*\.)?\d+$`)
)

func (a api) createBudget(c *action.Call, in *budgets.CreateBudgetRequest) (*budgets.CreateBudgetResponse, error) {
	if err := checkAccount(c, *in.AccountId); err != nil {
		return nil, err
	}
	name, limit := *in.Budget.BudgetName, a.limits.Of(c, c.Account, a.regions[0], &quotaBudgets)
	switch {
	case !validName.MatchString(name) || strings.Contains(name, "/action/"):
		return nil, invalid("A budget's name cannot contain colons, backslashes, control characters or /action/.")
	case name == model.OperatorBudget:
		return nil, invalid("The name %s is reserved for the budget that the operator sets. Choose another name.", name)
	case store.Budgets.Get(c, store.Key(c.Account, name)) != nil:
		return nil, duplicate("The budget %q already exists.", name)
	case store.BudgetsByAccount.Count(c, c.Account) >= limit:
		return nil, apierr.New(quotaBudgets.Error, "The account has reached its quota of %d budgets (%s).", limit, quotaBudgets.Name)
	}
	b, err := parseBudget(c, in.Budget, &model.Budget{})
	if err != nil {
		return nil, err
	}
	if b.Tags, err = taggable.Rule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	for _, n := range in.NotificationsWithSubscribers {
		if err := addNotification(&b, n.Notification, n.Subscribers); err != nil {
			return nil, err
		}
	}
	return &budgets.CreateBudgetResponse{}, budget.Save(c.Tx, b, a.env.Operator)
}

func (a api) updateBudget(c *action.Call, in *budgets.UpdateBudgetRequest) (*budgets.UpdateBudgetResponse, error) {
	return &budgets.UpdateBudgetResponse{}, a.change(c, *in.AccountId, *in.NewBudget.BudgetName, func(b *model.Budget) (err error) {
		*b, err = parseBudget(c, in.NewBudget, b)
		return err
	})
}

// change edits a copy of one of the caller's budgets, and saves it.
func (a api) change(c *action.Call, account, name string, edit func(*model.Budget) error) error {
	old, err := changeable(find(c, account, name))
	if err != nil {
		return err
	}
	b := *old
	b.Notifications = slices.Clone(b.Notifications)
	if err := edit(&b); err != nil {
		return err
	}
	return budget.Save(c.Tx, b, a.env.Operator)
}

func deleteBudget(c *action.Call, in *budgets.DeleteBudgetRequest) (*budgets.DeleteBudgetResponse, error) {
	b, err := changeable(find(c, *in.AccountId, *in.BudgetName))
	if err != nil {
		return nil, err
	}
	return &budgets.DeleteBudgetResponse{}, store.Budgets.Delete(c.Tx, store.Key(b.Account, b.Name))
}

// parseBudget returns the row for a request. It keeps the old row's notifications and tags, and by default its start.
func parseBudget(c *action.Call, in *budgets.Budget, old *model.Budget) (model.Budget, error) {
	b := model.Budget{
		Account: c.Account, Name: *in.BudgetName, Usage: *in.BudgetType == "USAGE", TimeUnit: *in.TimeUnit,
		Start: old.Start, End: budget.NoEnd, Notifications: old.Notifications, Tags: old.Tags, Updated: c.Now(),
	}
	if b.TimeUnit != old.TimeUnit {
		b.Start = budget.DefaultStart(b.TimeUnit, c.Now())
	}
	period := ptr.Val(in.TimePeriod)
	ptr.Assign(&b.Start, period.Start)
	ptr.Assign(&b.End, period.End)
	err := cmp.Or(parseLimits(&b, in), parseFilters(&b, in))
	switch currency := price.Current(c).Currency; {
	case err != nil:
		return b, err
	case b.TimeUnit == model.BudgetCustom && period.End == nil:
		return b, invalid("A budget with the time unit CUSTOM needs TimePeriod.End.")
	case !b.Start.Before(b.End) || b.Start.Unix() < 0 || b.End.Year() > 2200:
		return b, invalid("The budget's start must be before its end, and both must be in the years 1970 to 2200.")
	case b.Usage && !budget.IsUsageUnit(b.Unit):
		return b, invalid("The unit %q is not valid for a usage budget. Use Hrs, GB-Mo for storage, or GB for data transfer.", apierr.Clip(b.Unit))
	case !b.Usage && b.Unit != "USD" && !strings.EqualFold(b.Unit, currency): // modules written for AWS always say USD
		return b, invalid("The unit %q is not this cloud's currency. Use %s.", apierr.Clip(b.Unit), currency)
	}
	return b, nil
}

func parseLimits(b *model.Budget, in *budgets.Budget) (err error) {
	switch planned := len(in.PlannedBudgetLimits); {
	case planned == 0 && in.BudgetLimit == nil:
		return invalid("A budget needs BudgetLimit or PlannedBudgetLimits.")
	case planned == 0:
		b.Limit, err = parseSpend(b, in.BudgetLimit)
		return err
	case planned > maxPlannedLimits:
		return invalid("A budget can have at most %d planned limits.", maxPlannedLimits)
	}
	for _, key := range slices.Sorted(maps.Keys(in.PlannedBudgetLimits)) {
		seconds, err := strconv.ParseUint(key, 10, 32)
		if err != nil || in.PlannedBudgetLimits[key] == nil {
			return invalid("The planned limit %q is not valid. Its key must be a period's start in Unix seconds.", apierr.Clip(key))
		}
		limit, err := parseSpend(b, in.PlannedBudgetLimits[key])
		if err != nil {
			return err
		}
		b.Planned = append(b.Planned, model.PlannedLimit{From: time.Unix(int64(seconds), 0).UTC(), Limit: limit})
	}
	slices.SortFunc(b.Planned, func(x, y model.PlannedLimit) int { return x.From.Compare(y.From) })
	return nil
}

// parseSpend returns a limit's amount, and sets the budget's unit.
func parseSpend(b *model.Budget, in *budgets.Spend) (float64, error) {
	amount, err := strconv.ParseFloat(*in.Amount, 64)
	if err != nil || !validAmount.MatchString(*in.Amount) || amount > budget.MaxAmount {
		return 0, invalid("The amount %q is not valid. Use a number such as 12.50, up to %.0f.", apierr.Clip(*in.Amount), budget.MaxAmount)
	}
	if b.Unit = cmp.Or(b.Unit, *in.Unit); b.Unit != *in.Unit {
		return 0, invalid("All planned limits must have the same unit.")
	}
	return amount, nil
}

// parseFilters stores what the budget counts. budget.Save checks the filters' contents.
func parseFilters(b *model.Budget, in *budgets.Budget) error {
	if len(in.CostFilters) > 0 {
		b.CostFilters = in.CostFilters
	}
	if in.FilterExpression != nil {
		text, _ := json.Marshal(in.FilterExpression) // it has only strings
		b.Expression = string(text)
	}
	if in.CostTypes != nil {
		b.CostTypes = map[string]bool{}
		for name, field := range costTypeFields(in.CostTypes) {
			if *field != nil {
				b.CostTypes[name] = **field
			}
		}
	}
	if len(in.Metrics) > 0 {
		b.Metric = in.Metrics[0]
	}
	filters, _ := json.Marshal(b.CostFilters)
	switch {
	case b.Expression != "" && b.CostFilters != nil:
		return invalid("A budget can have CostFilters or FilterExpression, but not both.")
	case len(filters)+len(b.Expression) > maxFilterBytes:
		return invalid("A budget's filters can take at most %d bytes.", maxFilterBytes)
	case b.Metric != "" && strings.HasSuffix(b.Metric, "Cost") == b.Usage:
		return invalid("The metric %s does not apply to a budget of type %s.", b.Metric, *in.BudgetType)
	}
	return nil
}

func costTypeFields(t *budgets.CostTypes) map[string]**bool {
	return map[string]**bool{
		"IncludeCredit": &t.IncludeCredit, "IncludeDiscount": &t.IncludeDiscount, "IncludeOtherSubscription": &t.IncludeOtherSubscription,
		"IncludeRecurring": &t.IncludeRecurring, "IncludeRefund": &t.IncludeRefund, "IncludeSubscription": &t.IncludeSubscription,
		"IncludeSupport": &t.IncludeSupport, "IncludeTax": &t.IncludeTax, "IncludeUpfront": &t.IncludeUpfront,
		"UseAmortized": &t.UseAmortized, "UseBlended": &t.UseBlended,
	}
}
