package iam

import (
	"cmp"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PolicyKeys is a policy with the condition keys that it uses in conditions and variables.
type PolicyKeys struct {
	Account  string
	Resource string   // the ARN of the user, group, role, managed policy or KMS key that holds it; empty in an Explanation
	Name     string   // such as "the inline policy s3 of the user amy"
	Keys     []string // as the policy spells them
}

// StoredPolicies yields the inline, trust, key and service control policies of an account, and the default versions of its managed
// policies. An empty account means all accounts. It leaves out key policies of old releases that cannot be parsed.
func StoredPolicies(r store.Reader, account string) iter.Seq[PolicyKeys] {
	return func(yield func(PolicyKeys) bool) {
		one := func(kind policy.Kind, owner, resource, name, document string) bool {
			if account != "" && owner != account {
				return true
			}
			p, err := stored.read(kind, name, document)
			return err != nil || yield(PolicyKeys{owner, resource, name, p.Keys()})
		}
		for i := range store.Identities.List(r) {
			for _, p := range i.Inline {
				if !one(policy.Identity, i.Account, i.ARN(), "the inline policy "+p.Name+" of the "+i.Kind+" "+i.Name, p.Document) {
					return
				}
			}
			if i.Kind == model.IAMRole && !one(policy.Trust, i.Account, i.ARN(), "the trust policy of the role "+i.Name, i.Role.Trust) {
				return
			}
		}
		for p := range store.ManagedPolicies.List(r) {
			if v := p.Version(p.Default); v != nil && !one(policy.Identity, p.Account, p.ARN(), "the managed policy "+p.Name, v.Document) {
				return
			}
		}
		for p := range store.ControlPolicies.List(r) {
			o := org.Get(r)
			resource := o.ARNOf("policy", "service_control_policy/"+p.ID)
			if !one(policy.Identity, cmp.Or(p.Teacher, o.Management), resource, "the service control policy "+p.Name, p.Content) {
				return
			}
		}
		for k := range store.KMSKeys.List(r) {
			if !one(policy.Resource, k.Account, k.ARN(), "the policy of the key "+k.ID, k.Policy) {
				return
			}
		}
	}
}

// keysFor returns the policies whose statements about an action use condition keys, with those keys.
func keysFor(all *policy.Policies, account, action string) (out []PolicyKeys) {
	if all == nil {
		return nil
	}
	add := func(sort policy.Sort, policies ...policy.Attached) {
		for _, p := range policies {
			name := "the " + string(sort) + " " + p.Name
			if keys := p.Keys(); len(keys) > 0 && !slices.ContainsFunc(out, func(have PolicyKeys) bool { return have.Name == name }) {
				out = append(out, PolicyKeys{Account: account, Name: name, Keys: keys})
			}
		}
	}
	all = all.For(action)
	add(policy.OfIdentity, all.Identity...)
	if all.Boundary != nil {
		add(policy.OfBoundary, *all.Boundary)
	}
	add(policy.OfSession, all.Session...)
	if all.Resource != nil {
		add(policy.OfResource, *all.Resource)
	}
	return out
}
