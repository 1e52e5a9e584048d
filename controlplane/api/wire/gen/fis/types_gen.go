// Code generated from gen/models and gen/members/fis.txt; DO NOT EDIT.

// Package fis holds the generated types of AWS Fault Injection Simulator; see package gen.
package fis

import "time"

// Action is the structure of that name in the model.
type Action struct {
	Id          *string                     `wire:"id"`
	Arn         *string                     `wire:"arn"`
	Description *string                     `wire:"description"`
	Parameters  map[string]*ActionParameter `wire:"parameters"`
	Targets     map[string]*ActionTarget    `wire:"targets"`
	Tags        map[string]string           `wire:"tags"`
}

// ActionParameter is the structure of that name in the model.
type ActionParameter struct {
	Description *string `wire:"description"`
	Required    *bool   `wire:"required"`
}

// ActionSummary is the structure of that name in the model.
type ActionSummary struct {
	Id          *string                  `wire:"id"`
	Arn         *string                  `wire:"arn"`
	Description *string                  `wire:"description"`
	Targets     map[string]*ActionTarget `wire:"targets"`
	Tags        map[string]string        `wire:"tags"`
}

// ActionTarget is the structure of that name in the model.
type ActionTarget struct {
	ResourceType *string `wire:"resourceType"`
}

// CreateExperimentTemplateActionInput is the structure of that name in the model.
type CreateExperimentTemplateActionInput struct {
	ActionId    *string           `wire:"actionId"`
	Description *string           `wire:"description"`
	Parameters  map[string]string `wire:"parameters"`
	Targets     map[string]string `wire:"targets"`
	StartAfter  []string          `wire:"startAfter"`
}

// CreateExperimentTemplateExperimentOptionsInput is the structure of that name in the model.
type CreateExperimentTemplateExperimentOptionsInput struct {
	EmptyTargetResolutionMode *string `wire:"emptyTargetResolutionMode"`
}

// CreateExperimentTemplateLogConfigurationInput is the structure of that name in the model.
type CreateExperimentTemplateLogConfigurationInput struct {
	CloudWatchLogsConfiguration *ExperimentTemplateCloudWatchLogsLogConfigurationInput `wire:"cloudWatchLogsConfiguration"`
	LogSchemaVersion            *int64                                                 `wire:"logSchemaVersion"`
}

// CreateExperimentTemplateRequest is the structure of that name in the model.
type CreateExperimentTemplateRequest struct {
	ClientToken       *string                                         `wire:"clientToken"`
	Description       *string                                         `wire:"description"`
	StopConditions    []*CreateExperimentTemplateStopConditionInput   `wire:"stopConditions"`
	Targets           map[string]*CreateExperimentTemplateTargetInput `wire:"targets"`
	Actions           map[string]*CreateExperimentTemplateActionInput `wire:"actions"`
	RoleArn           *string                                         `wire:"roleArn"`
	Tags              map[string]string                               `wire:"tags"`
	LogConfiguration  *CreateExperimentTemplateLogConfigurationInput  `wire:"logConfiguration"`
	ExperimentOptions *CreateExperimentTemplateExperimentOptionsInput `wire:"experimentOptions"`
}

// CreateExperimentTemplateResponse is the structure of that name in the model.
type CreateExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate `wire:"experimentTemplate"`
}

// CreateExperimentTemplateStopConditionInput is the structure of that name in the model.
type CreateExperimentTemplateStopConditionInput struct {
	Source *string `wire:"source"`
	Value  *string `wire:"value"`
}

// CreateExperimentTemplateTargetInput is the structure of that name in the model.
type CreateExperimentTemplateTargetInput struct {
	ResourceType  *string                                `wire:"resourceType"`
	ResourceArns  []string                               `wire:"resourceArns"`
	ResourceTags  map[string]string                      `wire:"resourceTags"`
	Filters       []*ExperimentTemplateTargetInputFilter `wire:"filters"`
	SelectionMode *string                                `wire:"selectionMode"`
	Parameters    map[string]string                      `wire:"parameters"`
}

// DeleteExperimentTemplateRequest is the structure of that name in the model.
type DeleteExperimentTemplateRequest struct {
	Id *string `wire:"id,uri"`
}

// DeleteExperimentTemplateResponse is the structure of that name in the model.
type DeleteExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate `wire:"experimentTemplate"`
}

