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
