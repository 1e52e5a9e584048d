package budgets

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

func subscriberOf(in *budgets.Subscriber) model.BudgetSubscriber {
	return model.BudgetSubscriber{Type: *in.SubscriptionType, Address: *in.Address}
}

func addSubscriber(account string, n *model.BudgetNotification, in *budgets.Subscriber) error {
	s := subscriberOf(in)
	switch topic, _ := arn.Parse(s.Address); {
	case s.Type == budget.Email && !budget.IsEmail(s.Address):
		return invalid("The subscriber %q is not an email address.", apierr.Clip(s.Address))
	case s.Type == budget.Topic && (len(topic.Region) > 64 || !eventbus.IsTopicOf(model.Owned{Account: account, Region: topic.Region}, s.Address)):
		return invalid("The subscriber %q is not the ARN of a topic in your account.", apierr.Clip(s.Address))
	case slices.Contains(n.Subscribers, s):
		return duplicate("The notification already has the subscriber %s.", s.Address)
	case len(n.Subscribers) == budget.MaxSubscribers:
		return apierr.New("CreationLimitExceededException", "A notification can have at most %d subscribers.", budget.MaxSubscribers)
	}
	n.Subscribers = append(n.Subscribers, s)
	return nil
}

func removeSubscriber(n *model.BudgetNotification, in *budgets.Subscriber) error {
	i := slices.Index(n.Subscribers, subscriberOf(in))
	if i < 0 {
		return notFound("The notification has no subscriber %q.", apierr.Clip(*in.Address))
	}
	n.Subscribers = slices.Delete(n.Subscribers, i, i+1)
	return nil
}

// changeSubscribers edits a copy of a notification. As in AWS, the notification is deleted with its last subscriber.
func (a api) changeSubscribers(
	c *action.Call, account, name string, of *budgets.Notification, edit func(*model.BudgetNotification) error,
) error {
	return a.change(c, account, name, func(b *model.Budget) error {
		i, err := findNotification(b, of)
		if err != nil {
			return err
		}
		n := &b.Notifications[i]
		n.Subscribers = slices.Clone(n.Subscribers)
		err = edit(n)
		if len(n.Subscribers) == 0 {
			b.Notifications = slices.Delete(b.Notifications, i, i+1)
		}
		return err
	})
}

func (a api) createSubscriber(c *action.Call, in *budgets.CreateSubscriberRequest) (*budgets.CreateSubscriberResponse, error) {
	return &budgets.CreateSubscriberResponse{}, a.changeSubscribers(c, *in.AccountId, *in.BudgetName, in.Notification,
		func(n *model.BudgetNotification) error { return addSubscriber(c.Account, n, in.Subscriber) })
}

func (a api) updateSubscriber(c *action.Call, in *budgets.UpdateSubscriberRequest) (*budgets.UpdateSubscriberResponse, error) {
	return &budgets.UpdateSubscriberResponse{}, a.changeSubscribers(c, *in.AccountId, *in.BudgetName, in.Notification,
		func(n *model.BudgetNotification) error {
			return cmp.Or(removeSubscriber(n, in.OldSubscriber), addSubscriber(c.Account, n, in.NewSubscriber))
		})
}

func (a api) deleteSubscriber(c *action.Call, in *budgets.DeleteSubscriberRequest) (*budgets.DeleteSubscriberResponse, error) {
	return &budgets.DeleteSubscriberResponse{}, a.changeSubscribers(c, *in.AccountId, *in.BudgetName, in.Notification,
		func(n *model.BudgetNotification) error { return removeSubscriber(n, in.Subscriber) })
}

func describeSubscribers(
	c *action.Call, in *budgets.DescribeSubscribersForNotificationRequest,
) (*budgets.DescribeSubscribersForNotificationResponse, error) {
	b, err := find(c, *in.AccountId, *in.BudgetName)
	if err != nil {
		return nil, err
	}
	i, err := findNotification(b, in.Notification)
	if err != nil {
		return nil, err
	}
	all := kit.Map(b.Notifications[i].Subscribers, func(s model.BudgetSubscriber) *budgets.Subscriber {
		return &budgets.Subscriber{SubscriptionType: &s.Type, Address: &s.Address}
	})
	page, next, err := pageOf(c, all, in.MaxResults, in.NextToken)
	return &budgets.DescribeSubscribersForNotificationResponse{Subscribers: page, NextToken: next}, err
}
