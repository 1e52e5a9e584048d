// Code generated from gen/models and gen/members/savingsplans.txt; DO NOT EDIT.

package savingsplans_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/savingsplans"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, savingsplans.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, savingsplans.Service, table) }

var table = wiretest.Table{
	"DescribeSavingsPlansOfferings": func() (query.Decodable, protocol.Output) {
		return new(savingsplans.DescribeSavingsPlansOfferingsRequest), new(savingsplans.DescribeSavingsPlansOfferingsResponse)
	},
	"CreateSavingsPlan": func() (query.Decodable, protocol.Output) {
		return new(savingsplans.CreateSavingsPlanRequest), new(savingsplans.CreateSavingsPlanResponse)
	},
	"DescribeSavingsPlans": func() (query.Decodable, protocol.Output) {
		return new(savingsplans.DescribeSavingsPlansRequest), new(savingsplans.DescribeSavingsPlansResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(savingsplans.TagResourceRequest), new(savingsplans.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(savingsplans.UntagResourceRequest), new(savingsplans.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(savingsplans.ListTagsForResourceRequest), new(savingsplans.ListTagsForResourceResponse)
	},
}
