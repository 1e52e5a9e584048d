// Package secretsmanager implements AWS Secrets Manager: secrets with versions, staging labels, a recovery window and
// resource policies. Every value is encrypted with a KMS key. There is no rotation and no replication.
package secretsmanager

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const service = "secretsmanager"

type api struct {
	env    *kit.Env
	limits *quota.Limits
}

// quotaSecrets is far below AWS's 500,000, because every server holds all versions in memory.
var quotaSecrets = quota.Quota{
	Name: "secrets-per-region", Default: 1000, Error: "LimitExceededException", Noun: "secrets", AWS: service, Title: "Secrets",
}

var managedPolicies = []kit.Policy{{
	Name: "SecretsManagerReadWrite", Description: "Allows reading and writing secrets in Secrets Manager.",
	Statements: []string{kit.AllowAll("secretsmanager:*")},
}}

// With returns the service's constructor. quotas are the operator's defaults, by name.
func With(quotas map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		a := &api{env, &quota.Limits{All: []quota.Quota{quotaSecrets}, Cloud: quotas}}
		return kit.Service{
			API: sm.Service, Register: a.register, Loops: []reconcile.Loop{purgeLoop}, Quotas: a.limits.All, Policies: managedPolicies,
			Taggable: taggable, Tags: tagsOf, TagKey: service + ":ResourceTag", TagIndex: tagIndex, ResourcePolicy: policyOf, UnsetKeys: unsetKeys,
			Title:           "AWS Secrets Manager",
			Endpoint:        true,
			ResourceMembers: map[string]string{"SecretId": "AWS::SecretsManager::Secret"},
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*", "GetResourcePolicy", "List*"},
				Audit:    []string{"Describe*", "GetResourcePolicy", "List*"},
			},
		}
	}
}

func (a *api) register(r *kit.Registry) {
	reads := func(name string) wire.Spec { return wire.Spec{Service: service, Name: name, Resource: "secret"} }
	writes := func(name string) wire.Spec {
		return wire.Spec{Service: service, Name: name, Resource: "secret", Mutates: true}
	}
	wire.Handle(r, writes("CreateSecret"), a.createSecret)
	wire.Handle(r, writes("UpdateSecret"), a.updateSecret)
	wire.Handle(r, reads("DescribeSecret"), describeSecret)
	wire.Handle(r, reads("ListSecrets"), listSecrets)
	wire.Handle(r, writes("DeleteSecret"), deleteSecret)
	wire.Handle(r, writes("RestoreSecret"), restoreSecret)
	wire.Handle(r, writes("PutSecretValue"), a.putValue)
	wire.Handle(r, reads("GetSecretValue"), a.getValue)
	wire.Handle(r, reads("BatchGetSecretValue"), a.batchGetValue)
	wire.Handle(r, reads("ListSecretVersionIds"), listVersions)
	wire.Handle(r, writes("UpdateSecretVersionStage"), updateStage)
	wire.Handle(r, reads("GetResourcePolicy"), getPolicy)
	wire.Handle(r, writes("PutResourcePolicy"), putPolicy)
	wire.Handle(r, writes("DeleteResourcePolicy"), deletePolicy)
	wire.Handle(r, reads("ValidateResourcePolicy"), validatePolicy)
	wire.Handle(r, reads("GetRandomPassword"), randomPassword)
	r.ResourcesOf(service, resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterException", format, args...)
}

// optional leaves an empty text out of a response.
func optional(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
