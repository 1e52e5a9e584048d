package template

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/bounded"
)

// Plan is a template with the values of its parameters. It is not changed after Bind.
type Plan struct {
	*Template
	// Resources are those whose conditions hold. Each comes after the resources that it needs.
	Resources []*Resource
	ByName    map[string]*Resource

	values     value.Map // of the parameters and the pseudo parameters
	secrets    Secrets
	conditions map[string]bool
	sections   map[string]*node // with their loops expanded
	// substituted has the data that loops have put into the scalars of sections.
	substituted map[*node][]span
}

// Resource is a resource of a template.
type Resource struct {
	Name, Type string
	// Line is where its type stands.
	Line        int
	Conditional bool
	// Needs are the resources that it refers to or depends on.
	Needs []string
	// OnDelete and OnReplace are its DeletionPolicy and UpdateReplacePolicy.
	OnDelete, OnReplace string

	node *node
}

// The values of DeletionPolicy and UpdateReplacePolicy.
const (
	Delete               = "Delete"
	Retain               = "Retain"
	RetainExceptOnCreate = "RetainExceptOnCreate"
	Snapshot             = "Snapshot"
)

// Parts are the members of a resource that can refer to other resources.
var Parts = []string{"Properties", "Metadata", "CreationPolicy", "UpdatePolicy"}

func newResource(name string, n *node) *Resource {
	return &Resource{Name: name, Type: n.get("Type").text(), Line: cmp.Or(n.get("Type"), n).line, Conditional: n.get("Condition") != nil, node: n}
}

// Has reports whether the template gives the resource a property.
func (r *Resource) Has(property string) bool { return r.node.get("Properties").get(property) != nil }

// Bind decides which resources a template has, and their order. pseudo has the values of names such as AWS::Region. The
// budget keeps paying for the expanded loops.
func (t *Template) Bind(arguments map[string]Argument, pseudo value.Map, budget *bounded.Budget) (*Plan, error) {
	p := &Plan{
		Template: t, ByName: map[string]*Resource{}, values: asData(pseudo, nil).(value.Map), conditions: map[string]bool{},
		sections: map[string]*node{}, substituted: map[*node][]span{},
	}
	for _, parameter := range t.Parameters {
		a := arguments[parameter.Name]
		p.values[parameter.Name] = parameter.value(a)
		if a.Secret {
			p.secrets.Add(parameter.Items(a)...)
		}
		if len(p.secrets) > maxSecrets {
			return nil, ErrorAt(parameter.Line, tooManySecrets)
		}
	}

	e := p.Evaluator(World{}, budget)
	e.binding = true
	for _, name := range []string{"Conditions", "Resources", "Outputs"} {
		p.sections[name] = t.root.get(name)
		if t.Transforms != nil {
			p.sections[name] = e.expand(p.sections[name], nil)
		}
	}

	// The plan does not keep the values that the rest of this function computes.
	defer budget.ReturnTo(budget.Held())
	for name, n := range p.sections["Conditions"].all() {
		e.condition(n, name)
	}

	var all []*Resource
	for name, n := range p.sections["Resources"].all() {
		r := e.declare(name, n)
		if e.applies(n) {
			all, p.ByName[name] = append(all, r), r
		}
		if len(all) > MaxResources {
			e.fail(n, "a stack can have at most %d resources; use nested stacks", MaxResources)
		}
	}
	for _, r := range all {
		e.findNeeds(r)
	}

	sorted := map[string]bool{}
	for _, r := range all {
		e.sort(r, nil, sorted)
	}
	p.secrets = e.Secrets // now also with the values that functions derive from them
	return p, e.Err()
}

func (e *Evaluator) declare(name string, n *node) *Resource {
	r := newResource(name, n)
	if !logicalID.MatchString(name) {
		e.fail(n, "the logical ID %.100q must have only letters and digits", name)
	}
	known := append([]string{"Type", "Condition", "DependsOn", "DeletionPolicy", "UpdateReplacePolicy", "Version"}, Parts...)
	e.check(checkMembers(n, "the resource "+name, known...))
	if e.values[name] != nil {
		e.fail(n, "%s is both a parameter and a resource", name)
	}

	policy := func(member string, allowed ...string) string {
		given := cmp.Or(value.Text(e.plain(n, e.eval(n.get(member)))), Delete)
		if !slices.Contains(allowed, given) {
			e.fail(n.get(member), "%s must be one of %s", member, strings.Join(allowed, ", "))
		}
		return given
	}
	r.OnDelete = policy("DeletionPolicy", Delete, Retain, RetainExceptOnCreate, Snapshot)
	r.OnReplace = policy("UpdateReplacePolicy", Delete, Retain, Snapshot)
	return r
}

// applies reports whether the condition of a resource or an output holds.
func (e *Evaluator) applies(n *node) bool {
	c := n.get("Condition")
	return c == nil || e.condition(c, c.text())
}

func (e *Evaluator) findNeeds(r *Resource) {
	e.World.Resource = func(other *Resource, _ string) (any, error) {
		r.Needs = append(r.Needs, other.Name)
		return Unknown, nil
	}
	for _, part := range Parts {
		e.Part(r, part)
	}

	for _, n := range r.node.get("DependsOn").list() {
		if name := n.text(); e.ByName[name] != nil {
			r.Needs = append(r.Needs, name)
		} else if e.sections["Resources"].get(name) == nil {
			e.fail(n, "%s depends on %.255q, which is not a resource of the template", r.Name, name)
		}
	}
	slices.Sort(r.Needs)
	r.Needs = slices.Clone(slices.Compact(r.Needs))
}

// sort appends a resource to the plan, after those that it needs. path has the resources that wait for it.
func (e *Evaluator) sort(r *Resource, path []string, sorted map[string]bool) {
	if sorted[r.Name] || e.err != nil {
		return
	}
	if i := slices.Index(path, r.Name); i >= 0 {
		e.fail(r.node, "Circular dependency between resources: [%.1000s]", strings.Join(path[i:], ", "))
		return
	}
	path = append(path, r.Name)
	for _, name := range r.Needs {
		e.sort(e.ByName[name], path, sorted)
	}
	e.Resources, sorted[r.Name] = append(e.Resources, r), true
}