// Experiment is the structure of that name in the model.
type Experiment struct {
	Id                               *string                        `wire:"id"`
	Arn                              *string                        `wire:"arn"`
	ExperimentTemplateId             *string                        `wire:"experimentTemplateId"`
	RoleArn                          *string                        `wire:"roleArn"`
	State                            *ExperimentState               `wire:"state"`
	Targets                          map[string]*ExperimentTarget   `wire:"targets"`
	Actions                          map[string]*ExperimentAction   `wire:"actions"`
	StopConditions                   []*ExperimentStopCondition     `wire:"stopConditions"`
	CreationTime                     *time.Time                     `wire:"creationTime"`
	StartTime                        *time.Time                     `wire:"startTime"`
	EndTime                          *time.Time                     `wire:"endTime"`
	Tags                             map[string]string              `wire:"tags"`
	LogConfiguration                 *ExperimentLogConfiguration    `wire:"logConfiguration"`
	ExperimentOptions                *ExperimentOptions             `wire:"experimentOptions"`
	TargetAccountConfigurationsCount *int64                         `wire:"targetAccountConfigurationsCount"`
	ExperimentReportConfiguration    *ExperimentReportConfiguration `wire:"experimentReportConfiguration"`
	ExperimentReport                 *ExperimentReport              `wire:"experimentReport"`
}

// ExperimentAction is the structure of that name in the model.
type ExperimentAction struct {
	ActionId    *string                `wire:"actionId"`
	Description *string                `wire:"description"`
	Parameters  map[string]string      `wire:"parameters"`
	Targets     map[string]string      `wire:"targets"`
	StartAfter  []string               `wire:"startAfter"`
	State       *ExperimentActionState `wire:"state"`
	StartTime   *time.Time             `wire:"startTime"`
	EndTime     *time.Time             `wire:"endTime"`
}

// ExperimentActionState is the structure of that name in the model.
type ExperimentActionState struct {
	Status *string `wire:"status"`
	Reason *string `wire:"reason"`
}

// ExperimentCloudWatchLogsLogConfiguration is the structure of that name in the model.
type ExperimentCloudWatchLogsLogConfiguration struct {
	LogGroupArn *string `wire:"logGroupArn"`
}

// ExperimentError is the structure of that name in the model.
type ExperimentError struct {
	AccountId *string `wire:"accountId"`
	Code      *string `wire:"code"`
	Location  *string `wire:"location"`
}

// ExperimentLogConfiguration is the structure of that name in the model.
type ExperimentLogConfiguration struct {
	CloudWatchLogsConfiguration *ExperimentCloudWatchLogsLogConfiguration `wire:"cloudWatchLogsConfiguration"`
	S3Configuration             *ExperimentS3LogConfiguration             `wire:"s3Configuration"`
	LogSchemaVersion            *int64                                    `wire:"logSchemaVersion"`
}

// ExperimentOptions is the structure of that name in the model.
type ExperimentOptions struct {
	AccountTargeting          *string `wire:"accountTargeting"`
	EmptyTargetResolutionMode *string `wire:"emptyTargetResolutionMode"`
	ActionsMode               *string `wire:"actionsMode"`
}

// ExperimentReport is the structure of that name in the model.
type ExperimentReport struct {
	State     *ExperimentReportState      `wire:"state"`
	S3Reports []*ExperimentReportS3Report `wire:"s3Reports"`
}

// ExperimentReportConfiguration is the structure of that name in the model.
type ExperimentReportConfiguration struct {
	Outputs                *ExperimentReportConfigurationOutputs     `wire:"outputs"`
	DataSources            *ExperimentReportConfigurationDataSources `wire:"dataSources"`
	PreExperimentDuration  *string                                   `wire:"preExperimentDuration"`
	PostExperimentDuration *string                                   `wire:"postExperimentDuration"`
}

// ExperimentReportConfigurationCloudWatchDashboard is the structure of that name in the model.
type ExperimentReportConfigurationCloudWatchDashboard struct {
	DashboardIdentifier *string `wire:"dashboardIdentifier"`
}

// ExperimentReportConfigurationDataSources is the structure of that name in the model.
type ExperimentReportConfigurationDataSources struct {
	CloudWatchDashboards []*ExperimentReportConfigurationCloudWatchDashboard `wire:"cloudWatchDashboards"`
}

// ExperimentReportConfigurationOutputs is the structure of that name in the model.
type ExperimentReportConfigurationOutputs struct {
	S3Configuration *ExperimentReportConfigurationOutputsS3Configuration `wire:"s3Configuration"`
}

