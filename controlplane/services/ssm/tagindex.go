package ssm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/nodes"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.ParametersByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[parameterARN(row.Account, row.Region, row.Name)] = row.Tags
		}
		nodes.ListTagged(c, all)
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		kind, id := taggedResource(t)
		list := kit.TagList(tags, func(key, value *string) *ssm.Tag { return &ssm.Tag{Key: key, Value: value} })
		return t.Run("ssm:AddTagsToResource", &ssm.AddTagsToResourceRequest{ResourceType: &kind, ResourceId: &id, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		kind, id := taggedResource(t)
		return t.Run("ssm:RemoveTagsFromResource", &ssm.RemoveTagsFromResourceRequest{ResourceType: &kind, ResourceId: &id, TagKeys: keys})
	},
}

// taggedResource returns the ResourceType and ResourceId by which the tag actions know a resource.
func taggedResource(t kit.TagTarget) (kind, id string) {
	if prefix, name := t.Parsed().Split(); nodes.TaggedKinds[prefix] != "" {
		return nodes.TaggedKinds[prefix], name
	}
	return ssm.ResourceTypeForTaggingParameter, t.ARN
}
