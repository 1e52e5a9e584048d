package iam

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

func registerManaged(r *registry) {
	wire.Handle(r, writes("CreatePolicy", "policy"), createPolicy)
	wire.Handle(r, reads("GetPolicy", "policy"), func(c *action.Call, in *iam.GetPolicyRequest) (*iam.GetPolicyResponse, error) {
		p, err := findPolicy(c, *in.PolicyArn)
		if err != nil {
			return nil, err
		}
		return &iam.GetPolicyResponse{Policy: policyOf(c, p)}, nil
	})
	wire.Handle(r, reads("ListPolicies", "policy"), listPolicies)
	wire.Handle(r, writes("DeletePolicy", "policy"), deletePolicy)
	wire.Handle(r, writes("CreatePolicyVersion", "policy"), createPolicyVersion)
	wire.Handle(r, reads("GetPolicyVersion", "policy"), func(c *action.Call, in *iam.GetPolicyVersionRequest) (*iam.GetPolicyVersionResponse, error) {
		p, v, err := findVersion(c, *in.PolicyArn, *in.VersionId)
		if err != nil {
			return nil, err
		}
		return &iam.GetPolicyVersionResponse{PolicyVersion: versionOf(p, v, true)}, nil
	})
	wire.Handle(r, reads("ListPolicyVersions", "policy"), listPolicyVersions)
	wire.Handle(r, writes("DeletePolicyVersion", "policy"), deletePolicyVersion)
	wire.Handle(r, writes("SetDefaultPolicyVersion", "policy"), setDefaultPolicyVersion)
	wire.Handle(r, reads("ListEntitiesForPolicy", "policy"), listEntitiesForPolicy)
}

// policyNamed returns the managed policy of an ARN that an account can use, or nil.
func policyNamed(r store.Reader, account, arn string) *model.ManagedPolicy {
	if p := awsPolicies().get(arn); p != nil {
		return p
	}
	p := store.ManagedPoliciesByName.First(r, store.IAMName(account, "policy", arn[strings.LastIndexByte(arn, '/')+1:]))
	if p == nil || p.ARN() != arn {
		return nil
	}
	return p
}

func findPolicy(c *action.Call, arn string) (*model.ManagedPolicy, error) {
	if !strings.HasPrefix(arn, "arn:aws:iam::") || !strings.Contains(arn, ":policy/") {
		return nil, invalid("ARN %s is not valid.", arn)
	}
	p := policyNamed(c.Tx, c.Account, arn)
	if p == nil {
		return nil, noSuchEntity("Policy %s does not exist or is not attachable.", arn)
	}
	return p, nil
}

// ownPolicy returns a policy that the account may change.
func ownPolicy(c *action.Call, arn string) (*model.ManagedPolicy, error) {
	p, err := findPolicy(c, arn)
	if err == nil && p.Account != c.Account {
		return nil, noSuchEntity("Policy %s is AWS managed, and cannot be changed.", arn)
	}
	return p, err
}

func versionName(number int) string { return "v" + strconv.Itoa(number) }

func findVersion(c *action.Call, arn, version string) (*model.ManagedPolicy, *model.PolicyVersion, error) {
	p, err := findPolicy(c, arn)
	if err != nil {
		return nil, nil, err
	}
	for i := range p.Versions {
		if versionName(p.Versions[i].Number) == version {
			return p, &p.Versions[i], nil
		}
	}
	return nil, nil, noSuchEntity("Policy %s version %s does not exist or is not attachable.", arn, version)
}

// attachments counts an account's identities that have a policy attached, and those that use it as their permissions
// boundary.
func attachments(c *action.Call, arn string) (attached, boundaries int64) {
	for i := range store.IdentitiesByPolicy.All(c.Tx, arn) {
		if i.Account == c.Account {
			attached++
		}
	}
	for i := range store.IdentitiesByBoundary.All(c.Tx, arn) {
		if i.Account == c.Account {
			boundaries++
		}
	}
	return attached, boundaries
}

func policyOf(c *action.Call, p *model.ManagedPolicy) *iam.Policy {
	attached, boundaries := attachments(c, p.ARN())
	return &iam.Policy{PolicyName: &p.Name, PolicyId: &p.ID, Arn: new(p.ARN()), Path: &p.Path, DefaultVersionId: new(versionName(p.Default)), AttachmentCount: &attached, PermissionsBoundaryUsageCount: &boundaries,
		IsAttachable: new(true), Description: ptr.NonZero(p.Description), CreateDate: &p.Created, UpdateDate: &p.Updated, Tags: tagsOf(p.Tags)}
}

