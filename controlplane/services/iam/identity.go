package iam

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// kind is what differs between users, groups and roles.
type kind struct {
	name     string // as in the row, in ARNs and in messages
	prefix   string // of unique ids
	quota    string
	most     int // maximum number per account
	mostText int // maximum total characters of an identity's inline policies
}

var (
	users  = kind{model.IAMUser, "AIDA", "UsersPerAccount", maxUsers, maxUserSize}
	groups = kind{model.IAMGroup, "AGPA", "GroupsPerAccount", maxGroups, maxGroupSize}
	roles  = kind{model.IAMRole, "AROA", "RolesPerAccount", maxRoles, maxRoleSize}
)

// get returns an identity by name, or an error if it does not exist.
func (k kind) get(c *action.Call, name string) (*model.Identity, error) {
	i := store.IdentitiesByName.First(c.Tx, store.IAMName(c.Account, k.name, name))
	if i == nil {
		return nil, noSuchEntity("The %s with name %s cannot be found.", k.name, name)
	}
	return i, nil
}

// change stores a changed copy of an identity, unless the identity is a protected service-linked role.
func (k kind) change(c *action.Call, name string, change func(*model.Identity) error) error {
	return k.editor().change(c, name, func(i *model.Identity) error {
		old := *i
		if err := change(i); err != nil {
			return err
		}
		return checkLinked(&old, i)
	})
}

// list returns the identities below a path in the order of their names.
func (k kind) list(c *action.Call, path *string) (out []*model.Identity) {
	for i := range store.IdentitiesByName.Prefix(c.Tx, store.IAMName(c.Account, k.name, "")) {
		if strings.HasPrefix(i.Path, ptr.Val(path)) {
			out = append(out, i)
		}
	}
	return out
}

func nameOf(i *model.Identity) string { return folded(i.Name) }

// create stores a new identity. more sets the fields that are specific to its kind.
func (k kind) create(c *action.Call, name, path *string, boundary *string, tags []wire.Tag, more func(*model.Identity) error) (*model.Identity, error) {
	at, storedTags, err := checkNew(k.name+"Name", *name, path, tags)
	count := store.IdentitiesByName.Count(c.Tx, store.IAMName(c.Account, k.name, ""))
	if err := cmp.Or(k.checkReserved(*name), err, limit(k.quota, count, k.most)); err != nil {
		return nil, err
	}
	i := &model.Identity{ID: newID(k.prefix), Account: c.Account, Kind: k.name, Name: *name, Path: at, Created: c.Now(), Tags: storedTags}
	if boundary != nil {
		if err := checkAttachable(c, *boundary); err != nil {
			return nil, err
		}
		i.Boundary = *boundary
	}
	if more != nil {
		if err := more(i); err != nil {
			return nil, err
		}
	}
	return i, k.put(c, i)
}

// checkReserved refuses a user named root.
func (k kind) checkReserved(name string) error {
	if k == users && folded(name) == root {
		return invalid("The name root is reserved for the account's root user. Choose another name.")
	}
	return nil
}

// title returns the kind's name with a capital letter.
func (k kind) title() string { return strings.ToUpper(k.name[:1]) + k.name[1:] }

// put stores an identity whose name may be new.
func (k kind) put(c *action.Call, i *model.Identity) error {
	return existsAs(store.Identities.Put(c.Tx, i), "%s with name %s already exists.", k.title(), i.Name)
}

// rename gives an identity another name or path.
func (k kind) rename(c *action.Call, name string, newName, newPath *string) error {
	old, err := k.get(c, name)
	if err != nil {
		return err
	}
	i := *old
	if newName != nil {
		if err := cmp.Or(checkName("newName", *newName), k.checkReserved(*newName)); err != nil {
			return err
		}
		i.Name = *newName
	}
	if newPath != nil {
		if i.Path, err = checkPath(newPath); err != nil {
			return err
		}
	}
	if err := bindOldReferences(c.Tx, old); err != nil {
		return err
	}
	return k.put(c, &i)
}

// remove deletes an identity if nothing depends on it.
func (k kind) remove(c *action.Call, name string, inUse func(*model.Identity) error) error {
	i, err := k.get(c, name)
	if err != nil {
		return err
	}
	switch {
	case linked(i):
		return errProtected(i.Name)
	case len(i.Attached) > 0:
		return conflict("Cannot delete entity, must detach all policies first.")
	case len(i.Inline) > 0:
		return conflict("Cannot delete entity, must delete policies first.")
	}
	if err := inUse(i); err != nil {
		return err
	}
	if err := bindOldReferences(c.Tx, i); err != nil {
		return err
	}
	return store.Identities.Delete(c.Tx, i.ID)
}

// added and without return a sorted list with or without a string. They do not modify the original list.
func added(list []string, s string) []string {
	at, found := slices.BinarySearch(list, s)
	if found {
		return list
	}
	return slices.Insert(slices.Clone(list), at, s)
}

func without(list []string, s string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(x string) bool { return x == s })
}

func boundaryOf(i *model.Identity) *iam.AttachedPermissionsBoundary {
	if i.Boundary == "" {
		return nil
	}
	return &iam.AttachedPermissionsBoundary{PermissionsBoundaryType: new("Policy"), PermissionsBoundaryArn: &i.Boundary}
}

// userOrSelf returns the user that a request names, or else the result of self.
func userOrSelf(c *action.Call, name *string) (*model.Identity, error) {
	if name != nil {
		return users.get(c, *name)
	}
	return self(c)
}

// self returns the calling user, for actions whose user name defaults to the caller. It returns nil for the account's
// root.
func self(c *action.Call) (*model.Identity, error) {
	if c.Identity.IsRoot() {
		return nil, nil
	}
	i := store.IdentitiesByName.First(c.Tx, store.IAMName(c.Account, model.IAMUser, c.Identity.User))
	if i == nil {
		return nil, apierr.New("ValidationError", "Must specify userName when calling with non-User credentials")
	}
	return i, nil
}
