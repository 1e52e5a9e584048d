// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AddTagsToResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeForTagging)
		case "ResourceId":
			v.ResourceId = d.Text(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *AssociationExecutionFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesAssociationExecutionFilterKey)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 2147483647)
		case "Type":
			v.Type = d.Enum(k, valuesAssociationFilterOperatorType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *AssociationExecutionTargetsFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesAssociationExecutionTargetsFilterKey)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *AssociationFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "key":
			v.Key = d.Enum(k, valuesAssociationFilterKey)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "key")
	d.Require(v.Value != nil, n, "value")
}

// DecodeQuery implements query.Decodable.
func (v *AutomationExecutionFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesAutomationExecutionFilterKey)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *CancelCommandRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CommandId":
			v.CommandId = d.Text(k)
			d.Length(k, v.CommandId, 36, 36)
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
			d.Count(k, len(v.InstanceIds), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CommandId != nil, n, "CommandId")
}

// DecodeQuery implements query.Decodable.
func (v *CancelMaintenanceWindowExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowExecutionId":
			v.WindowExecutionId = d.Text(k)
			d.Length(k, v.WindowExecutionId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowExecutionId != nil, n, "WindowExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *CloudWatchOutputConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CloudWatchLogGroupName":
			v.CloudWatchLogGroupName = d.Text(k)
			d.Length(k, v.CloudWatchLogGroupName, 1, 512)
		case "CloudWatchOutputEnabled":
			v.CloudWatchOutputEnabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CommandFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "key":
			v.Key = d.Enum(k, valuesCommandFilterKey)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "key")
	d.Require(v.Value != nil, n, "value")
}

// DecodeQuery implements query.Decodable.
func (v *ComplianceStringFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 200)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 20)
		case "Type":
			v.Type = d.Enum(k, valuesComplianceQueryOperatorType)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsParameterValueList []string
				itemsParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsParameterValueList = append(itemsParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsParameterValueList
			}
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "ScheduleExpression":
			v.ScheduleExpression = d.Text(k)
			d.Length(k, v.ScheduleExpression, 1, 256)
		case "OutputLocation":
			d.Refuse(k, "false", "0")
		case "AssociationName":
			v.AssociationName = d.Text(k)
		case "AutomationTargetParameterName":
			d.Refuse(k)
		case "MaxErrors":
			v.MaxErrors = d.Text(k)
			d.Length(k, v.MaxErrors, 1, 7)
		case "MaxConcurrency":
			v.MaxConcurrency = d.Text(k)
			d.Length(k, v.MaxConcurrency, 1, 7)
		case "ComplianceSeverity":
			v.ComplianceSeverity = d.Enum(k, valuesAssociationComplianceSeverity)
		case "SyncCompliance":
			d.Default(k, "AUTO")
		case "ApplyOnlyAtCronInterval":
			v.ApplyOnlyAtCronInterval = d.Bool(k)
		case "CalendarNames":
			d.Refuse(k)
		case "TargetLocations":
			d.Refuse(k, "false", "0")
		case "ScheduleOffset":
			d.Refuse(k, "false", "0")
		case "Duration":
			d.Refuse(k, "false", "0")
		case "TargetMaps":
			d.Refuse(k, "false", "0")
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		case "AlarmConfiguration":
			d.Refuse(k, "false", "0")
		case "AssociationDispatchAssumeRole":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *CreateDocumentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Content":
			v.Content = d.Text(k)
			d.Length(k, v.Content, 1, 2147483647)
		case "Requires":
			d.Refuse(k, "false", "0")
		case "Attachments":
			d.Refuse(k, "false", "0")
		case "Name":
			v.Name = d.Text(k)
		case "DisplayName":
			v.DisplayName = d.Text(k)
			d.Length(k, v.DisplayName, 0, 1024)
		case "VersionName":
			v.VersionName = d.Text(k)
		case "DocumentType":
			v.DocumentType = d.Enum(k, valuesDocumentType)
		case "DocumentFormat":
			v.DocumentFormat = d.Enum(k, valuesDocumentFormat)
		case "TargetType":
			v.TargetType = d.Text(k)
			d.Length(k, v.TargetType, 0, 200)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Content != nil, n, "Content")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *CreateMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 3, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 128)
		case "StartDate":
			v.StartDate = d.Text(k)
		case "EndDate":
			v.EndDate = d.Text(k)
		case "Schedule":
			v.Schedule = d.Text(k)
			d.Length(k, v.Schedule, 1, 256)
		case "ScheduleTimezone":
			v.ScheduleTimezone = d.Text(k)
		case "ScheduleOffset":
			v.ScheduleOffset = d.Int(k, 32)
			d.InRange(k, v.ScheduleOffset, 1, 6)
		case "Duration":
			v.Duration = d.Int(k, 32)
			d.InRange(k, v.Duration, 1, 24)
		case "Cutoff":
			v.Cutoff = d.Int(k, 32)
			d.InRange(k, v.Cutoff, 0, 23)
		case "AllowUnassociatedTargets":
			v.AllowUnassociatedTargets = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Schedule != nil, n, "Schedule")
	d.Require(v.Duration != nil, n, "Duration")
	d.Require(v.Cutoff != nil, n, "Cutoff")
	d.Require(v.AllowUnassociatedTargets != nil, n, "AllowUnassociatedTargets")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "AssociationId":
			v.AssociationId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteDocumentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "VersionName":
			v.VersionName = d.Text(k)
		case "Force":
			v.Force = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteParameterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteParametersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Names":
			v.Names = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
			d.Count(k, len(v.Names), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Names != nil, n, "Names")
}