func versionOf(p *model.ManagedPolicy, v *model.PolicyVersion, withDocument bool) *iam.PolicyVersion {
	out := &iam.PolicyVersion{VersionId: new(versionName(v.Number)), IsDefaultVersion: new(v.Number == p.Default), CreateDate: &v.Created}
	if withDocument {
		out.Document = encoded(v.Document)
	}
	return out
}

func checkManaged(document string) error {
	return checkDocument(policy.Identity, document, "Cannot exceed quota for PolicySize: the document", maxManagedSize)
}

func createPolicy(c *action.Call, in *iam.CreatePolicyRequest) (*iam.CreatePolicyResponse, error) {
	path, tags, err := checkNew("policyName", *in.PolicyName, in.Path, in.RequestTags())
	count := store.ManagedPoliciesByName.Count(c.Tx, store.IAMName(c.Account, "policy", ""))
	if err := cmp.Or(err, checkManaged(*in.PolicyDocument), limit("PoliciesPerAccount", count, maxPolicies)); err != nil {
		return nil, err
	}
	p := &model.ManagedPolicy{ID: newID("ANPA"), Account: c.Account, Name: *in.PolicyName, Path: path, Description: ptr.Val(in.Description), Created: c.Now(), Updated: c.Now(), Tags: tags, Default: 1, Last: 1,
		Versions: []model.PolicyVersion{{Number: 1, Document: policy.TrimBOM(*in.PolicyDocument), Created: c.Now()}}}
	err = existsAs(store.ManagedPolicies.Put(c.Tx, p), "A policy called %s already exists. Duplicate names are not allowed.", p.Name)
	return &iam.CreatePolicyResponse{Policy: policyOf(c, p)}, err
}

func listPolicies(c *action.Call, in *iam.ListPoliciesRequest) (*iam.ListPoliciesResponse, error) {
	var all []*iam.Policy
	take := func(p *model.ManagedPolicy) {
		out := policyOf(c, p)
		uses := *out.AttachmentCount + *out.PermissionsBoundaryUsageCount
		switch ptr.Val(in.PolicyUsageFilter) {
		case iam.PolicyUsageTypePermissionsPolicy:
			uses = *out.AttachmentCount
		case iam.PolicyUsageTypePermissionsBoundary:
			uses = *out.PermissionsBoundaryUsageCount
		}
		if strings.HasPrefix(p.Path, ptr.Val(in.PathPrefix)) && (uses > 0 || (!ptr.Val(in.OnlyAttached) && in.PolicyUsageFilter == nil)) {
			out.Tags, out.Description = nil, nil // lists have neither
			all = append(all, out)
		}
	}
	if ptr.Val(in.Scope) != "AWS" {
		for p := range store.ManagedPoliciesByName.Prefix(c.Tx, store.IAMName(c.Account, "policy", "")) {
			take(p)
		}
	}
	if ptr.Val(in.Scope) != "Local" {
		for _, p := range awsPolicies().list() {
			take(p)
		}
	}
	// The account's own policies come first, so the page key has the account before the name.
	key := func(p *iam.Policy) string {
		return fmt.Sprint(strings.HasPrefix(*p.Arn, arn.IAM(everyAccount, "")), folded(*p.PolicyName))
	}
	rows, truncated, next, err := page(c, "ListPolicies", in.Marker, in.MaxItems, all, key)
	return &iam.ListPoliciesResponse{Policies: rows, IsTruncated: truncated, Marker: next}, err
}

func deletePolicy(c *action.Call, in *iam.DeletePolicyRequest) (*iam.DeletePolicyResult, error) {
	p, err := ownPolicy(c, *in.PolicyArn)
	if err != nil {
		return nil, err
	}
	if attached, boundaries := attachments(c, p.ARN()); attached+boundaries > 0 {
		return nil, conflict("Cannot delete a policy attached to entities.")
	}
	if len(p.Versions) > 1 {
		return nil, conflict("This policy has more than one version. Before you delete a policy, you must delete the policy's versions. The default version is deleted with the policy.")
	}
	return nil, store.ManagedPolicies.Delete(c.Tx, p.ID)
}

func createPolicyVersion(c *action.Call, in *iam.CreatePolicyVersionRequest) (*iam.CreatePolicyVersionResponse, error) {
	old, err := ownPolicy(c, *in.PolicyArn)
	if err != nil {
		return nil, err
	}
	if err := checkManaged(*in.PolicyDocument); err != nil {
		return nil, err
	}
	if err := limit("VersionsPerPolicy", len(old.Versions), maxVersions); err != nil {
		return nil, err
	}
	p := *old
	p.Last++
	p.Updated = c.Now()
	p.Versions = append(slices.Clone(p.Versions), model.PolicyVersion{Number: p.Last, Document: policy.TrimBOM(*in.PolicyDocument), Created: c.Now()})
	if ptr.Val(in.SetAsDefault) {
		p.Default = p.Last
	}
	return &iam.CreatePolicyVersionResponse{PolicyVersion: versionOf(&p, p.Version(p.Last), false)}, store.ManagedPolicies.Put(c.Tx, &p)
}

