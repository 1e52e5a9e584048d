// Code generated from gen/models and gen/members/secretsmanager.txt; DO NOT EDIT.

package secretsmanager

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Secrets Manager.
var Service = &protocol.Service{
	Name: "secretsmanager", Signs: "secretsmanager", Policy: "secretsmanager", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2017-10-17", Namespace: "", Target: "secretsmanager", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterException",
	Sensitive: map[string][]string{
		"PutSecretValue": {"RotationToken"},
	},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResult)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateSecretRequest) Operation() (*protocol.Service, string, *CreateSecretResponse) {
	return Service, "CreateSecret", new(CreateSecretResponse)
}
func (*DescribeSecretRequest) Operation() (*protocol.Service, string, *DescribeSecretResponse) {
	return Service, "DescribeSecret", new(DescribeSecretResponse)
}
func (*UpdateSecretRequest) Operation() (*protocol.Service, string, *UpdateSecretResponse) {
	return Service, "UpdateSecret", new(UpdateSecretResponse)
}
func (*ListSecretsRequest) Operation() (*protocol.Service, string, *ListSecretsResponse) {
	return Service, "ListSecrets", new(ListSecretsResponse)
}
func (*DeleteSecretRequest) Operation() (*protocol.Service, string, *DeleteSecretResponse) {
	return Service, "DeleteSecret", new(DeleteSecretResponse)
}
func (*RestoreSecretRequest) Operation() (*protocol.Service, string, *RestoreSecretResponse) {
	return Service, "RestoreSecret", new(RestoreSecretResponse)
}
func (*GetSecretValueRequest) Operation() (*protocol.Service, string, *GetSecretValueResponse) {
	return Service, "GetSecretValue", new(GetSecretValueResponse)
}
func (*BatchGetSecretValueRequest) Operation() (*protocol.Service, string, *BatchGetSecretValueResponse) {
	return Service, "BatchGetSecretValue", new(BatchGetSecretValueResponse)
}
func (*PutSecretValueRequest) Operation() (*protocol.Service, string, *PutSecretValueResponse) {
	return Service, "PutSecretValue", new(PutSecretValueResponse)
}
func (*ListSecretVersionIdsRequest) Operation() (*protocol.Service, string, *ListSecretVersionIdsResponse) {
	return Service, "ListSecretVersionIds", new(ListSecretVersionIdsResponse)
}
func (*UpdateSecretVersionStageRequest) Operation() (*protocol.Service, string, *UpdateSecretVersionStageResponse) {
	return Service, "UpdateSecretVersionStage", new(UpdateSecretVersionStageResponse)
}
func (*GetResourcePolicyRequest) Operation() (*protocol.Service, string, *GetResourcePolicyResponse) {
	return Service, "GetResourcePolicy", new(GetResourcePolicyResponse)
}
func (*PutResourcePolicyRequest) Operation() (*protocol.Service, string, *PutResourcePolicyResponse) {
	return Service, "PutResourcePolicy", new(PutResourcePolicyResponse)
}
func (*DeleteResourcePolicyRequest) Operation() (*protocol.Service, string, *DeleteResourcePolicyResponse) {
	return Service, "DeleteResourcePolicy", new(DeleteResourcePolicyResponse)
}
func (*ValidateResourcePolicyRequest) Operation() (*protocol.Service, string, *ValidateResourcePolicyResponse) {
	return Service, "ValidateResourcePolicy", new(ValidateResourcePolicyResponse)
}
func (*GetRandomPasswordRequest) Operation() (*protocol.Service, string, *GetRandomPasswordResponse) {
	return Service, "GetRandomPassword", new(GetRandomPasswordResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResult) {
	return Service, "TagResource", new(TagResourceResult)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResult) {
	return Service, "UntagResource", new(UntagResourceResult)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"BatchGetSecretValue",
	"CancelRotateSecret",
	"CreateSecret",
	"DeleteResourcePolicy",
	"DeleteSecret",
	"DescribeSecret",
	"GetRandomPassword",
	"GetResourcePolicy",
	"GetSecretValue",
	"ListSecretVersionIds",
	"ListSecrets",
	"PutResourcePolicy",
	"PutSecretValue",
	"RemoveRegionsFromReplication",
	"ReplicateSecretToRegions",
	"RestoreSecret",
	"RotateSecret",
	"StopReplicationToReplica",
	"TagResource",
	"UntagResource",
	"UpdateSecret",
	"UpdateSecretVersionStage",
	"ValidateResourcePolicy",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateSecret",
	"DescribeSecret",
	"UpdateSecret",
	"ListSecrets",
	"DeleteSecret",
	"RestoreSecret",
	"GetSecretValue",
	"BatchGetSecretValue",
	"PutSecretValue",
	"ListSecretVersionIds",
	"UpdateSecretVersionStage",
	"GetResourcePolicy",
	"PutResourcePolicy",
	"DeleteResourcePolicy",
	"ValidateResourcePolicy",
	"GetRandomPassword",
	"TagResource",
	"UntagResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateSecret":             "{\"Name\":\"x\"}",
	"DescribeSecret":           "{\"SecretId\":\"x\"}",
	"UpdateSecret":             "{\"SecretId\":\"x\"}",
	"ListSecrets":              "{}",
	"DeleteSecret":             "{\"SecretId\":\"x\"}",
	"RestoreSecret":            "{\"SecretId\":\"x\"}",
	"GetSecretValue":           "{\"SecretId\":\"x\"}",
	"BatchGetSecretValue":      "{}",
	"PutSecretValue":           "{\"SecretId\":\"x\"}",
	"ListSecretVersionIds":     "{\"SecretId\":\"x\"}",
	"UpdateSecretVersionStage": "{\"SecretId\":\"x\",\"VersionStage\":\"x\"}",
	"GetResourcePolicy":        "{\"SecretId\":\"x\"}",
	"PutResourcePolicy":        "{\"ResourcePolicy\":\"x\",\"SecretId\":\"x\"}",
	"DeleteResourcePolicy":     "{\"SecretId\":\"x\"}",
	"ValidateResourcePolicy":   "{\"ResourcePolicy\":\"x\"}",
	"GetRandomPassword":        "{}",
	"TagResource":              "{\"SecretId\":\"x\",\"Tags\":[{}]}",
	"UntagResource":            "{\"SecretId\":\"x\",\"TagKeys\":[\"x\"]}",
}
