package elbv2

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

const maxTags = 50

func registerTags(r *wire.Registry[*action.Call]) {
	wire.Handle(r, spec("AddTags", "*", true), addTags)
	wire.Handle(r, spec("RemoveTags", "*", true), removeTags)
	wire.Handle(r, spec("DescribeTags", "*", false), describeTags)
}

func withTags(have model.Tags, more []*elb.Tag) (model.Tags, error) {
	out, seen := have.Clone(), map[string]bool{}
	for _, t := range more {
		key, value := ptr.Val(t.Key), ptr.Val(t.Value)
		switch {
		case seen[key]:
			return nil, apierr.New("DuplicateTagKeys", "Tag keys must be unique: '%s' is there twice", apierr.Clip(key))
		case strings.HasPrefix(strings.ToLower(key), "aws:"):
			return nil, invalid("Tag keys beginning with 'aws:' are reserved: '%s'", apierr.Clip(key))
		case utf8.RuneCountInString(key) > 128 || utf8.RuneCountInString(value) > 256:
			return nil, invalid("The tag '%s' is too long: its key may have 128 characters, its value 256", apierr.Clip(key))
		}
		seen[key], out[key] = true, value
	}
	if len(out) > maxTags {
		return nil, apierr.New("TooManyTags", "The resource would have %d tags. The most that it may have is %d", len(out), maxTags)
	}
	return out, nil
}

// tagged is a resource with tags, and how to write it with others.
type tagged struct {
	tags model.Tags
	put  func(*store.Tx, model.Tags) error
}

// taggedBy returns one of the caller's resources by its ARN.
func taggedBy(c *action.Call, id string) (tagged, error) {
	switch {
	case strings.Contains(id, ":loadbalancer/"):
		b, err := findBalancer(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *b
		return tagged{b.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.LoadBalancers.Put(tx, &next) }}, nil
	case strings.Contains(id, ":targetgroup/"):
		g, err := findGroup(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *g
		return tagged{g.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.TargetGroups.Put(tx, &next) }}, nil
	case strings.Contains(id, ":listener/"):
		l, err := findListener(c, id)
		if err != nil {
			return tagged{}, err
		}
		next := *l
		return tagged{l.Tags, func(tx *store.Tx, t model.Tags) error { next.Tags = t; return store.Listeners.Put(tx, &next) }}, nil
	case strings.Contains(id, ":truststore/"):
		s, err := findTrustStore(c, id)
		if err != nil {
			return tagged{}, err
		}
		return tagged{s.Tags, func(tx *store.Tx, t model.Tags) error { s.Tags = t; return store.TrustStores.Put(tx, s) }}, nil
	case strings.Contains(id, ":listener-rule/"):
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
		tags, err := withTags(x.tags, in.Tags)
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
		tags := x.tags.Clone()
		for _, k := range in.TagKeys {
			delete(tags, k)
		}
		if err := x.put(c.Tx, tags); err != nil {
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
		d := &elb.TagDescription{ResourceArn: &id, Tags: []*elb.Tag{}}
		for _, k := range slices.Sorted(maps.Keys(x.tags)) {
			d.Tags = append(d.Tags, &elb.Tag{Key: &k, Value: new(x.tags[k])})
		}
		out.TagDescriptions = append(out.TagDescriptions, d)
	}
	return out, nil
}

// resources says what a request is about: the ARNs that it names, with their tags.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	made := func(kind string, tags []*elb.Tag) []wire.Resource {
		return []wire.Resource{{ARN: arn(c, kind), Keys: requested(tags)}}
	}
	var named []string
	var tags []*elb.Tag
	out := []wire.Resource{}
	switch in := in.(type) {
	case *elb.CreateLoadBalancerInput:
		kind := "loadbalancer/app/"
		if ptr.Val(in.Type) == model.BalancerNetwork {
			kind = "loadbalancer/net/"
		}
		return made(kind+*in.Name+"/*", in.Tags)
	case *elb.CreateTargetGroupInput:
		return made("targetgroup/"+*in.Name+"/*", in.Tags)
	case *elb.CreateTrustStoreInput:
		return append(made("truststore/"+*in.Name+"/*", in.Tags), bundleAccess(c, in.CaCertificatesBundleS3Key))
	case *elb.ModifyTrustStoreInput:
		named, out = []string{*in.TrustStoreArn}, append(out, bundleAccess(c, in.CaCertificatesBundleS3Key))
	case *elb.CreateListenerInput:
		named, tags = []string{*in.LoadBalancerArn}, in.Tags
	case *elb.CreateRuleInput:
		named, tags = []string{*in.ListenerArn}, in.Tags
	case *elb.AddTagsInput:
		named, tags = in.ResourceArns, in.Tags
	case *elb.RemoveTagsInput:
		named = in.ResourceArns
	case *elb.SetRulePrioritiesInput:
		for _, p := range in.RulePriorities {
			named = append(named, ptr.Val(p.RuleArn))
		}
	default:
		if strings.HasPrefix(name, "Describe") {
			return nil // these are allowed or not as a whole
		}
		named = []string{mainARN(in)}
	}
	for _, id := range named {
		r := wire.Resource{ARN: id, Keys: requested(tags)}
		if x, err := taggedBy(c, id); err == nil {
			for k, v := range x.tags {
				r.Keys["aws:ResourceTag/"+k] = []string{v}
			}
		}
		out = append(out, r)
	}
	return out
}

func requested(tags []*elb.Tag) map[string][]string {
	out := map[string][]string{}
	for _, t := range tags {
		out["aws:TagKeys"] = append(out["aws:TagKeys"], ptr.Val(t.Key))
		out["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
	}
	return out
}

// mainARN is the one resource that a request changes.
func mainARN(in wire.Input) string {
	switch in := in.(type) {
	case *elb.DeleteLoadBalancerInput:
		return *in.LoadBalancerArn
	case *elb.ModifyLoadBalancerAttributesInput:
		return *in.LoadBalancerArn
	case *elb.SetSecurityGroupsInput:
		return *in.LoadBalancerArn
	case *elb.SetSubnetsInput:
		return *in.LoadBalancerArn
	case *elb.SetIpAddressTypeInput:
		return *in.LoadBalancerArn
	case *elb.ModifyTargetGroupInput:
		return *in.TargetGroupArn
	case *elb.DeleteTargetGroupInput:
		return *in.TargetGroupArn
	case *elb.ModifyTargetGroupAttributesInput:
		return *in.TargetGroupArn
	case *elb.RegisterTargetsInput:
		return *in.TargetGroupArn
	case *elb.DeregisterTargetsInput:
		return *in.TargetGroupArn
	case *elb.ModifyListenerInput:
		return *in.ListenerArn
	case *elb.DeleteListenerInput:
		return *in.ListenerArn
	case *elb.AddListenerCertificatesInput:
		return *in.ListenerArn
	case *elb.RemoveListenerCertificatesInput:
		return *in.ListenerArn
	case *elb.DeleteTrustStoreInput:
		return *in.TrustStoreArn
	case *elb.ModifyRuleInput:
		return *in.RuleArn
	case *elb.DeleteRuleInput:
		return *in.RuleArn
	}
	return "*"
}
