// Code generated from gen/models and gen/members/fis.txt; DO NOT EDIT.

// Package fis holds the generated types of AWS Fault Injection Simulator; see package gen.
package fis

import "time"

// Action is the structure of that name in the model.
type Action struct {
	Id          *string
	Arn         *string
	Description *string
	Parameters  map[string]*ActionParameter
	Targets     map[string]*ActionTarget
	Tags        map[string]string
}

// ActionParameter is the structure of that name in the model.
type ActionParameter struct {
	Description *string
	Required    *bool
}

// ActionSummary is the structure of that name in the model.
type ActionSummary struct {
	Id          *string
	Arn         *string
	Description *string
	Targets     map[string]*ActionTarget
	Tags        map[string]string
}

// ActionTarget is the structure of that name in the model.
type ActionTarget struct {
	ResourceType *string
}

// CreateExperimentTemplateActionInput is the structure of that name in the model.
type CreateExperimentTemplateActionInput struct {
	ActionId    *string
	Description *string
	Parameters  map[string]string
	Targets     map[string]string
	StartAfter  []string
}

// CreateExperimentTemplateExperimentOptionsInput is the structure of that name in the model.
type CreateExperimentTemplateExperimentOptionsInput struct {
	EmptyTargetResolutionMode *string
}

// CreateExperimentTemplateLogConfigurationInput is the structure of that name in the model.
type CreateExperimentTemplateLogConfigurationInput struct {
	CloudWatchLogsConfiguration *ExperimentTemplateCloudWatchLogsLogConfigurationInput
	LogSchemaVersion            *int64
}

// CreateExperimentTemplateRequest is the structure of that name in the model.
type CreateExperimentTemplateRequest struct {
	ClientToken       *string
	Description       *string
	StopConditions    []*CreateExperimentTemplateStopConditionInput
	Targets           map[string]*CreateExperimentTemplateTargetInput
	Actions           map[string]*CreateExperimentTemplateActionInput
	RoleArn           *string
	Tags              map[string]string
	LogConfiguration  *CreateExperimentTemplateLogConfigurationInput
	ExperimentOptions *CreateExperimentTemplateExperimentOptionsInput
}

// CreateExperimentTemplateResponse is the structure of that name in the model.
type CreateExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate
}

// CreateExperimentTemplateStopConditionInput is the structure of that name in the model.
type CreateExperimentTemplateStopConditionInput struct {
	Source *string
	Value  *string
}

// CreateExperimentTemplateTargetInput is the structure of that name in the model.
type CreateExperimentTemplateTargetInput struct {
	ResourceType  *string
	ResourceArns  []string
	ResourceTags  map[string]string
	Filters       []*ExperimentTemplateTargetInputFilter
	SelectionMode *string
	Parameters    map[string]string
}

// DeleteExperimentTemplateRequest is the structure of that name in the model.
type DeleteExperimentTemplateRequest struct {
	Id *string
}

// DeleteExperimentTemplateResponse is the structure of that name in the model.
type DeleteExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate
}

// Experiment is the structure of that name in the model.
type Experiment struct {
	Id                               *string
	Arn                              *string
	ExperimentTemplateId             *string
	RoleArn                          *string
	State                            *ExperimentState
	Targets                          map[string]*ExperimentTarget
	Actions                          map[string]*ExperimentAction
	StopConditions                   []*ExperimentStopCondition
	CreationTime                     *time.Time
	StartTime                        *time.Time
	EndTime                          *time.Time
	Tags                             map[string]string
	LogConfiguration                 *ExperimentLogConfiguration
	ExperimentOptions                *ExperimentOptions
	TargetAccountConfigurationsCount *int64
	ExperimentReportConfiguration    *ExperimentReportConfiguration
	ExperimentReport                 *ExperimentReport
}

// ExperimentAction is the structure of that name in the model.
type ExperimentAction struct {
	ActionId    *string
	Description *string
	Parameters  map[string]string
	Targets     map[string]string
	StartAfter  []string
	State       *ExperimentActionState
	StartTime   *time.Time
	EndTime     *time.Time
}

// ExperimentActionState is the structure of that name in the model.
type ExperimentActionState struct {
	Status *string
	Reason *string
}

// ExperimentCloudWatchLogsLogConfiguration is the structure of that name in the model.
type ExperimentCloudWatchLogsLogConfiguration struct {
	LogGroupArn *string
}

// ExperimentError is the structure of that name in the model.
type ExperimentError struct {
	AccountId *string
	Code      *string
	Location  *string
}

