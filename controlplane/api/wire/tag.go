package wire

import (
	"maps"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Tag is a tag of a request, whatever the service calls its members.
type Tag = query.Tag

// Tagging is implemented by the generated requests that carry tags.
type Tagging interface{ RequestTags() []Tag }

// Untagging is implemented by the generated requests that remove tags by key.
type Untagging interface{ RemovedTagKeys() []string }

// tagSource finds the tags of one service's resources.
type tagSource[C any] struct {
	ownKey string
	tags   func(C, arn.ARN) map[string]string
}

// TagsOf says how to find the tags of a service's resources. ownKey is the service's own name for aws:ResourceTag, or empty.
func (r *Registry[C]) TagsOf(s *Service, ownKey string, tags func(C, arn.ARN) map[string]string) {
	r.tags[s.Policy] = tagSource[C]{ownKey, tags}
}

// WithResourceTags returns resources with the condition keys of the tags that they have, and with their resource policies.
func (r *Registry[C]) WithResourceTags(c C, resources []Resource) []Resource {
	out := make([]Resource, len(resources))
	for i, res := range resources {
		res.Keys = cloneKeys(res.Keys) // services share one map among resources
		a, _ := arn.Parse(res.ARN)
		if source, ok := r.tags[a.Service]; ok {
			for key, value := range source.tags(c, a) {
				res.Keys["aws:ResourceTag/"+key] = []string{value}
				if source.ownKey != "" {
					res.Keys[source.ownKey+"/"+key] = []string{value}
				}
			}
		}
		if find := r.policies[a.Service]; find != nil {
			res.Owner, res.Policy = find(c, a)
		}
		out[i] = res
	}
	return out
}

func cloneKeys(keys map[string][]string) map[string][]string {
	out := make(map[string][]string, len(keys))
	maps.Copy(out, keys)
	return out
}

// setRequestTags sets aws:RequestTag and aws:TagKeys on the resources that belong to the request's own service.
// It skips a resource that has aws:TagKeys already: its tags come from elsewhere too, such as a launch template.
func setRequestTags(s *Service, in Input, resources []Resource) {
	var tags []Tag
	if in, ok := in.(Tagging); ok {
		tags = in.RequestTags()
	}
	var removed []string
	if in, ok := in.(Untagging); ok {
		removed = in.RemovedTagKeys()
	}
	for _, res := range resources {
		if (res.Action != "" && !strings.HasPrefix(res.Action, s.Policy+":")) || res.Keys["aws:TagKeys"] != nil {
			continue
		}
		a, _ := arn.Parse(res.ARN)
		resourceType, _ := a.Split()
		keys := removed[:len(removed):len(removed)]
		for _, t := range tags {
			if t.ResourceType == "" || t.ResourceType == resourceType {
				keys = append(keys, ptr.Val(t.Key))
				res.Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
			}
		}
		if len(keys) > 0 {
			res.Keys["aws:TagKeys"] = keys
		}
	}
}
