package main

import (
	"fmt"
	"slices"
	"strings"

	lists "github.com/micacloud/mica/controlplane/api/wire/gen/members"
)

// apply changes the model as a service's hand-written list says.
func (m *model) apply(list lists.List) error {
	for _, r := range list.Of(lists.Rename) {
		if m.Shapes[r.Subject] == nil || m.Shapes[r.Args[0]] != nil {
			return fmt.Errorf("%s: the model must have %s, and must not have %s", r.Place, r.Subject, r.Args[0])
		}
		m.rename(r.Subject, r.Args[0])
	}
	for _, r := range list {
		if err := m.applyRule(r); err != nil {
			return fmt.Errorf("%s: %w", r.Place, err)
		}
	}
	return nil
}

func (m *model) applyRule(r lists.Rule) error {
	switch {
	case r.Kind == lists.With:
		s := m.Shapes[r.Subject]
		if s == nil || len(s.Enum) == 0 {
			return fmt.Errorf("the model has no enumeration %s", r.Subject)
		}
		s.Enum = append(s.Enum, r.Args...)
	case r.Kind == lists.Without:
		s := m.Shapes[r.Subject]
		if s == nil || slices.ContainsFunc(r.Args, func(v string) bool { return !slices.Contains(s.Enum, v) }) {
			return fmt.Errorf("the model has no enumeration %s with all of these values", r.Subject)
		}
		s.refused = append(s.refused, r.Args...)
	case r.Kind == lists.Require || r.Kind == lists.Unbounded || r.Kind.IsClass():
		of, name, _ := strings.Cut(r.Subject, ".")
		s, at := m.Shapes[of], -1
		if s != nil {
			at = slices.IndexFunc(s.Members, func(x member) bool { return field(x.Name) == name })
		}
		if at < 0 {
			return fmt.Errorf("the model has no member %s", r.Subject)
		}
		x := &s.Members[at]
		if (r.Kind == lists.Require || r.Kind.Drops()) && slices.Contains(s.Required, x.Name) {
			return fmt.Errorf("the model requires %s", r.Subject)
		}
		switch {
		case r.Kind == lists.Require:
			s.Required = append(s.Required, x.Name)
		case r.Kind == lists.Unbounded:
			x.unbounded = true
		case r.Kind.Drops():
			x.dropped, x.defaults = true, r.Args
		}
	}
	return nil
}

// rename gives a shape another name, and updates all references to it.
func (m *model) rename(from, to string) {
	m.Shapes[to] = m.Shapes[from]
	delete(m.Shapes, from)
	var refs []*ref
	for _, op := range m.Operations {
		refs = append(refs, op.Input, op.Output)
	}
	for _, s := range m.Shapes {
		refs = append(refs, s.Member, s.Value)
		for i := range s.Members {
			refs = append(refs, &s.Members[i].ref)
		}
	}
	for _, r := range refs {
		if r != nil && r.Shape == from {
			r.Shape = to
		}
	}
}

// accepted returns the values of an enumeration that requests may have.
func (s *shape) accepted() []string {
	return slices.DeleteFunc(slices.Clone(s.Enum), func(v string) bool { return slices.Contains(s.refused, v) })
}

// decoded returns the members of a structure that a request's decoder keeps.
func (g *generator) decoded(structure string) members {
	return slices.DeleteFunc(slices.Clone(g.Shapes[structure].Members), func(m member) bool { return m.dropped })
}

// fields returns the members that the Go type of a structure has. A refused member has a field only if answers need it.
func (g *generator) fields(structure string) members {
	if g.outputs[structure] {
		return g.Shapes[structure].Members
	}
	return g.decoded(structure)
}

// refusal emits the check of a member that the decoder does not keep.
func (g *generator) refusal(m member) {
	switch goType := g.goType(m.Shape); {
	case len(m.defaults) > 0:
		g.printf("d.Default(k%s)\n", quoted(m.defaults))
	case goType == "*string" || goType == "[]string":
		g.printf("d.Refuse(k)\n")
	default:
		g.printf("d.Refuse(k, \"false\", \"0\")\n")
	}
}

// limits emits the part of the service's descriptor that comes from its list.
func (g *generator) limits() error {
	for _, r := range g.list.Of(lists.Invalid) {
		g.printf("Invalid: %q,\n", r.Subject)
	}
	for _, r := range g.list.Of(lists.Instead) {
		g.printf("Instead: %q,\n", r.Why)
	}
	if stores := g.list.Of(lists.Stores); len(stores) > 0 {
		g.printf("StoresOnly: map[string]string{\n")
		for _, r := range stores {
			if !slices.Contains(g.actions, r.Subject) {
				return fmt.Errorf("%s: the list has no line \"action %s\"", r.Place, r.Subject)
			}
			g.printf("%q: %q,\n", r.Subject, r.Why)
		}
		g.printf("},\n")
	}
	return g.emptyLists()
}
