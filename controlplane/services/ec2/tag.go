package ec2

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Limits on tags (EC2 user guide, "Tag your resources").
const (
	maxTaggedResources  = 1000   // of one request
	tagResourceKeySplit = "\x1f" // sorts before all characters of ids and keys
)

func (a *API) registerTags(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateTags", Resource: "*", Mutates: true}, a.createTags)
	wire.Handle(r, wire.Spec{Name: "DeleteTags", Resource: "*", Mutates: true}, a.deleteTags)
	wire.Handle(r, wire.Spec{Name: "DescribeTags"}, a.describeTags)
	wire.Check(r, "CreateTags", checkCreateTags)
	wire.Check(r, "DeleteTags", checkDeleteTags)
}

func checkCreateTags(in *gen.CreateTagsRequest) error {
	switch {
	case len(in.Resources) == 0:
		return resource.MissingParameter("resourceIdSet")
	case len(in.Tags) == 0:
		return resource.MissingParameter("tagSet")
	}
	return resource.CheckTags(in.Tags)
}

func checkDeleteTags(in *gen.DeleteTagsRequest) error {
	if len(in.Resources) == 0 {
		return resource.MissingParameter("resourceIdSet")
	}
	return nil
}

// resolveTagged finds the tables of the resources of a tag request. All must exist.
func resolveTagged(c *action.Call, resources []string) ([]resource.Taggable, error) {
	if len(resources) > maxTaggedResources {
		return nil, apierr.New("InvalidParameterValue", "The request specifies %d resources; the limit is %d.", len(resources), maxTaggedResources)
	}
	out := make([]resource.Taggable, len(resources))
	for i, id := range resources {
		k := slices.IndexFunc(resource.Taggables(), func(t resource.Taggable) bool { return t.Kind.Check(id) == nil })
		if k < 0 {
			return nil, apierr.New("InvalidID", "The ID '%s' is not valid", apierr.Clip(id))
		}
		out[i] = resource.Taggables()[k]
		if _, ok := out[i].Get(c, id); !ok {
			return nil, out[i].Kind.NotFound(id)
		}
	}
	return out, nil
}

func (a *API) createTags(c *action.Call, in *gen.CreateTagsRequest) (*gen.CreateTagsResult, error) {
	if err := checkCreateTags(in); err != nil {
		return nil, err
	}
	tables, err := resolveTagged(c, in.Resources)
	if err != nil {
		return nil, err
	}
	for i, id := range in.Resources {
		old, _ := tables[i].Get(c, id)
		tags := old.Clone()
		for _, t := range in.Tags {
			tags[*t.Key] = ptr.Val(t.Value)
		}
		if err := checkNewHardwareTags(c, id, in.Tags); err != nil {
			return nil, err
		}
		if err := a.checkNewRunLimits(c, id, tags); err != nil {
			return nil, err
		}
		if len(userTagsOf(tags)) > kit.MaxTags {
			return nil, apierr.New("TagLimitExceeded",
				"The maximum number of Tags for a resource has been reached: '%s' can have at most %d.", id, kit.MaxTags)
		}
		if maps.Equal(old, tags) {
			continue
		}
		if err := tables[i].Put(c, id, tags); err != nil {
			return nil, err
		}
	}
	return &gen.CreateTagsResult{}, nil
}

func (a *API) deleteTags(c *action.Call, in *gen.DeleteTagsRequest) (*gen.DeleteTagsResult, error) {
	if err := checkDeleteTags(in); err != nil {
		return nil, err
	}
	tables, err := resolveTagged(c, in.Resources)
	if err != nil {
		return nil, err
	}
	for _, t := range in.Tags {
		if t == nil || t.Key == nil {
			return nil, apierr.New("MissingParameter", "The request must contain the parameter key")
		}
		if err := resource.CheckNotReserved(*t.Key); err != nil {
			return nil, err
		}
	}
	for i, id := range in.Resources {
		old, _ := tables[i].Get(c, id)
		tags := old.Clone()
		if len(in.Tags) == 0 { // all that the user may delete
			maps.DeleteFunc(tags, func(k, _ string) bool { return !kit.ReservedTag(k) })
		}
		for _, t := range in.Tags {
			if v, ok := tags[*t.Key]; ok && (t.Value == nil || *t.Value == v) {
				delete(tags, *t.Key)
			}
		}
		if maps.Equal(old, tags) {
			continue
		}
		if err := tables[i].Put(c, id, tags); err != nil {
			return nil, err
		}
	}
	return &gen.DeleteTagsResult{}, nil
}

// tagRow is one tag of one resource.
type tagRow struct {
	id, resourceType, key, value string
}

func (t tagRow) sortKey() string { return t.id + tagResourceKeySplit + t.key }

var tagFilters = wire.FilterTable[tagRow]{
	Tags: func(t tagRow) map[string]string { return map[string]string{t.key: t.value} },
	Fields: map[string]func(tagRow) []string{
		"key":           func(t tagRow) []string { return []string{t.key} },
		"resource-id":   func(t tagRow) []string { return []string{t.id} },
		"resource-type": func(t tagRow) []string { return []string{t.resourceType} },
		"value":         func(t tagRow) []string { return []string{t.value} },
	},
}

func (a *API) describeTags(c *action.Call, in *gen.DescribeTagsRequest) (*gen.DescribeTagsResult, error) {
	match, err := tagFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 5, Max: 1000}.Page(store.Key("DescribeTags", c.Account, c.Region), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	var all []tagRow
	for _, t := range resource.Taggables() {
		for id, tags := range t.All(c) {
			if t.ResourceType == "image" && store.Images.Get(c.Tx, id).State == imageDeregistered {
				continue // its row stays, but the image no longer exists
			}
			for k, v := range tags {
				if row := (tagRow{id, t.ResourceType, k, v}); match(row) {
					all = append(all, row)
				}
			}
		}
	}
	slices.SortFunc(all, func(x, y tagRow) int { return strings.Compare(x.sortKey(), y.sortKey()) })
	rows, next := wire.Take(page, slices.Values(all), tagRow.sortKey, func(tagRow) bool { return true })
	to := func(t tagRow) *gen.TagDescription {
		return &gen.TagDescription{ResourceId: &t.id, ResourceType: &t.resourceType, Key: &t.key, Value: &t.value}
	}
	return &gen.DescribeTagsResult{Tags: kit.Map(rows, to), NextToken: next}, nil
}

// resourceTags returns the tags of the resource with the given ARN, if it belongs to the call's account and region.
// An image or snapshot that another account shares has no tags, because its tags are visible only to its owner.
func resourceTags(c *action.Call, a arn.ARN) model.Tags {
	resourceType, id, _ := strings.Cut(a.Resource, "/")
	ownAccount := a.Account == c.Account || (a.Account == "" && (resourceType == "image" || resourceType == "snapshot"))
	if !ownAccount || a.Region != c.Region || id == "*" { // "*" stands for a resource that does not exist yet
		return nil
	}
	switch resourceType { // the ARNs of these types contain a name instead of an id
	case "key-pair":
		if k := keyPairNamed(c, id); k != nil {
			return k.Tags
		}
		return nil
	case "placement-group":
		if g := store.PlacementGroupsByName.First(c, store.Key(c.Account, c.Region, id)); g != nil {
			return g.Tags
		}
		return nil
	}
	for _, t := range resource.Taggables() {
		if t.ResourceType == resourceType && t.Kind.Valid(id) {
			tags, _ := t.Get(c, id)
			return tags
		}
	}
	return nil
}
