// Code generated from gen/models and gen/members/servicequotas.txt; DO NOT EDIT.

// Package servicequotas holds the generated types of Service Quotas; see package gen.
package servicequotas

import "time"

// ErrorReason is the structure of that name in the model.
type ErrorReason struct {
	ErrorCode    *string
	ErrorMessage *string
}

// GetAWSDefaultServiceQuotaRequest is the structure of that name in the model.
type GetAWSDefaultServiceQuotaRequest struct {
	ServiceCode *string
	QuotaCode   *string
}

// GetAWSDefaultServiceQuotaResponse is the structure of that name in the model.
type GetAWSDefaultServiceQuotaResponse struct {
	Quota *ServiceQuota
}

// GetRequestedServiceQuotaChangeRequest is the structure of that name in the model.
type GetRequestedServiceQuotaChangeRequest struct {
	RequestId *string
}

// GetRequestedServiceQuotaChangeResponse is the structure of that name in the model.
type GetRequestedServiceQuotaChangeResponse struct {
	RequestedQuota *RequestedServiceQuotaChange
}

// GetServiceQuotaRequest is the structure of that name in the model.
type GetServiceQuotaRequest struct {
	ServiceCode *string
	QuotaCode   *string
}

// GetServiceQuotaResponse is the structure of that name in the model.
type GetServiceQuotaResponse struct {
	Quota *ServiceQuota
}

// ListAWSDefaultServiceQuotasRequest is the structure of that name in the model.
type ListAWSDefaultServiceQuotasRequest struct {
	ServiceCode *string
	NextToken   *string
	MaxResults  *int64
}

// ListAWSDefaultServiceQuotasResponse is the structure of that name in the model.
type ListAWSDefaultServiceQuotasResponse struct {
	NextToken *string
	Quotas    []*ServiceQuota
}

// ListRequestedServiceQuotaChangeHistoryByQuotaRequest is the structure of that name in the model.
type ListRequestedServiceQuotaChangeHistoryByQuotaRequest struct {
	ServiceCode           *string
	QuotaCode             *string
	Status                *string
	NextToken             *string
	MaxResults            *int64
	QuotaRequestedAtLevel *string
}

// ListRequestedServiceQuotaChangeHistoryByQuotaResponse is the structure of that name in the model.
type ListRequestedServiceQuotaChangeHistoryByQuotaResponse struct {
	NextToken       *string
	RequestedQuotas []*RequestedServiceQuotaChange
}

// ListRequestedServiceQuotaChangeHistoryRequest is the structure of that name in the model.
type ListRequestedServiceQuotaChangeHistoryRequest struct {
	ServiceCode           *string
	Status                *string
	NextToken             *string
	MaxResults            *int64
	QuotaRequestedAtLevel *string
}

// ListRequestedServiceQuotaChangeHistoryResponse is the structure of that name in the model.
type ListRequestedServiceQuotaChangeHistoryResponse struct {
	NextToken       *string
	RequestedQuotas []*RequestedServiceQuotaChange
}

// ListServiceQuotasRequest is the structure of that name in the model.
type ListServiceQuotasRequest struct {
	ServiceCode         *string
	NextToken           *string
	MaxResults          *int64
	QuotaCode           *string
	QuotaAppliedAtLevel *string
}

// ListServiceQuotasResponse is the structure of that name in the model.
type ListServiceQuotasResponse struct {
	NextToken *string
	Quotas    []*ServiceQuota
}

// ListServicesRequest is the structure of that name in the model.
type ListServicesRequest struct {
	NextToken  *string
	MaxResults *int64
}

// ListServicesResponse is the structure of that name in the model.
type ListServicesResponse struct {
	NextToken *string
	Services  []*ServiceInfo
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceARN *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags []*Tag
}

// MetricInfo is the structure of that name in the model.
type MetricInfo struct {
	MetricNamespace               *string
	MetricName                    *string
	MetricDimensions              map[string]string
	MetricStatisticRecommendation *string
}

// QuotaContextInfo is the structure of that name in the model.
type QuotaContextInfo struct {
	ContextScope      *string
	ContextScopeType  *string
	ContextId         *string
	AdjustableAtLevel *string
}

// QuotaPeriod is the structure of that name in the model.
type QuotaPeriod struct {
	PeriodValue *int64
	PeriodUnit  *string
}

// RequestServiceQuotaIncreaseRequest is the structure of that name in the model.
type RequestServiceQuotaIncreaseRequest struct {
	ServiceCode        *string
	QuotaCode          *string
	DesiredValue       *float64
	SupportCaseAllowed *bool
}

// RequestServiceQuotaIncreaseResponse is the structure of that name in the model.
type RequestServiceQuotaIncreaseResponse struct {
	RequestedQuota *RequestedServiceQuotaChange
}

// RequestedServiceQuotaChange is the structure of that name in the model.
type RequestedServiceQuotaChange struct {
	Id                    *string
	RequestType           *string
	CaseId                *string
	ServiceCode           *string
	ServiceName           *string
	QuotaCode             *string
	QuotaName             *string
	DesiredValue          *float64
	Status                *string
	Created               *time.Time
	LastUpdated           *time.Time
	Requester             *string
	QuotaArn              *string
	GlobalQuota           *bool
	Unit                  *string
	QuotaRequestedAtLevel *string
	QuotaContext          *QuotaContextInfo
}

// ServiceInfo is the structure of that name in the model.
type ServiceInfo struct {
	ServiceCode *string
	ServiceName *string
}

// ServiceQuota is the structure of that name in the model.
type ServiceQuota struct {
	ServiceCode         *string
	ServiceName         *string
	QuotaArn            *string
	QuotaCode           *string
	QuotaName           *string
	Value               *float64
	Unit                *string
	Adjustable          *bool
	GlobalQuota         *bool
	UsageMetric         *MetricInfo
	Period              *QuotaPeriod
	ErrorReason         *ErrorReason
	QuotaAppliedAtLevel *string
	QuotaContext        *QuotaContextInfo
	Description         *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceARN *string
	Tags        []*Tag
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceARN *string
	TagKeys     []string
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// Values of AppliedLevelEnum.
const (
	AppliedLevelEnumACCOUNT  = "ACCOUNT"
	AppliedLevelEnumRESOURCE = "RESOURCE"
)
