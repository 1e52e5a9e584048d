// Code generated from gen/models and gen/members/servicequotas.txt; DO NOT EDIT.

package servicequotas_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, servicequotas.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, servicequotas.Service, table) }

var table = wiretest.Table{
	"ListServices": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.ListServicesRequest), new(servicequotas.ListServicesResponse)
	},
	"ListServiceQuotas": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.ListServiceQuotasRequest), new(servicequotas.ListServiceQuotasResponse)
	},
	"GetServiceQuota": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.GetServiceQuotaRequest), new(servicequotas.GetServiceQuotaResponse)
	},
	"ListAWSDefaultServiceQuotas": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.ListAWSDefaultServiceQuotasRequest), new(servicequotas.ListAWSDefaultServiceQuotasResponse)
	},
	"GetAWSDefaultServiceQuota": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.GetAWSDefaultServiceQuotaRequest), new(servicequotas.GetAWSDefaultServiceQuotaResponse)
	},
	"RequestServiceQuotaIncrease": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.RequestServiceQuotaIncreaseRequest), new(servicequotas.RequestServiceQuotaIncreaseResponse)
	},
	"GetRequestedServiceQuotaChange": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.GetRequestedServiceQuotaChangeRequest), new(servicequotas.GetRequestedServiceQuotaChangeResponse)
	},
	"ListRequestedServiceQuotaChangeHistory": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.ListRequestedServiceQuotaChangeHistoryRequest), new(servicequotas.ListRequestedServiceQuotaChangeHistoryResponse)
	},
	"ListRequestedServiceQuotaChangeHistoryByQuota": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaRequest), new(servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.TagResourceRequest), new(servicequotas.TagResourceResponse)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.UntagResourceRequest), new(servicequotas.UntagResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(servicequotas.ListTagsForResourceRequest), new(servicequotas.ListTagsForResourceResponse)
	},
}
