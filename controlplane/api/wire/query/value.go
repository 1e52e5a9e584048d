package query

import (
	"maps"
	"slices"
	"strconv"
)

// FromValue builds the tree of nested maps (map[string]any), lists ([]any) and strings. As in a form, a string can stand
// for any scalar.
func FromValue(value any) *Node {
	n := &Node{HasValue: true}
	add := func(name string, value any) {
		k := FromValue(value)
		k.Name = name
		n.attach(k)
	}

	switch value := value.(type) {
	case map[string]any:
		n.Kind = Map
		for _, name := range slices.Sorted(maps.Keys(value)) {
			add(name, value[name])
		}
	case []any:
		n.Kind = List
		for i, item := range value {
			add(strconv.Itoa(i+1), item)
		}
	case string:
		n.Value = value
	}
	return n
}
