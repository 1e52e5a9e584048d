package s3

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// KeyPermission returns the permission to use a KMS key for an object.
func KeyPermission(operation string, k *model.KMSKey, context map[string]string) wire.Resource {
	need := wire.Resource{ARN: k.ARN(), Action: "kms:" + operation}
	return kit.WithEncryptionContext([]wire.Resource{need}, context)[0]
}

// UseKeysAs lets a bucket's client use the KMS keys that a caller may use.
func UseKeysAs(env *kit.Env, c *action.Call, b *objects.Bucket) {
	b.KMS.Allow = func(operation string, k *model.KMSKey, context map[string]string) error {
		return MayUseKey(env, c, operation, k, context)
	}
}

// MayUseKey returns an error unless a caller may use a KMS key through S3.
func MayUseKey(env *kit.Env, c *action.Call, operation string, k *model.KMSKey, context map[string]string) error {
	switch {
	case c.Identity.IsNobody():
		return invalid("A request for an object with SSE-KMS must be signed.")
	case k.Managed && k.Account == c.Identity.Account:
		return nil
	case k.Managed:
		return denied("Only the bucket's account can use the key alias/aws/s3. Use a customer managed key to share objects.")
	}
	need := KeyPermission(operation, k, context).With("kms:ViaService", "s3."+k.Region+".amazonaws.com")
	if k.Account != c.Identity.Account {
		need.Owner = k.Account
	}
	return env.Require(c, need)
}
