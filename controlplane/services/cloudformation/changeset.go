package cloudformation

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxChangeSets = 100

// noChanges is the text by which the AWS CLI and the CDK recognize an empty change set.
const noChanges = "The submitted information didn't contain changes. Submit different information to create a change set."

// findChangeSet returns a change set by its ARN, or by its name and stack. It also returns a copy of the stack.
func findChangeSet(c *action.Call, stackName, name string) (*model.ChangeSet, *model.Stack, error) {
	if set := store.ChangeSets.Get(c, name); set != nil && set.Owned == c.Owner() {
		stack, err := findStack(c, set.Stack)
		return set, stack, err
	}
	if !strings.HasPrefix(name, "arn:") {
		if stackName == "" || name == "" {
			return nil, nil, invalid("StackName must be specified if ChangeSetName is not specified as an ARN.")
		}
		stack, err := findStack(c, stackName)
		if err != nil {
			return nil, nil, err
		}
		for set := range store.ChangeSetsByStack.All(c, stack.ID) {
			if set.Name == name {
				return set, stack, nil
			}
		}
	}
	return nil, nil, apierr.WithStatus(http.StatusNotFound, "ChangeSetNotFound", "ChangeSet [%s] does not exist", apierr.Clip(name))
}

func (s *Service) proposeChangeSet(ctx context.Context, in *api.CreateChangeSetInput) (any, error) {
	c := action.Of(ctx)
	stack, err := findStack(c, *in.StackName)
	switch creates := ptr.Val(in.ChangeSetType) == "CREATE"; {
	case creates && err != nil:
		stack, err = newStack(c, *in.StackName), nil
	case creates && stack.Status != model.StackInReview:
		err = invalid("Stack [%s] already exists and cannot be created again.", stack.Name)
	case creates, err != nil:
	case ptr.Val(in.OnStackFailure) == deleteOnFailure:
		err = invalid("OnStackFailure can be DELETE only in a change set of the type CREATE.")
	default:
		err = checkStatus(c, stack, "updated", updatable...)
	}
	if err := cmp.Or(err, checkName("ChangeSetName", *in.ChangeSetName)); err != nil {
		return nil, err
	}

	var withNested string
	if ptr.Val(in.IncludeNestedStacks) {
		withNested = newChangeSetID(c, *in.ChangeSetName)
	}

	// The AWS CLI's deploy always sends a list of tags, and an empty one does not mean to remove them.
	return s.propose(c, stack, input{
		body: in.TemplateBody, url: in.TemplateURL, role: in.RoleARN, parameters: in.Parameters, tags: in.RequestTags(), setsTags: len(in.Tags) > 0,
		capabilities: in.Capabilities, topics: in.NotificationARNs, types: in.ResourceTypes, usePrevious: ptr.Val(in.UsePreviousTemplate),
		changeSet: withNested, adopts: ptr.Val(in.ImportExistingResources),
	})
}

func newChangeSetID(c *action.Call, name string) string {
	return c.ARN(serviceName, "changeSet/"+name+"/"+ids.UUID())
}

func (s *Service) createChangeSet(c *action.Call, in *api.CreateChangeSetInput) (*api.CreateChangeSetOutput, error) {
	p := c.Prepared.(*proposal)
	stack, err := s.accept(c, p)
	if err != nil {
		return nil, err
	}
	set := &model.ChangeSet{
		ID: cmp.Or(p.in.changeSet, newChangeSetID(c, *in.ChangeSetName)), Owned: c.Owner(), Stack: stack.ID, Name: *in.ChangeSetName,
		Description: ptr.Val(in.Description), Created: c.Now(), Version: p.version.ID, Role: p.stack.Role,
		Changes:   encode(value.Of(storedChanges{p.changes, p.in.nesting.changes})),
		OnFailure: ptr.Val(in.OnStackFailure), Adopt: ptr.Val(in.ImportExistingResources), IncludeNested: ptr.Val(in.IncludeNestedStacks),
		Editors: p.editors,
	}
	if p.unchanged {
		set.Failure = noChanges
	}
	if err := makeRoom(c, stack, set.Name); err != nil {
		return nil, err
	}
	if err := store.ChangeSets.Put(c.Tx, set); err != nil {
		return nil, err
	}
	if err := s.dropVersions(c.Tx, stack); err != nil {
		return nil, err
	}

	if stack.Status == "" {
		e := s.edit(c.Tx, stack)
		e.enter(model.StackInReview, "User Initiated")
		err = e.save()
	}
	return &api.CreateChangeSetOutput{Id: &set.ID, StackId: &stack.ID}, err
}

