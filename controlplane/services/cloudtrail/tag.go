package cloudtrail

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var tagRule = kit.TagRule{Invalid: "InvalidTagParameterException", TooMany: "TagsLimitExceededException"}

var taggable = kit.Taggable[model.Trail]{
	Rule: tagRule, Table: store.Trails, Find: find,
	Tags: func(row *model.Trail) *model.Tags { return &row.Tags },
}

func (a *API) removeTags(c *action.Call, in *cloudtrail.RemoveTagsRequest) (*cloudtrail.RemoveTagsResponse, error) {
	next, err := find(c, *in.ResourceId)
	if err != nil {
		return nil, err
	}
	next.Tags = tagRule.Remove(next.Tags, kit.Map(in.TagsList, func(t *cloudtrail.Tag) string { return *t.Key }))
	return nil, store.Trails.Put(c.Tx, next)
}

func (a *API) listTags(c *action.Call, in *cloudtrail.ListTagsRequest) (*cloudtrail.ListTagsResponse, error) {
	out := &cloudtrail.ListTagsResponse{ResourceTagList: []*cloudtrail.ResourceTag{}}
	for _, id := range in.ResourceIdList {
		t, err := find(c, id)
		if err != nil {
			return nil, err
		}
		tags := kit.TagList(t.Tags, func(key, value *string) *cloudtrail.Tag { return &cloudtrail.Tag{Key: key, Value: value} })
		out.ResourceTagList = append(out.ResourceTagList, &cloudtrail.ResourceTag{ResourceId: &id, TagsList: tags})
	}
	return out, nil
}