// ExperimentLogConfiguration is the structure of that name in the model.
type ExperimentLogConfiguration struct {
	CloudWatchLogsConfiguration *ExperimentCloudWatchLogsLogConfiguration
	S3Configuration             *ExperimentS3LogConfiguration
	LogSchemaVersion            *int64
}

// ExperimentOptions is the structure of that name in the model.
type ExperimentOptions struct {
	AccountTargeting          *string
	EmptyTargetResolutionMode *string
	ActionsMode               *string
}

// ExperimentReport is the structure of that name in the model.
type ExperimentReport struct {
	State     *ExperimentReportState
	S3Reports []*ExperimentReportS3Report
}

// ExperimentReportConfiguration is the structure of that name in the model.
type ExperimentReportConfiguration struct {
	Outputs                *ExperimentReportConfigurationOutputs
	DataSources            *ExperimentReportConfigurationDataSources
	PreExperimentDuration  *string
	PostExperimentDuration *string
}

// ExperimentReportConfigurationCloudWatchDashboard is the structure of that name in the model.
type ExperimentReportConfigurationCloudWatchDashboard struct {
	DashboardIdentifier *string
}

// ExperimentReportConfigurationDataSources is the structure of that name in the model.
type ExperimentReportConfigurationDataSources struct {
	CloudWatchDashboards []*ExperimentReportConfigurationCloudWatchDashboard
}

// ExperimentReportConfigurationOutputs is the structure of that name in the model.
type ExperimentReportConfigurationOutputs struct {
	S3Configuration *ExperimentReportConfigurationOutputsS3Configuration
}

// ExperimentReportConfigurationOutputsS3Configuration is the structure of that name in the model.
type ExperimentReportConfigurationOutputsS3Configuration struct {
	BucketName *string
	Prefix     *string
}

// ExperimentReportError is the structure of that name in the model.
type ExperimentReportError struct {
	Code *string
}

// ExperimentReportS3Report is the structure of that name in the model.
type ExperimentReportS3Report struct {
	Arn        *string
	ReportType *string
}

// ExperimentReportState is the structure of that name in the model.
type ExperimentReportState struct {
	Status *string
	Reason *string
	Error  *ExperimentReportError
}

// ExperimentS3LogConfiguration is the structure of that name in the model.
type ExperimentS3LogConfiguration struct {
	BucketName *string
	Prefix     *string
}

// ExperimentState is the structure of that name in the model.
type ExperimentState struct {
	Status *string
	Reason *string
	Error  *ExperimentError
}

// ExperimentStopCondition is the structure of that name in the model.
type ExperimentStopCondition struct {
	Source *string
	Value  *string
}

// ExperimentSummary is the structure of that name in the model.
type ExperimentSummary struct {
	Id                   *string
	Arn                  *string
	ExperimentTemplateId *string
	State                *ExperimentState
	CreationTime         *time.Time
	Tags                 map[string]string
	ExperimentOptions    *ExperimentOptions
}

// ExperimentTarget is the structure of that name in the model.
type ExperimentTarget struct {
	ResourceType  *string
	ResourceArns  []string
	ResourceTags  map[string]string
	Filters       []*ExperimentTargetFilter
	SelectionMode *string
	Parameters    map[string]string
}

// ExperimentTargetFilter is the structure of that name in the model.
type ExperimentTargetFilter struct {
	Path   *string
	Values []string
}

// ExperimentTemplate is the structure of that name in the model.
type ExperimentTemplate struct {
	Id                               *string
	Arn                              *string
	Description                      *string
	Targets                          map[string]*ExperimentTemplateTarget
	Actions                          map[string]*ExperimentTemplateAction
	StopConditions                   []*ExperimentTemplateStopCondition
	CreationTime                     *time.Time
	LastUpdateTime                   *time.Time
	RoleArn                          *string
	Tags                             map[string]string
	LogConfiguration                 *ExperimentTemplateLogConfiguration
	ExperimentOptions                *ExperimentTemplateExperimentOptions
	TargetAccountConfigurationsCount *int64
	ExperimentReportConfiguration    *ExperimentTemplateReportConfiguration
}

// ExperimentTemplateAction is the structure of that name in the model.
type ExperimentTemplateAction struct {
	ActionId    *string
	Description *string
	Parameters  map[string]string
	Targets     map[string]string
	StartAfter  []string
}

// ExperimentTemplateCloudWatchLogsLogConfiguration is the structure of that name in the model.
type ExperimentTemplateCloudWatchLogsLogConfiguration struct {
	LogGroupArn *string
}

// ExperimentTemplateCloudWatchLogsLogConfigurationInput is the structure of that name in the model.
type ExperimentTemplateCloudWatchLogsLogConfigurationInput struct {
	LogGroupArn *string
}