// DecodeQuery implements query.Decodable.
func (v *DeregisterTargetFromMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "WindowTargetId":
			v.WindowTargetId = d.Text(k)
			d.Length(k, v.WindowTargetId, 36, 36)
		case "Safe":
			v.Safe = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.WindowTargetId != nil, n, "WindowTargetId")
}

// DecodeQuery implements query.Decodable.
func (v *DeregisterTaskFromMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "WindowTaskId":
			v.WindowTaskId = d.Text(k)
			d.Length(k, v.WindowTaskId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.WindowTaskId != nil, n, "WindowTaskId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAssociationExecutionTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.Text(k)
		case "ExecutionId":
			v.ExecutionId = d.Text(k)
		case "Filters":
			v.Filters = []*AssociationExecutionTargetsFilter{}
			for k := range d.Items(k, "member") {
				e := new(AssociationExecutionTargetsFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 2147483647)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
	d.Require(v.ExecutionId != nil, n, "ExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAssociationExecutionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.Text(k)
		case "Filters":
			v.Filters = []*AssociationExecutionFilter{}
			for k := range d.Items(k, "member") {
				e := new(AssociationExecutionFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 2147483647)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "AssociationId":
			v.AssociationId = d.Text(k)
		case "AssociationVersion":
			v.AssociationVersion = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAutomationExecutionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*AutomationExecutionFilter{}
			for k := range d.Items(k, "member") {
				e := new(AutomationExecutionFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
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
func (v *DescribeAutomationStepExecutionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutomationExecutionId":
			v.AutomationExecutionId = d.Text(k)
			d.Length(k, v.AutomationExecutionId, 36, 36)
		case "Filters":
			v.Filters = []*StepExecutionFilter{}
			for k := range d.Items(k, "member") {
				e := new(StepExecutionFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 6)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "ReverseOrder":
			v.ReverseOrder = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutomationExecutionId != nil, n, "AutomationExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeDocumentPermissionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "PermissionType":
			v.PermissionType = d.Enum(k, valuesDocumentPermissionType)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 200)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.PermissionType != nil, n, "PermissionType")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeDocumentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "VersionName":
			v.VersionName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceInformationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceInformationFilterList":
			v.InstanceInformationFilterList = []*InstanceInformationFilter{}
			for k := range d.Items(k, "member") {
				e := new(InstanceInformationFilter)
				e.DecodeQuery(d, k)
				v.InstanceInformationFilterList = append(v.InstanceInformationFilterList, e)
			}
		case "Filters":
			v.Filters = []*InstanceInformationStringFilter{}
			for k := range d.Items(k, "member") {
				e := new(InstanceInformationStringFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstancePatchStatesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
			d.Count(k, len(v.InstanceIds), 0, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceIds != nil, n, "InstanceIds")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstancePatchesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "Filters":
			v.Filters = []*PatchOrchestratorFilter{}
			for k := range d.Items(k, "member") {
				e := new(PatchOrchestratorFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowExecutionTaskInvocationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowExecutionId":
			v.WindowExecutionId = d.Text(k)
			d.Length(k, v.WindowExecutionId, 36, 36)
		case "TaskId":
			v.TaskId = d.Text(k)
			d.Length(k, v.TaskId, 36, 36)
		case "Filters":
			v.Filters = []*MaintenanceWindowFilter{}
			for k := range d.Items(k, "member") {
				e := new(MaintenanceWindowFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowExecutionId != nil, n, "WindowExecutionId")
	d.Require(v.TaskId != nil, n, "TaskId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowExecutionTasksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowExecutionId":
			v.WindowExecutionId = d.Text(k)
			d.Length(k, v.WindowExecutionId, 36, 36)
		case "Filters":
			v.Filters = []*MaintenanceWindowFilter{}
			for k := range d.Items(k, "member") {
				e := new(MaintenanceWindowFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowExecutionId != nil, n, "WindowExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowExecutionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "Filters":
			v.Filters = []*MaintenanceWindowFilter{}
			for k := range d.Items(k, "member") {
				e := new(MaintenanceWindowFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowScheduleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesMaintenanceWindowResourceType, "RESOURCE_GROUP")
		case "Filters":
			v.Filters = []*PatchOrchestratorFilter{}
			for k := range d.Items(k, "member") {
				e := new(PatchOrchestratorFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "Filters":
			v.Filters = []*MaintenanceWindowFilter{}
			for k := range d.Items(k, "member") {
				e := new(MaintenanceWindowFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowTasksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "Filters":
			v.Filters = []*MaintenanceWindowFilter{}
			for k := range d.Items(k, "member") {
				e := new(MaintenanceWindowFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowsForTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesMaintenanceWindowResourceType, "RESOURCE_GROUP")
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Targets != nil, n, "Targets")
	d.Require(v.ResourceType != nil, n, "ResourceType")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMaintenanceWindowsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*MaintenanceWindowFilter{}
			for k := range d.Items(k, "member") {
				e := new(MaintenanceWindowFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 5)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 10, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeParametersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*ParametersFilter{}
			for k := range d.Items(k, "member") {
				e := new(ParametersFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ParameterFilters":
			v.ParameterFilters = []*ParameterStringFilter{}
			for k := range d.Items(k, "member") {
				e := new(ParameterStringFilter)
				e.DecodeQuery(d, k)
				v.ParameterFilters = append(v.ParameterFilters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Shared":
			v.Shared = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSessionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "State":
			v.State = d.Enum(k, valuesSessionState)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 200)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Filters":
			v.Filters = []*SessionFilter{}
			for k := range d.Items(k, "member") {
				e := new(SessionFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 6)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.State != nil, n, "State")
}

// DecodeQuery implements query.Decodable.
func (v *DocumentFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "key":
			v.Key = d.Enum(k, valuesDocumentFilterKey)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "key")
	d.Require(v.Value != nil, n, "value")
}

// DecodeQuery implements query.Decodable.
func (v *DocumentKeyValuesFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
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
func (v *GetAutomationExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutomationExecutionId":
			v.AutomationExecutionId = d.Text(k)
			d.Length(k, v.AutomationExecutionId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutomationExecutionId != nil, n, "AutomationExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *GetCommandInvocationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CommandId":
			v.CommandId = d.Text(k)
			d.Length(k, v.CommandId, 36, 36)
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "PluginName":
			v.PluginName = d.Text(k)
			d.Length(k, v.PluginName, 4, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CommandId != nil, n, "CommandId")
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *GetConnectionStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Target":
			v.Target = d.Text(k)
			d.Length(k, v.Target, 1, 400)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Target != nil, n, "Target")
}

// DecodeQuery implements query.Decodable.
func (v *GetDocumentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "VersionName":
			v.VersionName = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "DocumentFormat":
			v.DocumentFormat = d.Enum(k, valuesDocumentFormat)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetMaintenanceWindowExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowExecutionId":
			v.WindowExecutionId = d.Text(k)
			d.Length(k, v.WindowExecutionId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowExecutionId != nil, n, "WindowExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *GetMaintenanceWindowExecutionTaskInvocationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowExecutionId":
			v.WindowExecutionId = d.Text(k)
			d.Length(k, v.WindowExecutionId, 36, 36)
		case "TaskId":
			v.TaskId = d.Text(k)
			d.Length(k, v.TaskId, 36, 36)
		case "InvocationId":
			v.InvocationId = d.Text(k)
			d.Length(k, v.InvocationId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowExecutionId != nil, n, "WindowExecutionId")
	d.Require(v.TaskId != nil, n, "TaskId")
	d.Require(v.InvocationId != nil, n, "InvocationId")
}

// DecodeQuery implements query.Decodable.
func (v *GetMaintenanceWindowExecutionTaskRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowExecutionId":
			v.WindowExecutionId = d.Text(k)
			d.Length(k, v.WindowExecutionId, 36, 36)
		case "TaskId":
			v.TaskId = d.Text(k)
			d.Length(k, v.TaskId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowExecutionId != nil, n, "WindowExecutionId")
	d.Require(v.TaskId != nil, n, "TaskId")
}

// DecodeQuery implements query.Decodable.
func (v *GetMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
}

// DecodeQuery implements query.Decodable.
func (v *GetMaintenanceWindowTaskRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "WindowTaskId":
			v.WindowTaskId = d.Text(k)
			d.Length(k, v.WindowTaskId, 36, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.WindowTaskId != nil, n, "WindowTaskId")
}

// DecodeQuery implements query.Decodable.
func (v *GetParameterHistoryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetParameterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetParametersByPathRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 2048)
		case "Recursive":
			v.Recursive = d.Bool(k)
		case "ParameterFilters":
			v.ParameterFilters = []*ParameterStringFilter{}
			for k := range d.Items(k, "member") {
				e := new(ParameterStringFilter)
				e.DecodeQuery(d, k)
				v.ParameterFilters = append(v.ParameterFilters, e)
			}
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 10)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Path != nil, n, "Path")
}

// DecodeQuery implements query.Decodable.
func (v *GetParametersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Names":
			v.Names = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
			d.Count(k, len(v.Names), 1, 10)
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Names != nil, n, "Names")
}

// DecodeQuery implements query.Decodable.
func (v *InstanceInformationFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "key":
			v.Key = d.Enum(k, valuesInstanceInformationFilterKey)
		case "valueSet":
			v.ValueSet = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ValueSet = append(v.ValueSet, *e)
				}
			}
			d.Count(k, len(v.ValueSet), 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "key")
	d.Require(v.ValueSet != nil, n, "valueSet")
}

// DecodeQuery implements query.Decodable.
func (v *InstanceInformationStringFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 2147483647)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *InventoryFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 200)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 40)
		case "Type":
			v.Type = d.Enum(k, valuesInventoryQueryOperatorType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *LabelParameterVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "ParameterVersion":
			v.ParameterVersion = d.Int(k, 64)
		case "Labels":
			v.Labels = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Labels = append(v.Labels, *e)
				}
			}
			d.Count(k, len(v.Labels), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Labels != nil, n, "Labels")
}

// DecodeQuery implements query.Decodable.
func (v *ListAssociationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationFilterList":
			v.AssociationFilterList = []*AssociationFilter{}
			for k := range d.Items(k, "member") {
				e := new(AssociationFilter)
				e.DecodeQuery(d, k)
				v.AssociationFilterList = append(v.AssociationFilterList, e)
			}
			d.Count(k, len(v.AssociationFilterList), 1, 2147483647)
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
func (v *ListCommandInvocationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CommandId":
			v.CommandId = d.Text(k)
			d.Length(k, v.CommandId, 36, 36)
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Filters":
			v.Filters = []*CommandFilter{}
			for k := range d.Items(k, "member") {
				e := new(CommandFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 5)
		case "Details":
			v.Details = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListCommandsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CommandId":
			v.CommandId = d.Text(k)
			d.Length(k, v.CommandId, 36, 36)
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Filters":
			v.Filters = []*CommandFilter{}
			for k := range d.Items(k, "member") {
				e := new(CommandFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 5)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListComplianceItemsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*ComplianceStringFilter{}
			for k := range d.Items(k, "member") {
				e := new(ComplianceStringFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ResourceIds":
			v.ResourceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceIds = append(v.ResourceIds, *e)
				}
			}
			d.Count(k, len(v.ResourceIds), 1, 2147483647)
		case "ResourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 1, 2147483647)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListDocumentVersionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *ListDocumentsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DocumentFilterList":
			v.DocumentFilterList = []*DocumentFilter{}
			for k := range d.Items(k, "member") {
				e := new(DocumentFilter)
				e.DecodeQuery(d, k)
				v.DocumentFilterList = append(v.DocumentFilterList, e)
			}
			d.Count(k, len(v.DocumentFilterList), 1, 2147483647)
		case "Filters":
			v.Filters = []*DocumentKeyValuesFilter{}
			for k := range d.Items(k, "member") {
				e := new(DocumentKeyValuesFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 6)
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
func (v *ListInventoryEntriesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
		case "TypeName":
			v.TypeName = d.Text(k)
			d.Length(k, v.TypeName, 1, 100)
		case "Filters":
			v.Filters = []*InventoryFilter{}
			for k := range d.Items(k, "member") {
				e := new(InventoryFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 5)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.TypeName != nil, n, "TypeName")
}

// DecodeQuery implements query.Decodable.
func (v *ListResourceComplianceSummariesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*ComplianceStringFilter{}
			for k := range d.Items(k, "member") {
				e := new(ComplianceStringFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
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
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeForTagging)
		case "ResourceId":
			v.ResourceId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *MaintenanceWindowAutomationParameters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsAutomationParameterValueList []string
				itemsAutomationParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsAutomationParameterValueList = append(itemsAutomationParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsAutomationParameterValueList
			}
			d.Count(k, len(v.Parameters), 1, 200)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MaintenanceWindowFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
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
func (v *MaintenanceWindowRunCommandParameters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Comment":
			v.Comment = d.Text(k)
			d.Length(k, v.Comment, 0, 100)
		case "CloudWatchOutputConfig":
			if e := new(CloudWatchOutputConfig); d.Given(e, k) {
				v.CloudWatchOutputConfig = e
			}
		case "DocumentHash":
			v.DocumentHash = d.Text(k)
			d.Length(k, v.DocumentHash, 0, 256)
		case "DocumentHashType":
			d.Default(k, "Sha256")
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "NotificationConfig":
			d.Refuse(k, "false", "0")
		case "OutputS3BucketName":
			d.Refuse(k)
		case "OutputS3KeyPrefix":
			d.Refuse(k)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsParameterValueList []string
				itemsParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsParameterValueList = append(itemsParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsParameterValueList
			}
		case "ServiceRoleArn":
			v.ServiceRoleArn = d.Text(k)
		case "TimeoutSeconds":
			v.TimeoutSeconds = d.Int(k, 32)
			d.InRange(k, v.TimeoutSeconds, 30, 2592000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MaintenanceWindowTaskInvocationParameters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RunCommand":
			if e := new(MaintenanceWindowRunCommandParameters); d.Given(e, k) {
				v.RunCommand = e
			}
		case "Automation":
			if e := new(MaintenanceWindowAutomationParameters); d.Given(e, k) {
				v.Automation = e
			}
		case "StepFunctions":
			d.Refuse(k, "false", "0")
		case "Lambda":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MaintenanceWindowTaskParameterValueExpression) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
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
func (v *ParameterStringFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 132)
		case "Option":
			v.Option = d.Text(k)
			d.Length(k, v.Option, 1, 10)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *ParametersFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesParametersFilterKey)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *PatchOrchestratorFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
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
func (v *PutParameterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1024)
		case "Value":
			v.Value = d.Text(k)
		case "Type":
			v.Type = d.Enum(k, valuesParameterType)
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 256)
		case "Overwrite":
			v.Overwrite = d.Bool(k)
		case "AllowedPattern":
			v.AllowedPattern = d.Text(k)
			d.Length(k, v.AllowedPattern, 0, 1024)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		case "Tier":
			v.Tier = d.Enum(k, valuesParameterTier)
		case "Policies":
			v.Policies = d.Text(k)
			d.Length(k, v.Policies, 1, 4096)
		case "DataType":
			v.DataType = d.Text(k)
			d.Length(k, v.DataType, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *RegisterTargetWithMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesMaintenanceWindowResourceType, "RESOURCE_GROUP")
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "OwnerInformation":
			v.OwnerInformation = d.Text(k)
			d.Length(k, v.OwnerInformation, 1, 128)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 3, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 128)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.Targets != nil, n, "Targets")
}

// DecodeQuery implements query.Decodable.
func (v *RegisterTaskWithMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "TaskArn":
			v.TaskArn = d.Text(k)
			d.Length(k, v.TaskArn, 1, 1600)
		case "ServiceRoleArn":
			v.ServiceRoleArn = d.Text(k)
		case "TaskType":
			v.TaskType = d.Enum(k, valuesMaintenanceWindowTaskType, "STEP_FUNCTIONS", "LAMBDA")
		case "TaskParameters":
			v.TaskParameters = map[string]*MaintenanceWindowTaskParameterValueExpression{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(MaintenanceWindowTaskParameterValueExpression)
				e.DecodeQuery(d, k)
				v.TaskParameters[name] = e
			}
		case "TaskInvocationParameters":
			if e := new(MaintenanceWindowTaskInvocationParameters); d.Given(e, k) {
				v.TaskInvocationParameters = e
			}
		case "Priority":
			v.Priority = d.Int(k, 32)
			d.InRange(k, v.Priority, 0, 9223372036854775807)
		case "MaxConcurrency":
			v.MaxConcurrency = d.Text(k)
			d.Length(k, v.MaxConcurrency, 1, 7)
		case "MaxErrors":
			v.MaxErrors = d.Text(k)
			d.Length(k, v.MaxErrors, 1, 7)
		case "LoggingInfo":
			d.Refuse(k, "false", "0")
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 3, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 128)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "CutoffBehavior":
			v.CutoffBehavior = d.Enum(k, valuesMaintenanceWindowTaskCutoffBehavior)
		case "AlarmConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.TaskArn != nil, n, "TaskArn")
	d.Require(v.TaskType != nil, n, "TaskType")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveTagsFromResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeForTagging)
		case "ResourceId":
			v.ResourceId = d.Text(k)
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
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *ResumeSessionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SessionId":
			v.SessionId = d.Text(k)
			d.Length(k, v.SessionId, 1, 96)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SessionId != nil, n, "SessionId")
}

// DecodeQuery implements query.Decodable.
func (v *SendAutomationSignalRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutomationExecutionId":
			v.AutomationExecutionId = d.Text(k)
			d.Length(k, v.AutomationExecutionId, 36, 36)
		case "SignalType":
			v.SignalType = d.Enum(k, valuesSignalType, "StartStep", "StopStep", "Resume", "Revoke")
		case "Payload":
			v.Payload = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsAutomationParameterValueList []string
				itemsAutomationParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsAutomationParameterValueList = append(itemsAutomationParameterValueList, *e)
					}
				}
				v.Payload[name] = itemsAutomationParameterValueList
			}
			d.Count(k, len(v.Payload), 1, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutomationExecutionId != nil, n, "AutomationExecutionId")
	d.Require(v.SignalType != nil, n, "SignalType")
}

// DecodeQuery implements query.Decodable.
func (v *SendCommandRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
			d.Count(k, len(v.InstanceIds), 0, 50)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "DocumentName":
			v.DocumentName = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "DocumentHash":
			v.DocumentHash = d.Text(k)
			d.Length(k, v.DocumentHash, 0, 256)
		case "DocumentHashType":
			d.Default(k, "Sha256")
		case "TimeoutSeconds":
			v.TimeoutSeconds = d.Int(k, 32)
			d.InRange(k, v.TimeoutSeconds, 30, 2592000)
		case "Comment":
			v.Comment = d.Text(k)
			d.Length(k, v.Comment, 0, 100)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsParameterValueList []string
				itemsParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsParameterValueList = append(itemsParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsParameterValueList
			}
		case "OutputS3Region":
			v.OutputS3Region = d.Text(k)
			d.Length(k, v.OutputS3Region, 3, 20)
		case "OutputS3BucketName":
			d.Refuse(k)
		case "OutputS3KeyPrefix":
			d.Refuse(k)
		case "MaxConcurrency":
			v.MaxConcurrency = d.Text(k)
			d.Length(k, v.MaxConcurrency, 1, 7)
		case "MaxErrors":
			v.MaxErrors = d.Text(k)
			d.Length(k, v.MaxErrors, 1, 7)
		case "ServiceRoleArn":
			d.Refuse(k)
		case "NotificationConfig":
			d.Refuse(k, "false", "0")
		case "CloudWatchOutputConfig":
			if e := new(CloudWatchOutputConfig); d.Given(e, k) {
				v.CloudWatchOutputConfig = e
			}
		case "AlarmConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DocumentName != nil, n, "DocumentName")
}

// DecodeQuery implements query.Decodable.
func (v *SessionFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "key":
			v.Key = d.Enum(k, valuesSessionFilterKey)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 400)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "key")
	d.Require(v.Value != nil, n, "value")
}

// DecodeQuery implements query.Decodable.
func (v *StartAssociationsOnceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationIds":
			v.AssociationIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AssociationIds = append(v.AssociationIds, *e)
				}
			}
			d.Count(k, len(v.AssociationIds), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationIds != nil, n, "AssociationIds")
}

// DecodeQuery implements query.Decodable.
func (v *StartAutomationExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DocumentName":
			v.DocumentName = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsAutomationParameterValueList []string
				itemsAutomationParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsAutomationParameterValueList = append(itemsAutomationParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsAutomationParameterValueList
			}
			d.Count(k, len(v.Parameters), 1, 200)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 36, 36)
		case "Mode":
			d.Default(k, "Auto")
		case "TargetParameterName":
			v.TargetParameterName = d.Text(k)
			d.Length(k, v.TargetParameterName, 1, 50)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 1)
		case "TargetMaps":
			d.Refuse(k, "false", "0")
		case "MaxConcurrency":
			v.MaxConcurrency = d.Text(k)
			d.Length(k, v.MaxConcurrency, 1, 7)
		case "MaxErrors":
			v.MaxErrors = d.Text(k)
			d.Length(k, v.MaxErrors, 1, 7)
		case "TargetLocations":
			d.Refuse(k, "false", "0")
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		case "AlarmConfiguration":
			d.Refuse(k, "false", "0")
		case "TargetLocationsURL":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DocumentName != nil, n, "DocumentName")
}

// DecodeQuery implements query.Decodable.
func (v *StartSessionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Target":
			v.Target = d.Text(k)
			d.Length(k, v.Target, 1, 400)
		case "DocumentName":
			v.DocumentName = d.Text(k)
		case "Reason":
			v.Reason = d.Text(k)
			d.Length(k, v.Reason, 1, 256)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsSessionManagerParameterValueList []string
				itemsSessionManagerParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsSessionManagerParameterValueList = append(itemsSessionManagerParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsSessionManagerParameterValueList
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Target != nil, n, "Target")
}

// DecodeQuery implements query.Decodable.
func (v *StepExecutionFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesStepExecutionFilterKey)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *StopAutomationExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutomationExecutionId":
			v.AutomationExecutionId = d.Text(k)
			d.Length(k, v.AutomationExecutionId, 36, 36)
		case "Type":
			d.Default(k, "Cancel")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutomationExecutionId != nil, n, "AutomationExecutionId")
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
func (v *Target) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 163)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 0, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TerminateSessionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SessionId":
			v.SessionId = d.Text(k)
			d.Length(k, v.SessionId, 1, 96)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SessionId != nil, n, "SessionId")
}

