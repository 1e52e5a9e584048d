package ssm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

var tagRule = kit.TagRule{Invalid: "ValidationException", TooMany: "TooManyTagsError"}

// tagged returns the parameter that a request on tags is about.
func tagged(c *action.Call, kind, id string) (*model.Parameter, error) {
	if kind != ssm.ResourceTypeForTaggingParameter {
		return nil, apierr.New("InvalidResourceType", "The resource type %s is not supported. Only a Parameter has tags here.", kind)
	}
	name, _ := split(c, id)
	p := find(c, name)
	if p == nil {
		return nil, apierr.New("InvalidResourceId", "The resource ID %s is not valid. Verify that you entered the correct ID and try again.", apierr.Clip(id))
	}
	return p, nil
}

func (a *API) addTags(c *action.Call, in *ssm.AddTagsToResourceRequest) (*ssm.AddTagsToResourceResult, error) {
	p, err := tagged(c, *in.ResourceType, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	next := *p
	if next.Tags, err = tagRule.Add(p.Tags, in.RequestTags()); err != nil {
		return nil, err
	}
	return nil, store.Parameters.Put(c.Tx, &next)
}

func (a *API) removeTags(c *action.Call, in *ssm.RemoveTagsFromResourceRequest) (*ssm.RemoveTagsFromResourceResult, error) {
	p, err := tagged(c, *in.ResourceType, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	next := *p
	next.Tags = tagRule.Remove(p.Tags, in.RemovedTagKeys())
	return nil, store.Parameters.Put(c.Tx, &next)
}

func (a *API) listTags(c *action.Call, in *ssm.ListTagsForResourceRequest) (*ssm.ListTagsForResourceResult, error) {
	p, err := tagged(c, *in.ResourceType, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	tags := kit.TagList(p.Tags, func(key, value *string) *ssm.Tag { return &ssm.Tag{Key: key, Value: value} })
	return &ssm.ListTagsForResourceResult{TagList: tags}, nil
}
