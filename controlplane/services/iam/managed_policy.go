package iam

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit"
)

// managedPolicies are IAM's own AWS managed policies, and those that cover several services.
var managedPolicies = []kit.Policy{
	{
		Name: "AdministratorAccess", Description: "Provides full access to all services.",
		Statements: []string{
			kit.AllowAll("*"),
		},
	},
	{
		Name: "IAMFullAccess", Description: "Provides full access to IAM.",
		Statements: []string{
			kit.AllowAll("iam:*", "organizations:Describe*", "organizations:List*"),
		},
	},
	{
		Name: "IAMReadOnlyAccess", Description: "Provides read-only access to IAM, including policy simulation.",
		Statements: []string{
			kit.AllowAll("iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*"),
		},
	},
	{
		Name: "AWSDenyAll", Description: "Denies all access.",
		Statements: []string{`{"Sid":"DenyAll","Effect":"Deny","Action":["*"],"Resource":"*"}`},
	},
	{
		Name: "PowerUserAccess", Description: "Provides full access, except for managing users, groups, roles and accounts.",
		Statements: []string{
			`{"Effect":"Allow","NotAction":["iam:*","organizations:*","account:*"],"Resource":"*"}`,
			kit.AllowAll(
				"iam:CreateServiceLinkedRole", "iam:DeleteServiceLinkedRole", "iam:ListRoles", "organizations:DescribeOrganization",
				"account:ListRegions", "account:GetAccountInformation",
			),
		},
	},
}

// reading is IAM's own part of readingPolicies.
var reading = kit.Reading{
	ReadOnly: []string{"Generate*", "Get*", "List*", "Simulate*"},
	Audit:    []string{"Generate*", "Get*", "List*", "Simulate*"},
	ViewOnly: []string{"List*", "GetAccountSummary"},
}

// readingPolicies returns the policies that consist of each service's kit.Reading. parts is by the prefix of actions.
func readingPolicies(parts map[string]kit.Reading) []kit.Policy {
	allow := func(patterns func(kit.Reading) []string) []string {
		var actions []string
		for _, prefix := range slices.Sorted(maps.Keys(parts)) {
			for _, pattern := range patterns(parts[prefix]) {
				actions = append(actions, prefix+":"+pattern)
			}
		}
		return []string{kit.AllowAll(actions...)}
	}

	return []kit.Policy{
		{
			Name:        "ReadOnlyAccess",
			Description: "Provides read-only access to all services.",
			Statements:  allow(func(r kit.Reading) []string { return r.ReadOnly }),
		},
		{
			Name:        "SecurityAudit",
			Description: "Provides read-only access to configuration, but not to data, for security audits.",
			Statements:  allow(func(r kit.Reading) []string { return r.Audit }),
		},
		{
			Name:        "ViewOnlyAccess",
			Path:        "/job-function/",
			Description: "Allows listing the resources of all services, but not reading their contents.",
			Statements:  allow(func(r kit.Reading) []string { return r.ViewOnly }),
		},
	}
}