// DecodeQuery implements query.Decodable.
func (v *UnlabelParameterVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "ParameterVersion":
			v.ParameterVersion = d.Int(k, 64)
		case "Labels":
			v.Labels = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Labels = append(v.Labels, *e)
				}
			}
			d.Count(k, len(v.Labels), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.ParameterVersion != nil, n, "ParameterVersion")
	d.Require(v.Labels != nil, n, "Labels")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.Text(k)
		case "Parameters":
			v.Parameters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsParameterValueList []string
				itemsParameterValueList = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsParameterValueList = append(itemsParameterValueList, *e)
					}
				}
				v.Parameters[name] = itemsParameterValueList
			}
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "ScheduleExpression":
			v.ScheduleExpression = d.Text(k)
			d.Length(k, v.ScheduleExpression, 1, 256)
		case "OutputLocation":
			d.Refuse(k, "false", "0")
		case "Name":
			v.Name = d.Text(k)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "AssociationName":
			v.AssociationName = d.Text(k)
		case "AssociationVersion":
			v.AssociationVersion = d.Text(k)
		case "AutomationTargetParameterName":
			d.Refuse(k)
		case "MaxErrors":
			v.MaxErrors = d.Text(k)
			d.Length(k, v.MaxErrors, 1, 7)
		case "MaxConcurrency":
			v.MaxConcurrency = d.Text(k)
			d.Length(k, v.MaxConcurrency, 1, 7)
		case "ComplianceSeverity":
			v.ComplianceSeverity = d.Enum(k, valuesAssociationComplianceSeverity)
		case "SyncCompliance":
			d.Default(k, "AUTO")
		case "ApplyOnlyAtCronInterval":
			v.ApplyOnlyAtCronInterval = d.Bool(k)
		case "CalendarNames":
			d.Refuse(k)
		case "TargetLocations":
			d.Refuse(k, "false", "0")
		case "ScheduleOffset":
			d.Refuse(k, "false", "0")
		case "Duration":
			d.Refuse(k, "false", "0")
		case "TargetMaps":
			d.Refuse(k, "false", "0")
		case "AlarmConfiguration":
			d.Refuse(k, "false", "0")
		case "AssociationDispatchAssumeRole":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateDocumentDefaultVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.DocumentVersion != nil, n, "DocumentVersion")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateDocumentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Content":
			v.Content = d.Text(k)
			d.Length(k, v.Content, 1, 2147483647)
		case "Attachments":
			d.Refuse(k, "false", "0")
		case "Name":
			v.Name = d.Text(k)
		case "DisplayName":
			v.DisplayName = d.Text(k)
			d.Length(k, v.DisplayName, 0, 1024)
		case "VersionName":
			v.VersionName = d.Text(k)
		case "DocumentVersion":
			v.DocumentVersion = d.Text(k)
		case "DocumentFormat":
			v.DocumentFormat = d.Enum(k, valuesDocumentFormat)
		case "TargetType":
			v.TargetType = d.Text(k)
			d.Length(k, v.TargetType, 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Content != nil, n, "Content")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateMaintenanceWindowRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 3, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 128)
		case "StartDate":
			v.StartDate = d.Text(k)
		case "EndDate":
			v.EndDate = d.Text(k)
		case "Schedule":
			v.Schedule = d.Text(k)
			d.Length(k, v.Schedule, 1, 256)
		case "ScheduleTimezone":
			v.ScheduleTimezone = d.Text(k)
		case "ScheduleOffset":
			v.ScheduleOffset = d.Int(k, 32)
			d.InRange(k, v.ScheduleOffset, 1, 6)
		case "Duration":
			v.Duration = d.Int(k, 32)
			d.InRange(k, v.Duration, 1, 24)
		case "Cutoff":
			v.Cutoff = d.Int(k, 32)
			d.InRange(k, v.Cutoff, 0, 23)
		case "AllowUnassociatedTargets":
			v.AllowUnassociatedTargets = d.Bool(k)
		case "Enabled":
			v.Enabled = d.Bool(k)
		case "Replace":
			v.Replace = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateMaintenanceWindowTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "WindowTargetId":
			v.WindowTargetId = d.Text(k)
			d.Length(k, v.WindowTargetId, 36, 36)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "OwnerInformation":
			v.OwnerInformation = d.Text(k)
			d.Length(k, v.OwnerInformation, 1, 128)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 3, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 128)
		case "Replace":
			v.Replace = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.WindowTargetId != nil, n, "WindowTargetId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateMaintenanceWindowTaskRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "WindowId":
			v.WindowId = d.Text(k)
			d.Length(k, v.WindowId, 20, 20)
		case "WindowTaskId":
			v.WindowTaskId = d.Text(k)
			d.Length(k, v.WindowTaskId, 36, 36)
		case "Targets":
			v.Targets = []*Target{}
			for k := range d.Items(k, "member") {
				e := new(Target)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
			d.Count(k, len(v.Targets), 0, 5)
		case "TaskArn":
			v.TaskArn = d.Text(k)
			d.Length(k, v.TaskArn, 1, 1600)
		case "ServiceRoleArn":
			v.ServiceRoleArn = d.Text(k)
		case "TaskParameters":
			v.TaskParameters = map[string]*MaintenanceWindowTaskParameterValueExpression{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(MaintenanceWindowTaskParameterValueExpression)
				e.DecodeQuery(d, k)
				v.TaskParameters[name] = e
			}
		case "TaskInvocationParameters":
			if e := new(MaintenanceWindowTaskInvocationParameters); d.Given(e, k) {
				v.TaskInvocationParameters = e
			}
		case "Priority":
			v.Priority = d.Int(k, 32)
			d.InRange(k, v.Priority, 0, 9223372036854775807)
		case "MaxConcurrency":
			v.MaxConcurrency = d.Text(k)
			d.Length(k, v.MaxConcurrency, 1, 7)
		case "MaxErrors":
			v.MaxErrors = d.Text(k)
			d.Length(k, v.MaxErrors, 1, 7)
		case "LoggingInfo":
			d.Refuse(k, "false", "0")
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 3, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 128)
		case "Replace":
			v.Replace = d.Bool(k)
		case "CutoffBehavior":
			v.CutoffBehavior = d.Enum(k, valuesMaintenanceWindowTaskCutoffBehavior)
		case "AlarmConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WindowId != nil, n, "WindowId")
	d.Require(v.WindowTaskId != nil, n, "WindowTaskId")
}

