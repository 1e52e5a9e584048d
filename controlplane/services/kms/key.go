package kms

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits on keys (AWS KMS developer guide, "Quotas").
const (
	maxKeys      = 100_000 // of an account in a region
	maxOnDemand  = 25      // rotations of a key
	firstWindow  = 30      // default days until deletion; the minimum is 7
	defaultCycle = 365     // default days between rotations; the range is 90 to 2560
)

func (a *API) createKey(c *action.Call, in *kms.CreateKeyRequest) (*kms.CreateKeyResponse, error) {
	if err := unsupported(in); err != nil {
		return nil, err
	}
	if n := store.KMSKeysByOwner.Count(c, store.Key(c.Account, c.Region)); n >= maxKeys {
		return nil, apierr.New("LimitExceededException", "The account already has %d keys in this region, the maximum allowed.", n)
	}
	row := model.KMSKey{ID: envelope.NewKeyID(), Owned: c.Owner(), Description: ptr.Val(in.Description), Policy: envelope.DefaultPolicy(c.Account)}
	var err error
	if row.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	if in.Policy != nil {
		if err := setPolicy(c, &row, *in.Policy, in.BypassPolicyLockoutSafetyCheck); err != nil {
			return nil, err
		}
	}
	k, err := envelope.NewKey(c.Tx, a.keys, row)
	if err != nil {
		return nil, unsealed(err)
	}
	return &kms.CreateKeyResponse{KeyMetadata: metadata(k)}, nil
}

// unsupported rejects all keys except symmetric keys whose key material the cloud generates.
func unsupported(in *kms.CreateKeyRequest) error {
	spec := cmp.Or(ptr.Val(in.KeySpec), ptr.Val(in.CustomerMasterKeySpec), kms.KeySpecSYMMETRICDEFAULT)
	no := func(format string, args ...any) error {
		return apierr.New("UnsupportedOperationException", format, args...)
	}
	switch {
	case in.KeySpec != nil && in.CustomerMasterKeySpec != nil:
		return invalid("You cannot specify KeySpec and CustomerMasterKeySpec in the same request. CustomerMasterKeySpec is deprecated.")
	case spec != kms.KeySpecSYMMETRICDEFAULT:
		return no("KeySpec %s is not supported in this region. Use %s.", spec, kms.KeySpecSYMMETRICDEFAULT)
	case in.KeyUsage != nil && *in.KeyUsage != kms.KeyUsageTypeENCRYPTDECRYPT:
		return invalid("KeyUsage %s is not compatible with KeySpec %s", *in.KeyUsage, spec)
	case in.Origin != nil && *in.Origin != kms.OriginTypeAWSKMS, in.CustomKeyStoreId != nil, in.XksKeyId != nil:
		return no("The only supported key origin is %s.", kms.OriginTypeAWSKMS)
	case ptr.Val(in.MultiRegion):
		return no("Multi-Region keys are not supported: create a key in each region.")
	}
	return nil
}

// unsealed returns the client's error for a server that cannot seal keys. Only the operator sees the cause.
func unsealed(err error) error {
	if apierr.From(err).Status < 500 {
		return err
	}
	return apierr.WithStatus(500, "DependencyTimeoutException",
		"The key store is temporarily unavailable. The operator can find the cause in the server log.").Because(err.Error())
}

func state(k *model.KMSKey) string {
	switch {
	case !k.Deletion.IsZero():
		return kms.KeyStatePendingDeletion
	case k.Disabled:
		return kms.KeyStateDisabled
	}
	return kms.KeyStateEnabled
}

func metadata(k *model.KMSKey) *kms.KeyMetadata {
	out := &kms.KeyMetadata{
		AWSAccountId: &k.Account, KeyId: &k.ID, Arn: new(k.ARN()), CreationDate: &k.Created, Enabled: new(envelope.Usable(k) == nil), Description: &k.Description,
		KeyUsage: new(kms.KeyUsageTypeENCRYPTDECRYPT), KeyState: new(state(k)), Origin: new(kms.OriginTypeAWSKMS), KeyManager: new(kms.KeyManagerTypeCUSTOMER),
		CustomerMasterKeySpec: new(kms.KeySpecSYMMETRICDEFAULT), KeySpec: new(kms.KeySpecSYMMETRICDEFAULT),
		EncryptionAlgorithms: []string{kms.EncryptionAlgorithmSpecSYMMETRICDEFAULT}, MultiRegion: new(false),
	}
	if k.Managed {
		out.KeyManager = new(kms.KeyManagerTypeAWS)
	}
	if !k.Deletion.IsZero() {
		out.DeletionDate = &k.Deletion
	}
	return out
}

func (a *API) describeKey(c *action.Call, in *kms.DescribeKeyRequest) (*kms.DescribeKeyResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	return &kms.DescribeKeyResponse{KeyMetadata: metadata(k)}, nil
}

func (a *API) listKeys(c *action.Call, in *kms.ListKeysRequest) (*kms.ListKeysResponse, error) {
	rows, next, more, err := page(c, in.Limit, in.Marker, 100, kit.Listing[*model.KMSKey]{
		Name: "ListKeys", Rows: store.KMSKeysByOwner.All(c, store.Key(c.Account, c.Region)), Key: func(k *model.KMSKey) string { return k.ID },
	})
	keys := kit.Map(rows, func(k *model.KMSKey) *kms.KeyListEntry { return &kms.KeyListEntry{KeyId: &k.ID, KeyArn: new(k.ARN())} })
	return &kms.ListKeysResponse{Keys: keys, NextMarker: next, Truncated: more}, err
}

