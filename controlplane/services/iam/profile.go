package iam

import (
	"errors"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ptr"
)

func registerProfiles(r *registry) {
	wire.Handle(r, writes("CreateInstanceProfile", "instance-profile"), createProfile)
	wire.Handle(r, reads("GetInstanceProfile", "instance-profile"), func(c *action.Call, in *iam.GetInstanceProfileRequest) (*iam.GetInstanceProfileResponse, error) {
		p, err := findProfile(c, *in.InstanceProfileName)
		if err != nil {
			return nil, err
		}
		return &iam.GetInstanceProfileResponse{InstanceProfile: profileOf(c, p)}, nil
	})
	wire.Handle(r, reads("ListInstanceProfiles", "instance-profile"), listProfiles)
	wire.Handle(r, reads("ListInstanceProfilesForRole", "role"), listProfilesForRole)
	wire.Handle(r, writes("DeleteInstanceProfile", "instance-profile"), deleteProfile)
	wire.Handle(r, writes("AddRoleToInstanceProfile", "instance-profile"), addRoleToProfile)
	wire.Handle(r, writes("RemoveRoleFromInstanceProfile", "instance-profile"), removeRoleFromProfile)
}

func findProfile(c *action.Call, name string) (*model.InstanceProfile, error) {
	p := store.InstanceProfiles.First(c.Tx, "name", store.IAMName(c.Account, "instance-profile", name))
	if p == nil {
		return nil, noSuchEntity("Instance Profile %s cannot be found.", name)
	}
	return p, nil
}

func profileOf(c *action.Call, p *model.InstanceProfile) *iam.InstanceProfile {
	out := &iam.InstanceProfile{InstanceProfileName: &p.Name, InstanceProfileId: &p.ID, Arn: new(p.ARN()), Path: &p.Path, CreateDate: &p.Created, Tags: tagsOf(p.Tags), Roles: []*iam.Role{}}
	if role := store.Identities.Get(c.Tx, p.Role); role != nil {
		out.Roles = append(out.Roles, listedRole(c, role))
	}
	return out
}

func createProfile(c *action.Call, in *iam.CreateInstanceProfileRequest) (*iam.CreateInstanceProfileResponse, error) {
	if err := checkName("instanceProfileName", *in.InstanceProfileName); err != nil {
		return nil, err
	}
	path, err := checkPath(in.Path)
	if err != nil {
		return nil, err
	}
	tags, err := withTags(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	if err := limit("InstanceProfilesPerAccount", store.InstanceProfiles.Count(c.Tx, "name", store.IAMName(c.Account, "instance-profile", "")), maxProfiles); err != nil {
		return nil, err
	}
	p := &model.InstanceProfile{ID: newID("AIPA"), Account: c.Account, Name: *in.InstanceProfileName, Path: path, Created: c.Now(), Tags: tags}
	if err := store.InstanceProfiles.Put(c.Tx, p); errors.Is(err, store.ErrExists) {
		return nil, exists("Instance Profile %s already exists.", p.Name)
	} else if err != nil {
		return nil, err
	}
	return &iam.CreateInstanceProfileResponse{InstanceProfile: profileOf(c, p)}, nil
}

func profileName(p *model.InstanceProfile) string { return folded(p.Name) }

func listProfiles(c *action.Call, in *iam.ListInstanceProfilesRequest) (*iam.ListInstanceProfilesResponse, error) {
	var all []*model.InstanceProfile
	for p := range store.InstanceProfiles.Prefix(c.Tx, "name", store.IAMName(c.Account, "instance-profile", "")) {
		if strings.HasPrefix(p.Path, ptr.Val(in.PathPrefix)) {
			all = append(all, p)
		}
	}
	rows, truncated, next, err := page(c, "ListInstanceProfiles", in.Marker, in.MaxItems, all, profileName)
	if err != nil {
		return nil, err
	}
	return &iam.ListInstanceProfilesResponse{InstanceProfiles: mapped(rows, func(p *model.InstanceProfile) *iam.InstanceProfile { return profileOf(c, p) }), IsTruncated: truncated, Marker: next}, nil
}

func listProfilesForRole(c *action.Call, in *iam.ListInstanceProfilesForRoleRequest) (*iam.ListInstanceProfilesForRoleResponse, error) {
	role, err := roles.get(c, *in.RoleName)
	if err != nil {
		return nil, err
	}
	all := slices.Collect(store.InstanceProfiles.By(c.Tx, "role", role.ID))
	slices.SortFunc(all, func(a, b *model.InstanceProfile) int { return strings.Compare(profileName(a), profileName(b)) })
	rows, truncated, next, err := page(c, "profiles"+role.ID, in.Marker, in.MaxItems, all, profileName)
	if err != nil {
		return nil, err
	}
	return &iam.ListInstanceProfilesForRoleResponse{InstanceProfiles: mapped(rows, func(p *model.InstanceProfile) *iam.InstanceProfile { return profileOf(c, p) }), IsTruncated: truncated, Marker: next}, nil
}

func deleteProfile(c *action.Call, in *iam.DeleteInstanceProfileRequest) (*iam.DeleteInstanceProfileResult, error) {
	p, err := findProfile(c, *in.InstanceProfileName)
	if err != nil {
		return nil, err
	}
	if p.Role != "" {
		return nil, conflict("Cannot delete entity, must remove roles from instance profile first.")
	}
	return done[iam.DeleteInstanceProfileResult](store.InstanceProfiles.Delete(c.Tx, p.ID))
}

func addRoleToProfile(c *action.Call, in *iam.AddRoleToInstanceProfileRequest) (*iam.AddRoleToInstanceProfileResult, error) {
	old, err := findProfile(c, *in.InstanceProfileName)
	if err != nil {
		return nil, err
	}
	role, err := roles.get(c, *in.RoleName)
	if err != nil {
		return nil, err
	}
	if old.Role != "" {
		return nil, limit("InstanceSessionsPerInstanceProfile", 1, 1)
	}
	p := *old
	p.Role = role.ID
	return done[iam.AddRoleToInstanceProfileResult](store.InstanceProfiles.Put(c.Tx, &p))
}

func removeRoleFromProfile(c *action.Call, in *iam.RemoveRoleFromInstanceProfileRequest) (*iam.RemoveRoleFromInstanceProfileResult, error) {
	old, err := findProfile(c, *in.InstanceProfileName)
	if err != nil {
		return nil, err
	}
	role, err := roles.get(c, *in.RoleName)
	if err != nil {
		return nil, err
	}
	if old.Role != role.ID {
		return nil, noSuchEntity("The role with name %s is not in the instance profile %s.", role.Name, old.Name)
	}
	p := *old
	p.Role = ""
	return done[iam.RemoveRoleFromInstanceProfileResult](store.InstanceProfiles.Put(c.Tx, &p))
}