var valuesAssociationComplianceSeverity = []string{"CRITICAL", "HIGH", "MEDIUM", "LOW", "UNSPECIFIED"}

var valuesAssociationExecutionFilterKey = []string{"ExecutionId", "Status", "CreatedTime"}

var valuesAssociationExecutionTargetsFilterKey = []string{"Status", "ResourceId", "ResourceType"}

var valuesAssociationFilterKey = []string{"InstanceId", "Name", "AssociationId", "AssociationStatusName", "LastExecutedBefore", "LastExecutedAfter", "AssociationName", "ResourceGroupName", "CloudConnectorId"}

var valuesAssociationFilterOperatorType = []string{"EQUAL", "LESS_THAN", "GREATER_THAN"}

var valuesAutomationExecutionFilterKey = []string{"DocumentNamePrefix", "ExecutionStatus", "ExecutionId", "ParentExecutionId", "CurrentAction", "StartTimeBefore", "StartTimeAfter", "AutomationType", "TagKey", "TargetResourceGroup", "AutomationSubtype", "OpsItemId"}

var valuesCommandFilterKey = []string{"InvokedAfter", "InvokedBefore", "Status", "ExecutionStage", "DocumentName"}

var valuesComplianceQueryOperatorType = []string{"EQUAL", "NOT_EQUAL", "BEGIN_WITH", "LESS_THAN", "GREATER_THAN"}

