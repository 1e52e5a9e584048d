package query

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Kind is a value's type in a document. A form has only text, which the request's type must interpret.
type Kind uint8

// The kinds of values.
const (
	Form Kind = iota
	Text
	Number
	Bool
	Bytes // as they are, not in base64
	List
	Map
	Element // of XML: text, or elements
)

// String names a kind in messages.
func (k Kind) String() string {
	return [...]string{"text", "a string", "a number", "true or false", "bytes", "a list", "a structure", "an element"}[k]
}

// Limits on documents. A request's length bounds them too.
const (
	maxValues  = 100_000
	maxItems   = 10_000 // of a list or map; the largest that AWS allows are batches of log events
	maxNesting = 32
)

var errTooLarge = fmt.Errorf("more than %d values, or more than %d levels of nesting", maxValues, maxNesting)

// ParseJSON builds the tree of a JSON document. A null member counts as omitted. An empty body is an empty document.
func ParseJSON(body []byte) (*Node, error) {
	root := &Node{Kind: Map, HasValue: true}
	if len(bytes.TrimSpace(body)) == 0 {
		return root, nil
	}
	if !utf8.Valid(body) {
		return nil, malformed("it is not valid UTF-8")
	}
	if !json.Valid(body) {
		return nil, malformed(json.Unmarshal(body, new(struct{})).Error()) // it says what is wrong
	}
	p := jsonParser{rest: body}
	if err := p.value(root, 0); err != nil {
		return nil, malformed(err.Error())
	}
	if root.Kind != Map {
		return nil, malformed("it must be an object")
	}
	return root, nil
}

// malformed returns SerializationException, which is AWS's error for a document that cannot be parsed.
func malformed(why string) error {
	return apierr.New("SerializationException", "The request body is malformed: %s.", apierr.Clip(why))
}

// jsonParser reads valid JSON. json.Decoder would allocate twice as much for each token as its node takes.
type jsonParser struct {
	rest []byte
	seen int
}

// peek skips white space and separators, and returns the next byte.
func (p *jsonParser) peek() byte {
	for strings.IndexByte(" \t\r\n,:", p.rest[0]) >= 0 {
		p.rest = p.rest[1:]
	}
	return p.rest[0]
}

// text reads a string.
func (p *jsonParser) text() (text string, err error) {
	end, escaped := 1, false
	for ; p.rest[end] != '"'; end++ {
		if p.rest[end] == '\\' {
			end, escaped = end+1, true
		}
	}
	quoted := p.rest[:end+1]
	p.rest = p.rest[end+1:]
	if escaped {
		var unquoted string
		err = json.Unmarshal(quoted, &unquoted)
		return unquoted, err
	}
	return string(quoted[1:end]), nil
}

// value reads the next value into n. Its Kind stays Form if it is null.
func (p *jsonParser) value(n *Node, depth int) (err error) {
	p.seen++
	if p.seen > maxValues || depth > maxNesting {
		return errTooLarge
	}
	n.HasValue = true

	switch first := p.peek(); first {
	case '"':
		n.Kind = Text
		n.Value, err = p.text()
		return err
	case '{', '[':
		n.Kind, p.rest = Map, p.rest[1:]
		if first == '[' {
			n.Kind = List
		}
		for p.peek() != '}' && p.peek() != ']' {
			if err := p.member(n, depth); err != nil {
				return err
			}
		}
		p.rest = p.rest[1:]
		return nil
	}

	end := bytes.IndexAny(p.rest, " \t\r\n,]}")
	if end < 0 {
		end = len(p.rest)
	}
	switch n.Value, p.rest = string(p.rest[:end]), p.rest[end:]; n.Value {
	case "null":
		n.Kind, n.Value, n.HasValue = Form, "", false
	case "true", "false":
		n.Kind = Bool
	default:
		n.Kind = Number
	}
	return nil
}

func (p *jsonParser) member(n *Node, depth int) (err error) {
	var name string
	if n.Kind == List {
		name = strconv.Itoa(len(n.kids) + 1)
	} else if name, err = p.text(); err != nil {
		return err
	}
	k := n.child(name)
	if err := p.value(k, depth+1); err != nil {
		return err
	}
	if !k.HasValue {
		if n.Kind == List {
			return errors.New("null in a list")
		}
		return nil
	}
	return n.add(k)
}

// FromParts adds a message's other members to the root of a document, or to a new root. members come from the path, the
// query string and headers. payload names the member that is the whole body.
func FromParts(root *Node, members url.Values, payload string, body []byte) (*Node, error) {
	if root == nil {
		root = &Node{Kind: Map, HasValue: true}
	}
	if payload != "" {
		k := root.child(payload)
		k.Kind, k.Value, k.HasValue = Bytes, string(body), true
		if err := root.add(k); err != nil {
			return nil, malformed(err.Error())
		}
	}
	for _, name := range slices.Sorted(maps.Keys(members)) {
		k := root.child(name)
		if values := members[name]; len(values) == 1 {
			k.Value, k.HasValue = values[0], true
		} else {
			for i, v := range values { // a list: the name is repeated
				item := k.child(strconv.Itoa(i + 1))
				item.Value, item.HasValue = v, true
				k.attach(item)
			}
		}
		if err := root.add(k); err != nil {
			return nil, malformed(err.Error())
		}
	}
	return root, nil
}

func (n *Node) child(name string) *Node { return &Node{Name: name, parent: n} }

// add puts a value into a list or map.
func (n *Node) add(k *Node) error {
	if n.Kind != List && n.Kid(k.Name) != nil {
		return fmt.Errorf("%q is specified more than once", apierr.Clip(k.Name))
	}
	n.attach(k)
	return nil
}
