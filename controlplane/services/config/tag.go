package config

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var tagRule = kit.TagRule{Invalid: "ValidationException", TooMany: "TooManyTagsException"}

func noResource(name string) error {
	return apierr.New("ResourceNotFoundException", "The resource '%.200s' does not exist.", name)
}

var (
	ruleTags = kit.Taggable[model.ConfigRule]{
		Rule: tagRule, Table: store.ConfigRules, Tags: func(r *model.ConfigRule) *model.Tags { return &r.Tags },
		Find: func(c *action.Call, name string) (*model.ConfigRule, error) {
			for r := range store.ConfigRules.Prefix(c, under(c.Owner(), "")) {
				if r.ARN() == name {
					return r, nil
				}
			}
			return nil, noResource(name)
		},
	}
	recorderTags = kit.Taggable[model.Recorder]{
		Rule: tagRule, Table: store.Recorders, Tags: func(r *model.Recorder) *model.Tags { return &r.Tags },
		Find: func(c *action.Call, name string) (*model.Recorder, error) {
			if r := recorderOf(c, c.Owner()); r.Name != "" && r.ARN() == name {
				return r, nil
			}
			return nil, noResource(name)
		},
	}
)

func taggable(resource string) kit.TagActions {
	if strings.Contains(resource, ":configuration-recorder/") {
		return recorderTags
	}
	return ruleTags
}

func tagList(tags model.Tags) []*api.Tag {
	return kit.TagList(tags, func(key, value *string) *api.Tag { return &api.Tag{Key: key, Value: value} })
}

func listTags(c *action.Call, in *api.ListTagsForResourceRequest) (*api.ListTagsForResourceResponse, error) {
	tags, missing := taggable(*in.ResourceArn).Get(c, *in.ResourceArn)
	rows, next, err := page(c, in.Limit, in.NextToken, kit.Sorted("ListTags", tagList(tags), func(t *api.Tag) string { return *t.Key }))
	return &api.ListTagsForResourceResponse{Tags: append([]*api.Tag{}, rows...), NextToken: next}, cmp.Or(missing, err)
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		if r := recorderOf(c, c.Owner()); r.Name != "" {
			all[r.ARN()] = r.Tags
		}
		for r := range store.ConfigRules.Prefix(c, under(c.Owner(), "")) {
			all[r.ARN()] = r.Tags
		}
	},
}
