// Code generated from gen/models and gen/members/fis.txt; DO NOT EDIT.

package fis

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *Action) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Targets != nil {
			w.Name("targets")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Targets)) {
				e := v.Targets[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ActionParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Required != nil {
			w.Name("required")
			w.Bool(*v.Required)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ActionSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Targets != nil {
			w.Name("targets")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Targets)) {
				e := v.Targets[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ActionTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateExperimentTemplateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExperimentTemplate != nil {
			w.Name("experimentTemplate")
			v.ExperimentTemplate.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteExperimentTemplateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExperimentTemplate != nil {
			w.Name("experimentTemplate")
			v.ExperimentTemplate.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Experiment) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.ExperimentTemplateId != nil {
			w.Name("experimentTemplateId")
			w.String(*v.ExperimentTemplateId)
		}
		if v.RoleArn != nil {
			w.Name("roleArn")
			w.String(*v.RoleArn)
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.Targets != nil {
			w.Name("targets")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Targets)) {
				e := v.Targets[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Actions != nil {
			w.Name("actions")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Actions)) {
				e := v.Actions[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.StopConditions != nil {
			w.Name("stopConditions")
			w.List()
			for _, e := range v.StopConditions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.CreationTime != nil {
			w.Name("creationTime")
			w.Time(*v.CreationTime)
		}
		if v.StartTime != nil {
			w.Name("startTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("endTime")
			w.Time(*v.EndTime)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.LogConfiguration != nil {
			w.Name("logConfiguration")
			v.LogConfiguration.AppendDocument(w)
		}
		if v.ExperimentOptions != nil {
			w.Name("experimentOptions")
			v.ExperimentOptions.AppendDocument(w)
		}
		if v.TargetAccountConfigurationsCount != nil {
			w.Name("targetAccountConfigurationsCount")
			w.Int(*v.TargetAccountConfigurationsCount)
		}
		if v.ExperimentReportConfiguration != nil {
			w.Name("experimentReportConfiguration")
			v.ExperimentReportConfiguration.AppendDocument(w)
		}
		if v.ExperimentReport != nil {
			w.Name("experimentReport")
			v.ExperimentReport.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentAction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ActionId != nil {
			w.Name("actionId")
			w.String(*v.ActionId)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Targets != nil {
			w.Name("targets")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Targets)) {
				e := v.Targets[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.StartAfter != nil {
			w.Name("startAfter")
			w.List()
			for _, e := range v.StartAfter {
				w.String(e)
			}
			w.EndList()
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.StartTime != nil {
			w.Name("startTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("endTime")
			w.Time(*v.EndTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentActionState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentCloudWatchLogsLogConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LogGroupArn != nil {
			w.Name("logGroupArn")
			w.String(*v.LogGroupArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentError) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.Code != nil {
			w.Name("code")
			w.String(*v.Code)
		}
		if v.Location != nil {
			w.Name("location")
			w.String(*v.Location)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentLogConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CloudWatchLogsConfiguration != nil {
			w.Name("cloudWatchLogsConfiguration")
			v.CloudWatchLogsConfiguration.AppendDocument(w)
		}
		if v.S3Configuration != nil {
			w.Name("s3Configuration")
			v.S3Configuration.AppendDocument(w)
		}
		if v.LogSchemaVersion != nil {
			w.Name("logSchemaVersion")
			w.Int(*v.LogSchemaVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentOptions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountTargeting != nil {
			w.Name("accountTargeting")
			w.String(*v.AccountTargeting)
		}
		if v.EmptyTargetResolutionMode != nil {
			w.Name("emptyTargetResolutionMode")
			w.String(*v.EmptyTargetResolutionMode)
		}
		if v.ActionsMode != nil {
			w.Name("actionsMode")
			w.String(*v.ActionsMode)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReport) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.S3Reports != nil {
			w.Name("s3Reports")
			w.List()
			for _, e := range v.S3Reports {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Outputs != nil {
			w.Name("outputs")
			v.Outputs.AppendDocument(w)
		}
		if v.DataSources != nil {
			w.Name("dataSources")
			v.DataSources.AppendDocument(w)
		}
		if v.PreExperimentDuration != nil {
			w.Name("preExperimentDuration")
			w.String(*v.PreExperimentDuration)
		}
		if v.PostExperimentDuration != nil {
			w.Name("postExperimentDuration")
			w.String(*v.PostExperimentDuration)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportConfigurationCloudWatchDashboard) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DashboardIdentifier != nil {
			w.Name("dashboardIdentifier")
			w.String(*v.DashboardIdentifier)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportConfigurationDataSources) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CloudWatchDashboards != nil {
			w.Name("cloudWatchDashboards")
			w.List()
			for _, e := range v.CloudWatchDashboards {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportConfigurationOutputs) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3Configuration != nil {
			w.Name("s3Configuration")
			v.S3Configuration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportConfigurationOutputsS3Configuration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BucketName != nil {
			w.Name("bucketName")
			w.String(*v.BucketName)
		}
		if v.Prefix != nil {
			w.Name("prefix")
			w.String(*v.Prefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportError) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Code != nil {
			w.Name("code")
			w.String(*v.Code)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportS3Report) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.ReportType != nil {
			w.Name("reportType")
			w.String(*v.ReportType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentReportState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
		if v.Error != nil {
			w.Name("error")
			v.Error.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentS3LogConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BucketName != nil {
			w.Name("bucketName")
			w.String(*v.BucketName)
		}
		if v.Prefix != nil {
			w.Name("prefix")
			w.String(*v.Prefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
		if v.Error != nil {
			w.Name("error")
			v.Error.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentStopCondition) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Source != nil {
			w.Name("source")
			w.String(*v.Source)
		}
		if v.Value != nil {
			w.Name("value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.ExperimentTemplateId != nil {
			w.Name("experimentTemplateId")
			w.String(*v.ExperimentTemplateId)
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.CreationTime != nil {
			w.Name("creationTime")
			w.Time(*v.CreationTime)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.ExperimentOptions != nil {
			w.Name("experimentOptions")
			v.ExperimentOptions.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceArns != nil {
			w.Name("resourceArns")
			w.List()
			for _, e := range v.ResourceArns {
				w.String(e)
			}
			w.EndList()
		}
		if v.ResourceTags != nil {
			w.Name("resourceTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ResourceTags)) {
				e := v.ResourceTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Filters != nil {
			w.Name("filters")
			w.List()
			for _, e := range v.Filters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.SelectionMode != nil {
			w.Name("selectionMode")
			w.String(*v.SelectionMode)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTargetFilter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Path != nil {
			w.Name("path")
			w.String(*v.Path)
		}
		if v.Values != nil {
			w.Name("values")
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
func (v *ExperimentTemplate) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Targets != nil {
			w.Name("targets")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Targets)) {
				e := v.Targets[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Actions != nil {
			w.Name("actions")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Actions)) {
				e := v.Actions[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.StopConditions != nil {
			w.Name("stopConditions")
			w.List()
			for _, e := range v.StopConditions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.CreationTime != nil {
			w.Name("creationTime")
			w.Time(*v.CreationTime)
		}
		if v.LastUpdateTime != nil {
			w.Name("lastUpdateTime")
			w.Time(*v.LastUpdateTime)
		}
		if v.RoleArn != nil {
			w.Name("roleArn")
			w.String(*v.RoleArn)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.LogConfiguration != nil {
			w.Name("logConfiguration")
			v.LogConfiguration.AppendDocument(w)
		}
		if v.ExperimentOptions != nil {
			w.Name("experimentOptions")
			v.ExperimentOptions.AppendDocument(w)
		}
		if v.TargetAccountConfigurationsCount != nil {
			w.Name("targetAccountConfigurationsCount")
			w.Int(*v.TargetAccountConfigurationsCount)
		}
		if v.ExperimentReportConfiguration != nil {
			w.Name("experimentReportConfiguration")
			v.ExperimentReportConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateAction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ActionId != nil {
			w.Name("actionId")
			w.String(*v.ActionId)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Targets != nil {
			w.Name("targets")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Targets)) {
				e := v.Targets[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.StartAfter != nil {
			w.Name("startAfter")
			w.List()
			for _, e := range v.StartAfter {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateCloudWatchLogsLogConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LogGroupArn != nil {
			w.Name("logGroupArn")
			w.String(*v.LogGroupArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateExperimentOptions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountTargeting != nil {
			w.Name("accountTargeting")
			w.String(*v.AccountTargeting)
		}
		if v.EmptyTargetResolutionMode != nil {
			w.Name("emptyTargetResolutionMode")
			w.String(*v.EmptyTargetResolutionMode)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateLogConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CloudWatchLogsConfiguration != nil {
			w.Name("cloudWatchLogsConfiguration")
			v.CloudWatchLogsConfiguration.AppendDocument(w)
		}
		if v.S3Configuration != nil {
			w.Name("s3Configuration")
			v.S3Configuration.AppendDocument(w)
		}
		if v.LogSchemaVersion != nil {
			w.Name("logSchemaVersion")
			w.Int(*v.LogSchemaVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateReportConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Outputs != nil {
			w.Name("outputs")
			v.Outputs.AppendDocument(w)
		}
		if v.DataSources != nil {
			w.Name("dataSources")
			v.DataSources.AppendDocument(w)
		}
		if v.PreExperimentDuration != nil {
			w.Name("preExperimentDuration")
			w.String(*v.PreExperimentDuration)
		}
		if v.PostExperimentDuration != nil {
			w.Name("postExperimentDuration")
			w.String(*v.PostExperimentDuration)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateReportConfigurationCloudWatchDashboard) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DashboardIdentifier != nil {
			w.Name("dashboardIdentifier")
			w.String(*v.DashboardIdentifier)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateReportConfigurationDataSources) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CloudWatchDashboards != nil {
			w.Name("cloudWatchDashboards")
			w.List()
			for _, e := range v.CloudWatchDashboards {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateReportConfigurationOutputs) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3Configuration != nil {
			w.Name("s3Configuration")
			v.S3Configuration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateS3LogConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BucketName != nil {
			w.Name("bucketName")
			w.String(*v.BucketName)
		}
		if v.Prefix != nil {
			w.Name("prefix")
			w.String(*v.Prefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateStopCondition) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Source != nil {
			w.Name("source")
			w.String(*v.Source)
		}
		if v.Value != nil {
			w.Name("value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.CreationTime != nil {
			w.Name("creationTime")
			w.Time(*v.CreationTime)
		}
		if v.LastUpdateTime != nil {
			w.Name("lastUpdateTime")
			w.Time(*v.LastUpdateTime)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceArns != nil {
			w.Name("resourceArns")
			w.List()
			for _, e := range v.ResourceArns {
				w.String(e)
			}
			w.EndList()
		}
		if v.ResourceTags != nil {
			w.Name("resourceTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ResourceTags)) {
				e := v.ResourceTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Filters != nil {
			w.Name("filters")
			w.List()
			for _, e := range v.Filters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.SelectionMode != nil {
			w.Name("selectionMode")
			w.String(*v.SelectionMode)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExperimentTemplateTargetFilter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Path != nil {
			w.Name("path")
			w.String(*v.Path)
		}
		if v.Values != nil {
			w.Name("values")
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
func (v *GetActionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Action != nil {
			w.Name("action")
			v.Action.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetExperimentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Experiment != nil {
			w.Name("experiment")
			v.Experiment.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetExperimentTemplateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExperimentTemplate != nil {
			w.Name("experimentTemplate")
			v.ExperimentTemplate.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetTargetResourceTypeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetResourceType != nil {
			w.Name("targetResourceType")
			v.TargetResourceType.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListActionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Actions != nil {
			w.Name("actions")
			w.List()
			for _, e := range v.Actions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListExperimentResolvedTargetsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResolvedTargets != nil {
			w.Name("resolvedTargets")
			w.List()
			for _, e := range v.ResolvedTargets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListExperimentTemplatesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExperimentTemplates != nil {
			w.Name("experimentTemplates")
			w.List()
			for _, e := range v.ExperimentTemplates {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListExperimentsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Experiments != nil {
			w.Name("experiments")
			w.List()
			for _, e := range v.Experiments {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTargetResourceTypesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetResourceTypes != nil {
			w.Name("targetResourceTypes")
			w.List()
			for _, e := range v.TargetResourceTypes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReportConfigurationS3Output) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BucketName != nil {
			w.Name("bucketName")
			w.String(*v.BucketName)
		}
		if v.Prefix != nil {
			w.Name("prefix")
			w.String(*v.Prefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResolvedTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.TargetName != nil {
			w.Name("targetName")
			w.String(*v.TargetName)
		}
		if v.TargetInformation != nil {
			w.Name("targetInformation")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.TargetInformation)) {
				e := v.TargetInformation[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartExperimentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Experiment != nil {
			w.Name("experiment")
			v.Experiment.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StopExperimentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Experiment != nil {
			w.Name("experiment")
			v.Experiment.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TargetResourceType) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TargetResourceTypeParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Required != nil {
			w.Name("required")
			w.Bool(*v.Required)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TargetResourceTypeSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateExperimentTemplateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExperimentTemplate != nil {
			w.Name("experimentTemplate")
			v.ExperimentTemplate.AppendDocument(w)
		}
	}
	w.EndMap()
}
