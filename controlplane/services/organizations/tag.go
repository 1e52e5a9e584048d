package organizations

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var tagRule = kit.TagRule{Invalid: "InvalidInputException", TooMany: "ConstraintViolationException"}

func (c caller) tags(id string) (model.Tags, error) {
	if isPolicy(id) {
		p, err := c.findPolicy(id)
		return ptr.Val(p).Tags, err
	}
	n, err := c.node("Target", id)
	return ptr.Val(n).Tags, err
}

func (c caller) changeTags(id string, add []wire.Tag, remove []string) error {
	tags, err := c.tags(id)
	if err != nil {
		return err
	}
	if tags, err = tagRule.Add(tagRule.Remove(tags, remove), add); err != nil {
		return err
	}

	if isPolicy(id) {
		p, err := c.editPolicy(id)
		if err != nil {
			return err
		}
		p.Tags = tags
		return store.ControlPolicies.Put(c.Tx, p)
	}
	if !c.isOperator() {
		return denied("Only the operator's account can tag units and accounts.")
	}
	n := *org.Node(c, id)
	n.Tags = tags
	return store.OrgNodes.Put(c.Tx, &n)
}

func tagResource(c caller, in *api.TagResourceRequest) (*api.TagResourceResult, error) {
	return nil, c.changeTags(*in.ResourceId, in.RequestTags(), nil)
}

func untagResource(c caller, in *api.UntagResourceRequest) (*api.UntagResourceResult, error) {
	return nil, c.changeTags(*in.ResourceId, nil, in.TagKeys)
}

func toTag(key, value *string) *api.Tag { return &api.Tag{Key: key, Value: value} }

func listTags(c caller, in *api.ListTagsForResourceRequest) (*api.ListTagsForResourceResponse, error) {
	tags, err := c.tags(*in.ResourceId)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOf(c, "ListTagsForResource", slices.Collect(maps.Keys(tags)), nil, in.NextToken, func(key string) *api.Tag {
		return toTag(&key, new(tags[key]))
	})
	return &api.ListTagsForResourceResponse{Tags: page, NextToken: next}, err
}

func tagsByARN(call *action.Call, resource arn.ARN) model.Tags {
	c, err := admit(call, toTeachers)
	if err != nil {
		return nil
	}
	tags, _ := c.tags(resource.Name())
	return tags
}

// tagIndex lists the organization's resources in the operator's account, which their ARNs name.
var tagIndex = kit.TagIndex{
	List: func(call *action.Call, all kit.Tagged) {
		c, err := admit(call, toOperator)
		if err != nil {
			return
		}
		for _, id := range c.nodes(func(*model.OrgNode) bool { return true }) {
			all[c.arnOf(id)] = org.Node(c, id).Tags
		}
		for p := range store.ControlPolicies.List(c) {
			all[c.arnOf(p.ID)] = p.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		return t.Run("organizations:TagResource", &api.TagResourceRequest{ResourceId: new(t.Parsed().Name()), Tags: kit.TagList(tags, toTag)})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("organizations:UntagResource", &api.UntagResourceRequest{ResourceId: new(t.Parsed().Name()), TagKeys: keys})
	},
}
