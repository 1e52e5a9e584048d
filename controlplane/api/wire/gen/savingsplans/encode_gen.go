// Code generated from gen/models and gen/members/savingsplans.txt; DO NOT EDIT.

package savingsplans

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *CreateSavingsPlanResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SavingsPlanId != nil {
			w.Name("savingsPlanId")
			w.String(*v.SavingsPlanId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeSavingsPlansOfferingsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SearchResults != nil {
			w.Name("searchResults")
			w.List()
			for _, e := range v.SearchResults {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeSavingsPlansResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SavingsPlans != nil {
			w.Name("savingsPlans")
			w.List()
			for _, e := range v.SavingsPlans {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlan) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OfferingId != nil {
			w.Name("offeringId")
			w.String(*v.OfferingId)
		}
		if v.SavingsPlanId != nil {
			w.Name("savingsPlanId")
			w.String(*v.SavingsPlanId)
		}
		if v.SavingsPlanArn != nil {
			w.Name("savingsPlanArn")
			w.String(*v.SavingsPlanArn)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Start != nil {
			w.Name("start")
			w.String(*v.Start)
		}
		if v.End != nil {
			w.Name("end")
			w.String(*v.End)
		}
		if v.State != nil {
			w.Name("state")
			w.String(*v.State)
		}
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
		}
		if v.Ec2InstanceFamily != nil {
			w.Name("ec2InstanceFamily")
			w.String(*v.Ec2InstanceFamily)
		}
		if v.SavingsPlanType != nil {
			w.Name("savingsPlanType")
			w.String(*v.SavingsPlanType)
		}
		if v.PaymentOption != nil {
			w.Name("paymentOption")
			w.String(*v.PaymentOption)
		}
		if v.ProductTypes != nil {
			w.Name("productTypes")
			w.List()
			for _, e := range v.ProductTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.Currency != nil {
			w.Name("currency")
			w.String(*v.Currency)
		}
		if v.Commitment != nil {
			w.Name("commitment")
			w.String(*v.Commitment)
		}
		if v.UpfrontPaymentAmount != nil {
			w.Name("upfrontPaymentAmount")
			w.String(*v.UpfrontPaymentAmount)
		}
		if v.RecurringPaymentAmount != nil {
			w.Name("recurringPaymentAmount")
			w.String(*v.RecurringPaymentAmount)
		}
		if v.TermDurationInSeconds != nil {
			w.Name("termDurationInSeconds")
			w.Int(*v.TermDurationInSeconds)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.ReturnableUntil != nil {
			w.Name("returnableUntil")
			w.String(*v.ReturnableUntil)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlanOffering) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OfferingId != nil {
			w.Name("offeringId")
			w.String(*v.OfferingId)
		}
		if v.ProductTypes != nil {
			w.Name("productTypes")
			w.List()
			for _, e := range v.ProductTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.PlanType != nil {
			w.Name("planType")
			w.String(*v.PlanType)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.PaymentOption != nil {
			w.Name("paymentOption")
			w.String(*v.PaymentOption)
		}
		if v.DurationSeconds != nil {
			w.Name("durationSeconds")
			w.Int(*v.DurationSeconds)
		}
		if v.Currency != nil {
			w.Name("currency")
			w.String(*v.Currency)
		}
		if v.ServiceCode != nil {
			w.Name("serviceCode")
			w.String(*v.ServiceCode)
		}
		if v.UsageType != nil {
			w.Name("usageType")
			w.String(*v.UsageType)
		}
		if v.Operation != nil {
			w.Name("operation")
			w.String(*v.Operation)
		}
		if v.Properties != nil {
			w.Name("properties")
			w.List()
			for _, e := range v.Properties {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlanOfferingProperty) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Value != nil {
			w.Name("value")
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
