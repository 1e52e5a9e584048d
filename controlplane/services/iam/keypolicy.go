package iam

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// keyOf returns the KMS key that a request acts on, or nil.
func keyOf(r store.Reader, about wire.Resource) *model.KMSKey {
	if !strings.HasPrefix(about.Action, "kms:") {
		return nil
	}
	if k := envelope.ByARN(r, about.ARN); k != nil && k.ARN() == about.ARN {
		return k
	}
	return nil
}

// someKeyBindsRoot spares root users the evaluation of their requests in a cloud where no key has its own policy.
func someKeyBindsRoot(r store.Reader) bool {
	return store.KMSKeysByBindsRoot.Has(r, store.BindsRoot)
}

// keyLimitsRoot reports whether a key's policy decides a request of a root user. As with other resources, the owner's root
// can always read and replace the policy.
func keyLimitsRoot(c *action.Call, about wire.Resource) bool {
	k := keyOf(c.Tx, about)
	return k != nil && k.BindsRoot && (k.Account != c.Identity.Account || !strings.HasSuffix(about.Action, "KeyPolicy"))
}

// underKey adds a key's own policy, which must always allow the call. Earlier releases accepted documents that are not
// valid policies. For such a key, the account's policies decide, as they did then.
func underKey(r store.Reader, p *policy.Policies, k *model.KMSKey) *policy.Policies {
	own, err := stored.read(policy.Resource, "of the key "+k.ID, ShowPolicy(r, policy.Resource, k.Policy))
	if err != nil {
		return p
	}
	return p.Under(own)
}

// withKeyConditions adds the condition keys that follow from a key and the caller, whichever service names the key.
func withKeyConditions(c *action.Call, about wire.Resource, k *model.KMSKey) wire.Resource {
	keys := envelope.ConditionKeys(c, k, strings.TrimPrefix(about.Action, "kms:"))
	keys["kms:CallerAccount"], keys["aws:ResourceAccount"] = []string{c.Account}, []string{k.Account}
	if service, _, ok := strings.Cut(c.Identity.Via, "."); ok {
		keys["kms:ViaService"] = []string{service + "." + c.Region + ".amazonaws.com"}
	}
	maps.Copy(keys, about.Keys)
	about.Keys = keys
	return about
}

// MayPutKeyPolicy reports whether the caller could replace a key's policy, were the key stored as given. Unlike
// Authorize, it makes no exception for the account's root.
func MayPutKeyPolicy(c *action.Call, k *model.KMSKey) (bool, error) {
	who, err := callerOf(c)
	if err != nil {
		return false, err
	}
	policies, err := who.policies(c)
	if err != nil {
		return false, err
	}
	about := withKeyConditions(c, wire.Resource{ARN: k.ARN(), Action: "kms:PutKeyPolicy"}, k)
	ctx := who.context(c).With(contextOf(about.Keys))
	ctx.Tags("aws:ResourceTag", k.Tags)
	request := &policy.Request{Principal: who.Principal, Action: about.Action, Resource: about.ARN, Context: ctx}
	return policy.Decide(request, underKey(c, policies, k)).Effect == policy.Allowed, nil
}

const encryptionContext = "kms:EncryptionContext:"

// grantOf returns a grant that lets a caller do something with a key that no policy denies, or nil.
func grantOf(r store.Reader, k *model.KMSKey, who policy.Principal, about wire.Resource) *model.KMSGrant {
	operation := strings.TrimPrefix(about.Action, "kms:")
	is := func(principal string) bool {
		shown := ShowPrincipal(r, principal)
		return shown != "" && (shown == who.ARN() || shown == who.SessionARN())
	}
	for g := range store.KMSGrantsByKey.All(r, k.ID) {
		if operation == "RetireGrant" && is(g.Retiring) && slices.Contains(about.Keys["kms:GrantId"], g.ID) {
			return g
		}
		if is(g.Grantee) && slices.Contains(g.Operations, operation) && constraintsMet(g, operation, about.Keys) {
			return g
		}
	}
	return nil
}

// constraintsMet reports whether a request meets a grant's constraints. A grant can delegate only its own operations,
// and a grant with constraints cannot delegate.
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
