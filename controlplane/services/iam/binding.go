package iam

import (
	"errors"
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Trust policies, key policies and grants store a user or role by its unique id, as at AWS. They are shown and evaluated
// with the ARN that the id has at that moment. So a renamed user keeps the trust, and a new user with a deleted user's
// name does not inherit it. Rows from before schema 8 have ARNs, which bindOldReferences replaces when it matters.

// BindPrincipal returns the stored form of an AWS principal: the unique id of a user or role, or the role's id, a colon
// and the name of a session. Other principals stay as they are. It reports false if the user or role does not exist.
//
// An account's root need not exist, because public modules name accounts of AWS. A service-linked role need not exist
// either, because AWS creates those on first use and Mica does not.
func BindPrincipal(r store.Reader, principal string) (bound string, ok bool) {
	a, isARN := arn.Parse(principal)
	if !isARN {
		id, _, _ := strings.Cut(principal, ":")
		return principal, !strings.HasPrefix(id, "A") || principalByID(r, id) != nil
	}
	switch kind, rest := a.Split(); kind {
	case model.IAMUser, model.IAMRole, model.IAMGroup:
		if i := identityAt(r, principal); i != nil && kind != model.IAMGroup {
			return i.ID, true
		}
		return principal, strings.HasPrefix(a.Resource, model.IAMRole+servicePath)
	case "assumed-role":
		name, session, _ := strings.Cut(rest, "/")
		if i := store.IdentitiesByName.First(r, store.IAMName(a.Account, model.IAMRole, name)); i != nil && i.Name == name && session != "" {
			return i.ID + ":" + session, true
		}
		return principal, false
	}
	return principal, true
}

// ShowPrincipal reverses BindPrincipal. The id of a deleted user or role stays an id, which matches nobody.
func ShowPrincipal(r store.Reader, bound string) string {
	id, session, isSession := strings.Cut(bound, ":")
	switch i := principalByID(r, id); {
	case i == nil:
		return bound
	case !isSession:
		return i.ARN()
	case i.Kind == model.IAMRole:
		return arn.Of("sts", "", i.Account, "assumed-role/"+i.Name+"/"+session)
	}
	return bound
}

func principalByID(r store.Reader, id string) *model.Identity {
	if i := store.Identities.Get(r, id); i != nil && i.Kind != model.IAMGroup {
		return i
	}
	return nil
}

// identityAt returns the user, group or role of any account that has exactly this ARN, or nil.
func identityAt(r store.Reader, text string) *model.Identity {
	a, _ := arn.Parse(text)
	kind, _ := a.Split()
	if i := store.IdentitiesByName.First(r, store.IAMName(a.Account, kind, a.Name())); i != nil && i.ARN() == text {
		return i
	}
	return nil
}

// BindPolicy returns the stored form of a trust policy or key policy. It fails if a principal does not exist.
func BindPolicy(r store.Reader, kind policy.Kind, document string) (string, error) {
	document = policy.TrimBOM(document)
	p, err := policy.Parse(kind, document)
	if err != nil {
		return "", err
	}
	for _, n := range p.Principals() {
		if !principalExists(r, n) {
			return "", fmt.Errorf("%q:%q", strings.ToUpper(n.Kind), apierr.Clip(n.Text))
		}
	}
	return p.ReplacePrincipals(document, func(principal string) string {
		bound, _ := BindPrincipal(r, principal)
		return bound
	}), nil
}

func principalExists(r store.Reader, n policy.Named) bool {
	switch n.Kind {
	case "AWS":
		_, ok := BindPrincipal(r, n.Text)
		return ok
	case "Service": // any service of AWS, such as ec2.amazonaws.com or pods.eks.aws.internal
		return strings.Contains(n.Text, ".amazon") || strings.Contains(n.Text, ".aws")
	}
	return n.Kind == "Federated" // AWS accepts a provider that is created later
}

// ShowPolicy reverses BindPolicy.
func ShowPolicy(r store.Reader, kind policy.Kind, document string) string {
	return replacePrincipals(kind, document, func(bound string) string { return ShowPrincipal(r, bound) })
}

func replacePrincipals(kind policy.Kind, document string, replace func(string) string) string {
	p, err := stored.read(kind, "", document)
	if err != nil { // old releases accepted any text as a key policy
		return document
	}
	return p.ReplacePrincipals(document, replace)
}

// trustOf returns a role's trust policy for a decision.
func trustOf(r store.Reader, role *model.Identity) (policy.Attached, error) {
	return stored.read(policy.Trust, "of the role "+role.Name, ShowPolicy(r, policy.Trust, role.Role.Trust))
}

// bindOldReferences replaces the ARN of a user or role by its id in the rows of all accounts. Call it before the ARN
// ends. It reads all roles, keys and grants, but it writes only rows from before schema 8, so another account cannot make
// the transaction larger.
func bindOldReferences(tx *store.Tx, old *model.Identity) error {
	if old.Kind == model.IAMGroup || linked(old) {
		return nil
	}
	bind := func(principal string) string {
		if !strings.Contains(principal, "/"+old.Name) {
			return principal
		}
		if bound, _ := BindPrincipal(tx, principal); bound == old.ID || strings.HasPrefix(bound, old.ID+":") {
			return bound
		}
		return principal
	}
	bindAll := func(kind policy.Kind, document string) string {
		if !strings.Contains(document, "/"+old.Name) && !strings.Contains(document, `\u`) { // this saves parsing
			return document
		}
		return replacePrincipals(kind, document, bind)
	}
	var errs []error
	for i := range store.Identities.List(tx) {
		if trust := bindAll(policy.Trust, i.Role.Trust); trust != i.Role.Trust {
			next := *i
			next.Role.Trust = trust
			errs = append(errs, store.Identities.Put(tx, &next))
		}
	}
	for k := range store.KMSKeys.List(tx) {
		if document := bindAll(policy.Resource, k.Policy); document != k.Policy {
			next := *k
			next.Policy = document
			errs = append(errs, store.KMSKeys.Put(tx, &next))
		}
	}
	for g := range store.KMSGrants.List(tx) {
		if grantee, retiring := bind(g.Grantee), bind(g.Retiring); grantee != g.Grantee || retiring != g.Retiring {
			next := *g
			next.Grantee, next.Retiring = grantee, retiring
			errs = append(errs, store.KMSGrants.Put(tx, &next))
		}
	}
	return errors.Join(errs...)
}
