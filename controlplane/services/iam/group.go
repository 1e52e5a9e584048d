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
)

func registerGroups(r *registry) {
	wire.Handle(r, writes("CreateGroup", "group"), createGroup)
	wire.Handle(r, reads("GetGroup", "group"), getGroup)
	wire.Handle(r, reads("ListGroups", "group"), listGroups)
	wire.Handle(r, writes("UpdateGroup", "group"), func(c *action.Call, in *iam.UpdateGroupRequest) (*iam.UpdateGroupResult, error) {
		return nil, groups.rename(c, *in.GroupName, in.NewGroupName, in.NewPath)
	})
	wire.Handle(r, writes("DeleteGroup", "group"), deleteGroup)
	wire.Handle(r, writes("AddUserToGroup", "group"), addUserToGroup)
	wire.Handle(r, writes("RemoveUserFromGroup", "group"), removeUserFromGroup)
	wire.Handle(r, reads("ListGroupsForUser", "user"), listGroupsForUser)
}

func groupOf(i *model.Identity) *iam.Group {
	return &iam.Group{GroupName: &i.Name, GroupId: &i.ID, Arn: new(i.ARN()), Path: &i.Path, CreateDate: &i.Created}
}

func createGroup(c *action.Call, in *iam.CreateGroupRequest) (*iam.CreateGroupResponse, error) {
	i, err := groups.create(c, in.GroupName, in.Path, nil, nil, nil)
	if err != nil {
		return nil, err
	}
	return &iam.CreateGroupResponse{Group: groupOf(i)}, nil
}

func getGroup(c *action.Call, in *iam.GetGroupRequest) (*iam.GetGroupResponse, error) {
	i, err := groups.get(c, *in.GroupName)
	if err != nil {
		return nil, err
	}
	members := slices.Collect(store.IdentitiesByGroup.All(c.Tx, i.ID))
	rows, truncated, next, err := page(c, "GetGroup", in.Marker, in.MaxItems, members, nameOf)
	return &iam.GetGroupResponse{Group: groupOf(i), Users: kit.Map(rows, listedUser), IsTruncated: truncated, Marker: next}, err
}

func listGroups(c *action.Call, in *iam.ListGroupsRequest) (*iam.ListGroupsResponse, error) {
	rows, truncated, next, err := page(c, "ListGroups", in.Marker, in.MaxItems, groups.list(c, in.PathPrefix), nameOf)
	return &iam.ListGroupsResponse{Groups: kit.Map(rows, groupOf), IsTruncated: truncated, Marker: next}, err
}

func deleteGroup(c *action.Call, in *iam.DeleteGroupRequest) (*iam.DeleteGroupResult, error) {
	return nil, groups.remove(c, *in.GroupName, func(i *model.Identity) error {
		if store.IdentitiesByGroup.Has(c.Tx, i.ID) {
			return conflict("Cannot delete entity, must remove users from group first.")
		}
		return nil
	})
}

func addUserToGroup(c *action.Call, in *iam.AddUserToGroupRequest) (*iam.AddUserToGroupResult, error) {
	group, err := groups.get(c, *in.GroupName)
	if err != nil {
		return nil, err
	}
	return nil, users.change(c, *in.UserName, func(u *model.Identity) error {
		if slices.Contains(u.Groups, group.ID) {
			return nil
		}
		u.Groups = added(u.Groups, group.ID)
		return limit("GroupsPerUser", len(u.Groups)-1, maxGroupsOfUser)
	})
}

func removeUserFromGroup(c *action.Call, in *iam.RemoveUserFromGroupRequest) (*iam.RemoveUserFromGroupResult, error) {
	group, err := groups.get(c, *in.GroupName)
	if err != nil {
		return nil, err
	}
	return nil, users.change(c, *in.UserName, func(u *model.Identity) error {
		if !slices.Contains(u.Groups, group.ID) {
			return noSuchEntity("The user with name %s is not in the group %s.", u.Name, group.Name)
		}
		u.Groups = without(u.Groups, group.ID)
		return nil
	})
}

// groupsOf returns a user's groups in the order of their names.
func groupsOf(r store.Reader, u *model.Identity) (out []*model.Identity) {
	for _, id := range u.Groups {
		if g := store.Identities.Get(r, id); g != nil {
			out = append(out, g)
		}
	}
	slices.SortFunc(out, func(a, b *model.Identity) int { return strings.Compare(nameOf(a), nameOf(b)) })
	return out
}

func listGroupsForUser(c *action.Call, in *iam.ListGroupsForUserRequest) (*iam.ListGroupsForUserResponse, error) {
	u, err := users.get(c, *in.UserName)
	if err != nil {
		return nil, err
	}
	rows, truncated, next, err := page(c, "ListGroupsForUser", in.Marker, in.MaxItems, groupsOf(c.Tx, u), nameOf)
	return &iam.ListGroupsForUserResponse{Groups: kit.Map(rows, groupOf), IsTruncated: truncated, Marker: next}, err
}
