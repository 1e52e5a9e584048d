package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		names := &accessOf{Call: c}
		for _, kind := range resource.Taggables() {
			for id, tags := range kind.All(c) {
				all[names.arnOf(kind.ResourceType, nameInARN(c, kind.ResourceType, id))] = tags
			}
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *gen.Tag { return &gen.Tag{Key: key, Value: value} })
		return t.Run("ec2:CreateTags", &gen.CreateTagsRequest{Resources: []string{taggedID(t)}, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		list := kit.Map(keys, func(key string) *gen.Tag { return &gen.Tag{Key: &key} })
		return t.Run("ec2:DeleteTags", &gen.DeleteTagsRequest{Resources: []string{taggedID(t)}, Tags: list})
	},
}

// nameInARN returns the last part of a resource's ARN, which is its ID for all but two types.
func nameInARN(c *action.Call, resourceType, id string) string {
	switch resourceType {
	case "key-pair":
		return store.KeyPairs.Get(c, id).Name
	case "placement-group":
		return store.PlacementGroups.Get(c, id).Name
	}
	return id
}

// taggedID reverses nameInARN.
func taggedID(t kit.TagTarget) string {
	resourceType, name := t.Parsed().Split()
	c := t.Call
	switch resourceType {
	case "key-pair":
		return ptr.Val(keyPairNamed(c, name)).ID
	case "placement-group":
		return ptr.Val(store.PlacementGroupsByName.First(c, store.Key(c.Account, c.Region, name))).ID
	}
	return name
}
