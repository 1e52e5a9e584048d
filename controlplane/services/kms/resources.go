package kms

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	"kms:ViaService":                  "it is set only when another service uses the key, not in direct requests",
	"kms:MultiRegionKeyType":          "multi-Region keys are not supported",
	"kms:RecipientAttestation:*":      "enclaves are not supported, and requests with a Recipient are rejected",
	"kms:TrailingDaysWithoutKeyUsage": "the last use of a key is not recorded",
	"kms:GrantConstraintSourceArn":    "grants to services are not supported",
	"kms:*ServicePrincipal":           "grants to services are not supported",
}

// resources returns the keys and aliases that a request names, with their condition keys.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *kms.CreateKeyRequest:
		return newKeyResources(c, in)
	case *kms.CreateAliasRequest:
		return aliasResources(c, name, in.AliasName, in.TargetKeyId)
	case *kms.UpdateAliasRequest: // it must also be allowed on the key that loses the alias
		return aliasResources(c, name, in.AliasName, in.TargetKeyId, in.AliasName)
	case *kms.DeleteAliasRequest:
		return aliasResources(c, name, in.AliasName, in.AliasName)
	case *kms.DecryptRequest:
		return []wire.Resource{withContext(sourceResource(c, name, in.CiphertextBlob, in.KeyId), in.EncryptionContext)}
	case *kms.ReEncryptRequest:
		from := withContext(sourceResource(c, "ReEncryptFrom", in.CiphertextBlob, in.SourceKeyId), in.SourceEncryptionContext)
		to := withContext(keyResource(c, "ReEncryptTo", ptr.Val(in.DestinationKeyId)), in.DestinationEncryptionContext)
		same := strconv.FormatBool(from.ARN == to.ARN)
		return []wire.Resource{from.With("kms:ReEncryptOnSameKey", same), to.With("kms:ReEncryptOnSameKey", same)}
	case *kms.RetireGrantRequest:
		return []wire.Resource{retireResource(c, in)}
	case *kms.ListAliasesRequest: // its KeyId is only a filter
		return nil
	}
	if keyID := kit.Member(in, "KeyId"); keyID != "" {
		return []wire.Resource{withRequest(keyResource(c, name, keyID), in)}
	}
	return nil
}

// keyResource returns the permission for an operation on the key with an id, an alias or an ARN.
func keyResource(c *action.Call, operation, keyID string) wire.Resource {
	r := wire.Resource{ARN: keyID, Action: "kms:" + operation}
	if k := envelope.Find(c, c.Account, c.Region, keyID); k != nil {
		r.ARN, r.Keys = k.ARN(), envelope.ConditionKeys(c, k, operation)
	} else if !arn.Is(keyID) {
		r.ARN = c.ARN("kms", "key/"+strings.TrimPrefix(keyID, "key/"))
	}
	if alias := strings.TrimPrefix(keyID, c.ARN("kms", "")); strings.HasPrefix(alias, "alias/") && !strings.HasSuffix(operation, "Alias") {
		r = r.With("kms:RequestAlias", alias)
	}
	return r.With("kms:CallerAccount", c.Account)
}

// sourceResource is keyResource for the key that encrypted a ciphertext. The request may name it too.
func sourceResource(c *action.Call, operation string, ciphertext []byte, keyID *string) wire.Resource {
	named := wire.Resource{ARN: "*", Action: "kms:" + operation}
	if keyID != nil {
		named = keyResource(c, operation, *keyID)
	}
	if k := envelope.Of(c, ciphertext); k != nil && k.OwnedBy(c.Account, c.Region) && k.ARN() != named.ARN {
		return keyResource(c, operation, k.ID)
	}
	return named
}

func aliasResources(c *action.Call, operation string, alias *string, keyIDs ...*string) []wire.Resource {
	out := []wire.Resource{{ARN: c.ARN("kms", ptr.Val(alias))}}
	for _, keyID := range keyIDs {
		out = append(out, keyResource(c, operation, ptr.Val(keyID)))
	}
	return out
}

