package policy

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// MaxBytes limits the input of Parse. It is IAM's limit for a document in a request. The limits for stored documents
// are lower; see Size.
const MaxBytes = 128 << 10

// maxDepth is more than any document needs: a condition's value is the sixth level.
const maxDepth = 8

// maxValues is more than the largest stored policy, a key's of 32 KiB, can have.
const maxValues = 17_000

// SyntaxError says what is wrong with a document, and where.
type SyntaxError struct {
	Line, Column int    // from 1; characters, not bytes
	Path         string // such as Statement[1].Condition.StringEquals; empty is the document itself
	Text         string
}

// Error implements error.
func (e *SyntaxError) Error() string {
	where := fmt.Sprintf("line %d, column %d", e.Line, e.Column)
	if e.Path != "" {
		where += " (" + e.Path + ")"
	}
	return where + ": " + e.Text
}

// Position is a line and a column in a document, both counted from 1.
type Position struct{ Line, Column int }

// node is a JSON value with its position. For strings, numbers and booleans, text holds the value.
type node struct {
	kind       byte // { [ " 0 t n
	text       string
	parent     *node
	name       string // in an object
	index      int    // in an array
	start, end int    // offsets in the document
	names      []string
	items      []*node // an array's, or an object's in the order of names
}

// path names a node in messages. It is not stored, because a long key would be repeated for every value below it.
func (n *node) path() string {
	switch {
	case n.parent == nil:
		return ""
	case n.parent.kind == '[':
		return fmt.Sprintf("%s[%d]", n.parent.path(), n.index)
	}
	return strings.TrimPrefix(n.parent.path()+"."+n.name, ".")
}

// reader parses a document into nodes.
type reader struct {
	doc    string
	dec    *json.Decoder
	values int

	counted int // the offset of reached
	reached Position
}

// fail returns an error about an offset of the document.
func (r *reader) fail(at int, path, format string, args ...any) error {
	p := r.position(at)
	return &SyntaxError{Line: p.Line, Column: p.Column, Path: path, Text: fmt.Sprintf(format, args...)}
}

// position counts lines as editors do. It continues from its last result, because each statement asks.
func (r *reader) position(at int) Position {
	if at = min(at, len(r.doc)); at < r.counted || r.counted == 0 {
		r.counted, r.reached = 0, Position{1, 1}
	}
	for _, c := range r.doc[r.counted:at] {
		r.reached.Column++
		if c == '\n' {
			r.reached = Position{r.reached.Line + 1, 1}
		}
	}
	r.counted = at
	return r.reached
}

// read returns the one value of a document.
func read(doc string) (*reader, *node, error) {
	r := &reader{doc: doc, dec: json.NewDecoder(strings.NewReader(doc))}
	r.dec.UseNumber()
	if mistake, ok := errors.AsType[*userdoc.Error](userdoc.CheckJSON(doc)); ok {
		return r, nil, &SyntaxError{Line: mistake.Line, Column: max(mistake.Column, 1), Text: mistake.Cause}
	}

	root := new(node)
	return r, root, r.value(root, 0)
}

// next returns where the next token begins.
func (r *reader) next() int {
	at := int(r.dec.InputOffset())
	for at < len(r.doc) && strings.IndexByte(" \t\r\n,:", r.doc[at]) >= 0 {
		at++
	}
	return at
}

// value reads the next value into n, with all that is in it.
func (r *reader) value(n *node, depth int) error {
	at := r.next()
	if depth > maxDepth {
		return r.fail(at, n.path(), "the document is nested too deeply")
	}
	r.values++
	if r.values > maxValues {
		return r.fail(at, "", "the document has more than %d values", maxValues)
	}
	t, err := r.dec.Token()
	if err != nil {
		return r.fail(at, n.path(), "invalid JSON: %v", err)
	}
	n.start = at
	switch t := t.(type) {
	case json.Delim:
		n.kind = byte(t)
		if err := r.inside(n, depth); err != nil {
			return err
		}
	case string:
		n.kind, n.text = '"', t
	case json.Number:
		n.kind, n.text = '0', t.String()
	case bool:
		n.kind, n.text = 't', fmt.Sprint(t)
	default:
		n.kind = 'n'
	}
	n.end = int(r.dec.InputOffset())
	return nil
}

// inside reads the members of an object, or the items of an array, and its end.
func (r *reader) inside(n *node, depth int) error {
	seen := map[string]bool{}
	for r.dec.More() {
		item := &node{parent: n, index: len(n.items)}
		if n.kind == '{' {
			at := r.next()
			t, err := r.dec.Token()
			if err != nil {
				return r.fail(at, n.path(), "invalid JSON: %v", err)
			}
			name, _ := t.(string) // the decoder accepts only a string here
			if seen[name] {
				return r.fail(at, n.path(), "duplicate key %q", name)
			}
			seen[name] = true
			n.names = append(n.names, name)
			item.name = name
		}
		if err := r.value(item, depth+1); err != nil {
			return err
		}
		n.items = append(n.items, item)
	}
	_, err := r.dec.Token()
	return err
}

// says names a node's kind for messages.
func (n *node) says() string {
	switch n.kind {
	case '{':
		return "an object"
	case '[':
		return "a list"
	case '"':
		return "a string"
	case '0':
		return "a number"
	case 't':
		return "a boolean"
	default:
		return "null"
	}
}
