// Code generated from gen/models and gen/members/savingsplans.txt; DO NOT EDIT.

// Package savingsplans holds the generated types of AWS Savings Plans; see package gen.
package savingsplans

// CreateSavingsPlanRequest is the structure of that name in the model.
type CreateSavingsPlanRequest struct {
	SavingsPlanOfferingId *string           `wire:"savingsPlanOfferingId"`
	Commitment            *string           `wire:"commitment"`
	UpfrontPaymentAmount  *string           `wire:"upfrontPaymentAmount"`
	ClientToken           *string           `wire:"clientToken"`
	Tags                  map[string]string `wire:"tags"`
}

// CreateSavingsPlanResponse is the structure of that name in the model.
type CreateSavingsPlanResponse struct {
	SavingsPlanId *string `wire:"savingsPlanId"`
}

// DescribeSavingsPlansOfferingsRequest is the structure of that name in the model.
type DescribeSavingsPlansOfferingsRequest struct {
	OfferingIds    []string                            `wire:"offeringIds"`
	PaymentOptions []string                            `wire:"paymentOptions"`
	ProductType    *string                             `wire:"productType"`
	PlanTypes      []string                            `wire:"planTypes"`
	Durations      []int64                             `wire:"durations"`
	Currencies     []string                            `wire:"currencies"`
	Descriptions   []string                            `wire:"descriptions"`
	Filters        []*SavingsPlanOfferingFilterElement `wire:"filters"`
	NextToken      *string                             `wire:"nextToken"`
	MaxResults     *int64                              `wire:"maxResults"`
}

// DescribeSavingsPlansOfferingsResponse is the structure of that name in the model.
type DescribeSavingsPlansOfferingsResponse struct {
	SearchResults []*SavingsPlanOffering `wire:"searchResults"`
	NextToken     *string                `wire:"nextToken"`
}

// DescribeSavingsPlansRequest is the structure of that name in the model.
type DescribeSavingsPlansRequest struct {
	SavingsPlanArns []string             `wire:"savingsPlanArns"`
	SavingsPlanIds  []string             `wire:"savingsPlanIds"`
	NextToken       *string              `wire:"nextToken"`
	MaxResults      *int64               `wire:"maxResults"`
	States          []string             `wire:"states"`
	Filters         []*SavingsPlanFilter `wire:"filters"`
}

// DescribeSavingsPlansResponse is the structure of that name in the model.
type DescribeSavingsPlansResponse struct {
	SavingsPlans []*SavingsPlan `wire:"savingsPlans"`
	NextToken    *string        `wire:"nextToken"`
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string `wire:"resourceArn"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string `wire:"tags"`
}

// SavingsPlan is the structure of that name in the model.
type SavingsPlan struct {
	OfferingId             *string           `wire:"offeringId"`
	SavingsPlanId          *string           `wire:"savingsPlanId"`
	SavingsPlanArn         *string           `wire:"savingsPlanArn"`
	Description            *string           `wire:"description"`
	Start                  *string           `wire:"start"`
	End                    *string           `wire:"end"`
	State                  *string           `wire:"state"`
	Region                 *string           `wire:"region"`
	Ec2InstanceFamily      *string           `wire:"ec2InstanceFamily"`
	SavingsPlanType        *string           `wire:"savingsPlanType"`
	PaymentOption          *string           `wire:"paymentOption"`
	ProductTypes           []string          `wire:"productTypes"`
	Currency               *string           `wire:"currency"`
	Commitment             *string           `wire:"commitment"`
	UpfrontPaymentAmount   *string           `wire:"upfrontPaymentAmount"`
	RecurringPaymentAmount *string           `wire:"recurringPaymentAmount"`
	TermDurationInSeconds  *int64            `wire:"termDurationInSeconds"`
	Tags                   map[string]string `wire:"tags"`
	ReturnableUntil        *string           `wire:"returnableUntil"`
}

// SavingsPlanFilter is the structure of that name in the model.
type SavingsPlanFilter struct {
	Name   *string  `wire:"name"`
	Values []string `wire:"values"`
}

// SavingsPlanOffering is the structure of that name in the model.
type SavingsPlanOffering struct {
	OfferingId      *string                        `wire:"offeringId"`
	ProductTypes    []string                       `wire:"productTypes"`
	PlanType        *string                        `wire:"planType"`
	Description     *string                        `wire:"description"`
	PaymentOption   *string                        `wire:"paymentOption"`
	DurationSeconds *int64                         `wire:"durationSeconds"`
	Currency        *string                        `wire:"currency"`
	ServiceCode     *string                        `wire:"serviceCode"`
	UsageType       *string                        `wire:"usageType"`
	Operation       *string                        `wire:"operation"`
	Properties      []*SavingsPlanOfferingProperty `wire:"properties"`
}

// SavingsPlanOfferingFilterElement is the structure of that name in the model.
type SavingsPlanOfferingFilterElement struct {
	Name   *string  `wire:"name"`
	Values []string `wire:"values"`
}

// SavingsPlanOfferingProperty is the structure of that name in the model.
type SavingsPlanOfferingProperty struct {
	Name  *string `wire:"name"`
	Value *string `wire:"value"`
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string           `wire:"resourceArn"`
	Tags        map[string]string `wire:"tags"`
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string  `wire:"resourceArn"`
	TagKeys     []string `wire:"tagKeys"`
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}
