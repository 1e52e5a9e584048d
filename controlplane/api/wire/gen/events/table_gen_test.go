// Code generated from gen/models and gen/members/events.txt; DO NOT EDIT.

package events_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, events.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, events.Service, table) }

var table = wiretest.Table{
	"PutRule": func() (query.Decodable, protocol.Output) {
		return new(events.PutRuleRequest), new(events.PutRuleResponse)
	},
	"DescribeRule": func() (query.Decodable, protocol.Output) {
		return new(events.DescribeRuleRequest), new(events.DescribeRuleResponse)
	},
	"ListRules": func() (query.Decodable, protocol.Output) {
		return new(events.ListRulesRequest), new(events.ListRulesResponse)
	},
	"EnableRule": func() (query.Decodable, protocol.Output) {
		return new(events.EnableRuleRequest), new(events.EnableRuleResult)
	},
	"DisableRule": func() (query.Decodable, protocol.Output) {
		return new(events.DisableRuleRequest), new(events.DisableRuleResult)
	},
	"DeleteRule": func() (query.Decodable, protocol.Output) {
		return new(events.DeleteRuleRequest), new(events.DeleteRuleResult)
	},
	"PutTargets": func() (query.Decodable, protocol.Output) {
		return new(events.PutTargetsRequest), new(events.PutTargetsResponse)
	},
	"RemoveTargets": func() (query.Decodable, protocol.Output) {
		return new(events.RemoveTargetsRequest), new(events.RemoveTargetsResponse)
	},
	"ListTargetsByRule": func() (query.Decodable, protocol.Output) {
		return new(events.ListTargetsByRuleRequest), new(events.ListTargetsByRuleResponse)
	},
	"ListRuleNamesByTarget": func() (query.Decodable, protocol.Output) {
		return new(events.ListRuleNamesByTargetRequest), new(events.ListRuleNamesByTargetResponse)
	},
	"PutEvents": func() (query.Decodable, protocol.Output) {
		return new(events.PutEventsRequest), new(events.PutEventsResponse)
	},
	"TestEventPattern": func() (query.Decodable, protocol.Output) {
		return new(events.TestEventPatternRequest), new(events.TestEventPatternResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(events.TagResourceRequest), new(events.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(events.UntagResourceRequest), new(events.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(events.ListTagsForResourceRequest), new(events.ListTagsForResourceResponse)
	},
}
