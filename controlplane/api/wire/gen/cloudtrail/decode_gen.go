// Code generated from gen/models and gen/members/cloudtrail.txt; DO NOT EDIT.

package cloudtrail

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AddTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
		case "TagsList":
			v.TagsList = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.TagsList = append(v.TagsList, e)
			}
			d.Count(k, len(v.TagsList), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.TagsList != nil, n, "TagsList")
}

// DecodeQuery implements query.Decodable.
func (v *AdvancedEventSelector) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 0, 1000)
		case "FieldSelectors":
			v.FieldSelectors = []*AdvancedFieldSelector{}
			for k := range d.Items(k, "member") {
				e := new(AdvancedFieldSelector)
				e.DecodeQuery(d, k)
				v.FieldSelectors = append(v.FieldSelectors, e)
			}
			d.Count(k, len(v.FieldSelectors), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FieldSelectors != nil, n, "FieldSelectors")
}

// DecodeQuery implements query.Decodable.
func (v *AdvancedFieldSelector) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Field":
			v.Field = d.Text(k)
			d.Length(k, v.Field, 1, 1000)
		case "Equals":
			v.Equals = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Equals = append(v.Equals, *e)
				}
			}
			d.Count(k, len(v.Equals), 1, 2147483647)
		case "StartsWith":
			v.StartsWith = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.StartsWith = append(v.StartsWith, *e)
				}
			}
			d.Count(k, len(v.StartsWith), 1, 2147483647)
		case "EndsWith":
			v.EndsWith = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.EndsWith = append(v.EndsWith, *e)
				}
			}
			d.Count(k, len(v.EndsWith), 1, 2147483647)
		case "NotEquals":
			v.NotEquals = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotEquals = append(v.NotEquals, *e)
				}
			}
			d.Count(k, len(v.NotEquals), 1, 2147483647)
		case "NotStartsWith":
			v.NotStartsWith = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotStartsWith = append(v.NotStartsWith, *e)
				}
			}
			d.Count(k, len(v.NotStartsWith), 1, 2147483647)
		case "NotEndsWith":
			v.NotEndsWith = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotEndsWith = append(v.NotEndsWith, *e)
				}
			}
			d.Count(k, len(v.NotEndsWith), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Field != nil, n, "Field")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTrailRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "S3BucketName":
			v.S3BucketName = d.Text(k)
		case "S3KeyPrefix":
			v.S3KeyPrefix = d.Text(k)
		case "SnsTopicName":
			v.SnsTopicName = d.Text(k)
		case "IncludeGlobalServiceEvents":
			v.IncludeGlobalServiceEvents = d.Bool(k)
		case "IsMultiRegionTrail":
			v.IsMultiRegionTrail = d.Bool(k)
		case "EnableLogFileValidation":
			v.EnableLogFileValidation = d.Bool(k)
		case "CloudWatchLogsLogGroupArn":
			v.CloudWatchLogsLogGroupArn = d.Text(k)
		case "CloudWatchLogsRoleArn":
			v.CloudWatchLogsRoleArn = d.Text(k)
		case "KmsKeyId":
			v.KmsKeyId = d.Text(k)
		case "IsOrganizationTrail":
			v.IsOrganizationTrail = d.Bool(k)
		case "TagsList":
			v.TagsList = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.TagsList = append(v.TagsList, e)
			}
			d.Count(k, len(v.TagsList), 0, 200)
		case "RecursiveLogging":
			d.Default(k, "true")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.S3BucketName != nil, n, "S3BucketName")
}

// DecodeQuery implements query.Decodable.
func (v *DataResource) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Text(k)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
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
func (v *DeleteTrailRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrailsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "trailNameList":
			v.TrailNameList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TrailNameList = append(v.TrailNameList, *e)
				}
			}
		case "includeShadowTrails":
			v.IncludeShadowTrails = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EventSelector) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReadWriteType":
			v.ReadWriteType = d.Enum(k, valuesReadWriteType)
		case "IncludeManagementEvents":
			v.IncludeManagementEvents = d.Bool(k)
		case "DataResources":
			v.DataResources = []*DataResource{}
			for k := range d.Items(k, "member") {
				e := new(DataResource)
				e.DecodeQuery(d, k)
				v.DataResources = append(v.DataResources, e)
			}
		case "ExcludeManagementEventSources":
			v.ExcludeManagementEventSources = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ExcludeManagementEventSources = append(v.ExcludeManagementEventSources, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetEventSelectorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrailName":
			v.TrailName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrailName != nil, n, "TrailName")
}