// makeRoom prepares for a new change set. Empty change sets are deleted to make room, because pipelines leave one
// behind with each run.
func makeRoom(c *action.Call, stack *model.Stack, name string) error {
	all := slices.Collect(store.ChangeSetsByStack.All(c, stack.ID))
	slices.SortFunc(all, func(a, b *model.ChangeSet) int { return a.Created.Compare(b.Created) })
	same := slices.IndexFunc(all, func(set *model.ChangeSet) bool { return set.Name == name })
	empty := slices.IndexFunc(all, func(set *model.ChangeSet) bool { return set.Failure != "" })

	switch {
	case same >= 0 && all[same].ID == stack.Operation.ChangeSet:
		return store.ChangeSets.Delete(c.Tx, all[same].ID)
	case same >= 0:
		return apierr.New("AlreadyExistsException", "ChangeSet [%s] already exists", name)
	case len(all) < maxChangeSets:
		return nil
	case empty >= 0:
		return store.ChangeSets.Delete(c.Tx, all[empty].ID)
	}
	return apierr.New("LimitExceededException", "A stack can have at most %d change sets. Delete one.", maxChangeSets)
}

// executionOf returns a change set's ExecutionStatus. None is obsolete, because an operation deletes the other change sets.
func executionOf(set *model.ChangeSet, stack *model.Stack) string {
	switch {
	case set.Failure != "":
		return "UNAVAILABLE"
	case set.ID != stack.Operation.ChangeSet:
		return "AVAILABLE"
	case stack.Status.Busy():
		return "EXECUTE_IN_PROGRESS"
	case stack.Status == model.StackCreated, stack.Status == model.StackUpdated:
		return "EXECUTE_COMPLETE"
	}
	return "EXECUTE_FAILED"
}

func statusOf(set *model.ChangeSet) *string {
	if set.Failure != "" {
		return new("FAILED")
	}
	return new("CREATE_COMPLETE")
}

func (s *Service) executeChangeSet(c *action.Call, in *api.ExecuteChangeSetInput) (*api.ExecuteChangeSetOutput, error) {
	set, stack, err := findChangeSet(c, ptr.Val(in.StackName), *in.ChangeSetName)
	if err != nil || (repeats(stack, "ExecuteChangeSet", in.ClientRequestToken) && set.ID == stack.Operation.ChangeSet) {
		return &api.ExecuteChangeSetOutput{}, err
	}
	if status := executionOf(set, stack); status != "AVAILABLE" {
		return nil, apierr.New("InvalidChangeSetStatus", "ChangeSet [%s] cannot be executed in its current execution status of [%s]", set.ID, status)
	}
	failure, err := onFailure(set.OnFailure, in.DisableRollback)
	if err := cmp.Or(err, checkNesting(c, stack)); err != nil {
		return nil, err
	}
	return &api.ExecuteChangeSetOutput{}, s.deploy(c, stack, set.Version, set.Role, model.StackOperation{
		Action: "ExecuteChangeSet", Token: ptr.Val(in.ClientRequestToken), ChangeSet: set.ID, OnFailure: failure, Policy: stack.Policy,
		Adopt: set.Adopt, RetainExceptOnCreate: ptr.Val(in.RetainExceptOnCreate), Editors: set.Editors,
	})
}

