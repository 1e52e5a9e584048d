package metric

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// node is a part of an expression: an operator or function with its arguments, or else a number, a
// text or the id of a query.
type node struct {
	call     string
	args     []*node
	number   float64
	text, id string
}

var token = regexp.MustCompile(`^\s*([0-9]*\.?[0-9]+(?:[eE][-+]?[0-9]+)?|[A-Za-z_][A-Za-z0-9_]*|"[^"]*"|'[^']*'|[<>=!]=|&&|\|\||[-+*/^<>(),\[\]])`)

// binding lists the operators by precedence, lowest first.
var binding = [][]string{{"OR", "||"}, {"AND", "&&"}, {"==", "!=", "<", "<=", ">", ">="}, {"+", "-"}, {"*", "/"}}

// parser keeps its first error, and has no more tokens then. The API bounds an expression's length, and so its depth.
type parser struct {
	tokens []string
	err    error
}

func parse(text string) (*node, error) {
	var p parser
	for text = strings.TrimSpace(text); text != ""; {
		m := token.FindStringSubmatch(text)
		if m == nil {
			return nil, fmt.Errorf("cannot parse %.20q", text)
		}
		p.tokens, text = append(p.tokens, m[1]), text[len(m[0]):]
	}
	n := p.binary(0)
	if len(p.tokens) > 0 {
		p.fail(fmt.Errorf("missing operator before %.20q", p.tokens[0]))
	}
	return n, p.err
}

func (p *parser) fail(err error) *node {
	if p.err == nil {
		p.err, p.tokens = err, nil
	}
	return &node{}
}

// take consumes the next token if it is one of the given tokens.
func (p *parser) take(these ...string) string {
	if len(p.tokens) == 0 || !slices.Contains(these, p.tokens[0]) {
		return ""
	}
	t := p.tokens[0]
	p.tokens = p.tokens[1:]
	return t
}

func (p *parser) binary(level int) *node {
	if level == len(binding) {
		return p.power()
	}
	n := p.binary(level + 1)
	for op := p.take(binding[level]...); op != ""; op = p.take(binding[level]...) {
		n = &node{call: op, args: []*node{n, p.binary(level + 1)}}
	}
	return n
}

func (p *parser) power() *node {
	if p.take("-") != "" {
		return &node{call: "-", args: []*node{{}, p.power()}}
	}
	n := p.operand()
	if p.take("^") != "" {
		return &node{call: "^", args: []*node{n, p.power()}}
	}
	return n
}

func (p *parser) operand() *node {
	if len(p.tokens) == 0 {
		return p.fail(errors.New("unexpected end of expression"))
	}
	switch t := p.take(p.tokens[0]); {
	case t == "(":
		n := p.binary(0)
		if p.take(")") == "" {
			return p.fail(errors.New("missing )"))
		}
		return n
	case t == "[":
		return &node{call: "[", args: p.list("]")}
	case t[0] == '"' || t[0] == '\'':
		return &node{text: t[1 : len(t)-1]}
	case t == "REPEAT" || t == "LINEAR":
		return &node{text: t}
	case t[0] >= 'a' && t[0] <= 'z':
		return &node{id: t}
	case p.take("(") != "":
		n := &node{call: t, args: p.list(")")}
		if f, ok := functions[t]; !ok {
			return p.fail(fmt.Errorf("the function %.40s is not supported", t))
		} else if len(n.args) < f.least || len(n.args) > f.most {
			return p.fail(fmt.Errorf("%s does not accept %d arguments", t, len(n.args)))
		}
		return n
	default:
		v, err := strconv.ParseFloat(t, 64)
		if err != nil {
			return p.fail(fmt.Errorf("unexpected %.20q", t))
		}
		return &node{number: v}
	}
}

func (p *parser) list(end string) (out []*node) {
	for p.err == nil && p.take(end) == "" {
		if len(out) > 0 && p.take(",") == "" {
			p.fail(fmt.Errorf("missing %s", end))
		}
		out = append(out, p.binary(0))
	}
	return out
}
