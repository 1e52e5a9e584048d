package kms

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
)

var tagRule = kit.TagRule{Invalid: "TagException", TooMany: "LimitExceededException"}

// resourceTags is the service's Tags. Aliases have no tags.
func resourceTags(c *action.Call, a arn.ARN) model.Tags {
	if k := envelope.Find(c, c.Account, c.Region, a.String()); k != nil && k.ARN() == a.String() {
		return k.Tags
	}
	return nil
}

func (a *API) tagResource(c *action.Call, in *kms.TagResourceRequest) (*kms.TagResourceResult, error) {
	return nil, edit(c, in.KeyId, func(k *model.KMSKey) (err error) {
		k.Tags, err = tagRule.Add(k.Tags, in.RequestTags())
		return err
	})
}

func (a *API) untagResource(c *action.Call, in *kms.UntagResourceRequest) (*kms.UntagResourceResult, error) {
	return nil, edit(c, in.KeyId, func(k *model.KMSKey) error {
		k.Tags = tagRule.Remove(k.Tags, in.RemovedTagKeys())
		return nil
	})
}

func (a *API) listResourceTags(c *action.Call, in *kms.ListResourceTagsRequest) (*kms.ListResourceTagsResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	all := kit.TagList(k.Tags, func(key, value *string) *kms.Tag { return &kms.Tag{TagKey: key, TagValue: value} })
	rows, next, more, err := page(c, in.Limit, in.Marker, 50, kit.Listing[*kms.Tag]{
		Name: "ListResourceTags" + k.ID, Rows: slices.Values(all), Key: func(t *kms.Tag) string { return *t.TagKey },
	})
	return &kms.ListResourceTagsResponse{Tags: append([]*kms.Tag{}, rows...), NextMarker: next, Truncated: more}, err
}