func (s *Service) deleteChangeSet(c *action.Call, in *api.DeleteChangeSetInput) (*api.DeleteChangeSetOutput, error) {
	set, stack, err := findChangeSet(c, ptr.Val(in.StackName), *in.ChangeSetName)
	switch {
	case apierr.Is(err, "ChangeSetNotFound"):
		return &api.DeleteChangeSetOutput{}, nil
	case err != nil:
		return nil, err
	case executionOf(set, stack) == "EXECUTE_IN_PROGRESS":
		return nil, apierr.New("InvalidChangeSetStatus", "ChangeSet [%s] cannot be deleted while it is being executed", set.ID)
	}
	if err := store.ChangeSets.Delete(c.Tx, set.ID); err != nil {
		return nil, err
	}
	return &api.DeleteChangeSetOutput{}, s.dropVersions(c.Tx, stack)
}

func describeChangeSet(c *action.Call, in *api.DescribeChangeSetInput) (*api.DescribeChangeSetOutput, error) {
	set, stack, err := findChangeSet(c, ptr.Val(in.StackName), rootChangeSet(*in.ChangeSetName))
	if err != nil {
		return nil, err
	}
	stored := decode[storedChanges](set.Changes)
	nested, isNested := stored.Nested[*in.ChangeSetName]
	if isNested {
		stored.Changes = nested.Changes
	}
	changes := append([]*api.Change{}, stored.Changes...)
	for _, change := range changes {
		for _, detail := range change.ResourceChange.Details {
			if !ptr.Val(in.IncludePropertyValues) {
				detail.Target.BeforeValue, detail.Target.AfterValue = nil, nil
			}
		}
	}

	if isNested {
		return &api.DescribeChangeSetOutput{
			ChangeSetId: in.ChangeSetName, ChangeSetName: &set.Name, StackId: &nested.StackID, StackName: &nested.StackName, Changes: changes,
			CreationTime: &set.Created, Status: statusOf(set), ExecutionStatus: new("UNAVAILABLE"), RootChangeSetId: &set.ID,
		}, nil
	}

	v := versionOf(c, set.Version)
	return &api.DescribeChangeSetOutput{
		ChangeSetId: &set.ID, ChangeSetName: &set.Name, StackId: &stack.ID, StackName: &stack.Name, Description: ptr.NonZero(set.Description),
		CreationTime: &set.Created, Status: statusOf(set), StatusReason: ptr.NonZero(set.Failure), ExecutionStatus: new(executionOf(set, stack)),
		Parameters: toParameters(v), Tags: toTags(v), Changes: changes,
		Capabilities: append([]string{}, v.Capabilities...), NotificationARNs: append([]string{}, v.Topics...),
		OnStackFailure: ptr.NonZero(set.OnFailure), IncludeNestedStacks: &set.IncludeNested, ImportExistingResources: &set.Adopt,
	}, nil
}

func listChangeSets(c *action.Call, in *api.ListChangeSetsInput) (*api.ListChangeSetsOutput, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil {
		return nil, err
	}
	var all []*api.ChangeSetSummary
	for set := range store.ChangeSetsByStack.All(c, stack.ID) {
		if set.ID != stack.Operation.ChangeSet {
			all = append(all, &api.ChangeSetSummary{
				ChangeSetId: &set.ID, ChangeSetName: &set.Name, StackId: &stack.ID, StackName: &stack.Name,
				Description: ptr.NonZero(set.Description), CreationTime: &set.Created,
				Status: statusOf(set), StatusReason: ptr.NonZero(set.Failure), ExecutionStatus: new(executionOf(set, stack)),
			})
		}
	}
	page, next, err := pageOf(c, "ListChangeSets", in.NextToken, all, func(s *api.ChangeSetSummary) string { return *s.ChangeSetId })
	return &api.ListChangeSetsOutput{Summaries: page, NextToken: next}, err
}
