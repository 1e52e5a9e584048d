package client

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Filter returns a filter of EC2. Its values can have the wildcards * and ?.
func Filter(name string, values ...string) *gen.Filter {
	return &gen.Filter{Name: &name, Values: values}
}

// Literal escapes the wildcards in the value of a filter.
var Literal = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`).Replace

// Tag returns the value of one of a resource's tags, or "".
func Tag(tags []*gen.Tag, key string) string {
	for _, t := range tags {
		if ptr.Val(t.Key) == key {
			return ptr.Val(t.Value)
		}
	}
	return ""
}

// Tags returns tags for a request, in the order of their keys. It leaves out the tags without a value.
func Tags(tags map[string]string) (out []*gen.Tag) {
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		if value := tags[key]; value != "" {
			out = append(out, &gen.Tag{Key: &key, Value: &value})
		}
	}
	return out
}

// TagSpecs returns the tags for a new resource of a type, or nil if there are none.
func TagSpecs(resourceType string, tags map[string]string) []*gen.TagSpecification {
	if list := Tags(tags); len(list) > 0 {
		return []*gen.TagSpecification{{ResourceType: &resourceType, Tags: list}}
	}
	return nil
}

// Instances returns all instances that match the filters.
func (c *Client) Instances(ctx context.Context, filters ...*gen.Filter) ([]*gen.Instance, error) {
	in := &gen.DescribeInstancesRequest{Filters: filters, MaxResults: new(int64(1000))}
	return All(ctx, c, in, func(page *gen.DescribeInstancesResult) (out []*gen.Instance) {
		for _, r := range page.Reservations {
			out = append(out, r.Instances...)
		}
		return out
	})
}
