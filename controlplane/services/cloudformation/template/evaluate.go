package template

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/lazy"
)

// Unknown stands for a value that exists only after resources have been changed. A text that is built from it contains it.
const Unknown = "{{changeSet:KNOWN_AFTER_APPLY}}"

// IsKnown reports whether no part of a value is Unknown.
func IsKnown(v any) bool { return !strings.Contains(value.Text(v), Unknown) }

// World has what a template can ask about the cloud. The result of a nil function is Unknown.
type World struct {
	// Resource returns an attribute of a resource, or for the empty attribute its Ref.
	Resource func(r *Resource, attribute string) (any, error)
	// Authored reports whether a dynamic reference in a resource's attribute comes from a template. Nil is never.
	Authored func(r *Resource, reference string) bool
	Export   func(name string) (any, error)
	Zones    func(region string) (any, error)
	// Parameter returns the value of a plain SSM parameter, by NAME or NAME:VERSION.
	Parameter func(name string) (any, error)
	// Describe returns a value.Map with the resources of a parameter type, such as AWS::EC2::VPC::Id, by their IDs.
	Describe func(parameterType string) (any, error)
}

// Evaluator computes values of a plan. After its first error, its results mean nothing.
type Evaluator struct {
	*Plan
	World World
	// Secrets are the values of NoEcho parameters, and what functions have derived from them.
	Secrets Secrets

	err      error
	budget   *bounded.Budget
	spent    int
	deciding []string // the conditions that are being evaluated
	// binding says that Bind discards the values. They are not checked, so that a stored stack keeps its plan.
	binding bool
	// feedsSSM says that the values are for a resource in which {{ssm:NAME}} is a reference.
	feedsSSM bool
}

// Evaluator returns a new evaluator, which pays for its results from a budget.
func (p *Plan) Evaluator(w World, budget *bounded.Budget) *Evaluator {
	return &Evaluator{Plan: p, World: w, Secrets: p.Secrets(), budget: budget}
}

// Secrets returns the values of the NoEcho parameters, and what Bind has derived from them.
func (p *Plan) Secrets() Secrets { return maps.Clone(p.secrets) }

// Err returns the first error, without secrets.
func (e *Evaluator) Err() error { return e.Secrets.MaskError(e.err) }

func (e *Evaluator) check(err error) {
	if e.err == nil {
		e.err = err
	}
}

func (e *Evaluator) fail(at *node, format string, args ...any) any {
	if e.err == nil {
		e.err = ErrorAt(at.line, format, args...)
	}
	return Unknown
}

// ask calls a function of the World.
func (e *Evaluator) ask(at *node, question func(string) (any, error), about string) any {
	const cost = 4096
	if question == nil || !IsKnown(about) || !e.spend(at, cost) {
		return Unknown
	}
	v, err := question(about)
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		return e.fail(at, "%s", strings.TrimSuffix(refusal.Message, "."))
	} else if err != nil {
		return e.fail(at, "%v", err)
	}
	return v
}

// Part evaluates one of the Parts of a resource. The result is never nil.
func (e *Evaluator) Part(r *Resource, part string) value.Map {
	n := r.node.get(part)
	e.feedsSSM = feedsSSM(r.Type)
	v := e.plain(n, e.eval(n))
	e.feedsSSM = false

	m, ok := v.(value.Map)
	if !ok && v != nil {
		e.fail(n, "%s must be a mapping", part)
	}
	return m.Clone()
}

// Uses returns the names that a property refers to: parameters, resources, and RESOURCE.ATTRIBUTE.
func (r *Resource) Uses(property string) (names []string) {
	var walk func(n *node)
	walk = func(n *node) {
		for name, member := range n.all() {
			switch parts := member.list(); {
			case len(parts) == 0:
			case name == "Fn::GetAtt" && len(parts) == 2:
				names = append(names, parts[0].text()+"."+parts[1].text())
			case name == "Ref", name == "Fn::GetAtt":
				names = append(names, member.text())
			case name == "Fn::Sub":
				for _, use := range subVariable.FindAllString(parts[0].text(), -1) {
					names = append(names, use[2:len(use)-1])
				}
			}
			walk(member)
		}
		for i := 0; n != nil && i < len(n.items); i++ {
			walk(n.items[i])
		}
	}
	walk(r.node.get("Properties").get(property))
	return names
}

var exportName = lazy.Regexp(`^[A-Za-z0-9:-]{1,255}$`)

