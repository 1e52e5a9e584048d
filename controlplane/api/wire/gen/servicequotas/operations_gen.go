// Code generated from gen/models and gen/members/servicequotas.txt; DO NOT EDIT.

package servicequotas

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Service Quotas.
var Service = &protocol.Service{
	Name: "servicequotas", Signs: "servicequotas", Policy: "servicequotas", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2019-06-24", Namespace: "", Target: "ServiceQuotasV20190624", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "IllegalArgumentException",
	Empty: map[string]*protocol.EmptyList{
		"ListServiceQuotaIncreaseRequestsInTemplate": {Members: "ServiceCode AwsRegion NextToken MaxResults", Lists: "ServiceQuotaIncreaseRequestInTemplateList"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*ListServicesRequest) Operation() (*protocol.Service, string, *ListServicesResponse) {
	return Service, "ListServices", new(ListServicesResponse)
}
func (*ListServiceQuotasRequest) Operation() (*protocol.Service, string, *ListServiceQuotasResponse) {
	return Service, "ListServiceQuotas", new(ListServiceQuotasResponse)
}
func (*GetServiceQuotaRequest) Operation() (*protocol.Service, string, *GetServiceQuotaResponse) {
	return Service, "GetServiceQuota", new(GetServiceQuotaResponse)
}
func (*ListAWSDefaultServiceQuotasRequest) Operation() (*protocol.Service, string, *ListAWSDefaultServiceQuotasResponse) {
	return Service, "ListAWSDefaultServiceQuotas", new(ListAWSDefaultServiceQuotasResponse)
}
func (*GetAWSDefaultServiceQuotaRequest) Operation() (*protocol.Service, string, *GetAWSDefaultServiceQuotaResponse) {
	return Service, "GetAWSDefaultServiceQuota", new(GetAWSDefaultServiceQuotaResponse)
}
func (*RequestServiceQuotaIncreaseRequest) Operation() (*protocol.Service, string, *RequestServiceQuotaIncreaseResponse) {
	return Service, "RequestServiceQuotaIncrease", new(RequestServiceQuotaIncreaseResponse)
}
func (*GetRequestedServiceQuotaChangeRequest) Operation() (*protocol.Service, string, *GetRequestedServiceQuotaChangeResponse) {
	return Service, "GetRequestedServiceQuotaChange", new(GetRequestedServiceQuotaChangeResponse)
}
func (*ListRequestedServiceQuotaChangeHistoryRequest) Operation() (*protocol.Service, string, *ListRequestedServiceQuotaChangeHistoryResponse) {
	return Service, "ListRequestedServiceQuotaChangeHistory", new(ListRequestedServiceQuotaChangeHistoryResponse)
}
func (*ListRequestedServiceQuotaChangeHistoryByQuotaRequest) Operation() (*protocol.Service, string, *ListRequestedServiceQuotaChangeHistoryByQuotaResponse) {
	return Service, "ListRequestedServiceQuotaChangeHistoryByQuota", new(ListRequestedServiceQuotaChangeHistoryByQuotaResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResponse) {
	return Service, "TagResource", new(TagResourceResponse)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResponse) {
	return Service, "UntagResource", new(UntagResourceResponse)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResponse) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AssociateServiceQuotaTemplate",
	"CreateSupportCase",
	"DeleteServiceQuotaIncreaseRequestFromTemplate",
	"DisassociateServiceQuotaTemplate",
	"GetAWSDefaultServiceQuota",
	"GetAssociationForServiceQuotaTemplate",
	"GetAutoManagementConfiguration",
	"GetQuotaUtilizationReport",
	"GetRequestedServiceQuotaChange",
	"GetServiceQuota",
	"GetServiceQuotaIncreaseRequestFromTemplate",
	"ListAWSDefaultServiceQuotas",
	"ListRequestedServiceQuotaChangeHistory",
	"ListRequestedServiceQuotaChangeHistoryByQuota",
	"ListServiceQuotaIncreaseRequestsInTemplate",
	"ListServiceQuotas",
	"ListServices",
	"ListTagsForResource",
	"PutServiceQuotaIncreaseRequestIntoTemplate",
	"RequestServiceQuotaIncrease",
	"StartAutoManagement",
	"StartQuotaUtilizationReport",
	"StopAutoManagement",
	"TagResource",
	"UntagResource",
	"UpdateAutoManagement",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"ListServices",
	"ListServiceQuotas",
	"GetServiceQuota",
	"ListAWSDefaultServiceQuotas",
	"GetAWSDefaultServiceQuota",
	"RequestServiceQuotaIncrease",
	"GetRequestedServiceQuotaChange",
	"ListRequestedServiceQuotaChangeHistory",
	"ListRequestedServiceQuotaChangeHistoryByQuota",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"ListServices":                                  "{}",
	"ListServiceQuotas":                             "{\"ServiceCode\":\"x\"}",
	"GetServiceQuota":                               "{\"QuotaCode\":\"x\",\"ServiceCode\":\"x\"}",
	"ListAWSDefaultServiceQuotas":                   "{\"ServiceCode\":\"x\"}",
	"GetAWSDefaultServiceQuota":                     "{\"QuotaCode\":\"x\",\"ServiceCode\":\"x\"}",
	"RequestServiceQuotaIncrease":                   "{\"DesiredValue\":1,\"QuotaCode\":\"x\",\"ServiceCode\":\"x\"}",
	"GetRequestedServiceQuotaChange":                "{\"RequestId\":\"x\"}",
	"ListRequestedServiceQuotaChangeHistory":        "{}",
	"ListRequestedServiceQuotaChangeHistoryByQuota": "{\"QuotaCode\":\"x\",\"ServiceCode\":\"x\"}",
	"TagResource":                                   "{\"ResourceARN\":\"x\",\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"UntagResource":                                 "{\"ResourceARN\":\"x\",\"TagKeys\":[\"x\"]}",
	"ListTagsForResource":                           "{\"ResourceARN\":\"x\"}",
}
