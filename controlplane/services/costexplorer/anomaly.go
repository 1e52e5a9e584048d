package costexplorer

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func cents(amount float64) *float64 { return new(math.Round(100*amount) / 100) }

// impactOf has no percentage if nothing was expected.
func impactOf(x *model.CostAnomaly) *ce.Impact {
	var actual, expected, most float64
	for _, d := range x.Days {
		actual, expected, most = actual+d.Actual, expected+d.Expected, max(most, d.Actual-d.Expected)
	}
	out := &ce.Impact{MaxImpact: cents(most), TotalImpact: cents(actual - expected), TotalActualSpend: cents(actual), TotalExpectedSpend: cents(expected)}
	if expected > 0 {
		out.TotalImpactPercentage = cents(100 * (actual - expected) / expected)
	}
	return out
}

func anomalyOf(r store.Reader, x *model.CostAnomaly) *ce.Anomaly {
	scores := kit.Map(x.Days, func(d model.AnomalousDay) float64 { return 1 - d.Expected/d.Actual })
	return &ce.Anomaly{
		AnomalyId: &x.ID, MonitorArn: &x.Monitor, AnomalyStartDate: timestamp(x.Start), AnomalyEndDate: timestamp(x.End()),
		DimensionValue: ptr.NonZero(x.Group), Impact: impactOf(x), Feedback: ptr.NonZero(x.Feedback),
		AnomalyScore: &ce.AnomalyScore{MaxScore: cents(slices.Max(scores)), CurrentScore: cents(scores[len(scores)-1])},
		RootCauses: kit.Map(x.Causes, func(c model.CostCause) *ce.RootCause {
			return &ce.RootCause{
				Service: &c.Service, Region: &c.Region, UsageType: &c.UsageType, Impact: &ce.RootCauseImpact{Contribution: cents(c.Growth)},
				LinkedAccount: &c.Account, LinkedAccountName: ptr.NonZero(ptr.Val(store.Accounts.Get(r, c.Account)).Name),
			}
		}),
	}
}

func hasImpact(f *ce.TotalImpactFilter, impact float64) bool {
	if f == nil {
		return true
	}
	operator, from := *f.NumericOperator, *f.StartValue
	return (strings.HasSuffix(operator, "EQUAL") && impact == from) || (strings.HasPrefix(operator, "GREATER") && impact > from) ||
		(strings.HasPrefix(operator, "LESS") && impact < from) || (operator == "BETWEEN" && from <= impact && impact <= ptr.Or(f.EndValue, impact))
}

func getAnomalies(c *action.Call, in *ce.GetAnomaliesRequest) (*ce.GetAnomaliesResponse, error) {
	from, early := parseDate(fmt.Sprintf("%.10s", *in.DateInterval.StartDate))
	to, late := parseDate(fmt.Sprintf("%.10s", ptr.Or(in.DateInterval.EndDate, "9999-01-01")))
	if late == nil && to.Before(from) {
		return nil, invalid("StartDate must not be after EndDate.")
	}
	l := kit.Sorted("GetAnomalies", slices.Collect(store.CostAnomalies.Prefix(c, store.Key(c.Account, ""))),
		func(x *model.CostAnomaly) string { return store.NewestFirst(x.Start, x.ID) })
	l.Match = func(x *model.CostAnomaly) bool {
		return !x.End().Before(from) && !x.End().After(to) && ptr.Or(in.MonitorArn, x.Monitor) == x.Monitor &&
			ptr.Or(in.Feedback, x.Feedback) == x.Feedback && hasImpact(in.TotalImpact, *impactOf(x).TotalImpact)
	}

	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextPageToken, l)
	list := kit.Map(rows, func(x *model.CostAnomaly) *ce.Anomaly { return anomalyOf(c, x) })
	return &ce.GetAnomaliesResponse{Anomalies: list, NextPageToken: next}, cmp.Or(early, late, err)
}

func provideFeedback(c *action.Call, in *ce.ProvideAnomalyFeedbackRequest) (*ce.ProvideAnomalyFeedbackResponse, error) {
	x := ptr.Val(store.CostAnomalies.Get(c, store.Key(c.Account, *in.AnomalyId)))
	if x.ID == "" {
		return nil, invalid("The anomaly '%s' does not exist.", apierr.Clip(*in.AnomalyId))
	}
	x.Feedback = *in.Feedback
	return &ce.ProvideAnomalyFeedbackResponse{AnomalyId: &x.ID}, store.CostAnomalies.Put(c.Tx, &x)
}
