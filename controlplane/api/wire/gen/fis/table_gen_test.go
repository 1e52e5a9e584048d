// Code generated from gen/models and gen/members/fis.txt; DO NOT EDIT.

package fis_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, fis.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, fis.Service, table) }

var table = wiretest.Table{
	"CreateExperimentTemplate": func() (query.Decodable, protocol.Output) {
		return new(fis.CreateExperimentTemplateRequest), new(fis.CreateExperimentTemplateResponse)
	},
	"GetExperimentTemplate": func() (query.Decodable, protocol.Output) {
		return new(fis.GetExperimentTemplateRequest), new(fis.GetExperimentTemplateResponse)
	},
	"ListExperimentTemplates": func() (query.Decodable, protocol.Output) {
		return new(fis.ListExperimentTemplatesRequest), new(fis.ListExperimentTemplatesResponse)
	},
	"UpdateExperimentTemplate": func() (query.Decodable, protocol.Output) {
		return new(fis.UpdateExperimentTemplateRequest), new(fis.UpdateExperimentTemplateResponse)
	},
	"DeleteExperimentTemplate": func() (query.Decodable, protocol.Output) {
		return new(fis.DeleteExperimentTemplateRequest), new(fis.DeleteExperimentTemplateResponse)
	},
	"StartExperiment": func() (query.Decodable, protocol.Output) {
		return new(fis.StartExperimentRequest), new(fis.StartExperimentResponse)
	},
	"GetExperiment": func() (query.Decodable, protocol.Output) {
		return new(fis.GetExperimentRequest), new(fis.GetExperimentResponse)
	},
	"ListExperiments": func() (query.Decodable, protocol.Output) {
		return new(fis.ListExperimentsRequest), new(fis.ListExperimentsResponse)
	},
	"StopExperiment": func() (query.Decodable, protocol.Output) {
		return new(fis.StopExperimentRequest), new(fis.StopExperimentResponse)
	},
	"ListExperimentResolvedTargets": func() (query.Decodable, protocol.Output) {
		return new(fis.ListExperimentResolvedTargetsRequest), new(fis.ListExperimentResolvedTargetsResponse)
	},
	"ListActions": func() (query.Decodable, protocol.Output) {
		return new(fis.ListActionsRequest), new(fis.ListActionsResponse)
	},
	"GetAction": func() (query.Decodable, protocol.Output) {
		return new(fis.GetActionRequest), new(fis.GetActionResponse)
	},
	"ListTargetResourceTypes": func() (query.Decodable, protocol.Output) {
		return new(fis.ListTargetResourceTypesRequest), new(fis.ListTargetResourceTypesResponse)
	},
	"GetTargetResourceType": func() (query.Decodable, protocol.Output) {
		return new(fis.GetTargetResourceTypeRequest), new(fis.GetTargetResourceTypeResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(fis.TagResourceRequest), new(fis.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(fis.UntagResourceRequest), new(fis.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(fis.ListTagsForResourceRequest), new(fis.ListTagsForResourceResponse)
	},
}
