package autoscaling

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for g := range ownGroups(c) {
			tags := model.Tags{}
			for _, t := range g.Tags {
				tags[t.Key] = t.Value
			}
			all[groupARN(g)] = tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *autoscaling.Tag { return requestTag(t, key, value) })
		return t.Run("autoscaling:CreateOrUpdateTags", &autoscaling.CreateOrUpdateTagsType{Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		list := kit.Map(keys, func(key string) *autoscaling.Tag { return requestTag(t, &key, nil) })
		return t.Run("autoscaling:DeleteTags", &autoscaling.DeleteTagsType{Tags: list})
	},
}

// requestTag returns a tag of a group. An existing tag keeps PropagateAtLaunch, and a new tag is not propagated.
func requestTag(t kit.TagTarget, key, value *string) *autoscaling.Tag {
	_, name, _ := strings.Cut(t.ARN, ":autoScalingGroupName/")
	g, _ := groupNamed(t.Call, name) // the action reports the error
	propagate := slices.ContainsFunc(ptr.Val(g).Tags, func(old model.ScalingTag) bool { return old.Key == *key && old.Propagate })
	return &autoscaling.Tag{ResourceId: &name, Key: key, Value: value, PropagateAtLaunch: &propagate}
}