// ExperimentTemplateExperimentOptions is the structure of that name in the model.
type ExperimentTemplateExperimentOptions struct {
	AccountTargeting          *string
	EmptyTargetResolutionMode *string
}

// ExperimentTemplateLogConfiguration is the structure of that name in the model.
type ExperimentTemplateLogConfiguration struct {
	CloudWatchLogsConfiguration *ExperimentTemplateCloudWatchLogsLogConfiguration
	S3Configuration             *ExperimentTemplateS3LogConfiguration
	LogSchemaVersion            *int64
}

// ExperimentTemplateReportConfiguration is the structure of that name in the model.
type ExperimentTemplateReportConfiguration struct {
	Outputs                *ExperimentTemplateReportConfigurationOutputs
	DataSources            *ExperimentTemplateReportConfigurationDataSources
	PreExperimentDuration  *string
	PostExperimentDuration *string
}

// ExperimentTemplateReportConfigurationCloudWatchDashboard is the structure of that name in the model.
type ExperimentTemplateReportConfigurationCloudWatchDashboard struct {
	DashboardIdentifier *string
}

// ExperimentTemplateReportConfigurationDataSources is the structure of that name in the model.
type ExperimentTemplateReportConfigurationDataSources struct {
	CloudWatchDashboards []*ExperimentTemplateReportConfigurationCloudWatchDashboard
}

// ExperimentTemplateReportConfigurationOutputs is the structure of that name in the model.
type ExperimentTemplateReportConfigurationOutputs struct {
	S3Configuration *ReportConfigurationS3Output
}

// ExperimentTemplateS3LogConfiguration is the structure of that name in the model.
type ExperimentTemplateS3LogConfiguration struct {
	BucketName *string
	Prefix     *string
}

// ExperimentTemplateStopCondition is the structure of that name in the model.
type ExperimentTemplateStopCondition struct {
	Source *string
	Value  *string
}

// ExperimentTemplateSummary is the structure of that name in the model.
type ExperimentTemplateSummary struct {
	Id             *string
	Arn            *string
	Description    *string
	CreationTime   *time.Time
	LastUpdateTime *time.Time
	Tags           map[string]string
}

// ExperimentTemplateTarget is the structure of that name in the model.
type ExperimentTemplateTarget struct {
	ResourceType  *string
	ResourceArns  []string
	ResourceTags  map[string]string
	Filters       []*ExperimentTemplateTargetFilter
	SelectionMode *string
	Parameters    map[string]string
}

// ExperimentTemplateTargetFilter is the structure of that name in the model.
type ExperimentTemplateTargetFilter struct {
	Path   *string
	Values []string
}

// ExperimentTemplateTargetInputFilter is the structure of that name in the model.
type ExperimentTemplateTargetInputFilter struct {
	Path   *string
	Values []string
}

// GetActionRequest is the structure of that name in the model.
type GetActionRequest struct {
	Id *string
}

// GetActionResponse is the structure of that name in the model.
type GetActionResponse struct {
	Action *Action
}

// GetExperimentRequest is the structure of that name in the model.
type GetExperimentRequest struct {
	Id *string
}

// GetExperimentResponse is the structure of that name in the model.
type GetExperimentResponse struct {
	Experiment *Experiment
}

// GetExperimentTemplateRequest is the structure of that name in the model.
type GetExperimentTemplateRequest struct {
	Id *string
}

// GetExperimentTemplateResponse is the structure of that name in the model.
type GetExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate
}

// GetTargetResourceTypeRequest is the structure of that name in the model.
type GetTargetResourceTypeRequest struct {
	ResourceType *string
}

// GetTargetResourceTypeResponse is the structure of that name in the model.
type GetTargetResourceTypeResponse struct {
	TargetResourceType *TargetResourceType
}

// ListActionsRequest is the structure of that name in the model.
type ListActionsRequest struct {
	MaxResults *int64
	NextToken  *string
}

// ListActionsResponse is the structure of that name in the model.
type ListActionsResponse struct {
	Actions   []*ActionSummary
	NextToken *string
}

// ListExperimentResolvedTargetsRequest is the structure of that name in the model.
type ListExperimentResolvedTargetsRequest struct {
	ExperimentId *string
	MaxResults   *int64
	NextToken    *string
	TargetName   *string
}

// ListExperimentResolvedTargetsResponse is the structure of that name in the model.
type ListExperimentResolvedTargetsResponse struct {
	ResolvedTargets []*ResolvedTarget
	NextToken       *string
}

