package autoscaling

import (
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var tagRule = kit.TagRule{Invalid: "ValidationError"}

// groupTags returns the tags of the caller's group with an ARN.
func groupTags(c *action.Call, resource arn.ARN) model.Tags {
	g, err := groupNamed(c, resource.Name())
	if err != nil || groupARN(g) != resource.String() {
		return nil
	}
	tags := model.Tags{}
	for _, t := range g.Tags {
		tags[t.Key] = t.Value
	}
	return tags
}

// propagatedTags returns the tags that a group gives its new instances. The group sets them as the account's root, so they
// must not ask for devices: that would bypass a policy that denies the user that tag.
func propagatedTags(g *model.ScalingGroup) (out []*gen.Tag) {
	for _, t := range g.Tags {
		if t.Propagate && t.Key != model.TagDevices && !isStackTag(t) {
			out = append(out, &gen.Tag{Key: &t.Key, Value: &t.Value})
		}
	}
	return out
}

// isStackTag reports whether CloudFormation has set a tag. No action accepts such a tag, so setGroupTags passes it on.
func isStackTag(t model.ScalingTag) bool { return strings.HasPrefix(t.Key, "aws:cloudformation:") }

// requirementsTag returns the propagated tag that overrides the image's requirements, if the group has it. Unlike the other
// tags, it must be part of the launch, which checks it.
func requirementsTag(g *model.ScalingGroup) []*gen.Tag {
	return slices.DeleteFunc(propagatedTags(g), func(t *gen.Tag) bool { return *t.Key != model.TagRequirements })
}

func registerTags(r *registry) {
	wire.Handle(r, writes("CreateOrUpdateTags", groupResource), func(c *action.Call, in *autoscaling.CreateOrUpdateTagsType) (*autoscaling.CreateOrUpdateTagsResult, error) {
		return nil, eachTag(c, in.Tags, func(g *model.ScalingGroup, t *autoscaling.Tag) (err error) {
			g.Tags, err = tagged(g.Tags, []*autoscaling.Tag{t}, g.Name)
			return err
		})
	})
	wire.Handle(r, writes("DeleteTags", groupResource), func(c *action.Call, in *autoscaling.DeleteTagsType) (*autoscaling.DeleteTagsResult, error) {
		return nil, eachTag(c, in.Tags, func(g *model.ScalingGroup, t *autoscaling.Tag) error {
			if isStackTag(model.ScalingTag{Key: *t.Key}) {
				return tagRule.Check(*t.Key, "")
			}
			g.Tags = without(g.Tags, func(o model.ScalingTag) bool { return o.Key == *t.Key })
			return nil
		})
	})
	wire.Handle(r, reads("DescribeTags", groupResource), describeTags)
}

func eachTag(c *action.Call, tags []*autoscaling.Tag, change func(*model.ScalingGroup, *autoscaling.Tag) error) error {
	if len(tags) > kit.MaxTags {
		return invalid("A request may have at most %d tags.", kit.MaxTags)
	}
	for _, t := range tags {
		if err := edit(c, t.ResourceId, func(g *model.ScalingGroup) error { return change(g, t) }); err != nil {
			return err
		}
	}
	return nil
}

func describeTags(c *action.Call, in *autoscaling.DescribeTagsType) (*autoscaling.TagsType, error) {
	names := []string{"auto-scaling-group", "key", "value", "propagate-at-launch"}
	if len(in.Filters) > kit.MaxTags || slices.ContainsFunc(in.Filters, func(f *autoscaling.Filter) bool { return !slices.Contains(names, ptr.Val(f.Name)) }) {
		return nil, invalid("You can specify at most %d filters. Valid filter names are: %s.", kit.MaxTags, strings.Join(names, ", "))
	}
	var all []*autoscaling.TagDescription
	for g := range ownGroups(c) {
		for _, t := range g.Tags {
			all = append(all, toTag(g, t))
		}
	}
	rows, next, err := pageOf(c, "DescribeTags", without(all, func(t *autoscaling.TagDescription) bool {
		values := []string{*t.ResourceId, *t.Key, *t.Value, strconv.FormatBool(*t.PropagateAtLaunch)}
		return slices.ContainsFunc(in.Filters, func(f *autoscaling.Filter) bool { return !wanted(f.Values, values[slices.Index(names, *f.Name)]) })
	}), func(t *autoscaling.TagDescription) string { return store.Key(*t.ResourceId, *t.Key) }, in.MaxRecords, in.NextToken)
	return &autoscaling.TagsType{Tags: rows, NextToken: next}, err
}

// tagged returns tags with the request's tags added or replaced.
func tagged(tags []model.ScalingTag, said []*autoscaling.Tag, group string) ([]model.ScalingTag, error) {
	out := slices.Clone(tags)
	for _, t := range said {
		key, value := *t.Key, ptr.Val(t.Value)
		switch {
		case t.ResourceId != nil && *t.ResourceId != group:
			return nil, invalid("The tag %s specifies a different resource, %s.", apierr.Clip(key), apierr.Clip(*t.ResourceId))
		case t.ResourceType != nil && *t.ResourceType != "auto-scaling-group":
			return nil, invalid("Invalid resource type %s. The only valid value is auto-scaling-group.", apierr.Clip(*t.ResourceType))
		case key == model.TagDevices && ptr.Val(t.PropagateAtLaunch):
			return nil, invalid("A group cannot propagate the tag %s. Set the tag in the group's launch template instead.", key)
		}
		if err := tagRule.Check(key, value); err != nil {
			return nil, err
		}
		out = slices.DeleteFunc(out, func(o model.ScalingTag) bool { return o.Key == key })
		out = append(out, model.ScalingTag{Key: key, Value: value, Propagate: ptr.Val(t.PropagateAtLaunch)})
	}
	if len(without(out, isStackTag)) > kit.MaxTags {
		return nil, invalid("A group may have at most %d tags.", kit.MaxTags)
	}
	slices.SortFunc(out, func(a, b model.ScalingTag) int { return strings.Compare(a.Key, b.Key) })
	return out, nil
}

func toTag(g *model.ScalingGroup, t model.ScalingTag) *autoscaling.TagDescription {
	return &autoscaling.TagDescription{ResourceId: &g.Name, ResourceType: new("auto-scaling-group"), Key: &t.Key, Value: &t.Value, PropagateAtLaunch: &t.Propagate}
}

// tagFilter returns a predicate on groups for a request's filters.
func tagFilter(filters []*autoscaling.Filter) (func(*model.ScalingGroup) bool, error) {
	for _, f := range filters {
		if name := ptr.Val(f.Name); name != "tag-key" && name != "tag-value" && !strings.HasPrefix(name, "tag:") {
			return nil, invalid("Filter type %s is not correct. Allowed Filter types are: tag-key, tag-value and tag:<key>", apierr.Clip(name))
		}
	}
	return func(g *model.ScalingGroup) bool {
		for _, f := range filters {
			if !slices.ContainsFunc(g.Tags, func(t model.ScalingTag) bool {
				switch name := *f.Name; name {
				case "tag-key":
					return slices.Contains(f.Values, t.Key)
				case "tag-value":
					return slices.Contains(f.Values, t.Value)
				default:
					return t.Key == strings.TrimPrefix(name, "tag:") && slices.Contains(f.Values, t.Value)
				}
			}) {
				return false
			}
		}
		return true
	}, nil
}
