package template

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/bounded"
)

// condition returns the value of a named condition. Bind decides all of them, so later evaluators only read the plan.
func (e *Evaluator) condition(at *node, name string) bool {
	holds, decided := e.conditions[name]
	switch n := e.sections["Conditions"].get(name); {
	case decided:
	case n == nil:
		e.fail(at, "the condition %.255q is not defined", name)
	case slices.Contains(e.deciding, name) || len(e.deciding) > bounded.MaxDepth:
		e.fail(at, "the condition %.255s depends on itself, or on too many others", name)
	default:
		e.deciding = append(e.deciding, name)
		holds = e.truth(n)
		e.conditions[name], e.deciding = holds, e.deciding[:len(e.deciding)-1]
	}
	return holds
}

func (e *Evaluator) truth(n *node) bool {
	if c := n.get("Condition"); c != nil {
		return e.condition(c, e.text(c))
	}
	text := e.text(n)
	if text != "true" && text != "false" {
		e.fail(n, "a condition must be true or false, and can depend only on parameters and mappings")
	}
	return text == "true"
}

// callInCondition evaluates the functions of conditions and rules.
func (e *Evaluator) callInCondition(name string, n *node, args []*node) any {
	list := func(i int) []any {
		items, _ := e.list(args[i])
		return e.plain(args[i], items).([]any)
	}

	switch name {
	case "Fn::Equals":
		a, b := e.plain(n, e.eval(args[0])), e.plain(n, e.eval(args[1]))
		if !IsKnown(a) || !IsKnown(b) {
			return Unknown
		}
		return value.Equal(cmp.Or[any](a, ""), cmp.Or[any](b, ""))
	case "Fn::Not":
		return !e.truth(args[0])
	case "Fn::And":
		return !slices.ContainsFunc(args, func(n *node) bool { return !e.truth(n) })
	case "Fn::Or":
		return slices.ContainsFunc(args, e.truth)
	case "Fn::Contains":
		return len(value.Without([]any{e.text(args[1])}, list(0))) == 0
	case "Fn::EachMemberEquals":
		return len(value.Without(list(0), []any{e.text(args[1])})) == 0
	case "Fn::EachMemberIn":
		return len(value.Without(list(0), list(1))) == 0
	case "Fn::RefAll":
		return value.Each(e.describe(n, e.text(n)).Names(), func(id string) any { return id })
	case "Fn::ValueOfAll":
		all, attribute := e.describe(n, e.text(args[0])), e.text(args[1])
		return value.Each(all.Names(), func(id string) any { return attributeOf(all[id], attribute) })
	case "Fn::ValueOf":
		return e.valueOf(n, e.text(args[0]), e.text(args[1]))
	}
	return e.fail(n, "%.100s is not a function of CloudFormation", name)
}

func (e *Evaluator) describe(at *node, parameterType string) value.Map {
	all, ok := e.ask(at, e.World.Describe, parameterType).(value.Map)
	if !ok {
		e.fail(at, "only Rules can use this function")
	}
	return all
}

func (e *Evaluator) valueOf(at *node, name, attribute string) any {
	i := slices.IndexFunc(e.Parameters, func(p *Parameter) bool { return p.Name == name })
	if i < 0 {
		return e.fail(at, "%.255q is not a parameter", name)
	}
	all := e.describe(at, e.Parameters[i].Item)
	of := func(id any) any { return attributeOf(all[value.Text(id)], attribute) }
	argument := e.plain(at, e.values[name])
	if ids, ok := argument.([]any); ok {
		return value.Each(ids, of)
	}
	return of(argument)
}

func attributeOf(resource any, attribute string) string {
	m, _ := resource.(value.Map)
	key, isTag := strings.CutPrefix(attribute, "Tags.")
	if !isTag {
		return m.Text(attribute)
	}
	for _, tag := range m.Maps("Tags") {
		if tag.Text("Key") == key {
			return tag.Text("Value")
		}
	}
	return ""
}

// CheckRules fails the evaluator unless the parameters meet the template's rules.
func (e *Evaluator) CheckRules() {
	for name, rule := range e.root.get("Rules").all() {
		e.check(checkMembers(rule, "a rule", "RuleCondition", "Assertions"))
		if when := rule.get("RuleCondition"); when != nil && !e.truth(when) {
			continue
		}
		for _, assertion := range rule.get("Assertions").list() {
			if !e.truth(cmp.Or(assertion.get("Assert"), assertion)) {
				why := cmp.Or(assertion.get("AssertDescription").text(), "its assertion is false")
				e.fail(assertion, "the parameters violate the rule %.255s: %.1000s", name, strings.TrimSuffix(why, "."))
			}
		}
	}
}
