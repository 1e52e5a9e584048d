package budget

import (
	"errors"
	"fmt"
	"net/mail"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The types of subscribers.
const (
	Topic = "SNS"
	Email = "EMAIL"
)

// MaxSubscribers is AWS's limit for one notification.
const MaxSubscribers = 11

// IsEmail reports whether a text is a plain email address.
func IsEmail(text string) bool {
	a, err := mail.ParseAddress(text)
	return err == nil && a.Address == text && len(text) <= 254
}

// notify queues a notification's messages. If no subscriber could take one, it is tried again at the next evaluation.
func notify(tx *store.Tx, b *model.Budget, n model.BudgetNotification, s Status) (sent bool, err error) {
	m := message(tx, b, n.Threshold, s)
	m.From = eventbus.Sender{Service: "budgets", Source: arn.Of("budgets", "", b.Account, "budget/"+b.Name)}
	return Send(tx, b.Account, n.Subscribers, m, b.Operator)
}

// Send queues a message for subscribers, and reports whether any could take it. Mail that the operator has set up has no limit.
func Send(tx *store.Tx, account string, subscribers []model.BudgetSubscriber, m eventbus.Message, byOperator bool) (sent bool, err error) {
	for _, to := range subscribers {
		if to.Type == Email {
			err = eventbus.Mail(tx, model.Owned{Account: account}, to.Address, m, !byOperator && ptr.Val(store.Accounts.Get(tx, account)).Limited)
		} else {
			topic, _ := arn.Parse(to.Address) // its owner was checked when it was subscribed
			m.TopicARN = to.Address
			_, err = eventbus.Publish(tx, model.Owned{Account: topic.Account, Region: topic.Region}, m, nil)
		}
		if err != nil && !errors.Is(err, eventbus.ErrNoTopic) && !errors.Is(err, eventbus.ErrBacklog) {
			return false, err
		}
		sent = sent || err == nil
	}
	return sent, nil
}

var comparisonSigns = map[string]string{"GREATER_THAN": ">", "LESS_THAN": "<", "EQUAL_TO": "="}

// message uses the labels of AWS's message, because scripts search for them.
func message(tx *store.Tx, b *model.Budget, t model.BudgetThreshold, s Status) eventbus.Message {
	kind, alert := "Cost", "ACTUAL"
	if b.Usage {
		kind = "Usage"
	}
	if t.Forecast {
		alert = "FORECASTED"
	}
	amount, threshold := s.compared(t)
	account := ptr.Val(store.Accounts.Get(tx, b.Account)).Name
	withUnit := func(amount float64) string { return report.Readable(amount) + " " + s.Unit }
	lines := []string{
		fmt.Sprintf("A budget of the account %s (%s) has crossed its alert threshold.\n", b.Account, account),
		"Budget Name: " + b.Name,
		"Budget Type: " + kind,
		"Period Start: " + s.Period.Start.Format(time.DateOnly),
		"Budgeted Amount: " + withUnit(s.Limit),
		"Alert Type: " + alert,
		"Alert Threshold: " + comparisonSigns[t.Comparison] + " " + withUnit(threshold),
		alert + " Amount: " + withUnit(amount),
	}
	if tx.Now().Before(b.BlockedUntil) {
		lines = append(lines, "\nThe account's instances were stopped. "+untilWhen(b))
	}
	return eventbus.Message{Subject: fmt.Sprintf("Budget alert: %s in %s", b.Name, account), Message: strings.Join(lines, "\n")}
}
