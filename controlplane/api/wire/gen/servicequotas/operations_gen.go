// Code generated from gen/models and gen/members/servicequotas.txt; DO NOT EDIT.

package servicequotas

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Service Quotas.
var Service = &protocol.Service{
	Name: "servicequotas", Signs: "servicequotas", Policy: "servicequotas", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2019-06-24", Namespace: "", Target: "ServiceQuotasV20190624", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "IllegalArgumentException",
	Sensitive: map[string][]string{},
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
