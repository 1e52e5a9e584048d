package secretsmanager

import (
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	service + ":AddReplicaRegions":               "replicas are refused",
	service + ":ForceOverwriteReplicaSecret":     "replicas are refused",
	service + ":SecretPrimaryRegion":             "only a secret with replicas has a primary region",
	service + ":resource/AllowRotationLambdaArn": "rotation is refused",
	service + ":*Type":                           "managed external secrets are refused",
}

// arnOf returns the ARN that policies see. For a name without a secret, it matches the patterns NAME-* and NAME-??????.
func arnOf(c *action.Call, id string) string {
	if s, err := find(c, id); err == nil {
		return s.ID
	}
	if a, _ := arn.Parse(id); a.Service == service {
		return id
	}
	return c.ARN(service, "secret:"+id+"-"+strings.Repeat("*", suffixLength))
}

// resources returns the resources of a request. The permissions on the key of a version are checked when it is used.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	secret := wire.Resource{ARN: "*"}
	if id := kit.Member(in, "SecretId", "Name"); id != "" {
		secret.ARN = arnOf(c, id)
	}
	for _, member := range []string{"Name", "Description", "KmsKeyId", "VersionId", "VersionStage"} {
		secret = secret.With(service+":"+member, kit.Member(in, member))
	}
	if kit.Member(in, "SecretId") != "" {
		secret = secret.With(service+":SecretId", secret.ARN)
	}
	also := "" // a second permission on the same resource
	switch in := in.(type) {
	case *sm.CreateSecretRequest:
		if len(in.Tags) > 0 {
			also = "TagResource"
		}
	case *sm.BatchGetSecretValueRequest:
		if len(in.Filters) > 0 {
			also = "ListSecrets"
		}
	case *sm.ValidateResourcePolicyRequest:
		also = "PutResourcePolicy"
	case *sm.GetSecretValueRequest:
		if in.VersionId == nil {
			secret = secret.With(service+":VersionStage", ptr.Or(in.VersionStage, current))
		}
	case *sm.PutResourcePolicyRequest:
		secret = secret.With(service+":BlockPublicPolicy", strconv.FormatBool(ptr.Val(in.BlockPublicPolicy)))
	case *sm.DeleteSecretRequest:
		force, days := ptr.Val(in.ForceDeleteWithoutRecovery), ptr.Or(in.RecoveryWindowInDays, maxWindow)
		if force {
			days = 0 // so that a policy which requires a minimum window also prevents this
		}
		secret = secret.With(service+":ForceDeleteWithoutRecovery", strconv.FormatBool(force)).
			With(service+":RecoveryWindowInDays", strconv.FormatInt(days, 10))
	}
	out := withNamedKey(c, secret, kit.Member(in, "KmsKeyId"))
	if also != "" {
		out = append(out, wire.Resource{ARN: secret.ARN, Action: service + ":" + also, Keys: secret.Keys})
	}
	return out
}

// withNamedKey returns a secret, and the permissions on the KMS key that the request chooses for it.
func withNamedKey(c *action.Call, secret wire.Resource, name string) []wire.Resource {
	a, _ := arn.Parse(secret.ARN)
	k := findKey(c, model.Owned{Account: a.Account, Region: c.Region}, name)
	if name == "" || k == nil {
		return []wire.Resource{secret}
	}
	probe := &model.SecretVersion{Secret: secret.ARN, Version: "RequestToValidateKeyAccess"} // AWS's context for this check
	return append([]wire.Resource{secret.With(service+":KmsKeyArn", k.ARN())}, useKey(c, k, probe, "GenerateDataKey", "Decrypt")...)
}
