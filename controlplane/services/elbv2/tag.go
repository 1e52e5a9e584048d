package elbv2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/arn"
	"github.com/micacloud/mica/internal/ptr"
)

var tagRule = kit.TagRule{Invalid: "ValidationError", TooMany: "TooManyTags"}

func registerTags(r *wire.Registry[*action.Call]) {
	wire.Handle(r, spec("AddTags", "*", true), addTags)
	wire.Handle(r, spec("RemoveTags", "*", true), removeTags)
	wire.Handle(r, spec("DescribeTags", "*", false), describeTags)
}

// withTags adds a request's tags. Unlike other services, ELB refuses a key that the request repeats.
func withTags(have model.Tags, in wire.Tagging) (model.Tags, error) {
	more, seen := in.RequestTags(), map[string]bool{}
	for _, t := range more {
		key := ptr.Val(t.Key)
		if seen[key] {
			return nil, apierr.New("DuplicateTagKeys", "Tag keys must be unique, but the request has '%s' twice", apierr.Clip(key))
		}
		seen[key] = true
	}
	return tagRule.Add(have, more)
}

func tagsOf(c *action.Call, resource arn.ARN) model.Tags {
	x, _ := taggedBy(c, resource.String())
	return x.tags
}

// tagged is a resource with tags, and how to write it with others.
type tagged struct {
	tags model.Tags
	put  func(*store.Tx, model.Tags) error
}

// taggedBy returns one of the caller's resources by its ARN.
func taggedBy(c *action.Call, id string) (tagged, error) {
	switch typeOf(id) {
	case "loadbalancer":
		b, err := findBalancer(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *b
		return tagged{b.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.LoadBalancers.Put(tx, &next) }}, nil
	case "targetgroup":
		g, err := findGroup(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *g
		return tagged{g.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.TargetGroups.Put(tx, &next) }}, nil
	case "listener":
		l, err := findListener(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *l
		return tagged{l.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.Listeners.Put(tx, &next) }}, nil
	case "truststore":
		s, err := findTrustStore(c, id)
		if err != nil {
			return tagged{}, err
		}
		return tagged{s.Tags, func(tx *store.Tx, t model.Tags) error { s.Tags = t; return store.TrustStores.Put(tx, s) }}, nil
	case "listener-rule":
		r, err := findRule(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *r
		return tagged{r.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.ListenerRules.Put(tx, &next) }}, nil
	}
	return tagged{}, invalid("'%s' is not a valid resource ARN", apierr.Clip(id))
}

func addTags(c *action.Call, in *elb.AddTagsInput) (*elb.AddTagsOutput, error) {
	for _, id := range in.ResourceArns {
		x, err := taggedBy(c, id)
		if err != nil {
			return nil, err
		}
		tags, err := withTags(x.tags, in)
		if err != nil {
			return nil, err
		}
		if err := x.put(c.Tx, tags); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

func removeTags(c *action.Call, in *elb.RemoveTagsInput) (*elb.RemoveTagsOutput, error) {
	for _, id := range in.ResourceArns {
		x, err := taggedBy(c, id)
		if err != nil {
			return nil, err
		}
		if err := x.put(c.Tx, tagRule.Remove(x.tags, in.RemovedTagKeys())); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

func describeTags(c *action.Call, in *elb.DescribeTagsInput) (*elb.DescribeTagsOutput, error) {
	if len(in.ResourceArns) > 20 {
		return nil, invalid("The request names %d resources. At most 20 are possible", len(in.ResourceArns))
	}
	out := &elb.DescribeTagsOutput{TagDescriptions: []*elb.TagDescription{}}
	for _, id := range in.ResourceArns {
		x, err := taggedBy(c, id)
		if err != nil {
			return nil, err
		}
		tags := kit.TagList(x.tags, func(key, value *string) *elb.Tag { return &elb.Tag{Key: key, Value: value} })
		out.TagDescriptions = append(out.TagDescriptions, &elb.TagDescription{ResourceArn: &id, Tags: tags})
	}
	return out, nil
}
