package costexplorer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// pauses has the shortest time between two messages of a subscription.
var pauses = map[string]time.Duration{"IMMEDIATE": 0, "DAILY": report.Day, "WEEKLY": 7 * report.Day}

func subscriptionOf(w *model.CostWatch) *ce.AnomalySubscription {
	return kit.Unpack[ce.AnomalySubscription](w.Spec)
}

func (a api) createSubscription(c *action.Call, in *ce.CreateAnomalySubscriptionRequest) (*ce.CreateAnomalySubscriptionResponse, error) {
	if size(in.AnomalySubscription.ThresholdExpression) > maxTerms {
		return nil, errTooManyTerms
	}
	w, err := subscriptions.draft(c, in.RequestTags())
	if err != nil {
		return nil, err
	}
	return &ce.CreateAnomalySubscriptionResponse{SubscriptionArn: &w.ID}, a.saveSubscription(c, w, in.AnomalySubscription)
}

func (a api) updateSubscription(c *action.Call, in *ce.UpdateAnomalySubscriptionRequest) (*ce.UpdateAnomalySubscriptionResponse, error) {
	if size(in.ThresholdExpression) > maxTerms {
		return nil, errTooManyTerms
	}
	w, err := subscriptions.find(c, *in.SubscriptionArn)
	if err != nil {
		return nil, err
	}
	old := subscriptionOf(w)
	if in.Threshold != nil || in.ThresholdExpression != nil {
		old.Threshold, old.ThresholdExpression = nil, nil
	}
	return &ce.UpdateAnomalySubscriptionResponse{SubscriptionArn: &w.ID}, a.saveSubscription(c, w, kit.Alike[value.Map](old).With(*kit.Alike[value.Map](in)))
}

func (a api) saveSubscription(c *action.Call, w *model.CostWatch, settings any) error {
	s := kit.Alike[ce.AnomalySubscription](settings)
	if len(s.Subscribers) == 0 || len(s.Subscribers) > budget.MaxSubscribers {
		return invalid("A subscription must have 1 to %d subscribers, and a finite threshold.", budget.MaxSubscribers)
	}
	for _, to := range s.Subscribers {
		switch {
		case *to.Type == budget.Topic && ptr.Val(store.Topics.Get(c, *to.Address)).Account != c.Account:
			return invalid("The subscriber %q is not the ARN of a topic in your account.", apierr.Clip(*to.Address))
		case *to.Type == budget.Email && !budget.IsEmail(*to.Address):
			return invalid("The subscriber %q is not an email address.", apierr.Clip(*to.Address))
		case *to.Type == budget.Email && !a.env.Mail:
			return invalid("This cloud cannot send email. Ask the operator to set a mail server, or subscribe a topic.")
		}
		to.Status = cmp.Or(to.Status, new("CONFIRMED"))
	}

	s.SubscriptionArn, s.AccountId, s.MonitorArnList = &w.ID, &c.Account, append([]string{}, s.MonitorArnList...)
	if _, err := monitors.listing(c, s.MonitorArnList); err != nil {
		return err
	}
	if _, err := reaches(s.ThresholdExpression, &ce.Impact{}); err != nil {
		return err
	}
	return saveWatch(c, *w, s)
}

// reaches reports whether an impact reaches a threshold, which may be nil. An impact without a percentage exceeds any.
func reaches(e *ce.Expression, impact *ce.Impact) (ok bool, err error) {
	if e == nil {
		return true, nil
	}
	if e.Dimensions == nil && e.Not == nil && e.Tags == nil && (len(e.And) == 0) != (len(e.Or) == 0) {
		results := kit.Map(slices.Concat(e.And, e.Or), func(part *ce.Expression) bool {
			ok, failure := reaches(part, impact)
			err = cmp.Or(err, failure)
			return ok
		})
		return !slices.Contains(results, false) || (len(e.Or) > 0 && slices.Contains(results, true)), err
	}

	d := ptr.Val(e.Dimensions)
	amount, known := map[string]*float64{
		"ANOMALY_TOTAL_IMPACT_ABSOLUTE": impact.TotalImpact, "ANOMALY_TOTAL_IMPACT_PERCENTAGE": impact.TotalImpactPercentage,
	}[ptr.Val(d.Key)]
	limit, err := strconv.ParseFloat(strings.Join(d.Values, " "), 64)
	if err != nil || !(limit >= 0) || !known || !slices.Equal(d.MatchOptions, []string{"GREATER_THAN_OR_EQUAL"}) || len(e.And)+len(e.Or) > 0 {
		return false, invalid("ThresholdExpression must compare ANOMALY_TOTAL_IMPACT_ABSOLUTE or ANOMALY_TOTAL_IMPACT_PERCENTAGE " +
			"with one number by GREATER_THAN_OR_EQUAL, or join such comparisons with And or Or.")
	}
	return amount == nil || *amount >= limit, nil
}

