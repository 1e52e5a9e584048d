package cloudformation

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// updatable has the statuses in which a stack can be updated.
var updatable = []model.StackStatus{model.StackCreated, model.StackUpdated, model.StackReverted, model.StackCreateFailed, model.StackUpdateFailed}

// checkStatus returns an error unless a stack has one of some statuses. verb is a word such as "updated".
func checkStatus(c *action.Call, stack *model.Stack, verb string, allowed ...model.StackStatus) error {
	if !slices.Contains(allowed, stack.Status) {
		return invalid("Stack:%s is in %s state and can not be %s.", stack.ID, stack.Status, verb)
	}
	return checkNesting(c, stack)
}

// repeats reports whether a request has already begun the stack's latest operation.
func repeats(stack *model.Stack, name string, token *string) bool {
	return stack != nil && ptr.Val(token) != "" && stack.Operation.Action == name && stack.Operation.Token == *token
}

// onFailure combines the two ways in which a request says what follows a failure.
func onFailure(given string, disableRollback *bool) (string, error) {
	switch {
	case !ptr.Val(disableRollback):
		return given, nil
	case given != "" && given != doNothing:
		return "", invalid("DisableRollback cannot be combined with %s on failure.", given)
	}
	return doNothing, nil
}

// deploy begins the create or the update that gives a stack a stored version.
func (s *Service) deploy(c *action.Call, stack *model.Stack, version, role string, op model.StackOperation) error {
	if err := s.delegate(c, stack, role); err != nil {
		return err
	}

	// The user has reviewed what a change set read when it was created.
	if set := store.ChangeSets.Get(c, op.ChangeSet); set != nil && set.Created.Before(stack.Delegation.Saved) {
		stack.Delegation.Saved = set.Created
	}

	v := versionOf(c, version)
	if err := s.checkImports(c, v); err != nil {
		return err
	}
	stack.Imports = slices.Compact(slices.Sorted(slices.Values(slices.Concat(stack.Imports, v.Imports))))

	// A rollback would also delete what the earlier, failed operation has created, and that may have data by now.
	if stack.Status.Failed() {
		op.OnFailure = doNothing
	}
	if parent := parentOf(c); parent != nil {
		stack.Parent, stack.Root, op.Held = parent.ID, cmp.Or(parent.Root, parent.ID), true
	}

	status := model.StackCreating
	if stack.Status != "" {
		stack.Updated = c.Now()
	}
	if stack.Version != "" {
		status = model.StackUpdating
	}
	stack.Version, stack.Drift = version, model.StackDrift{}
	return s.begin(c, stack, status, op)
}

func (s *Service) proposeCreate(ctx context.Context, in *api.CreateStackInput) (any, error) {
	c := action.Of(ctx)
	if stack, err := findStack(c, *in.StackName); err == nil {
		return &proposal{stack: newStack(c, stack.Name)}, nil // the request is repeated, or accept refuses it
	}
	p, err := s.propose(c, newStack(c, *in.StackName), input{
		body: in.TemplateBody, url: in.TemplateURL, role: in.RoleARN, parameters: in.Parameters, tags: in.RequestTags(), setsTags: true,
		capabilities: in.Capabilities, topics: in.NotificationARNs, types: in.ResourceTypes,
	})
	if err == nil {
		p.policy, err = s.readPolicy(c, "StackPolicy", in.StackPolicyBody, in.StackPolicyURL)
	}
	return p, err
}

func (s *Service) createStack(c *action.Call, in *api.CreateStackInput) (*api.CreateStackOutput, error) {
	if stack, _ := findStack(c, *in.StackName); repeats(stack, "CreateStack", in.ClientRequestToken) {
		return &api.CreateStackOutput{StackId: &stack.ID}, nil
	}
	failure, err := onFailure(ptr.Val(in.OnFailure), in.DisableRollback)
	if err != nil {
		return nil, err
	}
	p := c.Prepared.(*proposal)
	stack, err := s.accept(c, p)
	if err != nil {
		return nil, err
	}

	const year = 365 * 24 * 60
	stack.Policy, stack.Protected = p.policy, ptr.Val(in.EnableTerminationProtection)
	return &api.CreateStackOutput{StackId: &stack.ID}, s.deploy(c, stack, p.version.ID, p.stack.Role, model.StackOperation{
		Action: "CreateStack", Token: ptr.Val(in.ClientRequestToken), OnFailure: failure, Editors: p.editors,
		Timeout: time.Duration(min(ptr.Val(in.TimeoutInMinutes), year)) * time.Minute, RetainExceptOnCreate: ptr.Val(in.RetainExceptOnCreate),
	})
}

