package wire

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/aws/arn"
)

// Access describes a call in the terms of IAM policies.
type Access struct {
	Action string // ec2:RunInstances
	// Resources returns the call's resources. It is called only for callers whose policies must be evaluated. An empty
	// result means that the action has no resource, and policies match it with "*".
	Resources func() []Resource
	// ResourcePolicies says that a resource may have an Owner. The call is then evaluated for an account's root too.
	ResourcePolicies bool
}

// Resource is something that a call names or makes.
type Resource struct {
	ARN string
	// Action is another permission that the call needs on the resource, such as ec2:CreateTags. Empty means the call's
	// own action.
	Action string
	// Keys are the condition keys that policies can look at with this resource, such as
	// aws:ResourceTag/team or ec2:InstanceType.
	Keys map[string][]string
	// Owner is the account of a resource that can have a resource policy, and Policy is that policy in its stored form,
	// or empty. A caller from another account is denied unless Policy allows the request.
	Owner, Policy string
	// Missing replaces the error of a denied request. It is set only if the request names a resource that does not
	// exist, and the caller has the permission to find that out. It never allows a request.
	Missing error
}

// With returns the resource with a condition key. Empty values are dropped, and a key without values is not set.
func (r Resource) With(key string, values ...string) Resource {
	values = slices.DeleteFunc(slices.Clone(values), func(v string) bool { return v == "" })
	if len(values) > 0 {
		r.Keys = cloneKeys(r.Keys)
		r.Keys[key] = values
	}
	return r
}

// ResourcesOf registers the function that returns the resources of a service's requests. The function gets the action's
// name. It may read the state. It must not fail for a resource that does not exist, because the handler reports that.
func (r *Registry[C]) ResourcesOf(service string, of func(c C, action string, in Input) []Resource) {
	r.about[service] = of
}

// Resources registers the function that returns the resources of one action's requests, for a service without
// ResourcesOf.
//
//go:noinline
func Resources[C any, In Input](r *Registry[C], name string, of func(C, In) []Resource) {
	a := r.must(name)
	a.resources = func(c C, in Input) []Resource { return of(c, in.(In)) }
	if r.about[a.Of.Name] == nil {
		r.about[a.Of.Name] = func(C, string, Input) []Resource { return nil }
	}
}

// Resources returns the resources of a request, with the condition keys of their tags and of the request's tags.
func (r *Registry[C]) Resources(a *Action[C], c C, in Input) []Resource {
	var all []Resource
	if a.resources != nil {
		all = a.resources(c, in)
	} else if of := r.about[a.Of.Name]; of != nil {
		all = of(c, a.Name, in)
	}
	// The request's own action must be authorized too, also if the service names only a role or a key.
	// It may be split into several permissions, as kms:ReEncrypt is into ReEncryptFrom and ReEncryptTo.
	own := slices.ContainsFunc(all, func(r Resource) bool { return r.Action == "" || strings.HasPrefix(r.Action, a.Of.Action(a.Name)) })
	if _, tags := in.(Tagging); !own && (tags || len(all) > 0) {
		all = append(all, Resource{ARN: "*"})
	}
	all = r.WithResourceTags(c, all)
	setRequestTags(a.Of, in, all)
	return all
}

// NewInput returns an empty request of the action.
func (a *Action[C]) NewInput() Input { return a.newInput() }

// SaysResources reports whether a service has declared the resources of its requests.
func (r *Registry[C]) SaysResources(s *Service) bool { return r.about[s.Name] != nil }

// PoliciesOf says how to find the owner and the resource policy of a service's resources.
func (r *Registry[C]) PoliciesOf(s *Service, find func(C, arn.ARN) (owner, policy string)) {
	r.policies[s.Policy] = find
}

// HasPolicies reports whether a service's resources can have resource policies.
func (r *Registry[C]) HasPolicies(s *Service) bool { return r.policies[s.Policy] != nil }