func listPolicyVersions(c *action.Call, in *iam.ListPolicyVersionsRequest) (*iam.ListPolicyVersionsResponse, error) {
	p, err := findPolicy(c, *in.PolicyArn)
	if err != nil {
		return nil, err
	}
	newestFirst := func(v model.PolicyVersion) string { return fmt.Sprintf("%09d", 999_999_999-v.Number) }
	rows, truncated, next, err := page(c, "versions"+p.ID, in.Marker, in.MaxItems, p.Versions, newestFirst)
	versions := kit.Map(rows, func(v model.PolicyVersion) *iam.PolicyVersion { return versionOf(p, &v, false) })
	return &iam.ListPolicyVersionsResponse{Versions: versions, IsTruncated: truncated, Marker: next}, err
}

// changeVersion stores a changed copy of one of the account's policies. change gets the number of a version that exists.
func changeVersion(c *action.Call, arn, version string, change func(p *model.ManagedPolicy, number int) error) error {
	return ownPolicies.change(c, arn, func(p *model.ManagedPolicy) error {
		_, v, err := findVersion(c, arn, version)
		if err != nil {
			return err
		}
		p.Updated = c.Now()
		return change(p, v.Number)
	})
}

func deletePolicyVersion(c *action.Call, in *iam.DeletePolicyVersionRequest) (*iam.DeletePolicyVersionResult, error) {
	return nil, changeVersion(c, *in.PolicyArn, *in.VersionId, func(p *model.ManagedPolicy, number int) error {
		if number == p.Default {
			return conflict("Cannot delete the default version of a policy.")
		}
		p.Versions = slices.DeleteFunc(slices.Clone(p.Versions), func(v model.PolicyVersion) bool { return v.Number == number })
		return nil
	})
}

func setDefaultPolicyVersion(c *action.Call, in *iam.SetDefaultPolicyVersionRequest) (*iam.SetDefaultPolicyVersionResult, error) {
	return nil, changeVersion(c, *in.PolicyArn, *in.VersionId, func(p *model.ManagedPolicy, number int) error {
		p.Default = number
		return nil
	})
}

func listEntitiesForPolicy(c *action.Call, in *iam.ListEntitiesForPolicyRequest) (*iam.ListEntitiesForPolicyResponse, error) {
	p, err := findPolicy(c, *in.PolicyArn)
	if err != nil {
		return nil, err
	}
	byID := map[string]*model.Identity{}
	for usage, index := range map[string]*store.Index[*model.Identity]{
		iam.PolicyUsageTypePermissionsPolicy:   store.IdentitiesByPolicy,
		iam.PolicyUsageTypePermissionsBoundary: store.IdentitiesByBoundary,
	} {
		if in.PolicyUsageFilter != nil && *in.PolicyUsageFilter != usage {
			continue
		}
		for i := range index.All(c.Tx, p.ARN()) {
			if i.Account == c.Account && strings.HasPrefix(i.Path, ptr.Val(in.PathPrefix)) && (in.EntityFilter == nil || strings.EqualFold(*in.EntityFilter, i.Kind)) {
				byID[i.ID] = i
			}
		}
	}
	key := func(i *model.Identity) string { return i.Kind + "/" + nameOf(i) }
	rows, truncated, next, err := page(c, "ListEntitiesForPolicy", in.Marker, in.MaxItems, slices.Collect(maps.Values(byID)), key)
	if err != nil {
		return nil, err
	}
	out := &iam.ListEntitiesForPolicyResponse{PolicyUsers: []*iam.PolicyUser{}, PolicyGroups: []*iam.PolicyGroup{}, PolicyRoles: []*iam.PolicyRole{}, IsTruncated: truncated, Marker: next}
	for _, i := range rows {
		switch i.Kind {
		case model.IAMUser:
			out.PolicyUsers = append(out.PolicyUsers, &iam.PolicyUser{UserName: &i.Name, UserId: &i.ID})
		case model.IAMGroup:
			out.PolicyGroups = append(out.PolicyGroups, &iam.PolicyGroup{GroupName: &i.Name, GroupId: &i.ID})
		case model.IAMRole:
			out.PolicyRoles = append(out.PolicyRoles, &iam.PolicyRole{RoleName: &i.Name, RoleId: &i.ID})
		}
	}
	return out, nil
}
