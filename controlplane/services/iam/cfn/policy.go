package cfn

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/attached"
	"github.com/micacloud/mica/internal/aws/arn"
)

// maxVersions is IAM's limit for a managed policy.
const maxVersions = 5

var inlinePolicy = attached.Policy("AWS::IAM::Policy", roles.holder(), users.holder(), groups.holder())

func (k kind) holder() attached.Holder {
	return attached.Holder{Property: k.list(), Get: k.getInline, Put: k.putInline}
}

var rolePolicy = &provider.Provider{
	Type: "AWS::IAM::RolePolicy", Existing: rolePolicyID,
	Create: provider.Op{Action: "iam:PutRolePolicy", Func: func(r *provider.Resource, _ provider.Map) { r.ID = rolePolicyID(r) }},
	Read: provider.Op{Action: "iam:GetRolePolicy", Edit: nameRolePolicy, Func: func(_ *provider.Resource, found provider.Map) {
		found["PolicyDocument"] = decoded(found.Text("PolicyDocument"))
	}},
	Delete: provider.Op{Action: "iam:DeleteRolePolicy", Edit: nameRolePolicy},
	Settings: []provider.Setting{{
		Properties: []string{"PolicyDocument"}, Set: provider.Op{Action: "iam:PutRolePolicy", Edit: nameRolePolicy},
	}},
}

func rolePolicyID(r *provider.Resource) string {
	return r.Props.Text("PolicyName") + "|" + r.Props.Text("RoleName")
}

func nameRolePolicy(r *provider.Resource, request provider.Map) {
	request["PolicyName"], request["RoleName"], _ = strings.Cut(r.ID, "|")
}

var managedPolicy = &provider.Provider{
	Type: "AWS::IAM::ManagedPolicy", Key: "PolicyArn", Name: provider.Name{Property: "ManagedPolicyName", Max: 128},
	Rename: map[string]string{"ManagedPolicyName": "PolicyName", "PolicyArn": "Arn"},
	Existing: func(r *provider.Resource) string {
		return arn.Of("iam", "", r.As.Account, "policy"+cmp.Or(r.Props.Text("Path"), "/")+r.Props.Text("ManagedPolicyName"))
	},
	Create: provider.Op{Action: "iam:CreatePolicy", Result: "Policy.Arn"},
	Read:   provider.Op{Action: "iam:GetPolicy", Result: "Policy"},
	Delete: provider.Op{Action: "iam:DeletePolicy", Edit: func(r *provider.Resource, _ provider.Map) {
		for _, k := range []kind{roles, users, groups} {
			for _, identity := range r.Props.List(k.list()) {
				k.detach(r, identity, r.ID)
			}
		}
		pruneVersions(r, 0)
	}},
	Settings: []provider.Setting{{
		Properties: []string{"PolicyDocument"},
		Set: provider.Op{Action: "iam:CreatePolicyVersion", Edit: func(r *provider.Resource, request provider.Map) {
			pruneVersions(r, maxVersions-2)
			request["SetAsDefault"] = true
		}},
		Get: provider.Op{Func: func(r *provider.Resource, found provider.Map) {
			version := r.Call("iam:GetPolicyVersion", provider.Map{"PolicyArn": r.ID, "VersionId": r.Find()["DefaultVersionId"]})
			found["PolicyDocument"] = decoded(version.Text("PolicyVersion.Document"))
		}},
	}, roles.attachments(), users.attachments(), groups.attachments()},
}

// pruneVersions deletes all versions except the default and some of the newest.
func pruneVersions(r *provider.Resource, keep int) {
	for _, version := range r.Call("iam:ListPolicyVersions", provider.Map{"PolicyArn": r.ID}).Maps("Versions") {
		if version.Bool("IsDefaultVersion") {
			continue
		}
		keep--
		if keep < 0 {
			r.Call("iam:DeletePolicyVersion", provider.Map{"PolicyArn": r.ID, "VersionId": version["VersionId"]})
		}
	}
}

// attachments does not count an identity of a stack that has the policy in its ManagedPolicyArns as drift.
func (k kind) attachments() provider.Setting {
	set := func(r *provider.Resource, _ provider.Map) {
		added, removed := r.Diff(k.list())
		for _, identity := range removed {
			k.detach(r, identity, r.ID)
		}
		for _, identity := range added {
			k.attach(r, identity, r.ID)
		}
	}

	get := func(r *provider.Resource, found provider.Map) {
		path := "Policy" + k.list() + ".*." + string(k) + "Name"
		all := allPages(r, "iam:ListEntitiesForPolicy", provider.Map{"PolicyArn": r.ID, "EntityFilter": string(k), "PolicyUsageFilter": "PermissionsPolicy"}, path)

		found[k.list()] = slices.DeleteFunc(all, func(identity string) bool {
			return !slices.Contains(r.Props.Texts(k.list()), identity) &&
				slices.Contains(r.ManagedID("AWS::IAM::"+string(k), identity).Texts("ManagedPolicyArns"), r.ID)
		})
	}
	return provider.Setting{Properties: []string{k.list()}, Set: provider.Op{Func: set}, Get: provider.Op{Func: get}}
}
