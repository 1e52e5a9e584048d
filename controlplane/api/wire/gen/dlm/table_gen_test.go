// Code generated from gen/models and gen/members/dlm.txt; DO NOT EDIT.

package dlm_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, dlm.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, dlm.Service, table) }

var table = wiretest.Table{
	"CreateLifecyclePolicy": func() (query.Decodable, protocol.Output) {
		return new(dlm.CreateLifecyclePolicyRequest), new(dlm.CreateLifecyclePolicyResponse)
	},
	"GetLifecyclePolicy": func() (query.Decodable, protocol.Output) {
		return new(dlm.GetLifecyclePolicyRequest), new(dlm.GetLifecyclePolicyResponse)
	},
	"GetLifecyclePolicies": func() (query.Decodable, protocol.Output) {
		return new(dlm.GetLifecyclePoliciesRequest), new(dlm.GetLifecyclePoliciesResponse)
	},
	"UpdateLifecyclePolicy": func() (query.Decodable, protocol.Output) {
		return new(dlm.UpdateLifecyclePolicyRequest), new(dlm.UpdateLifecyclePolicyResponse)
	},
	"DeleteLifecyclePolicy": func() (query.Decodable, protocol.Output) {
		return new(dlm.DeleteLifecyclePolicyRequest), new(dlm.DeleteLifecyclePolicyResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(dlm.TagResourceRequest), new(dlm.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(dlm.UntagResourceRequest), new(dlm.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(dlm.ListTagsForResourceRequest), new(dlm.ListTagsForResourceResponse)
	},
}
