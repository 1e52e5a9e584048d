package dlm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/arn"
	"github.com/micacloud/mica/internal/ptr"
)

var tagRule = kit.TagRule{Invalid: "InvalidRequestException"}

func tagsOf(c *action.Call, resource arn.ARN) model.Tags {
	p, _ := find(c, idOf(c, resource.String()))
	return ptr.Val(p).Tags
}

func tagResource(c *action.Call, in *dlm.TagResourceRequest) (*dlm.TagResourceResponse, error) {
	p, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	next := *p
	if next.Tags, err = tagRule.Add(p.Tags, in.RequestTags()); err != nil {
		return nil, err
	}
	return &dlm.TagResourceResponse{}, store.LifecyclePolicies.Put(c.Tx, &next)
}

func untagResource(c *action.Call, in *dlm.UntagResourceRequest) (*dlm.UntagResourceResponse, error) {
	p, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	next := *p
	next.Tags = tagRule.Remove(p.Tags, in.TagKeys)
	return &dlm.UntagResourceResponse{}, store.LifecyclePolicies.Put(c.Tx, &next)
}

func listTags(c *action.Call, in *dlm.ListTagsForResourceRequest) (*dlm.ListTagsForResourceResponse, error) {
	p, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	return &dlm.ListTagsForResourceResponse{Tags: p.Tags}, nil
}
