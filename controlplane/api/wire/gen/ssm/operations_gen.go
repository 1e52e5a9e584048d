// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Simple Systems Manager (SSM).
var Service = &protocol.Service{
	Name: "ssm", Signs: "ssm", Policy: "ssm", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2014-11-06", Namespace: "", Target: "AmazonSSM", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Empty: map[string]*protocol.EmptyList{
		"DescribeActivations":        {Members: "Filters MaxResults NextToken", Lists: "ActivationList"},
		"DescribeInventoryDeletions": {Members: "DeletionId NextToken MaxResults", Lists: "InventoryDeletions"},
		"DescribeOpsItems":           {Members: "OpsItemFilters MaxResults NextToken", Lists: "OpsItemSummaries"},
		"DescribePatchGroups":        {Members: "MaxResults Filters NextToken", Lists: "Mappings"},
		"GetResourcePolicies":        {Members: "ResourceArn NextToken MaxResults", Required: "ResourceArn", Lists: "Policies"},
		"ListCloudConnectors":        {Members: "MaxResults NextToken Filters", Lists: "CloudConnectors"},
		"ListOpsItemEvents":          {Members: "Filters MaxResults NextToken", Lists: "Summaries"},
		"ListOpsItemRelatedItems":    {Members: "OpsItemId Filters MaxResults NextToken", Lists: "Summaries"},
		"ListOpsMetadata":            {Members: "Filters MaxResults NextToken", Lists: "OpsMetadataList"},
		"ListResourceDataSync":       {Members: "SyncType NextToken MaxResults", Lists: "ResourceDataSyncItems"},
		"DescribePatchBaselines":     {Members: "Filters MaxResults NextToken", Lists: "BaselineIdentities"},
	},
	Sensitive: map[string][]string{
		"PutParameter":                        {"Value"},
		"SendCommand":                         {"Parameters"},
		"CreateAssociation":                   {"Parameters"},
		"UpdateAssociation":                   {"Parameters"},
		"CreateMaintenanceWindow":             {"Description"},
		"RegisterTargetWithMaintenanceWindow": {"Description", "OwnerInformation"},
		"RegisterTaskWithMaintenanceWindow":   {"Description", "Input", "Parameters", "Payload", "TaskParameters"},
		"UpdateMaintenanceWindow":             {"Description"},
		"UpdateMaintenanceWindowTarget":       {"Description", "OwnerInformation"},
		"UpdateMaintenanceWindowTask":         {"Description", "Input", "Parameters", "Payload", "TaskParameters"},
	},
	Tagging: []protocol.Exchange{
		{Action: "AddTagsToResource", Request: (*AddTagsToResourceRequest)(nil), Response: (*AddTagsToResourceResult)(nil)},
		{Action: "RemoveTagsFromResource", Request: (*RemoveTagsFromResourceRequest)(nil), Response: (*RemoveTagsFromResourceResult)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResult)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*PutParameterRequest) Operation() (*protocol.Service, string, *PutParameterResult) {
	return Service, "PutParameter", new(PutParameterResult)
}
func (*GetParameterRequest) Operation() (*protocol.Service, string, *GetParameterResult) {
	return Service, "GetParameter", new(GetParameterResult)
}
func (*GetParametersRequest) Operation() (*protocol.Service, string, *GetParametersResult) {
	return Service, "GetParameters", new(GetParametersResult)
}
func (*GetParametersByPathRequest) Operation() (*protocol.Service, string, *GetParametersByPathResult) {
	return Service, "GetParametersByPath", new(GetParametersByPathResult)
}
func (*GetParameterHistoryRequest) Operation() (*protocol.Service, string, *GetParameterHistoryResult) {
	return Service, "GetParameterHistory", new(GetParameterHistoryResult)
}
func (*DeleteParameterRequest) Operation() (*protocol.Service, string, *DeleteParameterResult) {
	return Service, "DeleteParameter", new(DeleteParameterResult)
}
func (*DeleteParametersRequest) Operation() (*protocol.Service, string, *DeleteParametersResult) {
	return Service, "DeleteParameters", new(DeleteParametersResult)
}
func (*DescribeParametersRequest) Operation() (*protocol.Service, string, *DescribeParametersResult) {
	return Service, "DescribeParameters", new(DescribeParametersResult)
}
func (*LabelParameterVersionRequest) Operation() (*protocol.Service, string, *LabelParameterVersionResult) {
	return Service, "LabelParameterVersion", new(LabelParameterVersionResult)
}
func (*UnlabelParameterVersionRequest) Operation() (*protocol.Service, string, *UnlabelParameterVersionResult) {
	return Service, "UnlabelParameterVersion", new(UnlabelParameterVersionResult)
}
func (*AddTagsToResourceRequest) Operation() (*protocol.Service, string, *AddTagsToResourceResult) {
	return Service, "AddTagsToResource", new(AddTagsToResourceResult)
}
func (*RemoveTagsFromResourceRequest) Operation() (*protocol.Service, string, *RemoveTagsFromResourceResult) {
	return Service, "RemoveTagsFromResource", new(RemoveTagsFromResourceResult)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResult) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResult)
}
func (*SendCommandRequest) Operation() (*protocol.Service, string, *SendCommandResult) {
	return Service, "SendCommand", new(SendCommandResult)
}
func (*CancelCommandRequest) Operation() (*protocol.Service, string, *CancelCommandResult) {
	return Service, "CancelCommand", new(CancelCommandResult)
}
func (*GetCommandInvocationRequest) Operation() (*protocol.Service, string, *GetCommandInvocationResult) {
	return Service, "GetCommandInvocation", new(GetCommandInvocationResult)
}
func (*ListCommandsRequest) Operation() (*protocol.Service, string, *ListCommandsResult) {
	return Service, "ListCommands", new(ListCommandsResult)
}
func (*ListCommandInvocationsRequest) Operation() (*protocol.Service, string, *ListCommandInvocationsResult) {
	return Service, "ListCommandInvocations", new(ListCommandInvocationsResult)
}
func (*DescribeInstanceInformationRequest) Operation() (*protocol.Service, string, *DescribeInstanceInformationResult) {
	return Service, "DescribeInstanceInformation", new(DescribeInstanceInformationResult)
}
func (*CreateDocumentRequest) Operation() (*protocol.Service, string, *CreateDocumentResult) {
	return Service, "CreateDocument", new(CreateDocumentResult)
}
func (*UpdateDocumentRequest) Operation() (*protocol.Service, string, *UpdateDocumentResult) {
	return Service, "UpdateDocument", new(UpdateDocumentResult)
}
func (*UpdateDocumentDefaultVersionRequest) Operation() (*protocol.Service, string, *UpdateDocumentDefaultVersionResult) {
	return Service, "UpdateDocumentDefaultVersion", new(UpdateDocumentDefaultVersionResult)
}
func (*DeleteDocumentRequest) Operation() (*protocol.Service, string, *DeleteDocumentResult) {
	return Service, "DeleteDocument", new(DeleteDocumentResult)
}
func (*GetDocumentRequest) Operation() (*protocol.Service, string, *GetDocumentResult) {
	return Service, "GetDocument", new(GetDocumentResult)
}
func (*DescribeDocumentRequest) Operation() (*protocol.Service, string, *DescribeDocumentResult) {
	return Service, "DescribeDocument", new(DescribeDocumentResult)
}
func (*DescribeDocumentPermissionRequest) Operation() (*protocol.Service, string, *DescribeDocumentPermissionResponse) {
	return Service, "DescribeDocumentPermission", new(DescribeDocumentPermissionResponse)
}
func (*ListDocumentsRequest) Operation() (*protocol.Service, string, *ListDocumentsResult) {
	return Service, "ListDocuments", new(ListDocumentsResult)
}
func (*ListDocumentVersionsRequest) Operation() (*protocol.Service, string, *ListDocumentVersionsResult) {
	return Service, "ListDocumentVersions", new(ListDocumentVersionsResult)
}
func (*CreateAssociationRequest) Operation() (*protocol.Service, string, *CreateAssociationResult) {
	return Service, "CreateAssociation", new(CreateAssociationResult)
}
func (*UpdateAssociationRequest) Operation() (*protocol.Service, string, *UpdateAssociationResult) {
	return Service, "UpdateAssociation", new(UpdateAssociationResult)
}
func (*DeleteAssociationRequest) Operation() (*protocol.Service, string, *DeleteAssociationResult) {
	return Service, "DeleteAssociation", new(DeleteAssociationResult)
}
func (*DescribeAssociationRequest) Operation() (*protocol.Service, string, *DescribeAssociationResult) {
	return Service, "DescribeAssociation", new(DescribeAssociationResult)
}
func (*ListAssociationsRequest) Operation() (*protocol.Service, string, *ListAssociationsResult) {
	return Service, "ListAssociations", new(ListAssociationsResult)
}
func (*StartAssociationsOnceRequest) Operation() (*protocol.Service, string, *StartAssociationsOnceResult) {
	return Service, "StartAssociationsOnce", new(StartAssociationsOnceResult)
}
func (*DescribeAssociationExecutionsRequest) Operation() (*protocol.Service, string, *DescribeAssociationExecutionsResult) {
	return Service, "DescribeAssociationExecutions", new(DescribeAssociationExecutionsResult)
}
func (*DescribeAssociationExecutionTargetsRequest) Operation() (*protocol.Service, string, *DescribeAssociationExecutionTargetsResult) {
	return Service, "DescribeAssociationExecutionTargets", new(DescribeAssociationExecutionTargetsResult)
}
func (*ListInventoryEntriesRequest) Operation() (*protocol.Service, string, *ListInventoryEntriesResult) {
	return Service, "ListInventoryEntries", new(ListInventoryEntriesResult)
}
func (*DescribeInstancePatchStatesRequest) Operation() (*protocol.Service, string, *DescribeInstancePatchStatesResult) {
	return Service, "DescribeInstancePatchStates", new(DescribeInstancePatchStatesResult)
}
func (*DescribeInstancePatchesRequest) Operation() (*protocol.Service, string, *DescribeInstancePatchesResult) {
	return Service, "DescribeInstancePatches", new(DescribeInstancePatchesResult)
}
func (*ListComplianceItemsRequest) Operation() (*protocol.Service, string, *ListComplianceItemsResult) {
	return Service, "ListComplianceItems", new(ListComplianceItemsResult)
}
func (*ListResourceComplianceSummariesRequest) Operation() (*protocol.Service, string, *ListResourceComplianceSummariesResult) {
	return Service, "ListResourceComplianceSummaries", new(ListResourceComplianceSummariesResult)
}
func (*StartSessionRequest) Operation() (*protocol.Service, string, *StartSessionResponse) {
	return Service, "StartSession", new(StartSessionResponse)
}
func (*TerminateSessionRequest) Operation() (*protocol.Service, string, *TerminateSessionResponse) {
	return Service, "TerminateSession", new(TerminateSessionResponse)
}
func (*ResumeSessionRequest) Operation() (*protocol.Service, string, *ResumeSessionResponse) {
	return Service, "ResumeSession", new(ResumeSessionResponse)
}
func (*DescribeSessionsRequest) Operation() (*protocol.Service, string, *DescribeSessionsResponse) {
	return Service, "DescribeSessions", new(DescribeSessionsResponse)
}
func (*GetConnectionStatusRequest) Operation() (*protocol.Service, string, *GetConnectionStatusResponse) {
	return Service, "GetConnectionStatus", new(GetConnectionStatusResponse)
}
func (*CancelMaintenanceWindowExecutionRequest) Operation() (*protocol.Service, string, *CancelMaintenanceWindowExecutionResult) {
	return Service, "CancelMaintenanceWindowExecution", new(CancelMaintenanceWindowExecutionResult)
}
func (*CreateMaintenanceWindowRequest) Operation() (*protocol.Service, string, *CreateMaintenanceWindowResult) {
	return Service, "CreateMaintenanceWindow", new(CreateMaintenanceWindowResult)
}
func (*DeleteMaintenanceWindowRequest) Operation() (*protocol.Service, string, *DeleteMaintenanceWindowResult) {
	return Service, "DeleteMaintenanceWindow", new(DeleteMaintenanceWindowResult)
}
func (*DeregisterTargetFromMaintenanceWindowRequest) Operation() (*protocol.Service, string, *DeregisterTargetFromMaintenanceWindowResult) {
	return Service, "DeregisterTargetFromMaintenanceWindow", new(DeregisterTargetFromMaintenanceWindowResult)
}
func (*DeregisterTaskFromMaintenanceWindowRequest) Operation() (*protocol.Service, string, *DeregisterTaskFromMaintenanceWindowResult) {
	return Service, "DeregisterTaskFromMaintenanceWindow", new(DeregisterTaskFromMaintenanceWindowResult)
}
func (*DescribeAutomationExecutionsRequest) Operation() (*protocol.Service, string, *DescribeAutomationExecutionsResult) {
	return Service, "DescribeAutomationExecutions", new(DescribeAutomationExecutionsResult)
}
func (*DescribeAutomationStepExecutionsRequest) Operation() (*protocol.Service, string, *DescribeAutomationStepExecutionsResult) {
	return Service, "DescribeAutomationStepExecutions", new(DescribeAutomationStepExecutionsResult)
}
func (*DescribeMaintenanceWindowExecutionTaskInvocationsRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowExecutionTaskInvocationsResult) {
	return Service, "DescribeMaintenanceWindowExecutionTaskInvocations", new(DescribeMaintenanceWindowExecutionTaskInvocationsResult)
}
func (*DescribeMaintenanceWindowExecutionTasksRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowExecutionTasksResult) {
	return Service, "DescribeMaintenanceWindowExecutionTasks", new(DescribeMaintenanceWindowExecutionTasksResult)
}
func (*DescribeMaintenanceWindowExecutionsRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowExecutionsResult) {
	return Service, "DescribeMaintenanceWindowExecutions", new(DescribeMaintenanceWindowExecutionsResult)
}
func (*DescribeMaintenanceWindowScheduleRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowScheduleResult) {
	return Service, "DescribeMaintenanceWindowSchedule", new(DescribeMaintenanceWindowScheduleResult)
}
func (*DescribeMaintenanceWindowTargetsRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowTargetsResult) {
	return Service, "DescribeMaintenanceWindowTargets", new(DescribeMaintenanceWindowTargetsResult)
}
func (*DescribeMaintenanceWindowTasksRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowTasksResult) {
	return Service, "DescribeMaintenanceWindowTasks", new(DescribeMaintenanceWindowTasksResult)
}
func (*DescribeMaintenanceWindowsRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowsResult) {
	return Service, "DescribeMaintenanceWindows", new(DescribeMaintenanceWindowsResult)
}
func (*DescribeMaintenanceWindowsForTargetRequest) Operation() (*protocol.Service, string, *DescribeMaintenanceWindowsForTargetResult) {
	return Service, "DescribeMaintenanceWindowsForTarget", new(DescribeMaintenanceWindowsForTargetResult)
}
func (*GetAutomationExecutionRequest) Operation() (*protocol.Service, string, *GetAutomationExecutionResult) {
	return Service, "GetAutomationExecution", new(GetAutomationExecutionResult)
}
func (*GetMaintenanceWindowRequest) Operation() (*protocol.Service, string, *GetMaintenanceWindowResult) {
	return Service, "GetMaintenanceWindow", new(GetMaintenanceWindowResult)
}
func (*GetMaintenanceWindowExecutionRequest) Operation() (*protocol.Service, string, *GetMaintenanceWindowExecutionResult) {
	return Service, "GetMaintenanceWindowExecution", new(GetMaintenanceWindowExecutionResult)
}
func (*GetMaintenanceWindowExecutionTaskRequest) Operation() (*protocol.Service, string, *GetMaintenanceWindowExecutionTaskResult) {
	return Service, "GetMaintenanceWindowExecutionTask", new(GetMaintenanceWindowExecutionTaskResult)
}
func (*GetMaintenanceWindowExecutionTaskInvocationRequest) Operation() (*protocol.Service, string, *GetMaintenanceWindowExecutionTaskInvocationResult) {
	return Service, "GetMaintenanceWindowExecutionTaskInvocation", new(GetMaintenanceWindowExecutionTaskInvocationResult)
}
func (*GetMaintenanceWindowTaskRequest) Operation() (*protocol.Service, string, *GetMaintenanceWindowTaskResult) {
	return Service, "GetMaintenanceWindowTask", new(GetMaintenanceWindowTaskResult)
}
func (*RegisterTargetWithMaintenanceWindowRequest) Operation() (*protocol.Service, string, *RegisterTargetWithMaintenanceWindowResult) {
	return Service, "RegisterTargetWithMaintenanceWindow", new(RegisterTargetWithMaintenanceWindowResult)
}
func (*RegisterTaskWithMaintenanceWindowRequest) Operation() (*protocol.Service, string, *RegisterTaskWithMaintenanceWindowResult) {
	return Service, "RegisterTaskWithMaintenanceWindow", new(RegisterTaskWithMaintenanceWindowResult)
}
func (*SendAutomationSignalRequest) Operation() (*protocol.Service, string, *SendAutomationSignalResult) {
	return Service, "SendAutomationSignal", new(SendAutomationSignalResult)
}
func (*StartAutomationExecutionRequest) Operation() (*protocol.Service, string, *StartAutomationExecutionResult) {
	return Service, "StartAutomationExecution", new(StartAutomationExecutionResult)
}
func (*StopAutomationExecutionRequest) Operation() (*protocol.Service, string, *StopAutomationExecutionResult) {
	return Service, "StopAutomationExecution", new(StopAutomationExecutionResult)
}
func (*UpdateMaintenanceWindowRequest) Operation() (*protocol.Service, string, *UpdateMaintenanceWindowResult) {
	return Service, "UpdateMaintenanceWindow", new(UpdateMaintenanceWindowResult)
}
func (*UpdateMaintenanceWindowTargetRequest) Operation() (*protocol.Service, string, *UpdateMaintenanceWindowTargetResult) {
	return Service, "UpdateMaintenanceWindowTarget", new(UpdateMaintenanceWindowTargetResult)
}
func (*UpdateMaintenanceWindowTaskRequest) Operation() (*protocol.Service, string, *UpdateMaintenanceWindowTaskResult) {
	return Service, "UpdateMaintenanceWindowTask", new(UpdateMaintenanceWindowTaskResult)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddTagsToResource",
	"AssociateOpsItemRelatedItem",
	"CancelCommand",
	"CancelMaintenanceWindowExecution",
	"CreateActivation",
	"CreateAssociation",
	"CreateAssociationBatch",
	"CreateCloudConnector",
	"CreateDocument",
	"CreateMaintenanceWindow",
	"CreateOpsItem",
	"CreateOpsMetadata",
	"CreatePatchBaseline",
	"CreateResourceDataSync",
	"DeleteActivation",
	"DeleteAssociation",
	"DeleteCloudConnector",
	"DeleteDocument",
	"DeleteInventory",
	"DeleteMaintenanceWindow",
	"DeleteOpsItem",
	"DeleteOpsMetadata",
	"DeleteParameter",
	"DeleteParameters",
	"DeletePatchBaseline",
	"DeleteResourceDataSync",
	"DeleteResourcePolicy",
	"DeregisterManagedInstance",
	"DeregisterPatchBaselineForPatchGroup",
	"DeregisterTargetFromMaintenanceWindow",
	"DeregisterTaskFromMaintenanceWindow",
	"DescribeActivations",
	"DescribeAssociation",
	"DescribeAssociationExecutionTargets",
	"DescribeAssociationExecutions",
	"DescribeAutomationExecutions",
	"DescribeAutomationStepExecutions",
	"DescribeAvailablePatches",
	"DescribeDocument",
	"DescribeDocumentPermission",
	"DescribeEffectiveInstanceAssociations",
	"DescribeEffectivePatchesForPatchBaseline",
	"DescribeInstanceAssociationsStatus",
	"DescribeInstanceInformation",
	"DescribeInstancePatchStates",
	"DescribeInstancePatchStatesForPatchGroup",
	"DescribeInstancePatches",
	"DescribeInstanceProperties",
	"DescribeInventoryDeletions",
	"DescribeMaintenanceWindowExecutionTaskInvocations",
	"DescribeMaintenanceWindowExecutionTasks",
	"DescribeMaintenanceWindowExecutions",
	"DescribeMaintenanceWindowSchedule",
	"DescribeMaintenanceWindowTargets",
	"DescribeMaintenanceWindowTasks",
	"DescribeMaintenanceWindows",
	"DescribeMaintenanceWindowsForTarget",
	"DescribeOpsItems",
	"DescribeParameters",
	"DescribePatchBaselines",
	"DescribePatchGroupState",
	"DescribePatchGroups",
	"DescribePatchProperties",
	"DescribeSessions",
	"DisassociateOpsItemRelatedItem",
	"GetAccessToken",
	"GetAutomationExecution",
	"GetCalendarState",
	"GetCloudConnector",
	"GetCommandInvocation",
	"GetConnectionStatus",
	"GetDefaultPatchBaseline",
	"GetDeployablePatchSnapshotForInstance",
	"GetDocument",
	"GetExecutionPreview",
	"GetInventory",
	"GetInventorySchema",
	"GetMaintenanceWindow",
	"GetMaintenanceWindowExecution",
	"GetMaintenanceWindowExecutionTask",
	"GetMaintenanceWindowExecutionTaskInvocation",
	"GetMaintenanceWindowTask",
	"GetOpsItem",
	"GetOpsMetadata",
	"GetOpsSummary",
	"GetParameter",
	"GetParameterHistory",
	"GetParameters",
	"GetParametersByPath",
	"GetPatchBaseline",
	"GetPatchBaselineForPatchGroup",
	"GetResourcePolicies",
	"GetServiceSetting",
	"LabelParameterVersion",
	"ListAssociationVersions",
	"ListAssociations",
	"ListCloudConnectors",
	"ListCommandInvocations",
	"ListCommands",
	"ListComplianceItems",
	"ListComplianceSummaries",
	"ListDocumentMetadataHistory",
	"ListDocumentVersions",
	"ListDocuments",
	"ListInventoryEntries",
	"ListNodes",
	"ListNodesSummary",
	"ListOpsItemEvents",
	"ListOpsItemRelatedItems",
	"ListOpsMetadata",
	"ListResourceComplianceSummaries",
	"ListResourceDataSync",
	"ListTagsForResource",
	"ModifyDocumentPermission",
	"PutComplianceItems",
	"PutInventory",
	"PutParameter",
	"PutResourcePolicy",
	"RegisterDefaultPatchBaseline",
	"RegisterPatchBaselineForPatchGroup",
	"RegisterTargetWithMaintenanceWindow",
	"RegisterTaskWithMaintenanceWindow",
	"RemoveTagsFromResource",
	"ResetServiceSetting",
	"ResumeSession",
	"SendAutomationSignal",
	"SendCommand",
	"StartAccessRequest",
	"StartAssociationsOnce",
	"StartAutomationExecution",
	"StartChangeRequestExecution",
	"StartExecutionPreview",
	"StartSession",
	"StopAutomationExecution",
	"TerminateSession",
	"UnlabelParameterVersion",
	"UpdateAssociation",
	"UpdateAssociationStatus",
	"UpdateCloudConnector",
	"UpdateDocument",
	"UpdateDocumentDefaultVersion",
	"UpdateDocumentMetadata",
	"UpdateMaintenanceWindow",
	"UpdateMaintenanceWindowTarget",
	"UpdateMaintenanceWindowTask",
	"UpdateManagedInstanceRole",
	"UpdateOpsItem",
	"UpdateOpsMetadata",
	"UpdatePatchBaseline",
	"UpdateResourceDataSync",
	"UpdateServiceSetting",
	"ValidateCloudConnector",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"PutParameter",
	"GetParameter",
	"GetParameters",
	"GetParametersByPath",
	"GetParameterHistory",
	"DeleteParameter",
	"DeleteParameters",
	"DescribeParameters",
	"LabelParameterVersion",
	"UnlabelParameterVersion",
	"AddTagsToResource",
	"RemoveTagsFromResource",
	"ListTagsForResource",
	"SendCommand",
	"CancelCommand",
	"GetCommandInvocation",
	"ListCommands",
	"ListCommandInvocations",
	"DescribeInstanceInformation",
	"CreateDocument",
	"UpdateDocument",
	"UpdateDocumentDefaultVersion",
	"DeleteDocument",
	"GetDocument",
	"DescribeDocument",
	"DescribeDocumentPermission",
	"ListDocuments",
	"ListDocumentVersions",
	"CreateAssociation",
	"UpdateAssociation",
	"DeleteAssociation",
	"DescribeAssociation",
	"ListAssociations",
	"StartAssociationsOnce",
	"DescribeAssociationExecutions",
	"DescribeAssociationExecutionTargets",
	"ListInventoryEntries",
	"DescribeInstancePatchStates",
	"DescribeInstancePatches",
	"ListComplianceItems",
	"ListResourceComplianceSummaries",
	"StartSession",
	"TerminateSession",
	"ResumeSession",
	"DescribeSessions",
	"GetConnectionStatus",
	"CancelMaintenanceWindowExecution",
	"CreateMaintenanceWindow",
	"DeleteMaintenanceWindow",
	"DeregisterTargetFromMaintenanceWindow",
	"DeregisterTaskFromMaintenanceWindow",
	"DescribeAutomationExecutions",
	"DescribeAutomationStepExecutions",
	"DescribeMaintenanceWindowExecutionTaskInvocations",
	"DescribeMaintenanceWindowExecutionTasks",
	"DescribeMaintenanceWindowExecutions",
	"DescribeMaintenanceWindowSchedule",
	"DescribeMaintenanceWindowTargets",
	"DescribeMaintenanceWindowTasks",
	"DescribeMaintenanceWindows",
	"DescribeMaintenanceWindowsForTarget",
	"GetAutomationExecution",
	"GetMaintenanceWindow",
	"GetMaintenanceWindowExecution",
	"GetMaintenanceWindowExecutionTask",
	"GetMaintenanceWindowExecutionTaskInvocation",
	"GetMaintenanceWindowTask",
	"RegisterTargetWithMaintenanceWindow",
	"RegisterTaskWithMaintenanceWindow",
	"SendAutomationSignal",
	"StartAutomationExecution",
	"StopAutomationExecution",
	"UpdateMaintenanceWindow",
	"UpdateMaintenanceWindowTarget",
	"UpdateMaintenanceWindowTask",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"PutParameter":                                      "{\"Name\":\"x\",\"Value\":\"x\"}",
	"GetParameter":                                      "{\"Name\":\"x\"}",
	"GetParameters":                                     "{\"Names\":[\"x\"]}",
	"GetParametersByPath":                               "{\"Path\":\"x\"}",
	"GetParameterHistory":                               "{\"Name\":\"x\"}",
	"DeleteParameter":                                   "{\"Name\":\"x\"}",
	"DeleteParameters":                                  "{\"Names\":[\"x\"]}",
	"DescribeParameters":                                "{}",
	"LabelParameterVersion":                             "{\"Labels\":[\"x\"],\"Name\":\"x\"}",
	"UnlabelParameterVersion":                           "{\"Labels\":[\"x\"],\"Name\":\"x\",\"ParameterVersion\":1}",
	"AddTagsToResource":                                 "{\"ResourceId\":\"x\",\"ResourceType\":\"Document\",\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"RemoveTagsFromResource":                            "{\"ResourceId\":\"x\",\"ResourceType\":\"Document\",\"TagKeys\":[\"x\"]}",
	"ListTagsForResource":                               "{\"ResourceId\":\"x\",\"ResourceType\":\"Document\"}",
	"SendCommand":                                       "{\"DocumentName\":\"x\"}",
	"CancelCommand":                                     "{\"CommandId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"GetCommandInvocation":                              "{\"CommandId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"InstanceId\":\"x\"}",
	"ListCommands":                                      "{}",
	"ListCommandInvocations":                            "{}",
	"DescribeInstanceInformation":                       "{}",
	"CreateDocument":                                    "{\"Content\":\"x\",\"Name\":\"x\"}",
	"UpdateDocument":                                    "{\"Content\":\"x\",\"Name\":\"x\"}",
	"UpdateDocumentDefaultVersion":                      "{\"DocumentVersion\":\"x\",\"Name\":\"x\"}",
	"DeleteDocument":                                    "{\"Name\":\"x\"}",
	"GetDocument":                                       "{\"Name\":\"x\"}",
	"DescribeDocument":                                  "{\"Name\":\"x\"}",
	"DescribeDocumentPermission":                        "{\"Name\":\"x\",\"PermissionType\":\"Share\"}",
	"ListDocuments":                                     "{}",
	"ListDocumentVersions":                              "{\"Name\":\"x\"}",
	"CreateAssociation":                                 "{\"Name\":\"x\"}",
	"UpdateAssociation":                                 "{\"AssociationId\":\"x\"}",
	"DeleteAssociation":                                 "{}",
	"DescribeAssociation":                               "{}",
	"ListAssociations":                                  "{}",
	"StartAssociationsOnce":                             "{\"AssociationIds\":[\"x\"]}",
	"DescribeAssociationExecutions":                     "{\"AssociationId\":\"x\"}",
	"DescribeAssociationExecutionTargets":               "{\"AssociationId\":\"x\",\"ExecutionId\":\"x\"}",
	"ListInventoryEntries":                              "{\"InstanceId\":\"x\",\"TypeName\":\"x\"}",
	"DescribeInstancePatchStates":                       "{\"InstanceIds\":[\"x\"]}",
	"DescribeInstancePatches":                           "{\"InstanceId\":\"x\"}",
	"ListComplianceItems":                               "{}",
	"ListResourceComplianceSummaries":                   "{}",
	"StartSession":                                      "{\"Target\":\"x\"}",
	"TerminateSession":                                  "{\"SessionId\":\"x\"}",
	"ResumeSession":                                     "{\"SessionId\":\"x\"}",
	"DescribeSessions":                                  "{\"State\":\"Active\"}",
	"GetConnectionStatus":                               "{\"Target\":\"x\"}",
	"CancelMaintenanceWindowExecution":                  "{\"WindowExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"CreateMaintenanceWindow":                           "{\"AllowUnassociatedTargets\":true,\"Cutoff\":1,\"Duration\":1,\"Name\":\"xxx\",\"Schedule\":\"x\"}",
	"DeleteMaintenanceWindow":                           "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"DeregisterTargetFromMaintenanceWindow":             "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\",\"WindowTargetId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"DeregisterTaskFromMaintenanceWindow":               "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\",\"WindowTaskId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeAutomationExecutions":                      "{}",
	"DescribeAutomationStepExecutions":                  "{\"AutomationExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeMaintenanceWindowExecutionTaskInvocations": "{\"TaskId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"WindowExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeMaintenanceWindowExecutionTasks":           "{\"WindowExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeMaintenanceWindowExecutions":               "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeMaintenanceWindowSchedule":                 "{}",
	"DescribeMaintenanceWindowTargets":                  "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeMaintenanceWindowTasks":                    "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"DescribeMaintenanceWindows":                        "{}",
	"DescribeMaintenanceWindowsForTarget":               "{\"ResourceType\":\"INSTANCE\",\"Targets\":[{}]}",
	"GetAutomationExecution":                            "{\"AutomationExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"GetMaintenanceWindow":                              "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"GetMaintenanceWindowExecution":                     "{\"WindowExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"GetMaintenanceWindowExecutionTask":                 "{\"TaskId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"WindowExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"GetMaintenanceWindowExecutionTaskInvocation":       "{\"InvocationId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"TaskId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"WindowExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"GetMaintenanceWindowTask":                          "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\",\"WindowTaskId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"RegisterTargetWithMaintenanceWindow":               "{\"ResourceType\":\"INSTANCE\",\"Targets\":[{}],\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"RegisterTaskWithMaintenanceWindow":                 "{\"TaskArn\":\"x\",\"TaskType\":\"RUN_COMMAND\",\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"SendAutomationSignal":                              "{\"AutomationExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"SignalType\":\"Approve\"}",
	"StartAutomationExecution":                          "{\"DocumentName\":\"x\"}",
	"StopAutomationExecution":                           "{\"AutomationExecutionId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"UpdateMaintenanceWindow":                           "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"UpdateMaintenanceWindowTarget":                     "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\",\"WindowTargetId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"UpdateMaintenanceWindowTask":                       "{\"WindowId\":\"xxxxxxxxxxxxxxxxxxxx\",\"WindowTaskId\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
}
