// Code generated from gen/models and gen/members/fis.txt; DO NOT EDIT.

package fis

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CreateExperimentTemplateActionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "actionId":
			v.ActionId = d.Text(k)
			d.Length(k, v.ActionId, 0, 128)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "parameters":
			v.Parameters = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Parameters[name] = *e
				}
			}
		case "targets":
			v.Targets = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Targets[name] = *e
				}
			}
		case "startAfter":
			v.StartAfter = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.StartAfter = append(v.StartAfter, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ActionId != nil, n, "actionId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateExperimentTemplateExperimentOptionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "accountTargeting":
			d.Default(k, "single-account")
		case "emptyTargetResolutionMode":
			v.EmptyTargetResolutionMode = d.Enum(k, valuesEmptyTargetResolutionMode)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateExperimentTemplateLogConfigurationInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "cloudWatchLogsConfiguration":
			if e := new(ExperimentTemplateCloudWatchLogsLogConfigurationInput); d.Given(e, k) {
				v.CloudWatchLogsConfiguration = e
			}
		case "s3Configuration":
			d.Refuse(k, "false", "0")
		case "logSchemaVersion":
			v.LogSchemaVersion = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogSchemaVersion != nil, n, "logSchemaVersion")
}

// DecodeQuery implements query.Decodable.
func (v *CreateExperimentTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 1024)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "stopConditions":
			v.StopConditions = []*CreateExperimentTemplateStopConditionInput{}
			for k := range d.Items(k, "") {
				e := new(CreateExperimentTemplateStopConditionInput)
				e.DecodeQuery(d, k)
				v.StopConditions = append(v.StopConditions, e)
			}
		case "targets":
			v.Targets = map[string]*CreateExperimentTemplateTargetInput{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(CreateExperimentTemplateTargetInput)
				e.DecodeQuery(d, k)
				v.Targets[name] = e
			}
		case "actions":
			v.Actions = map[string]*CreateExperimentTemplateActionInput{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(CreateExperimentTemplateActionInput)
				e.DecodeQuery(d, k)
				v.Actions[name] = e
			}
		case "roleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 20, 2048)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), -9223372036854775808, 50)
		case "logConfiguration":
			if e := new(CreateExperimentTemplateLogConfigurationInput); d.Given(e, k) {
				v.LogConfiguration = e
			}
		case "experimentOptions":
			if e := new(CreateExperimentTemplateExperimentOptionsInput); d.Given(e, k) {
				v.ExperimentOptions = e
			}
		case "experimentReportConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientToken != nil, n, "clientToken")
	d.Require(v.Description != nil, n, "description")
	d.Require(v.StopConditions != nil, n, "stopConditions")
	d.Require(v.Actions != nil, n, "actions")
	d.Require(v.RoleArn != nil, n, "roleArn")
}

// DecodeQuery implements query.Decodable.
func (v *CreateExperimentTemplateStopConditionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "source":
			v.Source = d.Text(k)
			d.Length(k, v.Source, 0, 64)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Source != nil, n, "source")
}

// DecodeQuery implements query.Decodable.
func (v *CreateExperimentTemplateTargetInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceType":
			v.ResourceType = d.Text(k)
			d.Length(k, v.ResourceType, 0, 128)
		case "resourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
			d.Count(k, len(v.ResourceArns), 0, 5)
		case "resourceTags":
			v.ResourceTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.ResourceTags[name] = *e
				}
			}
			d.Count(k, len(v.ResourceTags), -9223372036854775808, 50)
		case "filters":
			v.Filters = []*ExperimentTemplateTargetInputFilter{}
			for k := range d.Items(k, "") {
				e := new(ExperimentTemplateTargetInputFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "selectionMode":
			v.SelectionMode = d.Text(k)
			d.Length(k, v.SelectionMode, 0, 64)
		case "parameters":
			v.Parameters = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Parameters[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "resourceType")
	d.Require(v.SelectionMode != nil, n, "selectionMode")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteExperimentTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *ExperimentTemplateCloudWatchLogsLogConfigurationInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "logGroupArn":
			v.LogGroupArn = d.Text(k)
			d.Length(k, v.LogGroupArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LogGroupArn != nil, n, "logGroupArn")
}

// DecodeQuery implements query.Decodable.
func (v *ExperimentTemplateTargetInputFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 0, 256)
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
	d.Require(v.Path != nil, n, "path")
	d.Require(v.Values != nil, n, "values")
}

// DecodeQuery implements query.Decodable.
func (v *GetActionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *GetExperimentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *GetExperimentTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *GetTargetResourceTypeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceType":
			v.ResourceType = d.Text(k)
			d.Length(k, v.ResourceType, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "resourceType")
}

