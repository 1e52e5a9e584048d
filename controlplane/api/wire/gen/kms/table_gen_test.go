// Code generated from gen/models and gen/members/kms.txt; DO NOT EDIT.

package kms_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, kms.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, kms.Service, table) }

var table = wiretest.Table{
	"CreateKey": func() (query.Decodable, protocol.Output) {
		return new(kms.CreateKeyRequest), new(kms.CreateKeyResponse)
	},
	"DescribeKey": func() (query.Decodable, protocol.Output) {
		return new(kms.DescribeKeyRequest), new(kms.DescribeKeyResponse)
	},
	"ListKeys": func() (query.Decodable, protocol.Output) { return new(kms.ListKeysRequest), new(kms.ListKeysResponse) },
	"CreateAlias": func() (query.Decodable, protocol.Output) {
		return new(kms.CreateAliasRequest), new(kms.CreateAliasResult)
	},
	"UpdateAlias": func() (query.Decodable, protocol.Output) {
		return new(kms.UpdateAliasRequest), new(kms.UpdateAliasResult)
	},
	"DeleteAlias": func() (query.Decodable, protocol.Output) {
		return new(kms.DeleteAliasRequest), new(kms.DeleteAliasResult)
	},
	"ListAliases": func() (query.Decodable, protocol.Output) {
		return new(kms.ListAliasesRequest), new(kms.ListAliasesResponse)
	},
	"EnableKey": func() (query.Decodable, protocol.Output) { return new(kms.EnableKeyRequest), new(kms.EnableKeyResult) },
	"DisableKey": func() (query.Decodable, protocol.Output) {
		return new(kms.DisableKeyRequest), new(kms.DisableKeyResult)
	},
	"ScheduleKeyDeletion": func() (query.Decodable, protocol.Output) {
		return new(kms.ScheduleKeyDeletionRequest), new(kms.ScheduleKeyDeletionResponse)
	},
	"CancelKeyDeletion": func() (query.Decodable, protocol.Output) {
		return new(kms.CancelKeyDeletionRequest), new(kms.CancelKeyDeletionResponse)
	},
	"EnableKeyRotation": func() (query.Decodable, protocol.Output) {
		return new(kms.EnableKeyRotationRequest), new(kms.EnableKeyRotationResult)
	},
	"DisableKeyRotation": func() (query.Decodable, protocol.Output) {
		return new(kms.DisableKeyRotationRequest), new(kms.DisableKeyRotationResult)
	},
	"GetKeyRotationStatus": func() (query.Decodable, protocol.Output) {
		return new(kms.GetKeyRotationStatusRequest), new(kms.GetKeyRotationStatusResponse)
	},
	"RotateKeyOnDemand": func() (query.Decodable, protocol.Output) {
		return new(kms.RotateKeyOnDemandRequest), new(kms.RotateKeyOnDemandResponse)
	},
	"ListKeyRotations": func() (query.Decodable, protocol.Output) {
		return new(kms.ListKeyRotationsRequest), new(kms.ListKeyRotationsResponse)
	},
	"Encrypt": func() (query.Decodable, protocol.Output) { return new(kms.EncryptRequest), new(kms.EncryptResponse) },
	"Decrypt": func() (query.Decodable, protocol.Output) { return new(kms.DecryptRequest), new(kms.DecryptResponse) },
	"ReEncrypt": func() (query.Decodable, protocol.Output) {
		return new(kms.ReEncryptRequest), new(kms.ReEncryptResponse)
	},
	"GenerateDataKey": func() (query.Decodable, protocol.Output) {
		return new(kms.GenerateDataKeyRequest), new(kms.GenerateDataKeyResponse)
	},
	"GenerateDataKeyWithoutPlaintext": func() (query.Decodable, protocol.Output) {
		return new(kms.GenerateDataKeyWithoutPlaintextRequest), new(kms.GenerateDataKeyWithoutPlaintextResponse)
	},
	"GenerateRandom": func() (query.Decodable, protocol.Output) {
		return new(kms.GenerateRandomRequest), new(kms.GenerateRandomResponse)
	},
	"PutKeyPolicy": func() (query.Decodable, protocol.Output) {
		return new(kms.PutKeyPolicyRequest), new(kms.PutKeyPolicyResult)
	},
	"GetKeyPolicy": func() (query.Decodable, protocol.Output) {
		return new(kms.GetKeyPolicyRequest), new(kms.GetKeyPolicyResponse)
	},
	"ListKeyPolicies": func() (query.Decodable, protocol.Output) {
		return new(kms.ListKeyPoliciesRequest), new(kms.ListKeyPoliciesResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(kms.TagResourceRequest), new(kms.TagResourceResult)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(kms.UntagResourceRequest), new(kms.UntagResourceResult)
	},
	"ListResourceTags": func() (query.Decodable, protocol.Output) {
		return new(kms.ListResourceTagsRequest), new(kms.ListResourceTagsResponse)
	},
	"UpdateKeyDescription": func() (query.Decodable, protocol.Output) {
		return new(kms.UpdateKeyDescriptionRequest), new(kms.UpdateKeyDescriptionResult)
	},
	"CreateGrant": func() (query.Decodable, protocol.Output) {
		return new(kms.CreateGrantRequest), new(kms.CreateGrantResponse)
	},
	"ListGrants": func() (query.Decodable, protocol.Output) {
		return new(kms.ListGrantsRequest), new(kms.ListGrantsResponse)
	},
	"RevokeGrant": func() (query.Decodable, protocol.Output) {
		return new(kms.RevokeGrantRequest), new(kms.RevokeGrantResult)
	},
	"RetireGrant": func() (query.Decodable, protocol.Output) {
		return new(kms.RetireGrantRequest), new(kms.RetireGrantResult)
	},
	"ListRetirableGrants": func() (query.Decodable, protocol.Output) {
		return new(kms.ListRetirableGrantsRequest), new(kms.ListGrantsResponse)
	},
}
