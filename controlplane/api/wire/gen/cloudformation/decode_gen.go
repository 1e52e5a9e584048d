// Code generated from gen/models and gen/members/cloudformation.txt; DO NOT EDIT.

package cloudformation

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CancelUpdateStackInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *ContinueUpdateRollbackInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 20, 2048)
		case "ResourcesToSkip":
			v.ResourcesToSkip = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourcesToSkip = append(v.ResourcesToSkip, *e)
				}
			}
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateChangeSetInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "TemplateBody":
			v.TemplateBody = d.Text(k)
			d.Length(k, v.TemplateBody, 1, 2147483647)
		case "TemplateURL":
			v.TemplateURL = d.Text(k)
			d.Length(k, v.TemplateURL, 1, 5120)
		case "UsePreviousTemplate":
			v.UsePreviousTemplate = d.Bool(k)
		case "Parameters":
			v.Parameters = []*Parameter{}
			for k := range d.Items(k, "member") {
				e := new(Parameter)
				e.DecodeQuery(d, k)
				v.Parameters = append(v.Parameters, e)
			}
		case "Capabilities":
			v.Capabilities = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCapability); e != nil {
					v.Capabilities = append(v.Capabilities, *e)
				}
			}
		case "ResourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 20, 2048)
		case "RollbackConfiguration":
			d.Default(k, "0")
		case "NotificationARNs":
			v.NotificationARNs = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotificationARNs = append(v.NotificationARNs, *e)
				}
			}
			d.Count(k, len(v.NotificationARNs), 0, 5)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		case "ChangeSetName":
			v.ChangeSetName = d.Text(k)
			d.Length(k, v.ChangeSetName, 1, 128)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "ChangeSetType":
			v.ChangeSetType = d.Enum(k, valuesChangeSetType, "IMPORT")
		case "ResourcesToImport":
			d.Refuse(k, "false", "0")
		case "IncludeNestedStacks":
			v.IncludeNestedStacks = d.Bool(k)
		case "OnStackFailure":
			v.OnStackFailure = d.Enum(k, valuesOnStackFailure)
		case "ImportExistingResources":
			v.ImportExistingResources = d.Bool(k)
		case "DeploymentMode":
			d.Refuse(k)
		case "DeploymentConfig":
			d.Default(k, "STANDARD", "false")
		case "DisableValidation":
			v.DisableValidation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
	d.Require(v.ChangeSetName != nil, n, "ChangeSetName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateStackInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "TemplateBody":
			v.TemplateBody = d.Text(k)
			d.Length(k, v.TemplateBody, 1, 2147483647)
		case "TemplateURL":
			v.TemplateURL = d.Text(k)
			d.Length(k, v.TemplateURL, 1, 5120)
		case "Parameters":
			v.Parameters = []*Parameter{}
			for k := range d.Items(k, "member") {
				e := new(Parameter)
				e.DecodeQuery(d, k)
				v.Parameters = append(v.Parameters, e)
			}
		case "DisableRollback":
			v.DisableRollback = d.Bool(k)
		case "RollbackConfiguration":
			d.Default(k, "0")
		case "TimeoutInMinutes":
			v.TimeoutInMinutes = d.Int(k, 32)
			d.InRange(k, v.TimeoutInMinutes, 1, 9223372036854775807)
		case "NotificationARNs":
			v.NotificationARNs = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotificationARNs = append(v.NotificationARNs, *e)
				}
			}
			d.Count(k, len(v.NotificationARNs), 0, 5)
		case "Capabilities":
			v.Capabilities = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCapability); e != nil {
					v.Capabilities = append(v.Capabilities, *e)
				}
			}
		case "ResourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 20, 2048)
		case "OnFailure":
			v.OnFailure = d.Enum(k, valuesOnFailure)
		case "StackPolicyBody":
			v.StackPolicyBody = d.Text(k)
			d.Length(k, v.StackPolicyBody, 1, 16384)
		case "StackPolicyURL":
			v.StackPolicyURL = d.Text(k)
			d.Length(k, v.StackPolicyURL, 1, 5120)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		case "EnableTerminationProtection":
			v.EnableTerminationProtection = d.Bool(k)
		case "RetainExceptOnCreate":
			v.RetainExceptOnCreate = d.Bool(k)
		case "DeploymentConfig":
			d.Default(k, "STANDARD", "false")
		case "DisableValidation":
			v.DisableValidation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteChangeSetInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ChangeSetName":
			v.ChangeSetName = d.Text(k)
			d.Length(k, v.ChangeSetName, 1, 1600)
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ChangeSetName != nil, n, "ChangeSetName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteStackInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "RetainResources":
			v.RetainResources = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RetainResources = append(v.RetainResources, *e)
				}
			}
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 20, 2048)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		case "DeletionMode":
			v.DeletionMode = d.Enum(k, valuesDeletionMode)
		case "DeploymentConfig":
			d.Default(k, "STANDARD", "false")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAccountLimitsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeChangeSetInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ChangeSetName":
			v.ChangeSetName = d.Text(k)
			d.Length(k, v.ChangeSetName, 1, 1600)
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		case "IncludePropertyValues":
			v.IncludePropertyValues = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ChangeSetName != nil, n, "ChangeSetName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeEventsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "ChangeSetName":
			v.ChangeSetName = d.Text(k)
			d.Length(k, v.ChangeSetName, 1, 1600)
		case "OperationId":
			d.Refuse(k)
		case "Filters":
			if e := new(EventFilter); d.Given(e, k) {
				v.Filters = e
			}
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStackDriftDetectionStatusInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackDriftDetectionId":
			v.StackDriftDetectionId = d.Text(k)
			d.Length(k, v.StackDriftDetectionId, 1, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackDriftDetectionId != nil, n, "StackDriftDetectionId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStackEventsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStackResourceDriftsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "StackResourceDriftStatusFilters":
			v.StackResourceDriftStatusFilters = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesStackResourceDriftStatus); e != nil {
					v.StackResourceDriftStatusFilters = append(v.StackResourceDriftStatusFilters, *e)
				}
			}
			d.Count(k, len(v.StackResourceDriftStatusFilters), 1, 4)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStackResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "LogicalResourceId":
			v.LogicalResourceId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
	d.Require(v.LogicalResourceId != nil, n, "LogicalResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStackResourcesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "LogicalResourceId":
			v.LogicalResourceId = d.Text(k)
		case "PhysicalResourceId":
			v.PhysicalResourceId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStacksInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DetectStackDriftInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "LogicalResourceIds":
			v.LogicalResourceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LogicalResourceIds = append(v.LogicalResourceIds, *e)
				}
			}
			d.Count(k, len(v.LogicalResourceIds), 1, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *DetectStackResourceDriftInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "LogicalResourceId":
			v.LogicalResourceId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
	d.Require(v.LogicalResourceId != nil, n, "LogicalResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *EventFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FailedEvents":
			v.FailedEvents = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ExecuteChangeSetInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ChangeSetName":
			v.ChangeSetName = d.Text(k)
			d.Length(k, v.ChangeSetName, 1, 1600)
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		case "DisableRollback":
			v.DisableRollback = d.Bool(k)
		case "RetainExceptOnCreate":
			v.RetainExceptOnCreate = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ChangeSetName != nil, n, "ChangeSetName")
}

