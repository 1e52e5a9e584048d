package tagging

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/tagging"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// AWS's page sizes.
const (
	resourcesPerPage               = 100
	textsPerPage                   = 1000
	minTagsPerPage, maxTagsPerPage = 100, 500
)

// page returns a page of texts in order. In this API, an empty token stands for the first page and follows the last page.
func page(c *action.Call, listing string, texts []string, size int64, token *string) ([]string, *string, error) {
	if ptr.Val(token) == "" {
		token = nil
	}
	slices.Sort(texts)
	rows, next, err := kit.Page(c, kit.Pager{Max: size, Invalid: invalidParameter}, nil, token, kit.Listing[string]{
		Name: listing, Rows: slices.Values(slices.Compact(slices.Clone(texts))),
		Key: func(text string) string { return "=" + text }, // a tag's value can be empty, but a page key cannot
	})
	return append([]string{}, rows...), new(ptr.Val(next)), err
}

func checkGetResources(in *tagging.GetResourcesInput) error {
	size, tags := ptr.Or(in.ResourcesPerPage, resourcesPerPage), ptr.Or(in.TagsPerPage, minTagsPerPage)
	paged := in.ResourcesPerPage != nil || in.TagsPerPage != nil || ptr.Val(in.PaginationToken) != ""
	switch {
	case len(in.ResourceARNList) > 0 && (paged || len(in.TagFilters)+len(in.ResourceTypeFilters) > 0):
		return invalid("ResourceARNList cannot be combined with filters or pagination.")
	case size < 1 || size > resourcesPerPage:
		return invalid("ResourcesPerPage must be between 1 and %d.", resourcesPerPage)
	case tags < minTagsPerPage || tags > maxTagsPerPage:
		return invalid("TagsPerPage must be between %d and %d.", minTagsPerPage, maxTagsPerPage)
	case len(in.ResourceTypeFilters) > resourcesPerPage:
		return invalid("A request can have at most %d resource type filters.", resourcesPerPage)
	case slices.ContainsFunc(in.TagFilters, func(f *tagging.TagFilter) bool { return f == nil || f.Key == nil }):
		return invalid("Each tag filter needs a Key.")
	}
	return nil
}

func (a api) getResources(c *action.Call, in *tagging.GetResourcesInput) (*tagging.GetResourcesOutput, error) {
	services, err := servicesOf(in.ResourceARNList)
	if err := cmp.Or(err, checkGetResources(in)); err != nil {
		return nil, err
	}
	for _, filter := range in.ResourceTypeFilters {
		service, _, _ := strings.Cut(filter, ":")
		services = append(services, service)
	}
	all := a.env.Tagged(c, services...)
	maps.DeleteFunc(all, func(resource string, tags model.Tags) bool { return !selects(in, resource, tags) })
	found := slices.Collect(maps.Keys(all))
	rows, next, err := page(c, "GetResources", found, ptr.Or(in.ResourcesPerPage, resourcesPerPage), in.PaginationToken)
	if in.TagsPerPage != nil && len(rows) > 0 {
		rows, next, err = page(c, "GetResources", found, countFitting(all, rows, *in.TagsPerPage), in.PaginationToken)
	}
	list := kit.Map(rows, func(resource string) *tagging.ResourceTagMapping {
		tags := kit.TagList(all[resource], func(key, value *string) *tagging.Tag { return &tagging.Tag{Key: key, Value: value} })
		return &tagging.ResourceTagMapping{ResourceARN: &resource, Tags: tags}
	})
	return &tagging.GetResourcesOutput{ResourceTagMappingList: list, PaginationToken: next}, err
}

// countFitting returns how many of the first resources have at most limit tags together.
func countFitting(all kit.Tagged, resources []string, limit int64) (n int64) {
	for _, resource := range resources {
		if limit -= int64(len(all[resource])); limit >= 0 {
			n++
		}
	}
	return max(n, 1)
}

// selects reports whether a request asks for a resource. As at AWS, it does not find resources that have no tags.
func selects(in *tagging.GetResourcesInput, resource string, tags model.Tags) bool {
	if len(tags) == 0 || (len(in.ResourceARNList) > 0 && !slices.Contains(in.ResourceARNList, resource)) {
		return false
	}
	for _, f := range in.TagFilters {
		if value, ok := tags[*f.Key]; !ok || (len(f.Values) > 0 && !slices.Contains(f.Values, value)) {
			return false
		}
	}
	return len(in.ResourceTypeFilters) == 0 || slices.ContainsFunc(in.ResourceTypeFilters, func(f string) bool { return hasType(resource, f) })
}

// implicitTypes are the types of the resources whose ARNs name none.
var implicitTypes = map[string]string{"s3": "bucket", "servicequotas": "quota", "sns": "topic", "sqs": "queue"}

// hasType matches a filter such as "ec2", "ec2:instance" or "elasticloadbalancing:loadbalancer/app".
func hasType(resource, filter string) bool {
	a, _ := arn.Parse(resource)
	service, kind, _ := strings.Cut(filter, ":")
	return a.Service == service &&
		(kind == "" || kind == implicitTypes[service] || strings.HasPrefix(a.Resource, kind+"/") || strings.HasPrefix(a.Resource, kind+":"))
}

func (a api) getKeys(c *action.Call, in *tagging.GetTagKeysInput) (*tagging.GetTagKeysOutput, error) {
	var keys []string
	for _, tags := range a.env.Tagged(c) {
		keys = slices.AppendSeq(keys, maps.Keys(tags))
	}
	keys, next, err := page(c, "GetTagKeys", keys, textsPerPage, in.PaginationToken)
	return &tagging.GetTagKeysOutput{TagKeys: keys, PaginationToken: next}, err
}

func (a api) getValues(c *action.Call, in *tagging.GetTagValuesInput) (*tagging.GetTagValuesOutput, error) {
	var values []string
	for _, tags := range a.env.Tagged(c) {
		if value, ok := tags[*in.Key]; ok {
			values = append(values, value)
		}
	}
	values, next, err := page(c, "GetTagValues"+*in.Key, values, textsPerPage, in.PaginationToken)
	return &tagging.GetTagValuesOutput{TagValues: values, PaginationToken: next}, err
}
