package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
)

func init() {
	exempt["kms"] = map[string]string{
		"ListAliases KeyId": "it only filters the list, and AWS authorizes the action on *",
	}
	fixtures["kms"] = func(w *world) {
		const alias = "alias/fixture"
		do[kms.CreateAliasResult](w, "kms:CreateAlias", &kms.CreateAliasRequest{AliasName: new(alias), TargetKeyId: &w.key})
		grant := do[kms.CreateGrantResponse](w, "kms:CreateGrant", &kms.CreateGrantRequest{
			KeyId: &w.key, GranteePrincipal: &w.role, Operations: []string{"Decrypt"},
			Constraints: &kms.GrantConstraints{EncryptionContextSubset: map[string]string{"team": "a"}},
		})
		w.set(map[string]string{
			"AliasName": alias, "KeyId": alias, "TargetKeyId": w.key, "SourceKeyId": alias, "DestinationKeyId": alias, "GrantToken": *grant.GrantToken,
		})
		w.extra["RetireGrant"] = []wire.Input{&kms.RetireGrantRequest{KeyId: &w.key, GrantId: grant.GrantId}}
	}
}
