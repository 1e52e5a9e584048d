package template

import (
	"maps"
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

const forEach = "Fn::ForEach::"

var (
	loopVariable    = regexp.MustCompile(`[$&]\{\w+\}`)
	notAlphanumeric = regexp.MustCompile(`[^A-Za-z0-9]`)
)

// expand returns a copy of n without loops, in which the variables of the enclosing loops have their values.
func (e *Evaluator) expand(n *node, variables map[string]string) *node {
	const nodeCost = 256
	if n == nil || !e.spend(n, nodeCost) {
		return n
	}
	if ref := n.get("Ref"); ref != nil && ref.scalar != nil {
		if text, ok := variables[ref.text()]; ok {
			return &node{line: n.line, scalar: text}
		}
	}

	out := &node{line: n.line, scalar: n.scalar}
	switch text, isText := n.scalar.(string); {
	case isText:
		out.scalar = e.substitute(n, text, variables)
	case n.members != nil:
		out = object(n.line)
		e.expandInto(out, n, variables)
	case n.items != nil:
		out.items = []*node{}
		for _, item := range n.items {
			out.items = append(out.items, e.expand(item, variables))
		}
	}
	return out
}

func (e *Evaluator) expandInto(out, from *node, variables map[string]string) {
	for name, n := range from.all() {
		if !strings.HasPrefix(name, forEach) {
			if name = e.substitute(n, name, variables); !out.add(name, e.expand(n, variables)) {
				e.fail(n, "Fn::ForEach creates the key %.255q twice", name)
			}
			continue
		}

		if len(n.items) != 3 || n.items[2].members == nil {
			e.fail(n, "Fn::ForEach takes a name, a list and a mapping")
			return
		}
		items, known := e.list(e.expand(n.items[1], variables))
		if !known || e.Secrets.In(items) {
			e.fail(n, "the list of Fn::ForEach must not depend on the cloud or on a NoEcho parameter")
		}
		inner, variable := map[string]string{}, n.items[0].text()
		maps.Copy(inner, variables)
		for _, item := range items {
			if inner[variable] = value.Text(item); e.spend(n, valueCost+len(variable)) {
				e.expandInto(out, n.items[2], inner)
			}
		}
	}
}

// substitute replaces ${NAME} with a variable's value, and &{NAME} with its letters and digits.
func (e *Evaluator) substitute(at *node, text string, variables map[string]string) string {
	if len(variables) == 0 || !e.spend(at, len(text)) {
		return text
	}
	return loopVariable.ReplaceAllStringFunc(text, func(use string) string {
		switch v, ok := variables[use[2:len(use)-1]]; {
		case !ok || !e.spend(at, len(v)):
			return use
		case use[0] == '&':
			return notAlphanumeric.ReplaceAllString(v, "")
		default:
			return v
		}
	})
}
