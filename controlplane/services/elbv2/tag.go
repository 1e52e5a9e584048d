package elbv2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var tagRule = kit.TagRule{Invalid: "ValidationError", TooMany: "TooManyTags"}

func registerTags(r *wire.Registry[*action.Call]) {
	wire.Handle(r, spec("AddTags", "*", true), addTags)
	wire.Handle(r, spec("RemoveTags", "*", true), removeTags)
	wire.Handle(r, spec("DescribeTags", "*", false), describeTags)
}

// checkUniqueKeys returns an error if a request repeats a tag key. Other services accept that, but ELB does not.
func checkUniqueKeys(in wire.Tagging) error {
	seen := map[string]bool{}
	for _, t := range in.RequestTags() {
		key := ptr.Val(t.Key)
		if seen[key] {
			return apierr.New("DuplicateTagKeys", "Tag keys must be unique, but the request has '%s' twice", apierr.Clip(key))
		}
		seen[key] = true
	}
	return nil
}

// newTags returns the tags of the resource that a request creates.
func newTags(in wire.Tagging) (model.Tags, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	return tags, cmp.Or(checkUniqueKeys(in), err)
}

// taggable is a kit.Taggable of any kind of row.
type taggable interface {
	Change(c *action.Call, id string, in wire.Input) error
	Get(c *action.Call, id string) (model.Tags, error)
}

func taggableOf[R any](table *store.Table[*R], find func(*action.Call, string) (*R, error), tags func(*R) *model.Tags) taggable {
	return kit.Taggable[R]{Rule: tagRule, Table: table, Find: find, Tags: tags}
}

// taggables are the kinds of resources, by the type in their ARNs.
var taggables = map[string]taggable{
	"loadbalancer":  taggableOf(store.LoadBalancers, findBalancer, func(b *model.LoadBalancer) *model.Tags { return &b.Tags }),
	"targetgroup":   taggableOf(store.TargetGroups, findGroup, func(g *model.TargetGroup) *model.Tags { return &g.Tags }),
	"listener":      taggableOf(store.Listeners, findListener, func(l *model.Listener) *model.Tags { return &l.Tags }),
	"listener-rule": taggableOf(store.ListenerRules, findRule, func(r *model.ListenerRule) *model.Tags { return &r.Tags }),
	"truststore":    taggableOf(store.TrustStores, findTrustStore, func(s *model.TrustStore) *model.Tags { return &s.Tags }),
}

func invalidARN(id string) error { return invalid("'%s' is not a valid resource ARN", apierr.Clip(id)) }

func findTags(c *action.Call, id string) (model.Tags, error) {
	if kind := taggables[typeOf(id)]; kind != nil {
		return kind.Get(c, id)
	}
	return nil, invalidARN(id)
}

func tagsOf(c *action.Call, resource arn.ARN) model.Tags {
	tags, _ := findTags(c, resource.String())
	return tags
}

func changeTags(c *action.Call, ids []string, in wire.Input) error {
	for _, id := range ids {
		kind := taggables[typeOf(id)]
		if kind == nil {
			return invalidARN(id)
		}
		if err := kind.Change(c, id, in); err != nil {
			return err
		}
	}
	return nil
}

func addTags(c *action.Call, in *elb.AddTagsInput) (*elb.AddTagsOutput, error) {
	return nil, cmp.Or(changeTags(c, in.ResourceArns, in), checkUniqueKeys(in))
}

func removeTags(c *action.Call, in *elb.RemoveTagsInput) (*elb.RemoveTagsOutput, error) {
	return nil, changeTags(c, in.ResourceArns, in)
}

func describeTags(c *action.Call, in *elb.DescribeTagsInput) (*elb.DescribeTagsOutput, error) {
	if len(in.ResourceArns) > 20 {
		return nil, invalid("The request specifies %d resources. The maximum is 20", len(in.ResourceArns))
	}
	out := &elb.DescribeTagsOutput{TagDescriptions: []*elb.TagDescription{}}
	for _, id := range in.ResourceArns {
		have, err := findTags(c, id)
		if err != nil {
			return nil, err
		}
		tags := kit.TagList(have, func(key, value *string) *elb.Tag { return &elb.Tag{Key: key, Value: value} })
		out.TagDescriptions = append(out.TagDescriptions, &elb.TagDescription{ResourceArn: &id, Tags: tags})
	}
	return out, nil
}
