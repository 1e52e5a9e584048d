// Code generated from gen/models and gen/members/rbin.txt; DO NOT EDIT.

package rbin_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/rbin"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, rbin.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, rbin.Service, table) }

var table = wiretest.Table{
	"CreateRule": func() (query.Decodable, protocol.Output) {
		return new(rbin.CreateRuleRequest), new(rbin.CreateRuleResponse)
	},
	"GetRule": func() (query.Decodable, protocol.Output) { return new(rbin.GetRuleRequest), new(rbin.GetRuleResponse) },
	"ListRules": func() (query.Decodable, protocol.Output) {
		return new(rbin.ListRulesRequest), new(rbin.ListRulesResponse)
	},
	"UpdateRule": func() (query.Decodable, protocol.Output) {
		return new(rbin.UpdateRuleRequest), new(rbin.UpdateRuleResponse)
	},
	"DeleteRule": func() (query.Decodable, protocol.Output) {
		return new(rbin.DeleteRuleRequest), new(rbin.DeleteRuleResponse)
	},
	"LockRule": func() (query.Decodable, protocol.Output) {
		return new(rbin.LockRuleRequest), new(rbin.LockRuleResponse)
	},
	"UnlockRule": func() (query.Decodable, protocol.Output) {
		return new(rbin.UnlockRuleRequest), new(rbin.UnlockRuleResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(rbin.TagResourceRequest), new(rbin.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(rbin.UntagResourceRequest), new(rbin.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(rbin.ListTagsForResourceRequest), new(rbin.ListTagsForResourceResponse)
	},
}
