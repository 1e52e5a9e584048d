package query

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/apierr"
)

// Kind is what a document says that a value is. A form has text alone, which the request's
// type must make something of.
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
	maxNesting = 32
)

// ParseJSON builds the tree of a JSON document. A member that is null is one that was left
// out. No body is an empty document.
func ParseJSON(body []byte) (*Node, error) {
	root := &Node{Kind: Map, HasValue: true}
	if len(bytes.TrimSpace(body)) == 0 {
		return root, nil
	}
	if !utf8.Valid(body) {
		return nil, malformed("it is not valid UTF-8")
	}
	p := jsonParser{d: json.NewDecoder(bytes.NewReader(body))}
	p.d.UseNumber()
	if err := p.value(root, 0); err != nil {
		return nil, malformed(err.Error())
	}
	if root.Kind != Map {
		return nil, malformed("it must be an object")
	}
	if _, err := p.d.Token(); !errors.Is(err, io.EOF) {
		return nil, malformed("it has trailing data")
	}
	return root, nil
}

// SerializationException is what AWS's services answer to documents that they cannot read.
func malformed(why string) error {
	return apierr.New("SerializationException", "The request body is malformed: %s.", apierr.Clip(why))
}

type jsonParser struct {
	d    *json.Decoder
	seen int
}

// value reads the next value into n. Its Kind stays Form if it is null.
func (p *jsonParser) value(n *Node, depth int) error {
	t, err := p.d.Token()
	if err != nil {
		return err
	}
	if p.seen++; p.seen > maxValues || depth > maxNesting {
		return fmt.Errorf("more than %d values, or more than %d levels of nesting", maxValues, maxNesting)
	}
	n.HasValue = true
	switch t := t.(type) {
	case nil:
		n.Kind, n.HasValue = Form, false
	case string:
		n.Kind, n.Value = Text, t
	case json.Number:
		n.Kind, n.Value = Number, t.String()
	case bool:
		n.Kind, n.Value = Bool, strconv.FormatBool(t)
	case json.Delim:
		n.Kind = Map
		if t == '[' {
			n.Kind = List
		}
		for p.d.More() {
			if err := p.member(n, depth); err != nil {
				return err
			}
		}
		_, err = p.d.Token() // the end
	}
	return err
}

func (p *jsonParser) member(n *Node, depth int) error {
	name := strconv.Itoa(len(n.kids) + 1)
	if n.Kind == Map {
		t, err := p.d.Token()
		if err != nil {
			return err
		}
		name = t.(string) // or Token had failed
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

// FromParts adds to the root of a document, or to a new one, the members that a message has
// elsewhere: text in its path, query string and headers, and payload, which is its whole body.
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
				k.kids = append(k.kids, item)
			}
		}
		if err := root.add(k); err != nil {
			return nil, malformed(err.Error())
		}
	}
	return root, nil
}

func (n *Node) child(name string) *Node {
	if n.Path == "" {
		return &Node{Name: name, Path: name}
	}
	return &Node{Name: name, Path: n.Path + "." + name}
}

// add puts a value into a list or map.
func (n *Node) add(k *Node) error {
	if n.Kind != List {
		if n.index[k.Name] != nil {
			return fmt.Errorf("%q is specified more than once", apierr.Clip(k.Name))
		}
		if n.index == nil {
			n.index = map[string]*Node{}
		}
		n.index[k.Name] = k
	}
	n.kids = append(n.kids, k)
	return nil
}
