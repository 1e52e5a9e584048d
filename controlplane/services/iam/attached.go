package iam

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

func registerAttached(r *registry) {
	wire.Handle(r, writes("AttachUserPolicy", "user"), func(c *action.Call, in *iam.AttachUserPolicyRequest) (*iam.AttachUserPolicyResult, error) {
		return nil, users.attach(c, *in.UserName, *in.PolicyArn)
	})
	wire.Handle(r, writes("AttachGroupPolicy", "group"), func(c *action.Call, in *iam.AttachGroupPolicyRequest) (*iam.AttachGroupPolicyResult, error) {
		return nil, groups.attach(c, *in.GroupName, *in.PolicyArn)
	})
	wire.Handle(r, writes("AttachRolePolicy", "role"), func(c *action.Call, in *iam.AttachRolePolicyRequest) (*iam.AttachRolePolicyResult, error) {
		return nil, roles.attach(c, *in.RoleName, *in.PolicyArn)
	})
	wire.Handle(r, writes("DetachUserPolicy", "user"), func(c *action.Call, in *iam.DetachUserPolicyRequest) (*iam.DetachUserPolicyResult, error) {
		return nil, users.detach(c, *in.UserName, *in.PolicyArn)
	})
	wire.Handle(r, writes("DetachGroupPolicy", "group"), func(c *action.Call, in *iam.DetachGroupPolicyRequest) (*iam.DetachGroupPolicyResult, error) {
		return nil, groups.detach(c, *in.GroupName, *in.PolicyArn)
	})
	wire.Handle(r, writes("DetachRolePolicy", "role"), func(c *action.Call, in *iam.DetachRolePolicyRequest) (*iam.DetachRolePolicyResult, error) {
		return nil, roles.detach(c, *in.RoleName, *in.PolicyArn)
	})
	wire.Handle(r, reads("ListAttachedUserPolicies", "user"), func(c *action.Call, in *iam.ListAttachedUserPoliciesRequest) (*iam.ListAttachedUserPoliciesResponse, error) {
		rows, truncated, next, err := users.attached(c, *in.UserName, in.PathPrefix, in.Marker, in.MaxItems)
		return &iam.ListAttachedUserPoliciesResponse{AttachedPolicies: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, reads("ListAttachedGroupPolicies", "group"), func(c *action.Call, in *iam.ListAttachedGroupPoliciesRequest) (*iam.ListAttachedGroupPoliciesResponse, error) {
		rows, truncated, next, err := groups.attached(c, *in.GroupName, in.PathPrefix, in.Marker, in.MaxItems)
		return &iam.ListAttachedGroupPoliciesResponse{AttachedPolicies: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, reads("ListAttachedRolePolicies", "role"), func(c *action.Call, in *iam.ListAttachedRolePoliciesRequest) (*iam.ListAttachedRolePoliciesResponse, error) {
		rows, truncated, next, err := roles.attached(c, *in.RoleName, in.PathPrefix, in.Marker, in.MaxItems)
		return &iam.ListAttachedRolePoliciesResponse{AttachedPolicies: rows, IsTruncated: truncated, Marker: next}, err
	})
}

func (k kind) attach(c *action.Call, name, arn string) error {
	if err := checkAttachable(c, arn); err != nil {
		return err
	}
	return k.change(c, name, func(i *model.Identity) error {
		if slices.Contains(i.Attached, arn) {
			return nil
		}
		i.Attached = added(i.Attached, arn)
		return limit("PoliciesPer"+k.title(), len(i.Attached)-1, maxAttached)
	})
}

func (k kind) detach(c *action.Call, name, arn string) error {
	return k.change(c, name, func(i *model.Identity) error {
		if !slices.Contains(i.Attached, arn) {
			return noSuchEntity("Policy %s was not found.", arn)
		}
		i.Attached = without(i.Attached, arn)
		return nil
	})
}

// policyPath returns the path and name at the end of a managed policy's ARN.
func policyPath(arn string) (path, name string) {
	rest := arn[strings.Index(arn, ":policy/")+len(":policy"):]
	at := strings.LastIndexByte(rest, '/') + 1
	return rest[:at], rest[at:]
}

func attachedPolicy(arn string) *iam.AttachedPolicy {
	_, name := policyPath(arn)
	return &iam.AttachedPolicy{PolicyName: &name, PolicyArn: &arn}
}

func (k kind) attached(c *action.Call, name string, path, marker *string, items *int64) ([]*iam.AttachedPolicy, *bool, *string, error) {
	i, err := k.get(c, name)
	if err != nil {
		return nil, nil, nil, err
	}
	arns := slices.DeleteFunc(slices.Clone(i.Attached), func(arn string) bool {
		at, _ := policyPath(arn)
		return !strings.HasPrefix(at, ptr.Val(path))
	})
	rows, truncated, next, err := page(c, "attached"+i.ID, marker, items, arns, same)
	return kit.Map(rows, attachedPolicy), truncated, next, err
}

func registerBoundaries(r *registry) {
	set := func(c *action.Call, k kind, name, arn string) error {
		if arn != "" {
			if err := checkAttachable(c, arn); err != nil {
				return err
			}
		}
		return k.change(c, name, func(i *model.Identity) error {
			if arn == "" && i.Boundary == "" {
				return noSuchEntity("The %s %s has no permissions boundary.", k.name, i.Name)
			}
			i.Boundary = arn
			return nil
		})
	}
	wire.Handle(r, writes("PutUserPermissionsBoundary", "user"), func(c *action.Call, in *iam.PutUserPermissionsBoundaryRequest) (*iam.PutUserPermissionsBoundaryResult, error) {
		return nil, set(c, users, *in.UserName, *in.PermissionsBoundary)
	})
	wire.Handle(r, writes("PutRolePermissionsBoundary", "role"), func(c *action.Call, in *iam.PutRolePermissionsBoundaryRequest) (*iam.PutRolePermissionsBoundaryResult, error) {
		return nil, set(c, roles, *in.RoleName, *in.PermissionsBoundary)
	})
	wire.Handle(r, writes("DeleteUserPermissionsBoundary", "user"), func(c *action.Call, in *iam.DeleteUserPermissionsBoundaryRequest) (*iam.DeleteUserPermissionsBoundaryResult, error) {
		return nil, set(c, users, *in.UserName, "")
	})
	wire.Handle(r, writes("DeleteRolePermissionsBoundary", "role"), func(c *action.Call, in *iam.DeleteRolePermissionsBoundaryRequest) (*iam.DeleteRolePermissionsBoundaryResult, error) {
		return nil, set(c, roles, *in.RoleName, "")
	})
}