func (s *Service) proposeUpdate(ctx context.Context, in *api.UpdateStackInput) (any, error) {
	c := action.Of(ctx)
	stack, err := findStack(c, *in.StackName)
	if err != nil || repeats(stack, "UpdateStack", in.ClientRequestToken) {
		return &proposal{stack: stack}, err
	}
	if parentOf(c) == nil || !stack.Operation.Held || stack.Status != model.StackUpdateCleanup {
		if err := checkStatus(c, stack, "updated", updatable...); err != nil {
			return nil, err
		}
	}

	p, err := s.propose(c, stack, input{
		body: in.TemplateBody, url: in.TemplateURL, role: in.RoleARN, parameters: in.Parameters, tags: in.RequestTags(), setsTags: in.Tags != nil,
		capabilities: in.Capabilities, topics: in.NotificationARNs, types: in.ResourceTypes, usePrevious: ptr.Val(in.UsePreviousTemplate),
	})
	if err == nil {
		p.policy, err = s.readPolicy(c, "StackPolicy", in.StackPolicyBody, in.StackPolicyURL)
	}
	if err == nil {
		p.override, err = s.readPolicy(c, "StackPolicyDuringUpdate", in.StackPolicyDuringUpdateBody, in.StackPolicyDuringUpdateURL)
	}
	return p, err
}

func (s *Service) updateStack(c *action.Call, in *api.UpdateStackInput) (*api.UpdateStackOutput, error) {
	if stack, _ := findStack(c, *in.StackName); repeats(stack, "UpdateStack", in.ClientRequestToken) {
		return &api.UpdateStackOutput{StackId: &stack.ID}, nil
	}
	p := c.Prepared.(*proposal)
	if p.unchanged && parentOf(c) == nil && cmp.Or(p.policy, p.stack.Policy) == p.stack.Policy {
		return nil, invalid("No updates are to be performed.")
	}
	stack, err := s.accept(c, p)
	if err != nil {
		return nil, err
	}

	// A new stack policy applies from the next update on.
	op := model.StackOperation{
		Action: "UpdateStack", Token: ptr.Val(in.ClientRequestToken), Policy: cmp.Or(p.override, stack.Policy),
		RetainExceptOnCreate: ptr.Val(in.RetainExceptOnCreate), Editors: p.editors,
	}
	op.OnFailure, _ = onFailure("", in.DisableRollback)
	stack.Policy = cmp.Or(p.policy, stack.Policy)
	if err := checkNesting(c, stack); err != nil {
		return nil, err
	}
	return &api.UpdateStackOutput{StackId: &stack.ID}, s.deploy(c, stack, p.version.ID, p.stack.Role, op)
}

func (s *Service) deleteStack(c *action.Call, in *api.DeleteStackInput) (*api.DeleteStackResult, error) {
	stack, _ := findStack(c, *in.StackName)
	if stack == nil || isDeleted(stack) || repeats(stack, "DeleteStack", in.ClientRequestToken) ||
		(stack.Status == model.StackDeleting && len(in.RetainResources) == 0) {
		return &api.DeleteStackResult{}, nil
	}
	if err := cmp.Or(checkDeletion(c, stack), checkExports(c, stack, nil), checkLogicalIDs(c, stack, in.RetainResources)); err != nil {
		return nil, err
	}

	retained := in.RetainResources
	if stack.Status == model.StackDeleting {
		retained = slices.Compact(slices.Sorted(slices.Values(slices.Concat(retained, stack.Operation.Skip))))
	}

	// A role cannot delete itself, and a deleted role must not make a stack permanent.
	role := kit.Role(c, c.Account, stack.Role)
	if role == nil || slices.ContainsFunc(resourcesIn(c, stack), func(row *model.StackResource) bool {
		return row.Type == "AWS::IAM::Role" && row.Physical == role.Name
	}) {
		stack.Role = ""
	}
	if err := s.delegate(c, stack, ptr.Val(in.RoleARN)); err != nil {
		return nil, err
	}
	return &api.DeleteStackResult{}, s.begin(c, stack, model.StackDeleting, model.StackOperation{
		Action: "DeleteStack", Token: ptr.Val(in.ClientRequestToken), Skip: retained,
		Force: ptr.Val(in.DeletionMode) == "FORCE_DELETE_STACK",
	})
}

