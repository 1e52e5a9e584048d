package servicequotas

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var tagRule = kit.TagRule{Invalid: "IllegalArgumentException", TooMany: "TooManyTagsException"}

// byARN returns the caller's quota that an ARN names.
func (a *API) byARN(c *action.Call, resource string) (*quota.Quota, error) {
	rest, ok := strings.CutPrefix(resource, c.ARN("servicequotas", ""))
	service, code, _ := strings.Cut(rest, "/")
	if !ok {
		return nil, noSuch("The request failed because the specified resource does not exist: %s.", apierr.Clip(resource))
	}
	return a.find(service, code)
}

func tagsOf(c *action.Call, q *quota.Quota) model.Tags {
	return ptr.Val(quota.Row(c, c.Account, c.Region, q)).Tags
}

func (a *API) resourceTags(c *action.Call, resource arn.ARN) model.Tags {
	if q, err := a.byARN(c, resource.String()); err == nil {
		return tagsOf(c, q)
	}
	return nil
}

func (a *API) tag(c *action.Call, in *servicequotas.TagResourceRequest) (*servicequotas.TagResourceResponse, error) {
	q, err := a.byARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	tags, err := tagRule.Add(tagsOf(c, q), in.RequestTags())
	if err != nil {
		return nil, err
	}
	return nil, quota.Change(c.Tx, c.Account, c.Region, q, func(row *model.Quota) { row.Tags = tags })
}

func (a *API) untag(c *action.Call, in *servicequotas.UntagResourceRequest) (*servicequotas.UntagResourceResponse, error) {
	q, err := a.byARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	return nil, quota.Change(c.Tx, c.Account, c.Region, q, func(row *model.Quota) { row.Tags = tagRule.Remove(row.Tags, in.RemovedTagKeys()) })
}

func (a *API) listTags(c *action.Call, in *servicequotas.ListTagsForResourceRequest) (*servicequotas.ListTagsForResourceResponse, error) {
	q, err := a.byARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	tags := kit.TagList(tagsOf(c, q), func(key, value *string) *servicequotas.Tag { return &servicequotas.Tag{Key: key, Value: value} })
	return &servicequotas.ListTagsForResourceResponse{Tags: tags}, nil
}
