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
func (e *Evaluator) expand(n *node, variables map[string]mixed) *node {
	const nodeCost = 256
	if n == nil || !e.spend(n, nodeCost) {
		return n
	}
	if ref := n.get("Ref"); ref != nil && ref.scalar != nil {
		if text, ok := variables[ref.text()]; ok {
			return e.textNode(n.line, text)
		}
	}

	out := &node{line: n.line, scalar: n.scalar}
	switch text, isText := n.scalar.(string); {
	case isText:
		out = e.textNode(n.line, e.substitute(n, text, variables))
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

func (e *Evaluator) expandInto(out, from *node, variables map[string]mixed) {
	for name, n := range from.all() {
		if !strings.HasPrefix(name, forEach) {
			name = e.substituteKey(n, name, variables)
			if !out.add(name, e.expand(n, variables)) {
				e.fail(n, "Fn::ForEach creates the key %.255q twice", name)
			}
			continue
		}

		if len(n.items) != 3 || n.items[2].members == nil {
			e.fail(n, "Fn::ForEach takes a name, a list and a mapping")
			return
		}
		items, known := e.list(e.expand(n.items[1], variables))
		if !known || e.Secrets.In(e.plain(n, items)) {
			e.fail(n, "the list of Fn::ForEach must not depend on the cloud or on a NoEcho parameter")
		}
		inner, variable := map[string]mixed{}, n.items[0].text()
		maps.Copy(inner, variables)
		for _, item := range items {
			inner[variable] = e.itemText(n, item)
			if e.spend(n, valueCost+len(variable)) {
				e.expandInto(out, n.items[2], inner)
			}
		}
	}
}

func (e *Evaluator) textNode(line int, m mixed) *node {
	n := &node{line: line, scalar: m.text}
	if m.data != nil {
		e.substituted[n] = m.data
	}
	return n
}

// itemText returns the value of a loop's variable for an item of its list.
func (e *Evaluator) itemText(at *node, item any) mixed {
	switch item.(type) {
	case value.Map, []any:
		return dataText(value.JSON(e.plain(at, item)))
	}
	return mixedOf(item)
}

// substituteKey is substitute for the key of a mapping. A key cannot keep the origins of its parts, so data that could become
// syntax is refused here.
func (e *Evaluator) substituteKey(at *node, key string, variables map[string]mixed) string {
	m := e.substitute(at, key, variables)
	if m.data != nil && (m.text == "Ref" || strings.HasPrefix(m.text, "Fn::") || HasAnyReference(m.text)) {
		e.fail(at, "a parameter makes Fn::ForEach create a key that is a function or has a reference")
	}
	return m.text
}

// substitute replaces ${NAME} with a variable's value, and &{NAME} with its letters and digits.
func (e *Evaluator) substitute(at *node, text string, variables map[string]mixed) mixed {
	m := mixed{text: text}
	if len(variables) == 0 || !e.spend(at, len(text)) {
		return m
	}

	return m.replace(loopVariable, func(from, to int) mixed {
		use := text[from:to]
		switch v, ok := variables[use[2:len(use)-1]]; {
		case !ok || !e.spend(at, SizeOf(v)):
			return mixed{text: use}
		case use[0] == '&' && v.data != nil:
			return dataText(notAlphanumeric.ReplaceAllString(v.text, ""))
		case use[0] == '&':
			return mixed{text: notAlphanumeric.ReplaceAllString(v.text, "")}
		default:
			return v
		}
	})
}
