// Code generated from gen/models and gen/members/servicequotas.txt; DO NOT EDIT.

package servicequotas

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *ErrorReason) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ErrorCode != nil {
			w.Name("ErrorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetAWSDefaultServiceQuotaResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Quota != nil {
			w.Name("Quota")
			v.Quota.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetRequestedServiceQuotaChangeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestedQuota != nil {
			w.Name("RequestedQuota")
			v.RequestedQuota.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetServiceQuotaResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Quota != nil {
			w.Name("Quota")
			v.Quota.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListAWSDefaultServiceQuotasResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.Quotas != nil {
			w.Name("Quotas")
			w.List()
			for _, e := range v.Quotas {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRequestedServiceQuotaChangeHistoryByQuotaResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.RequestedQuotas != nil {
			w.Name("RequestedQuotas")
			w.List()
			for _, e := range v.RequestedQuotas {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRequestedServiceQuotaChangeHistoryResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.RequestedQuotas != nil {
			w.Name("RequestedQuotas")
			w.List()
			for _, e := range v.RequestedQuotas {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListServiceQuotasResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.Quotas != nil {
			w.Name("Quotas")
			w.List()
			for _, e := range v.Quotas {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListServicesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.Services != nil {
			w.Name("Services")
			w.List()
			for _, e := range v.Services {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MetricNamespace != nil {
			w.Name("MetricNamespace")
			w.String(*v.MetricNamespace)
		}
		if v.MetricName != nil {
			w.Name("MetricName")
			w.String(*v.MetricName)
		}
		if v.MetricDimensions != nil {
			w.Name("MetricDimensions")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.MetricDimensions)) {
				e := v.MetricDimensions[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.MetricStatisticRecommendation != nil {
			w.Name("MetricStatisticRecommendation")
			w.String(*v.MetricStatisticRecommendation)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *QuotaContextInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ContextScope != nil {
			w.Name("ContextScope")
			w.String(*v.ContextScope)
		}
		if v.ContextScopeType != nil {
			w.Name("ContextScopeType")
			w.String(*v.ContextScopeType)
		}
		if v.ContextId != nil {
			w.Name("ContextId")
			w.String(*v.ContextId)
		}
		if v.AdjustableAtLevel != nil {
			w.Name("AdjustableAtLevel")
			w.String(*v.AdjustableAtLevel)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *QuotaPeriod) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PeriodValue != nil {
			w.Name("PeriodValue")
			w.Int(*v.PeriodValue)
		}
		if v.PeriodUnit != nil {
			w.Name("PeriodUnit")
			w.String(*v.PeriodUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RequestServiceQuotaIncreaseResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestedQuota != nil {
			w.Name("RequestedQuota")
			v.RequestedQuota.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RequestedServiceQuotaChange) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.RequestType != nil {
			w.Name("RequestType")
			w.String(*v.RequestType)
		}
		if v.CaseId != nil {
			w.Name("CaseId")
			w.String(*v.CaseId)
		}
		if v.ServiceCode != nil {
			w.Name("ServiceCode")
			w.String(*v.ServiceCode)
		}
		if v.ServiceName != nil {
			w.Name("ServiceName")
			w.String(*v.ServiceName)
		}
		if v.QuotaCode != nil {
			w.Name("QuotaCode")
			w.String(*v.QuotaCode)
		}
		if v.QuotaName != nil {
			w.Name("QuotaName")
			w.String(*v.QuotaName)
		}
		if v.DesiredValue != nil {
			w.Name("DesiredValue")
			w.Float(*v.DesiredValue)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.Created != nil {
			w.Name("Created")
			w.Time(*v.Created)
		}
		if v.LastUpdated != nil {
			w.Name("LastUpdated")
			w.Time(*v.LastUpdated)
		}
		if v.Requester != nil {
			w.Name("Requester")
			w.String(*v.Requester)
		}
		if v.QuotaArn != nil {
			w.Name("QuotaArn")
			w.String(*v.QuotaArn)
		}
		if v.GlobalQuota != nil {
			w.Name("GlobalQuota")
			w.Bool(*v.GlobalQuota)
		}
		if v.Unit != nil {
			w.Name("Unit")
			w.String(*v.Unit)
		}
		if v.QuotaRequestedAtLevel != nil {
			w.Name("QuotaRequestedAtLevel")
			w.String(*v.QuotaRequestedAtLevel)
		}
		if v.QuotaContext != nil {
			w.Name("QuotaContext")
			v.QuotaContext.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ServiceInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ServiceCode != nil {
			w.Name("ServiceCode")
			w.String(*v.ServiceCode)
		}
		if v.ServiceName != nil {
			w.Name("ServiceName")
			w.String(*v.ServiceName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ServiceQuota) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ServiceCode != nil {
			w.Name("ServiceCode")
			w.String(*v.ServiceCode)
		}
		if v.ServiceName != nil {
			w.Name("ServiceName")
			w.String(*v.ServiceName)
		}
		if v.QuotaArn != nil {
			w.Name("QuotaArn")
			w.String(*v.QuotaArn)
		}
		if v.QuotaCode != nil {
			w.Name("QuotaCode")
			w.String(*v.QuotaCode)
		}
		if v.QuotaName != nil {
			w.Name("QuotaName")
			w.String(*v.QuotaName)
		}
		if v.Value != nil {
			w.Name("Value")
			w.Float(*v.Value)
		}
		if v.Unit != nil {
			w.Name("Unit")
			w.String(*v.Unit)
		}
		if v.Adjustable != nil {
			w.Name("Adjustable")
			w.Bool(*v.Adjustable)
		}
		if v.GlobalQuota != nil {
			w.Name("GlobalQuota")
			w.Bool(*v.GlobalQuota)
		}
		if v.UsageMetric != nil {
			w.Name("UsageMetric")
			v.UsageMetric.AppendDocument(w)
		}
		if v.Period != nil {
			w.Name("Period")
			v.Period.AppendDocument(w)
		}
		if v.ErrorReason != nil {
			w.Name("ErrorReason")
			v.ErrorReason.AppendDocument(w)
		}
		if v.QuotaAppliedAtLevel != nil {
			w.Name("QuotaAppliedAtLevel")
			w.String(*v.QuotaAppliedAtLevel)
		}
		if v.QuotaContext != nil {
			w.Name("QuotaContext")
			v.QuotaContext.AppendDocument(w)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