var valuesDocumentFilterKey = []string{"Name", "Owner", "PlatformTypes", "DocumentType"}

var valuesDocumentFormat = []string{"YAML", "JSON", "TEXT"}

var valuesDocumentPermissionType = []string{"Share"}

var valuesDocumentType = []string{"Command", "Policy", "Automation", "Session", "Package", "ApplicationConfiguration", "ApplicationConfigurationSchema", "DeploymentStrategy", "ChangeCalendar", "Automation.ChangeTemplate", "ProblemAnalysis", "ProblemAnalysisTemplate", "CloudFormation", "ConformancePackTemplate", "QuickSetup", "ManualApprovalPolicy", "AutoApprovalPolicy"}

var valuesInstanceInformationFilterKey = []string{"InstanceIds", "AgentVersion", "PingStatus", "PlatformTypes", "ActivationIds", "IamRole", "ResourceType", "AssociationStatus"}

var valuesInventoryQueryOperatorType = []string{"Equal", "NotEqual", "BeginWith", "LessThan", "GreaterThan", "Exists"}

var valuesMaintenanceWindowResourceType = []string{"INSTANCE"}

var valuesMaintenanceWindowTaskCutoffBehavior = []string{"CONTINUE_TASK", "CANCEL_TASK"}

var valuesMaintenanceWindowTaskType = []string{"RUN_COMMAND", "AUTOMATION"}