func getSubscriptions(c *action.Call, in *ce.GetAnomalySubscriptionsRequest) (*ce.GetAnomalySubscriptionsResponse, error) {
	l, unknown := subscriptions.listing(c, in.SubscriptionArnList)
	l.Match = func(w *model.CostWatch) bool {
		return in.MonitorArn == nil || slices.Contains(subscriptionOf(w).MonitorArnList, *in.MonitorArn)
	}
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextPageToken, l)
	return &ce.GetAnomalySubscriptionsResponse{AnomalySubscriptions: kit.Map(rows, subscriptionOf), NextPageToken: next}, cmp.Or(unknown, err)
}

func deleteSubscription(c *action.Call, in *ce.DeleteAnomalySubscriptionRequest) (*ce.DeleteAnomalySubscriptionResponse, error) {
	w, err := subscriptions.find(c, *in.SubscriptionArn)
	if err != nil {
		return nil, err
	}
	return nil, store.CostWatches.Delete(c.Tx, store.CostWatches.KeyOf(w))
}

// notify tells each of an account's subscriptions once about each anomaly that has reached its threshold.
func notify(tx *store.Tx, account string) (err error) {
	for _, w := range subscriptions.all(tx, account) {
		s := subscriptionOf(w)
		if tx.Now().Sub(w.Last) < pauses[*s.Frequency] {
			continue
		}
		news := slices.DeleteFunc(slices.Collect(store.CostAnomalies.Prefix(tx, store.Key(account, ""))), func(x *model.CostAnomaly) bool {
			if slices.Contains(x.Notified, w.ID) || !slices.Contains(s.MonitorArnList, x.Monitor) || x.End().Before(report.DayOf(w.Created)) {
				return true
			}
			reached, _ := reaches(s.ThresholdExpression, impactOf(x)) // it was checked when it was saved
			return !reached || *impactOf(x).TotalImpact < ptr.Val(s.Threshold)
		})
		for part := range slices.Chunk(news, 100) {
			if err := send(tx, *w, part); err != nil {
				return err
			}
		}
	}
	return err
}

// send mails one summary, and publishes each anomaly as JSON. If nothing could be queued, the next evaluation tries again.
func send(tx *store.Tx, w model.CostWatch, news []*model.CostAnomaly) (err error) {
	s, told := subscriptionOf(&w), false
	m := eventbus.Message{
		Subject: fmt.Sprintf("Cost anomaly detected: %.60s", strings.Join(strings.Fields(*s.SubscriptionName), " ")),
		From:    eventbus.Sender{Service: "costalerts", Source: w.ID},
	}
	texts := map[string][]string{
		budget.Email: {strings.Join(kit.Map(news, func(x *model.CostAnomaly) string { return inWords(tx, x) }), "\n")},
		budget.Topic: kit.Map(news, func(x *model.CostAnomaly) string { return inJSON(tx, s, x) }),
	}
	for _, to := range s.Subscribers {
		if *to.Status != "CONFIRMED" {
			continue
		}
		for _, m.Message = range texts[*to.Type] {
			sent, failure := budget.Send(tx, w.Account, []model.BudgetSubscriber{{Type: *to.Type, Address: *to.Address}}, m, false)
			told, err = told || sent, cmp.Or(err, failure)
		}
	}
	if !told {
		return err
	}

	for _, x := range news {
		next := *x
		next.Notified = slices.DeleteFunc(append([]string{w.ID}, x.Notified...), func(id string) bool {
			return store.CostWatches.Get(tx, store.Key(w.Account, id)) == nil
		})
		if err := store.CostAnomalies.Put(tx, &next); err != nil {
			return err
		}
	}
	w.Last = tx.Now()
	if err != nil {
		return err
	}
	return store.CostWatches.Put(tx, &w)
}

func inWords(r store.Reader, x *model.CostAnomaly) string {
	impact := impactOf(x)
	text := fmt.Sprintf("Since %s, %s has cost %.2f %s instead of the usual %.2f.\n",
		x.Start.Format(time.DateOnly), cmp.Or(x.Group, "the monitored usage"), *impact.TotalActualSpend, price.Current(r).Currency, *impact.TotalExpectedSpend)
	for _, c := range x.Causes {
		text += fmt.Sprintf("  %s in %s, account %s: %.2f more on the last day\n", c.UsageType, c.Region, c.Account, c.Growth)
	}
	return text
}

var jsonKey = regexp.MustCompile(`[{,]"[A-Z]`)

// inJSON returns AWS's message, whose keys begin in lower case.
func inJSON(r store.Reader, s *ce.AnomalySubscription, x *model.CostAnomaly) string {
	m := kit.Alike[value.Map](anomalyOf(r, x)).With(value.Map{"AccountId": x.Account, "SubscriptionName": s.SubscriptionName})
	m.Move("DimensionValue", "DimensionalValue")
	return jsonKey.ReplaceAllStringFunc(value.JSON(m), strings.ToLower)
}
