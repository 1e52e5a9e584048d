// Code generated from gen/models and gen/members/cloudformation.txt; DO NOT EDIT.

package cloudformation

import "github.com/micacloud/mica/controlplane/api/wire/xmlenc"

// AppendXML implements xmlenc.Appender.
func (v *AccountLimit) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.Int(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Change) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.Int(b, "<HookInvocationCount>", v.HookInvocationCount)
	if v.ResourceChange != nil {
		b = append(b, "<ResourceChange>"...)
		b = v.ResourceChange.AppendXML(b)
		b = append(b, "</ResourceChange>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangeSetSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<ChangeSetId>", v.ChangeSetId)
	b = xmlenc.String(b, "<ChangeSetName>", v.ChangeSetName)
	b = xmlenc.String(b, "<ExecutionStatus>", v.ExecutionStatus)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.String(b, "<StatusReason>", v.StatusReason)
	b = xmlenc.Time(b, "<CreationTime>", v.CreationTime)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.Bool(b, "<IncludeNestedStacks>", v.IncludeNestedStacks)
	b = xmlenc.String(b, "<ParentChangeSetId>", v.ParentChangeSetId)
	b = xmlenc.String(b, "<RootChangeSetId>", v.RootChangeSetId)
	b = xmlenc.Bool(b, "<ImportExistingResources>", v.ImportExistingResources)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ContinueUpdateRollbackOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateChangeSetOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<StackId>", v.StackId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateStackOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<OperationId>", v.OperationId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteChangeSetOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeploymentConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Mode>", v.Mode)
	b = xmlenc.Bool(b, "<DisableRollback>", v.DisableRollback)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAccountLimitsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccountLimits != nil {
		b = append(b, "<AccountLimits>"...)
		for _, e := range v.AccountLimits {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AccountLimits>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeChangeSetOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ChangeSetName>", v.ChangeSetName)
	b = xmlenc.String(b, "<ChangeSetId>", v.ChangeSetId)
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<Description>", v.Description)
	if v.Parameters != nil {
		b = append(b, "<Parameters>"...)
		for _, e := range v.Parameters {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Parameters>"...)
	}
	b = xmlenc.Time(b, "<CreationTime>", v.CreationTime)
	b = xmlenc.String(b, "<ExecutionStatus>", v.ExecutionStatus)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.String(b, "<StatusReason>", v.StatusReason)
	b = xmlenc.String(b, "<StackDriftStatus>", v.StackDriftStatus)
	if v.NotificationARNs != nil {
		b = append(b, "<NotificationARNs>"...)
		for _, e := range v.NotificationARNs {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</NotificationARNs>"...)
	}
	if v.RollbackConfiguration != nil {
		b = append(b, "<RollbackConfiguration>"...)
		b = v.RollbackConfiguration.AppendXML(b)
		b = append(b, "</RollbackConfiguration>"...)
	}
	if v.Capabilities != nil {
		b = append(b, "<Capabilities>"...)
		for _, e := range v.Capabilities {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Capabilities>"...)
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	if v.Changes != nil {
		b = append(b, "<Changes>"...)
		for _, e := range v.Changes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Changes>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	b = xmlenc.Bool(b, "<IncludeNestedStacks>", v.IncludeNestedStacks)
	b = xmlenc.String(b, "<ParentChangeSetId>", v.ParentChangeSetId)
	b = xmlenc.String(b, "<RootChangeSetId>", v.RootChangeSetId)
	b = xmlenc.String(b, "<OnStackFailure>", v.OnStackFailure)
	b = xmlenc.Bool(b, "<ImportExistingResources>", v.ImportExistingResources)
	b = xmlenc.String(b, "<DeploymentMode>", v.DeploymentMode)
	if v.DeploymentConfig != nil {
		b = append(b, "<DeploymentConfig>"...)
		b = v.DeploymentConfig.AppendXML(b)
		b = append(b, "</DeploymentConfig>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeEventsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.OperationEvents != nil {
		b = append(b, "<OperationEvents>"...)
		for _, e := range v.OperationEvents {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</OperationEvents>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStackDriftDetectionStatusOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<StackDriftDetectionId>", v.StackDriftDetectionId)
	b = xmlenc.String(b, "<StackDriftStatus>", v.StackDriftStatus)
	b = xmlenc.String(b, "<DetectionStatus>", v.DetectionStatus)
	b = xmlenc.String(b, "<DetectionStatusReason>", v.DetectionStatusReason)
	b = xmlenc.Int(b, "<DriftedStackResourceCount>", v.DriftedStackResourceCount)
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStackEventsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackEvents != nil {
		b = append(b, "<StackEvents>"...)
		for _, e := range v.StackEvents {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</StackEvents>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStackResourceDriftsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackResourceDrifts != nil {
		b = append(b, "<StackResourceDrifts>"...)
		for _, e := range v.StackResourceDrifts {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</StackResourceDrifts>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStackResourceOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackResourceDetail != nil {
		b = append(b, "<StackResourceDetail>"...)
		b = v.StackResourceDetail.AppendXML(b)
		b = append(b, "</StackResourceDetail>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStackResourcesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackResources != nil {
		b = append(b, "<StackResources>"...)
		for _, e := range v.StackResources {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</StackResources>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStacksOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Stacks != nil {
		b = append(b, "<Stacks>"...)
		for _, e := range v.Stacks {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Stacks>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetectStackDriftOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackDriftDetectionId>", v.StackDriftDetectionId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetectStackResourceDriftOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackResourceDrift != nil {
		b = append(b, "<StackResourceDrift>"...)
		b = v.StackResourceDrift.AppendXML(b)
		b = append(b, "</StackResourceDrift>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExecuteChangeSetOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Export) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ExportingStackId>", v.ExportingStackId)
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetStackPolicyOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackPolicyBody>", v.StackPolicyBody)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTemplateOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TemplateBody>", v.TemplateBody)
	if v.StagesAvailable != nil {
		b = append(b, "<StagesAvailable>"...)
		for _, e := range v.StagesAvailable {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</StagesAvailable>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTemplateSummaryOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Parameters != nil {
		b = append(b, "<Parameters>"...)
		for _, e := range v.Parameters {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Parameters>"...)
	}
	b = xmlenc.String(b, "<Description>", v.Description)
	if v.Capabilities != nil {
		b = append(b, "<Capabilities>"...)
		for _, e := range v.Capabilities {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Capabilities>"...)
	}
	b = xmlenc.String(b, "<CapabilitiesReason>", v.CapabilitiesReason)
	if v.ResourceTypes != nil {
		b = append(b, "<ResourceTypes>"...)
		for _, e := range v.ResourceTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ResourceTypes>"...)
	}
	b = xmlenc.String(b, "<Version>", v.Version)
	b = xmlenc.String(b, "<Metadata>", v.Metadata)
	if v.DeclaredTransforms != nil {
		b = append(b, "<DeclaredTransforms>"...)
		for _, e := range v.DeclaredTransforms {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</DeclaredTransforms>"...)
	}
	if v.ResourceIdentifierSummaries != nil {
		b = append(b, "<ResourceIdentifierSummaries>"...)
		for _, e := range v.ResourceIdentifierSummaries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</ResourceIdentifierSummaries>"...)
	}
	if v.Warnings != nil {
		b = append(b, "<Warnings>"...)
		b = v.Warnings.AppendXML(b)
		b = append(b, "</Warnings>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListChangeSetsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Summaries != nil {
		b = append(b, "<Summaries>"...)
		for _, e := range v.Summaries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Summaries>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListExportsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Exports != nil {
		b = append(b, "<Exports>"...)
		for _, e := range v.Exports {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Exports>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListImportsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Imports != nil {
		b = append(b, "<Imports>"...)
		for _, e := range v.Imports {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Imports>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListStackResourcesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackResourceSummaries != nil {
		b = append(b, "<StackResourceSummaries>"...)
		for _, e := range v.StackResourceSummaries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</StackResourceSummaries>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListStacksOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StackSummaries != nil {
		b = append(b, "<StackSummaries>"...)
		for _, e := range v.StackSummaries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</StackSummaries>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LiveResourceDrift) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PreviousValue>", v.PreviousValue)
	b = xmlenc.String(b, "<ActualValue>", v.ActualValue)
	b = xmlenc.Time(b, "<DriftDetectionTimestamp>", v.DriftDetectionTimestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModuleInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TypeHierarchy>", v.TypeHierarchy)
	b = xmlenc.String(b, "<LogicalIdHierarchy>", v.LogicalIdHierarchy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OperationEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<OperationType>", v.OperationType)
	b = xmlenc.String(b, "<OperationId>", v.OperationId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OperationEvent) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<EventId>", v.EventId)
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<OperationId>", v.OperationId)
	b = xmlenc.String(b, "<OperationType>", v.OperationType)
	b = xmlenc.String(b, "<OperationStatus>", v.OperationStatus)
	b = xmlenc.String(b, "<EventType>", v.EventType)
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	b = xmlenc.Time(b, "<StartTime>", v.StartTime)
	b = xmlenc.Time(b, "<EndTime>", v.EndTime)
	b = xmlenc.String(b, "<ResourceStatus>", v.ResourceStatus)
	b = xmlenc.String(b, "<ResourceStatusReason>", v.ResourceStatusReason)
	b = xmlenc.String(b, "<ResourceProperties>", v.ResourceProperties)
	b = xmlenc.String(b, "<ClientRequestToken>", v.ClientRequestToken)
	b = xmlenc.String(b, "<HookType>", v.HookType)
	b = xmlenc.String(b, "<HookStatus>", v.HookStatus)
	b = xmlenc.String(b, "<HookStatusReason>", v.HookStatusReason)
	b = xmlenc.String(b, "<HookInvocationPoint>", v.HookInvocationPoint)
	b = xmlenc.String(b, "<HookFailureMode>", v.HookFailureMode)
	b = xmlenc.String(b, "<DetailedStatus>", v.DetailedStatus)
	b = xmlenc.String(b, "<ValidationFailureMode>", v.ValidationFailureMode)
	b = xmlenc.String(b, "<ValidationName>", v.ValidationName)
	b = xmlenc.String(b, "<ValidationStatus>", v.ValidationStatus)
	b = xmlenc.String(b, "<ValidationStatusReason>", v.ValidationStatusReason)
	b = xmlenc.String(b, "<ValidationPath>", v.ValidationPath)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Output) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<OutputKey>", v.OutputKey)
	b = xmlenc.String(b, "<OutputValue>", v.OutputValue)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.String(b, "<ExportName>", v.ExportName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Parameter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ParameterKey>", v.ParameterKey)
	b = xmlenc.String(b, "<ParameterValue>", v.ParameterValue)
	b = xmlenc.Bool(b, "<UsePreviousValue>", v.UsePreviousValue)
	b = xmlenc.String(b, "<ResolvedValue>", v.ResolvedValue)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ParameterConstraints) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AllowedValues != nil {
		b = append(b, "<AllowedValues>"...)
		for _, e := range v.AllowedValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AllowedValues>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ParameterDeclaration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ParameterKey>", v.ParameterKey)
	b = xmlenc.String(b, "<DefaultValue>", v.DefaultValue)
	b = xmlenc.String(b, "<ParameterType>", v.ParameterType)
	b = xmlenc.Bool(b, "<NoEcho>", v.NoEcho)
	b = xmlenc.String(b, "<Description>", v.Description)
	if v.ParameterConstraints != nil {
		b = append(b, "<ParameterConstraints>"...)
		b = v.ParameterConstraints.AppendXML(b)
		b = append(b, "</ParameterConstraints>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PhysicalResourceIdContextKeyValuePair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PropertyDifference) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PropertyPath>", v.PropertyPath)
	b = xmlenc.String(b, "<ExpectedValue>", v.ExpectedValue)
	b = xmlenc.String(b, "<ActualValue>", v.ActualValue)
	b = xmlenc.String(b, "<DifferenceType>", v.DifferenceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceChange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PolicyAction>", v.PolicyAction)
	b = xmlenc.String(b, "<Action>", v.Action)
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.String(b, "<Replacement>", v.Replacement)
	if v.Scope != nil {
		b = append(b, "<Scope>"...)
		for _, e := range v.Scope {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Scope>"...)
	}
	b = xmlenc.String(b, "<ResourceDriftStatus>", v.ResourceDriftStatus)
	if v.ResourceDriftIgnoredAttributes != nil {
		b = append(b, "<ResourceDriftIgnoredAttributes>"...)
		for _, e := range v.ResourceDriftIgnoredAttributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</ResourceDriftIgnoredAttributes>"...)
	}
	if v.Details != nil {
		b = append(b, "<Details>"...)
		for _, e := range v.Details {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Details>"...)
	}
	b = xmlenc.String(b, "<ChangeSetId>", v.ChangeSetId)
	if v.ModuleInfo != nil {
		b = append(b, "<ModuleInfo>"...)
		b = v.ModuleInfo.AppendXML(b)
		b = append(b, "</ModuleInfo>"...)
	}
	b = xmlenc.String(b, "<BeforeContext>", v.BeforeContext)
	b = xmlenc.String(b, "<AfterContext>", v.AfterContext)
	b = xmlenc.String(b, "<PreviousDeploymentContext>", v.PreviousDeploymentContext)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceChangeDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Target != nil {
		b = append(b, "<Target>"...)
		b = v.Target.AppendXML(b)
		b = append(b, "</Target>"...)
	}
	b = xmlenc.String(b, "<Evaluation>", v.Evaluation)
	b = xmlenc.String(b, "<ChangeSource>", v.ChangeSource)
	b = xmlenc.String(b, "<CausingEntity>", v.CausingEntity)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceDriftIgnoredAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<Reason>", v.Reason)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceIdentifierSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	if v.LogicalResourceIds != nil {
		b = append(b, "<LogicalResourceIds>"...)
		for _, e := range v.LogicalResourceIds {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</LogicalResourceIds>"...)
	}
	if v.ResourceIdentifiers != nil {
		b = append(b, "<ResourceIdentifiers>"...)
		for _, e := range v.ResourceIdentifiers {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ResourceIdentifiers>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceTargetDefinition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Attribute>", v.Attribute)
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<RequiresRecreation>", v.RequiresRecreation)
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<BeforeValue>", v.BeforeValue)
	b = xmlenc.String(b, "<AfterValue>", v.AfterValue)
	b = xmlenc.String(b, "<BeforeValueFrom>", v.BeforeValueFrom)
	b = xmlenc.String(b, "<AfterValueFrom>", v.AfterValueFrom)
	if v.Drift != nil {
		b = append(b, "<Drift>"...)
		b = v.Drift.AppendXML(b)
		b = append(b, "</Drift>"...)
	}
	b = xmlenc.String(b, "<AttributeChangeType>", v.AttributeChangeType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RollbackConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.RollbackTriggers != nil {
		b = append(b, "<RollbackTriggers>"...)
		for _, e := range v.RollbackTriggers {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</RollbackTriggers>"...)
	}
	b = xmlenc.Int(b, "<MonitoringTimeInMinutes>", v.MonitoringTimeInMinutes)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RollbackStackOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<OperationId>", v.OperationId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RollbackTrigger) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.String(b, "<Type>", v.Type)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Stack) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<ChangeSetId>", v.ChangeSetId)
	b = xmlenc.String(b, "<Description>", v.Description)
	if v.Parameters != nil {
		b = append(b, "<Parameters>"...)
		for _, e := range v.Parameters {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Parameters>"...)
	}
	b = xmlenc.Time(b, "<CreationTime>", v.CreationTime)
	b = xmlenc.Time(b, "<DeletionTime>", v.DeletionTime)
	b = xmlenc.Time(b, "<LastUpdatedTime>", v.LastUpdatedTime)
	if v.RollbackConfiguration != nil {
		b = append(b, "<RollbackConfiguration>"...)
		b = v.RollbackConfiguration.AppendXML(b)
		b = append(b, "</RollbackConfiguration>"...)
	}
	b = xmlenc.String(b, "<StackStatus>", v.StackStatus)
	b = xmlenc.String(b, "<StackStatusReason>", v.StackStatusReason)
	b = xmlenc.Bool(b, "<DisableRollback>", v.DisableRollback)
	if v.DeploymentConfig != nil {
		b = append(b, "<DeploymentConfig>"...)
		b = v.DeploymentConfig.AppendXML(b)
		b = append(b, "</DeploymentConfig>"...)
	}
	if v.NotificationARNs != nil {
		b = append(b, "<NotificationARNs>"...)
		for _, e := range v.NotificationARNs {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</NotificationARNs>"...)
	}
	b = xmlenc.Int(b, "<TimeoutInMinutes>", v.TimeoutInMinutes)
	if v.Capabilities != nil {
		b = append(b, "<Capabilities>"...)
		for _, e := range v.Capabilities {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Capabilities>"...)
	}
	if v.Outputs != nil {
		b = append(b, "<Outputs>"...)
		for _, e := range v.Outputs {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Outputs>"...)
	}
	b = xmlenc.String(b, "<RoleARN>", v.RoleARN)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<EnableTerminationProtection>", v.EnableTerminationProtection)
	b = xmlenc.String(b, "<ParentId>", v.ParentId)
	b = xmlenc.String(b, "<RootId>", v.RootId)
	if v.DriftInformation != nil {
		b = append(b, "<DriftInformation>"...)
		b = v.DriftInformation.AppendXML(b)
		b = append(b, "</DriftInformation>"...)
	}
	b = xmlenc.Bool(b, "<RetainExceptOnCreate>", v.RetainExceptOnCreate)
	b = xmlenc.String(b, "<DeletionMode>", v.DeletionMode)
	b = xmlenc.String(b, "<DetailedStatus>", v.DetailedStatus)
	if v.LastOperations != nil {
		b = append(b, "<LastOperations>"...)
		for _, e := range v.LastOperations {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LastOperations>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackDriftInformation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackDriftStatus>", v.StackDriftStatus)
	b = xmlenc.Time(b, "<LastCheckTimestamp>", v.LastCheckTimestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackDriftInformationSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackDriftStatus>", v.StackDriftStatus)
	b = xmlenc.Time(b, "<LastCheckTimestamp>", v.LastCheckTimestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackEvent) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<EventId>", v.EventId)
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<OperationId>", v.OperationId)
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	b = xmlenc.String(b, "<ResourceStatus>", v.ResourceStatus)
	b = xmlenc.String(b, "<ResourceStatusReason>", v.ResourceStatusReason)
	b = xmlenc.String(b, "<ResourceProperties>", v.ResourceProperties)
	b = xmlenc.String(b, "<ClientRequestToken>", v.ClientRequestToken)
	b = xmlenc.String(b, "<HookType>", v.HookType)
	b = xmlenc.String(b, "<HookStatus>", v.HookStatus)
	b = xmlenc.String(b, "<HookStatusReason>", v.HookStatusReason)
	b = xmlenc.String(b, "<HookInvocationPoint>", v.HookInvocationPoint)
	b = xmlenc.String(b, "<HookInvocationId>", v.HookInvocationId)
	b = xmlenc.String(b, "<HookFailureMode>", v.HookFailureMode)
	b = xmlenc.String(b, "<DetailedStatus>", v.DetailedStatus)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackResource) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	b = xmlenc.String(b, "<ResourceStatus>", v.ResourceStatus)
	b = xmlenc.String(b, "<ResourceStatusReason>", v.ResourceStatusReason)
	b = xmlenc.String(b, "<Description>", v.Description)
	if v.DriftInformation != nil {
		b = append(b, "<DriftInformation>"...)
		b = v.DriftInformation.AppendXML(b)
		b = append(b, "</DriftInformation>"...)
	}
	if v.ModuleInfo != nil {
		b = append(b, "<ModuleInfo>"...)
		b = v.ModuleInfo.AppendXML(b)
		b = append(b, "</ModuleInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackResourceDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.Time(b, "<LastUpdatedTimestamp>", v.LastUpdatedTimestamp)
	b = xmlenc.String(b, "<ResourceStatus>", v.ResourceStatus)
	b = xmlenc.String(b, "<ResourceStatusReason>", v.ResourceStatusReason)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.String(b, "<Metadata>", v.Metadata)
	if v.DriftInformation != nil {
		b = append(b, "<DriftInformation>"...)
		b = v.DriftInformation.AppendXML(b)
		b = append(b, "</DriftInformation>"...)
	}
	if v.ModuleInfo != nil {
		b = append(b, "<ModuleInfo>"...)
		b = v.ModuleInfo.AppendXML(b)
		b = append(b, "</ModuleInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackResourceDrift) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	if v.PhysicalResourceIdContext != nil {
		b = append(b, "<PhysicalResourceIdContext>"...)
		for _, e := range v.PhysicalResourceIdContext {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</PhysicalResourceIdContext>"...)
	}
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.String(b, "<ExpectedProperties>", v.ExpectedProperties)
	b = xmlenc.String(b, "<ActualProperties>", v.ActualProperties)
	if v.PropertyDifferences != nil {
		b = append(b, "<PropertyDifferences>"...)
		for _, e := range v.PropertyDifferences {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</PropertyDifferences>"...)
	}
	b = xmlenc.String(b, "<StackResourceDriftStatus>", v.StackResourceDriftStatus)
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	if v.ModuleInfo != nil {
		b = append(b, "<ModuleInfo>"...)
		b = v.ModuleInfo.AppendXML(b)
		b = append(b, "</ModuleInfo>"...)
	}
	b = xmlenc.String(b, "<DriftStatusReason>", v.DriftStatusReason)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackResourceDriftInformation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackResourceDriftStatus>", v.StackResourceDriftStatus)
	b = xmlenc.Time(b, "<LastCheckTimestamp>", v.LastCheckTimestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackResourceDriftInformationSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackResourceDriftStatus>", v.StackResourceDriftStatus)
	b = xmlenc.Time(b, "<LastCheckTimestamp>", v.LastCheckTimestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackResourceSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LogicalResourceId>", v.LogicalResourceId)
	b = xmlenc.String(b, "<PhysicalResourceId>", v.PhysicalResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.Time(b, "<LastUpdatedTimestamp>", v.LastUpdatedTimestamp)
	b = xmlenc.String(b, "<ResourceStatus>", v.ResourceStatus)
	b = xmlenc.String(b, "<ResourceStatusReason>", v.ResourceStatusReason)
	if v.DriftInformation != nil {
		b = append(b, "<DriftInformation>"...)
		b = v.DriftInformation.AppendXML(b)
		b = append(b, "</DriftInformation>"...)
	}
	if v.ModuleInfo != nil {
		b = append(b, "<ModuleInfo>"...)
		b = v.ModuleInfo.AppendXML(b)
		b = append(b, "</ModuleInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StackSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<StackName>", v.StackName)
	b = xmlenc.String(b, "<TemplateDescription>", v.TemplateDescription)
	b = xmlenc.Time(b, "<CreationTime>", v.CreationTime)
	b = xmlenc.Time(b, "<LastUpdatedTime>", v.LastUpdatedTime)
	b = xmlenc.Time(b, "<DeletionTime>", v.DeletionTime)
	b = xmlenc.String(b, "<StackStatus>", v.StackStatus)
	b = xmlenc.String(b, "<StackStatusReason>", v.StackStatusReason)
	b = xmlenc.String(b, "<ParentId>", v.ParentId)
	b = xmlenc.String(b, "<RootId>", v.RootId)
	if v.DriftInformation != nil {
		b = append(b, "<DriftInformation>"...)
		b = v.DriftInformation.AppendXML(b)
		b = append(b, "</DriftInformation>"...)
	}
	if v.LastOperations != nil {
		b = append(b, "<LastOperations>"...)
		for _, e := range v.LastOperations {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LastOperations>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TemplateParameter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ParameterKey>", v.ParameterKey)
	b = xmlenc.String(b, "<DefaultValue>", v.DefaultValue)
	b = xmlenc.Bool(b, "<NoEcho>", v.NoEcho)
	b = xmlenc.String(b, "<Description>", v.Description)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateStackOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	b = xmlenc.String(b, "<OperationId>", v.OperationId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateTerminationProtectionOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<StackId>", v.StackId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ValidateTemplateOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Parameters != nil {
		b = append(b, "<Parameters>"...)
		for _, e := range v.Parameters {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Parameters>"...)
	}
	b = xmlenc.String(b, "<Description>", v.Description)
	if v.Capabilities != nil {
		b = append(b, "<Capabilities>"...)
		for _, e := range v.Capabilities {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Capabilities>"...)
	}
	b = xmlenc.String(b, "<CapabilitiesReason>", v.CapabilitiesReason)
	if v.DeclaredTransforms != nil {
		b = append(b, "<DeclaredTransforms>"...)
		for _, e := range v.DeclaredTransforms {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</DeclaredTransforms>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Warnings) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.UnrecognizedResourceTypes != nil {
		b = append(b, "<UnrecognizedResourceTypes>"...)
		for _, e := range v.UnrecognizedResourceTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</UnrecognizedResourceTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelUpdateStackResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteStackResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetStackPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SignalResourceResult) AppendXML(b []byte) []byte {
	return b
}
