// Code generated from gen/models and gen/members/budgets.txt; DO NOT EDIT.

package budgets_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, budgets.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, budgets.Service, table) }

var table = wiretest.Table{
	"CreateBudget": func() (query.Decodable, protocol.Output) {
		return new(budgets.CreateBudgetRequest), new(budgets.CreateBudgetResponse)
	},
	"DescribeBudget": func() (query.Decodable, protocol.Output) {
		return new(budgets.DescribeBudgetRequest), new(budgets.DescribeBudgetResponse)
	},
	"DescribeBudgets": func() (query.Decodable, protocol.Output) {
		return new(budgets.DescribeBudgetsRequest), new(budgets.DescribeBudgetsResponse)
	},
	"UpdateBudget": func() (query.Decodable, protocol.Output) {
		return new(budgets.UpdateBudgetRequest), new(budgets.UpdateBudgetResponse)
	},
	"DeleteBudget": func() (query.Decodable, protocol.Output) {
		return new(budgets.DeleteBudgetRequest), new(budgets.DeleteBudgetResponse)
	},
	"DescribeBudgetPerformanceHistory": func() (query.Decodable, protocol.Output) {
		return new(budgets.DescribeBudgetPerformanceHistoryRequest), new(budgets.DescribeBudgetPerformanceHistoryResponse)
	},
	"CreateNotification": func() (query.Decodable, protocol.Output) {
		return new(budgets.CreateNotificationRequest), new(budgets.CreateNotificationResponse)
	},
	"DescribeNotificationsForBudget": func() (query.Decodable, protocol.Output) {
		return new(budgets.DescribeNotificationsForBudgetRequest), new(budgets.DescribeNotificationsForBudgetResponse)
	},
	"DescribeBudgetNotificationsForAccount": func() (query.Decodable, protocol.Output) {
		return new(budgets.DescribeBudgetNotificationsForAccountRequest), new(budgets.DescribeBudgetNotificationsForAccountResponse)
	},
	"UpdateNotification": func() (query.Decodable, protocol.Output) {
		return new(budgets.UpdateNotificationRequest), new(budgets.UpdateNotificationResponse)
	},
	"DeleteNotification": func() (query.Decodable, protocol.Output) {
		return new(budgets.DeleteNotificationRequest), new(budgets.DeleteNotificationResponse)
	},
	"CreateSubscriber": func() (query.Decodable, protocol.Output) {
		return new(budgets.CreateSubscriberRequest), new(budgets.CreateSubscriberResponse)
	},
	"DescribeSubscribersForNotification": func() (query.Decodable, protocol.Output) {
		return new(budgets.DescribeSubscribersForNotificationRequest), new(budgets.DescribeSubscribersForNotificationResponse)
	},
	"UpdateSubscriber": func() (query.Decodable, protocol.Output) {
		return new(budgets.UpdateSubscriberRequest), new(budgets.UpdateSubscriberResponse)
	},
	"DeleteSubscriber": func() (query.Decodable, protocol.Output) {
		return new(budgets.DeleteSubscriberRequest), new(budgets.DeleteSubscriberResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(budgets.TagResourceRequest), new(budgets.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(budgets.UntagResourceRequest), new(budgets.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(budgets.ListTagsForResourceRequest), new(budgets.ListTagsForResourceResponse)
	},
}
