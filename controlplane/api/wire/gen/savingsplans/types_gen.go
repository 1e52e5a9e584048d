// Code generated from gen/models and gen/members/savingsplans.txt; DO NOT EDIT.

// Package savingsplans holds the generated types of AWS Savings Plans; see package gen.
package savingsplans

// CreateSavingsPlanRequest is the structure of that name in the model.
type CreateSavingsPlanRequest struct {
	SavingsPlanOfferingId *string
	Commitment            *string
	UpfrontPaymentAmount  *string
	ClientToken           *string
	Tags                  map[string]string
}

// CreateSavingsPlanResponse is the structure of that name in the model.
type CreateSavingsPlanResponse struct {
	SavingsPlanId *string
}

// DescribeSavingsPlansOfferingsRequest is the structure of that name in the model.
type DescribeSavingsPlansOfferingsRequest struct {
	OfferingIds    []string
	PaymentOptions []string
	ProductType    *string
	PlanTypes      []string
	Durations      []int64
	Currencies     []string
	Descriptions   []string
	Filters        []*SavingsPlanOfferingFilterElement
	NextToken      *string
	MaxResults     *int64
}

// DescribeSavingsPlansOfferingsResponse is the structure of that name in the model.
type DescribeSavingsPlansOfferingsResponse struct {
	SearchResults []*SavingsPlanOffering
	NextToken     *string
}

// DescribeSavingsPlansRequest is the structure of that name in the model.
type DescribeSavingsPlansRequest struct {
	SavingsPlanArns []string
	SavingsPlanIds  []string
	NextToken       *string
	MaxResults      *int64
	States          []string
	Filters         []*SavingsPlanFilter
}

// DescribeSavingsPlansResponse is the structure of that name in the model.
type DescribeSavingsPlansResponse struct {
	SavingsPlans []*SavingsPlan
	NextToken    *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string
}

// SavingsPlan is the structure of that name in the model.
type SavingsPlan struct {
	OfferingId             *string
	SavingsPlanId          *string
	SavingsPlanArn         *string
	Description            *string
	Start                  *string
	End                    *string
	State                  *string
	Region                 *string
	Ec2InstanceFamily      *string
	SavingsPlanType        *string
	PaymentOption          *string
	ProductTypes           []string
	Currency               *string
	Commitment             *string
	UpfrontPaymentAmount   *string
	RecurringPaymentAmount *string
	TermDurationInSeconds  *int64
	Tags                   map[string]string
	ReturnableUntil        *string
}

// SavingsPlanFilter is the structure of that name in the model.
type SavingsPlanFilter struct {
	Name   *string
	Values []string
}

// SavingsPlanOffering is the structure of that name in the model.
type SavingsPlanOffering struct {
	OfferingId      *string
	ProductTypes    []string
	PlanType        *string
	Description     *string
	PaymentOption   *string
	DurationSeconds *int64
	Currency        *string
	ServiceCode     *string
	UsageType       *string
	Operation       *string
	Properties      []*SavingsPlanOfferingProperty
}

// SavingsPlanOfferingFilterElement is the structure of that name in the model.
type SavingsPlanOfferingFilterElement struct {
	Name   *string
	Values []string
}

// SavingsPlanOfferingProperty is the structure of that name in the model.
type SavingsPlanOfferingProperty struct {
	Name  *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string
	Tags        map[string]string
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string
	TagKeys     []string
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}
