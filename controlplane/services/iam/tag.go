package iam

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func registerTags(r *registry) {
	wire.Handle(r, writes("TagUser", "user"), func(c *action.Call, in *iam.TagUserRequest) (*iam.TagUserResult, error) {
		return nil, users.editor().tag(c, *in.UserName, in.RequestTags(), nil)
	})
	wire.Handle(r, writes("UntagUser", "user"), func(c *action.Call, in *iam.UntagUserRequest) (*iam.UntagUserResult, error) {
		return nil, users.editor().tag(c, *in.UserName, nil, in.RemovedTagKeys())
	})
	wire.Handle(r, reads("ListUserTags", "user"), func(c *action.Call, in *iam.ListUserTagsRequest) (*iam.ListUserTagsResponse, error) {
		rows, truncated, next, err := users.editor().listTags(c, *in.UserName, in.Marker, in.MaxItems)
		return &iam.ListUserTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("TagRole", "role"), func(c *action.Call, in *iam.TagRoleRequest) (*iam.TagRoleResult, error) {
		return nil, roles.editor().tag(c, *in.RoleName, in.RequestTags(), nil)
	})
	wire.Handle(r, writes("UntagRole", "role"), func(c *action.Call, in *iam.UntagRoleRequest) (*iam.UntagRoleResult, error) {
		return nil, roles.editor().tag(c, *in.RoleName, nil, in.RemovedTagKeys())
	})
	wire.Handle(r, reads("ListRoleTags", "role"), func(c *action.Call, in *iam.ListRoleTagsRequest) (*iam.ListRoleTagsResponse, error) {
		rows, truncated, next, err := roles.editor().listTags(c, *in.RoleName, in.Marker, in.MaxItems)
		return &iam.ListRoleTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("TagPolicy", "policy"), func(c *action.Call, in *iam.TagPolicyRequest) (*iam.TagPolicyResult, error) {
		return nil, ownPolicies.tag(c, *in.PolicyArn, in.RequestTags(), nil)
	})
	wire.Handle(r, writes("UntagPolicy", "policy"), func(c *action.Call, in *iam.UntagPolicyRequest) (*iam.UntagPolicyResult, error) {
		return nil, ownPolicies.tag(c, *in.PolicyArn, nil, in.RemovedTagKeys())
	})
	wire.Handle(r, reads("ListPolicyTags", "policy"), func(c *action.Call, in *iam.ListPolicyTagsRequest) (*iam.ListPolicyTagsResponse, error) {
		all := ownPolicies
		all.find = findPolicy // AWS managed policies too
		rows, truncated, next, err := all.listTags(c, *in.PolicyArn, in.Marker, in.MaxItems)
		return &iam.ListPolicyTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("TagInstanceProfile", "instance-profile"), func(c *action.Call, in *iam.TagInstanceProfileRequest) (*iam.TagInstanceProfileResult, error) {
		return nil, profiles.tag(c, *in.InstanceProfileName, in.RequestTags(), nil)
	})
	wire.Handle(r, writes("UntagInstanceProfile", "instance-profile"), func(c *action.Call, in *iam.UntagInstanceProfileRequest) (*iam.UntagInstanceProfileResult, error) {
		return nil, profiles.tag(c, *in.InstanceProfileName, nil, in.RemovedTagKeys())
	})
	wire.Handle(r, reads("ListInstanceProfileTags", "instance-profile"), func(c *action.Call, in *iam.ListInstanceProfileTagsRequest) (*iam.ListInstanceProfileTagsResponse, error) {
		rows, truncated, next, err := profiles.listTags(c, *in.InstanceProfileName, in.Marker, in.MaxItems)
		return &iam.ListInstanceProfileTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
}

// tag adds some tags to a row and removes some keys. kit.Taggable cannot, because IAM has its own errors. See withTags.
func (e editor[R]) tag(c *action.Call, reference string, more []wire.Tag, keys []string) error {
	return e.change(c, reference, func(row *R) (err error) {
		_, tags := e.tags(row)
		*tags, err = withTags(tagRule.Remove(*tags, keys), more)
		return err
	})
}

// listTags returns a page of a row's tags.
func (e editor[R]) listTags(c *action.Call, reference string, marker *string, items *int64) ([]*iam.Tag, *bool, *string, error) {
	row, err := e.find(c, reference)
	if err != nil {
		return nil, nil, nil, err
	}
	id, tags := e.tags(row)
	return page(c, "tags"+id, marker, items, tagsOf(*tags), func(t *iam.Tag) string { return *t.Key })
}

// In IAM, keys that differ only in case are the same key.
var tagRule = kit.TagRule{Invalid: "InvalidInput", TooMany: "LimitExceeded", FoldCase: true}

// withTags returns have with the tags in more added.
func withTags(have model.Tags, more []wire.Tag) (model.Tags, error) {
	out, err := tagRule.Add(have, more)
	if apierr.Is(err, tagRule.TooMany) {
		return nil, limit("TagsPerResource", kit.MaxTags, kit.MaxTags) // with IAM's status and text
	}
	if own, _ := tagRule.Add(nil, more); err == nil && len(own) < len(more) {
		return nil, apierr.New(tagRule.Invalid, "Duplicate tag keys found. Please note that Tag keys are case insensitive.")
	}
	return out, err
}

// tagsOf returns tags in the order of their keys. It returns nil for none, because IAM then leaves the member out.
func tagsOf(t model.Tags) []*iam.Tag {
	if len(t) == 0 {
		return nil
	}
	return kit.TagList(t, func(key, value *string) *iam.Tag { return &iam.Tag{Key: key, Value: value} })
}