// DecodeQuery implements query.Decodable.
func (v *GetTrailRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetTrailStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceIdList":
			v.ResourceIdList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceIdList = append(v.ResourceIdList, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceIdList != nil, n, "ResourceIdList")
}

// DecodeQuery implements query.Decodable.
func (v *ListTrailsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LookupAttribute) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AttributeKey":
			v.AttributeKey = d.Enum(k, valuesLookupAttributeKey)
		case "AttributeValue":
			v.AttributeValue = d.Text(k)
			d.Length(k, v.AttributeValue, 1, 2000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AttributeKey != nil, n, "AttributeKey")
	d.Require(v.AttributeValue != nil, n, "AttributeValue")
}

// DecodeQuery implements query.Decodable.
func (v *LookupEventsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LookupAttributes":
			v.LookupAttributes = []*LookupAttribute{}
			for k := range d.Items(k, "member") {
				e := new(LookupAttribute)
				e.DecodeQuery(d, k)
				v.LookupAttributes = append(v.LookupAttributes, e)
			}
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "EventCategory":
			v.EventCategory = d.Enum(k, valuesEventCategory)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PutEventSelectorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrailName":
			v.TrailName = d.Text(k)
		case "EventSelectors":
			v.EventSelectors = []*EventSelector{}
			for k := range d.Items(k, "member") {
				e := new(EventSelector)
				e.DecodeQuery(d, k)
				v.EventSelectors = append(v.EventSelectors, e)
			}
		case "AdvancedEventSelectors":
			v.AdvancedEventSelectors = []*AdvancedEventSelector{}
			for k := range d.Items(k, "member") {
				e := new(AdvancedEventSelector)
				e.DecodeQuery(d, k)
				v.AdvancedEventSelectors = append(v.AdvancedEventSelectors, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrailName != nil, n, "TrailName")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
		case "TagsList":
			v.TagsList = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.TagsList = append(v.TagsList, e)
			}
			d.Count(k, len(v.TagsList), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.TagsList != nil, n, "TagsList")
}

// DecodeQuery implements query.Decodable.
func (v *StartLoggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *StopLoggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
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
			d.Length(k, v.Value, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateTrailRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "S3BucketName":
			v.S3BucketName = d.Text(k)
		case "S3KeyPrefix":
			v.S3KeyPrefix = d.Text(k)
		case "SnsTopicName":
			v.SnsTopicName = d.Text(k)
		case "IncludeGlobalServiceEvents":
			v.IncludeGlobalServiceEvents = d.Bool(k)
		case "IsMultiRegionTrail":
			v.IsMultiRegionTrail = d.Bool(k)
		case "EnableLogFileValidation":
			v.EnableLogFileValidation = d.Bool(k)
		case "CloudWatchLogsLogGroupArn":
			v.CloudWatchLogsLogGroupArn = d.Text(k)
		case "CloudWatchLogsRoleArn":
			v.CloudWatchLogsRoleArn = d.Text(k)
		case "KmsKeyId":
			v.KmsKeyId = d.Text(k)
		case "IsOrganizationTrail":
			v.IsOrganizationTrail = d.Bool(k)
		case "RecursiveLogging":
			d.Default(k, "true")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

var valuesEventCategory = []string{"insight"}

var valuesLookupAttributeKey = []string{"EventId", "EventName", "ReadOnly", "Username", "ResourceType", "ResourceName", "EventSource", "AccessKeyId"}

var valuesReadWriteType = []string{"ReadOnly", "WriteOnly", "All"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AddTagsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagsList {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTrailRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTrailRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTrailRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagsList {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTrailRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTrailRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrailsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrailsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetEventSelectorsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetEventSelectorsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTrailRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTrailRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTrailStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTrailStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTrailsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTrailsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LookupEventsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LookupEventsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutEventSelectorsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutEventSelectorsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *RemoveTagsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagsList {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartLoggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartLoggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StopLoggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StopLoggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateTrailRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateTrailRequest) Idempotency() (token *string, has bool) { return nil, false }