func checkDeletion(c *action.Call, stack *model.Stack) error {
	switch {
	case parentOf(c) != nil:
		return nil
	case stack.Protected, ptr.Val(store.Stacks.Get(c, stack.Root)).Protected:
		return invalid("Stack [%s] cannot be deleted while TerminationProtection is enabled", stack.Name)
	case stack.Status == model.StackUpdating:
		return invalid("Stack [%s] cannot be deleted while in status %s. Cancel the update first.", stack.Name, stack.Status)
	}
	return checkNesting(c, stack)
}

// checkLogicalIDs refuses a misspelled name, because the resource that it meant would be deleted or changed.
func checkLogicalIDs(c *action.Call, stack *model.Stack, names []string) error {
	if len(names) > template.MaxResources {
		return invalid("A request can name at most %d resources.", template.MaxResources)
	}
	known := kit.Map(resourcesIn(c, stack), func(row *model.StackResource) string { return row.Logical })
	for _, name := range names {
		if !slices.Contains(known, name) {
			return invalid("The stack %s has no resource with the logical ID %s.", stack.Name, apierr.Clip(name))
		}
	}
	return nil
}

func (s *Service) cancelUpdate(c *action.Call, in *api.CancelUpdateStackInput) (*api.CancelUpdateStackResult, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil || repeats(stack, "CancelUpdateStack", in.ClientRequestToken) {
		return &api.CancelUpdateStackResult{}, err
	}
	if err := checkStatus(c, stack, "canceled", model.StackUpdating); err != nil {
		return nil, err
	}
	stack.Operation.Action, stack.Operation.Token = "CancelUpdateStack", ptr.Val(in.ClientRequestToken)
	e := s.edit(c.Tx, stack)
	e.fail("The update was canceled.")
	if err := s.ensureJob(c, stack); err != nil {
		return nil, err
	}
	return &api.CancelUpdateStackResult{}, e.save()
}

func (s *Service) continueRollback(c *action.Call, in *api.ContinueUpdateRollbackInput) (*api.ContinueUpdateRollbackOutput, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil || repeats(stack, "ContinueUpdateRollback", in.ClientRequestToken) {
		return &api.ContinueUpdateRollbackOutput{}, err
	}
	own := slices.DeleteFunc(slices.Clone(in.ResourcesToSkip), func(name string) bool { return strings.Contains(name, ".") })
	err = cmp.Or(checkStatus(c, stack, "rolled back", model.StackRevertFailed), checkLogicalIDs(c, stack, own), s.delegate(c, stack, ptr.Val(in.RoleARN)))
	if err != nil {
		return nil, err
	}
	op := stack.Operation
	op.Action, op.Token, op.Skip, op.Held = "ContinueUpdateRollback", ptr.Val(in.ClientRequestToken), in.ResourcesToSkip, false
	return &api.ContinueUpdateRollbackOutput{}, s.begin(c, stack, model.StackReverting, op)
}

func (s *Service) rollBackStack(c *action.Call, in *api.RollbackStackInput) (*api.RollbackStackOutput, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil {
		return nil, err
	}
	out := &api.RollbackStackOutput{StackId: &stack.ID}
	if repeats(stack, "RollbackStack", in.ClientRequestToken) {
		return out, nil
	}
	err = cmp.Or(checkStatus(c, stack, "rolled back", model.StackCreateFailed, model.StackUpdateFailed), s.delegate(c, stack, ptr.Val(in.RoleARN)))
	if err != nil {
		return nil, err
	}
	return out, s.begin(c, stack, rollbackOf(stack), model.StackOperation{
		Action: "RollbackStack", Token: ptr.Val(in.ClientRequestToken), RetainExceptOnCreate: ptr.Val(in.RetainExceptOnCreate),
	})
}

func updateProtection(c *action.Call, in *api.UpdateTerminationProtectionInput) (*api.UpdateTerminationProtectionOutput, error) {
	stack, err := findStack(c, *in.StackName)
	switch {
	case err != nil:
		return nil, err
	case stack.Parent != "":
		return nil, invalid("A nested stack has the termination protection of its root stack.")
	case isDeleted(stack) || stack.Status == model.StackDeleting:
		return nil, checkStatus(c, stack, "protected")
	}
	stack.Protected = *in.EnableTerminationProtection
	return &api.UpdateTerminationProtectionOutput{StackId: &stack.ID}, store.Stacks.Put(c.Tx, stack)
}