// ExperimentReportConfigurationOutputsS3Configuration is the structure of that name in the model.
type ExperimentReportConfigurationOutputsS3Configuration struct {
	BucketName *string `wire:"bucketName"`
	Prefix     *string `wire:"prefix"`
}

// ExperimentReportError is the structure of that name in the model.
type ExperimentReportError struct {
	Code *string `wire:"code"`
}

// ExperimentReportS3Report is the structure of that name in the model.
type ExperimentReportS3Report struct {
	Arn        *string `wire:"arn"`
	ReportType *string `wire:"reportType"`
}

// ExperimentReportState is the structure of that name in the model.
type ExperimentReportState struct {
	Status *string                `wire:"status"`
	Reason *string                `wire:"reason"`
	Error  *ExperimentReportError `wire:"error"`
}

// ExperimentS3LogConfiguration is the structure of that name in the model.
type ExperimentS3LogConfiguration struct {
	BucketName *string `wire:"bucketName"`
	Prefix     *string `wire:"prefix"`
}

// ExperimentState is the structure of that name in the model.
type ExperimentState struct {
	Status *string          `wire:"status"`
	Reason *string          `wire:"reason"`
	Error  *ExperimentError `wire:"error"`
}

// ExperimentStopCondition is the structure of that name in the model.
type ExperimentStopCondition struct {
	Source *string `wire:"source"`
	Value  *string `wire:"value"`
}

// ExperimentSummary is the structure of that name in the model.
type ExperimentSummary struct {
	Id                   *string            `wire:"id"`
	Arn                  *string            `wire:"arn"`
	ExperimentTemplateId *string            `wire:"experimentTemplateId"`
	State                *ExperimentState   `wire:"state"`
	CreationTime         *time.Time         `wire:"creationTime"`
	Tags                 map[string]string  `wire:"tags"`
	ExperimentOptions    *ExperimentOptions `wire:"experimentOptions"`
}

// ExperimentTarget is the structure of that name in the model.
type ExperimentTarget struct {
	ResourceType  *string                   `wire:"resourceType"`
	ResourceArns  []string                  `wire:"resourceArns"`
	ResourceTags  map[string]string         `wire:"resourceTags"`
	Filters       []*ExperimentTargetFilter `wire:"filters"`
	SelectionMode *string                   `wire:"selectionMode"`
	Parameters    map[string]string         `wire:"parameters"`
}

// ExperimentTargetFilter is the structure of that name in the model.
type ExperimentTargetFilter struct {
	Path   *string  `wire:"path"`
	Values []string `wire:"values"`
}

// ExperimentTemplate is the structure of that name in the model.
type ExperimentTemplate struct {
	Id                               *string                                `wire:"id"`
	Arn                              *string                                `wire:"arn"`
	Description                      *string                                `wire:"description"`
	Targets                          map[string]*ExperimentTemplateTarget   `wire:"targets"`
	Actions                          map[string]*ExperimentTemplateAction   `wire:"actions"`
	StopConditions                   []*ExperimentTemplateStopCondition     `wire:"stopConditions"`
	CreationTime                     *time.Time                             `wire:"creationTime"`
	LastUpdateTime                   *time.Time                             `wire:"lastUpdateTime"`
	RoleArn                          *string                                `wire:"roleArn"`
	Tags                             map[string]string                      `wire:"tags"`
	LogConfiguration                 *ExperimentTemplateLogConfiguration    `wire:"logConfiguration"`
	ExperimentOptions                *ExperimentTemplateExperimentOptions   `wire:"experimentOptions"`
	TargetAccountConfigurationsCount *int64                                 `wire:"targetAccountConfigurationsCount"`
	ExperimentReportConfiguration    *ExperimentTemplateReportConfiguration `wire:"experimentReportConfiguration"`
}

// ExperimentTemplateAction is the structure of that name in the model.
type ExperimentTemplateAction struct {
	ActionId    *string           `wire:"actionId"`
	Description *string           `wire:"description"`
	Parameters  map[string]string `wire:"parameters"`
	Targets     map[string]string `wire:"targets"`
	StartAfter  []string          `wire:"startAfter"`
}

// ExperimentTemplateCloudWatchLogsLogConfiguration is the structure of that name in the model.
type ExperimentTemplateCloudWatchLogsLogConfiguration struct {
	LogGroupArn *string `wire:"logGroupArn"`
}