// ListExperimentTemplatesRequest is the structure of that name in the model.
type ListExperimentTemplatesRequest struct {
	MaxResults *int64
	NextToken  *string
}

// ListExperimentTemplatesResponse is the structure of that name in the model.
type ListExperimentTemplatesResponse struct {
	ExperimentTemplates []*ExperimentTemplateSummary
	NextToken           *string
}

// ListExperimentsRequest is the structure of that name in the model.
type ListExperimentsRequest struct {
	MaxResults           *int64
	NextToken            *string
	ExperimentTemplateId *string
}

// ListExperimentsResponse is the structure of that name in the model.
type ListExperimentsResponse struct {
	Experiments []*ExperimentSummary
	NextToken   *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string
}

// ListTargetResourceTypesRequest is the structure of that name in the model.
type ListTargetResourceTypesRequest struct {
	MaxResults *int64
	NextToken  *string
}

// ListTargetResourceTypesResponse is the structure of that name in the model.
type ListTargetResourceTypesResponse struct {
	TargetResourceTypes []*TargetResourceTypeSummary
	NextToken           *string
}

// ReportConfigurationS3Output is the structure of that name in the model.
type ReportConfigurationS3Output struct {
	BucketName *string
	Prefix     *string
}

// ResolvedTarget is the structure of that name in the model.
type ResolvedTarget struct {
	ResourceType      *string
	TargetName        *string
	TargetInformation map[string]string
}

// StartExperimentExperimentOptionsInput is the structure of that name in the model.
type StartExperimentExperimentOptionsInput struct {
	ActionsMode *string
}

// StartExperimentRequest is the structure of that name in the model.
type StartExperimentRequest struct {
	ClientToken          *string
	ExperimentTemplateId *string
	ExperimentOptions    *StartExperimentExperimentOptionsInput
	Tags                 map[string]string
}

// StartExperimentResponse is the structure of that name in the model.
type StartExperimentResponse struct {
	Experiment *Experiment
}

// StopExperimentRequest is the structure of that name in the model.
type StopExperimentRequest struct {
	Id *string
}

// StopExperimentResponse is the structure of that name in the model.
type StopExperimentResponse struct {
	Experiment *Experiment
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string
	Tags        map[string]string
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// TargetResourceType is the structure of that name in the model.
type TargetResourceType struct {
	ResourceType *string
	Description  *string
	Parameters   map[string]*TargetResourceTypeParameter
}

// TargetResourceTypeParameter is the structure of that name in the model.
type TargetResourceTypeParameter struct {
	Description *string
	Required    *bool
}

// TargetResourceTypeSummary is the structure of that name in the model.
type TargetResourceTypeSummary struct {
	ResourceType *string
	Description  *string
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string
	TagKeys     []string
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateExperimentTemplateActionInputItem is the structure of that name in the model.
type UpdateExperimentTemplateActionInputItem struct {
	ActionId    *string
	Description *string
	Parameters  map[string]string
	Targets     map[string]string
	StartAfter  []string
}

// UpdateExperimentTemplateExperimentOptionsInput is the structure of that name in the model.
type UpdateExperimentTemplateExperimentOptionsInput struct {
	EmptyTargetResolutionMode *string
}

// UpdateExperimentTemplateLogConfigurationInput is the structure of that name in the model.
type UpdateExperimentTemplateLogConfigurationInput struct {
	CloudWatchLogsConfiguration *ExperimentTemplateCloudWatchLogsLogConfigurationInput
	LogSchemaVersion            *int64
}

// UpdateExperimentTemplateRequest is the structure of that name in the model.
type UpdateExperimentTemplateRequest struct {
	Id                *string
	Description       *string
	StopConditions    []*UpdateExperimentTemplateStopConditionInput
	Targets           map[string]*UpdateExperimentTemplateTargetInput
	Actions           map[string]*UpdateExperimentTemplateActionInputItem
	RoleArn           *string
	LogConfiguration  *UpdateExperimentTemplateLogConfigurationInput
	ExperimentOptions *UpdateExperimentTemplateExperimentOptionsInput
}

// UpdateExperimentTemplateResponse is the structure of that name in the model.
type UpdateExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate
}

// UpdateExperimentTemplateStopConditionInput is the structure of that name in the model.
type UpdateExperimentTemplateStopConditionInput struct {
	Source *string
	Value  *string
}

// UpdateExperimentTemplateTargetInput is the structure of that name in the model.
type UpdateExperimentTemplateTargetInput struct {
	ResourceType  *string
	ResourceArns  []string
	ResourceTags  map[string]string
	Filters       []*ExperimentTemplateTargetInputFilter
	SelectionMode *string
	Parameters    map[string]string
}
