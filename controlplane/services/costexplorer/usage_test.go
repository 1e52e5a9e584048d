package costexplorer_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

// The clock of synctest starts on 2000-01-01.
const december = `"TimePeriod":{"Start":"1999-12-01","End":"2000-01-01"}`

func recordDay(tx *store.Tx, account string, daysAgo int, lines ...model.UsageLine) error {
	return store.UsageDays.Put(tx, &model.UsageDay{Account: account, Day: report.DayOf(tx.Now()).AddDate(0, 0, -daysAgo), Lines: lines})
}

// withUsage runs a test in which Account has spent 7 on each of the last ten days, and the operator 100 once.
func withUsage(t *testing.T, test func(c, operator *servicetest.Caller)) {
	synctest.Test(t, func(t *testing.T) {
		c := servicetest.NewCaller(t, "ce")
		for daysAgo := 1; daysAgo <= 10; daysAgo++ {
			c.Update(func(tx *store.Tx) error {
				return recordDay(tx, servicetest.Account, daysAgo,
					model.UsageLine{Kind: model.UsageInstance, Type: "m5.2xlarge", Tags: model.Tags{"team": "Web"}, Quantity: 24, Cost: 4, Amortized: 5},
					model.UsageLine{Kind: model.UsageInstance, Type: "t3.micro", Purchase: model.PurchaseSpot, Quantity: 2, Cost: 2},
					model.UsageLine{Kind: model.UsageVolume, Type: "gp3", Tags: model.Tags{"team": "data"}, Quantity: 0.1, Cost: 1})
			})
		}
		c.Update(func(tx *store.Tx) error {
			return recordDay(tx, servicetest.Operator, 20, model.UsageLine{Kind: model.UsageNAT, Tags: model.Tags{"team": "ops"}, Cost: 100})
		})
		test(c, c.Root(servicetest.Operator, servicetest.Region))
	})
}

func TestFilters(t *testing.T) {
	const get = `GetCostAndUsage {` + december + `,"Granularity":"MONTHLY","Metrics":["UnblendedCost"],"Filter":%s}`
	const (
		web      = `{"Tags":{"Key":"team","Values":["Web"]}}`
		compute  = `{"Dimensions":{"Key":"SERVICE","Values":["Amazon Elastic Compute Cloud - Compute"]}}`
		volumes  = `{"Dimensions":{"Key":"USAGE_TYPE","Values":["ebs:"],"MatchOptions":["STARTS_WITH","CASE_INSENSITIVE"]}}`
		untagged = `{"Tags":{"Key":"team","MatchOptions":["ABSENT"]}}`
		others   = `{"Dimensions":{"Key":"LINKED_ACCOUNT","Values":["` + servicetest.Operator + `"]}}`
		total    = "ResultsByTime.0.Total.UnblendedCost.Amount"
	)
	withUsage(t, func(c, operator *servicetest.Caller) {
		for filter, want := range map[string]string{
			web: "40", compute: "60", volumes: "10", untagged: "20", others: "0",
			`{"Or":[` + web + `,` + volumes + `]}`: "50", `{"And":[` + compute + `,{"Not":` + web + `}]}`: "20",
		} {
			c.Do(get, filter).Want(total, want)
		}
		operator.Do(get, `{"Not":`+web+`}`).Want(total, "130")
		c.Refused("ValidationException: exactly one", get, `{"Not":`+web+`,"Or":[`+web+`]}`)
		c.Refused("ValidationException: does not record", get, `{"Dimensions":{"Key":"RESOURCE_ID","Values":["i-1"]}}`)
		c.Refused("ValidationException: at most 100", get, `{"Or":[`+strings.Repeat(web+",", 100)+web+`]}`)
		c.User(kit.AllowAll("ec2:*")).Denied(get, web)
	})
}

func TestGroupsAndPeriods(t *testing.T) {
	const get = `GetCostAndUsage {"TimePeriod":{"Start":%q,"End":%q},"Granularity":%q,
		"Metrics":["AMORTIZED_COST","UsageQuantity","NormalizedUsageAmount"],
		"GroupBy":[{"Type":"DIMENSION","Key":"USAGE_TYPE"},{"Type":"TAG","Key":"team"}]}`
	const group = "ResultsByTime.0.Groups."
	withUsage(t, func(c, _ *servicetest.Caller) {
		c.Do(get, "1999-12-29", "2000-01-15", "MONTHLY").Want("ResultsByTime.#", "2").Want("ResultsByTime.0.TimePeriod.End", "2000-01-01").
			Want(group+"0.Keys", "[BoxUsage:m5.2xlarge team$Web]").Want(group+"2.Keys", "[SpotUsage:t3.micro team$]").
			Want(group+"0.Metrics.AmortizedCost.Amount", "15").Want(group+"0.Metrics.NormalizedUsageAmount.Amount", "1152").
			Want(group+"1.Metrics.UsageQuantity.Amount", "0.3").Want(group+"1.Metrics.UsageQuantity.Unit", "GB-Mo").
			Want("ResultsByTime.0.Estimated", "false").Want("ResultsByTime.1.Estimated", "true")
		c.Do(get, "1999-12-01", "2000-01-01", "DAILY").Want("ResultsByTime.#", "31").
			Want("ResultsByTime.20.Groups.#", "0").Want("ResultsByTime.21.Groups.#", "3")
		c.Refused("ValidationException: before the end", get, "1999-12-01", "1999-12-01", "DAILY")
		c.Refused("ValidationException: at most 500", get, "0001-01-01", "9999-01-01", "DAILY")
		c.Refused("ValidationException: YYYY-MM-DD", get, "1.12.1999", "2000-01-01", "DAILY")
		c.Refused("ValidationException: recorded by day", get, "1999-12-01", "2000-01-01", "HOURLY")
	})
}

