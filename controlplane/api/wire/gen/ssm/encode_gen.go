// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *AccountSharingInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.SharedDocumentVersion != nil {
			w.Name("SharedDocumentVersion")
			w.String(*v.SharedDocumentVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AddTagsToResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Alarm) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AlarmConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.IgnorePollAlarmFailure != nil {
			w.Name("IgnorePollAlarmFailure")
			w.Bool(*v.IgnorePollAlarmFailure)
		}
		if v.Alarms != nil {
			w.Name("Alarms")
			w.List()
			for _, e := range v.Alarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AlarmStateInformation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Association) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.AssociationId != nil {
			w.Name("AssociationId")
			w.String(*v.AssociationId)
		}
		if v.AssociationVersion != nil {
			w.Name("AssociationVersion")
			w.String(*v.AssociationVersion)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.LastExecutionDate != nil {
			w.Name("LastExecutionDate")
			w.Time(*v.LastExecutionDate)
		}
		if v.Overview != nil {
			w.Name("Overview")
			v.Overview.AppendDocument(w)
		}
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.AssociationName != nil {
			w.Name("AssociationName")
			w.String(*v.AssociationName)
		}
		if v.ScheduleOffset != nil {
			w.Name("ScheduleOffset")
			w.Int(*v.ScheduleOffset)
		}
		if v.Duration != nil {
			w.Name("Duration")
			w.Int(*v.Duration)
		}
		if v.TargetMaps != nil {
			w.Name("TargetMaps")
			w.List()
			for _, e := range v.TargetMaps {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					w.List()
					for _, e := range e {
						w.String(e)
					}
					w.EndList()
				}
				w.EndMap()
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AssociationDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.AssociationVersion != nil {
			w.Name("AssociationVersion")
			w.String(*v.AssociationVersion)
		}
		if v.Date != nil {
			w.Name("Date")
			w.Time(*v.Date)
		}
		if v.LastUpdateAssociationDate != nil {
			w.Name("LastUpdateAssociationDate")
			w.Time(*v.LastUpdateAssociationDate)
		}
		if v.Status != nil {
			w.Name("Status")
			v.Status.AppendDocument(w)
		}
		if v.Overview != nil {
			w.Name("Overview")
			v.Overview.AppendDocument(w)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.AutomationTargetParameterName != nil {
			w.Name("AutomationTargetParameterName")
			w.String(*v.AutomationTargetParameterName)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.AssociationId != nil {
			w.Name("AssociationId")
			w.String(*v.AssociationId)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.OutputLocation != nil {
			w.Name("OutputLocation")
			v.OutputLocation.AppendDocument(w)
		}
		if v.LastExecutionDate != nil {
			w.Name("LastExecutionDate")
			w.Time(*v.LastExecutionDate)
		}
		if v.LastSuccessfulExecutionDate != nil {
			w.Name("LastSuccessfulExecutionDate")
			w.Time(*v.LastSuccessfulExecutionDate)
		}
		if v.AssociationName != nil {
			w.Name("AssociationName")
			w.String(*v.AssociationName)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.ComplianceSeverity != nil {
			w.Name("ComplianceSeverity")
			w.String(*v.ComplianceSeverity)
		}
		if v.SyncCompliance != nil {
			w.Name("SyncCompliance")
			w.String(*v.SyncCompliance)
		}
		if v.ApplyOnlyAtCronInterval != nil {
			w.Name("ApplyOnlyAtCronInterval")
			w.Bool(*v.ApplyOnlyAtCronInterval)
		}
		if v.CalendarNames != nil {
			w.Name("CalendarNames")
			w.List()
			for _, e := range v.CalendarNames {
				w.String(e)
			}
			w.EndList()
		}
		if v.TargetLocations != nil {
			w.Name("TargetLocations")
			w.List()
			for _, e := range v.TargetLocations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ScheduleOffset != nil {
			w.Name("ScheduleOffset")
			w.Int(*v.ScheduleOffset)
		}
		if v.Duration != nil {
			w.Name("Duration")
			w.Int(*v.Duration)
		}
		if v.TargetMaps != nil {
			w.Name("TargetMaps")
			w.List()
			for _, e := range v.TargetMaps {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					w.List()
					for _, e := range e {
						w.String(e)
					}
					w.EndList()
				}
				w.EndMap()
			}
			w.EndList()
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AssociationDispatchAssumeRole != nil {
			w.Name("AssociationDispatchAssumeRole")
			w.String(*v.AssociationDispatchAssumeRole)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AssociationExecution) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationId != nil {
			w.Name("AssociationId")
			w.String(*v.AssociationId)
		}
		if v.AssociationVersion != nil {
			w.Name("AssociationVersion")
			w.String(*v.AssociationVersion)
		}
		if v.ExecutionId != nil {
			w.Name("ExecutionId")
			w.String(*v.ExecutionId)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.DetailedStatus != nil {
			w.Name("DetailedStatus")
			w.String(*v.DetailedStatus)
		}
		if v.CreatedTime != nil {
			w.Name("CreatedTime")
			w.Time(*v.CreatedTime)
		}
		if v.LastExecutionDate != nil {
			w.Name("LastExecutionDate")
			w.Time(*v.LastExecutionDate)
		}
		if v.ResourceCountByStatus != nil {
			w.Name("ResourceCountByStatus")
			w.String(*v.ResourceCountByStatus)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AssociationExecutionTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationId != nil {
			w.Name("AssociationId")
			w.String(*v.AssociationId)
		}
		if v.AssociationVersion != nil {
			w.Name("AssociationVersion")
			w.String(*v.AssociationVersion)
		}
		if v.ExecutionId != nil {
			w.Name("ExecutionId")
			w.String(*v.ExecutionId)
		}
		if v.ResourceId != nil {
			w.Name("ResourceId")
			w.String(*v.ResourceId)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.DetailedStatus != nil {
			w.Name("DetailedStatus")
			w.String(*v.DetailedStatus)
		}
		if v.LastExecutionDate != nil {
			w.Name("LastExecutionDate")
			w.Time(*v.LastExecutionDate)
		}
		if v.OutputSource != nil {
			w.Name("OutputSource")
			v.OutputSource.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AssociationOverview) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.DetailedStatus != nil {
			w.Name("DetailedStatus")
			w.String(*v.DetailedStatus)
		}
		if v.AssociationStatusAggregatedCount != nil {
			w.Name("AssociationStatusAggregatedCount")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.AssociationStatusAggregatedCount)) {
				e := v.AssociationStatusAggregatedCount[k]
				w.Name(k)
				w.Int(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AssociationStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Date != nil {
			w.Name("Date")
			w.Time(*v.Date)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Message != nil {
			w.Name("Message")
			w.String(*v.Message)
		}
		if v.AdditionalInfo != nil {
			w.Name("AdditionalInfo")
			w.String(*v.AdditionalInfo)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AttachmentContent) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Size != nil {
			w.Name("Size")
			w.Int(*v.Size)
		}
		if v.Hash != nil {
			w.Name("Hash")
			w.String(*v.Hash)
		}
		if v.HashType != nil {
			w.Name("HashType")
			w.String(*v.HashType)
		}
		if v.Url != nil {
			w.Name("Url")
			w.String(*v.Url)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AttachmentInformation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AutomationExecution) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutomationExecutionId != nil {
			w.Name("AutomationExecutionId")
			w.String(*v.AutomationExecutionId)
		}
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.ExecutionStartTime != nil {
			w.Name("ExecutionStartTime")
			w.Time(*v.ExecutionStartTime)
		}
		if v.ExecutionEndTime != nil {
			w.Name("ExecutionEndTime")
			w.Time(*v.ExecutionEndTime)
		}
		if v.AutomationExecutionStatus != nil {
			w.Name("AutomationExecutionStatus")
			w.String(*v.AutomationExecutionStatus)
		}
		if v.StepExecutions != nil {
			w.Name("StepExecutions")
			w.List()
			for _, e := range v.StepExecutions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.StepExecutionsTruncated != nil {
			w.Name("StepExecutionsTruncated")
			w.Bool(*v.StepExecutionsTruncated)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.Outputs != nil {
			w.Name("Outputs")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Outputs)) {
				e := v.Outputs[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.FailureMessage != nil {
			w.Name("FailureMessage")
			w.String(*v.FailureMessage)
		}
		if v.WarningMessage != nil {
			w.Name("WarningMessage")
			w.String(*v.WarningMessage)
		}
		if v.Mode != nil {
			w.Name("Mode")
			w.String(*v.Mode)
		}
		if v.ParentAutomationExecutionId != nil {
			w.Name("ParentAutomationExecutionId")
			w.String(*v.ParentAutomationExecutionId)
		}
		if v.ExecutedBy != nil {
			w.Name("ExecutedBy")
			w.String(*v.ExecutedBy)
		}
		if v.CurrentStepName != nil {
			w.Name("CurrentStepName")
			w.String(*v.CurrentStepName)
		}
		if v.CurrentAction != nil {
			w.Name("CurrentAction")
			w.String(*v.CurrentAction)
		}
		if v.TargetParameterName != nil {
			w.Name("TargetParameterName")
			w.String(*v.TargetParameterName)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetMaps != nil {
			w.Name("TargetMaps")
			w.List()
			for _, e := range v.TargetMaps {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					w.List()
					for _, e := range e {
						w.String(e)
					}
					w.EndList()
				}
				w.EndMap()
			}
			w.EndList()
		}
		if v.ResolvedTargets != nil {
			w.Name("ResolvedTargets")
			v.ResolvedTargets.AppendDocument(w)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.Target != nil {
			w.Name("Target")
			w.String(*v.Target)
		}
		if v.TargetLocations != nil {
			w.Name("TargetLocations")
			w.List()
			for _, e := range v.TargetLocations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ProgressCounters != nil {
			w.Name("ProgressCounters")
			v.ProgressCounters.AppendDocument(w)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetLocationsURL != nil {
			w.Name("TargetLocationsURL")
			w.String(*v.TargetLocationsURL)
		}
		if v.AutomationSubtype != nil {
			w.Name("AutomationSubtype")
			w.String(*v.AutomationSubtype)
		}
		if v.ScheduledTime != nil {
			w.Name("ScheduledTime")
			w.Time(*v.ScheduledTime)
		}
		if v.Runbooks != nil {
			w.Name("Runbooks")
			w.List()
			for _, e := range v.Runbooks {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.OpsItemId != nil {
			w.Name("OpsItemId")
			w.String(*v.OpsItemId)
		}
		if v.AssociationId != nil {
			w.Name("AssociationId")
			w.String(*v.AssociationId)
		}
		if v.ChangeRequestName != nil {
			w.Name("ChangeRequestName")
			w.String(*v.ChangeRequestName)
		}
		if v.Variables != nil {
			w.Name("Variables")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Variables)) {
				e := v.Variables[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AutomationExecutionMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutomationExecutionId != nil {
			w.Name("AutomationExecutionId")
			w.String(*v.AutomationExecutionId)
		}
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.AutomationExecutionStatus != nil {
			w.Name("AutomationExecutionStatus")
			w.String(*v.AutomationExecutionStatus)
		}
		if v.ExecutionStartTime != nil {
			w.Name("ExecutionStartTime")
			w.Time(*v.ExecutionStartTime)
		}
		if v.ExecutionEndTime != nil {
			w.Name("ExecutionEndTime")
			w.Time(*v.ExecutionEndTime)
		}
		if v.ExecutedBy != nil {
			w.Name("ExecutedBy")
			w.String(*v.ExecutedBy)
		}
		if v.LogFile != nil {
			w.Name("LogFile")
			w.String(*v.LogFile)
		}
		if v.Outputs != nil {
			w.Name("Outputs")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Outputs)) {
				e := v.Outputs[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.Mode != nil {
			w.Name("Mode")
			w.String(*v.Mode)
		}
		if v.ParentAutomationExecutionId != nil {
			w.Name("ParentAutomationExecutionId")
			w.String(*v.ParentAutomationExecutionId)
		}
		if v.CurrentStepName != nil {
			w.Name("CurrentStepName")
			w.String(*v.CurrentStepName)
		}
		if v.CurrentAction != nil {
			w.Name("CurrentAction")
			w.String(*v.CurrentAction)
		}
		if v.FailureMessage != nil {
			w.Name("FailureMessage")
			w.String(*v.FailureMessage)
		}
		if v.WarningMessage != nil {
			w.Name("WarningMessage")
			w.String(*v.WarningMessage)
		}
		if v.TargetParameterName != nil {
			w.Name("TargetParameterName")
			w.String(*v.TargetParameterName)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetMaps != nil {
			w.Name("TargetMaps")
			w.List()
			for _, e := range v.TargetMaps {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					w.List()
					for _, e := range e {
						w.String(e)
					}
					w.EndList()
				}
				w.EndMap()
			}
			w.EndList()
		}
		if v.ResolvedTargets != nil {
			w.Name("ResolvedTargets")
			v.ResolvedTargets.AppendDocument(w)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.Target != nil {
			w.Name("Target")
			w.String(*v.Target)
		}
		if v.AutomationType != nil {
			w.Name("AutomationType")
			w.String(*v.AutomationType)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetLocationsURL != nil {
			w.Name("TargetLocationsURL")
			w.String(*v.TargetLocationsURL)
		}
		if v.AutomationSubtype != nil {
			w.Name("AutomationSubtype")
			w.String(*v.AutomationSubtype)
		}
		if v.ScheduledTime != nil {
			w.Name("ScheduledTime")
			w.Time(*v.ScheduledTime)
		}
		if v.Runbooks != nil {
			w.Name("Runbooks")
			w.List()
			for _, e := range v.Runbooks {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.OpsItemId != nil {
			w.Name("OpsItemId")
			w.String(*v.OpsItemId)
		}
		if v.AssociationId != nil {
			w.Name("AssociationId")
			w.String(*v.AssociationId)
		}
		if v.ChangeRequestName != nil {
			w.Name("ChangeRequestName")
			w.String(*v.ChangeRequestName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CancelCommandResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CancelMaintenanceWindowExecutionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CloudWatchOutputConfig) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CloudWatchLogGroupName != nil {
			w.Name("CloudWatchLogGroupName")
			w.String(*v.CloudWatchLogGroupName)
		}
		if v.CloudWatchOutputEnabled != nil {
			w.Name("CloudWatchOutputEnabled")
			w.Bool(*v.CloudWatchOutputEnabled)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Command) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CommandId != nil {
			w.Name("CommandId")
			w.String(*v.CommandId)
		}
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.Comment != nil {
			w.Name("Comment")
			w.String(*v.Comment)
		}
		if v.ExpiresAfter != nil {
			w.Name("ExpiresAfter")
			w.Time(*v.ExpiresAfter)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.InstanceIds != nil {
			w.Name("InstanceIds")
			w.List()
			for _, e := range v.InstanceIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.RequestedDateTime != nil {
			w.Name("RequestedDateTime")
			w.Time(*v.RequestedDateTime)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.OutputS3Region != nil {
			w.Name("OutputS3Region")
			w.String(*v.OutputS3Region)
		}
		if v.OutputS3BucketName != nil {
			w.Name("OutputS3BucketName")
			w.String(*v.OutputS3BucketName)
		}
		if v.OutputS3KeyPrefix != nil {
			w.Name("OutputS3KeyPrefix")
			w.String(*v.OutputS3KeyPrefix)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.TargetCount != nil {
			w.Name("TargetCount")
			w.Int(*v.TargetCount)
		}
		if v.CompletedCount != nil {
			w.Name("CompletedCount")
			w.Int(*v.CompletedCount)
		}
		if v.ErrorCount != nil {
			w.Name("ErrorCount")
			w.Int(*v.ErrorCount)
		}
		if v.DeliveryTimedOutCount != nil {
			w.Name("DeliveryTimedOutCount")
			w.Int(*v.DeliveryTimedOutCount)
		}
		if v.ServiceRole != nil {
			w.Name("ServiceRole")
			w.String(*v.ServiceRole)
		}
		if v.NotificationConfig != nil {
			w.Name("NotificationConfig")
			v.NotificationConfig.AppendDocument(w)
		}
		if v.CloudWatchOutputConfig != nil {
			w.Name("CloudWatchOutputConfig")
			v.CloudWatchOutputConfig.AppendDocument(w)
		}
		if v.TimeoutSeconds != nil {
			w.Name("TimeoutSeconds")
			w.Int(*v.TimeoutSeconds)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CommandInvocation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CommandId != nil {
			w.Name("CommandId")
			w.String(*v.CommandId)
		}
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.InstanceName != nil {
			w.Name("InstanceName")
			w.String(*v.InstanceName)
		}
		if v.Comment != nil {
			w.Name("Comment")
			w.String(*v.Comment)
		}
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.RequestedDateTime != nil {
			w.Name("RequestedDateTime")
			w.Time(*v.RequestedDateTime)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.TraceOutput != nil {
			w.Name("TraceOutput")
			w.String(*v.TraceOutput)
		}
		if v.StandardOutputUrl != nil {
			w.Name("StandardOutputUrl")
			w.String(*v.StandardOutputUrl)
		}
		if v.StandardErrorUrl != nil {
			w.Name("StandardErrorUrl")
			w.String(*v.StandardErrorUrl)
		}
		if v.CommandPlugins != nil {
			w.Name("CommandPlugins")
			w.List()
			for _, e := range v.CommandPlugins {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ServiceRole != nil {
			w.Name("ServiceRole")
			w.String(*v.ServiceRole)
		}
		if v.NotificationConfig != nil {
			w.Name("NotificationConfig")
			v.NotificationConfig.AppendDocument(w)
		}
		if v.CloudWatchOutputConfig != nil {
			w.Name("CloudWatchOutputConfig")
			v.CloudWatchOutputConfig.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CommandPlugin) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.ResponseCode != nil {
			w.Name("ResponseCode")
			w.Int(*v.ResponseCode)
		}
		if v.ResponseStartDateTime != nil {
			w.Name("ResponseStartDateTime")
			w.Time(*v.ResponseStartDateTime)
		}
		if v.ResponseFinishDateTime != nil {
			w.Name("ResponseFinishDateTime")
			w.Time(*v.ResponseFinishDateTime)
		}
		if v.Output != nil {
			w.Name("Output")
			w.String(*v.Output)
		}
		if v.StandardOutputUrl != nil {
			w.Name("StandardOutputUrl")
			w.String(*v.StandardOutputUrl)
		}
		if v.StandardErrorUrl != nil {
			w.Name("StandardErrorUrl")
			w.String(*v.StandardErrorUrl)
		}
		if v.OutputS3Region != nil {
			w.Name("OutputS3Region")
			w.String(*v.OutputS3Region)
		}
		if v.OutputS3BucketName != nil {
			w.Name("OutputS3BucketName")
			w.String(*v.OutputS3BucketName)
		}
		if v.OutputS3KeyPrefix != nil {
			w.Name("OutputS3KeyPrefix")
			w.String(*v.OutputS3KeyPrefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComplianceExecutionSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExecutionTime != nil {
			w.Name("ExecutionTime")
			w.Time(*v.ExecutionTime)
		}
		if v.ExecutionId != nil {
			w.Name("ExecutionId")
			w.String(*v.ExecutionId)
		}
		if v.ExecutionType != nil {
			w.Name("ExecutionType")
			w.String(*v.ExecutionType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComplianceItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceType != nil {
			w.Name("ComplianceType")
			w.String(*v.ComplianceType)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("ResourceId")
			w.String(*v.ResourceId)
		}
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Title != nil {
			w.Name("Title")
			w.String(*v.Title)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.Severity != nil {
			w.Name("Severity")
			w.String(*v.Severity)
		}
		if v.ExecutionSummary != nil {
			w.Name("ExecutionSummary")
			v.ExecutionSummary.AppendDocument(w)
		}
		if v.Details != nil {
			w.Name("Details")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Details)) {
				e := v.Details[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CompliantSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CompliantCount != nil {
			w.Name("CompliantCount")
			w.Int(*v.CompliantCount)
		}
		if v.SeveritySummary != nil {
			w.Name("SeveritySummary")
			v.SeveritySummary.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateAssociationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationDescription != nil {
			w.Name("AssociationDescription")
			v.AssociationDescription.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateDocumentResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DocumentDescription != nil {
			w.Name("DocumentDescription")
			v.DocumentDescription.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteAssociationResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteDocumentResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteParameterResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteParametersResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DeletedParameters != nil {
			w.Name("DeletedParameters")
			w.List()
			for _, e := range v.DeletedParameters {
				w.String(e)
			}
			w.EndList()
		}
		if v.InvalidParameters != nil {
			w.Name("InvalidParameters")
			w.List()
			for _, e := range v.InvalidParameters {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeregisterTargetFromMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTargetId != nil {
			w.Name("WindowTargetId")
			w.String(*v.WindowTargetId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeregisterTaskFromMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTaskId != nil {
			w.Name("WindowTaskId")
			w.String(*v.WindowTaskId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAssociationExecutionTargetsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationExecutionTargets != nil {
			w.Name("AssociationExecutionTargets")
			w.List()
			for _, e := range v.AssociationExecutionTargets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAssociationExecutionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationExecutions != nil {
			w.Name("AssociationExecutions")
			w.List()
			for _, e := range v.AssociationExecutions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAssociationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationDescription != nil {
			w.Name("AssociationDescription")
			v.AssociationDescription.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAutomationExecutionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutomationExecutionMetadataList != nil {
			w.Name("AutomationExecutionMetadataList")
			w.List()
			for _, e := range v.AutomationExecutionMetadataList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAutomationStepExecutionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StepExecutions != nil {
			w.Name("StepExecutions")
			w.List()
			for _, e := range v.StepExecutions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeDocumentPermissionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountIds != nil {
			w.Name("AccountIds")
			w.List()
			for _, e := range v.AccountIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.AccountSharingInfoList != nil {
			w.Name("AccountSharingInfoList")
			w.List()
			for _, e := range v.AccountSharingInfoList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeDocumentResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Document != nil {
			w.Name("Document")
			v.Document.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeInstanceInformationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InstanceInformationList != nil {
			w.Name("InstanceInformationList")
			w.List()
			for _, e := range v.InstanceInformationList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeInstancePatchStatesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InstancePatchStates != nil {
			w.Name("InstancePatchStates")
			w.List()
			for _, e := range v.InstancePatchStates {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeInstancePatchesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Patches != nil {
			w.Name("Patches")
			w.List()
			for _, e := range v.Patches {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowExecutionTaskInvocationsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionTaskInvocationIdentities != nil {
			w.Name("WindowExecutionTaskInvocationIdentities")
			w.List()
			for _, e := range v.WindowExecutionTaskInvocationIdentities {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowExecutionTasksResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionTaskIdentities != nil {
			w.Name("WindowExecutionTaskIdentities")
			w.List()
			for _, e := range v.WindowExecutionTaskIdentities {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowExecutionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutions != nil {
			w.Name("WindowExecutions")
			w.List()
			for _, e := range v.WindowExecutions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowScheduleResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ScheduledWindowExecutions != nil {
			w.Name("ScheduledWindowExecutions")
			w.List()
			for _, e := range v.ScheduledWindowExecutions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowTargetsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowTasksResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tasks != nil {
			w.Name("Tasks")
			w.List()
			for _, e := range v.Tasks {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowsForTargetResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowIdentities != nil {
			w.Name("WindowIdentities")
			w.List()
			for _, e := range v.WindowIdentities {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMaintenanceWindowsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowIdentities != nil {
			w.Name("WindowIdentities")
			w.List()
			for _, e := range v.WindowIdentities {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeParametersResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeSessionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Sessions != nil {
			w.Name("Sessions")
			w.List()
			for _, e := range v.Sessions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DocumentDefaultVersionDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.DefaultVersion != nil {
			w.Name("DefaultVersion")
			w.String(*v.DefaultVersion)
		}
		if v.DefaultVersionName != nil {
			w.Name("DefaultVersionName")
			w.String(*v.DefaultVersionName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DocumentDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Sha1 != nil {
			w.Name("Sha1")
			w.String(*v.Sha1)
		}
		if v.Hash != nil {
			w.Name("Hash")
			w.String(*v.Hash)
		}
		if v.HashType != nil {
			w.Name("HashType")
			w.String(*v.HashType)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.DisplayName != nil {
			w.Name("DisplayName")
			w.String(*v.DisplayName)
		}
		if v.VersionName != nil {
			w.Name("VersionName")
			w.String(*v.VersionName)
		}
		if v.Owner != nil {
			w.Name("Owner")
			w.String(*v.Owner)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusInformation != nil {
			w.Name("StatusInformation")
			w.String(*v.StatusInformation)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.PlatformTypes != nil {
			w.Name("PlatformTypes")
			w.List()
			for _, e := range v.PlatformTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.DocumentType != nil {
			w.Name("DocumentType")
			w.String(*v.DocumentType)
		}
		if v.SchemaVersion != nil {
			w.Name("SchemaVersion")
			w.String(*v.SchemaVersion)
		}
		if v.LatestVersion != nil {
			w.Name("LatestVersion")
			w.String(*v.LatestVersion)
		}
		if v.DefaultVersion != nil {
			w.Name("DefaultVersion")
			w.String(*v.DefaultVersion)
		}
		if v.DocumentFormat != nil {
			w.Name("DocumentFormat")
			w.String(*v.DocumentFormat)
		}
		if v.TargetType != nil {
			w.Name("TargetType")
			w.String(*v.TargetType)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AttachmentsInformation != nil {
			w.Name("AttachmentsInformation")
			w.List()
			for _, e := range v.AttachmentsInformation {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Requires != nil {
			w.Name("Requires")
			w.List()
			for _, e := range v.Requires {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Author != nil {
			w.Name("Author")
			w.String(*v.Author)
		}
		if v.ReviewInformation != nil {
			w.Name("ReviewInformation")
			w.List()
			for _, e := range v.ReviewInformation {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ApprovedVersion != nil {
			w.Name("ApprovedVersion")
			w.String(*v.ApprovedVersion)
		}
		if v.PendingReviewVersion != nil {
			w.Name("PendingReviewVersion")
			w.String(*v.PendingReviewVersion)
		}
		if v.ReviewStatus != nil {
			w.Name("ReviewStatus")
			w.String(*v.ReviewStatus)
		}
		if v.Category != nil {
			w.Name("Category")
			w.List()
			for _, e := range v.Category {
				w.String(e)
			}
			w.EndList()
		}
		if v.CategoryEnum != nil {
			w.Name("CategoryEnum")
			w.List()
			for _, e := range v.CategoryEnum {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DocumentIdentifier) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.DisplayName != nil {
			w.Name("DisplayName")
			w.String(*v.DisplayName)
		}
		if v.Owner != nil {
			w.Name("Owner")
			w.String(*v.Owner)
		}
		if v.VersionName != nil {
			w.Name("VersionName")
			w.String(*v.VersionName)
		}
		if v.PlatformTypes != nil {
			w.Name("PlatformTypes")
			w.List()
			for _, e := range v.PlatformTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.DocumentType != nil {
			w.Name("DocumentType")
			w.String(*v.DocumentType)
		}
		if v.SchemaVersion != nil {
			w.Name("SchemaVersion")
			w.String(*v.SchemaVersion)
		}
		if v.DocumentFormat != nil {
			w.Name("DocumentFormat")
			w.String(*v.DocumentFormat)
		}
		if v.TargetType != nil {
			w.Name("TargetType")
			w.String(*v.TargetType)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Requires != nil {
			w.Name("Requires")
			w.List()
			for _, e := range v.Requires {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ReviewStatus != nil {
			w.Name("ReviewStatus")
			w.String(*v.ReviewStatus)
		}
		if v.Author != nil {
			w.Name("Author")
			w.String(*v.Author)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DocumentParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.DefaultValue != nil {
			w.Name("DefaultValue")
			w.String(*v.DefaultValue)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DocumentRequires) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Version != nil {
			w.Name("Version")
			w.String(*v.Version)
		}
		if v.RequireType != nil {
			w.Name("RequireType")
			w.String(*v.RequireType)
		}
		if v.VersionName != nil {
			w.Name("VersionName")
			w.String(*v.VersionName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DocumentVersionInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.DisplayName != nil {
			w.Name("DisplayName")
			w.String(*v.DisplayName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.VersionName != nil {
			w.Name("VersionName")
			w.String(*v.VersionName)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.IsDefaultVersion != nil {
			w.Name("IsDefaultVersion")
			w.Bool(*v.IsDefaultVersion)
		}
		if v.DocumentFormat != nil {
			w.Name("DocumentFormat")
			w.String(*v.DocumentFormat)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusInformation != nil {
			w.Name("StatusInformation")
			w.String(*v.StatusInformation)
		}
		if v.ReviewStatus != nil {
			w.Name("ReviewStatus")
			w.String(*v.ReviewStatus)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FailureDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailureStage != nil {
			w.Name("FailureStage")
			w.String(*v.FailureStage)
		}
		if v.FailureType != nil {
			w.Name("FailureType")
			w.String(*v.FailureType)
		}
		if v.Details != nil {
			w.Name("Details")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Details)) {
				e := v.Details[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetAutomationExecutionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutomationExecution != nil {
			w.Name("AutomationExecution")
			v.AutomationExecution.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetCommandInvocationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CommandId != nil {
			w.Name("CommandId")
			w.String(*v.CommandId)
		}
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.Comment != nil {
			w.Name("Comment")
			w.String(*v.Comment)
		}
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.PluginName != nil {
			w.Name("PluginName")
			w.String(*v.PluginName)
		}
		if v.ResponseCode != nil {
			w.Name("ResponseCode")
			w.Int(*v.ResponseCode)
		}
		if v.ExecutionStartDateTime != nil {
			w.Name("ExecutionStartDateTime")
			w.String(*v.ExecutionStartDateTime)
		}
		if v.ExecutionElapsedTime != nil {
			w.Name("ExecutionElapsedTime")
			w.String(*v.ExecutionElapsedTime)
		}
		if v.ExecutionEndDateTime != nil {
			w.Name("ExecutionEndDateTime")
			w.String(*v.ExecutionEndDateTime)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StandardOutputContent != nil {
			w.Name("StandardOutputContent")
			w.String(*v.StandardOutputContent)
		}
		if v.StandardOutputUrl != nil {
			w.Name("StandardOutputUrl")
			w.String(*v.StandardOutputUrl)
		}
		if v.StandardErrorContent != nil {
			w.Name("StandardErrorContent")
			w.String(*v.StandardErrorContent)
		}
		if v.StandardErrorUrl != nil {
			w.Name("StandardErrorUrl")
			w.String(*v.StandardErrorUrl)
		}
		if v.CloudWatchOutputConfig != nil {
			w.Name("CloudWatchOutputConfig")
			v.CloudWatchOutputConfig.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetConnectionStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Target != nil {
			w.Name("Target")
			w.String(*v.Target)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetDocumentResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.DisplayName != nil {
			w.Name("DisplayName")
			w.String(*v.DisplayName)
		}
		if v.VersionName != nil {
			w.Name("VersionName")
			w.String(*v.VersionName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusInformation != nil {
			w.Name("StatusInformation")
			w.String(*v.StatusInformation)
		}
		if v.Content != nil {
			w.Name("Content")
			w.String(*v.Content)
		}
		if v.DocumentType != nil {
			w.Name("DocumentType")
			w.String(*v.DocumentType)
		}
		if v.DocumentFormat != nil {
			w.Name("DocumentFormat")
			w.String(*v.DocumentFormat)
		}
		if v.Requires != nil {
			w.Name("Requires")
			w.List()
			for _, e := range v.Requires {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AttachmentsContent != nil {
			w.Name("AttachmentsContent")
			w.List()
			for _, e := range v.AttachmentsContent {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ReviewStatus != nil {
			w.Name("ReviewStatus")
			w.String(*v.ReviewStatus)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMaintenanceWindowExecutionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
		if v.TaskIds != nil {
			w.Name("TaskIds")
			w.List()
			for _, e := range v.TaskIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMaintenanceWindowExecutionTaskInvocationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
		if v.TaskExecutionId != nil {
			w.Name("TaskExecutionId")
			w.String(*v.TaskExecutionId)
		}
		if v.InvocationId != nil {
			w.Name("InvocationId")
			w.String(*v.InvocationId)
		}
		if v.ExecutionId != nil {
			w.Name("ExecutionId")
			w.String(*v.ExecutionId)
		}
		if v.TaskType != nil {
			w.Name("TaskType")
			w.String(*v.TaskType)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.String(*v.Parameters)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
		if v.OwnerInformation != nil {
			w.Name("OwnerInformation")
			w.String(*v.OwnerInformation)
		}
		if v.WindowTargetId != nil {
			w.Name("WindowTargetId")
			w.String(*v.WindowTargetId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMaintenanceWindowExecutionTaskResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
		if v.TaskExecutionId != nil {
			w.Name("TaskExecutionId")
			w.String(*v.TaskExecutionId)
		}
		if v.TaskArn != nil {
			w.Name("TaskArn")
			w.String(*v.TaskArn)
		}
		if v.ServiceRole != nil {
			w.Name("ServiceRole")
			w.String(*v.ServiceRole)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.TaskParameters != nil {
			w.Name("TaskParameters")
			w.List()
			for _, e := range v.TaskParameters {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					e.AppendDocument(w)
				}
				w.EndMap()
			}
			w.EndList()
		}
		if v.Priority != nil {
			w.Name("Priority")
			w.Int(*v.Priority)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.StartDate != nil {
			w.Name("StartDate")
			w.String(*v.StartDate)
		}
		if v.EndDate != nil {
			w.Name("EndDate")
			w.String(*v.EndDate)
		}
		if v.Schedule != nil {
			w.Name("Schedule")
			w.String(*v.Schedule)
		}
		if v.ScheduleTimezone != nil {
			w.Name("ScheduleTimezone")
			w.String(*v.ScheduleTimezone)
		}
		if v.ScheduleOffset != nil {
			w.Name("ScheduleOffset")
			w.Int(*v.ScheduleOffset)
		}
		if v.NextExecutionTime != nil {
			w.Name("NextExecutionTime")
			w.String(*v.NextExecutionTime)
		}
		if v.Duration != nil {
			w.Name("Duration")
			w.Int(*v.Duration)
		}
		if v.Cutoff != nil {
			w.Name("Cutoff")
			w.Int(*v.Cutoff)
		}
		if v.AllowUnassociatedTargets != nil {
			w.Name("AllowUnassociatedTargets")
			w.Bool(*v.AllowUnassociatedTargets)
		}
		if v.Enabled != nil {
			w.Name("Enabled")
			w.Bool(*v.Enabled)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.ModifiedDate != nil {
			w.Name("ModifiedDate")
			w.Time(*v.ModifiedDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMaintenanceWindowTaskResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTaskId != nil {
			w.Name("WindowTaskId")
			w.String(*v.WindowTaskId)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TaskArn != nil {
			w.Name("TaskArn")
			w.String(*v.TaskArn)
		}
		if v.ServiceRoleArn != nil {
			w.Name("ServiceRoleArn")
			w.String(*v.ServiceRoleArn)
		}
		if v.TaskType != nil {
			w.Name("TaskType")
			w.String(*v.TaskType)
		}
		if v.TaskParameters != nil {
			w.Name("TaskParameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.TaskParameters)) {
				e := v.TaskParameters[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.TaskInvocationParameters != nil {
			w.Name("TaskInvocationParameters")
			v.TaskInvocationParameters.AppendDocument(w)
		}
		if v.Priority != nil {
			w.Name("Priority")
			w.Int(*v.Priority)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.LoggingInfo != nil {
			w.Name("LoggingInfo")
			v.LoggingInfo.AppendDocument(w)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.CutoffBehavior != nil {
			w.Name("CutoffBehavior")
			w.String(*v.CutoffBehavior)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetParameterHistoryResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetParameterResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameter != nil {
			w.Name("Parameter")
			v.Parameter.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetParametersByPathResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetParametersResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.InvalidParameters != nil {
			w.Name("InvalidParameters")
			w.List()
			for _, e := range v.InvalidParameters {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstanceAggregatedAssociationOverview) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DetailedStatus != nil {
			w.Name("DetailedStatus")
			w.String(*v.DetailedStatus)
		}
		if v.InstanceAssociationStatusAggregatedCount != nil {
			w.Name("InstanceAssociationStatusAggregatedCount")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.InstanceAssociationStatusAggregatedCount)) {
				e := v.InstanceAssociationStatusAggregatedCount[k]
				w.Name(k)
				w.Int(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstanceAssociationOutputLocation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3Location != nil {
			w.Name("S3Location")
			v.S3Location.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstanceInformation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.PingStatus != nil {
			w.Name("PingStatus")
			w.String(*v.PingStatus)
		}
		if v.LastPingDateTime != nil {
			w.Name("LastPingDateTime")
			w.Time(*v.LastPingDateTime)
		}
		if v.AgentVersion != nil {
			w.Name("AgentVersion")
			w.String(*v.AgentVersion)
		}
		if v.IsLatestVersion != nil {
			w.Name("IsLatestVersion")
			w.Bool(*v.IsLatestVersion)
		}
		if v.PlatformType != nil {
			w.Name("PlatformType")
			w.String(*v.PlatformType)
		}
		if v.PlatformName != nil {
			w.Name("PlatformName")
			w.String(*v.PlatformName)
		}
		if v.PlatformVersion != nil {
			w.Name("PlatformVersion")
			w.String(*v.PlatformVersion)
		}
		if v.ActivationId != nil {
			w.Name("ActivationId")
			w.String(*v.ActivationId)
		}
		if v.IamRole != nil {
			w.Name("IamRole")
			w.String(*v.IamRole)
		}
		if v.RegistrationDate != nil {
			w.Name("RegistrationDate")
			w.Time(*v.RegistrationDate)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.IPAddress != nil {
			w.Name("IPAddress")
			w.String(*v.IPAddress)
		}
		if v.ComputerName != nil {
			w.Name("ComputerName")
			w.String(*v.ComputerName)
		}
		if v.AssociationStatus != nil {
			w.Name("AssociationStatus")
			w.String(*v.AssociationStatus)
		}
		if v.LastAssociationExecutionDate != nil {
			w.Name("LastAssociationExecutionDate")
			w.Time(*v.LastAssociationExecutionDate)
		}
		if v.LastSuccessfulAssociationExecutionDate != nil {
			w.Name("LastSuccessfulAssociationExecutionDate")
			w.Time(*v.LastSuccessfulAssociationExecutionDate)
		}
		if v.AssociationOverview != nil {
			w.Name("AssociationOverview")
			v.AssociationOverview.AppendDocument(w)
		}
		if v.SourceId != nil {
			w.Name("SourceId")
			w.String(*v.SourceId)
		}
		if v.SourceType != nil {
			w.Name("SourceType")
			w.String(*v.SourceType)
		}
		if v.SourceLocation != nil {
			w.Name("SourceLocation")
			w.String(*v.SourceLocation)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstancePatchState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.PatchGroup != nil {
			w.Name("PatchGroup")
			w.String(*v.PatchGroup)
		}
		if v.BaselineId != nil {
			w.Name("BaselineId")
			w.String(*v.BaselineId)
		}
		if v.SnapshotId != nil {
			w.Name("SnapshotId")
			w.String(*v.SnapshotId)
		}
		if v.InstallOverrideList != nil {
			w.Name("InstallOverrideList")
			w.String(*v.InstallOverrideList)
		}
		if v.OwnerInformation != nil {
			w.Name("OwnerInformation")
			w.String(*v.OwnerInformation)
		}
		if v.InstalledCount != nil {
			w.Name("InstalledCount")
			w.Int(*v.InstalledCount)
		}
		if v.InstalledOtherCount != nil {
			w.Name("InstalledOtherCount")
			w.Int(*v.InstalledOtherCount)
		}
		if v.InstalledPendingRebootCount != nil {
			w.Name("InstalledPendingRebootCount")
			w.Int(*v.InstalledPendingRebootCount)
		}
		if v.InstalledRejectedCount != nil {
			w.Name("InstalledRejectedCount")
			w.Int(*v.InstalledRejectedCount)
		}
		if v.MissingCount != nil {
			w.Name("MissingCount")
			w.Int(*v.MissingCount)
		}
		if v.FailedCount != nil {
			w.Name("FailedCount")
			w.Int(*v.FailedCount)
		}
		if v.UnreportedNotApplicableCount != nil {
			w.Name("UnreportedNotApplicableCount")
			w.Int(*v.UnreportedNotApplicableCount)
		}
		if v.NotApplicableCount != nil {
			w.Name("NotApplicableCount")
			w.Int(*v.NotApplicableCount)
		}
		if v.AvailableSecurityUpdateCount != nil {
			w.Name("AvailableSecurityUpdateCount")
			w.Int(*v.AvailableSecurityUpdateCount)
		}
		if v.OperationStartTime != nil {
			w.Name("OperationStartTime")
			w.Time(*v.OperationStartTime)
		}
		if v.OperationEndTime != nil {
			w.Name("OperationEndTime")
			w.Time(*v.OperationEndTime)
		}
		if v.Operation != nil {
			w.Name("Operation")
			w.String(*v.Operation)
		}
		if v.LastNoRebootInstallOperationTime != nil {
			w.Name("LastNoRebootInstallOperationTime")
			w.Time(*v.LastNoRebootInstallOperationTime)
		}
		if v.RebootOption != nil {
			w.Name("RebootOption")
			w.String(*v.RebootOption)
		}
		if v.CriticalNonCompliantCount != nil {
			w.Name("CriticalNonCompliantCount")
			w.Int(*v.CriticalNonCompliantCount)
		}
		if v.SecurityNonCompliantCount != nil {
			w.Name("SecurityNonCompliantCount")
			w.Int(*v.SecurityNonCompliantCount)
		}
		if v.OtherNonCompliantCount != nil {
			w.Name("OtherNonCompliantCount")
			w.Int(*v.OtherNonCompliantCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LabelParameterVersionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InvalidLabels != nil {
			w.Name("InvalidLabels")
			w.List()
			for _, e := range v.InvalidLabels {
				w.String(e)
			}
			w.EndList()
		}
		if v.ParameterVersion != nil {
			w.Name("ParameterVersion")
			w.Int(*v.ParameterVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListAssociationsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Associations != nil {
			w.Name("Associations")
			w.List()
			for _, e := range v.Associations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCommandInvocationsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CommandInvocations != nil {
			w.Name("CommandInvocations")
			w.List()
			for _, e := range v.CommandInvocations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCommandsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Commands != nil {
			w.Name("Commands")
			w.List()
			for _, e := range v.Commands {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListComplianceItemsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceItems != nil {
			w.Name("ComplianceItems")
			w.List()
			for _, e := range v.ComplianceItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListDocumentVersionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DocumentVersions != nil {
			w.Name("DocumentVersions")
			w.List()
			for _, e := range v.DocumentVersions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListDocumentsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DocumentIdentifiers != nil {
			w.Name("DocumentIdentifiers")
			w.List()
			for _, e := range v.DocumentIdentifiers {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListInventoryEntriesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TypeName != nil {
			w.Name("TypeName")
			w.String(*v.TypeName)
		}
		if v.InstanceId != nil {
			w.Name("InstanceId")
			w.String(*v.InstanceId)
		}
		if v.SchemaVersion != nil {
			w.Name("SchemaVersion")
			w.String(*v.SchemaVersion)
		}
		if v.CaptureTime != nil {
			w.Name("CaptureTime")
			w.String(*v.CaptureTime)
		}
		if v.Entries != nil {
			w.Name("Entries")
			w.List()
			for _, e := range v.Entries {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					w.String(e)
				}
				w.EndMap()
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListResourceComplianceSummariesResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceComplianceSummaryItems != nil {
			w.Name("ResourceComplianceSummaryItems")
			w.List()
			for _, e := range v.ResourceComplianceSummaryItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TagList != nil {
			w.Name("TagList")
			w.List()
			for _, e := range v.TagList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LoggingInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3BucketName != nil {
			w.Name("S3BucketName")
			w.String(*v.S3BucketName)
		}
		if v.S3KeyPrefix != nil {
			w.Name("S3KeyPrefix")
			w.String(*v.S3KeyPrefix)
		}
		if v.S3Region != nil {
			w.Name("S3Region")
			w.String(*v.S3Region)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowAutomationParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowExecution) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowExecutionTaskIdentity) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
		if v.TaskExecutionId != nil {
			w.Name("TaskExecutionId")
			w.String(*v.TaskExecutionId)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
		if v.TaskArn != nil {
			w.Name("TaskArn")
			w.String(*v.TaskArn)
		}
		if v.TaskType != nil {
			w.Name("TaskType")
			w.String(*v.TaskType)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowExecutionTaskInvocationIdentity) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowExecutionId != nil {
			w.Name("WindowExecutionId")
			w.String(*v.WindowExecutionId)
		}
		if v.TaskExecutionId != nil {
			w.Name("TaskExecutionId")
			w.String(*v.TaskExecutionId)
		}
		if v.InvocationId != nil {
			w.Name("InvocationId")
			w.String(*v.InvocationId)
		}
		if v.ExecutionId != nil {
			w.Name("ExecutionId")
			w.String(*v.ExecutionId)
		}
		if v.TaskType != nil {
			w.Name("TaskType")
			w.String(*v.TaskType)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.String(*v.Parameters)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusDetails != nil {
			w.Name("StatusDetails")
			w.String(*v.StatusDetails)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
		if v.OwnerInformation != nil {
			w.Name("OwnerInformation")
			w.String(*v.OwnerInformation)
		}
		if v.WindowTargetId != nil {
			w.Name("WindowTargetId")
			w.String(*v.WindowTargetId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowIdentity) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Enabled != nil {
			w.Name("Enabled")
			w.Bool(*v.Enabled)
		}
		if v.Duration != nil {
			w.Name("Duration")
			w.Int(*v.Duration)
		}
		if v.Cutoff != nil {
			w.Name("Cutoff")
			w.Int(*v.Cutoff)
		}
		if v.Schedule != nil {
			w.Name("Schedule")
			w.String(*v.Schedule)
		}
		if v.ScheduleTimezone != nil {
			w.Name("ScheduleTimezone")
			w.String(*v.ScheduleTimezone)
		}
		if v.ScheduleOffset != nil {
			w.Name("ScheduleOffset")
			w.Int(*v.ScheduleOffset)
		}
		if v.EndDate != nil {
			w.Name("EndDate")
			w.String(*v.EndDate)
		}
		if v.StartDate != nil {
			w.Name("StartDate")
			w.String(*v.StartDate)
		}
		if v.NextExecutionTime != nil {
			w.Name("NextExecutionTime")
			w.String(*v.NextExecutionTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowIdentityForTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowLambdaParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ClientContext != nil {
			w.Name("ClientContext")
			w.String(*v.ClientContext)
		}
		if v.Qualifier != nil {
			w.Name("Qualifier")
			w.String(*v.Qualifier)
		}
		if v.Payload != nil {
			w.Name("Payload")
			w.Blob(v.Payload)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowRunCommandParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Comment != nil {
			w.Name("Comment")
			w.String(*v.Comment)
		}
		if v.CloudWatchOutputConfig != nil {
			w.Name("CloudWatchOutputConfig")
			v.CloudWatchOutputConfig.AppendDocument(w)
		}
		if v.DocumentHash != nil {
			w.Name("DocumentHash")
			w.String(*v.DocumentHash)
		}
		if v.DocumentHashType != nil {
			w.Name("DocumentHashType")
			w.String(*v.DocumentHashType)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.NotificationConfig != nil {
			w.Name("NotificationConfig")
			v.NotificationConfig.AppendDocument(w)
		}
		if v.OutputS3BucketName != nil {
			w.Name("OutputS3BucketName")
			w.String(*v.OutputS3BucketName)
		}
		if v.OutputS3KeyPrefix != nil {
			w.Name("OutputS3KeyPrefix")
			w.String(*v.OutputS3KeyPrefix)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.ServiceRoleArn != nil {
			w.Name("ServiceRoleArn")
			w.String(*v.ServiceRoleArn)
		}
		if v.TimeoutSeconds != nil {
			w.Name("TimeoutSeconds")
			w.Int(*v.TimeoutSeconds)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowStepFunctionsParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Input != nil {
			w.Name("Input")
			w.String(*v.Input)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTargetId != nil {
			w.Name("WindowTargetId")
			w.String(*v.WindowTargetId)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.OwnerInformation != nil {
			w.Name("OwnerInformation")
			w.String(*v.OwnerInformation)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowTask) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTaskId != nil {
			w.Name("WindowTaskId")
			w.String(*v.WindowTaskId)
		}
		if v.TaskArn != nil {
			w.Name("TaskArn")
			w.String(*v.TaskArn)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TaskParameters != nil {
			w.Name("TaskParameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.TaskParameters)) {
				e := v.TaskParameters[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Priority != nil {
			w.Name("Priority")
			w.Int(*v.Priority)
		}
		if v.LoggingInfo != nil {
			w.Name("LoggingInfo")
			v.LoggingInfo.AppendDocument(w)
		}
		if v.ServiceRoleArn != nil {
			w.Name("ServiceRoleArn")
			w.String(*v.ServiceRoleArn)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.CutoffBehavior != nil {
			w.Name("CutoffBehavior")
			w.String(*v.CutoffBehavior)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowTaskInvocationParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RunCommand != nil {
			w.Name("RunCommand")
			v.RunCommand.AppendDocument(w)
		}
		if v.Automation != nil {
			w.Name("Automation")
			v.Automation.AppendDocument(w)
		}
		if v.StepFunctions != nil {
			w.Name("StepFunctions")
			v.StepFunctions.AppendDocument(w)
		}
		if v.Lambda != nil {
			w.Name("Lambda")
			v.Lambda.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MaintenanceWindowTaskParameterValueExpression) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *NonCompliantSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NonCompliantCount != nil {
			w.Name("NonCompliantCount")
			w.Int(*v.NonCompliantCount)
		}
		if v.SeveritySummary != nil {
			w.Name("SeveritySummary")
			v.SeveritySummary.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *NotificationConfig) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NotificationArn != nil {
			w.Name("NotificationArn")
			w.String(*v.NotificationArn)
		}
		if v.NotificationEvents != nil {
			w.Name("NotificationEvents")
			w.List()
			for _, e := range v.NotificationEvents {
				w.String(e)
			}
			w.EndList()
		}
		if v.NotificationType != nil {
			w.Name("NotificationType")
			w.String(*v.NotificationType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *OutputSource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OutputSourceId != nil {
			w.Name("OutputSourceId")
			w.String(*v.OutputSourceId)
		}
		if v.OutputSourceType != nil {
			w.Name("OutputSourceType")
			w.String(*v.OutputSourceType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Parameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Selector != nil {
			w.Name("Selector")
			w.String(*v.Selector)
		}
		if v.SourceResult != nil {
			w.Name("SourceResult")
			w.String(*v.SourceResult)
		}
		if v.LastModifiedDate != nil {
			w.Name("LastModifiedDate")
			w.Time(*v.LastModifiedDate)
		}
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParameterHistory) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.LastModifiedDate != nil {
			w.Name("LastModifiedDate")
			w.Time(*v.LastModifiedDate)
		}
		if v.LastModifiedUser != nil {
			w.Name("LastModifiedUser")
			w.String(*v.LastModifiedUser)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
		if v.AllowedPattern != nil {
			w.Name("AllowedPattern")
			w.String(*v.AllowedPattern)
		}
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Labels != nil {
			w.Name("Labels")
			w.List()
			for _, e := range v.Labels {
				w.String(e)
			}
			w.EndList()
		}
		if v.Tier != nil {
			w.Name("Tier")
			w.String(*v.Tier)
		}
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParameterInlinePolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyText != nil {
			w.Name("PolicyText")
			w.String(*v.PolicyText)
		}
		if v.PolicyType != nil {
			w.Name("PolicyType")
			w.String(*v.PolicyType)
		}
		if v.PolicyStatus != nil {
			w.Name("PolicyStatus")
			w.String(*v.PolicyStatus)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParameterMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.LastModifiedDate != nil {
			w.Name("LastModifiedDate")
			w.Time(*v.LastModifiedDate)
		}
		if v.LastModifiedUser != nil {
			w.Name("LastModifiedUser")
			w.String(*v.LastModifiedUser)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.AllowedPattern != nil {
			w.Name("AllowedPattern")
			w.String(*v.AllowedPattern)
		}
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Tier != nil {
			w.Name("Tier")
			w.String(*v.Tier)
		}
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParentStepDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StepExecutionId != nil {
			w.Name("StepExecutionId")
			w.String(*v.StepExecutionId)
		}
		if v.StepName != nil {
			w.Name("StepName")
			w.String(*v.StepName)
		}
		if v.Action != nil {
			w.Name("Action")
			w.String(*v.Action)
		}
		if v.Iteration != nil {
			w.Name("Iteration")
			w.Int(*v.Iteration)
		}
		if v.IteratorValue != nil {
			w.Name("IteratorValue")
			w.String(*v.IteratorValue)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PatchComplianceData) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Title != nil {
			w.Name("Title")
			w.String(*v.Title)
		}
		if v.KBId != nil {
			w.Name("KBId")
			w.String(*v.KBId)
		}
		if v.Classification != nil {
			w.Name("Classification")
			w.String(*v.Classification)
		}
		if v.Severity != nil {
			w.Name("Severity")
			w.String(*v.Severity)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.InstalledTime != nil {
			w.Name("InstalledTime")
			w.Time(*v.InstalledTime)
		}
		if v.CVEIds != nil {
			w.Name("CVEIds")
			w.String(*v.CVEIds)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProgressCounters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TotalSteps != nil {
			w.Name("TotalSteps")
			w.Int(*v.TotalSteps)
		}
		if v.SuccessSteps != nil {
			w.Name("SuccessSteps")
			w.Int(*v.SuccessSteps)
		}
		if v.FailedSteps != nil {
			w.Name("FailedSteps")
			w.Int(*v.FailedSteps)
		}
		if v.CancelledSteps != nil {
			w.Name("CancelledSteps")
			w.Int(*v.CancelledSteps)
		}
		if v.TimedOutSteps != nil {
			w.Name("TimedOutSteps")
			w.Int(*v.TimedOutSteps)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutParameterResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Tier != nil {
			w.Name("Tier")
			w.String(*v.Tier)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RegisterTargetWithMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowTargetId != nil {
			w.Name("WindowTargetId")
			w.String(*v.WindowTargetId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RegisterTaskWithMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowTaskId != nil {
			w.Name("WindowTaskId")
			w.String(*v.WindowTaskId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemoveTagsFromResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResolvedTargets) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ParameterValues != nil {
			w.Name("ParameterValues")
			w.List()
			for _, e := range v.ParameterValues {
				w.String(e)
			}
			w.EndList()
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceComplianceSummaryItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceType != nil {
			w.Name("ComplianceType")
			w.String(*v.ComplianceType)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("ResourceId")
			w.String(*v.ResourceId)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.OverallSeverity != nil {
			w.Name("OverallSeverity")
			w.String(*v.OverallSeverity)
		}
		if v.ExecutionSummary != nil {
			w.Name("ExecutionSummary")
			v.ExecutionSummary.AppendDocument(w)
		}
		if v.CompliantSummary != nil {
			w.Name("CompliantSummary")
			v.CompliantSummary.AppendDocument(w)
		}
		if v.NonCompliantSummary != nil {
			w.Name("NonCompliantSummary")
			v.NonCompliantSummary.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResumeSessionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SessionId != nil {
			w.Name("SessionId")
			w.String(*v.SessionId)
		}
		if v.TokenValue != nil {
			w.Name("TokenValue")
			w.String(*v.TokenValue)
		}
		if v.StreamUrl != nil {
			w.Name("StreamUrl")
			w.String(*v.StreamUrl)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReviewInformation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ReviewedTime != nil {
			w.Name("ReviewedTime")
			w.Time(*v.ReviewedTime)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.Reviewer != nil {
			w.Name("Reviewer")
			w.String(*v.Reviewer)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Runbook) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.DocumentVersion != nil {
			w.Name("DocumentVersion")
			w.String(*v.DocumentVersion)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.TargetParameterName != nil {
			w.Name("TargetParameterName")
			w.String(*v.TargetParameterName)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetMaps != nil {
			w.Name("TargetMaps")
			w.List()
			for _, e := range v.TargetMaps {
				w.Map()
				for _, k := range slices.Sorted(maps.Keys(e)) {
					e := e[k]
					w.Name(k)
					w.List()
					for _, e := range e {
						w.String(e)
					}
					w.EndList()
				}
				w.EndMap()
			}
			w.EndList()
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.TargetLocations != nil {
			w.Name("TargetLocations")
			w.List()
			for _, e := range v.TargetLocations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *S3OutputLocation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OutputS3Region != nil {
			w.Name("OutputS3Region")
			w.String(*v.OutputS3Region)
		}
		if v.OutputS3BucketName != nil {
			w.Name("OutputS3BucketName")
			w.String(*v.OutputS3BucketName)
		}
		if v.OutputS3KeyPrefix != nil {
			w.Name("OutputS3KeyPrefix")
			w.String(*v.OutputS3KeyPrefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScheduledWindowExecution) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.ExecutionTime != nil {
			w.Name("ExecutionTime")
			w.String(*v.ExecutionTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SendAutomationSignalResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SendCommandResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Command != nil {
			w.Name("Command")
			v.Command.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Session) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SessionId != nil {
			w.Name("SessionId")
			w.String(*v.SessionId)
		}
		if v.Target != nil {
			w.Name("Target")
			w.String(*v.Target)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StartDate != nil {
			w.Name("StartDate")
			w.Time(*v.StartDate)
		}
		if v.EndDate != nil {
			w.Name("EndDate")
			w.Time(*v.EndDate)
		}
		if v.DocumentName != nil {
			w.Name("DocumentName")
			w.String(*v.DocumentName)
		}
		if v.Owner != nil {
			w.Name("Owner")
			w.String(*v.Owner)
		}
		if v.Reason != nil {
			w.Name("Reason")
			w.String(*v.Reason)
		}
		if v.Details != nil {
			w.Name("Details")
			w.String(*v.Details)
		}
		if v.OutputUrl != nil {
			w.Name("OutputUrl")
			v.OutputUrl.AppendDocument(w)
		}
		if v.MaxSessionDuration != nil {
			w.Name("MaxSessionDuration")
			w.String(*v.MaxSessionDuration)
		}
		if v.AccessType != nil {
			w.Name("AccessType")
			w.String(*v.AccessType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SessionManagerOutputUrl) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3OutputUrl != nil {
			w.Name("S3OutputUrl")
			w.String(*v.S3OutputUrl)
		}
		if v.CloudWatchOutputUrl != nil {
			w.Name("CloudWatchOutputUrl")
			w.String(*v.CloudWatchOutputUrl)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SeveritySummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CriticalCount != nil {
			w.Name("CriticalCount")
			w.Int(*v.CriticalCount)
		}
		if v.HighCount != nil {
			w.Name("HighCount")
			w.Int(*v.HighCount)
		}
		if v.MediumCount != nil {
			w.Name("MediumCount")
			w.Int(*v.MediumCount)
		}
		if v.LowCount != nil {
			w.Name("LowCount")
			w.Int(*v.LowCount)
		}
		if v.InformationalCount != nil {
			w.Name("InformationalCount")
			w.Int(*v.InformationalCount)
		}
		if v.UnspecifiedCount != nil {
			w.Name("UnspecifiedCount")
			w.Int(*v.UnspecifiedCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartAssociationsOnceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartAutomationExecutionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutomationExecutionId != nil {
			w.Name("AutomationExecutionId")
			w.String(*v.AutomationExecutionId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartSessionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SessionId != nil {
			w.Name("SessionId")
			w.String(*v.SessionId)
		}
		if v.TokenValue != nil {
			w.Name("TokenValue")
			w.String(*v.TokenValue)
		}
		if v.StreamUrl != nil {
			w.Name("StreamUrl")
			w.String(*v.StreamUrl)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StepExecution) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StepName != nil {
			w.Name("StepName")
			w.String(*v.StepName)
		}
		if v.Action != nil {
			w.Name("Action")
			w.String(*v.Action)
		}
		if v.TimeoutSeconds != nil {
			w.Name("TimeoutSeconds")
			w.Int(*v.TimeoutSeconds)
		}
		if v.OnFailure != nil {
			w.Name("OnFailure")
			w.String(*v.OnFailure)
		}
		if v.MaxAttempts != nil {
			w.Name("MaxAttempts")
			w.Int(*v.MaxAttempts)
		}
		if v.ExecutionStartTime != nil {
			w.Name("ExecutionStartTime")
			w.Time(*v.ExecutionStartTime)
		}
		if v.ExecutionEndTime != nil {
			w.Name("ExecutionEndTime")
			w.Time(*v.ExecutionEndTime)
		}
		if v.StepStatus != nil {
			w.Name("StepStatus")
			w.String(*v.StepStatus)
		}
		if v.ResponseCode != nil {
			w.Name("ResponseCode")
			w.String(*v.ResponseCode)
		}
		if v.Inputs != nil {
			w.Name("Inputs")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Inputs)) {
				e := v.Inputs[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Outputs != nil {
			w.Name("Outputs")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Outputs)) {
				e := v.Outputs[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.Response != nil {
			w.Name("Response")
			w.String(*v.Response)
		}
		if v.FailureMessage != nil {
			w.Name("FailureMessage")
			w.String(*v.FailureMessage)
		}
		if v.WarningMessage != nil {
			w.Name("WarningMessage")
			w.String(*v.WarningMessage)
		}
		if v.FailureDetails != nil {
			w.Name("FailureDetails")
			v.FailureDetails.AppendDocument(w)
		}
		if v.StepExecutionId != nil {
			w.Name("StepExecutionId")
			w.String(*v.StepExecutionId)
		}
		if v.OverriddenParameters != nil {
			w.Name("OverriddenParameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.OverriddenParameters)) {
				e := v.OverriddenParameters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.IsEnd != nil {
			w.Name("IsEnd")
			w.Bool(*v.IsEnd)
		}
		if v.NextStep != nil {
			w.Name("NextStep")
			w.String(*v.NextStep)
		}
		if v.IsCritical != nil {
			w.Name("IsCritical")
			w.Bool(*v.IsCritical)
		}
		if v.ValidNextSteps != nil {
			w.Name("ValidNextSteps")
			w.List()
			for _, e := range v.ValidNextSteps {
				w.String(e)
			}
			w.EndList()
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetLocation != nil {
			w.Name("TargetLocation")
			v.TargetLocation.AppendDocument(w)
		}
		if v.TriggeredAlarms != nil {
			w.Name("TriggeredAlarms")
			w.List()
			for _, e := range v.TriggeredAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ParentStepDetails != nil {
			w.Name("ParentStepDetails")
			v.ParentStepDetails.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StopAutomationExecutionResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Target) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TargetLocation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Accounts != nil {
			w.Name("Accounts")
			w.List()
			for _, e := range v.Accounts {
				w.String(e)
			}
			w.EndList()
		}
		if v.Regions != nil {
			w.Name("Regions")
			w.List()
			for _, e := range v.Regions {
				w.String(e)
			}
			w.EndList()
		}
		if v.TargetLocationMaxConcurrency != nil {
			w.Name("TargetLocationMaxConcurrency")
			w.String(*v.TargetLocationMaxConcurrency)
		}
		if v.TargetLocationMaxErrors != nil {
			w.Name("TargetLocationMaxErrors")
			w.String(*v.TargetLocationMaxErrors)
		}
		if v.ExecutionRoleName != nil {
			w.Name("ExecutionRoleName")
			w.String(*v.ExecutionRoleName)
		}
		if v.TargetLocationAlarmConfiguration != nil {
			w.Name("TargetLocationAlarmConfiguration")
			v.TargetLocationAlarmConfiguration.AppendDocument(w)
		}
		if v.IncludeChildOrganizationUnits != nil {
			w.Name("IncludeChildOrganizationUnits")
			w.Bool(*v.IncludeChildOrganizationUnits)
		}
		if v.ExcludeAccounts != nil {
			w.Name("ExcludeAccounts")
			w.List()
			for _, e := range v.ExcludeAccounts {
				w.String(e)
			}
			w.EndList()
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TargetsMaxConcurrency != nil {
			w.Name("TargetsMaxConcurrency")
			w.String(*v.TargetsMaxConcurrency)
		}
		if v.TargetsMaxErrors != nil {
			w.Name("TargetsMaxErrors")
			w.String(*v.TargetsMaxErrors)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TerminateSessionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SessionId != nil {
			w.Name("SessionId")
			w.String(*v.SessionId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UnlabelParameterVersionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RemovedLabels != nil {
			w.Name("RemovedLabels")
			w.List()
			for _, e := range v.RemovedLabels {
				w.String(e)
			}
			w.EndList()
		}
		if v.InvalidLabels != nil {
			w.Name("InvalidLabels")
			w.List()
			for _, e := range v.InvalidLabels {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateAssociationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AssociationDescription != nil {
			w.Name("AssociationDescription")
			v.AssociationDescription.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateDocumentDefaultVersionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Description != nil {
			w.Name("Description")
			v.Description.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateDocumentResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DocumentDescription != nil {
			w.Name("DocumentDescription")
			v.DocumentDescription.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateMaintenanceWindowResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.StartDate != nil {
			w.Name("StartDate")
			w.String(*v.StartDate)
		}
		if v.EndDate != nil {
			w.Name("EndDate")
			w.String(*v.EndDate)
		}
		if v.Schedule != nil {
			w.Name("Schedule")
			w.String(*v.Schedule)
		}
		if v.ScheduleTimezone != nil {
			w.Name("ScheduleTimezone")
			w.String(*v.ScheduleTimezone)
		}
		if v.ScheduleOffset != nil {
			w.Name("ScheduleOffset")
			w.Int(*v.ScheduleOffset)
		}
		if v.Duration != nil {
			w.Name("Duration")
			w.Int(*v.Duration)
		}
		if v.Cutoff != nil {
			w.Name("Cutoff")
			w.Int(*v.Cutoff)
		}
		if v.AllowUnassociatedTargets != nil {
			w.Name("AllowUnassociatedTargets")
			w.Bool(*v.AllowUnassociatedTargets)
		}
		if v.Enabled != nil {
			w.Name("Enabled")
			w.Bool(*v.Enabled)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateMaintenanceWindowTargetResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTargetId != nil {
			w.Name("WindowTargetId")
			w.String(*v.WindowTargetId)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.OwnerInformation != nil {
			w.Name("OwnerInformation")
			w.String(*v.OwnerInformation)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateMaintenanceWindowTaskResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WindowId != nil {
			w.Name("WindowId")
			w.String(*v.WindowId)
		}
		if v.WindowTaskId != nil {
			w.Name("WindowTaskId")
			w.String(*v.WindowTaskId)
		}
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TaskArn != nil {
			w.Name("TaskArn")
			w.String(*v.TaskArn)
		}
		if v.ServiceRoleArn != nil {
			w.Name("ServiceRoleArn")
			w.String(*v.ServiceRoleArn)
		}
		if v.TaskParameters != nil {
			w.Name("TaskParameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.TaskParameters)) {
				e := v.TaskParameters[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.TaskInvocationParameters != nil {
			w.Name("TaskInvocationParameters")
			v.TaskInvocationParameters.AppendDocument(w)
		}
		if v.Priority != nil {
			w.Name("Priority")
			w.Int(*v.Priority)
		}
		if v.MaxConcurrency != nil {
			w.Name("MaxConcurrency")
			w.String(*v.MaxConcurrency)
		}
		if v.MaxErrors != nil {
			w.Name("MaxErrors")
			w.String(*v.MaxErrors)
		}
		if v.LoggingInfo != nil {
			w.Name("LoggingInfo")
			v.LoggingInfo.AppendDocument(w)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.CutoffBehavior != nil {
			w.Name("CutoffBehavior")
			w.String(*v.CutoffBehavior)
		}
		if v.AlarmConfiguration != nil {
			w.Name("AlarmConfiguration")
			v.AlarmConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}
