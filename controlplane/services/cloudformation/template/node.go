package template

import (
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/userdoc"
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
	return n == nil || (n.scalar == nil && n.members == nil && n.items == nil)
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

// malformed turns an error of the reader into the API's error.
func malformed(err error) error {
	if mistake, ok := errors.AsType[*userdoc.Error](err); ok {
		return ErrorAt(mistake.Line, "%s", mistake.Cause)
	}
	return apierr.New("ValidationError", "Template format error: %s.", apierr.Clip(err.Error()))
}

// Reading says how a template's text is read. The zero value is for a new stack, and reads as AWS does.
type Reading struct {
	// YesIsText is for stacks from before schema 24, in which the unquoted words yes, no, on and off are not booleans.
	YesIsText bool
	// Stored says that a stack already has this text, which must stay readable when a release adds a check.
	Stored bool
}

// parse reads JSON or YAML.
func parse(body string, how Reading) (*node, error) {
	if len(strings.TrimPrefix(body, "\ufeff")) > MaxBytes {
		return nil, errors.New("the template is larger than 1 MiB; split it into nested stacks")
	}

	dialect := userdoc.Dialect{YAML11Booleans: !how.YesIsText, LastKeyWins: true, Aliases: true, Tags: true, Stored: how.Stored}
	document, err := dialect.Read(body)
	if err != nil {
		return nil, err
	}
	if document == nil {
		return nil, errors.New("the template is empty")
	}

	root := fromDocument(document)
	if root.size() > 2*MaxBytes {
		return nil, errors.New("the template's aliases make it larger than 2 MiB")
	}
	return root, nil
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

func fromDocument(y *userdoc.Node) *node {
	n := &node{line: y.Line}
	switch y.Kind {
	case userdoc.Mapping:
		n = fromMapping(y)
	case userdoc.Sequence:
		n.items = []*node{}
		for _, item := range y.Content {
			n.items = append(n.items, fromDocument(item))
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

func fromMapping(y *userdoc.Node) *node {
	n := object(y.Line)
	for entry := range slices.Chunk(y.Content, 2) {
		key, member := entry[0], fromDocument(entry[1])
		member.line = key.Line
		n.add(key.Value, member)
	}
	return n
}

// fromScalar keeps the text of what only YAML would convert, such as 2012-10-17 or an account ID with a leading zero.
func fromScalar(y *userdoc.Node) any {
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
