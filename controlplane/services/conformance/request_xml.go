package conformance

import (
	"fmt"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// A request to a REST-XML service is written as JSON in which each key is an element, and a list repeats its key's element.

func appendElement(b []byte, name string, value any) []byte {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			b = appendElement(b, name, item)
		}
		return b
	case map[string]any:
		b = append(b, "<"+name+">"...)
		for _, key := range slices.Sorted(maps.Keys(v)) {
			b = appendElement(b, key, v[key])
		}
		return append(b, "</"+name+">"...)
	}
	return xmlenc.Text(b, "<"+name+">", fmt.Sprint(value))
}

func readElements(body []byte, root string) map[string]any {
	tree, err := query.ParseXML(body, root)
	if err != nil {
		panic(err) // it came from the client's own library
	}
	return valueOf(tree).(map[string]any)
}

func valueOf(n *query.Node) any {
	if n.Kind == query.Element && len(n.Kids()) == 0 {
		return n.Value
	}
	var items []any
	members := map[string]any{}
	for _, k := range n.Kids() {
		members[k.Name] = valueOf(k)
		items = append(items, members[k.Name])
	}
	if n.Kind == query.List {
		return items
	}
	return members
}