func TestLargeReportHasPages(t *testing.T) {
	const get = `GetCostAndUsage {` + december + `,"Granularity":%q,"Metrics":["BlendedCost"],"GroupBy":[{"Type":"TAG","Key":"n"}]%s}`
	var lines []model.UsageLine
	for n := range 250 {
		lines = append(lines, model.UsageLine{Kind: model.UsageNAT, Tags: model.Tags{"n": strconv.Itoa(n)}, Cost: 1})
	}
	withUsage(t, func(c, _ *servicetest.Caller) {
		for n := range 31 {
			c.Update(func(tx *store.Tx) error { return recordDay(tx, servicetest.Account, n+1, lines...) })
		}
		next := fmt.Sprintf(`,"NextPageToken":%q`, c.Do(get, "DAILY", "").Want("ResultsByTime.#", "21").Get("NextPageToken"))
		c.Do(get, "DAILY", next).Want("ResultsByTime.0.TimePeriod.Start", "1999-12-22").Want("ResultsByTime.#", "10").Want("NextPageToken", "")
		c.Refused("InvalidNextTokenException", get, "MONTHLY", next)
	})
}

func TestValuesAndTags(t *testing.T) {
	const values, tags = `GetDimensionValues {` + december + `,"Dimension":%q%s}`, `GetTags {` + december + `%s}`
	const activate = `UpdateCostAllocationTagsStatus {"CostAllocationTagsStatus":[{"TagKey":"team","Status":%q}]}`
	withUsage(t, func(c, operator *servicetest.Caller) {
		c.Do(values, "LINKED_ACCOUNT", "").Want("TotalSize", "1")
		operator.Do(values, "LINKED_ACCOUNT", `,"SortBy":[{"Key":"UnblendedCost"}]`).Want("DimensionValues.0.Value", servicetest.Operator)
		c.Do(values, "USAGE_TYPE", `,"SearchString":"volume"`).Want("DimensionValues.0.Value", "EBS:VolumeUsage.gp3")
		c.Do(tags, "").Want("Tags", "[team]")
		token := c.Do(tags, `,"TagKey":"team","MaxResults":1`).Want("TotalSize", "3").Get("NextPageToken")
		c.Do(tags, `,"TagKey":"team","NextPageToken":"`+token+`"`).Want("Tags", "[Web data]")

		c.Refused("AccessDeniedException", activate, "Active")
		operator.Do(activate, "Active")
		c.Do(`ListCostAllocationTags {"Status":"Active"}`).Want("CostAllocationTags.0.TagKey", "team")
		operator.Do(activate, "Inactive")
		c.Do(`ListCostAllocationTags {}`).Want("CostAllocationTags.#", "0")
	})
}

func TestForecasts(t *testing.T) {
	const january = `"TimePeriod":{"Start":"2000-01-01","End":"2000-02-01"},"Granularity":"MONTHLY"`
	const cost, usage = `GetCostForecast {` + january + `,"Metric":"UNBLENDED_COST"%s}`, `GetUsageForecast {` + january + `,"Metric":"USAGE_QUANTITY"%s}`
	withUsage(t, func(c, operator *servicetest.Caller) {
		c.Do(cost, "").Want("Total.Amount", "217")
		c.Refused("UnresolvableUsageUnitException", usage, "")
		c.Do(usage, `,"Filter":{"Dimensions":{"Key":"USAGE_TYPE_GROUP","Values":["EC2: Running Hours"]}}`).
			Want("Total.Amount", "806").Want("Total.Unit", "Hrs")
		c.Refused("ValidationException: in the past", `GetCostForecast {`+december+`,"Granularity":"DAILY","Metric":"BLENDED_COST"}`)

		// An account without a history is forecast from its resources: 744 hours at 0.005.
		c.Update(func(tx *store.Tx) error { return ledger.SetTagKeys(tx, nil) })
		operator.Do(`ec2:AllocateAddress {}`)
		operator.Do(cost, "").Want("Total.Amount", "220.72")

		// An idle day lowers the mean to 6, with a deviation of √7. An upfront fee is not expected to repeat.
		c.Update(func(tx *store.Tx) error {
			return recordDay(tx, servicetest.Account, 3, model.UsageLine{Kind: model.UsageUpfront, Cost: 1000})
		})
		got := c.Do(cost, `,"PredictionIntervalLevel":95`).Want("Total.Amount", "186")
		if upper := got.Get("ForecastResultsByTime.0.PredictionIntervalUpperBound"); !strings.HasPrefix(upper, "253.2") {
			t.Errorf("the upper bound is %s, want 186 + 1.96 * √(7*31 + 31²)", upper)
		}
	})
}
