package stacktest

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

// spend sets the cost of instances on a day, and adds an upfront fee to today's.
func (c *Cloud) spend(daysAgo int, cost float64) {
	lines := []model.UsageLine{{Kind: model.UsageInstance, Type: "m5.large", Cost: cost}}
	if daysAgo == 0 {
		lines = append(lines, model.UsageLine{Kind: model.UsageUpfront, Cost: 1000})
	}
	c.Write(func(tx *store.Tx) error {
		return store.UsageDays.Put(tx, &model.UsageDay{Account: Account, Day: report.DayOf(tx.Now()).AddDate(0, 0, -daysAgo), Lines: lines})
	})
}

func TestUnusualSpendingIsReportedOnce(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		began := func(daysAgo int) {
			c.Write(func(tx *store.Tx) error {
				return store.UsageSettings.Put(tx, &model.UsageSettings{Began: tx.Now().AddDate(0, 0, -daysAgo)})
			})
		}
		want := func(impacts string, mails int) {
			t.Helper()
			c.ReplaceLeader()
			c.Pass(time.Minute)
			c.want("ce:GetAnomalies", Map{"DateInterval": Map{"StartDate": "1999-01-01"}}, "Anomalies.*.Impact.TotalImpact", impacts)
			if got := store.Deliveries.Len(c.DB.Stale()); got != mails {
				t.Errorf("%d messages are queued, want %d", got, mails)
			}
		}
		for daysAgo := range 28 {
			c.spend(daysAgo, map[bool]float64{true: 50, false: 10}[daysAgo%7 == 0]) // a class meets once a week
		}
		began(6)
		monitor := c.Do("ce:CreateAnomalyMonitor", Map{"AnomalyMonitor": Map{"MonitorName": "all", "MonitorType": "DIMENSIONAL", "MonitorDimension": "SERVICE"}})
		c.Do("ce:CreateAnomalySubscription", Map{"AnomalySubscription": Map{
			"SubscriptionName": "owner", "Frequency": "IMMEDIATE", "MonitorArnList": monitor["MonitorArn"],
			"Subscribers":         Map{"Type": "EMAIL", "Address": "owner@example.com"},
			"ThresholdExpression": Map{"Dimensions": Map{"Key": "ANOMALY_TOTAL_IMPACT_ABSOLUTE", "MatchOptions": "GREATER_THAN_OR_EQUAL", "Values": "30"}},
		}})
		want("[]", 0)
		c.want("ce:GetAnomalyMonitors", nil, "AnomalyMonitors.0.LastEvaluatedDate", "")
		began(28)
		want("[]", 0)
		c.want("ce:GetAnomalyMonitors", nil, "AnomalyMonitors.0.LastEvaluatedDate", "2000-01-01T00:00:00Z")

		c.spend(0, 70)
		want("[20]", 0)
		c.stop() // the servers are down over midnight
		c.Pass(report.Day)
		c.spend(1, 75)
		c.spend(0, 50)
		want("[65]", 1)
		c.spend(0, 60)
		want("[75]", 1)

		c.Do("ce:DeleteAnomalyMonitor", monitor)
		want("[]", 1)
	})
}