func (a *API) updateKeyDescription(c *action.Call, in *kms.UpdateKeyDescriptionRequest) (*kms.UpdateKeyDescriptionResult, error) {
	return nil, edit(c, in.KeyId, func(k *model.KMSKey) error {
		k.Description = ptr.Val(in.Description)
		return nil
	})
}

func (a *API) enableKey(c *action.Call, in *kms.EnableKeyRequest) (*kms.EnableKeyResult, error) {
	return nil, disable(c, in.KeyId, false)
}

func (a *API) disableKey(c *action.Call, in *kms.DisableKeyRequest) (*kms.DisableKeyResult, error) {
	return nil, disable(c, in.KeyId, true)
}

func disable(c *action.Call, keyID *string, disabled bool) error {
	return edit(c, keyID, func(k *model.KMSKey) error {
		k.Disabled = disabled
		return nil
	})
}

func (a *API) scheduleKeyDeletion(c *action.Call, in *kms.ScheduleKeyDeletionRequest) (*kms.ScheduleKeyDeletionResponse, error) {
	days := ptr.Or(in.PendingWindowInDays, firstWindow)
	if days < 7 || days > 30 {
		return nil, invalid("PendingWindowInDays is %d, but must be between 7 and 30.", days)
	}
	k, err := lasting(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	k.Disabled, k.Window = true, int(days) // it is disabled if the deletion is cancelled
	k.Deletion = c.Now().AddDate(0, 0, int(days))
	return &kms.ScheduleKeyDeletionResponse{
		KeyId: new(k.ARN()), DeletionDate: &k.Deletion, KeyState: new(state(k)), PendingWindowInDays: &days,
	}, store.KMSKeys.Put(c.Tx, k)
}

func (a *API) cancelKeyDeletion(c *action.Call, in *kms.CancelKeyDeletionRequest) (*kms.CancelKeyDeletionResponse, error) {
	k, err := own(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	if k.Deletion.IsZero() {
		return nil, apierr.New("KMSInvalidStateException", "%s is not pending deletion.", k.ARN())
	}
	k.Deletion, k.Window = time.Time{}, 0
	return &kms.CancelKeyDeletionResponse{KeyId: new(k.ARN())}, store.KMSKeys.Put(c.Tx, k)
}

func (a *API) enableKeyRotation(c *action.Call, in *kms.EnableKeyRotationRequest) (*kms.EnableKeyRotationResult, error) {
	return nil, edit(c, in.KeyId, func(k *model.KMSKey) error {
		if k.RotateDays == 0 {
			k.Rotates = c.Now()
		}
		k.RotateDays = int(ptr.Or(in.RotationPeriodInDays, defaultCycle))
		return envelope.Usable(k)
	})
}

func (a *API) disableKeyRotation(c *action.Call, in *kms.DisableKeyRotationRequest) (*kms.DisableKeyRotationResult, error) {
	return nil, edit(c, in.KeyId, func(k *model.KMSKey) error {
		k.RotateDays, k.Rotates = 0, time.Time{}
		return envelope.Usable(k)
	})
}

func (a *API) rotateKeyOnDemand(c *action.Call, in *kms.RotateKeyOnDemandRequest) (*kms.RotateKeyOnDemandResponse, error) {
	k, err := own(c, in.KeyId)
	if err == nil {
		err = envelope.Usable(k)
	}
	if err != nil {
		return nil, err
	}
	times := 0
	for _, m := range k.Materials {
		if m.OnDemand {
			times++
		}
	}
	if times >= maxOnDemand {
		return nil, apierr.New("LimitExceededException", "%s has already been rotated on demand %d times, the maximum allowed.", k.ARN(), times)
	}
	if err := envelope.Rotate(a.keys, k, c.Now(), true); err != nil {
		return nil, unsealed(err)
	}
	return &kms.RotateKeyOnDemandResponse{KeyId: &k.ID}, store.KMSKeys.Put(c.Tx, k)
}

func (a *API) getKeyRotationStatus(c *action.Call, in *kms.GetKeyRotationStatusRequest) (*kms.GetKeyRotationStatusResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	out := &kms.GetKeyRotationStatusResponse{KeyId: &k.ID, KeyRotationEnabled: new(k.RotateDays > 0 && k.Deletion.IsZero())}
	if k.RotateDays > 0 {
		out.RotationPeriodInDays = new(int64(k.RotateDays))
		if envelope.Usable(k) == nil {
			out.NextRotationDate = new(envelope.NextRotation(k))
		}
	}
	return out, nil
}

func (a *API) listKeyRotations(c *action.Call, in *kms.ListKeyRotationsRequest) (*kms.ListKeyRotationsResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	rows, next, more, err := page(c, in.Limit, in.Marker, 100, kit.Listing[model.KMSMaterial]{
		Name: "ListKeyRotations" + k.ID, Rows: slices.Values(k.Materials[1:]),
		Key: func(m model.KMSMaterial) string { return m.Made.UTC().Format("20060102150405.000000000") },
	})
	out := &kms.ListKeyRotationsResponse{Rotations: []*kms.RotationsListEntry{}, NextMarker: next, Truncated: more}
	for _, m := range rows {
		kind := kms.RotationTypeAUTOMATIC
		if m.OnDemand {
			kind = kms.RotationTypeONDEMAND
		}
		out.Rotations = append(out.Rotations, &kms.RotationsListEntry{KeyId: &k.ID, RotationDate: &m.Made, RotationType: &kind})
	}
	return out, err
}