// ExperimentTemplateCloudWatchLogsLogConfigurationInput is the structure of that name in the model.
type ExperimentTemplateCloudWatchLogsLogConfigurationInput struct {
	LogGroupArn *string `wire:"logGroupArn"`
}

// ExperimentTemplateExperimentOptions is the structure of that name in the model.
type ExperimentTemplateExperimentOptions struct {
	AccountTargeting          *string `wire:"accountTargeting"`
	EmptyTargetResolutionMode *string `wire:"emptyTargetResolutionMode"`
}

// ExperimentTemplateLogConfiguration is the structure of that name in the model.
type ExperimentTemplateLogConfiguration struct {
	CloudWatchLogsConfiguration *ExperimentTemplateCloudWatchLogsLogConfiguration `wire:"cloudWatchLogsConfiguration"`
	S3Configuration             *ExperimentTemplateS3LogConfiguration             `wire:"s3Configuration"`
	LogSchemaVersion            *int64                                            `wire:"logSchemaVersion"`
}

// ExperimentTemplateReportConfiguration is the structure of that name in the model.
type ExperimentTemplateReportConfiguration struct {
	Outputs                *ExperimentTemplateReportConfigurationOutputs     `wire:"outputs"`
	DataSources            *ExperimentTemplateReportConfigurationDataSources `wire:"dataSources"`
	PreExperimentDuration  *string                                           `wire:"preExperimentDuration"`
	PostExperimentDuration *string                                           `wire:"postExperimentDuration"`
}

// ExperimentTemplateReportConfigurationCloudWatchDashboard is the structure of that name in the model.
type ExperimentTemplateReportConfigurationCloudWatchDashboard struct {
	DashboardIdentifier *string `wire:"dashboardIdentifier"`
}

// ExperimentTemplateReportConfigurationDataSources is the structure of that name in the model.
type ExperimentTemplateReportConfigurationDataSources struct {
	CloudWatchDashboards []*ExperimentTemplateReportConfigurationCloudWatchDashboard `wire:"cloudWatchDashboards"`
}

// ExperimentTemplateReportConfigurationOutputs is the structure of that name in the model.
type ExperimentTemplateReportConfigurationOutputs struct {
	S3Configuration *ReportConfigurationS3Output `wire:"s3Configuration"`
}

// ExperimentTemplateS3LogConfiguration is the structure of that name in the model.
type ExperimentTemplateS3LogConfiguration struct {
	BucketName *string `wire:"bucketName"`
	Prefix     *string `wire:"prefix"`
}

// ExperimentTemplateStopCondition is the structure of that name in the model.
type ExperimentTemplateStopCondition struct {
	Source *string `wire:"source"`
	Value  *string `wire:"value"`
}

// ExperimentTemplateSummary is the structure of that name in the model.
type ExperimentTemplateSummary struct {
	Id             *string           `wire:"id"`
	Arn            *string           `wire:"arn"`
	Description    *string           `wire:"description"`
	CreationTime   *time.Time        `wire:"creationTime"`
	LastUpdateTime *time.Time        `wire:"lastUpdateTime"`
	Tags           map[string]string `wire:"tags"`
}

// ExperimentTemplateTarget is the structure of that name in the model.
type ExperimentTemplateTarget struct {
	ResourceType  *string                           `wire:"resourceType"`
	ResourceArns  []string                          `wire:"resourceArns"`
	ResourceTags  map[string]string                 `wire:"resourceTags"`
	Filters       []*ExperimentTemplateTargetFilter `wire:"filters"`
	SelectionMode *string                           `wire:"selectionMode"`
	Parameters    map[string]string                 `wire:"parameters"`
}

// ExperimentTemplateTargetFilter is the structure of that name in the model.
type ExperimentTemplateTargetFilter struct {
	Path   *string  `wire:"path"`
	Values []string `wire:"values"`
}

// ExperimentTemplateTargetInputFilter is the structure of that name in the model.
type ExperimentTemplateTargetInputFilter struct {
	Path   *string  `wire:"path"`
	Values []string `wire:"values"`
}

// GetActionRequest is the structure of that name in the model.
type GetActionRequest struct {
	Id *string `wire:"id,uri"`
}

// GetActionResponse is the structure of that name in the model.
type GetActionResponse struct {
	Action *Action `wire:"action"`
}

