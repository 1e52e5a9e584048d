// Package attached implements the resource types that put one policy on several other resources.
package attached

import (
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Holder is a kind of resource that can have the policy. Its functions get the ID of such a resource, and the policy's name if
// the type has the property PolicyName.
type Holder struct {
	// Property has the list of IDs.
	Property string
	// Get returns the document. If there is none, it returns "" or fails because something does not exist.
	Get func(r *provider.Resource, id, name string) string
	// Put stores a document. The empty document removes the policy.
	Put func(r *provider.Resource, id, name, document string)
}

type policy []Holder

// Policy returns the provider of a type. It never overwrites an existing policy, because it could not restore that policy later.
func Policy(typeName string, holders ...Holder) *provider.Provider {
	p, properties := policy(holders), []string{"PolicyDocument", "PolicyName"}
	for _, h := range holders {
		properties = append(properties, h.Property)
	}
	return &provider.Provider{
		Type:     typeName,
		Create:   provider.Op{Func: p.put, Uses: properties},
		Read:     provider.Op{Func: p.read},
		Delete:   provider.Op{Func: p.remove},
		Settings: []provider.Setting{{Properties: properties, Set: provider.Op{Func: p.put}}},
	}
}

func (h Holder) document(r *provider.Resource, id string) (document string) {
	r.Tolerate(func() { document = h.Get(r, id, r.Props.Text("PolicyName")) })
	return document
}

func (p policy) put(r *provider.Resource, _ provider.Map) {
	if !slices.ContainsFunc(p, func(h Holder) bool { return len(r.Props.List(h.Property)) > 0 }) {
		r.Fail("The policy applies to nothing. List at least one resource, for example in %s.", p[0].Property)
	}

	for _, h := range p {
		old, next := r.Old.Texts(h.Property), slices.Compact(slices.Sorted(slices.Values(r.Props.Texts(h.Property))))
		stays := func(id string) bool {
			return !r.Changed("PolicyName") && slices.Contains(old, id) && slices.Contains(next, id)
		}
		for _, id := range old {
			if !stays(id) {
				r.Tolerate(func() { h.Put(r, id, r.Old.Text("PolicyName"), "") })
			}
		}

		for _, id := range next {
			if !stays(id) && !r.RollingBack() && h.document(r, id) != "" {
				r.Fail("The policy would overwrite one that already exists on %s. Remove that policy first.", id)
			}
			h.Put(r, id, r.Props.Text("PolicyName"), r.Props.Text("PolicyDocument"))
		}
	}
}

// read lists the holders that have the policy. If their documents differ, it prefers one that is not the template's text.
func (p policy) read(r *provider.Resource, found provider.Map) {
	for _, h := range p {
		for _, id := range r.Props.Texts(h.Property) {
			document := h.document(r, id)
			if document == "" {
				continue
			}
			found[h.Property] = append(found.List(h.Property), id)
			if found.Has("PolicyDocument") && document != found.Text("PolicyDocument") {
				r.CannotCompare("PolicyDocument", "the resources that have the policy have different documents")
			}
			if !found.Has("PolicyDocument") || document != r.Props.Text("PolicyDocument") {
				found["PolicyDocument"] = document
			}
		}
	}

	found["PolicyName"] = r.Props["PolicyName"]
	if !found.Has("PolicyDocument") {
		r.Missing()
	}
}

func (p policy) remove(r *provider.Resource, _ provider.Map) {
	for _, h := range p {
		for _, id := range r.Props.Texts(h.Property) {
			r.Tolerate(func() { h.Put(r, id, r.Props.Text("PolicyName"), "") })
		}
	}
}
