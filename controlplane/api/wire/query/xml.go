package query

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/bounded"
)

// maxElements has room for Route 53's largest batch of changes. An element costs more than a value of JSON.
const maxElements = 30_000

// ParseXML builds the tree of an XML document whose root element has the given name. No body is an empty document.
// Sibling elements with the same name become one node of the kind List. Namespaces and attributes are ignored, except for
// the xsi:type of S3's Grantee. A document type declaration is refused, so there are no entities besides XML's own five.
func ParseXML(body []byte, rootName string) (*Node, error) {
	if err := bounded.CheckXML(body, maxElements); err != nil {
		return nil, malformed(err.Error())
	}
	p := xmlParser{d: xml.NewDecoder(bytes.NewReader(bytes.TrimPrefix(body, []byte("\uFEFF"))))}
	top := &Node{Kind: Element}
	if err := p.content(top, 0); err != nil {
		return nil, malformed(err.Error())
	}
	root := top.Kid(rootName)
	switch {
	case len(top.kids) == 0 && isSpace(top.Value):
		root = &Node{}
	case root == nil || root.Kind == List || len(top.kids) > 1 || !isSpace(root.Value):
		return nil, malformed(fmt.Sprintf("it must be one element named %q that contains only elements", rootName))
	}
	root.Name, root.Kind, root.Value, root.HasValue = "", Map, "", true
	root.parent = nil
	return root, nil
}

type xmlParser struct{ d *xml.Decoder }

// content reads the text or the children of the element n, and its end tag.
func (p *xmlParser) content(n *Node, depth int) error {
	var text strings.Builder
	for {
		t, err := p.d.Token()
		if depth == 0 && errors.Is(err, io.EOF) {
			t = xml.EndElement{}
		} else if err != nil {
			return err
		}
		switch t := t.(type) {
		case xml.CharData:
			text.Write(t)
		case xml.StartElement:
			if err := p.child(n, t, depth+1); err != nil {
				return err
			}
		case xml.EndElement:
			if len(n.kids) == 0 {
				n.Value = text.String()
			} else if !isSpace(text.String()) {
				return errors.New("it has text beside elements")
			}
			return nil
		}
	}
}

func (p *xmlParser) child(parent *Node, start xml.StartElement, depth int) error {
	if depth > MaxDepth {
		return fmt.Errorf("more than %d levels of nesting", MaxDepth)
	}
	name := start.Name.Local
	k := &Node{Name: name, Kind: Element, HasValue: true}
	for _, a := range start.Attr {
		if name == "Grantee" && a.Name.Local == "type" && len(k.kids) == 0 {
			k.attach(&Node{Name: "xsi:type", Kind: Element, Value: a.Value, HasValue: true})
		}
	}
	if err := p.content(k, depth); err != nil {
		return err
	}
	list := parent.Kid(name)
	if list == nil {
		return parent.add(k)
	}
	if list.Kind != List {
		first := *list
		first.Name = "1"
		for _, k := range first.kids {
			k.parent = &first
		}
		*list = Node{Name: name, Kind: List, HasValue: true, parent: parent}
		list.attach(&first)
	}
	k.Name = strconv.Itoa(len(list.kids) + 1)
	return list.add(k)
}

func isSpace(s string) bool { return strings.Trim(s, " \t\r\n") == "" }

// elementItems returns the items of a list in XML. wrap is the name of the items. It is empty if the list is flattened:
// n is then the item itself.
func (d *Decoder) elementItems(n *Node, wrap string) []*Node {
	if wrap == "" {
		return []*Node{n}
	}
	if !isSpace(n.Value) {
		d.fail(malformed(fmt.Sprintf("%s must contain elements named %s", n.Path(), wrap)))
		return nil
	}
	for _, k := range n.kids {
		if k.Name != wrap {
			d.Unknown(k)
			return nil
		}
	}
	if len(n.kids) == 1 && n.kids[0].Kind == List {
		return n.kids[0].kids
	}
	return n.kids
}

// ParsePayload builds the tree of a request whose whole body is one member: an XML document, or text.
func ParsePayload(body []byte, member string, isXML bool) (*Node, error) {
	root := &Node{Kind: Map, HasValue: true}
	if len(body) == 0 {
		return root, nil
	}
	k := &Node{Kind: Text, Value: string(body), HasValue: true}
	if isXML {
		var err error
		if k, err = ParseXML(body, member); err != nil {
			return nil, err
		}
	}
	k.Name = member
	return root, root.add(k)
}
