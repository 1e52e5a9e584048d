package cfn

import (
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// kind is a kind of identity. IAM's actions and members for the kinds differ only in this word.
type kind string

const (
	roles  kind = "Role"
	users  kind = "User"
	groups kind = "Group"
)

// action returns the action with the kind in place of the *.
func (k kind) action(pattern string) string {
	return "iam:" + strings.Replace(pattern, "*", string(k), 1)
}

// list is the property by which a policy lists identities of the kind.
func (k kind) list() string { return string(k) + "s" }

// call runs an action on the identity with a name.
func (k kind) call(r *provider.Resource, pattern string, name any, request provider.Map) provider.Map {
	request[string(k)+"Name"] = name
	return r.Call(k.action(pattern), request)
}

// listAll returns the texts at a path in all pages of an action on an identity.
func (k kind) listAll(r *provider.Resource, pattern, name, path string) []string {
	return allPages(r, k.action(pattern), provider.Map{string(k) + "Name": name}, path)
}

// allPages returns the texts at a path in all pages of an action.
func allPages(r *provider.Resource, action string, request provider.Map, path string) (all []string) {
	for {
		page := r.Call(action, request)
		all = append(all, page.Texts(path)...)
		if !page.Bool("IsTruncated") {
			return all
		}
		request = request.With(page.Pick("Marker"))
	}
}

// decoded returns the JSON of a document in a response.
func decoded(document string) string {
	text, _ := url.QueryUnescape(document) // IAM has escaped it
	return text
}

func (k kind) getInline(r *provider.Resource, identity, name string) string {
	return decoded(k.call(r, "Get*Policy", identity, provider.Map{"PolicyName": name}).Text("PolicyDocument"))
}

// putInline deletes the policy if the document is empty.
func (k kind) putInline(r *provider.Resource, identity, name, document string) {
	if document == "" {
		r.Tolerate(func() { k.call(r, "Delete*Policy", identity, provider.Map{"PolicyName": name}) })
		return
	}
	k.call(r, "Put*Policy", identity, provider.Map{"PolicyName": name, "PolicyDocument": document})
}

func (k kind) attach(r *provider.Resource, identity, policy any) {
	k.call(r, "Attach*Policy", identity, provider.Map{"PolicyArn": policy})
}

func (k kind) detach(r *provider.Resource, identity, policy any) {
	r.Tolerate(func() { k.call(r, "Detach*Policy", identity, provider.Map{"PolicyArn": policy}) })
}

func (k kind) attachedTo(r *provider.Resource, identity any) (policies []string) {
	r.Tolerate(func() {
		policies = k.call(r, "ListAttached*Policies", identity, provider.Map{}).Texts("AttachedPolicies.*.PolicyArn")
	})
	return policies
}

// removePolicies removes the template's policies from an identity. Other policies make its deletion fail, as on AWS.
func (k kind) removePolicies(r *provider.Resource, _ provider.Map) {
	for _, name := range r.Props.Texts("Policies.*.PolicyName") {
		k.putInline(r, r.ID, name, "")
	}
	for _, policy := range r.Props.List("ManagedPolicyArns") {
		k.detach(r, r.ID, policy)
	}
}

// inlinePolicies does not count the policies that an AWS::IAM::Policy or an AWS::IAM::RolePolicy has added as drift.
func (k kind) inlinePolicies() provider.Setting {
	set := func(r *provider.Resource, _ provider.Map) {
		const names = "Policies.*.PolicyName"
		for _, name := range value.Without(r.Old.List(names), r.Props.List(names)) {
			k.putInline(r, r.ID, value.Text(name), "")
		}
		for _, policy := range r.Props.Maps("Policies") {
			k.call(r, "Put*Policy", r.ID, policy.Clone())
		}
	}

	get := func(r *provider.Resource, found provider.Map) {
		stated := r.Props.Texts("Policies.*.PolicyName")
		for _, name := range k.listAll(r, "List*Policies", r.ID, "PolicyNames") {
			if slices.Contains(stated, name) || !k.hasManagedInline(r, name) {
				policy := provider.Map{"PolicyName": name, "PolicyDocument": k.getInline(r, r.ID, name)}
				found["Policies"] = append(found.List("Policies"), policy)
			}
		}
	}
	return provider.Setting{Properties: []string{"Policies"}, Set: provider.Op{Func: set}, Get: provider.Op{Func: get}}
}

// hasManagedInline reports whether another resource of a stack puts an inline policy on the identity.
func (k kind) hasManagedInline(r *provider.Resource, name string) bool {
	if k == roles && r.ManagedID("AWS::IAM::RolePolicy", name+"|"+r.ID) != nil {
		return true
	}
	return r.IsManaged("AWS::IAM::Policy", func(policy provider.Map) bool {
		return policy.Text("PolicyName") == name && slices.Contains(policy.Texts(k.list()), r.ID)
	})
}

// managedPolicies does not count an AWS::IAM::ManagedPolicy that lists the identity as drift.
func (k kind) managedPolicies() provider.Setting {
	const property = "ManagedPolicyArns"
	set := func(r *provider.Resource, _ provider.Map) {
		added, removed := r.Diff(property)
		for _, policy := range removed {
			k.detach(r, r.ID, policy)
		}
		for _, policy := range added {
			k.attach(r, r.ID, policy)
		}
	}

	get := func(r *provider.Resource, found provider.Map) {
		found[property] = slices.DeleteFunc(k.attachedTo(r, r.ID), func(policy string) bool {
			return !slices.Contains(r.Props.Texts(property), policy) &&
				slices.Contains(r.ManagedID("AWS::IAM::ManagedPolicy", policy).Texts(k.list()), r.ID)
		})
	}
	return provider.Setting{Properties: []string{property}, Set: provider.Op{Func: set}, Get: provider.Op{Func: get}}
}

func (k kind) boundary() provider.Setting {
	return provider.Setting{
		Properties: []string{"PermissionsBoundary"},
		Set:        provider.Op{Action: k.action("Put*PermissionsBoundary")},
		Unset:      provider.Op{Action: k.action("Delete*PermissionsBoundary")},
	}
}

func (k kind) path() provider.Setting {
	return provider.Setting{
		Properties: []string{"Path"}, Defaults: provider.Map{"Path": "/"},
		Set: provider.Op{Action: k.action("Update*"), Edit: func(_ *provider.Resource, request provider.Map) {
			request.Move("Path", "NewPath")
		}},
	}
}
