// Code generated from gen/models and gen/members/logs.txt; DO NOT EDIT.

package logs

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AssociateKmsKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "kmsKeyId":
			v.KmsKeyId = d.Text(k)
			d.Length(k, v.KmsKeyId, 0, 256)
		case "resourceIdentifier":
			v.ResourceIdentifier = d.Text(k)
			d.Length(k, v.ResourceIdentifier, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KmsKeyId != nil, n, "kmsKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLogGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "kmsKeyId":
			v.KmsKeyId = d.Text(k)
			d.Length(k, v.KmsKeyId, 0, 256)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "logGroupClass":
			v.LogGroupClass = d.Enum(k, valuesLogGroupClass, "DELIVERY")
		case "deletionProtectionEnabled":
			v.DeletionProtectionEnabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLogStreamRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "logStreamName":
			v.LogStreamName = d.Text(k)
			d.Length(k, v.LogStreamName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.LogStreamName != nil, n, "logStreamName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLogGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLogStreamRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "logStreamName":
			v.LogStreamName = d.Text(k)
			d.Length(k, v.LogStreamName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.LogStreamName != nil, n, "logStreamName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMetricFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "filterName":
			v.FilterName = d.Text(k)
			d.Length(k, v.FilterName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.FilterName != nil, n, "filterName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteQueryDefinitionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "queryDefinitionId":
			v.QueryDefinitionId = d.Text(k)
			d.Length(k, v.QueryDefinitionId, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueryDefinitionId != nil, n, "queryDefinitionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRetentionPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSubscriptionFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "filterName":
			v.FilterName = d.Text(k)
			d.Length(k, v.FilterName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.FilterName != nil, n, "filterName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLogGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "accountIdentifiers":
			d.Refuse(k)
		case "logGroupNamePrefix":
			v.LogGroupNamePrefix = d.Text(k)
			d.Length(k, v.LogGroupNamePrefix, 1, 512)
		case "logGroupNamePattern":
			v.LogGroupNamePattern = d.Text(k)
			d.Length(k, v.LogGroupNamePattern, 0, 512)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 50)
		case "includeLinkedAccounts":
			v.IncludeLinkedAccounts = d.Bool(k)
		case "logGroupClass":
			v.LogGroupClass = d.Enum(k, valuesLogGroupClass, "DELIVERY")
		case "logGroupIdentifiers":
			v.LogGroupIdentifiers = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LogGroupIdentifiers = append(v.LogGroupIdentifiers, *e)
				}
			}
			d.Count(k, len(v.LogGroupIdentifiers), 1, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLogStreamsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "logGroupIdentifier":
			v.LogGroupIdentifier = d.Text(k)
			d.Length(k, v.LogGroupIdentifier, 1, 2048)
		case "logStreamNamePrefix":
			v.LogStreamNamePrefix = d.Text(k)
			d.Length(k, v.LogStreamNamePrefix, 1, 512)
		case "orderBy":
			v.OrderBy = d.Enum(k, valuesOrderBy)
		case "descending":
			v.Descending = d.Bool(k)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMetricFiltersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "filterNamePrefix":
			v.FilterNamePrefix = d.Text(k)
			d.Length(k, v.FilterNamePrefix, 1, 512)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 50)
		case "metricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 0, 255)
		case "metricNamespace":
			v.MetricNamespace = d.Text(k)
			d.Length(k, v.MetricNamespace, 0, 255)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeQueryDefinitionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "queryLanguage":
			v.QueryLanguage = d.Enum(k, valuesQueryLanguage)
		case "queryDefinitionNamePrefix":
			v.QueryDefinitionNamePrefix = d.Text(k)
			d.Length(k, v.QueryDefinitionNamePrefix, 1, 255)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSubscriptionFiltersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "filterNamePrefix":
			v.FilterNamePrefix = d.Text(k)
			d.Length(k, v.FilterNamePrefix, 1, 512)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateKmsKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "resourceIdentifier":
			v.ResourceIdentifier = d.Text(k)
			d.Length(k, v.ResourceIdentifier, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Entity) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "keyAttributes":
			v.KeyAttributes = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.KeyAttributes[name] = *e
				}
			}
			d.Count(k, len(v.KeyAttributes), 2, 4)
		case "attributes":
			v.Attributes = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Attributes[name] = *e
				}
			}
			d.Count(k, len(v.Attributes), 0, 10)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FilterLogEventsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "logGroupIdentifier":
			v.LogGroupIdentifier = d.Text(k)
			d.Length(k, v.LogGroupIdentifier, 1, 2048)
		case "logStreamNames":
			v.LogStreamNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LogStreamNames = append(v.LogStreamNames, *e)
				}
			}
			d.Count(k, len(v.LogStreamNames), 1, 100)
		case "logStreamNamePrefix":
			v.LogStreamNamePrefix = d.Text(k)
			d.Length(k, v.LogStreamNamePrefix, 1, 512)
		case "startTime":
			v.StartTime = d.Int(k, 64)
			d.InRange(k, v.StartTime, 0, 9223372036854775807)
		case "endTime":
			v.EndTime = d.Int(k, 64)
			d.InRange(k, v.EndTime, 0, 9223372036854775807)
		case "filterPattern":
			v.FilterPattern = d.Text(k)
			d.Length(k, v.FilterPattern, 0, 1024)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 10000)
		case "startFromHead":
			d.Default(k, "true")
		case "interleaved":
			v.Interleaved = d.Bool(k)
		case "unmask":
			v.Unmask = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetLogEventsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "logGroupIdentifier":
			v.LogGroupIdentifier = d.Text(k)
			d.Length(k, v.LogGroupIdentifier, 1, 2048)
		case "logStreamName":
			v.LogStreamName = d.Text(k)
			d.Length(k, v.LogStreamName, 1, 512)
		case "startTime":
			v.StartTime = d.Int(k, 64)
			d.InRange(k, v.StartTime, 0, 9223372036854775807)
		case "endTime":
			v.EndTime = d.Int(k, 64)
			d.InRange(k, v.EndTime, 0, 9223372036854775807)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2147483647)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 10000)
		case "startFromHead":
			v.StartFromHead = d.Bool(k)
		case "unmask":
			v.Unmask = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogStreamName != nil, n, "logStreamName")
}