// DecodeQuery implements query.Decodable.
func (v *GetStackPolicyInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *GetTemplateInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "ChangeSetName":
			v.ChangeSetName = d.Text(k)
			d.Length(k, v.ChangeSetName, 1, 1600)
		case "TemplateStage":
			v.TemplateStage = d.Enum(k, valuesTemplateStage)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetTemplateSummaryInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TemplateBody":
			v.TemplateBody = d.Text(k)
			d.Length(k, v.TemplateBody, 1, 2147483647)
		case "TemplateURL":
			v.TemplateURL = d.Text(k)
			d.Length(k, v.TemplateURL, 1, 5120)
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "StackSetName":
			d.Refuse(k)
		case "CallAs":
			d.Default(k, "SELF")
		case "TemplateSummaryConfig":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListChangeSetsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *ListExportsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListImportsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExportName":
			v.ExportName = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExportName != nil, n, "ExportName")
}

// DecodeQuery implements query.Decodable.
func (v *ListStackResourcesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *ListStacksInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 1024)
		case "StackStatusFilter":
			v.StackStatusFilter = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesStackStatus); e != nil {
					v.StackStatusFilter = append(v.StackStatusFilter, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Parameter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ParameterKey":
			v.ParameterKey = d.Text(k)
		case "ParameterValue":
			v.ParameterValue = d.Text(k)
		case "UsePreviousValue":
			v.UsePreviousValue = d.Bool(k)
		case "ResolvedValue":
			v.ResolvedValue = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RollbackStackInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 20, 2048)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		case "RetainExceptOnCreate":
			v.RetainExceptOnCreate = d.Bool(k)
		case "DeploymentConfig":
			d.Default(k, "STANDARD", "false")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *SetStackPolicyInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "StackPolicyBody":
			v.StackPolicyBody = d.Text(k)
			d.Length(k, v.StackPolicyBody, 1, 16384)
		case "StackPolicyURL":
			v.StackPolicyURL = d.Text(k)
			d.Length(k, v.StackPolicyURL, 1, 5120)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *SignalResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		case "LogicalResourceId":
			v.LogicalResourceId = d.Text(k)
		case "UniqueId":
			v.UniqueId = d.Text(k)
			d.Length(k, v.UniqueId, 1, 64)
		case "Status":
			v.Status = d.Enum(k, valuesResourceSignalStatus)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
	d.Require(v.LogicalResourceId != nil, n, "LogicalResourceId")
	d.Require(v.UniqueId != nil, n, "UniqueId")
	d.Require(v.Status != nil, n, "Status")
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
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateStackInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StackName":
			v.StackName = d.Text(k)
		case "TemplateBody":
			v.TemplateBody = d.Text(k)
			d.Length(k, v.TemplateBody, 1, 2147483647)
		case "TemplateURL":
			v.TemplateURL = d.Text(k)
			d.Length(k, v.TemplateURL, 1, 5120)
		case "UsePreviousTemplate":
			v.UsePreviousTemplate = d.Bool(k)
		case "StackPolicyDuringUpdateBody":
			v.StackPolicyDuringUpdateBody = d.Text(k)
			d.Length(k, v.StackPolicyDuringUpdateBody, 1, 16384)
		case "StackPolicyDuringUpdateURL":
			v.StackPolicyDuringUpdateURL = d.Text(k)
			d.Length(k, v.StackPolicyDuringUpdateURL, 1, 5120)
		case "Parameters":
			v.Parameters = []*Parameter{}
			for k := range d.Items(k, "member") {
				e := new(Parameter)
				e.DecodeQuery(d, k)
				v.Parameters = append(v.Parameters, e)
			}
		case "Capabilities":
			v.Capabilities = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCapability); e != nil {
					v.Capabilities = append(v.Capabilities, *e)
				}
			}
		case "ResourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 20, 2048)
		case "RollbackConfiguration":
			d.Default(k, "0")
		case "StackPolicyBody":
			v.StackPolicyBody = d.Text(k)
			d.Length(k, v.StackPolicyBody, 1, 16384)
		case "StackPolicyURL":
			v.StackPolicyURL = d.Text(k)
			d.Length(k, v.StackPolicyURL, 1, 5120)
		case "NotificationARNs":
			v.NotificationARNs = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotificationARNs = append(v.NotificationARNs, *e)
				}
			}
			d.Count(k, len(v.NotificationARNs), 0, 5)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		case "DisableRollback":
			v.DisableRollback = d.Bool(k)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 1, 128)
		case "RetainExceptOnCreate":
			v.RetainExceptOnCreate = d.Bool(k)
		case "DeploymentConfig":
			d.Default(k, "STANDARD", "false")
		case "DisableValidation":
			v.DisableValidation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateTerminationProtectionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnableTerminationProtection":
			v.EnableTerminationProtection = d.Bool(k)
		case "StackName":
			v.StackName = d.Text(k)
			d.Length(k, v.StackName, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.EnableTerminationProtection != nil, n, "EnableTerminationProtection")
	d.Require(v.StackName != nil, n, "StackName")
}

