// Code generated from gen/models and gen/members/tagging.txt; DO NOT EDIT.

package tagging_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/tagging"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, tagging.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, tagging.Service, table) }

var table = wiretest.Table{
	"GetResources": func() (query.Decodable, protocol.Output) {
		return new(tagging.GetResourcesInput), new(tagging.GetResourcesOutput)
	},
	"GetTagKeys": func() (query.Decodable, protocol.Output) {
		return new(tagging.GetTagKeysInput), new(tagging.GetTagKeysOutput)
	},
	"GetTagValues": func() (query.Decodable, protocol.Output) {
		return new(tagging.GetTagValuesInput), new(tagging.GetTagValuesOutput)
	},
	"TagResources": func() (query.Decodable, protocol.Output) {
		return new(tagging.TagResourcesInput), new(tagging.TagResourcesOutput)
	},
	"UntagResources": func() (query.Decodable, protocol.Output) {
		return new(tagging.UntagResourcesInput), new(tagging.UntagResourcesOutput)
	},
}
