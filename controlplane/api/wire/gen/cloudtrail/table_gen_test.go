// Code generated from gen/models and gen/members/cloudtrail.txt; DO NOT EDIT.

package cloudtrail_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, cloudtrail.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, cloudtrail.Service, table) }

var table = wiretest.Table{
	"LookupEvents": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.LookupEventsRequest), new(cloudtrail.LookupEventsResponse)
	},
	"CreateTrail": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.CreateTrailRequest), new(cloudtrail.CreateTrailResponse)
	},
	"UpdateTrail": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.UpdateTrailRequest), new(cloudtrail.UpdateTrailResponse)
	},
	"DeleteTrail": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.DeleteTrailRequest), new(cloudtrail.DeleteTrailResponse)
	},
	"GetTrail": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.GetTrailRequest), new(cloudtrail.GetTrailResponse)
	},
	"DescribeTrails": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.DescribeTrailsRequest), new(cloudtrail.DescribeTrailsResponse)
	},
	"ListTrails": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.ListTrailsRequest), new(cloudtrail.ListTrailsResponse)
	},
	"StartLogging": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.StartLoggingRequest), new(cloudtrail.StartLoggingResponse)
	},
	"StopLogging": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.StopLoggingRequest), new(cloudtrail.StopLoggingResponse)
	},
	"GetTrailStatus": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.GetTrailStatusRequest), new(cloudtrail.GetTrailStatusResponse)
	},
	"PutEventSelectors": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.PutEventSelectorsRequest), new(cloudtrail.PutEventSelectorsResponse)
	},
	"GetEventSelectors": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.GetEventSelectorsRequest), new(cloudtrail.GetEventSelectorsResponse)
	},
	"AddTags": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.AddTagsRequest), new(cloudtrail.AddTagsResponse)
	},
	"RemoveTags": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.RemoveTagsRequest), new(cloudtrail.RemoveTagsResponse)
	},
	"ListTags": func() (query.Decodable, protocol.Output) {
		return new(cloudtrail.ListTagsRequest), new(cloudtrail.ListTagsResponse)
	},
}
