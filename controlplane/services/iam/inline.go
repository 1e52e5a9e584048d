package iam

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func registerInline(r *registry) {
	wire.Handle(r, writes("PutUserPolicy", "user"), func(c *action.Call, in *iam.PutUserPolicyRequest) (*iam.PutUserPolicyResult, error) {
		return nil, users.putInline(c, *in.UserName, *in.PolicyName, *in.PolicyDocument)
	})
	wire.Handle(r, writes("PutGroupPolicy", "group"), func(c *action.Call, in *iam.PutGroupPolicyRequest) (*iam.PutGroupPolicyResult, error) {
		return nil, groups.putInline(c, *in.GroupName, *in.PolicyName, *in.PolicyDocument)
	})
	wire.Handle(r, writes("PutRolePolicy", "role"), func(c *action.Call, in *iam.PutRolePolicyRequest) (*iam.PutRolePolicyResult, error) {
		return nil, roles.putInline(c, *in.RoleName, *in.PolicyName, *in.PolicyDocument)
	})
	wire.Handle(r, reads("GetUserPolicy", "user"), func(c *action.Call, in *iam.GetUserPolicyRequest) (*iam.GetUserPolicyResponse, error) {
		owner, p, err := users.inline(c, *in.UserName, *in.PolicyName)
		return &iam.GetUserPolicyResponse{UserName: &owner, PolicyName: &p.Name, PolicyDocument: encoded(p.Document)}, err
	})
	wire.Handle(r, reads("GetGroupPolicy", "group"), func(c *action.Call, in *iam.GetGroupPolicyRequest) (*iam.GetGroupPolicyResponse, error) {
		owner, p, err := groups.inline(c, *in.GroupName, *in.PolicyName)
		return &iam.GetGroupPolicyResponse{GroupName: &owner, PolicyName: &p.Name, PolicyDocument: encoded(p.Document)}, err
	})
	wire.Handle(r, reads("GetRolePolicy", "role"), func(c *action.Call, in *iam.GetRolePolicyRequest) (*iam.GetRolePolicyResponse, error) {
		owner, p, err := roles.inline(c, *in.RoleName, *in.PolicyName)
		return &iam.GetRolePolicyResponse{RoleName: &owner, PolicyName: &p.Name, PolicyDocument: encoded(p.Document)}, err
	})
	wire.Handle(r, reads("ListUserPolicies", "user"), func(c *action.Call, in *iam.ListUserPoliciesRequest) (*iam.ListUserPoliciesResponse, error) {
		rows, truncated, next, err := users.inlineNames(c, *in.UserName, in.Marker, in.MaxItems)
		return &iam.ListUserPoliciesResponse{PolicyNames: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, reads("ListGroupPolicies", "group"), func(c *action.Call, in *iam.ListGroupPoliciesRequest) (*iam.ListGroupPoliciesResponse, error) {
		rows, truncated, next, err := groups.inlineNames(c, *in.GroupName, in.Marker, in.MaxItems)
		return &iam.ListGroupPoliciesResponse{PolicyNames: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, reads("ListRolePolicies", "role"), func(c *action.Call, in *iam.ListRolePoliciesRequest) (*iam.ListRolePoliciesResponse, error) {
		rows, truncated, next, err := roles.inlineNames(c, *in.RoleName, in.Marker, in.MaxItems)
		return &iam.ListRolePoliciesResponse{PolicyNames: rows, IsTruncated: truncated, Marker: next}, err
	})
	wire.Handle(r, writes("DeleteUserPolicy", "user"), func(c *action.Call, in *iam.DeleteUserPolicyRequest) (*iam.DeleteUserPolicyResult, error) {
		return nil, users.deleteInline(c, *in.UserName, *in.PolicyName)
	})
	wire.Handle(r, writes("DeleteGroupPolicy", "group"), func(c *action.Call, in *iam.DeleteGroupPolicyRequest) (*iam.DeleteGroupPolicyResult, error) {
		return nil, groups.deleteInline(c, *in.GroupName, *in.PolicyName)
	})
	wire.Handle(r, writes("DeleteRolePolicy", "role"), func(c *action.Call, in *iam.DeleteRolePolicyRequest) (*iam.DeleteRolePolicyResult, error) {
		return nil, roles.deleteInline(c, *in.RoleName, *in.PolicyName)
	})
}

// checkDocument rejects a document that is too long or is not a valid policy. The error gives the position.
func checkDocument(kind policy.Kind, document, what string, most int) error {
	if policy.Size(document) > most {
		return apierr.WithStatus(409, "LimitExceeded", "%s exceeds the maximum of %d characters, excluding whitespace", what, most)
	}
	_, err := policy.Parse(kind, document)
	if fault, ok := errors.AsType[*policy.SyntaxError](err); ok {
		return apierr.New("MalformedPolicyDocument", "The policy document is malformed at %s", fault)
	}
	return err
}

// encoded percent-encodes a document, as IAM's responses do. Earlier versions stored byte order marks.
func encoded(document string) *string {
	return new(strings.ReplaceAll(url.QueryEscape(policy.TrimBOM(document)), "+", "%20"))
}

func findInline(i *model.Identity, name string) (int, bool) {
	return slices.BinarySearchFunc(i.Inline, name, func(p model.InlinePolicy, name string) int { return cmp.Compare(p.Name, name) })
}

// putInline adds a policy to an identity, or replaces it.
func (k kind) putInline(c *action.Call, name, policyName, document string) error {
	if err := checkName("policyName", policyName); err != nil {
		return err
	}
	document = policy.TrimBOM(document)
	if err := checkDocument(policy.Identity, document, "The policy's size", k.mostText); err != nil {
		return err
	}
	return k.change(c, name, func(i *model.Identity) error {
		at, found := findInline(i, policyName)
		i.Inline = slices.Clone(i.Inline)
		if found {
			i.Inline[at].Document = document
		} else {
			i.Inline = slices.Insert(i.Inline, at, model.InlinePolicy{Name: policyName, Document: document})
		}
		size := 0
		for _, p := range i.Inline {
			size += policy.Size(p.Document)
		}
		if size > k.mostText {
			return apierr.WithStatus(409, "LimitExceeded", "Maximum policy size of %d bytes exceeded for %s %s", k.mostText, k.name, i.Name)
		}
		return nil
	})
}

// inline returns an inline policy, and its owner's name as it is stored.
func (k kind) inline(c *action.Call, name, policyName string) (owner string, p model.InlinePolicy, err error) {
	i, err := k.get(c, name)
	if err != nil {
		return "", p, err
	}
	at, found := findInline(i, policyName)
	if !found {
		return "", p, noSuchEntity("The %s policy with name %s cannot be found.", k.name, policyName)
	}
	return i.Name, i.Inline[at], nil
}

func (k kind) inlineNames(c *action.Call, name string, marker *string, items *int64) ([]string, *bool, *string, error) {
	i, err := k.get(c, name)
	if err != nil {
		return nil, nil, nil, err
	}
	return page(c, "inline"+i.ID, marker, items, kit.Map(i.Inline, func(p model.InlinePolicy) string { return p.Name }), same)
}

func (k kind) deleteInline(c *action.Call, name, policyName string) error {
	if _, _, err := k.inline(c, name, policyName); err != nil {
		return err
	}
	return k.change(c, name, func(i *model.Identity) error {
		at, _ := findInline(i, policyName)
		i.Inline = slices.Delete(slices.Clone(i.Inline), at, at+1)
		return nil
	})
}
