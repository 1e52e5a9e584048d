package dlm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var tagRule = kit.TagRule{Invalid: "InvalidRequestException"}

var taggable = kit.Taggable[model.LifecyclePolicy]{
	Rule: tagRule, Table: store.LifecyclePolicies,
	Find: func(c *action.Call, reference string) (*model.LifecyclePolicy, error) {
		return find(c, idOf(c, reference))
	},
	Tags: func(row *model.LifecyclePolicy) *model.Tags { return &row.Tags },
}

func tagResource(c *action.Call, in *dlm.TagResourceRequest) (*dlm.TagResourceResponse, error) {
	return nil, taggable.Change(c, *in.ResourceArn, in)
}

func untagResource(c *action.Call, in *dlm.UntagResourceRequest) (*dlm.UntagResourceResponse, error) {
	return nil, taggable.Change(c, *in.ResourceArn, in)
}

func listTags(c *action.Call, in *dlm.ListTagsForResourceRequest) (*dlm.ListTagsForResourceResponse, error) {
	tags, err := taggable.Get(c, *in.ResourceArn)
	return &dlm.ListTagsForResourceResponse{Tags: tags}, err
}
