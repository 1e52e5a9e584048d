// Code generated from gen/models and gen/members/costoptimizationhub.txt; DO NOT EDIT.

package costoptimizationhub_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) {
	wiretest.Requests(t, costoptimizationhub.Service, table)
}

func TestBotocoreReadsWhatWeEncode(t *testing.T) {
	wiretest.Answers(t, costoptimizationhub.Service, table)
}

var table = wiretest.Table{
	"ListRecommendations": func() (query.Decodable, protocol.Output) {
		return new(costoptimizationhub.ListRecommendationsRequest), new(costoptimizationhub.ListRecommendationsResponse)
	},
	"ListRecommendationSummaries": func() (query.Decodable, protocol.Output) {
		return new(costoptimizationhub.ListRecommendationSummariesRequest), new(costoptimizationhub.ListRecommendationSummariesResponse)
	},
}
