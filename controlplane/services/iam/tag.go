package iam

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

func registerTags(r *registry) {
	wire.Handle(r, writes("TagUser", "user"), func(c *action.Call, in *iam.TagUserRequest) (*iam.TagUserResult, error) {
		return done[iam.TagUserResult](users.tag(c, *in.UserName, in.RequestTags(), nil))
	})
	wire.Handle(r, writes("UntagUser", "user"), func(c *action.Call, in *iam.UntagUserRequest) (*iam.UntagUserResult, error) {
		return done[iam.UntagUserResult](users.tag(c, *in.UserName, nil, in.RemovedTagKeys()))
	})
	wire.Handle(r, reads("ListUserTags", "user"), func(c *action.Call, in *iam.ListUserTagsRequest) (*iam.ListUserTagsResponse, error) {
		i, err := users.get(c, *in.UserName)
		if err != nil {
			return nil, err
		}
		rows, truncated, next, err := tagPage(c, i.ID, i.Tags, in.Marker, in.MaxItems)
		return &iam.ListUserTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("TagRole", "role"), func(c *action.Call, in *iam.TagRoleRequest) (*iam.TagRoleResult, error) {
		return done[iam.TagRoleResult](roles.tag(c, *in.RoleName, in.RequestTags(), nil))
	})
	wire.Handle(r, writes("UntagRole", "role"), func(c *action.Call, in *iam.UntagRoleRequest) (*iam.UntagRoleResult, error) {
		return done[iam.UntagRoleResult](roles.tag(c, *in.RoleName, nil, in.RemovedTagKeys()))
	})
	wire.Handle(r, reads("ListRoleTags", "role"), func(c *action.Call, in *iam.ListRoleTagsRequest) (*iam.ListRoleTagsResponse, error) {
		i, err := roles.get(c, *in.RoleName)
		if err != nil {
			return nil, err
		}
		rows, truncated, next, err := tagPage(c, i.ID, i.Tags, in.Marker, in.MaxItems)
		return &iam.ListRoleTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("TagPolicy", "policy"), func(c *action.Call, in *iam.TagPolicyRequest) (*iam.TagPolicyResult, error) {
		return done[iam.TagPolicyResult](tagPolicy(c, *in.PolicyArn, in.RequestTags(), nil))
	})
	wire.Handle(r, writes("UntagPolicy", "policy"), func(c *action.Call, in *iam.UntagPolicyRequest) (*iam.UntagPolicyResult, error) {
		return done[iam.UntagPolicyResult](tagPolicy(c, *in.PolicyArn, nil, in.RemovedTagKeys()))
	})
	wire.Handle(r, reads("ListPolicyTags", "policy"), func(c *action.Call, in *iam.ListPolicyTagsRequest) (*iam.ListPolicyTagsResponse, error) {
		p, err := findPolicy(c, *in.PolicyArn)
		if err != nil {
			return nil, err
		}
		rows, truncated, next, err := tagPage(c, p.ID, p.Tags, in.Marker, in.MaxItems)
		return &iam.ListPolicyTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("TagInstanceProfile", "instance-profile"), func(c *action.Call, in *iam.TagInstanceProfileRequest) (*iam.TagInstanceProfileResult, error) {
		return done[iam.TagInstanceProfileResult](tagProfile(c, *in.InstanceProfileName, in.RequestTags(), nil))
	})
	wire.Handle(r, writes("UntagInstanceProfile", "instance-profile"), func(c *action.Call, in *iam.UntagInstanceProfileRequest) (*iam.UntagInstanceProfileResult, error) {
		return done[iam.UntagInstanceProfileResult](tagProfile(c, *in.InstanceProfileName, nil, in.RemovedTagKeys()))
	})
	wire.Handle(r, reads("ListInstanceProfileTags", "instance-profile"), func(c *action.Call, in *iam.ListInstanceProfileTagsRequest) (*iam.ListInstanceProfileTagsResponse, error) {
		p, err := findProfile(c, *in.InstanceProfileName)
		if err != nil {
			return nil, err
		}
		rows, truncated, next, err := tagPage(c, p.ID, p.Tags, in.Marker, in.MaxItems)
		return &iam.ListInstanceProfileTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
}

func (k kind) tag(c *action.Call, name string, more []wire.Tag, keys []string) error {
	return k.change(c, name, func(i *model.Identity) (err error) {
		i.Tags, err = retagged(i.Tags, more, keys)
		return err
	})
}

func tagPolicy(c *action.Call, arn string, more []wire.Tag, keys []string) error {
	old, err := ownPolicy(c, arn)
	if err != nil {
		return err
	}
	p := *old
	if p.Tags, err = retagged(p.Tags, more, keys); err != nil {
		return err
	}
	return store.ManagedPolicies.Put(c.Tx, &p)
}

func tagProfile(c *action.Call, name string, more []wire.Tag, keys []string) error {
	old, err := findProfile(c, name)
	if err != nil {
		return err
	}
	p := *old
	if p.Tags, err = retagged(p.Tags, more, keys); err != nil {
		return err
	}
	return store.InstanceProfiles.Put(c.Tx, &p)
}

func tagPage(c *action.Call, id string, t model.Tags, marker *string, items *int64) ([]*iam.Tag, *bool, *string, error) {
	return page(c, "tags"+id, marker, items, tagsOf(t), func(t *iam.Tag) string { return *t.Key })
}

// In IAM, keys that differ only in case are the same key.
var tagRule = kit.TagRule{Invalid: "InvalidInput", TooMany: "LimitExceeded", FoldCase: true}

// withTags returns tags with more.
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

// retagged returns tags with more, and without some keys.
func retagged(have model.Tags, more []wire.Tag, keys []string) (model.Tags, error) {
	return withTags(tagRule.Remove(have, keys), more)
}

// tagsOf returns tags in the order of their keys. It returns nil for none, because IAM then leaves the member out.
func tagsOf(t model.Tags) []*iam.Tag {
	if len(t) == 0 {
		return nil
	}
	return kit.TagList(t, func(key, value *string) *iam.Tag { return &iam.Tag{Key: key, Value: value} })
}
