package course

import (
	"cmp"
	"slices"
	"strings"

	cfn "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

const vpcType = "AWS::EC2::VPC"

// newestStack returns the exercise's stack, which may be deleted.
func (s *student) newestStack() (newest *model.Stack, err error) {
	if err := s.mayOn("cloudformation:DescribeStacks", arn.Of("cloudformation", s.Region, s.Account, "stack/"+stackName+"/*")); err != nil {
		return nil, err
	}
	for stack := range store.StacksByOwner.All(s, store.Key(s.Account, s.Region)) {
		if stack.Name == stackName && (newest == nil || stack.Created.After(newest.Created)) {
			newest = stack
		}
	}
	if newest == nil {
		return nil, missing("You have no stack named %s in %s.", stackName, s.Region)
	}
	return newest, nil
}

// deployedStack returns the exercise's stack if it has all resources of its template.
func (s *student) deployedStack() (*model.Stack, error) {
	stack, err := s.newestStack()
	switch {
	case err != nil:
		return nil, err
	case stack.Status == model.StackCreated, stack.Status == model.StackUpdated, stack.Status == model.StackReverted:
		return stack, nil
	case stack.Status == model.StackDeleted:
		return nil, missing("The stack %s is deleted. Create it again.", stackName)
	case stack.Status == model.StackInReview:
		return nil, missing("The stack %s is only a preview. Execute its change set.", stackName)
	case stack.Status.Busy():
		return nil, missing("The stack's status is %s. Check again in a moment.", stack.Status)
	}
	return nil, missing("The stack's status is %s. Delete it, and create it again. The cause was: %s", stack.Status, stack.Reason)
}

func checkStack(s *student) error {
	stack, err := s.deployedStack()
	if err != nil {
		return err
	}
	out, err := kit.Do[cfn.DescribeStackResourcesOutput](s.env, s.Call, "cloudformation:DescribeStackResources",
		&cfn.DescribeStackResourcesInput{StackName: &stack.ID})
	if err != nil {
		return err
	}

	for _, wanted := range []string{vpcType, "AWS::EC2::SecurityGroup"} {
		if !slices.ContainsFunc(out.StackResources, func(r *cfn.StackResource) bool { return *r.ResourceType == wanted }) {
			return missing("The stack has no resource of the type %s. Update it with the whole template.", wanted)
		}
	}
	return nil
}

// replacingChangeSets returns the stack, and the IDs of its change sets that replace a VPC. A stack keeps the change set that
// it executed last, so a student can check the preview afterwards.
func (s *student) replacingChangeSets() (stack *model.Stack, found []string, err error) {
	if stack, err = s.deployedStack(); err != nil {
		return nil, nil, err
	}
	for set := range store.ChangeSetsByStack.All(s, stack.ID) {
		out, err := kit.Do[cfn.DescribeChangeSetOutput](s.env, s.Call, "cloudformation:DescribeChangeSet",
			&cfn.DescribeChangeSetInput{StackName: &stack.ID, ChangeSetName: &set.ID})
		if err != nil {
			return nil, nil, err
		}
		if slices.ContainsFunc(out.Changes, func(c *cfn.Change) bool {
			return *c.ResourceChange.ResourceType == vpcType && ptr.Val(c.ResourceChange.Replacement) == "True"
		}) {
			found = append(found, set.ID)
		}
	}

	if len(found) == 0 {
		return nil, nil, missing("The stack has no change set that replaces the VPC. Create a change set with another value for Range.")
	}
	return stack, found, nil
}

func checkChangeSet(s *student) error {
	_, _, err := s.replacingChangeSets()
	return err
}

func checkExecution(s *student) error {
	stack, sets, err := s.replacingChangeSets()
	switch {
	case err != nil:
		return err
	case !slices.Contains(sets, stack.Operation.ChangeSet):
		return missing("You have not executed the change set.")
	case stack.Status != model.StackUpdated:
		return missing("The update was rolled back. Create another change set. The cause was: %s", stack.Reason)
	}
	return nil
}

// stackHistory returns the exercise's stack and its latest events, newest first.
func (s *student) stackHistory() (*model.Stack, []*cfn.StackEvent, error) {
	stack, err := s.newestStack()
	if err != nil {
		return nil, nil, err
	}
	out, err := kit.Do[cfn.DescribeStackEventsOutput](s.env, s.Call, "cloudformation:DescribeStackEvents",
		&cfn.DescribeStackEventsInput{StackName: &stack.ID})
	return stack, ptr.Val(out).StackEvents, err
}

func checkStackDeleted(s *student) error {
	stack, events, err := s.stackHistory()
	if err != nil {
		return err
	}
	deployed := slices.ContainsFunc(events, func(e *cfn.StackEvent) bool {
		status := model.StackStatus(*e.ResourceStatus)
		return *e.PhysicalResourceId == stack.ID && (status == model.StackCreated || status == model.StackUpdated)
	})

	switch {
	case stack.Protected:
		return missing("The stack has termination protection. Turn that off, and delete the stack.")
	case stack.Status != model.StackDeleted:
		return missing("The stack %s still exists. Its status is %s.", stackName, stack.Status)
	case !deployed:
		return missing("The deleted stack was never complete. Deploy the template first.")
	}
	return nil
}

var stackEvents = panel{"Events of the stack, oldest first", func(s *student) (string, error) {
	stack, events, err := s.stackHistory()
	lines := []string{"RESOURCE\tSTATUS\tID"}
	for _, e := range slices.Backward(events) {
		id := strings.TrimPrefix(*e.PhysicalResourceId, stack.ID) // the stack's own ARN is too wide
		lines = append(lines, *e.LogicalResourceId+"\t"+*e.ResourceStatus+"\t"+cmp.Or(id, "-"))
	}
	return columns(lines), err
}}
