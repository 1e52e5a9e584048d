package budgets

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxNotifications = 10

func thresholdOf(n *budgets.Notification) model.BudgetThreshold {
	return model.BudgetThreshold{
		Forecast: *n.NotificationType == "FORECASTED", Comparison: *n.ComparisonOperator,
		Value: *n.Threshold, Absolute: ptr.Val(n.ThresholdType) == "ABSOLUTE_VALUE",
	}
}

// findNotification returns a notification's index in its budget.
func findNotification(b *model.Budget, in *budgets.Notification) (int, error) {
	i := slices.IndexFunc(b.Notifications, func(n model.BudgetNotification) bool { return n.Threshold == thresholdOf(in) })
	if i < 0 {
		return i, notFound("The budget %q has no notification with this type, comparison and threshold.", b.Name)
	}
	return i, nil
}

func addNotification(b *model.Budget, in *budgets.Notification, subscribers []*budgets.Subscriber) error {
	if _, err := findNotification(b, in); err == nil {
		return duplicate("The budget %q already has this notification.", b.Name)
	}
	if len(b.Notifications) == maxNotifications {
		return apierr.New("CreationLimitExceededException", "A budget can have at most %d notifications.", maxNotifications)
	}
	n := model.BudgetNotification{Threshold: thresholdOf(in)}
	for _, s := range subscribers {
		if err := addSubscriber(b.Account, &n, s); err != nil {
			return err
		}
	}
	b.Notifications = append(b.Notifications, n)
	return nil
}

func (a api) createNotification(c *action.Call, in *budgets.CreateNotificationRequest) (*budgets.CreateNotificationResponse, error) {
	return &budgets.CreateNotificationResponse{}, a.change(c, *in.AccountId, *in.BudgetName, func(b *model.Budget) error {
		return addNotification(b, in.Notification, in.Subscribers)
	})
}

func (a api) updateNotification(c *action.Call, in *budgets.UpdateNotificationRequest) (*budgets.UpdateNotificationResponse, error) {
	return &budgets.UpdateNotificationResponse{}, a.change(c, *in.AccountId, *in.BudgetName, func(b *model.Budget) error {
		i, err := findNotification(b, in.OldNotification)
		switch other, _ := findNotification(b, in.NewNotification); {
		case err != nil, other == i:
			return err
		case other >= 0:
			return duplicate("The budget %q already has the new notification.", b.Name)
		}
		b.Notifications[i].Threshold, b.Notifications[i].SentFor = thresholdOf(in.NewNotification), time.Time{}
		return nil
	})
}

func (a api) deleteNotification(c *action.Call, in *budgets.DeleteNotificationRequest) (*budgets.DeleteNotificationResponse, error) {
	return &budgets.DeleteNotificationResponse{}, a.changeSubscribers(c, *in.AccountId, *in.BudgetName, in.Notification,
		func(n *model.BudgetNotification) error {
			n.Subscribers = nil
			return nil
		})
}

func (a api) describeNotifications(
	c *action.Call, in *budgets.DescribeNotificationsForBudgetRequest,
) (*budgets.DescribeNotificationsForBudgetResponse, error) {
	b, s, err := a.measure(c, *in.AccountId, *in.BudgetName)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOf(c, notifications(b, s), in.MaxResults, in.NextToken)
	return &budgets.DescribeNotificationsForBudgetResponse{Notifications: page, NextToken: next}, err
}

func (a api) describeAllNotifications(
	c *action.Call, in *budgets.DescribeBudgetNotificationsForAccountRequest,
) (*budgets.DescribeBudgetNotificationsForAccountResponse, error) {
	all, next, err := measurePage(a, c, pageRequest{*in.AccountId, in.MaxResults, in.NextToken},
		func(b *model.Budget, s budget.Status) *budgets.BudgetNotificationsForAccount {
			return &budgets.BudgetNotificationsForAccount{BudgetName: &b.Name, Notifications: notifications(b, s)}
		})
	return &budgets.DescribeBudgetNotificationsForAccountResponse{BudgetNotificationsForAccount: all, NextToken: next}, err
}

func notifications(b *model.Budget, s budget.Status) []*budgets.Notification {
	return kit.Map(b.Notifications, func(n model.BudgetNotification) *budgets.Notification {
		t := n.Threshold
		out := &budgets.Notification{
			NotificationType: new("ACTUAL"), ComparisonOperator: &t.Comparison, Threshold: &t.Value,
			ThresholdType: new("PERCENTAGE"), NotificationState: new("OK"),
		}
		if t.Forecast {
			out.NotificationType = new("FORECASTED")
		}
		if t.Absolute {
			out.ThresholdType = new("ABSOLUTE_VALUE")
		}
		if s.Crossed(t) {
			out.NotificationState = new("ALARM")
		}
		return out
	})
}

// pageOf pages through one of a budget's short lists by position.
func pageOf[T any](c *action.Call, all []*T, size *int64, token *string) ([]*T, *string, error) {
	page, next, err := kit.Page(c, pager, size, token, kit.Listing[*T]{
		Name: "positions", Rows: slices.Values(all), Key: func(x *T) string { return fmt.Sprintf("%02d", slices.Index(all, x)) },
	})
	return append([]*T{}, page...), next, err
}
