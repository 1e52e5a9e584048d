// Package budgets implements AWS Budgets for cost and usage. Package billing/budget evaluates them. There are no budget
// actions: only the operator's budget stops instances, and this API shows that budget but cannot change it.
package budgets

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

const service = "budgets"

type api struct {
	env     *kit.Env
	regions []string // budgets are global, so their quota is that of the first region
	limits  *quota.Limits
}

// quotaBudgets is far below AWS's 20,000, because the leader evaluates every budget once a minute.
var quotaBudgets = quota.Quota{
	Name: "budgets-per-account", Default: 100, Error: "CreationLimitExceededException", Noun: "budgets", AWS: service, Title: "Budgets",
}

var managedPolicies = []kit.Policy{{
	Name: "AWSBudgetsReadOnlyAccess", Description: "Allows viewing budgets.",
	Statements: []string{kit.AllowAll("budgets:ViewBudget", "budgets:ListTagsForResource")},
}}

var unsetKeys = map[string]string{
	"UpdateBudget aws:RequestTag/*":                           "the tags in its filter only select usage",
	"UpdateBudget aws:TagKeys":                                "the tags in its filter only select usage",
	"DescribeBudgets aws:ResourceTag/*":                       "it names no budget",
	"DescribeBudgetNotificationsForAccount aws:ResourceTag/*": "it names no budget",
}

var pager = kit.Pager{Max: 1000, Default: 100, Invalid: "InvalidParameterException", BadToken: "InvalidNextTokenException"}

// With returns the service's constructor. quotas are the operator's defaults, by name.
func With(regions []string, quotas map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		a := api{env, regions, &quota.Limits{All: []quota.Quota{quotaBudgets}, Cloud: quotas}}
		return kit.Service{
			Problems: problems,
			API:      budgets.Service, Register: a.register, Loops: []reconcile.Loop{budget.Loop(env.Operator)},
			Quotas: a.limits.All, Policies: managedPolicies, Taggable: taggable, TagIndex: tagIndex, UnsetKeys: unsetKeys,
			Title: "AWS Budgets",
			Reading: kit.Reading{
				ReadOnly: []string{"ViewBudget", "ListTagsForResource"},
			},
		}
	}
}

func (a api) register(r *kit.Registry) {
	reads := func(name string) wire.Spec { return wire.Spec{Service: service, Name: name, Resource: "budget"} }
	writes := func(name string) wire.Spec {
		return wire.Spec{Service: service, Name: name, Resource: "budget", Mutates: true}
	}
	wire.Handle(r, writes("CreateBudget"), a.createBudget)
	wire.Handle(r, writes("UpdateBudget"), a.updateBudget)
	wire.Handle(r, writes("DeleteBudget"), deleteBudget)
	wire.Handle(r, reads("DescribeBudget"), a.describeBudget)
	wire.Handle(r, reads("DescribeBudgets"), a.describeBudgets)
	wire.Handle(r, reads("DescribeBudgetPerformanceHistory"), a.describeHistory)
	wire.Handle(r, writes("CreateNotification"), a.createNotification)
	wire.Handle(r, writes("UpdateNotification"), a.updateNotification)
	wire.Handle(r, writes("DeleteNotification"), a.deleteNotification)
	wire.Handle(r, reads("DescribeNotificationsForBudget"), a.describeNotifications)
	wire.Handle(r, reads("DescribeBudgetNotificationsForAccount"), a.describeAllNotifications)
	wire.Handle(r, writes("CreateSubscriber"), a.createSubscriber)
	wire.Handle(r, writes("UpdateSubscriber"), a.updateSubscriber)
	wire.Handle(r, writes("DeleteSubscriber"), a.deleteSubscriber)
	wire.Handle(r, reads("DescribeSubscribersForNotification"), describeSubscribers)
	wire.Handle(r, reads("ListTagsForResource"), listTags)
	r.ResourcesOf(service, resources)
}

func arnOf(account, name string) string { return arn.Of(service, "", account, "budget/"+name) }

func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	name, tagged := kit.Member(in, "BudgetName"), false
	switch in := in.(type) {
	case *budgets.CreateBudgetRequest:
		name, tagged = ptr.Val(ptr.Val(in.Budget).BudgetName), len(in.ResourceTags) > 0
	case *budgets.UpdateBudgetRequest:
		name = ptr.Val(ptr.Val(in.NewBudget).BudgetName)
	}
	out := []wire.Resource{{ARN: cmp.Or(kit.Member(in, "ResourceARN"), arnOf(c.Account, cmp.Or(name, "*")))}}
	if tagged {
		out = append(out, wire.Resource{ARN: out[0].ARN, Action: service + ":TagResource"})
	}
	return out
}

func checkAccount(c *action.Call, account string) error {
	if account != c.Account {
		return apierr.New("AccessDeniedException", "The account ID %s is not your account's ID, %s.", account, c.Account)
	}
	return nil
}

func find(c *action.Call, account, name string) (*model.Budget, error) {
	if err := checkAccount(c, account); err != nil {
		return nil, err
	}
	if b := store.Budgets.Get(c, store.Key(account, name)); b != nil {
		return b, nil
	}
	return nil, notFound("The budget %q does not exist.", apierr.Clip(name))
}

// changeable passes on the result of a lookup, unless it is the operator's budget.
func changeable(b *model.Budget, err error) (*model.Budget, error) {
	if err == nil && b.Operator {
		return nil, apierr.New("AccessDeniedException", "Only the operator can change the budget %s, with `mica budget`.", b.Name)
	}
	return b, err
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterException", format, args...)
}

func notFound(format string, args ...any) error {
	return apierr.New("NotFoundException", format, args...)
}

func duplicate(format string, args ...any) error {
	return apierr.New("DuplicateRecordException", format, args...)
}
