package budgets_test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
)

const (
	named    = `"AccountId":"` + servicetest.Account + `","BudgetName":"team"`
	describe = `DescribeBudget {` + named + `}`
	create   = `CreateBudget {"AccountId":"` + servicetest.Account + `","Budget":{"BudgetName":"team",%s}}`
	update   = `UpdateBudget {"AccountId":"` + servicetest.Account + `","NewBudget":{"BudgetName":"team",%s}}`
	notify   = `CreateNotification {` + named + `,"Notification":{"NotificationType":%q,"ComparisonOperator":"GREATER_THAN","Threshold":%d},
		"Subscribers":[{"SubscriptionType":"SNS","Address":%q}]}`
)

func monthly(amount string) string {
	return `"BudgetType":"COST","TimeUnit":"MONTHLY","BudgetLimit":{"Amount":"` + amount + `","Unit":"USD"}`
}

// cloud runs in simulated time, from 2000-01-01. Its account has an address that costs 1 an hour, and the topic $topic.
type cloud struct {
	*servicetest.Caller
	t *testing.T
}

func withCloud(t *testing.T, test func(cloud)) {
	synctest.Test(t, func(t *testing.T) {
		c := cloud{servicetest.NewCaller(t, "budgets"), t}
		c.Update(func(tx *store.Tx) error {
			return errors.Join(ledger.SetTagKeys(tx, []string{"team"}), price.Set(tx, "", map[string]*float64{"address:idle": new(1.0)}))
		})
		c.Do(`ec2:AllocateAddress {"TagSpecification":[{"ResourceType":"elastic-ip","Tag":[{"Key":"team","Value":"web"}]}]}`)
		c.Vars["image"], c.Vars["topic"] = servicetest.Image, c.Do(`sns:CreateTopic {"Name":"alerts"}`).Get("TopicArn")
		c.Do(`sns:Subscribe {"TopicArn":"$topic","Protocol":"https","Endpoint":"https://hook.test/"}`)
		test(c)
	})
}

// pass lets hours pass. Then two new loops evaluate the budgets at once, as an old and a new leader might.
func (c cloud) pass(hours time.Duration) {
	time.Sleep(hours * time.Hour)
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() { c.run(budget.Loop(servicetest.Operator)) })
	}
	wg.Wait()
}

func (c cloud) run(loops ...reconcile.Loop) {
	for _, l := range loops {
		for key := range l.Keys(c.DB.Stale()) {
			if _, err := l.Do(c.t.Context(), c.DB, key, time.Now()); err != nil {
				c.t.Errorf("loop %s: %v", l.Name, err)
			}
		}
	}
}

// wantSent checks how many of the queued messages contain a text.
func (c cloud) wantSent(want int, text string) {
	c.t.Helper()
	got := 0
	for d := range store.Deliveries.List(c.DB.Stale()) {
		got += min(1, strings.Count(d.Event, text))
	}
	if got != want {
		c.t.Errorf("%d messages contain %q, want %d", got, text, want)
	}
}

func TestNotifiesOncePerPeriod(t *testing.T) {
	withCloud(t, func(c cloud) {
		c.Do(create, monthly("100"))
		c.Do(notify, "ACTUAL", 50, "$topic")
		c.Do(notify, "FORECASTED", 100, "$topic")
		c.wantSent(1, "FORECASTED Amount: 744.00 USD")
		c.pass(50)
		c.wantSent(0, "ACTUAL")
		c.pass(1)
		c.wantSent(1, "ACTUAL Amount: 51.00 USD")
		c.Do(update, monthly("101"))
		c.pass(10)
		c.wantSent(1, "ACTUAL")

		c.Do(update, monthly("200")) // the threshold is ahead again
		c.Do(`DescribeNotificationsForBudget {`+named+`}`).
			Want("Notifications.0.NotificationState", "OK").Want("Notifications.1.NotificationState", "ALARM")
		c.pass(40)
		c.wantSent(2, "ACTUAL")
		c.wantSent(1, "FORECASTED")

		c.pass(744)
		c.wantSent(2, "Period Start: 2000-02-01")
		const history = "BudgetPerformanceHistory.BudgetedAndActualAmountsList."
		c.Do(`DescribeBudgetPerformanceHistory {`+named+`}`).Want(history+"0.ActualAmount.Amount", "744.0").Want(history+"1.ActualAmount.Amount", "101.0")
	})
}

