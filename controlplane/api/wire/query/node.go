// Package query parses a request's parameters into a tree, from which the generated types decode themselves. It reads
// EC2 Query and AWS Query forms ("Filter.1.Value.2=x"), and documents in JSON, CBOR and XML. It is strict: an unknown
// parameter is an error.
package query

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Limits on the shape of a request. EC2 documents 1,000 ids a call; the others
// bound the work that a hostile request can cause.
const (
	MaxParameters = 10_000
	MaxDepth      = 16
	MaxListItems  = 1_000
	maxName       = 512
)

// Node is a parameter, or a group of those that share a prefix.
type Node struct {
	// Name is the last part of the parameter's name.
	Name string
	// Value is what the client sent for exactly this name, if HasValue.
	Value    string
	HasValue bool
	// Kind is Form, except in a document, which has typed values.
	Kind Kind

	parent *Node
	kids   []*Node
	index  map[string]*Node // only for more than fewKids
}

// fewKids is how many parts are searched one by one. A map for each node would cost five times as much as the node.
const fewKids = 16

// Path returns the full name as the client sent it, for messages. Long parts are clipped.
func (n *Node) Path() string {
	switch {
	case n.parent == nil:
		return ""
	case n.parent.parent == nil:
		return apierr.Clip(n.Name)
	}
	return n.parent.Path() + "." + apierr.Clip(n.Name)
}

// Kids returns the parts below n in the order of their names.
func (n *Node) Kids() []*Node { return n.kids }

// Kid returns the part of that name, or nil.
func (n *Node) Kid(name string) *Node {
	if n.index != nil {
		return n.index[name]
	}
	for _, k := range n.kids {
		if k.Name == name {
			return k
		}
	}
	return nil
}

// attach makes k the last part of n.
func (n *Node) attach(k *Node) {
	k.parent, n.kids = n, append(n.kids, k)
	switch {
	case n.index != nil:
		n.index[k.Name] = k
	case len(n.kids) > fewKids && n.Kind != List:
		n.index = make(map[string]*Node, 2*fewKids)
		for _, k := range n.kids {
			n.index[k.Name] = k
		}
	}
}

// Parse builds the tree of a request's parameters. Each may be given once.
func Parse(form url.Values) (*Node, error) {
	if len(form) > MaxParameters {
		return nil, apierr.New("MalformedQueryString", "The request has %d parameters; the limit is %d.", len(form), MaxParameters)
	}
	names := make([]string, 0, len(form))
	for name := range form {
		names = append(names, name)
	}
	slices.Sort(names) // so that the same request always fails in the same way
	root := &Node{}
	for _, name := range names {
		if len(form[name]) != 1 {
			return nil, apierr.New("MalformedQueryString", "The parameter %s was specified %d times.", apierr.Clip(name), len(form[name]))
		}
		if err := root.insert(name, form[name][0]); err != nil {
			return nil, err
		}
	}
	return root, nil
}

func (n *Node) insert(name, value string) error {
	if len(name) > maxName || strings.Count(name, ".") >= MaxDepth {
		return unknown(name)
	}
	at := n
	for end := 0; end <= len(name); end++ {
		if end < len(name) && name[end] != '.' {
			continue
		}
		part := name[strings.LastIndexByte(name[:end], '.')+1 : end]
		if part == "" {
			return unknown(name)
		}
		next := at.Kid(part)
		if next == nil {
			next = &Node{Name: part}
			at.attach(next)
		}
		at = next
	}
	at.Value, at.HasValue = value, true
	return nil
}

// numbered reports whether n's name is the number of a list's item. Numbers have one form,
// so that two names never mean one item.
func (n *Node) numbered() bool {
	at, err := strconv.ParseUint(n.Name, 10, 31)
	return err == nil && strconv.FormatUint(at, 10) == n.Name
}

// blank reports whether nothing but empty values was sent for n and what is below it.
func (n *Node) blank() bool {
	return n.Kind == Form && n.Value == "" && !slices.ContainsFunc(n.kids, func(k *Node) bool { return !k.blank() })
}

// hasOnly reports whether each value at or below n is empty or one of values, in any case.
func (n *Node) hasOnly(values []string) bool {
	if n.Value != "" && !slices.ContainsFunc(values, func(v string) bool { return strings.EqualFold(v, n.Value) }) {
		return false
	}
	return !slices.ContainsFunc(n.kids, func(k *Node) bool { return !k.hasOnly(values) })
}

func unknown(name string) error {
	return apierr.New("UnknownParameter", "The parameter %s is not recognized.", apierr.Clip(name))
}
