package bounded

import (
	"fmt"

	"go.yaml.in/yaml/v3"
)

// maxKeys limits a mapping, because decoding compares every key with every other.
const maxKeys = 1000

// CheckYAML returns an error unless a parsed document is safe to decode. An alias counts as often as it is used. A repeated
// key is refused here, because decoding would build an error for each pair of equal keys.
func CheckYAML(root *yaml.Node) error {
	values := 0
	return checkNode(root, 0, &values)
}

func checkNode(n *yaml.Node, depth int, values *int) error {
	switch *values++; {
	case *values > MaxValues:
		return errTooMany
	case depth > MaxDepth:
		return errTooDeep
	case n.Kind == yaml.AliasNode:
		return checkNode(n.Alias, depth+1, values)
	case n.Kind == yaml.MappingNode:
		if err := checkKeys(n); err != nil {
			return err
		}
	}
	for _, child := range n.Content {
		if err := checkNode(child, depth+1, values); err != nil {
			return err
		}
	}
	return nil
}

func checkKeys(mapping *yaml.Node) error {
	if len(mapping.Content) > 2*maxKeys {
		return fmt.Errorf("line %d: a mapping has more than %d keys", mapping.Line, maxKeys)
	}
	seen := map[string]bool{}
	for i := 0; i < len(mapping.Content); i += 2 {
		key := mapping.Content[i]
		if seen[key.Value] {
			return fmt.Errorf("line %d: the key %.100q is repeated", key.Line, key.Value)
		}
		seen[key.Value] = true
	}
	return nil
}
