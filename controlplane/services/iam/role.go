package iam

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// defaultSession is how long a role's sessions last unless the caller or the role says otherwise.
const defaultSession = 3600

func registerRoles(r *registry) {
	wire.Handle(r, writes("CreateRole", "role"), createRole)
	wire.Handle(r, reads("GetRole", "role"), func(c *action.Call, in *iam.GetRoleRequest) (*iam.GetRoleResponse, error) {
		i, err := roles.get(c, *in.RoleName)
		if err != nil {
			return nil, err
		}
		return &iam.GetRoleResponse{Role: roleOf(c, i)}, nil
	})
	wire.Handle(r, reads("ListRoles", "role"), listRoles)
	wire.Handle(r, writes("UpdateRole", "role"), updateRole)
	wire.Handle(r, writes("UpdateRoleDescription", "role"), updateRoleDescription)
	wire.Handle(r, writes("UpdateAssumeRolePolicy", "role"), updateAssumeRolePolicy)
	wire.Handle(r, writes("DeleteRole", "role"), func(c *action.Call, in *iam.DeleteRoleRequest) (*iam.DeleteRoleResult, error) {
		return nil, roles.remove(c, *in.RoleName, func(i *model.Identity) error {
			if store.InstanceProfilesByRole.Has(c.Tx, i.ID) {
				return conflict("Cannot delete entity, must remove roles from instance profile first.")
			}
			return nil
		})
	})
}

func roleOf(c *action.Call, i *model.Identity) *iam.Role {
	return &iam.Role{RoleName: &i.Name, RoleId: &i.ID, Arn: new(i.ARN()), Path: &i.Path, CreateDate: &i.Created, PermissionsBoundary: boundaryOf(i), Tags: tagsOf(i.Tags),
		AssumeRolePolicyDocument: encoded(ShowPolicy(c, policy.Trust, i.Role.Trust)),
		Description:              ptr.NonZero(i.Role.Description), MaxSessionDuration: new(int64(i.Role.MaxSession)), RoleLastUsed: roleUsed(i)}
}

// listedRole is a role as lists have it: without tags.
func listedRole(c *action.Call, i *model.Identity) *iam.Role {
	r := roleOf(c, i)
	r.Tags, r.RoleLastUsed = nil, nil
	return r
}

// bindTrust checks a trust policy and returns its stored form.
func bindTrust(c *action.Call, document string) (string, error) {
	if err := checkDocument(policy.Trust, document, "Assume role policy size", maxTrustSize); err != nil {
		return "", err
	}
	bound, err := BindPolicy(c, policy.Trust, document)
	if err != nil { // Terraform retries when it sees these words
		return "", apierr.New("MalformedPolicyDocument", "Invalid principal in policy: %v", err)
	}
	return bound, nil
}

func createRole(c *action.Call, in *iam.CreateRoleRequest) (*iam.CreateRoleResponse, error) {
	i, err := roles.create(c, in.RoleName, in.Path, in.PermissionsBoundary, in.RequestTags(), func(i *model.Identity) (err error) {
		i.Role = model.RoleDescription{Description: ptr.Val(in.Description), MaxSession: int(ptr.Or(in.MaxSessionDuration, defaultSession))}
		if linked(i) {
			return invalid("The path %s is reserved for service-linked roles. Use CreateServiceLinkedRole to create them.", servicePath)
		}
		i.Role.Trust, err = bindTrust(c, *in.AssumeRolePolicyDocument)
		return err
	})
	if err != nil {
		return nil, err
	}
	return &iam.CreateRoleResponse{Role: roleOf(c, i)}, nil
}

func listRoles(c *action.Call, in *iam.ListRolesRequest) (*iam.ListRolesResponse, error) {
	rows, truncated, next, err := page(c, "ListRoles", in.Marker, in.MaxItems, roles.list(c, in.PathPrefix), nameOf)
	listed := kit.Map(rows, func(i *model.Identity) *iam.Role { return listedRole(c, i) })
	return &iam.ListRolesResponse{Roles: listed, IsTruncated: truncated, Marker: next}, err
}

// describeRole changes the settings that only roles have.
func describeRole(c *action.Call, name string, fn func(*model.RoleDescription)) error {
	return roles.change(c, name, func(i *model.Identity) error {
		fn(&i.Role)
		return nil
	})
}

func updateRole(c *action.Call, in *iam.UpdateRoleRequest) (*iam.UpdateRoleResponse, error) {
	return nil, describeRole(c, *in.RoleName, func(d *model.RoleDescription) {
		ptr.Assign(&d.Description, in.Description)
		if in.MaxSessionDuration != nil {
			d.MaxSession = int(*in.MaxSessionDuration)
		}
	})
}

func updateRoleDescription(c *action.Call, in *iam.UpdateRoleDescriptionRequest) (*iam.UpdateRoleDescriptionResponse, error) {
	if err := describeRole(c, *in.RoleName, func(d *model.RoleDescription) { d.Description = *in.Description }); err != nil {
		return nil, err
	}
	i, err := roles.get(c, *in.RoleName)
	if err != nil {
		return nil, err
	}
	return &iam.UpdateRoleDescriptionResponse{Role: roleOf(c, i)}, nil
}

func updateAssumeRolePolicy(c *action.Call, in *iam.UpdateAssumeRolePolicyRequest) (*iam.UpdateAssumeRolePolicyResult, error) {
	trust, err := bindTrust(c, *in.PolicyDocument)
	if err != nil {
		return nil, err
	}
	return nil, describeRole(c, *in.RoleName, func(d *model.RoleDescription) { d.Trust = trust })
}
