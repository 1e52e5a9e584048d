package ec2

import (
	"cmp"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerSnapshotSharing(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifySnapshotAttribute", Resource: "snapshot", Mutates: true}, modifySnapshotAttribute)
	wire.Handle(r, wire.Spec{Name: "DescribeSnapshotAttribute", Resource: "snapshot"}, describeSnapshotAttribute)
	wire.Handle(r, wire.Spec{Name: "ResetSnapshotAttribute", Resource: "snapshot", Mutates: true}, resetSnapshotAttribute)
	wire.Handle(r, wire.Spec{Name: "EnableSnapshotBlockPublicAccess", Resource: "account", Mutates: true}, func(c *action.Call, in *gen.EnableSnapshotBlockPublicAccessRequest) (*gen.EnableSnapshotBlockPublicAccessResult, error) {
		if in.State == nil {
			return nil, resource.MissingParameter("state")
		}
		if *in.State == lifecycle.SharingUnblocked {
			return nil, apierr.New("InvalidParameterValue",
				"Value (%s) for parameter state is invalid. Use DisableSnapshotBlockPublicAccess to allow public sharing.", *in.State)
		}
		return &gen.EnableSnapshotBlockPublicAccessResult{State: in.State}, blockSharing(c, *in.State)
	})
	wire.Handle(r, wire.Spec{Name: "DisableSnapshotBlockPublicAccess", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.DisableSnapshotBlockPublicAccessRequest) (*gen.DisableSnapshotBlockPublicAccessResult, error) {
		return &gen.DisableSnapshotBlockPublicAccessResult{State: new(lifecycle.SharingUnblocked)}, blockSharing(c, lifecycle.SharingUnblocked)
	})
	wire.Handle(r, wire.Spec{Name: "GetSnapshotBlockPublicAccessState"}, func(c *action.Call, _ *gen.GetSnapshotBlockPublicAccessStateRequest) (*gen.GetSnapshotBlockPublicAccessStateResult, error) {
		return &gen.GetSnapshotBlockPublicAccessStateResult{State: new(lifecycle.SnapshotSharingState(c, c.Owner()))}, nil
	})
}

func blockSharing(c *action.Call, state string) error {
	if !c.Knows(schema.AccountSettings) {
		return store.ErrUpgrading
	}
	if state == lifecycle.SharingUnblocked {
		state = ""
	}
	next := callersAccount(c)
	next.SnapshotSharing = withRegion(next.SnapshotSharing, c.Region, state)
	return store.Accounts.Put(c.Tx, &next)
}

// usable reports whether the caller may make volumes and copies of a snapshot of a region.
func usable(c *action.Call, s *model.Snapshot, region string) bool {
	return lifecycle.MayUse(c, s, c.Account, region)
}

// visibleSnapshots yields the caller's snapshots and those that others share with it.
func visibleSnapshots(c *action.Call) iter.Seq[*model.Snapshot] {
	all := slices.Collect(snapshots(c))
	for _, with := range []string{c.Account, "all"} {
		for s := range store.SnapshotsByShared.All(c, with) {
			if s.Account != c.Account && usable(c, s, c.Region) {
				all = append(all, asShared(s))
			}
		}
	}
	byID := func(x, y *model.Snapshot) int { return cmp.Compare(x.ID, y.ID) }
	slices.SortFunc(all, byID)
	return slices.Values(slices.CompactFunc(all, func(x, y *model.Snapshot) bool { return x.ID == y.ID }))
}

func visibleSnapshot(c *action.Call, id string) (*model.Snapshot, bool) {
	if s, ok := snapshotByID(c, id); ok {
		return s, true
	}
	if s := store.Snapshots.Get(c, id); s != nil && usable(c, s, c.Region) {
		return asShared(s), true
	}
	return nil, false
}

// asShared returns a snapshot as other accounts see it. Only the owner sees its tags and the accounts that it is shared
// with.
func asShared(s *model.Snapshot) *model.Snapshot {
	out := *s
	out.Tags, out.Users = nil, nil
	return &out
}

// ownedByAny reports whether a request's owners select an account. An owner is an account id or "self".
func ownedByAny(c *action.Call, account string, owners []string) bool {
	return len(owners) == 0 || slices.Contains(owners, account) || (account == c.Account && slices.Contains(owners, "self"))
}

// restorableByOne reports whether any of the accounts may create volumes from a snapshot, as far as the caller is
// allowed to know.
func restorableByOne(c *action.Call, s *model.Snapshot, accounts []string) bool {
	return len(accounts) == 0 || slices.ContainsFunc(accounts, func(a string) bool {
		if a == "all" {
			return s.Public
		}
		if a == "self" {
			a = c.Account
		}
		// If the caller can see another account's private snapshot, it is shared with the caller explicitly.
		return a == s.Account || slices.Contains(s.Users, a) || (a == c.Account && !s.Public)
	})
}

const volumePermission = "createVolumePermission"

func modifySnapshotAttribute(c *action.Call, in *gen.ModifySnapshotAttributeRequest) (*gen.ModifySnapshotAttributeResult, error) {
	if name := ptr.Or(in.Attribute, volumePermission); name != volumePermission {
		return nil, apierr.New("UnsupportedOperation", "Only the %s attribute of a snapshot can be modified.", volumePermission)
	}
	add, remove, err := volumePermissions(in)
	if err != nil {
		return nil, err
	}
	s, err := ownStoredSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	next := *s
	next.Users = slices.Clone(s.Users)
	for _, p := range add {
		share(&next.Public, &next.Users, p.Group, p.UserId, true)
	}
	for _, p := range remove {
		share(&next.Public, &next.Users, p.Group, p.UserId, false)
	}
	if len(add) > 0 {
		if err := mayShare(c, s, next.Public && !s.Public); err != nil {
			return nil, err
		}
	}
	return &gen.ModifySnapshotAttributeResult{}, store.Snapshots.Put(c.Tx, &next)
}

// share grants or revokes the permission of the group "all", of an account, or of both. users stays sorted.
func share(public *bool, users *[]string, group, account *string, grant bool) {
	if group != nil {
		*public = grant
	}
	switch at, found := slices.BinarySearch(*users, ptr.Val(account)); {
	case account != nil && grant && !found:
		*users = slices.Insert(*users, at, *account)
	case !grant && found:
		*users = slices.Delete(*users, at, at+1)
	}
}

// maxShares is the maximum number of accounts that a snapshot can be shared with.
const maxShares = 1000

// mayShare returns an error if a snapshot cannot be shared or, with withAll, cannot be made public.
func mayShare(c *action.Call, s *model.Snapshot, withAll bool) error {
	if k := envelope.ByARN(c, s.KMSKey); s.KMSKey != "" && (k == nil || k.Managed) {
		return apierr.New("OperationNotPermitted",
			"Encrypted snapshots with EBS default key cannot be shared. Copy the snapshot '%s' with a customer managed key, and share the copy.", s.ID)
	}
	if s.KMSKey != "" && withAll {
		return apierr.New("OperationNotPermitted",
			"Encrypted snapshots cannot be public. Share the snapshot '%s' with specific accounts instead.", s.ID)
	}
	if withAll && lifecycle.SnapshotSharingState(c, c.Owner()) != lifecycle.SharingUnblocked {
		return apierr.New("OperationNotPermitted",
			"You can't publicly share snapshots, because block public access is enabled for the account in this region. "+
				"See GetSnapshotBlockPublicAccessState.")
	}
	return nil
}

// volumePermissions returns the permissions that a request adds and removes, from its current or its legacy parameters.
func volumePermissions(in *gen.ModifySnapshotAttributeRequest) (add, remove []*gen.CreateVolumePermission, err error) {
	if p := in.CreateVolumePermission; p != nil {
		add, remove = p.Add, p.Remove
	}
	old := slices.Concat(
		kit.Map(in.GroupNames, func(g string) *gen.CreateVolumePermission { return &gen.CreateVolumePermission{Group: &g} }),
		kit.Map(in.UserIds, func(u string) *gen.CreateVolumePermission { return &gen.CreateVolumePermission{UserId: &u} }),
	)
	switch op := ptr.Val(in.OperationType); {
	case op == "add":
		add = append(add, old...)
	case op == "remove":
		remove = append(remove, old...)
	case len(old) > 0:
		return nil, nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter operationType is invalid. Expecting add or remove.", apierr.Clip(op))
	}
	if len(add)+len(remove) == 0 {
		return nil, nil, apierr.New("InvalidParameterCombination", "No permissions specified. Specify account IDs or the group 'all'.")
	}
	if len(add)+len(remove) > maxShares {
		return nil, nil, apierr.New("InvalidParameterValue", "The request specifies %d accounts; the limit is %d.", len(add)+len(remove), maxShares)
	}
	for _, p := range slices.Concat(add, remove) {
		switch {
		case p == nil || (p.Group == nil && p.UserId == nil):
			return nil, nil, resource.MissingParameter("UserId or Group")
		case p.Group != nil && p.UserId != nil:
			return nil, nil, apierr.New("InvalidParameterCombination", "A permission must specify either an account or a group, not both.")
		case p.Group != nil && *p.Group != "all":
			return nil, nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter group is invalid. Expecting all.", apierr.Clip(*p.Group))
		case p.UserId != nil && !accountID(*p.UserId):
			return nil, nil, apierr.New("InvalidUserID.Malformed", "Invalid user id: \"%s\" (expecting a 12-digit account ID)", apierr.Clip(*p.UserId))
		}
	}
	return add, remove, nil
}

func describeSnapshotAttribute(c *action.Call, in *gen.DescribeSnapshotAttributeRequest) (*gen.DescribeSnapshotAttributeResult, error) {
	if in.Attribute == nil {
		return nil, resource.MissingParameter("attribute")
	}
	s, err := ownSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	out := &gen.DescribeSnapshotAttributeResult{SnapshotId: &s.ID}
	if *in.Attribute == "productCodes" {
		out.ProductCodes = []*gen.ProductCode{}
		return out, nil
	}
	out.CreateVolumePermissions = []*gen.CreateVolumePermission{}
	if s.Public {
		out.CreateVolumePermissions = append(out.CreateVolumePermissions, &gen.CreateVolumePermission{Group: new("all")})
	}
	for _, u := range s.Users {
		out.CreateVolumePermissions = append(out.CreateVolumePermissions, &gen.CreateVolumePermission{UserId: &u})
	}
	return out, nil
}

func resetSnapshotAttribute(c *action.Call, in *gen.ResetSnapshotAttributeRequest) (*gen.ResetSnapshotAttributeResult, error) {
	if name := ptr.Val(in.Attribute); name != volumePermission {
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter attribute is invalid. Expecting %s.", apierr.Clip(name), volumePermission)
	}
	s, err := ownStoredSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	next := *s
	next.Users, next.Public = nil, false
	return &gen.ResetSnapshotAttributeResult{}, store.Snapshots.Put(c.Tx, &next)
}
