package query

import (
	"maps"
	"slices"
)

// Tag is a tag of a request, as generated RequestTags methods return it.
type Tag struct {
	Key, Value *string
	// ResourceType limits the tag to one type of resource, as EC2's TagSpecification does. Empty means all.
	ResourceType string
}

// TagsOfMap returns the tags of a request that has them as a map, in the order of their keys.
func TagsOfMap(m map[string]string) (out []Tag) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		out = append(out, Tag{Key: &key, Value: new(m[key])})
	}
	return out
}