var valuesParameterTier = []string{"Standard", "Advanced", "Intelligent-Tiering"}

var valuesParameterType = []string{"String", "StringList", "SecureString"}

var valuesParametersFilterKey = []string{"Name", "Type", "KeyId"}

var valuesResourceTypeForTagging = []string{"Document", "ManagedInstance", "MaintenanceWindow", "Parameter", "PatchBaseline", "OpsItem", "OpsMetadata", "Automation", "Association", "CloudConnector"}

var valuesSessionFilterKey = []string{"InvokedAfter", "InvokedBefore", "Target", "Owner", "Status", "SessionId", "AccessType"}

var valuesSessionState = []string{"Active", "History"}

var valuesSignalType = []string{"Approve", "Reject"}

var valuesStepExecutionFilterKey = []string{"StartTimeBefore", "StartTimeAfter", "StepExecutionStatus", "StepExecutionId", "StepName", "Action", "ParentStepExecutionId", "ParentStepIteration", "ParentStepIteratorValue"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddTagsToResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddTagsToResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AddTagsToResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelCommandRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelCommandRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelMaintenanceWindowExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelMaintenanceWindowExecutionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAssociationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAssociationRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateAssociationRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateDocumentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateDocumentRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateDocumentRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateMaintenanceWindowRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateMaintenanceWindowRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateMaintenanceWindowRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAssociationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAssociationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteDocumentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteDocumentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteMaintenanceWindowRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteMaintenanceWindowRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteParameterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteParameterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteParametersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteParametersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeregisterTargetFromMaintenanceWindowRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeregisterTargetFromMaintenanceWindowRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeregisterTaskFromMaintenanceWindowRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeregisterTaskFromMaintenanceWindowRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAssociationExecutionTargetsRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAssociationExecutionTargetsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAssociationExecutionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAssociationExecutionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAssociationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAssociationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAutomationExecutionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAutomationExecutionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAutomationStepExecutionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAutomationStepExecutionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeDocumentPermissionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeDocumentPermissionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeDocumentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeDocumentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceInformationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceInformationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstancePatchStatesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstancePatchStatesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstancePatchesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstancePatchesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowExecutionTaskInvocationsRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowExecutionTaskInvocationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowExecutionTasksRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowExecutionTasksRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowExecutionsRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowExecutionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowScheduleRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowScheduleRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowTargetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowTargetsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowTasksRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowTasksRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowsForTargetRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowsForTargetRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMaintenanceWindowsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeParametersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeParametersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSessionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSessionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAutomationExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAutomationExecutionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetCommandInvocationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetCommandInvocationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetConnectionStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetConnectionStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDocumentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDocumentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMaintenanceWindowExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMaintenanceWindowExecutionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMaintenanceWindowExecutionTaskInvocationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMaintenanceWindowExecutionTaskInvocationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMaintenanceWindowExecutionTaskRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMaintenanceWindowExecutionTaskRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMaintenanceWindowRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMaintenanceWindowRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMaintenanceWindowTaskRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMaintenanceWindowTaskRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParameterHistoryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParameterHistoryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParameterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParameterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParametersByPathRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParametersByPathRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParametersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParametersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LabelParameterVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LabelParameterVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAssociationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAssociationsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCommandInvocationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCommandInvocationsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCommandsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCommandsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListComplianceItemsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListComplianceItemsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListDocumentVersionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListDocumentVersionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListDocumentsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListDocumentsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListInventoryEntriesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListInventoryEntriesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListResourceComplianceSummariesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListResourceComplianceSummariesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutParameterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutParameterRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutParameterRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RegisterTargetWithMaintenanceWindowRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RegisterTargetWithMaintenanceWindowRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RegisterTaskWithMaintenanceWindowRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RegisterTaskWithMaintenanceWindowRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveTagsFromResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveTagsFromResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *RemoveTagsFromResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResumeSessionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResumeSessionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SendAutomationSignalRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SendAutomationSignalRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SendCommandRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SendCommandRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartAssociationsOnceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartAssociationsOnceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartAutomationExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartAutomationExecutionRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *StartAutomationExecutionRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartSessionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartSessionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StopAutomationExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StopAutomationExecutionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TerminateSessionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TerminateSessionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UnlabelParameterVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnlabelParameterVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAssociationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAssociationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateDocumentDefaultVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateDocumentDefaultVersionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateDocumentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateDocumentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateMaintenanceWindowRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateMaintenanceWindowRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateMaintenanceWindowTargetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateMaintenanceWindowTargetRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateMaintenanceWindowTaskRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateMaintenanceWindowTaskRequest) Idempotency() (token *string, has bool) {
	return nil, false
}
