// Code generated from gen/models and gen/members/secretsmanager.txt; DO NOT EDIT.

package secretsmanager_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, secretsmanager.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, secretsmanager.Service, table) }

var table = wiretest.Table{
	"CreateSecret": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.CreateSecretRequest), new(secretsmanager.CreateSecretResponse)
	},
	"DescribeSecret": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.DescribeSecretRequest), new(secretsmanager.DescribeSecretResponse)
	},
	"UpdateSecret": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.UpdateSecretRequest), new(secretsmanager.UpdateSecretResponse)
	},
	"ListSecrets": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.ListSecretsRequest), new(secretsmanager.ListSecretsResponse)
	},
	"DeleteSecret": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.DeleteSecretRequest), new(secretsmanager.DeleteSecretResponse)
	},
	"RestoreSecret": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.RestoreSecretRequest), new(secretsmanager.RestoreSecretResponse)
	},
	"GetSecretValue": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.GetSecretValueRequest), new(secretsmanager.GetSecretValueResponse)
	},
	"BatchGetSecretValue": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.BatchGetSecretValueRequest), new(secretsmanager.BatchGetSecretValueResponse)
	},
	"PutSecretValue": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.PutSecretValueRequest), new(secretsmanager.PutSecretValueResponse)
	},
	"ListSecretVersionIds": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.ListSecretVersionIdsRequest), new(secretsmanager.ListSecretVersionIdsResponse)
	},
	"UpdateSecretVersionStage": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.UpdateSecretVersionStageRequest), new(secretsmanager.UpdateSecretVersionStageResponse)
	},
	"GetResourcePolicy": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.GetResourcePolicyRequest), new(secretsmanager.GetResourcePolicyResponse)
	},
	"PutResourcePolicy": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.PutResourcePolicyRequest), new(secretsmanager.PutResourcePolicyResponse)
	},
	"DeleteResourcePolicy": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.DeleteResourcePolicyRequest), new(secretsmanager.DeleteResourcePolicyResponse)
	},
	"ValidateResourcePolicy": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.ValidateResourcePolicyRequest), new(secretsmanager.ValidateResourcePolicyResponse)
	},
	"GetRandomPassword": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.GetRandomPasswordRequest), new(secretsmanager.GetRandomPasswordResponse)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.TagResourceRequest), new(secretsmanager.TagResourceResult)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(secretsmanager.UntagResourceRequest), new(secretsmanager.UntagResourceResult)
	},
}
