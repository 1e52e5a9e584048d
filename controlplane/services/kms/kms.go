// Package kms has the symmetric keys of AWS' Key Management Service: their life, their names, and what is encrypted
// under them. What a key is, and how it encrypts, is package envelope's.
package kms

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
	"github.com/micacloud/mica/internal/seal"
)

// API answers the actions.
type API struct{ keys *seal.Keyring }

// New returns the service.
func New(env *kit.Env) kit.Service {
	return kit.Service{API: kms.Service, Register: (&API{env.Keys}).register, Tags: resourceTags, UnsetKeys: unsetKeys}
}

func (a *API) register(r *kit.Registry) {
	reads := func(name string) wire.Spec { return wire.Spec{Service: "kms", Name: name, Resource: "key"} }
	changes := func(name string) wire.Spec {
		return wire.Spec{Service: "kms", Name: name, Resource: "key", Mutates: true}
	}
	create := changes("CreateKey")
	create.Partial = "symmetric keys of this cloud, in one region"
	wire.Handle(r, create, a.createKey)
	wire.Handle(r, reads("DescribeKey"), a.describeKey)
	wire.Handle(r, reads("ListKeys"), a.listKeys)
	wire.Handle(r, changes("UpdateKeyDescription"), a.updateKeyDescription)
	wire.Handle(r, changes("EnableKey"), a.enableKey)
	wire.Handle(r, changes("DisableKey"), a.disableKey)
	wire.Handle(r, changes("ScheduleKeyDeletion"), a.scheduleKeyDeletion)
	wire.Handle(r, changes("CancelKeyDeletion"), a.cancelKeyDeletion)
	wire.Handle(r, changes("EnableKeyRotation"), a.enableKeyRotation)
	wire.Handle(r, changes("DisableKeyRotation"), a.disableKeyRotation)
	wire.Handle(r, changes("RotateKeyOnDemand"), a.rotateKeyOnDemand)
	wire.Handle(r, reads("GetKeyRotationStatus"), a.getKeyRotationStatus)
	wire.Handle(r, reads("ListKeyRotations"), a.listKeyRotations)

	wire.Handle(r, changes("CreateAlias"), a.createAlias)
	wire.Handle(r, changes("UpdateAlias"), a.updateAlias)
	wire.Handle(r, changes("DeleteAlias"), a.deleteAlias)
	wire.Handle(r, reads("ListAliases"), a.listAliases)

	wire.Handle(r, reads("Encrypt"), a.encrypt)
	wire.Handle(r, reads("Decrypt"), a.decrypt)
	wire.Handle(r, reads("ReEncrypt"), a.reEncrypt)
	wire.Handle(r, reads("GenerateDataKey"), a.generateDataKey)
	wire.Handle(r, reads("GenerateDataKeyWithoutPlaintext"), a.generateDataKeyWithoutPlaintext)
	wire.Handle(r, reads("GenerateRandom"), a.generateRandom)

	const within = "within the key's own account"
	put := changes("PutKeyPolicy")
	put.Partial = within
	wire.Handle(r, put, a.putKeyPolicy)
	wire.Handle(r, reads("GetKeyPolicy"), a.getKeyPolicy)
	wire.Handle(r, reads("ListKeyPolicies"), a.listKeyPolicies)
	grant := changes("CreateGrant")
	grant.Partial = within
	wire.Handle(r, grant, a.createGrant)
	wire.Handle(r, reads("ListGrants"), a.listGrants)
	wire.Handle(r, reads("ListRetirableGrants"), a.listRetirableGrants)
	wire.Handle(r, changes("RevokeGrant"), a.revokeGrant)
	wire.Handle(r, changes("RetireGrant"), a.retireGrant)

	wire.Handle(r, changes("TagResource"), a.tagResource)
	wire.Handle(r, changes("UntagResource"), a.untagResource)
	wire.Handle(r, reads("ListResourceTags"), a.listResourceTags)
	r.ResourcesOf(kms.Service.Name, resources)
}

// key returns the key that a request names by an id, an ARN or an alias.
func key(c *action.Call, keyID *string) (*model.KMSKey, error) {
	k := envelope.Find(c, c.Account, c.Region, ptr.Val(keyID))
	if k != nil {
		return k, nil
	}
	if name := ptr.Val(keyID); strings.HasPrefix(name, "alias/") {
		return nil, apierr.New("NotFoundException", "Alias %s is not found.", c.ARN("kms", apierr.Clip(name)))
	}
	return nil, apierr.New("NotFoundException", "Key '%s' does not exist", apierr.Clip(ptr.Val(keyID)))
}

// own returns a copy of a key, for the caller to change and store. It refuses keys that the cloud manages.
func own(c *action.Call, keyID *string) (*model.KMSKey, error) {
	k, err := key(c, keyID)
	if err != nil {
		return nil, err
	}
	if k.Managed {
		return nil, apierr.New("AccessDeniedException",
			"%s is managed by this cloud and cannot be changed. Create a key of your own for what is to be yours to change.", k.ARN())
	}
	return new(*k), nil
}

// lasting is own for a change that a key which is about to be deleted does not take.
func lasting(c *action.Call, keyID *string) (*model.KMSKey, error) {
	k, err := own(c, keyID)
	if err == nil && !k.Deletion.IsZero() {
		err = envelope.Usable(k)
	}
	return k, err
}

// edit stores a changed copy of a key that is not pending deletion.
func edit(c *action.Call, keyID *string, change func(*model.KMSKey) error) error {
	k, err := lasting(c, keyID)
	if err != nil {
		return err
	}
	if err := change(k); err != nil {
		return err
	}
	return store.KMSKeys.Put(c.Tx, k)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// page returns a page of a listing, the next marker, and whether there is more. usual is the size if the request gives none.
func page[R any](c *action.Call, limit *int64, marker *string, usual int64, l kit.Listing[R]) ([]R, *string, *bool, error) {
	pager := kit.Pager{Max: 1000, Default: usual, Invalid: "ValidationException", BadToken: "InvalidMarkerException"}
	rows, next, err := kit.Page(c, pager, limit, marker, l)
	return rows, next, new(next != nil), err
}