// DecodeQuery implements query.Decodable.
func (v *ListActionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListExperimentResolvedTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.ExperimentId = d.Text(k)
			d.Length(k, v.ExperimentId, 0, 64)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		case "targetName":
			v.TargetName = d.Text(k)
			d.Length(k, v.TargetName, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExperimentId != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *ListExperimentTemplatesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListExperimentsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		case "experimentTemplateId":
			v.ExperimentTemplateId = d.Text(k)
			d.Length(k, v.ExperimentTemplateId, 0, 64)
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
			d.Length(k, v.ResourceArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListTargetResourceTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *StartExperimentExperimentOptionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "actionsMode":
			v.ActionsMode = d.Enum(k, valuesActionsMode)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *StartExperimentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 1024)
		case "experimentTemplateId":
			v.ExperimentTemplateId = d.Text(k)
			d.Length(k, v.ExperimentTemplateId, 0, 64)
		case "experimentOptions":
			if e := new(StartExperimentExperimentOptionsInput); d.Given(e, k) {
				v.ExperimentOptions = e
			}
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), -9223372036854775808, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientToken != nil, n, "clientToken")
	d.Require(v.ExperimentTemplateId != nil, n, "experimentTemplateId")
}

// DecodeQuery implements query.Decodable.
func (v *StopExperimentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 20, 2048)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), -9223372036854775808, 50)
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
			d.Length(k, v.ResourceArn, 20, 2048)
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
}

// DecodeQuery implements query.Decodable.
func (v *UpdateExperimentTemplateActionInputItem) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "actionId":
			v.ActionId = d.Text(k)
			d.Length(k, v.ActionId, 0, 128)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "parameters":
			v.Parameters = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Parameters[name] = *e
				}
			}
		case "targets":
			v.Targets = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Targets[name] = *e
				}
			}
		case "startAfter":
			v.StartAfter = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.StartAfter = append(v.StartAfter, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UpdateExperimentTemplateExperimentOptionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "emptyTargetResolutionMode":
			v.EmptyTargetResolutionMode = d.Enum(k, valuesEmptyTargetResolutionMode)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UpdateExperimentTemplateLogConfigurationInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "cloudWatchLogsConfiguration":
			if e := new(ExperimentTemplateCloudWatchLogsLogConfigurationInput); d.Given(e, k) {
				v.CloudWatchLogsConfiguration = e
			}
		case "s3Configuration":
			d.Refuse(k, "false", "0")
		case "logSchemaVersion":
			v.LogSchemaVersion = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UpdateExperimentTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 0, 64)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "stopConditions":
			v.StopConditions = []*UpdateExperimentTemplateStopConditionInput{}
			for k := range d.Items(k, "") {
				e := new(UpdateExperimentTemplateStopConditionInput)
				e.DecodeQuery(d, k)
				v.StopConditions = append(v.StopConditions, e)
			}
		case "targets":
			v.Targets = map[string]*UpdateExperimentTemplateTargetInput{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(UpdateExperimentTemplateTargetInput)
				e.DecodeQuery(d, k)
				v.Targets[name] = e
			}
		case "actions":
			v.Actions = map[string]*UpdateExperimentTemplateActionInputItem{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(UpdateExperimentTemplateActionInputItem)
				e.DecodeQuery(d, k)
				v.Actions[name] = e
			}
		case "roleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 20, 2048)
		case "logConfiguration":
			if e := new(UpdateExperimentTemplateLogConfigurationInput); d.Given(e, k) {
				v.LogConfiguration = e
			}
		case "experimentOptions":
			if e := new(UpdateExperimentTemplateExperimentOptionsInput); d.Given(e, k) {
				v.ExperimentOptions = e
			}
		case "experimentReportConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "id")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateExperimentTemplateStopConditionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "source":
			v.Source = d.Text(k)
			d.Length(k, v.Source, 0, 64)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Source != nil, n, "source")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateExperimentTemplateTargetInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceType":
			v.ResourceType = d.Text(k)
			d.Length(k, v.ResourceType, 0, 128)
		case "resourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
			d.Count(k, len(v.ResourceArns), 0, 5)
		case "resourceTags":
			v.ResourceTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.ResourceTags[name] = *e
				}
			}
			d.Count(k, len(v.ResourceTags), -9223372036854775808, 50)
		case "filters":
			v.Filters = []*ExperimentTemplateTargetInputFilter{}
			for k := range d.Items(k, "") {
				e := new(ExperimentTemplateTargetInputFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "selectionMode":
			v.SelectionMode = d.Text(k)
			d.Length(k, v.SelectionMode, 0, 64)
		case "parameters":
			v.Parameters = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Parameters[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "resourceType")
	d.Require(v.SelectionMode != nil, n, "selectionMode")
}

var valuesActionsMode = []string{"skip-all", "run-all"}

var valuesEmptyTargetResolutionMode = []string{"fail", "skip"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateExperimentTemplateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateExperimentTemplateRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateExperimentTemplateRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteExperimentTemplateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteExperimentTemplateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetActionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetActionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetExperimentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetExperimentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetExperimentTemplateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetExperimentTemplateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTargetResourceTypeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTargetResourceTypeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListActionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListActionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListExperimentResolvedTargetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListExperimentResolvedTargetsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListExperimentTemplatesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListExperimentTemplatesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListExperimentsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListExperimentsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTargetResourceTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTargetResourceTypesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartExperimentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartExperimentRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *StartExperimentRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StopExperimentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StopExperimentRequest) Idempotency() (token *string, has bool) { return nil, false }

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

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateExperimentTemplateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateExperimentTemplateRequest) Idempotency() (token *string, has bool) { return nil, false }
