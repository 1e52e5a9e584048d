// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, ssm.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, ssm.Service, table) }

var table = wiretest.Table{
	"PutParameter": func() (query.Decodable, protocol.Output) {
		return new(ssm.PutParameterRequest), new(ssm.PutParameterResult)
	},
	"GetParameter": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParameterRequest), new(ssm.GetParameterResult)
	},
	"GetParameters": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParametersRequest), new(ssm.GetParametersResult)
	},
	"GetParametersByPath": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParametersByPathRequest), new(ssm.GetParametersByPathResult)
	},
	"GetParameterHistory": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetParameterHistoryRequest), new(ssm.GetParameterHistoryResult)
	},
	"DeleteParameter": func() (query.Decodable, protocol.Output) {
		return new(ssm.DeleteParameterRequest), new(ssm.DeleteParameterResult)
	},
	"DeleteParameters": func() (query.Decodable, protocol.Output) {
		return new(ssm.DeleteParametersRequest), new(ssm.DeleteParametersResult)
	},
	"DescribeParameters": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeParametersRequest), new(ssm.DescribeParametersResult)
	},
	"LabelParameterVersion": func() (query.Decodable, protocol.Output) {
		return new(ssm.LabelParameterVersionRequest), new(ssm.LabelParameterVersionResult)
	},
	"UnlabelParameterVersion": func() (query.Decodable, protocol.Output) {
		return new(ssm.UnlabelParameterVersionRequest), new(ssm.UnlabelParameterVersionResult)
	},
	"AddTagsToResource": func() (query.Decodable, protocol.Output) {
		return new(ssm.AddTagsToResourceRequest), new(ssm.AddTagsToResourceResult)
	},
	"RemoveTagsFromResource": func() (query.Decodable, protocol.Output) {
		return new(ssm.RemoveTagsFromResourceRequest), new(ssm.RemoveTagsFromResourceResult)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListTagsForResourceRequest), new(ssm.ListTagsForResourceResult)
	},
	"SendCommand": func() (query.Decodable, protocol.Output) {
		return new(ssm.SendCommandRequest), new(ssm.SendCommandResult)
	},
	"CancelCommand": func() (query.Decodable, protocol.Output) {
		return new(ssm.CancelCommandRequest), new(ssm.CancelCommandResult)
	},
	"GetCommandInvocation": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetCommandInvocationRequest), new(ssm.GetCommandInvocationResult)
	},
	"ListCommands": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListCommandsRequest), new(ssm.ListCommandsResult)
	},
	"ListCommandInvocations": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListCommandInvocationsRequest), new(ssm.ListCommandInvocationsResult)
	},
	"DescribeInstanceInformation": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeInstanceInformationRequest), new(ssm.DescribeInstanceInformationResult)
	},
	"CreateDocument": func() (query.Decodable, protocol.Output) {
		return new(ssm.CreateDocumentRequest), new(ssm.CreateDocumentResult)
	},
	"UpdateDocument": func() (query.Decodable, protocol.Output) {
		return new(ssm.UpdateDocumentRequest), new(ssm.UpdateDocumentResult)
	},
	"UpdateDocumentDefaultVersion": func() (query.Decodable, protocol.Output) {
		return new(ssm.UpdateDocumentDefaultVersionRequest), new(ssm.UpdateDocumentDefaultVersionResult)
	},
	"DeleteDocument": func() (query.Decodable, protocol.Output) {
		return new(ssm.DeleteDocumentRequest), new(ssm.DeleteDocumentResult)
	},
	"GetDocument": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetDocumentRequest), new(ssm.GetDocumentResult)
	},
	"DescribeDocument": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeDocumentRequest), new(ssm.DescribeDocumentResult)
	},
	"DescribeDocumentPermission": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeDocumentPermissionRequest), new(ssm.DescribeDocumentPermissionResponse)
	},
	"ListDocuments": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListDocumentsRequest), new(ssm.ListDocumentsResult)
	},
	"ListDocumentVersions": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListDocumentVersionsRequest), new(ssm.ListDocumentVersionsResult)
	},
	"CreateAssociation": func() (query.Decodable, protocol.Output) {
		return new(ssm.CreateAssociationRequest), new(ssm.CreateAssociationResult)
	},
	"UpdateAssociation": func() (query.Decodable, protocol.Output) {
		return new(ssm.UpdateAssociationRequest), new(ssm.UpdateAssociationResult)
	},
	"DeleteAssociation": func() (query.Decodable, protocol.Output) {
		return new(ssm.DeleteAssociationRequest), new(ssm.DeleteAssociationResult)
	},
	"DescribeAssociation": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeAssociationRequest), new(ssm.DescribeAssociationResult)
	},
	"ListAssociations": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListAssociationsRequest), new(ssm.ListAssociationsResult)
	},
	"StartAssociationsOnce": func() (query.Decodable, protocol.Output) {
		return new(ssm.StartAssociationsOnceRequest), new(ssm.StartAssociationsOnceResult)
	},
	"DescribeAssociationExecutions": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeAssociationExecutionsRequest), new(ssm.DescribeAssociationExecutionsResult)
	},
	"DescribeAssociationExecutionTargets": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeAssociationExecutionTargetsRequest), new(ssm.DescribeAssociationExecutionTargetsResult)
	},
	"ListInventoryEntries": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListInventoryEntriesRequest), new(ssm.ListInventoryEntriesResult)
	},
	"DescribeInstancePatchStates": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeInstancePatchStatesRequest), new(ssm.DescribeInstancePatchStatesResult)
	},
	"DescribeInstancePatches": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeInstancePatchesRequest), new(ssm.DescribeInstancePatchesResult)
	},
	"ListComplianceItems": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListComplianceItemsRequest), new(ssm.ListComplianceItemsResult)
	},
	"ListResourceComplianceSummaries": func() (query.Decodable, protocol.Output) {
		return new(ssm.ListResourceComplianceSummariesRequest), new(ssm.ListResourceComplianceSummariesResult)
	},
	"StartSession": func() (query.Decodable, protocol.Output) {
		return new(ssm.StartSessionRequest), new(ssm.StartSessionResponse)
	},
	"TerminateSession": func() (query.Decodable, protocol.Output) {
		return new(ssm.TerminateSessionRequest), new(ssm.TerminateSessionResponse)
	},
	"ResumeSession": func() (query.Decodable, protocol.Output) {
		return new(ssm.ResumeSessionRequest), new(ssm.ResumeSessionResponse)
	},
	"DescribeSessions": func() (query.Decodable, protocol.Output) {
		return new(ssm.DescribeSessionsRequest), new(ssm.DescribeSessionsResponse)
	},
	"GetConnectionStatus": func() (query.Decodable, protocol.Output) {
		return new(ssm.GetConnectionStatusRequest), new(ssm.GetConnectionStatusResponse)
	},
}