func TestNotificationWaitsForItsTopic(t *testing.T) {
	withCloud(t, func(c cloud) {
		c.Do(create, monthly("1"))
		c.Do(notify, "ACTUAL", 100, "$topic-later")
		c.pass(2)
		c.Do(`sns:CreateTopic {"Name":"alerts-later"}`)
		c.Do(`sns:Subscribe {"TopicArn":"$topic-later","Protocol":"https","Endpoint":"https://hook.test/"}`)
		c.pass(1)
		c.wantSent(1, "ACTUAL")
	})
}

func TestWhatBudgetsCount(t *testing.T) {
	const usage = `"BudgetType":"USAGE","TimeUnit":%q,"BudgetLimit":{"Amount":"5","Unit":%q}`
	withCloud(t, func(c cloud) {
		c.Do(create, monthly("1"))
		c.pass(744 + 30)
		for _, test := range [][2]string{
			{monthly("1") + `,"CostFilters":{"TagKeyValue":["user:team\u0024web"],"Service":["Amazon Virtual Private Cloud"]}`, "30.0"},
			{monthly("1") + `,"CostFilters":{"TagKeyValue":["user:team\u0024web"],"Service":["EC2 - Other"]}`, "0.0"},
			{monthly("1") + `,"FilterExpression":{"Not":{"Tags":{"Key":"team","Values":["web"]}}},"Metrics":["AmortizedCost"]`, "0.0"},
			{fmt.Sprintf(usage, "DAILY", "Hrs"), "6.0"},
			{fmt.Sprintf(usage, "QUARTERLY", "Hrs"), "774.0"},
			{fmt.Sprintf(usage, "ANNUALLY", "GB"), "0.0"},
			{fmt.Sprintf(usage, "QUARTERLY", "Hrs") + `,"TimePeriod":{"Start":941414400}`, "30.0"}, // 1999-11-01
		} {
			c.Do(update, test[0])
			c.Do(describe).Want("Budget.CalculatedSpend.ActualSpend.Amount", test[1])
		}
		c.Do(update, `"BudgetType":"COST","TimeUnit":"MONTHLY","PlannedBudgetLimits":{"946684800":{"Amount":"1","Unit":"USD"},
			"949363200":{"Amount":"2","Unit":"USD"},"951868800":{"Amount":"3","Unit":"USD"}}`)
		c.Do(describe).Want("Budget.BudgetLimit.Amount", "2.0")

		operator := c.Root(servicetest.Operator, servicetest.Region)
		asOperator := strings.NewReplacer(servicetest.Account, servicetest.Operator).Replace
		operator.Do(asOperator(create), monthly("1"))
		operator.Do("%s", asOperator(describe)).Want("Budget.CalculatedSpend.ActualSpend.Amount", "30.0")
	})
}

func TestRefusals(t *testing.T) {
	withCloud(t, func(c cloud) {
		c.Refused("NotFoundException", describe)
		for _, amount := range []string{"NaN", "-1", "1,5", "1e3", strings.Repeat("9", 400)} {
			c.Refused("InvalidParameterException: such as 12.50", create, monthly(amount))
		}
		c.Refused("InvalidParameterException: currency", create, strings.Replace(monthly("1"), "USD", "EUR", 1))
		c.Refused("InvalidParameterException: Colour", create, monthly("1")+`,"CostFilters":{"Colour":["red"]}`)
		c.Do(create, monthly("1"))
		c.Refused("DuplicateRecordException", create, monthly("1"))
		c.Refused("InvalidParameterException: in your account", notify, "ACTUAL", 1, "arn:aws:sns:eu-central-1:"+servicetest.Operator+":alerts")
		for percent := range 10 {
			c.Do(notify, "ACTUAL", percent, "$topic")
		}
		c.Refused("DuplicateRecordException", notify, "ACTUAL", 1, "$topic")
		c.Refused("CreationLimitExceededException", notify, "ACTUAL", 99, "$topic")

		c.Root(servicetest.Operator, servicetest.Region).Refused("AccessDeniedException", describe)
		viewer := c.User(kit.AllowAll("budgets:ViewBudget"))
		viewer.Do(describe)
		viewer.Denied(update, monthly("2"))
		c.User(kit.AllowAll("budgets:*"), servicetest.DenyOn("budgets:ModifyBudget", "arn:aws:budgets::*:budget/team")).Denied(update, monthly("2"))
	})
}
