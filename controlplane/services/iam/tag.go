package iam

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

func registerTags(r *registry) {
	wire.Handle(r, writes("TagUser", "user"), func(c *action.Call, in *iam.TagUserRequest) (*iam.TagUserResult, error) {
		return done[iam.TagUserResult](users.tag(c, *in.UserName, in.Tags, nil))
	})
	wire.Handle(r, writes("UntagUser", "user"), func(c *action.Call, in *iam.UntagUserRequest) (*iam.UntagUserResult, error) {
		return done[iam.UntagUserResult](users.tag(c, *in.UserName, nil, in.TagKeys))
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
		return done[iam.TagRoleResult](roles.tag(c, *in.RoleName, in.Tags, nil))
	})
	wire.Handle(r, writes("UntagRole", "role"), func(c *action.Call, in *iam.UntagRoleRequest) (*iam.UntagRoleResult, error) {
		return done[iam.UntagRoleResult](roles.tag(c, *in.RoleName, nil, in.TagKeys))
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
		return done[iam.TagPolicyResult](tagPolicy(c, *in.PolicyArn, in.Tags, nil))
	})
	wire.Handle(r, writes("UntagPolicy", "policy"), func(c *action.Call, in *iam.UntagPolicyRequest) (*iam.UntagPolicyResult, error) {
		return done[iam.UntagPolicyResult](tagPolicy(c, *in.PolicyArn, nil, in.TagKeys))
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
		return done[iam.TagInstanceProfileResult](tagProfile(c, *in.InstanceProfileName, in.Tags, nil))
	})
	wire.Handle(r, writes("UntagInstanceProfile", "instance-profile"), func(c *action.Call, in *iam.UntagInstanceProfileRequest) (*iam.UntagInstanceProfileResult, error) {
		return done[iam.UntagInstanceProfileResult](tagProfile(c, *in.InstanceProfileName, nil, in.TagKeys))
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

// withTags returns tags with more. IAM's keys do not differ in case alone: Owner takes the place
// of owner.
func withTags(have model.Tags, more []*iam.Tag) (model.Tags, error) {
	out := have.Clone()
	seen := map[string]bool{}
	for _, t := range more {
		if t == nil || ptr.Val(t.Key) == "" {
			return nil, invalid("A tag needs a key.")
		}
		key, value := *t.Key, ptr.Val(t.Value)
		switch {
		case len(key) >= 4 && strings.EqualFold(key[:4], "aws:"):
			return nil, apierr.New("InvalidInput", "Tag keys that begin with aws: are reserved.")
		case utf8.RuneCountInString(key) > 128 || utf8.RuneCountInString(value) > 256:
			return nil, invalid("A tag's key has up to 128 characters, and its value up to 256.")
		case seen[folded(key)]:
			return nil, apierr.New("InvalidInput", "Duplicate tag keys found. Please note that Tag keys are case insensitive.")
		}
		seen[folded(key)] = true
		maps.DeleteFunc(out, func(k, _ string) bool { return folded(k) == folded(key) })
		out[key] = value
	}
	if len(out) > maxTags {
		return nil, limit("TagsPerResource", len(out), maxTags)
	}
	return out, nil
}

// retagged returns tags with more, and without those of some keys.
func retagged(have model.Tags, more []*iam.Tag, keys []string) (model.Tags, error) {
	out, err := withTags(have, more)
	for _, key := range keys {
		maps.DeleteFunc(out, func(k, _ string) bool { return folded(k) == folded(key) })
	}
	return out, err
}

func (k kind) tag(c *action.Call, name string, more []*iam.Tag, keys []string) error {
	return k.change(c, name, func(i *model.Identity) (err error) {
		i.Tags, err = retagged(i.Tags, more, keys)
		return err
	})
}

func tagPolicy(c *action.Call, arn string, more []*iam.Tag, keys []string) error {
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

func tagProfile(c *action.Call, name string, more []*iam.Tag, keys []string) error {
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

// tagsOf shows tags in the order of their keys.
func tagsOf(t model.Tags) []*iam.Tag {
	var out []*iam.Tag
	for _, k := range slices.Sorted(maps.Keys(t)) {
		out = append(out, &iam.Tag{Key: &k, Value: new(t[k])})
	}
	return out
}

func tagPage(c *action.Call, id string, t model.Tags, marker *string, items *int64) ([]*iam.Tag, *bool, *string, error) {
	return page(c, "tags"+id, marker, items, tagsOf(t), func(t *iam.Tag) string { return *t.Key })
}
