// Package kms has the symmetric keys of AWS' Key Management Service: their life, their names, and what is encrypted
// under them. What a key is, and how it encrypts, is package envelope's.
package kms

import (
	"iter"
	"reflect"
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
	return kit.Service{API: kms.Service, Register: (&API{env.Keys}).register}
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

// resources says for policies which keys and aliases a request names.
func resources(c *action.Call, name string, in wire.Input) (out []wire.Resource) {
	v := reflect.ValueOf(in).Elem()
	text := func(field string) string {
		if f := v.FieldByName(field); f.IsValid() {
			s, _ := f.Interface().(*string)
			return ptr.Val(s)
		}
		return ""
	}
	add := func(said, action string) {
		if said == "" {
			return
		}
		res := wire.Resource{ARN: said, Action: action, Keys: map[string][]string{}}
		if k := envelope.Find(c, c.Account, c.Region, said); k != nil {
			res = of(c, k, action)
			describe(in, res.Keys)
		} else if !strings.HasPrefix(said, "arn:") {
			res.ARN = c.ARN("kms", "key/"+strings.TrimPrefix(said, "key/"))
		}
		out = append(out, res)
	}
	if alias := text("AliasName"); alias != "" {
		out = append(out, wire.Resource{ARN: c.ARN("kms", alias), Keys: map[string][]string{}})
		add(text("TargetKeyId"), "")
		if name != "CreateAlias" { // it must be allowed on the key that loses the name, too
			add(alias, "")
		}
		return out
	}
	if in, ok := in.(*kms.ReEncryptRequest); ok {
		if k := envelope.Of(c, in.CiphertextBlob); k != nil && k.OwnedBy(c.Account, c.Region) {
			out = append(out, of(c, k, "kms:ReEncryptFrom"))
			withContext(out[0].Keys, in.SourceEncryptionContext)
		}
		if add(text("DestinationKeyId"), "kms:ReEncryptTo"); len(out) > 0 {
			withContext(out[len(out)-1].Keys, in.DestinationEncryptionContext)
		}
		return out
	}
	if in, ok := in.(*kms.DecryptRequest); ok {
		if k := envelope.Of(c, in.CiphertextBlob); k != nil && k.OwnedBy(c.Account, c.Region) {
			res := of(c, k, "")
			describe(in, res.Keys)
			return []wire.Resource{res}
		}
	}
	if in, ok := in.(*kms.RetireGrantRequest); ok && in.GrantToken != nil {
		if g := store.KMSGrants.Get(c, *in.GrantToken); g != nil && g.OwnedBy(c.Account, c.Region) {
			add(g.Key, "")
			return out
		}
	}
	add(text("KeyId"), "")
	return out
}

// describe adds what policies and grants can look at besides the key.
func describe(in wire.Input, keys map[string][]string) {
	set := func(name string, v *string) {
		if v != nil {
			keys["kms:"+name] = []string{*v}
		}
	}
	switch in := in.(type) {
	case *kms.EncryptRequest:
		withContext(keys, in.EncryptionContext)
	case *kms.DecryptRequest:
		withContext(keys, in.EncryptionContext)
	case *kms.GenerateDataKeyRequest:
		withContext(keys, in.EncryptionContext)
	case *kms.GenerateDataKeyWithoutPlaintextRequest:
		withContext(keys, in.EncryptionContext)
	case *kms.CreateGrantRequest:
		keys["kms:GrantOperations"] = in.Operations
		set("GranteePrincipal", in.GranteePrincipal)
		set("RetiringPrincipal", in.RetiringPrincipal)
	case *kms.RetireGrantRequest: // its id is the token, too
		set("GrantId", in.GrantId)
		set("GrantId", in.GrantToken)
	}
}

func withContext(keys map[string][]string, context map[string]string) {
	for name, v := range context {
		keys["kms:EncryptionContext:"+name] = []string{v}
		keys["kms:EncryptionContextKeys"] = append(keys["kms:EncryptionContextKeys"], name)
	}
}

// of is a key as policies see it.
func of(c *action.Call, k *model.KMSKey, action string) wire.Resource {
	out := wire.Resource{ARN: k.ARN(), Action: action, Keys: map[string][]string{"kms:CallerAccount": {c.Account}, "kms:KeySpec": {kms.KeySpecSYMMETRICDEFAULT}}}
	for t, v := range k.Tags {
		out.Keys["aws:ResourceTag/"+t] = []string{v}
	}
	for a := range store.KMSAliases.By(c, "key", k.ID) {
		out.Keys["kms:ResourceAliases"] = append(out.Keys["kms:ResourceAliases"], a.Name)
	}
	return out
}

// key returns the key that a request names by an id, an ARN or an alias.
func key(c *action.Call, said *string) (*model.KMSKey, error) {
	k := envelope.Find(c, c.Account, c.Region, ptr.Val(said))
	if k != nil {
		return k, nil
	}
	if name := ptr.Val(said); strings.HasPrefix(name, "alias/") {
		return nil, apierr.New("NotFoundException", "Alias arn:aws:kms:%s:%s:%s is not found.", c.Region, c.Account, apierr.Clip(name))
	}
	return nil, apierr.New("NotFoundException", "Key '%s' does not exist", apierr.Clip(ptr.Val(said)))
}

// own is key for a change that keys which the cloud manages do not take.
func own(c *action.Call, said *string) (*model.KMSKey, error) {
	k, err := key(c, said)
	if err == nil && k.Managed {
		err = apierr.New("AccessDeniedException", "%s is managed by this cloud and cannot be changed. Create a key of your own for what is to be yours to change.", k.ARN())
	}
	return k, err
}

// lasting is own for a change that a key which is about to be deleted does not take.
func lasting(c *action.Call, said *string) (*model.KMSKey, error) {
	k, err := own(c, said)
	if err == nil && !k.Deletion.IsZero() {
		err = envelope.Usable(k)
	}
	return k, err
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// page takes a page out of rows that come in the order of their keys.
func page[R any](c *action.Call, name string, limit *int64, marker *string, most int64, all iter.Seq[R], key func(R) string) (rows []R, next *string, truncated *bool, err error) {
	if limit == nil {
		limit = &most
	}
	p, err := wire.PageLimits{Min: 1, Max: 1000}.Page(store.Key(name, c.Account, c.Region), 0, limit, marker)
	if apierr.Is(err, "InvalidNextToken") {
		err = apierr.New("InvalidMarkerException", "The marker is not valid. Use the NextMarker of the answer before, unchanged.")
	}
	if err != nil {
		return nil, nil, nil, err
	}
	rows, next = wire.Take(p, all, key, func(R) bool { return true })
	return rows, next, new(next != nil), nil
}