// DecodeQuery implements query.Decodable.
func (v *ValidateTemplateInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TemplateBody":
			v.TemplateBody = d.Text(k)
			d.Length(k, v.TemplateBody, 1, 2147483647)
		case "TemplateURL":
			v.TemplateURL = d.Text(k)
			d.Length(k, v.TemplateURL, 1, 5120)
		default:
			d.Unknown(k)
		}
	}
}

var valuesCapability = []string{"CAPABILITY_IAM", "CAPABILITY_NAMED_IAM", "CAPABILITY_AUTO_EXPAND"}

var valuesChangeSetType = []string{"CREATE", "UPDATE"}

var valuesDeletionMode = []string{"STANDARD", "FORCE_DELETE_STACK"}

var valuesOnFailure = []string{"DO_NOTHING", "ROLLBACK", "DELETE"}

var valuesOnStackFailure = []string{"DO_NOTHING", "ROLLBACK", "DELETE"}

var valuesResourceSignalStatus = []string{"SUCCESS", "FAILURE"}

var valuesStackResourceDriftStatus = []string{"IN_SYNC", "MODIFIED", "DELETED", "NOT_CHECKED", "UNKNOWN", "UNSUPPORTED"}

var valuesStackStatus = []string{"CREATE_IN_PROGRESS", "CREATE_FAILED", "CREATE_COMPLETE", "ROLLBACK_IN_PROGRESS", "ROLLBACK_FAILED", "ROLLBACK_COMPLETE", "DELETE_IN_PROGRESS", "DELETE_FAILED", "DELETE_COMPLETE", "UPDATE_IN_PROGRESS", "UPDATE_COMPLETE_CLEANUP_IN_PROGRESS", "UPDATE_COMPLETE", "UPDATE_FAILED", "UPDATE_ROLLBACK_IN_PROGRESS", "UPDATE_ROLLBACK_FAILED", "UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS", "UPDATE_ROLLBACK_COMPLETE", "REVIEW_IN_PROGRESS", "IMPORT_IN_PROGRESS", "IMPORT_COMPLETE", "IMPORT_ROLLBACK_IN_PROGRESS", "IMPORT_ROLLBACK_FAILED", "IMPORT_ROLLBACK_COMPLETE"}