// GetExperimentRequest is the structure of that name in the model.
type GetExperimentRequest struct {
	Id *string `wire:"id,uri"`
}

// GetExperimentResponse is the structure of that name in the model.
type GetExperimentResponse struct {
	Experiment *Experiment `wire:"experiment"`
}

// GetExperimentTemplateRequest is the structure of that name in the model.
type GetExperimentTemplateRequest struct {
	Id *string `wire:"id,uri"`
}

// GetExperimentTemplateResponse is the structure of that name in the model.
type GetExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate `wire:"experimentTemplate"`
}

// GetTargetResourceTypeRequest is the structure of that name in the model.
type GetTargetResourceTypeRequest struct {
	ResourceType *string `wire:"resourceType,uri"`
}

// GetTargetResourceTypeResponse is the structure of that name in the model.
type GetTargetResourceTypeResponse struct {
	TargetResourceType *TargetResourceType `wire:"targetResourceType"`
}

// ListActionsRequest is the structure of that name in the model.
type ListActionsRequest struct {
	MaxResults *int64  `wire:"maxResults,querystring"`
	NextToken  *string `wire:"nextToken,querystring"`
}

// ListActionsResponse is the structure of that name in the model.
type ListActionsResponse struct {
	Actions   []*ActionSummary `wire:"actions"`
	NextToken *string          `wire:"nextToken"`
}

// ListExperimentResolvedTargetsRequest is the structure of that name in the model.
type ListExperimentResolvedTargetsRequest struct {
	ExperimentId *string `wire:"id,uri"`
	MaxResults   *int64  `wire:"maxResults,querystring"`
	NextToken    *string `wire:"nextToken,querystring"`
	TargetName   *string `wire:"targetName,querystring"`
}

// ListExperimentResolvedTargetsResponse is the structure of that name in the model.
type ListExperimentResolvedTargetsResponse struct {
	ResolvedTargets []*ResolvedTarget `wire:"resolvedTargets"`
	NextToken       *string           `wire:"nextToken"`
}

// ListExperimentTemplatesRequest is the structure of that name in the model.
type ListExperimentTemplatesRequest struct {
	MaxResults *int64  `wire:"maxResults,querystring"`
	NextToken  *string `wire:"nextToken,querystring"`
}

// ListExperimentTemplatesResponse is the structure of that name in the model.
type ListExperimentTemplatesResponse struct {
	ExperimentTemplates []*ExperimentTemplateSummary `wire:"experimentTemplates"`
	NextToken           *string                      `wire:"nextToken"`
}

// ListExperimentsRequest is the structure of that name in the model.
type ListExperimentsRequest struct {
	MaxResults           *int64  `wire:"maxResults,querystring"`
	NextToken            *string `wire:"nextToken,querystring"`
	ExperimentTemplateId *string `wire:"experimentTemplateId,querystring"`
}

