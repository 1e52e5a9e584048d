// Code generated from gen/models and gen/members/events.txt; DO NOT EDIT.

package events

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *DeleteRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "Force":
			v.Force = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DisableRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *EnableRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *HttpParameters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PathParameterValues":
			d.Refuse(k)
		case "HeaderParameters":
			v.HeaderParameters = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.HeaderParameters[name] = *e
				}
			}
		case "QueryStringParameters":
			v.QueryStringParameters = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.QueryStringParameters[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InputTransformer) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InputPathsMap":
			v.InputPathsMap = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.InputPathsMap[name] = *e
				}
			}
			d.Count(k, len(v.InputPathsMap), -9223372036854775808, 100)
		case "InputTemplate":
			v.InputTemplate = d.Text(k)
			d.Length(k, v.InputTemplate, 1, 8192)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InputTemplate != nil, n, "InputTemplate")
}

// DecodeQuery implements query.Decodable.
func (v *ListEventBusesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NamePrefix":
			v.NamePrefix = d.Text(k)
			d.Length(k, v.NamePrefix, 1, 256)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 100)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListRuleNamesByTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetArn":
			v.TargetArn = d.Text(k)
			d.Length(k, v.TargetArn, 1, 1600)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetArn != nil, n, "TargetArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NamePrefix":
			v.NamePrefix = d.Text(k)
			d.Length(k, v.NamePrefix, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 100)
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
			d.Length(k, v.ResourceARN, 1, 1600)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
}

// DecodeQuery implements query.Decodable.
func (v *ListTargetsByRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rule":
			v.Rule = d.Text(k)
			d.Length(k, v.Rule, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Rule != nil, n, "Rule")
}

// DecodeQuery implements query.Decodable.
func (v *PutEventsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Entries":
			v.Entries = []*PutEventsRequestEntry{}
			for k := range d.Items(k, "member") {
				e := new(PutEventsRequestEntry)
				e.DecodeQuery(d, k)
				v.Entries = append(v.Entries, e)
			}
			d.Count(k, len(v.Entries), 1, 10)
		case "EndpointId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Entries != nil, n, "Entries")
}

// DecodeQuery implements query.Decodable.
func (v *PutEventsRequestEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Time":
			v.Time = d.Time(k)
		case "Source":
			v.Source = d.Text(k)
		case "Resources":
			v.Resources = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Resources = append(v.Resources, *e)
				}
			}
		case "DetailType":
			v.DetailType = d.Text(k)
		case "Detail":
			v.Detail = d.Text(k)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "TraceHeader":
			v.TraceHeader = d.Text(k)
			d.Length(k, v.TraceHeader, 1, 500)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PutRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 64)
		case "ScheduleExpression":
			v.ScheduleExpression = d.Text(k)
			d.Length(k, v.ScheduleExpression, 0, 256)
		case "EventPattern":
			v.EventPattern = d.Text(k)
			d.Length(k, v.EventPattern, 0, 4096)
		case "State":
			v.State = d.Enum(k, valuesRuleState)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "RoleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 1, 1600)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *PutTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rule":
			v.Rule = d.Text(k)
			d.Length(k, v.Rule, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Rule != nil, n, "Rule")
	d.Require(v.Targets != nil, n, "Targets")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rule":
			v.Rule = d.Text(k)
			d.Length(k, v.Rule, 1, 64)
		case "EventBusName":
			v.EventBusName = d.Text(k)
			d.Length(k, v.EventBusName, 1, 1600)
		case "Ids":
			v.Ids = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Ids = append(v.Ids, *e)
				}
			}
			d.Count(k, len(v.Ids), 1, 100)
		case "Force":
			v.Force = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Rule != nil, n, "Rule")
	d.Require(v.Ids != nil, n, "Ids")
}

// DecodeQuery implements query.Decodable.
func (v *RetryPolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaximumRetryAttempts":
			v.MaximumRetryAttempts = d.Int(k, 32)
			d.InRange(k, v.MaximumRetryAttempts, 0, 185)
		case "MaximumEventAgeInSeconds":
			v.MaximumEventAgeInSeconds = d.Int(k, 32)
			d.InRange(k, v.MaximumEventAgeInSeconds, 60, 86400)
		default:
			d.Unknown(k)
		}
	}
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
			d.Length(k, v.ResourceARN, 1, 1600)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *Target) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 1, 64)
		case "Arn":
			v.Arn = d.Text(k)
			d.Length(k, v.Arn, 1, 1600)
		case "RoleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 1, 1600)
		case "Input":
			v.Input = d.Text(k)
			d.Length(k, v.Input, 0, 8192)
		case "InputPath":
			v.InputPath = d.Text(k)
			d.Length(k, v.InputPath, 0, 256)
		case "InputTransformer":
			if e := new(InputTransformer); d.Given(e, k) {
				v.InputTransformer = e
			}
		case "KinesisParameters":
			d.Refuse(k, "false", "0")
		case "RunCommandParameters":
			d.Refuse(k, "false", "0")
		case "EcsParameters":
			d.Refuse(k, "false", "0")
		case "BatchParameters":
			d.Refuse(k, "false", "0")
		case "SqsParameters":
			d.Refuse(k, "false", "0")
		case "HttpParameters":
			if e := new(HttpParameters); d.Given(e, k) {
				v.HttpParameters = e
			}
		case "RedshiftDataParameters":
			d.Refuse(k, "false", "0")
		case "SageMakerPipelineParameters":
			d.Refuse(k, "false", "0")
		case "DeadLetterConfig":
			d.Refuse(k, "false", "0")
		case "RetryPolicy":
			if e := new(RetryPolicy); d.Given(e, k) {
				v.RetryPolicy = e
			}
		case "AppSyncParameters":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
	d.Require(v.Arn != nil, n, "Arn")
}

// DecodeQuery implements query.Decodable.
func (v *TestEventPatternRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EventPattern":
			v.EventPattern = d.Text(k)
			d.Length(k, v.EventPattern, 0, 4096)
		case "Event":
			v.Event = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.EventPattern != nil, n, "EventPattern")
	d.Require(v.Event != nil, n, "Event")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1600)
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

var valuesRuleState = []string{"ENABLED", "DISABLED", "ENABLED_WITH_ALL_CLOUDTRAIL_MANAGEMENT_EVENTS"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListEventBusesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListEventBusesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRuleNamesByTargetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRuleNamesByTargetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRulesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRulesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTargetsByRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTargetsByRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutEventsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutEventsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutRuleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutTargetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutTargetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveTargetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveTargetsRequest) Idempotency() (token *string, has bool) { return nil, false }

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
func (v *TestEventPatternRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TestEventPatternRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }
