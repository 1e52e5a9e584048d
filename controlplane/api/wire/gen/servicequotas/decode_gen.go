// Code generated from gen/models and gen/members/servicequotas.txt; DO NOT EDIT.

package servicequotas

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *GetAWSDefaultServiceQuotaRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "QuotaCode":
			v.QuotaCode = d.Text(k)
			d.Length(k, v.QuotaCode, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceCode != nil, n, "ServiceCode")
	d.Require(v.QuotaCode != nil, n, "QuotaCode")
}

// DecodeQuery implements query.Decodable.
func (v *GetRequestedServiceQuotaChangeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RequestId":
			v.RequestId = d.Text(k)
			d.Length(k, v.RequestId, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RequestId != nil, n, "RequestId")
}

// DecodeQuery implements query.Decodable.
func (v *GetServiceQuotaRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "QuotaCode":
			v.QuotaCode = d.Text(k)
			d.Length(k, v.QuotaCode, 1, 128)
		case "ContextId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceCode != nil, n, "ServiceCode")
	d.Require(v.QuotaCode != nil, n, "QuotaCode")
}

// DecodeQuery implements query.Decodable.
func (v *ListAWSDefaultServiceQuotasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2048)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceCode != nil, n, "ServiceCode")
}

// DecodeQuery implements query.Decodable.
func (v *ListRequestedServiceQuotaChangeHistoryByQuotaRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "QuotaCode":
			v.QuotaCode = d.Text(k)
			d.Length(k, v.QuotaCode, 1, 128)
		case "Status":
			v.Status = d.Enum(k, valuesRequestStatus)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2048)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "QuotaRequestedAtLevel":
			v.QuotaRequestedAtLevel = d.Enum(k, valuesAppliedLevelEnum)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceCode != nil, n, "ServiceCode")
	d.Require(v.QuotaCode != nil, n, "QuotaCode")
}

// DecodeQuery implements query.Decodable.
func (v *ListRequestedServiceQuotaChangeHistoryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "Status":
			v.Status = d.Enum(k, valuesRequestStatus)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2048)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "QuotaRequestedAtLevel":
			v.QuotaRequestedAtLevel = d.Enum(k, valuesAppliedLevelEnum)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListServiceQuotasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2048)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "QuotaCode":
			v.QuotaCode = d.Text(k)
			d.Length(k, v.QuotaCode, 1, 128)
		case "QuotaAppliedAtLevel":
			v.QuotaAppliedAtLevel = d.Enum(k, valuesAppliedLevelEnum)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceCode != nil, n, "ServiceCode")
}

// DecodeQuery implements query.Decodable.
func (v *ListServicesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2048)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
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
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1011)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
}

// DecodeQuery implements query.Decodable.
func (v *RequestServiceQuotaIncreaseRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ServiceCode":
			v.ServiceCode = d.Text(k)
			d.Length(k, v.ServiceCode, 1, 63)
		case "QuotaCode":
			v.QuotaCode = d.Text(k)
			d.Length(k, v.QuotaCode, 1, 128)
		case "DesiredValue":
			v.DesiredValue = d.Float(k)
		case "ContextId":
			d.Refuse(k)
		case "SupportCaseAllowed":
			v.SupportCaseAllowed = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceCode != nil, n, "ServiceCode")
	d.Require(v.QuotaCode != nil, n, "QuotaCode")
	d.Require(v.DesiredValue != nil, n, "DesiredValue")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1011)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1011)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

var valuesAppliedLevelEnum = []string{"ACCOUNT", "RESOURCE", "ALL"}

var valuesRequestStatus = []string{"PENDING", "CASE_OPENED", "APPROVED", "DENIED", "CASE_CLOSED", "NOT_APPROVED", "INVALID_REQUEST"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAWSDefaultServiceQuotaRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAWSDefaultServiceQuotaRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetRequestedServiceQuotaChangeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetRequestedServiceQuotaChangeRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetServiceQuotaRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetServiceQuotaRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAWSDefaultServiceQuotasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAWSDefaultServiceQuotasRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRequestedServiceQuotaChangeHistoryByQuotaRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRequestedServiceQuotaChangeHistoryByQuotaRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRequestedServiceQuotaChangeHistoryRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRequestedServiceQuotaChangeHistoryRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListServiceQuotasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListServiceQuotasRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListServicesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListServicesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RequestServiceQuotaIncreaseRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RequestServiceQuotaIncreaseRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }
