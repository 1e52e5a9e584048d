package ssm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var tagRule = kit.TagRule{Invalid: "ValidationException", TooMany: "TooManyTagsError"}

// taggable returns the tag actions for a request's ResourceType.
func taggable(kind string) kit.Taggable[model.Parameter] {
	return kit.Taggable[model.Parameter]{
		Rule: tagRule, Table: store.Parameters, Tags: func(p *model.Parameter) *model.Tags { return &p.Tags },
		Find: func(c *action.Call, id string) (*model.Parameter, error) {
			if kind != ssm.ResourceTypeForTaggingParameter {
				return nil, apierr.New("InvalidResourceType",
					"The resource type %s is not supported. Use Parameter, Document, Association, MaintenanceWindow or Automation.", kind)
			}
			if p, _, err := lookUp(c, id); err == nil {
				return p, nil
			}
			return nil, apierr.New("InvalidResourceId", "The resource ID %s is not valid. Verify that you entered the correct ID and try again.",
				apierr.Clip(id))
		},
	}
}

func (a *API) addTags(c *action.Call, in *ssm.AddTagsToResourceRequest) (*ssm.AddTagsToResourceResult, error) {
	return nil, tagActions(*in.ResourceType).Change(c, *in.ResourceId, in)
}

func (a *API) removeTags(c *action.Call, in *ssm.RemoveTagsFromResourceRequest) (*ssm.RemoveTagsFromResourceResult, error) {
	return nil, tagActions(*in.ResourceType).Change(c, *in.ResourceId, in)
}

func (a *API) listTags(c *action.Call, in *ssm.ListTagsForResourceRequest) (*ssm.ListTagsForResourceResult, error) {
	tags, err := tagActions(*in.ResourceType).Get(c, *in.ResourceId)
	list := kit.TagList(tags, func(key, value *string) *ssm.Tag { return &ssm.Tag{Key: key, Value: value} })
	return &ssm.ListTagsForResourceResult{TagList: list}, err
}