// ListExperimentsResponse is the structure of that name in the model.
type ListExperimentsResponse struct {
	Experiments []*ExperimentSummary `wire:"experiments"`
	NextToken   *string              `wire:"nextToken"`
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string `wire:"resourceArn,uri"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string `wire:"tags"`
}

// ListTargetResourceTypesRequest is the structure of that name in the model.
type ListTargetResourceTypesRequest struct {
	MaxResults *int64  `wire:"maxResults,querystring"`
	NextToken  *string `wire:"nextToken,querystring"`
}

// ListTargetResourceTypesResponse is the structure of that name in the model.
type ListTargetResourceTypesResponse struct {
	TargetResourceTypes []*TargetResourceTypeSummary `wire:"targetResourceTypes"`
	NextToken           *string                      `wire:"nextToken"`
}

// ReportConfigurationS3Output is the structure of that name in the model.
type ReportConfigurationS3Output struct {
	BucketName *string `wire:"bucketName"`
	Prefix     *string `wire:"prefix"`
}

// ResolvedTarget is the structure of that name in the model.
type ResolvedTarget struct {
	ResourceType      *string           `wire:"resourceType"`
	TargetName        *string           `wire:"targetName"`
	TargetInformation map[string]string `wire:"targetInformation"`
}

// StartExperimentExperimentOptionsInput is the structure of that name in the model.
type StartExperimentExperimentOptionsInput struct {
	ActionsMode *string `wire:"actionsMode"`
}

// StartExperimentRequest is the structure of that name in the model.
type StartExperimentRequest struct {
	ClientToken          *string                                `wire:"clientToken"`
	ExperimentTemplateId *string                                `wire:"experimentTemplateId"`
	ExperimentOptions    *StartExperimentExperimentOptionsInput `wire:"experimentOptions"`
	Tags                 map[string]string                      `wire:"tags"`
}

// StartExperimentResponse is the structure of that name in the model.
type StartExperimentResponse struct {
	Experiment *Experiment `wire:"experiment"`
}

// StopExperimentRequest is the structure of that name in the model.
type StopExperimentRequest struct {
	Id *string `wire:"id,uri"`
}

// StopExperimentResponse is the structure of that name in the model.
type StopExperimentResponse struct {
	Experiment *Experiment `wire:"experiment"`
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string           `wire:"resourceArn,uri"`
	Tags        map[string]string `wire:"tags"`
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// TargetResourceType is the structure of that name in the model.
type TargetResourceType struct {
	ResourceType *string                                 `wire:"resourceType"`
	Description  *string                                 `wire:"description"`
	Parameters   map[string]*TargetResourceTypeParameter `wire:"parameters"`
}

// TargetResourceTypeParameter is the structure of that name in the model.
type TargetResourceTypeParameter struct {
	Description *string `wire:"description"`
	Required    *bool   `wire:"required"`
}

// TargetResourceTypeSummary is the structure of that name in the model.
type TargetResourceTypeSummary struct {
	ResourceType *string `wire:"resourceType"`
	Description  *string `wire:"description"`
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string  `wire:"resourceArn,uri"`
	TagKeys     []string `wire:"tagKeys,querystring"`
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateExperimentTemplateActionInputItem is the structure of that name in the model.
type UpdateExperimentTemplateActionInputItem struct {
	ActionId    *string           `wire:"actionId"`
	Description *string           `wire:"description"`
	Parameters  map[string]string `wire:"parameters"`
	Targets     map[string]string `wire:"targets"`
	StartAfter  []string          `wire:"startAfter"`
}

// UpdateExperimentTemplateExperimentOptionsInput is the structure of that name in the model.
type UpdateExperimentTemplateExperimentOptionsInput struct {
	EmptyTargetResolutionMode *string `wire:"emptyTargetResolutionMode"`
}

// UpdateExperimentTemplateLogConfigurationInput is the structure of that name in the model.
type UpdateExperimentTemplateLogConfigurationInput struct {
	CloudWatchLogsConfiguration *ExperimentTemplateCloudWatchLogsLogConfigurationInput `wire:"cloudWatchLogsConfiguration"`
	LogSchemaVersion            *int64                                                 `wire:"logSchemaVersion"`
}

// UpdateExperimentTemplateRequest is the structure of that name in the model.
type UpdateExperimentTemplateRequest struct {
	Id                *string                                             `wire:"id,uri"`
	Description       *string                                             `wire:"description"`
	StopConditions    []*UpdateExperimentTemplateStopConditionInput       `wire:"stopConditions"`
	Targets           map[string]*UpdateExperimentTemplateTargetInput     `wire:"targets"`
	Actions           map[string]*UpdateExperimentTemplateActionInputItem `wire:"actions"`
	RoleArn           *string                                             `wire:"roleArn"`
	LogConfiguration  *UpdateExperimentTemplateLogConfigurationInput      `wire:"logConfiguration"`
	ExperimentOptions *UpdateExperimentTemplateExperimentOptionsInput     `wire:"experimentOptions"`
}

// UpdateExperimentTemplateResponse is the structure of that name in the model.
type UpdateExperimentTemplateResponse struct {
	ExperimentTemplate *ExperimentTemplate `wire:"experimentTemplate"`
}

// UpdateExperimentTemplateStopConditionInput is the structure of that name in the model.
type UpdateExperimentTemplateStopConditionInput struct {
	Source *string `wire:"source"`
	Value  *string `wire:"value"`
}

// UpdateExperimentTemplateTargetInput is the structure of that name in the model.
type UpdateExperimentTemplateTargetInput struct {
	ResourceType  *string                                `wire:"resourceType"`
	ResourceArns  []string                               `wire:"resourceArns"`
	ResourceTags  map[string]string                      `wire:"resourceTags"`
	Filters       []*ExperimentTemplateTargetInputFilter `wire:"filters"`
	SelectionMode *string                                `wire:"selectionMode"`
	Parameters    map[string]string                      `wire:"parameters"`
}
