// Code generated from gen/models and gen/members/savingsplans.txt; DO NOT EDIT.

package savingsplans

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CreateSavingsPlanRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "savingsPlanOfferingId":
			v.SavingsPlanOfferingId = d.Text(k)
		case "commitment":
			v.Commitment = d.Text(k)
		case "upfrontPaymentAmount":
			v.UpfrontPaymentAmount = d.Text(k)
		case "purchaseTime":
			d.Refuse(k, "false", "0")
		case "clientToken":
			v.ClientToken = d.Text(k)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SavingsPlanOfferingId != nil, n, "savingsPlanOfferingId")
	d.Require(v.Commitment != nil, n, "commitment")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSavingsPlansOfferingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "offeringIds":
			v.OfferingIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.OfferingIds = append(v.OfferingIds, *e)
				}
			}
		case "paymentOptions":
			v.PaymentOptions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesSavingsPlanPaymentOption); e != nil {
					v.PaymentOptions = append(v.PaymentOptions, *e)
				}
			}
		case "productType":
			v.ProductType = d.Enum(k, valuesSavingsPlanProductType)
		case "planTypes":
			v.PlanTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesSavingsPlanType); e != nil {
					v.PlanTypes = append(v.PlanTypes, *e)
				}
			}
		case "durations":
			v.Durations = []int64{}
			for k := range d.Items(k, "") {
				if e := d.Int(k, 64); e != nil {
					v.Durations = append(v.Durations, *e)
				}
			}
		case "currencies":
			v.Currencies = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesCurrencyCode); e != nil {
					v.Currencies = append(v.Currencies, *e)
				}
			}
		case "descriptions":
			v.Descriptions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Descriptions = append(v.Descriptions, *e)
				}
			}
		case "serviceCodes":
			d.Refuse(k)
		case "usageTypes":
			d.Refuse(k)
		case "operations":
			d.Refuse(k)
		case "filters":
			v.Filters = []*SavingsPlanOfferingFilterElement{}
			for k := range d.Items(k, "") {
				e := new(SavingsPlanOfferingFilterElement)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1024)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 0, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSavingsPlansRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "savingsPlanArns":
			v.SavingsPlanArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SavingsPlanArns = append(v.SavingsPlanArns, *e)
				}
			}
			d.Count(k, len(v.SavingsPlanArns), 0, 100)
		case "savingsPlanIds":
			v.SavingsPlanIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SavingsPlanIds = append(v.SavingsPlanIds, *e)
				}
			}
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1024)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "states":
			v.States = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesSavingsPlanState); e != nil {
					v.States = append(v.States, *e)
				}
			}
		case "filters":
			v.Filters = []*SavingsPlanFilter{}
			for k := range d.Items(k, "") {
				e := new(SavingsPlanFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *SavingsPlanFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Enum(k, valuesSavingsPlansFilterName)
		case "values":
			v.Values = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SavingsPlanOfferingFilterElement) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Enum(k, valuesSavingsPlanOfferingFilterAttribute)
		case "values":
			v.Values = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "tagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

var valuesCurrencyCode = []string{"CNY", "USD", "EUR"}

var valuesSavingsPlanOfferingFilterAttribute = []string{"region", "instanceFamily"}

var valuesSavingsPlanPaymentOption = []string{"All Upfront", "Partial Upfront", "No Upfront"}

var valuesSavingsPlanProductType = []string{"EC2", "Fargate", "Lambda", "SageMaker", "RDS", "DSQL", "DynamoDB", "ElastiCache", "DocDB", "Neptune", "Timestream", "Keyspaces", "DMS", "OpenSearch"}

var valuesSavingsPlanState = []string{"payment-pending", "payment-failed", "active", "retired", "queued", "queued-deleted", "pending-return", "returned"}

var valuesSavingsPlanType = []string{"Compute", "EC2Instance", "SageMaker", "Database"}

var valuesSavingsPlansFilterName = []string{"region", "ec2-instance-family", "commitment", "upfront", "term", "savings-plan-type", "payment-option", "start", "end", "instance-family"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSavingsPlanRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSavingsPlanRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateSavingsPlanRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSavingsPlansOfferingsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSavingsPlansOfferingsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSavingsPlansRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSavingsPlansRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }
