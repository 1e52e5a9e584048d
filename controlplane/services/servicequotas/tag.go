package servicequotas

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/apierr"
)

// byARN returns the quota of the caller's that an ARN names.
func (a *API) byARN(c *action.Call, said string) (*quota.Quota, error) {
	rest, ok := strings.CutPrefix(said, c.ARN("servicequotas", ""))
	service, code, _ := strings.Cut(rest, "/")
	if !ok {
		return nil, noSuch("The request failed because the specified resource does not exist: %s.", apierr.Clip(said))
	}
	return a.find(service, code)
}

func tagsOf(c *action.Call, q *quota.Quota) model.Tags {
	if row := quota.Row(c, c.Account, c.Region, q); row != nil {
		return row.Tags
	}
	return nil
}

// retag changes the tags of the quota that an ARN names.
func (a *API) retag(c *action.Call, said string, change func(model.Tags) error) error {
	q, err := a.byARN(c, said)
	if err != nil {
		return err
	}
	tags := tagsOf(c, q).Clone()
	if err := change(tags); err != nil {
		return err
	}
	return quota.Change(c.Tx, c.Account, c.Region, q, func(row *model.Quota) { row.Tags = tags })
}

func (a *API) tag(c *action.Call, in *servicequotas.TagResourceRequest) (*servicequotas.TagResourceResponse, error) {
	return nil, a.retag(c, *in.ResourceARN, func(tags model.Tags) error {
		for _, t := range in.Tags {
			if *t.Key == "" || strings.HasPrefix(strings.ToLower(*t.Key), "aws:") || utf8.RuneCountInString(*t.Key) > 128 || utf8.RuneCountInString(*t.Value) > 256 {
				return invalid("The tag %q is not valid: a key has 1 to 128 characters and does not begin with aws:, a value has 256 at most.", apierr.Clip(*t.Key))
			}
			tags[*t.Key] = *t.Value
		}
		if len(tags) > 50 {
			return apierr.New("TooManyTagsException", "The quota would have %d tags. The most that it may have is 50.", len(tags))
		}
		return nil
	})
}

func (a *API) untag(c *action.Call, in *servicequotas.UntagResourceRequest) (*servicequotas.UntagResourceResponse, error) {
	return nil, a.retag(c, *in.ResourceARN, func(tags model.Tags) error {
		maps.DeleteFunc(tags, func(key, _ string) bool { return slices.Contains(in.TagKeys, key) })
		return nil
	})
}

func (a *API) listTags(c *action.Call, in *servicequotas.ListTagsForResourceRequest) (*servicequotas.ListTagsForResourceResponse, error) {
	q, err := a.byARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	out, tags := &servicequotas.ListTagsForResourceResponse{Tags: []*servicequotas.Tag{}}, tagsOf(c, q)
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		out.Tags = append(out.Tags, &servicequotas.Tag{Key: &key, Value: new(tags[key])})
	}
	return out, nil
}

// registerResources says for policies which quota a request names.
func (a *API) registerResources(r *wire.Registry[*action.Call]) {
	of := func(c *action.Call, q *quota.Quota, err error) []wire.Resource {
		if err != nil {
			return nil
		}
		res := wire.Resource{ARN: arn(c, q), Keys: map[string][]string{"servicequotas:service": {q.Service()}}}
		for k, v := range tagsOf(c, q) {
			res.Keys["aws:ResourceTag/"+k] = []string{v}
		}
		return []wire.Resource{res}
	}
	byARN := func(c *action.Call, arn string) []wire.Resource {
		q, err := a.byARN(c, arn)
		return of(c, q, err)
	}
	wire.Resources(r, "servicequotas:RequestServiceQuotaIncrease", func(c *action.Call, in *servicequotas.RequestServiceQuotaIncreaseRequest) []wire.Resource {
		q, err := a.find(*in.ServiceCode, *in.QuotaCode)
		return of(c, q, err)
	})
	wire.Resources(r, "servicequotas:TagResource", func(c *action.Call, in *servicequotas.TagResourceRequest) []wire.Resource {
		return byARN(c, *in.ResourceARN)
	})
	wire.Resources(r, "servicequotas:UntagResource", func(c *action.Call, in *servicequotas.UntagResourceRequest) []wire.Resource {
		return byARN(c, *in.ResourceARN)
	})
	wire.Resources(r, "servicequotas:ListTagsForResource", func(c *action.Call, in *servicequotas.ListTagsForResourceRequest) []wire.Resource {
		return byARN(c, *in.ResourceARN)
	})
}