var valuesTemplateStage = []string{"Original", "Processed"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelUpdateStackInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelUpdateStackInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ContinueUpdateRollbackInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ContinueUpdateRollbackInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateChangeSetInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateChangeSetInput) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateChangeSetInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateStackInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateStackInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateStackInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteChangeSetInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteChangeSetInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteStackInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteStackInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAccountLimitsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAccountLimitsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeChangeSetInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeChangeSetInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeEventsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeEventsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStackDriftDetectionStatusInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStackDriftDetectionStatusInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStackEventsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStackEventsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStackResourceDriftsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStackResourceDriftsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStackResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStackResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStackResourcesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStackResourcesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStacksInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStacksInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetectStackDriftInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetectStackDriftInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetectStackResourceDriftInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetectStackResourceDriftInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ExecuteChangeSetInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ExecuteChangeSetInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetStackPolicyInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetStackPolicyInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTemplateInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTemplateInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTemplateSummaryInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTemplateSummaryInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListChangeSetsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListChangeSetsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListExportsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListExportsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImportsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImportsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListStackResourcesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListStackResourcesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListStacksInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListStacksInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RollbackStackInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RollbackStackInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetStackPolicyInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetStackPolicyInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SignalResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SignalResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateStackInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateStackInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *UpdateStackInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateTerminationProtectionInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateTerminationProtectionInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ValidateTemplateInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ValidateTemplateInput) Idempotency() (token *string, has bool) { return nil, false }
