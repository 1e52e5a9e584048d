package cloudformation

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

var managedPolicies = []kit.Policy{
	{Name: "AWSCloudFormationFullAccess", Description: "Provides full access to CloudFormation.", Statements: []string{kit.AllowAll("cloudformation:*")}},
	{Name: "AWSCloudFormationReadOnlyAccess", Description: "Provides read-only access to CloudFormation.", Statements: []string{kit.AllowAll(
		"cloudformation:Describe*", "cloudformation:Get*", "cloudformation:List*", "cloudformation:ValidateTemplate", "cloudformation:Detect*",
	)}},
}

var unsetKeys = map[string]string{
	"cloudformation:ImportResourceTypes":            "ResourcesToImport is refused",
	"CreateChangeSet cloudformation:StackPolicyUrl": "the request has no stack policy",
}

// resourcesOf returns the stack that a request is about, and the role that it passes.
func resourcesOf(c *action.Call, _ string, in wire.Input) []wire.Resource {
	name, setName := kit.Member(in, "StackName"), kit.Member(in, "ChangeSetName")
	about := wire.Resource{ARN: "*"}
	stack, _ := findStack(c, name)
	if _, creates := in.(*api.CreateChangeSetInput); !creates {
		if set, of, err := findChangeSet(c, name, rootChangeSet(setName)); err == nil {
			stack, setName = of, set.Name
		}
	}
	if physical := kit.Member(in, "PhysicalResourceId"); name == "" && physical != "" {
		stack, _ = stackOfPhysical(c, physical)
	}

	switch {
	case stack != nil:
		about.ARN = stack.ID
	case strings.HasPrefix(name, "arn:"):
		about.ARN = name
	case name != "":
		about.ARN = c.ARN(serviceName, "stack/"+name+"/*")
	}
	role := kit.Member(in, "RoleARN")
	all := []wire.Resource{about.
		With("cloudformation:RoleArn", role).
		With("cloudformation:ChangeSetName", setName).
		With("cloudformation:TemplateUrl", kit.Member(in, "TemplateURL")).
		With("cloudformation:StackPolicyUrl", kit.Member(in, "StackPolicyURL")).
		With("cloudformation:ResourceTypes", kit.Members(in, "ResourceTypes")...)}

	if role != "" {
		all = append(all, kit.PassRole(role, principal, about.ARN))
	}
	_, updates := in.(*api.UpdateStackInput)
	if updates && kit.Member(in, "StackPolicyBody", "StackPolicyURL", "StackPolicyDuringUpdateBody", "StackPolicyDuringUpdateURL") != "" {
		override := all[0]
		override.Action = "cloudformation:SetStackPolicy"
		all = append(all, override)
	}
	return all
}

// delegate records the identity that a stack acts as from now on: the given role, its earlier role, or the caller.
func (s *Service) delegate(c *action.Call, stack *model.Stack, role string) (err error) {
	stack.Origin = c.Identity.Origin
	if parent := parentOf(c); parent != nil {
		stack.Role, stack.Delegation = parent.Role, parent.Delegation
		return nil
	}
	stack.Role = cmp.Or(role, stack.Role)
	stack.Delegation, err = s.env.Delegate(c, principal, stack.Role, stack.ID)
	return err
}

// actFor returns the call in which a stack's providers act.
func (s *Service) actFor(ctx context.Context, tx *store.Tx, stack *model.Stack) (*action.Call, error) {
	d := stack.Delegation
	d.Editors = slices.Compact(slices.Sorted(slices.Values(slices.Concat(d.Editors, stack.Operation.Editors))))

	as, err := s.env.ActOnInputs(ctx, tx, stack.Owned, d, stack.ID)
	if err == nil {
		as.Identity.Agent, as.Identity.Origin = principal, stack.Origin
	}
	return as, err
}

func tagsOf(c *action.Call, resource arn.ARN) model.Tags {
	if stack, err := findStack(c, resource.String()); err == nil {
		return versionOf(c, stack.Version).Tags
	}
	return nil
}

var errTagsNeedUpdate = invalid("A stack passes its tags on to its resources. Use UpdateStack to change them.")

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for stack := range store.StacksByName.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[stack.ID] = versionOf(c, stack.Version).Tags
		}
	},
	Tag:   func(kit.TagTarget, model.Tags) error { return errTagsNeedUpdate },
	Untag: func(kit.TagTarget, []string) error { return errTagsNeedUpdate },
}