// DecodeQuery implements query.Decodable.
func (v *InputLogEvent) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "timestamp":
			v.Timestamp = d.Int(k, 64)
			d.InRange(k, v.Timestamp, 0, 9223372036854775807)
		case "message":
			v.Message = d.Text(k)
			d.Length(k, v.Message, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Timestamp != nil, n, "timestamp")
	d.Require(v.Message != nil, n, "message")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1011)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsLogGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *MetricTransformation) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "metricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 0, 255)
		case "metricNamespace":
			v.MetricNamespace = d.Text(k)
			d.Length(k, v.MetricNamespace, 0, 255)
		case "metricValue":
			v.MetricValue = d.Text(k)
			d.Length(k, v.MetricValue, 0, 100)
		case "defaultValue":
			v.DefaultValue = d.Float(k)
		case "dimensions":
			v.Dimensions = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Dimensions[name] = *e
				}
			}
		case "unit":
			v.Unit = d.Enum(k, valuesStandardUnit)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MetricName != nil, n, "metricName")
	d.Require(v.MetricNamespace != nil, n, "metricNamespace")
	d.Require(v.MetricValue != nil, n, "metricValue")
}

// DecodeQuery implements query.Decodable.
func (v *PutLogEventsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "logStreamName":
			v.LogStreamName = d.Text(k)
			d.Length(k, v.LogStreamName, 1, 512)
		case "logEvents":
			v.LogEvents = []*InputLogEvent{}
			for k := range d.Items(k, "member") {
				e := new(InputLogEvent)
				e.DecodeQuery(d, k)
				v.LogEvents = append(v.LogEvents, e)
			}
			d.Count(k, len(v.LogEvents), 1, 10000)
		case "sequenceToken":
			v.SequenceToken = d.Text(k)
			d.Length(k, v.SequenceToken, 1, 2147483647)
		case "entity":
			if e := new(Entity); d.Given(e, k) {
				v.Entity = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.LogStreamName != nil, n, "logStreamName")
	d.Require(v.LogEvents != nil, n, "logEvents")
}

// DecodeQuery implements query.Decodable.
func (v *PutLogGroupDeletionProtectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupIdentifier":
			v.LogGroupIdentifier = d.Text(k)
			d.Length(k, v.LogGroupIdentifier, 1, 2048)
		case "deletionProtectionEnabled":
			v.DeletionProtectionEnabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupIdentifier != nil, n, "logGroupIdentifier")
	d.Require(v.DeletionProtectionEnabled != nil, n, "deletionProtectionEnabled")
}

// DecodeQuery implements query.Decodable.
func (v *PutMetricFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "filterName":
			v.FilterName = d.Text(k)
			d.Length(k, v.FilterName, 1, 512)
		case "filterPattern":
			v.FilterPattern = d.Text(k)
			d.Length(k, v.FilterPattern, 0, 1024)
		case "metricTransformations":
			v.MetricTransformations = []*MetricTransformation{}
			for k := range d.Items(k, "member") {
				e := new(MetricTransformation)
				e.DecodeQuery(d, k)
				v.MetricTransformations = append(v.MetricTransformations, e)
			}
			d.Count(k, len(v.MetricTransformations), 1, 1)
		case "applyOnTransformedLogs":
			d.Refuse(k, "false", "0")
		case "fieldSelectionCriteria":
			d.Refuse(k)
		case "emitSystemFieldDimensions":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.FilterName != nil, n, "filterName")
	d.Require(v.FilterPattern != nil, n, "filterPattern")
	d.Require(v.MetricTransformations != nil, n, "metricTransformations")
}

