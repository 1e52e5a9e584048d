package iam

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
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
	p := store.InstanceProfilesByName.First(c.Tx, store.IAMName(c.Account, "instance-profile", name))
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

func profileList(c *action.Call, all []*model.InstanceProfile) []*iam.InstanceProfile {
	return kit.Map(all, func(p *model.InstanceProfile) *iam.InstanceProfile { return profileOf(c, p) })
}

func createProfile(c *action.Call, in *iam.CreateInstanceProfileRequest) (*iam.CreateInstanceProfileResponse, error) {
	path, tags, err := checkNew("instanceProfileName", *in.InstanceProfileName, in.Path, in.RequestTags())
	if err != nil {
		return nil, err
	}
	if err := limit("InstanceProfilesPerAccount", store.InstanceProfilesByName.Count(c.Tx, store.IAMName(c.Account, "instance-profile", "")), maxProfiles); err != nil {
		return nil, err
	}
	p := &model.InstanceProfile{ID: newID("AIPA"), Account: c.Account, Name: *in.InstanceProfileName, Path: path, Created: c.Now(), Tags: tags}
	err = existsAs(store.InstanceProfiles.Put(c.Tx, p), "Instance Profile %s already exists.", p.Name)
	return &iam.CreateInstanceProfileResponse{InstanceProfile: profileOf(c, p)}, err
}

func profileName(p *model.InstanceProfile) string { return folded(p.Name) }

func listProfiles(c *action.Call, in *iam.ListInstanceProfilesRequest) (*iam.ListInstanceProfilesResponse, error) {
	var all []*model.InstanceProfile
	for p := range store.InstanceProfilesByName.Prefix(c.Tx, store.IAMName(c.Account, "instance-profile", "")) {
		if strings.HasPrefix(p.Path, ptr.Val(in.PathPrefix)) {
			all = append(all, p)
		}
	}
	rows, truncated, next, err := page(c, "ListInstanceProfiles", in.Marker, in.MaxItems, all, profileName)
	return &iam.ListInstanceProfilesResponse{InstanceProfiles: profileList(c, rows), IsTruncated: truncated, Marker: next}, err
}

func listProfilesForRole(c *action.Call, in *iam.ListInstanceProfilesForRoleRequest) (*iam.ListInstanceProfilesForRoleResponse, error) {
	role, err := roles.get(c, *in.RoleName)
	if err != nil {
		return nil, err
	}
	all := slices.Collect(store.InstanceProfilesByRole.All(c.Tx, role.ID))
	rows, truncated, next, err := page(c, "profiles"+role.ID, in.Marker, in.MaxItems, all, profileName)
	return &iam.ListInstanceProfilesForRoleResponse{InstanceProfiles: profileList(c, rows), IsTruncated: truncated, Marker: next}, err
}

func deleteProfile(c *action.Call, in *iam.DeleteInstanceProfileRequest) (*iam.DeleteInstanceProfileResult, error) {
	p, err := findProfile(c, *in.InstanceProfileName)
	if err != nil {
		return nil, err
	}
	if p.Role != "" {
		return nil, conflict("Cannot delete entity, must remove roles from instance profile first.")
	}
	return nil, store.InstanceProfiles.Delete(c.Tx, p.ID)
}

func addRoleToProfile(c *action.Call, in *iam.AddRoleToInstanceProfileRequest) (*iam.AddRoleToInstanceProfileResult, error) {
	return nil, profiles.change(c, *in.InstanceProfileName, func(p *model.InstanceProfile) error {
		role, err := roles.get(c, *in.RoleName)
		if err != nil {
			return err
		}
		if p.Role != "" {
			return limit("InstanceSessionsPerInstanceProfile", 1, 1)
		}
		p.Role = role.ID
		return nil
	})
}

func removeRoleFromProfile(c *action.Call, in *iam.RemoveRoleFromInstanceProfileRequest) (*iam.RemoveRoleFromInstanceProfileResult, error) {
	return nil, profiles.change(c, *in.InstanceProfileName, func(p *model.InstanceProfile) error {
		role, err := roles.get(c, *in.RoleName)
		if err != nil {
			return err
		}
		if p.Role != role.ID {
			return noSuchEntity("The role with name %s is not in the instance profile %s.", role.Name, p.Name)
		}
		p.Role = ""
		return nil
	})
}
