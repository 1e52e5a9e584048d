package iam

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

func registerUsers(r *registry) {
	wire.Handle(r, writes("CreateUser", "user"), createUser)
	wire.Handle(r, reads("GetUser", "user"), getUser)
	wire.Handle(r, reads("ListUsers", "user"), listUsers)
	wire.Handle(r, writes("UpdateUser", "user"), updateUser)
	wire.Handle(r, writes("DeleteUser", "user"), deleteUser)
}

func userOf(i *model.Identity) *iam.User {
	return &iam.User{UserName: &i.Name, UserId: &i.ID, Arn: new(i.ARN()), Path: &i.Path, CreateDate: &i.Created, PermissionsBoundary: boundaryOf(i), Tags: tagsOf(i.Tags)}
}

// listedUser is a user as lists have it: without tags.
func listedUser(i *model.Identity) *iam.User {
	u := userOf(i)
	u.Tags = nil
	return u
}

func createUser(c *action.Call, in *iam.CreateUserRequest) (*iam.CreateUserResponse, error) {
	i, err := users.create(c, in.UserName, in.Path, in.PermissionsBoundary, in.RequestTags(), nil)
	if err != nil {
		return nil, err
	}
	return &iam.CreateUserResponse{User: userOf(i)}, nil
}

func getUser(c *action.Call, in *iam.GetUserRequest) (*iam.GetUserResponse, error) {
	i, err := userOrSelf(c, in.UserName)
	if err != nil {
		return nil, err
	}
	if i == nil {
		return &iam.GetUserResponse{User: rootUser(c)}, nil
	}
	u := userOf(i)
	if l := loginOf(c.Tx, c.Account, i.ID); l != nil && !l.Used.IsZero() {
		u.PasswordLastUsed = &l.Used
	}
	return &iam.GetUserResponse{User: u}, nil
}

// rootUser is the account's root, shown as a user.
func rootUser(c *action.Call) *iam.User {
	u := &iam.User{UserId: &c.Account, Arn: new(arn.Root(c.Account)), Path: new("/")}
	if a := store.Accounts.Get(c.Tx, c.Account); a != nil {
		u.CreateDate = &a.Created
	}
	return u
}

func listUsers(c *action.Call, in *iam.ListUsersRequest) (*iam.ListUsersResponse, error) {
	rows, truncated, next, err := page(c, "ListUsers", in.Marker, in.MaxItems, users.list(c, in.PathPrefix), nameOf)
	return &iam.ListUsersResponse{Users: kit.Map(rows, listedUser), IsTruncated: truncated, Marker: next}, err
}

// updateUser renames a user. The access keys go on working, under the new name.
func updateUser(c *action.Call, in *iam.UpdateUserRequest) (*iam.UpdateUserResult, error) {
	old, err := users.get(c, *in.UserName)
	if err != nil {
		return nil, err
	}
	if err := users.rename(c, *in.UserName, in.NewUserName, in.NewPath); err != nil || in.NewUserName == nil {
		return nil, err
	}
	for _, k := range keysOf(c, old.Name) {
		changed := *k
		changed.User = *in.NewUserName
		if err := store.AccessKeys.Put(c.Tx, &changed); err != nil {
			return nil, err
		}
	}
	return &iam.UpdateUserResult{}, nil
}

func deleteUser(c *action.Call, in *iam.DeleteUserRequest) (*iam.DeleteUserResult, error) {
	return nil, users.remove(c, *in.UserName, func(i *model.Identity) error {
		switch {
		case len(i.Groups) > 0:
			return conflict("Cannot delete entity, must remove users from group first.")
		case len(keysOf(c, i.Name)) > 0:
			return conflict("Cannot delete entity, must delete access keys first.")
		case loginOf(c.Tx, c.Account, i.ID) != nil:
			return conflict("Cannot delete entity, must delete login profile first.")
		case len(devicesOf(c.Tx, c.Account, i.ID)) > 0:
			return conflict("Cannot delete entity, must deactivate MFA device first.")
		}
		return nil
	})
}
