package fis

import (
	"context"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	"UpdateExperimentTemplate aws:ResourceTag/*": "actions cannot be tagged; the key is set for the template",
	"CreateExperimentTemplate aws:ResourceTag/*": "actions cannot be tagged",
	"GetAction aws:ResourceTag/*":                "actions cannot be tagged",
}

// anyExperiment is the ARN for which a template's role is checked, because trust policies name experiments as their source.
func anyExperiment(owner model.Owned) string { return owner.ARNOf(service, "experiment/*") }

// resources returns the resources that a request is about, and the role that it passes.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	named := func(kind, id string) wire.Resource { return wire.Resource{ARN: c.ARN(service, kind+"/"+id)} }
	ofPlan := func(id string, p model.ExperimentPlan) []wire.Resource {
		out := []wire.Resource{named("experiment-template", id)}
		used := map[string]bool{}
		for _, a := range p.Actions {
			if actionTypes[a.Type] != nil { // the handler refuses other types
				used[a.Type] = true
			}
		}
		for _, kind := range sortedKeys(used) {
			out = append(out, named("action", kind))
		}
		if p.Role != "" {
			out = append(out, kit.PassRole(p.Role, principal, anyExperiment(c.Owner())))
		}
		return out
	}
	id := kit.Member(in, "Id", "ExperimentId", "ExperimentTemplateId")
	switch name {
	case "CreateExperimentTemplate":
		return ofPlan("*", newPlan(in.(*fis.CreateExperimentTemplateRequest)))
	case "UpdateExperimentTemplate": // a new target changes what the old actions do, so they need the permissions too
		t, _ := findTemplate(c, id)
		return ofPlan(id, updatedPlan(ptr.Val(t).Plan, in.(*fis.UpdateExperimentTemplateRequest)))
	case "GetExperimentTemplate", "DeleteExperimentTemplate":
		return []wire.Resource{named("experiment-template", id)}
	case "StartExperiment":
		return []wire.Resource{named("experiment-template", id), named("experiment", "*")}
	case "GetExperiment", "StopExperiment", "ListExperimentResolvedTargets":
		return []wire.Resource{named("experiment", id)}
	case "GetAction":
		return []wire.Resource{named("action", id)}
	case "TagResource", "UntagResource", "ListTagsForResource":
		return []wire.Resource{{ARN: kit.Member(in, "ResourceArn")}}
	}
	return nil
}

// delegate checks that the caller may pass a plan's role and use its log group, and records the role in the plan.
func (a *api) delegate(c *action.Call, p *model.ExperimentPlan) (err error) {
	if kit.Role(c, c.Account, p.Role) == nil {
		return invalid("The role %.200q does not exist in this account. Give the ARN of a role that trusts %s.", p.Role, principal)
	}
	source := anyExperiment(c.Owner())
	if p.ActsFor, err = a.Delegate(c, principal, p.Role, source); err != nil || p.LogGroup == "" {
		return err
	}
	name := logGroupName(c.Owner(), p.LogGroup)
	delivery := wire.Resource{ARN: c.ARN("logs", "log-group:"+name+":*"), Action: "logs:CreateLogDelivery"}
	if err := a.RequireOfEither(c, principal, p.Role, source, delivery); err != nil {
		return err
	}
	if !store.LogGroupsByName.Has(c, store.Key(c.Account, c.Region, name)) {
		return invalid("The log group %.200q does not exist in this account and region.", p.LogGroup)
	}
	return nil
}

// findings lists the templates that can no longer use their role.
func (a *api) findings(ctx context.Context, tx *store.Tx) (out []kit.Finding) {
	for t := range store.ExperimentTemplates.List(tx) {
		if store.Accounts.Get(tx, t.Account).Locked() {
			continue
		}
		if _, err := a.ActFor(ctx, tx, t.Owned, t.Plan.ActsFor, anyExperiment(t.Owned)); err != nil {
			out = append(out, kit.Finding{Resource: t.ARN(), Problem: apierr.From(err).Message})
		}
	}
	return out
}

var managedPolicies = []kit.Policy{
	{
		Name: "AWSFaultInjectionSimulatorEC2Access", Path: "/service-role/",
		Description: "Allows fault experiments to stop, start, reboot, terminate and interrupt instances.",
		Statements: []string{
			kit.AllowAll("ec2:DescribeInstances", "ec2:RebootInstances", "ec2:SendSpotInstanceInterruptions", "ec2:StartInstances",
				"ec2:StopInstances", "ec2:TerminateInstances"),
			`{"Effect":"Allow","Action":"kms:CreateGrant","Resource":"*",` +
				`"Condition":{"StringLike":{"kms:ViaService":"ec2.*.amazonaws.com"},"Bool":{"kms:GrantIsForAWSResource":"true"}}}`,
		},
	},
	{
		Name: "AWSFaultInjectionSimulatorNetworkAccess", Path: "/service-role/",
		Description: "Allows fault experiments to block the traffic of subnets with temporary network ACLs.",
		Statements: []string{
			kit.AllowAll("ec2:DescribeManagedPrefixLists", "ec2:DescribeNetworkAcls", "ec2:DescribeSubnets", "ec2:DescribeVpcs",
				"ec2:GetManagedPrefixListEntries", "ec2:ReplaceNetworkAclAssociation"),
			`{"Effect":"Allow","Action":"ec2:CreateNetworkAcl","Resource":"arn:aws:ec2:*:*:vpc/*"}`,
			allowOnACLs(`"ec2:CreateNetworkAcl"`, `"aws:RequestTag/managedByFIS":"true"`),
			allowOnACLs(`"ec2:CreateTags"`, `"aws:RequestTag/managedByFIS":"true","ec2:CreateAction":"CreateNetworkAcl"`),
			allowOnACLs(`"ec2:CreateNetworkAclEntry","ec2:DeleteNetworkAcl"`, `"ec2:ResourceTag/managedByFIS":"true"`),
		},
	},
}

func allowOnACLs(actions, conditions string) string {
	return `{"Effect":"Allow","Action":[` + actions + `],"Resource":"arn:aws:ec2:*:*:network-acl/*",` +
		`"Condition":{"StringEquals":{` + conditions + `}}}`
}