// DecodeQuery implements query.Decodable.
func (v *PutQueryDefinitionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "queryLanguage":
			v.QueryLanguage = d.Enum(k, valuesQueryLanguage)
		case "name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 255)
		case "queryDefinitionId":
			v.QueryDefinitionId = d.Text(k)
			d.Length(k, v.QueryDefinitionId, 1, 256)
		case "logGroupNames":
			v.LogGroupNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LogGroupNames = append(v.LogGroupNames, *e)
				}
			}
		case "queryString":
			v.QueryString = d.Text(k)
			d.Length(k, v.QueryString, 1, 10000)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 36, 128)
		case "parameters":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.QueryString != nil, n, "queryString")
}

// DecodeQuery implements query.Decodable.
func (v *PutRetentionPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "retentionInDays":
			v.RetentionInDays = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.RetentionInDays != nil, n, "retentionInDays")
}

// DecodeQuery implements query.Decodable.
func (v *PutSubscriptionFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "filterName":
			v.FilterName = d.Text(k)
			d.Length(k, v.FilterName, 1, 512)
		case "filterPattern":
			v.FilterPattern = d.Text(k)
			d.Length(k, v.FilterPattern, 0, 1024)
		case "destinationArn":
			v.DestinationArn = d.Text(k)
			d.Length(k, v.DestinationArn, 1, 2147483647)
		case "roleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 1, 2147483647)
		case "distribution":
			v.Distribution = d.Enum(k, valuesDistribution)
		case "applyOnTransformedLogs":
			d.Refuse(k, "false", "0")
		case "fieldSelectionCriteria":
			d.Refuse(k)
		case "emitSystemFields":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.FilterName != nil, n, "filterName")
	d.Require(v.FilterPattern != nil, n, "filterPattern")
	d.Require(v.DestinationArn != nil, n, "destinationArn")
}

// DecodeQuery implements query.Decodable.
func (v *TagLogGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.Tags != nil, n, "tags")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1011)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "tags")
}

// DecodeQuery implements query.Decodable.
func (v *TestMetricFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "filterPattern":
			v.FilterPattern = d.Text(k)
			d.Length(k, v.FilterPattern, 0, 1024)
		case "logEventMessages":
			v.LogEventMessages = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LogEventMessages = append(v.LogEventMessages, *e)
				}
			}
			d.Count(k, len(v.LogEventMessages), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FilterPattern != nil, n, "filterPattern")
	d.Require(v.LogEventMessages != nil, n, "logEventMessages")
}

// DecodeQuery implements query.Decodable.
func (v *UntagLogGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupName":
			v.LogGroupName = d.Text(k)
			d.Length(k, v.LogGroupName, 1, 512)
		case "tags":
			v.Tags = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Tags = append(v.Tags, *e)
				}
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupName != nil, n, "logGroupName")
	d.Require(v.Tags != nil, n, "tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1011)
		case "tagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

var valuesDistribution = []string{"Random", "ByLogStream"}

var valuesLogGroupClass = []string{"STANDARD", "INFREQUENT_ACCESS"}

var valuesOrderBy = []string{"LogStreamName", "LastEventTime"}

var valuesQueryLanguage = []string{"CWLI", "SQL", "PPL"}

var valuesStandardUnit = []string{"Seconds", "Microseconds", "Milliseconds", "Bytes", "Kilobytes", "Megabytes", "Gigabytes", "Terabytes", "Bits", "Kilobits", "Megabits", "Gigabits", "Terabits", "Percent", "Count", "Bytes/Second", "Kilobytes/Second", "Megabytes/Second", "Gigabytes/Second", "Terabytes/Second", "Bits/Second", "Kilobits/Second", "Megabits/Second", "Gigabits/Second", "Terabits/Second", "Count/Second", "None"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateKmsKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateKmsKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLogGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLogGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateLogGroupRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLogStreamRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLogStreamRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLogGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLogGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLogStreamRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLogStreamRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteMetricFilterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteMetricFilterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteQueryDefinitionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteQueryDefinitionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRetentionPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRetentionPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSubscriptionFilterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSubscriptionFilterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLogGroupsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLogGroupsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLogStreamsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLogStreamsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMetricFiltersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMetricFiltersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeQueryDefinitionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeQueryDefinitionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSubscriptionFiltersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSubscriptionFiltersRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateKmsKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateKmsKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *FilterLogEventsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *FilterLogEventsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetLogEventsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetLogEventsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsLogGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsLogGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutLogEventsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutLogEventsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutLogGroupDeletionProtectionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutLogGroupDeletionProtectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutMetricFilterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutMetricFilterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutQueryDefinitionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutQueryDefinitionRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutRetentionPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutRetentionPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutSubscriptionFilterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutSubscriptionFilterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagLogGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagLogGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagLogGroupRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TestMetricFilterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TestMetricFilterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagLogGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagLogGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagLogGroupRequest) RemovedTagKeys() []string { return v.Tags }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }
