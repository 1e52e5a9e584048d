package template

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

// node is a value of a template with its line. It is an object if members is not nil, and a list if items is not nil.
// A nil node is a value that was left out.
type node struct {
	line    int
	scalar  any
	names   []string
	members map[string]*node
	items   []*node
}

func object(line int) *node { return &node{line: line, members: map[string]*node{}} }

func (n *node) get(name string) *node {
	if n == nil {
		return nil
	}
	return n.members[name]
}

// add adds a member, and reports whether its name was free.
func (n *node) add(name string, member *node) bool {
	if n.members[name] != nil {
		return false
	}
	n.names, n.members[name] = append(n.names, name), member
	return true
}

// all yields the members of an object in the template's order.
func (n *node) all() iter.Seq2[string, *node] {
	return func(yield func(string, *node) bool) {
		for i := 0; n != nil && i < len(n.names) && yield(n.names[i], n.members[n.names[i]]); i++ {
		}
	}
}

func (n *node) isNull() bool {
	return n == nil || n.scalar == nil && n.members == nil && n.items == nil
}

// list returns the items of a list. Any other value is a list of one item.
func (n *node) list() []*node {
	switch {
	case n.isNull():
		return nil
	case n.items != nil:
		return n.items
	}
	return []*node{n}
}

// literal returns the value without evaluating functions.
func (n *node) literal() any {
	switch {
	case n == nil:
		return nil
	case n.items != nil:
		return value.Each(n.items, (*node).literal)
	case n.members == nil:
		return n.scalar
	}
	out := value.Map{}
	for name, member := range n.all() {
		out[name] = member.literal()
	}
	return out
}

func (n *node) text() string { return value.Text(n.literal()) }

// ErrorAt returns the API's error for a mistake in a line of a template.
func ErrorAt(line int, format string, args ...any) error {
	return apierr.New("ValidationError", "Template error in line %d: %s.", line, fmt.Sprintf(format, args...))
}

func malformed(err error) error {
	if _, ok := errors.AsType[*apierr.Error](err); ok || err == nil {
		return err
	}
	return apierr.New("ValidationError", "Template format error: %s.", apierr.Clip(strings.TrimPrefix(err.Error(), "yaml: ")))
}

// parse reads JSON or YAML.
func parse(body string) (*node, error) {
	text := []byte(strings.TrimPrefix(body, "\ufeff"))
	switch {
	case len(text) > MaxBytes:
		return nil, errors.New("the template is larger than 1 MiB; split it into nested stacks")
	case !utf8.Valid(text):
		return nil, errors.New("the template is not UTF-8 text; save it in that encoding")
	case !bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")):
		return parseYAML(text)
	}

	if err := bounded.CheckJSON(text); err != nil {
		return nil, err
	}
	if syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(struct{}))); ok {
		if root, err := parseYAML(text); err == nil { // YAML can begin with a brace too
			return root, nil
		}
		return nil, ErrorAt(1+bytes.Count(text[:syntax.Offset], []byte("\n")), "the JSON is not valid: %v", syntax)
	}
	p := jsonParser{Decoder: json.NewDecoder(bytes.NewReader(text)), text: text, line: 1}
	p.UseNumber()
	return p.value()
}

// jsonParser reads valid JSON.
type jsonParser struct {
	*json.Decoder
	text    []byte
	line    int
	counted int64 // the offset that line is for
}

func (p *jsonParser) next() json.Token {
	token, _ := p.Token() // the text is valid
	p.line += bytes.Count(p.text[p.counted:p.InputOffset()], []byte("\n"))
	p.counted = p.InputOffset()
	return token
}

func (p *jsonParser) value() (*node, error) {
	token := p.next()
	n := &node{line: p.line}
	switch token {
	case json.Delim('{'):
		n = object(p.line)
	case json.Delim('['):
		n.items = []*node{}
	default:
		n.scalar = token
		return n, nil
	}

	for p.More() {
		var name string
		if n.members != nil {
			name, _ = p.next().(string)
		}
		switch inner, err := p.value(); {
		case err != nil:
			return nil, err
		case n.members == nil:
			n.items = append(n.items, inner)
		case !n.add(name, inner):
			return nil, ErrorAt(inner.line, "the key %.100q is repeated", name)
		}
	}
	p.next()
	return n, nil
}

func parseYAML(text []byte) (*node, error) {
	// The parser builds all nodes before they can be counted, so estimate their number first.
	separators := 0
	for _, s := range []string{",", "\n", "\r", "- ", "? ", "[", "{"} {
		separators += bytes.Count(text, []byte(s))
	}
	if separators > 4*bounded.MaxValues {
		return nil, errors.New("the template has too many values; split it into nested stacks")
	}

	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil {
		return nil, err
	}
	if err := bounded.CheckYAML(&document); err != nil {
		return nil, err
	}
	if len(document.Content) == 0 {
		return nil, errors.New("the template is empty")
	}
	if root := fromYAML(document.Content[0]); root.size() <= 2*MaxBytes {
		return root, nil
	}
	return nil, errors.New("the template's aliases make it larger than 2 MiB")
}

// size returns the length of all names and strings.
func (n *node) size() int {
	text, _ := n.scalar.(string)
	number, _ := n.scalar.(json.Number)
	size := len(text) + len(number)
	for name, member := range n.all() {
		size += len(name) + member.size()
	}
	for _, item := range n.items {
		size += item.size()
	}
	return size
}

func fromYAML(y *yaml.Node) *node {
	n := &node{line: y.Line}
	switch y.Kind {
	case yaml.AliasNode:
		return fromYAML(y.Alias)
	case yaml.MappingNode:
		n = fromMapping(y)
	case yaml.SequenceNode:
		n.items = []*node{}
		for _, item := range y.Content {
			n.items = append(n.items, fromYAML(item))
		}
	default:
		n.scalar = fromScalar(y)
	}

	// A tag such as !Sub is the short form of a function.
	name, short := strings.CutPrefix(y.Tag, "!")
	if !short || name == "" || name[0] == '!' {
		return n
	}
	if name != "Ref" && name != "Condition" {
		name = "Fn::" + name
	}
	call := object(y.Line)
	call.add(name, n)
	return call
}

func fromMapping(y *yaml.Node) *node {
	n := object(y.Line)
	var merged []*node
	for i := 0; i < len(y.Content); i += 2 {
		key, member := y.Content[i], fromYAML(y.Content[i+1])
		if member.line = key.Line; key.Tag == "!!merge" {
			merged = member.list()
		} else {
			n.add(key.Value, member)
		}
	}
	for _, other := range merged {
		for name, member := range other.all() {
			n.add(name, member)
		}
	}
	return n
}

// fromScalar keeps the text of what only YAML would convert, such as 2012-10-17 or an account ID with a leading zero.
func fromScalar(y *yaml.Node) any {
	switch y.Tag {
	case "!!null":
		return nil
	case "!!bool":
		return strings.EqualFold(y.Value, "true")
	case "!!int", "!!float":
		if len(y.Value) < 100 && jsonNumber.MatchString(y.Value) {
			return json.Number(y.Value)
		}
	}
	return y.Value
}
