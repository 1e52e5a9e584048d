// Code generated from gen/models and gen/members/sns.txt; DO NOT EDIT.

package sns_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, sns.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, sns.Service, table) }

var table = wiretest.Table{
	"CreateTopic": func() (query.Decodable, protocol.Output) {
		return new(sns.CreateTopicInput), new(sns.CreateTopicResponse)
	},
	"DeleteTopic": func() (query.Decodable, protocol.Output) {
		return new(sns.DeleteTopicInput), new(sns.DeleteTopicResult)
	},
	"ListTopics": func() (query.Decodable, protocol.Output) {
		return new(sns.ListTopicsInput), new(sns.ListTopicsResponse)
	},
	"GetTopicAttributes": func() (query.Decodable, protocol.Output) {
		return new(sns.GetTopicAttributesInput), new(sns.GetTopicAttributesResponse)
	},
	"SetTopicAttributes": func() (query.Decodable, protocol.Output) {
		return new(sns.SetTopicAttributesInput), new(sns.SetTopicAttributesResult)
	},
	"Subscribe": func() (query.Decodable, protocol.Output) { return new(sns.SubscribeInput), new(sns.SubscribeResponse) },
	"ConfirmSubscription": func() (query.Decodable, protocol.Output) {
		return new(sns.ConfirmSubscriptionInput), new(sns.ConfirmSubscriptionResponse)
	},
	"Unsubscribe": func() (query.Decodable, protocol.Output) {
		return new(sns.UnsubscribeInput), new(sns.UnsubscribeResult)
	},
	"ListSubscriptions": func() (query.Decodable, protocol.Output) {
		return new(sns.ListSubscriptionsInput), new(sns.ListSubscriptionsResponse)
	},
	"ListSubscriptionsByTopic": func() (query.Decodable, protocol.Output) {
		return new(sns.ListSubscriptionsByTopicInput), new(sns.ListSubscriptionsByTopicResponse)
	},
	"GetSubscriptionAttributes": func() (query.Decodable, protocol.Output) {
		return new(sns.GetSubscriptionAttributesInput), new(sns.GetSubscriptionAttributesResponse)
	},
	"SetSubscriptionAttributes": func() (query.Decodable, protocol.Output) {
		return new(sns.SetSubscriptionAttributesInput), new(sns.SetSubscriptionAttributesResult)
	},
	"Publish": func() (query.Decodable, protocol.Output) { return new(sns.PublishInput), new(sns.PublishResponse) },
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(sns.TagResourceRequest), new(sns.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(sns.UntagResourceRequest), new(sns.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(sns.ListTagsForResourceRequest), new(sns.ListTagsForResourceResponse)
	},
}