// Outputs evaluates the outputs whose conditions hold.
func (e *Evaluator) Outputs() (all []model.StackOutput) {
	for name, n := range e.sections["Outputs"].all() {
		if !logicalID.MatchString(name) || n.get("Value") == nil || len(all) == MaxEntries {
			e.fail(n, "a stack can have %d outputs, each with a name of letters and digits, and with a Value", MaxEntries)
		}
		e.check(checkMembers(n, "the output "+name, "Value", "Description", "Export", "Condition"))
		if e.err != nil || !e.applies(n) {
			continue
		}

		o := model.StackOutput{Key: name, Value: e.text(n.get("Value")), Description: e.text(n.get("Description"))}
		if len(o.Value)+len(o.Description) > 2*maxParameter {
			e.fail(n, "the output %s is longer than %d bytes", name, 2*maxParameter)
		}
		if export := n.get("Export"); export != nil {
			switch o.Export = e.text(export.get("Name")); {
			case !IsKnown(o.Export):
			case !exportName.MatchString(o.Export):
				e.fail(export, "an Export needs a Name of letters, digits, colons and hyphens")
			case slices.ContainsFunc(all, func(other model.StackOutput) bool { return other.Export == o.Export }):
				e.fail(export, "the name %s is exported twice", o.Export)
			}
		}
		all = append(all, o)
	}
	return all
}

// eval returns a node's value, which is nil for AWS::NoValue. Its texts can be mixed.
func (e *Evaluator) eval(n *node) any {
	switch {
	case n == nil:
		return nil
	case !e.spend(n, valueCost):
		return Unknown
	case n.items != nil:
		return value.Each(n.items, e.eval)
	case n.members == nil:
		return e.result(n, e.scalarOf(n))
	case len(n.names) == 1 && (n.names[0] == "Ref" || strings.HasPrefix(n.names[0], "Fn::")):
		return e.result(n, e.call(n.names[0], n.members[n.names[0]]))
	}

	out := value.Map{}
	for name, member := range n.all() {
		if v := e.eval(member); v != nil && e.spend(n, len(name)) {
			out[name] = v
		}
	}
	return out
}

// result pays for a value, and resolves its references to plain SSM parameters.
func (e *Evaluator) result(at *node, v any) any {
	list, _ := v.([]any)
	if !e.spend(at, SizeOf(v)+valueCost*len(list)) {
		return Unknown
	}
	switch v.(type) {
	case string, mixed:
		return e.resolveParameters(at, mixedOf(v)).value()
	}
	return v
}

func (e *Evaluator) resolveParameters(at *node, m mixed) mixed {
	return m.replace(reference, func(from, to int) mixed {
		if !m.enclosed(from, to, len(referenceOpening), len("}}")) {
			return m.slice(from, to) // plain refuses it
		}

		service, name, _ := strings.Cut(m.text[from+len(referenceOpening):to-len("}}")], ":")
		switch service {
		case "ssm":
			return dataText(value.Text(e.ask(at, e.World.Parameter, name)))
		case "ssm-secure", "secretsmanager", encodedSecret:
		default:
			e.fail(at, "a dynamic reference must be to ssm, ssm-secure or secretsmanager, not to %.100q", service)
		}
		return m.slice(from, to)
	})
}

// scalarOf returns the value of a scalar node, into which a loop may have put data.
func (e *Evaluator) scalarOf(n *node) any {
	if data := e.substituted[n]; data != nil {
		return mixed{n.text(), data}.value()
	}
	return n.scalar
}

// text evaluates a node that must be a scalar, for a use in which the origin of its parts does not matter.
func (e *Evaluator) text(n *node) string {
	m := e.mixedText(n)
	e.checkOrigins(n, m)
	return m.text
}

// mixedText evaluates a node that must be a scalar.
func (e *Evaluator) mixedText(n *node) mixed { return e.scalar(n, e.eval(n)) }

func (e *Evaluator) scalar(at *node, v any) mixed {
	switch v.(type) {
	case value.Map, []any:
		e.fail(at, "the value must be text, not a list or a mapping")
		return mixed{text: Unknown}
	}
	return mixedOf(v)
}

// list evaluates a node that must be a list. Even a known list can have Unknown items.
func (e *Evaluator) list(n *node) (items []any, known bool) {
	v := e.eval(n)
	if items, known = v.([]any); !known && v != Unknown {
		e.fail(n, "the value must be a list")
	}
	return items, known
}
