package iam

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// keyOf returns the KMS key that something is to be done to, or nil.
func keyOf(r store.Reader, about wire.Resource) *model.KMSKey {
	if !strings.HasPrefix(about.Action, "kms:") {
		return nil
	}
	_, id, ok := strings.Cut(about.ARN, ":key/")
	if !ok {
		return nil
	}
	if k := store.KMSKeys.Get(r, id); k != nil && k.ARN() == about.ARN {
		return k
	}
	return nil
}

// underKey adds a key's own policy, which must allow in every case. Earlier releases took documents that are no policies:
// with those the account's policies decide, as they did then.
func underKey(p *policy.Policies, k *model.KMSKey) *policy.Policies {
	own, err := stored.read(policy.Resource, "of the key "+k.ID, k.Policy)
	if err != nil {
		return p
	}
	return p.Under(own)
}

const encryptionContext = "kms:EncryptionContext:"

// grantOf returns a grant that lets a caller do something with a key that no policy denies, or nil.
func grantOf(r store.Reader, k *model.KMSKey, who policy.Principal, about wire.Resource) *model.KMSGrant {
	operation := strings.TrimPrefix(about.Action, "kms:")
	is := func(arn string) bool { return arn != "" && (arn == who.ARN() || arn == who.SessionARN()) }
	for g := range store.KMSGrants.By(r, "key", k.ID) {
		if operation == "RetireGrant" && is(g.Retiring) && slices.Contains(about.Keys["kms:GrantId"], g.ID) {
			return g
		}
		if is(g.Grantee) && slices.Contains(g.Operations, operation) && constraintsMet(g, operation, about.Keys) {
			return g
		}
	}
	return nil
}

// constraintsMet says whether a request keeps to what a grant wants of it. A grant passes on no more than it gives, and
// one with constraints nothing.
func constraintsMet(g *model.KMSGrant, operation string, keys map[string][]string) bool {
	switch operation {
	case "DescribeKey", "RetireGrant":
		return true
	case "CreateGrant":
		return len(g.Equals)+len(g.Subset) == 0 && !slices.ContainsFunc(keys["kms:GrantOperations"], func(o string) bool { return !slices.Contains(g.Operations, o) })
	}
	said := map[string]string{}
	for name, v := range keys {
		if name, ok := strings.CutPrefix(name, encryptionContext); ok {
			said[name] = v[0]
		}
	}
	for name, v := range g.Subset {
		if has, ok := said[name]; !ok || has != v {
			return false
		}
	}
	return len(g.Equals) == 0 || maps.Equal(g.Equals, said)
}
