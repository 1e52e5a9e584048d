package iam

import (
	"regexp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/accountname"
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

func registerAccount(r *registry) {
	wire.Handle(r, reads("GetAccountSummary", "account"), getAccountSummary)
	wire.Handle(r, reads("GetAccountAuthorizationDetails", "account"), getAuthorizationDetails)
	wire.Handle(r, writes("CreateAccountAlias", "account"), createAlias)
	wire.Handle(r, writes("DeleteAccountAlias", "account"), deleteAlias)
	wire.Handle(r, reads("ListAccountAliases", "account"), func(c *action.Call, in *iam.ListAccountAliasesRequest) (*iam.ListAccountAliasesResponse, error) {
		var all []string
		if a := store.Accounts.Get(c.Tx, c.Account); a != nil && a.Alias != "" {
			all = append(all, a.Alias)
		}
		rows, truncated, next, err := page(c, "ListAccountAliases", in.Marker, in.MaxItems, all, same)
		return &iam.ListAccountAliasesResponse{AccountAliases: rows, IsTruncated: truncated, Marker: next}, err
	})
}

func getAccountSummary(c *action.Call, _ *iam.GetAccountSummaryRequest) (*iam.GetAccountSummaryResponse, error) {
	count := func(k kind) int64 {
		return int64(store.IdentitiesByName.Count(c.Tx, store.IAMName(c.Account, k.name, "")))
	}
	versions := int64(0)
	for p := range store.ManagedPoliciesByName.Prefix(c.Tx, store.IAMName(c.Account, "policy", "")) {
		versions += int64(len(p.Versions))
	}
	present := func(there bool) int64 {
		if there {
			return 1
		}
		return 0
	}
	virtual, used := accountDevices(c), int64(0)
	for _, d := range virtual {
		used += present(d.Holder != "")
	}
	return &iam.GetAccountSummaryResponse{SummaryMap: map[string]int64{
		"Users": count(users), "UsersQuota": maxUsers, "Groups": count(groups), "GroupsQuota": maxGroups, "Roles": count(roles), "RolesQuota": maxRoles,
		"Policies": int64(store.ManagedPoliciesByName.Count(c.Tx, store.IAMName(c.Account, "policy", ""))), "PoliciesQuota": maxPolicies,
		"InstanceProfiles": int64(store.InstanceProfilesByName.Count(c.Tx, store.IAMName(c.Account, "instance-profile", ""))), "InstanceProfilesQuota": maxProfiles,
		"PolicyVersionsInUse": versions, "PolicyVersionsInUseQuota": maxPolicies * maxVersions, "VersionsPerPolicyQuota": maxVersions,
		"PolicySizeQuota": maxManagedSize, "UserPolicySizeQuota": maxUserSize, "GroupPolicySizeQuota": maxGroupSize, "RolePolicySizeQuota": maxRoleSize, "AssumeRolePolicySizeQuota": maxTrustSize,
		"AttachedPoliciesPerUserQuota": maxAttached, "AttachedPoliciesPerGroupQuota": maxAttached, "AttachedPoliciesPerRoleQuota": maxAttached,
		"GroupsPerUserQuota": maxGroupsOfUser, "AccessKeysPerUserQuota": maxKeys, "AccountAccessKeysPresent": present(len(keysOf(c, root)) > 0),
		"AccountPasswordPresent": present(loginOf(c.Tx, c.Account, root) != nil), "AccountMFAEnabled": present(len(devicesOf(c.Tx, c.Account, root)) > 0),
		"MFADevices": int64(len(virtual)), "MFADevicesInUse": used, "Providers": int64(len(issuersOf(c))),
	}}, nil
}

func findAccount(c *action.Call, id string) (*model.Account, error) {
	if a := store.Accounts.Get(c, id); a != nil {
		return a, nil
	}
	return nil, noSuchEntity("The account %s cannot be found.", id)
}

var aliasForm = regexp.MustCompile(`^[a-z0-9]([a-z0-9]|-[a-z0-9])*$`)

func createAlias(c *action.Call, in *iam.CreateAccountAliasRequest) (*iam.CreateAccountAliasResult, error) {
	if !c.Knows(schema.AccountSettings) {
		return nil, store.ErrUpgrading
	}
	if !aliasForm.MatchString(*in.AccountAlias) {
		return nil, invalid("An account alias can contain only lowercase letters, digits and hyphens. " +
			"It cannot start or end with a hyphen, or contain consecutive hyphens.")
	}
	if owner := accountname.Resolve(c, *in.AccountAlias); owner != "" && owner != c.Account { // it would capture that account's sign-ins
		return nil, exists("The account alias %s already exists.", *in.AccountAlias)
	}
	err := accountRows.change(c, c.Account, func(a *model.Account) error {
		a.Alias = *in.AccountAlias
		return nil
	})
	return nil, existsAs(err, "The account alias %s already exists.", *in.AccountAlias)
}

func deleteAlias(c *action.Call, in *iam.DeleteAccountAliasRequest) (*iam.DeleteAccountAliasResult, error) {
	old := store.Accounts.Get(c.Tx, c.Account)
	if old == nil || old.Alias != *in.AccountAlias {
		return nil, noSuchEntity("The account alias %s cannot be found.", *in.AccountAlias)
	}
	a := *old
	a.Alias = ""
	return nil, store.Accounts.Put(c.Tx, &a)
}

func policyDetails(i *model.Identity) []*iam.PolicyDetail {
	return kit.Map(i.Inline, func(p model.InlinePolicy) *iam.PolicyDetail {
		return &iam.PolicyDetail{PolicyName: &p.Name, PolicyDocument: encoded(p.Document)}
	})
}

// getAuthorizationDetails lists an account's identities and policies with everything that affects authorization.
func getAuthorizationDetails(c *action.Call, in *iam.GetAccountAuthorizationDetailsRequest) (*iam.GetAccountAuthorizationDetailsResponse, error) {
	type entry struct {
		key      string
		identity *model.Identity
		policy   *model.ManagedPolicy
	}
	wanted := func(kind string) bool { return len(in.Filter) == 0 || slices.Contains(in.Filter, kind) }
	var all []entry
	for i, k := range []kind{users, groups, roles} {
		if wanted([]string{iam.EntityTypeUser, iam.EntityTypeGroup, iam.EntityTypeRole}[i]) {
			for _, one := range k.list(c, nil) {
				all = append(all, entry{string(rune('0'+i)) + nameOf(one), one, nil})
			}
		}
	}
	if wanted(iam.EntityTypeLocalManagedPolicy) {
		for p := range store.ManagedPoliciesByName.Prefix(c.Tx, store.IAMName(c.Account, "policy", "")) {
			all = append(all, entry{"3" + folded(p.Name), nil, p})
		}
	}
	if wanted(iam.EntityTypeAWSManagedPolicy) {
		for _, p := range awsPolicies().list() {
			if attached, boundaries := attachments(c, p.ARN()); attached+boundaries > 0 {
				all = append(all, entry{"4" + folded(p.Name), nil, p})
			}
		}
	}
	rows, truncated, next, err := page(c, "GetAccountAuthorizationDetails", in.Marker, in.MaxItems, all, func(e entry) string { return e.key })
	if err != nil {
		return nil, err
	}
	out := &iam.GetAccountAuthorizationDetailsResponse{UserDetailList: []*iam.UserDetail{}, GroupDetailList: []*iam.GroupDetail{}, RoleDetailList: []*iam.RoleDetail{}, Policies: []*iam.ManagedPolicyDetail{}, IsTruncated: truncated, Marker: next}
	for _, e := range rows {
		i := e.identity
		switch {
		case i == nil:
			out.Policies = append(out.Policies, policyDetail(c, e.policy))
		case i.Kind == model.IAMUser:
			out.UserDetailList = append(out.UserDetailList, &iam.UserDetail{UserName: &i.Name, UserId: &i.ID, Arn: new(i.ARN()), Path: &i.Path, CreateDate: &i.Created, PermissionsBoundary: boundaryOf(i), Tags: tagsOf(i.Tags),
				UserPolicyList: policyDetails(i), AttachedManagedPolicies: kit.Map(i.Attached, attachedPolicy),
				GroupList: kit.Map(groupsOf(c.Tx, i), func(g *model.Identity) string { return g.Name })})
		case i.Kind == model.IAMGroup:
			out.GroupDetailList = append(out.GroupDetailList, &iam.GroupDetail{GroupName: &i.Name, GroupId: &i.ID, Arn: new(i.ARN()), Path: &i.Path, CreateDate: &i.Created,
				GroupPolicyList: policyDetails(i), AttachedManagedPolicies: kit.Map(i.Attached, attachedPolicy)})
		default:
			d := &iam.RoleDetail{RoleName: &i.Name, RoleId: &i.ID, Arn: new(i.ARN()), Path: &i.Path, CreateDate: &i.Created, PermissionsBoundary: boundaryOf(i), Tags: tagsOf(i.Tags),
				AssumeRolePolicyDocument: encoded(ShowPolicy(c, policy.Trust, i.Role.Trust)),
				RolePolicyList:           policyDetails(i), AttachedManagedPolicies: kit.Map(i.Attached, attachedPolicy),
				InstanceProfileList: profileList(c, slices.Collect(store.InstanceProfilesByRole.All(c, i.ID)))}
			out.RoleDetailList = append(out.RoleDetailList, d)
		}
	}
	return out, nil
}

func policyDetail(c *action.Call, p *model.ManagedPolicy) *iam.ManagedPolicyDetail {
	o := policyOf(c, p)
	return &iam.ManagedPolicyDetail{PolicyName: o.PolicyName, PolicyId: o.PolicyId, Arn: o.Arn, Path: o.Path, DefaultVersionId: o.DefaultVersionId, AttachmentCount: o.AttachmentCount,
		PermissionsBoundaryUsageCount: o.PermissionsBoundaryUsageCount, IsAttachable: o.IsAttachable, Description: o.Description, CreateDate: o.CreateDate, UpdateDate: o.UpdateDate,
		PolicyVersionList: kit.Map(p.Versions, func(v model.PolicyVersion) *iam.PolicyVersion { return versionOf(p, &v, true) })}
}
