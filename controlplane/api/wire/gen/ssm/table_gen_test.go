// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, ssm.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, ssm.Service, table) }

var table = wiretest.Table{
	"PutParameter": func() (query.Decodable, protocol.Output) {
		return new(ssm.PutParameterRequest), new(ssm.PutParameterResult)
	},
	"GetParameter": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParameterRequest), new(ssm.GetParameterResult)
	},
	"GetParameters": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParametersRequest), new(ssm.GetParametersResult)
	},
	"GetParametersByPath": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParametersByPathRequest), new(ssm.GetParametersByPathResult)
	},
	"GetParameterHistory": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParameterHistoryRequest), new(ssm.GetParameterHistoryResult)
	},
	"DeleteParameter": func() (query.Decodable, protocol.Output) {
		return new(ssm.DeleteParameterRequest), new(ssm.DeleteParameterResult)
	},
	"DeleteParameters": func() (query.Decodable, protocol.Output) {
		return new(ssm.DeleteParametersRequest), new(ssm.DeleteParametersResult)
	},
	"DescribeParameters": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeParametersRequest), new(ssm.DescribeParametersResult)
	},
	"LabelParameterVersion": func() (query.Decodable, protocol.Output) {
		return new(ssm.LabelParameterVersionRequest), new(ssm.LabelParameterVersionResult)
	},
	"UnlabelParameterVersion": func() (query.Decodable, protocol.Output) {
		return new(ssm.UnlabelParameterVersionRequest), new(ssm.UnlabelParameterVersionResult)
	},
	"AddTagsToResource": func() (query.Decodable, protocol.Output) {
		return new(ssm.AddTagsToResourceRequest), new(ssm.AddTagsToResourceResult)
	},
	"RemoveTagsFromResource": func() (query.Decodable, protocol.Output) {
		return new(ssm.RemoveTagsFromResourceRequest), new(ssm.RemoveTagsFromResourceResult)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListTagsForResourceRequest), new(ssm.ListTagsForResourceResult)
	},
}
