package route53

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

type taggable interface {
	Change(c *action.Call, id string, in wire.Input) error
	Get(c *action.Call, id string) (model.Tags, error)
}

var tagRule = kit.TagRule{Invalid: "InvalidInput"}

// taggables has an entry for each value of TagResourceType.
var taggables = map[string]taggable{
	kindZone: kit.Taggable[model.HostedZone]{
		Rule: tagRule, Table: store.HostedZones, Find: findZone, Tags: func(z *model.HostedZone) *model.Tags { return &z.Tags },
	},
	kindCheck: kit.Taggable[model.DNSHealthCheck]{
		Rule: tagRule, Table: store.DNSHealthChecks, Tags: func(h *model.DNSHealthCheck) *model.Tags { return &h.Tags },
		Find: func(c *action.Call, id string) (*model.DNSHealthCheck, error) {
			return findCheck(c, bareID(kindCheck, id))
		},
	},
}

func registerTags(r *kit.Registry) {
	wire.Handle(r, writes("ChangeTagsForResource", "tag"), changeTags)
	wire.Handle(r, reads("ListTagsForResource", "tag"), listTags)
	wire.Handle(r, reads("ListTagsForResources", "tag"), listTagsOfMany)
}

// tagsOf implements kit.Service.Tags.
func tagsOf(c *action.Call, resource arn.ARN) (tags model.Tags) {
	if kind, id := resource.Split(); taggables[kind] != nil {
		tags, _ = taggables[kind].Get(c, id)
	}
	return tags
}

func changeTags(c *action.Call, in *route53.ChangeTagsForResourceRequest) (*route53.ChangeTagsForResourceResponse, error) {
	return nil, taggables[*in.ResourceType].Change(c, *in.ResourceId, in)
}

func tagSet(c *action.Call, kind, id string) (*route53.ResourceTagSet, error) {
	tags, err := taggables[kind].Get(c, id)
	list := kit.TagList(tags, func(key, value *string) *route53.Tag { return &route53.Tag{Key: key, Value: value} })
	return &route53.ResourceTagSet{ResourceType: &kind, ResourceId: new(bareID(kind, id)), Tags: list}, err
}

func listTags(c *action.Call, in *route53.ListTagsForResourceRequest) (*route53.ListTagsForResourceResponse, error) {
	set, err := tagSet(c, *in.ResourceType, *in.ResourceId)
	return &route53.ListTagsForResourceResponse{ResourceTagSet: set}, err
}

func listTagsOfMany(c *action.Call, in *route53.ListTagsForResourcesRequest) (*route53.ListTagsForResourcesResponse, error) {
	out := new(route53.ListTagsForResourcesResponse)
	for _, id := range in.ResourceIds {
		set, err := tagSet(c, *in.ResourceType, id)
		if err != nil {
			return nil, err
		}
		out.ResourceTagSets = append(out.ResourceTagSets, set)
	}
	return out, nil
}
