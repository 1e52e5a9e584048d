// Code generated from gen/models and gen/members/ce.txt; DO NOT EDIT.

package ce_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, ce.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, ce.Service, table) }

var table = wiretest.Table{
	"GetCostAndUsage": func() (query.Decodable, protocol.Output) {
		return new(ce.GetCostAndUsageRequest), new(ce.GetCostAndUsageResponse)
	},
	"GetDimensionValues": func() (query.Decodable, protocol.Output) {
		return new(ce.GetDimensionValuesRequest), new(ce.GetDimensionValuesResponse)
	},
	"GetTags": func() (query.Decodable, protocol.Output) { return new(ce.GetTagsRequest), new(ce.GetTagsResponse) },
	"GetCostForecast": func() (query.Decodable, protocol.Output) {
		return new(ce.GetCostForecastRequest), new(ce.GetCostForecastResponse)
	},
	"GetUsageForecast": func() (query.Decodable, protocol.Output) {
		return new(ce.GetUsageForecastRequest), new(ce.GetUsageForecastResponse)
	},
	"ListCostAllocationTags": func() (query.Decodable, protocol.Output) {
		return new(ce.ListCostAllocationTagsRequest), new(ce.ListCostAllocationTagsResponse)
	},
	"UpdateCostAllocationTagsStatus": func() (query.Decodable, protocol.Output) {
		return new(ce.UpdateCostAllocationTagsStatusRequest), new(ce.UpdateCostAllocationTagsStatusResponse)
	},
	"GetReservationCoverage": func() (query.Decodable, protocol.Output) {
		return new(ce.GetReservationCoverageRequest), new(ce.GetReservationCoverageResponse)
	},
	"GetReservationUtilization": func() (query.Decodable, protocol.Output) {
		return new(ce.GetReservationUtilizationRequest), new(ce.GetReservationUtilizationResponse)
	},
	"GetSavingsPlansCoverage": func() (query.Decodable, protocol.Output) {
		return new(ce.GetSavingsPlansCoverageRequest), new(ce.GetSavingsPlansCoverageResponse)
	},
	"GetSavingsPlansUtilization": func() (query.Decodable, protocol.Output) {
		return new(ce.GetSavingsPlansUtilizationRequest), new(ce.GetSavingsPlansUtilizationResponse)
	},
}
