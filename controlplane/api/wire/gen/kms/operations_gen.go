// Code generated from gen/models and gen/members/kms.txt; DO NOT EDIT.

package kms

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Key Management Service.
var Service = &protocol.Service{
	Name: "kms", Signs: "kms", Policy: "kms", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2014-11-01", Namespace: "", Target: "TrentService", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Empty: map[string]*protocol.EmptyList{
		"DescribeCustomKeyStores": {Members: "CustomKeyStoreId CustomKeyStoreName Limit Marker", Names: "CustomKeyStoreId", NotFound: "CustomKeyStoreNotFoundException", Lists: "CustomKeyStores", False: "Truncated"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResult)(nil)},
		{Action: "ListResourceTags", Request: (*ListResourceTagsRequest)(nil), Response: (*ListResourceTagsResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateKeyRequest) Operation() (*protocol.Service, string, *CreateKeyResponse) {
	return Service, "CreateKey", new(CreateKeyResponse)
}
func (*DescribeKeyRequest) Operation() (*protocol.Service, string, *DescribeKeyResponse) {
	return Service, "DescribeKey", new(DescribeKeyResponse)
}
func (*ListKeysRequest) Operation() (*protocol.Service, string, *ListKeysResponse) {
	return Service, "ListKeys", new(ListKeysResponse)
}
func (*CreateAliasRequest) Operation() (*protocol.Service, string, *CreateAliasResult) {
	return Service, "CreateAlias", new(CreateAliasResult)
}
func (*UpdateAliasRequest) Operation() (*protocol.Service, string, *UpdateAliasResult) {
	return Service, "UpdateAlias", new(UpdateAliasResult)
}
func (*DeleteAliasRequest) Operation() (*protocol.Service, string, *DeleteAliasResult) {
	return Service, "DeleteAlias", new(DeleteAliasResult)
}
func (*ListAliasesRequest) Operation() (*protocol.Service, string, *ListAliasesResponse) {
	return Service, "ListAliases", new(ListAliasesResponse)
}
func (*EnableKeyRequest) Operation() (*protocol.Service, string, *EnableKeyResult) {
	return Service, "EnableKey", new(EnableKeyResult)
}
func (*DisableKeyRequest) Operation() (*protocol.Service, string, *DisableKeyResult) {
	return Service, "DisableKey", new(DisableKeyResult)
}
func (*ScheduleKeyDeletionRequest) Operation() (*protocol.Service, string, *ScheduleKeyDeletionResponse) {
	return Service, "ScheduleKeyDeletion", new(ScheduleKeyDeletionResponse)
}
func (*CancelKeyDeletionRequest) Operation() (*protocol.Service, string, *CancelKeyDeletionResponse) {
	return Service, "CancelKeyDeletion", new(CancelKeyDeletionResponse)
}
func (*EnableKeyRotationRequest) Operation() (*protocol.Service, string, *EnableKeyRotationResult) {
	return Service, "EnableKeyRotation", new(EnableKeyRotationResult)
}
func (*DisableKeyRotationRequest) Operation() (*protocol.Service, string, *DisableKeyRotationResult) {
	return Service, "DisableKeyRotation", new(DisableKeyRotationResult)
}
func (*GetKeyRotationStatusRequest) Operation() (*protocol.Service, string, *GetKeyRotationStatusResponse) {
	return Service, "GetKeyRotationStatus", new(GetKeyRotationStatusResponse)
}
func (*RotateKeyOnDemandRequest) Operation() (*protocol.Service, string, *RotateKeyOnDemandResponse) {
	return Service, "RotateKeyOnDemand", new(RotateKeyOnDemandResponse)
}
func (*ListKeyRotationsRequest) Operation() (*protocol.Service, string, *ListKeyRotationsResponse) {
	return Service, "ListKeyRotations", new(ListKeyRotationsResponse)
}
func (*EncryptRequest) Operation() (*protocol.Service, string, *EncryptResponse) {
	return Service, "Encrypt", new(EncryptResponse)
}
func (*DecryptRequest) Operation() (*protocol.Service, string, *DecryptResponse) {
	return Service, "Decrypt", new(DecryptResponse)
}
func (*ReEncryptRequest) Operation() (*protocol.Service, string, *ReEncryptResponse) {
	return Service, "ReEncrypt", new(ReEncryptResponse)
}
func (*GenerateDataKeyRequest) Operation() (*protocol.Service, string, *GenerateDataKeyResponse) {
	return Service, "GenerateDataKey", new(GenerateDataKeyResponse)
}
func (*GenerateDataKeyWithoutPlaintextRequest) Operation() (*protocol.Service, string, *GenerateDataKeyWithoutPlaintextResponse) {
	return Service, "GenerateDataKeyWithoutPlaintext", new(GenerateDataKeyWithoutPlaintextResponse)
}
func (*GenerateRandomRequest) Operation() (*protocol.Service, string, *GenerateRandomResponse) {
	return Service, "GenerateRandom", new(GenerateRandomResponse)
}
func (*PutKeyPolicyRequest) Operation() (*protocol.Service, string, *PutKeyPolicyResult) {
	return Service, "PutKeyPolicy", new(PutKeyPolicyResult)
}
func (*GetKeyPolicyRequest) Operation() (*protocol.Service, string, *GetKeyPolicyResponse) {
	return Service, "GetKeyPolicy", new(GetKeyPolicyResponse)
}
func (*ListKeyPoliciesRequest) Operation() (*protocol.Service, string, *ListKeyPoliciesResponse) {
	return Service, "ListKeyPolicies", new(ListKeyPoliciesResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResult) {
	return Service, "TagResource", new(TagResourceResult)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResult) {
	return Service, "UntagResource", new(UntagResourceResult)
}
func (*ListResourceTagsRequest) Operation() (*protocol.Service, string, *ListResourceTagsResponse) {
	return Service, "ListResourceTags", new(ListResourceTagsResponse)
}
func (*UpdateKeyDescriptionRequest) Operation() (*protocol.Service, string, *UpdateKeyDescriptionResult) {
	return Service, "UpdateKeyDescription", new(UpdateKeyDescriptionResult)
}
func (*CreateGrantRequest) Operation() (*protocol.Service, string, *CreateGrantResponse) {
	return Service, "CreateGrant", new(CreateGrantResponse)
}
func (*ListGrantsRequest) Operation() (*protocol.Service, string, *ListGrantsResponse) {
	return Service, "ListGrants", new(ListGrantsResponse)
}
func (*RevokeGrantRequest) Operation() (*protocol.Service, string, *RevokeGrantResult) {
	return Service, "RevokeGrant", new(RevokeGrantResult)
}
func (*RetireGrantRequest) Operation() (*protocol.Service, string, *RetireGrantResult) {
	return Service, "RetireGrant", new(RetireGrantResult)
}
func (*ListRetirableGrantsRequest) Operation() (*protocol.Service, string, *ListGrantsResponse) {
	return Service, "ListRetirableGrants", new(ListGrantsResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"CancelKeyDeletion",
	"ConnectCustomKeyStore",
	"CreateAlias",
	"CreateCustomKeyStore",
	"CreateGrant",
	"CreateKey",
	"Decrypt",
	"DeleteAlias",
	"DeleteCustomKeyStore",
	"DeleteImportedKeyMaterial",
	"DeriveSharedSecret",
	"DescribeCustomKeyStores",
	"DescribeKey",
	"DisableKey",
	"DisableKeyRotation",
	"DisconnectCustomKeyStore",
	"EnableKey",
	"EnableKeyRotation",
	"Encrypt",
	"GenerateDataKey",
	"GenerateDataKeyPair",
	"GenerateDataKeyPairWithoutPlaintext",
	"GenerateDataKeyWithoutPlaintext",
	"GenerateMac",
	"GenerateRandom",
	"GetKeyLastUsage",
	"GetKeyPolicy",
	"GetKeyRotationStatus",
	"GetParametersForImport",
	"GetPublicKey",
	"ImportKeyMaterial",
	"ListAliases",
	"ListGrants",
	"ListKeyPolicies",
	"ListKeyRotations",
	"ListKeys",
	"ListResourceTags",
	"ListRetirableGrants",
	"PutKeyPolicy",
	"ReEncrypt",
	"ReplicateKey",
	"RetireGrant",
	"RevokeGrant",
	"RotateKeyOnDemand",
	"ScheduleKeyDeletion",
	"Sign",
	"TagResource",
	"UntagResource",
	"UpdateAlias",
	"UpdateCustomKeyStore",
	"UpdateKeyDescription",
	"UpdatePrimaryRegion",
	"Verify",
	"VerifyMac",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateKey",
	"DescribeKey",
	"ListKeys",
	"CreateAlias",
	"UpdateAlias",
	"DeleteAlias",
	"ListAliases",
	"EnableKey",
	"DisableKey",
	"ScheduleKeyDeletion",
	"CancelKeyDeletion",
	"EnableKeyRotation",
	"DisableKeyRotation",
	"GetKeyRotationStatus",
	"RotateKeyOnDemand",
	"ListKeyRotations",
	"Encrypt",
	"Decrypt",
	"ReEncrypt",
	"GenerateDataKey",
	"GenerateDataKeyWithoutPlaintext",
	"GenerateRandom",
	"PutKeyPolicy",
	"GetKeyPolicy",
	"ListKeyPolicies",
	"TagResource",
	"UntagResource",
	"ListResourceTags",
	"UpdateKeyDescription",
	"CreateGrant",
	"ListGrants",
	"RevokeGrant",
	"RetireGrant",
	"ListRetirableGrants",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateKey":                       "{}",
	"DescribeKey":                     "{\"KeyId\":\"x\"}",
	"ListKeys":                        "{}",
	"CreateAlias":                     "{\"AliasName\":\"x\",\"TargetKeyId\":\"x\"}",
	"UpdateAlias":                     "{\"AliasName\":\"x\",\"TargetKeyId\":\"x\"}",
	"DeleteAlias":                     "{\"AliasName\":\"x\"}",
	"ListAliases":                     "{}",
	"EnableKey":                       "{\"KeyId\":\"x\"}",
	"DisableKey":                      "{\"KeyId\":\"x\"}",
	"ScheduleKeyDeletion":             "{\"KeyId\":\"x\"}",
	"CancelKeyDeletion":               "{\"KeyId\":\"x\"}",
	"EnableKeyRotation":               "{\"KeyId\":\"x\"}",
	"DisableKeyRotation":              "{\"KeyId\":\"x\"}",
	"GetKeyRotationStatus":            "{\"KeyId\":\"x\"}",
	"RotateKeyOnDemand":               "{\"KeyId\":\"x\"}",
	"ListKeyRotations":                "{\"KeyId\":\"x\"}",
	"Encrypt":                         "{\"KeyId\":\"x\",\"Plaintext\":\"eA==\"}",
	"Decrypt":                         "{\"CiphertextBlob\":\"eA==\"}",
	"ReEncrypt":                       "{\"CiphertextBlob\":\"eA==\",\"DestinationKeyId\":\"x\"}",
	"GenerateDataKey":                 "{\"KeyId\":\"x\"}",
	"GenerateDataKeyWithoutPlaintext": "{\"KeyId\":\"x\"}",
	"GenerateRandom":                  "{}",
	"PutKeyPolicy":                    "{\"KeyId\":\"x\",\"Policy\":\"x\"}",
	"GetKeyPolicy":                    "{\"KeyId\":\"x\"}",
	"ListKeyPolicies":                 "{\"KeyId\":\"x\"}",
	"TagResource":                     "{\"KeyId\":\"x\",\"Tags\":[{\"TagKey\":\"x\",\"TagValue\":\"x\"}]}",
	"UntagResource":                   "{\"KeyId\":\"x\",\"TagKeys\":[\"x\"]}",
	"ListResourceTags":                "{\"KeyId\":\"x\"}",
	"UpdateKeyDescription":            "{\"Description\":\"x\",\"KeyId\":\"x\"}",
	"CreateGrant":                     "{\"GranteePrincipal\":\"x\",\"KeyId\":\"x\",\"Operations\":[\"Decrypt\"]}",
	"ListGrants":                      "{\"KeyId\":\"x\"}",
	"RevokeGrant":                     "{\"GrantId\":\"x\",\"KeyId\":\"x\"}",
	"RetireGrant":                     "{}",
	"ListRetirableGrants":             "{\"RetiringPrincipal\":\"x\"}",
}
