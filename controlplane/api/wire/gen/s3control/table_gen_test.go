// Code generated from gen/models and gen/members/s3control.txt; DO NOT EDIT.

package s3control_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/s3control"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, s3control.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, s3control.Service, table) }

var table = wiretest.Table{
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(s3control.ListTagsForResourceRequest), new(s3control.ListTagsForResourceResult)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(s3control.TagResourceRequest), new(s3control.TagResourceResult)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(s3control.UntagResourceRequest), new(s3control.UntagResourceResult)
	},
}