func newKeyResources(c *action.Call, in *kms.CreateKeyRequest) []wire.Resource {
	spec := cmp.Or(ptr.Val(in.KeySpec), ptr.Val(in.CustomerMasterKeySpec), kms.KeySpecSYMMETRICDEFAULT)
	usage := ptr.Or(in.KeyUsage, kms.KeyUsageTypeENCRYPTDECRYPT)
	r := wire.Resource{ARN: "*", Keys: map[string][]string{
		"kms:CallerAccount": {c.Account}, "kms:KeySpec": {spec}, "kms:CustomerMasterKeySpec": {spec}, "kms:KeyUsage": {usage},
		"kms:CustomerMasterKeyUsage": {usage}, "kms:KeyOrigin": {ptr.Or(in.Origin, kms.OriginTypeAWSKMS)},
		"kms:MultiRegion": {strconv.FormatBool(ptr.Val(in.MultiRegion))},
	}}
	r = withBypass(r, in.BypassPolicyLockoutSafetyCheck)
	if len(in.Tags) == 0 {
		return []wire.Resource{r}
	}
	return []wire.Resource{r, {ARN: c.ARN("kms", "key/*"), Action: "kms:TagResource", Keys: r.Keys}}
}

// retireResource finds the grant as the handler does: by its token, which is its id, or else by GrantId.
func retireResource(c *action.Call, in *kms.RetireGrantRequest) wire.Resource {
	r := keyResource(c, "RetireGrant", ptr.Val(in.KeyId))
	g := store.KMSGrants.Get(c, ptr.Or(in.GrantToken, ptr.Val(in.GrantId)))
	if g == nil || !g.OwnedBy(c.Account, c.Region) {
		return r
	}
	if in.GrantToken != nil {
		r = keyResource(c, "RetireGrant", g.Key)
	}
	return withConstraints(r, g).With("kms:GrantId", g.ID) // not a key of AWS: iam finds the retiring principal by it
}

// withRequest adds the condition keys that follow from a request's members.
func withRequest(r wire.Resource, in wire.Input) wire.Resource {
	switch in := in.(type) {
	case *kms.EncryptRequest:
		return withContext(r, in.EncryptionContext)
	case *kms.GenerateDataKeyRequest:
		return withContext(r, in.EncryptionContext)
	case *kms.GenerateDataKeyWithoutPlaintextRequest:
		return withContext(r, in.EncryptionContext)
	case *kms.CreateGrantRequest:
		if c := in.Constraints; c != nil {
			r = withConstraints(r, &model.KMSGrant{Equals: c.EncryptionContextEquals, Subset: c.EncryptionContextSubset})
		}
		return r.With("kms:GrantOperations", in.Operations...).With("kms:GrantIsForAWSResource", "false").
			With("kms:GranteePrincipal", ptr.Val(in.GranteePrincipal)).With("kms:RetiringPrincipal", ptr.Val(in.RetiringPrincipal))
	case *kms.ListGrantsRequest, *kms.RevokeGrantRequest:
		return r.With("kms:GrantIsForAWSResource", "false")
	case *kms.PutKeyPolicyRequest:
		return withBypass(r, in.BypassPolicyLockoutSafetyCheck)
	case *kms.EnableKeyRotationRequest:
		return r.With("kms:RotationPeriodInDays", strconv.FormatInt(ptr.Or(in.RotationPeriodInDays, defaultCycle), 10))
	case *kms.ScheduleKeyDeletionRequest:
		return r.With("kms:ScheduleKeyDeletionPendingWindowInDays", strconv.FormatInt(ptr.Or(in.PendingWindowInDays, firstWindow), 10))
	}
	return r
}

// withBypass sets its key only if the request has the member, because policies test it with the operator Null.
func withBypass(r wire.Resource, bypass *bool) wire.Resource {
	if bypass == nil {
		return r
	}
	return r.With("kms:BypassPolicyLockoutSafetyCheck", strconv.FormatBool(*bypass))
}

func withConstraints(r wire.Resource, g *model.KMSGrant) wire.Resource {
	switch {
	case len(g.Equals) > 0:
		return withContext(r, g.Equals).With("kms:GrantConstraintType", "EncryptionContextEquals")
	case len(g.Subset) > 0:
		return withContext(r, g.Subset).With("kms:GrantConstraintType", "EncryptionContextSubset")
	}
	return r
}

// withContext adds an encryption context. It does not use With for the pairs, because an empty value counts.
func withContext(r wire.Resource, context map[string]string) wire.Resource {
	if len(context) == 0 {
		return r
	}
	keys := map[string][]string{"kms:EncryptionContextKeys": slices.Sorted(maps.Keys(context))}
	for name, value := range context {
		keys["kms:EncryptionContext:"+name] = []string{value}
	}
	maps.Copy(keys, r.Keys)
	r.Keys = keys
	return r
}
