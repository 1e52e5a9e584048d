package imagebuilder

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The steps of a build are shown as the executions of three workflows, as at AWS.
const (
	building     = "BUILD"
	testing      = "TEST"
	distributing = "DISTRIBUTION"
)

var workflows = []string{building, testing, distributing}

// statusDuring has the status of an image while a workflow runs.
var statusDuring = map[string]string{building: "BUILDING", testing: "TESTING", distributing: "DISTRIBUTING"}

// executionID returns the ID of a workflow or a step in a build.
func executionID(prefix string, b *model.ImageBuild, part any) string {
	h := sha256.Sum256(fmt.Appendln(nil, b.ID, b.Created.UnixMilli(), part))
	return fmt.Sprintf("%s-%x-%x-%x-%x-%x", prefix, h[:4], h[4:6], h[6:8], h[8:10], h[10:16])
}

// stepsOf returns the indexes of a workflow's steps.
func stepsOf(b *model.ImageBuild, workflow string) (out []int) {
	for n, step := range b.Steps {
		if step.Workflow == workflow {
			out = append(out, n)
		}
	}
	return out
}

func workflowOf(b *model.ImageBuild, workflow string) *api.WorkflowExecutionMetadata {
	out := &api.WorkflowExecutionMetadata{WorkflowExecutionId: new(executionID("wf", b, workflow)), Type: &workflow, Status: new(skipped)}
	steps, count := stepsOf(b, workflow), map[string]int64{}
	for _, n := range steps {
		count[b.Steps[n].Status]++
		out.StartTime, out.EndTime = cmp.Or(out.StartTime, date(b.Steps[n].Started)), date(b.Steps[n].Ended)
	}
	out.TotalStepCount, out.TotalStepsSucceeded = new(int64(len(steps))), new(count[completed])
	out.TotalStepsFailed, out.TotalStepsSkipped = new(count[failed]), new(count[skipped])

	for _, status := range []string{completed, pending, failed, cancelled} {
		if count[status] > 0 {
			out.Status = &status
		}
	}
	if b.Status == statusDuring[workflow] {
		out.Status = new(running)
	}
	return out
}

func listWorkflows(c *action.Call, in *api.ListWorkflowExecutionsRequest) (*api.ListWorkflowExecutionsResponse, error) {
	b, err := findBuild(c, *in.ImageBuildVersionArn)
	if err != nil {
		return nil, err
	}
	names, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken,
		kit.Sorted("ListWorkflowExecutions", workflows, func(name string) string { return strconv.Itoa(slices.Index(workflows, name)) }))
	list := kit.Map(names, func(name string) *api.WorkflowExecutionMetadata { return workflowOf(b, name) })
	return &api.ListWorkflowExecutionsResponse{ImageBuildVersionArn: &b.ID, WorkflowExecutions: list, NextToken: next}, err
}

func findWorkflow(c *action.Call, id string) (*model.ImageBuild, string) {
	for b := range store.ImageBuildsByOwner.All(c, store.Key(c.Account, c.Region)) {
		for _, workflow := range workflows {
			if executionID("wf", b, workflow) == id {
				return b, workflow
			}
		}
	}
	return nil, ""
}

func listSteps(c *action.Call, in *api.ListWorkflowStepExecutionsRequest) (*api.ListWorkflowStepExecutionsResponse, error) {
	b, workflow := findWorkflow(c, *in.WorkflowExecutionId)
	if b == nil {
		return nil, notFound(*in.WorkflowExecutionId)
	}
	page, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken,
		kit.Sorted("ListWorkflowStepExecutions", stepsOf(b, workflow), func(n int) string { return fmt.Sprintf("%04d", n) }))

	list := kit.Map(page, func(n int) *api.WorkflowStepMetadata {
		s := b.Steps[n]
		return &api.WorkflowStepMetadata{
			StepExecutionId: new(executionID("step", b, n)), Name: &s.Name, Action: &s.Action, Status: &s.Status, Message: ptr.NonZero(s.Message),
			StartTime: date(s.Started), EndTime: date(s.Ended), AttemptNumber: ptr.NonZero(int64(s.Attempts)),
			Outputs: new(kit.Pack(value.Of(value.Map{"instanceId": ptr.NonZero(s.Instance), "runCommandId": ptr.NonZero(s.Command)}))),
		}
	})
	return &api.ListWorkflowStepExecutionsResponse{ImageBuildVersionArn: &b.ID, WorkflowExecutionId: in.WorkflowExecutionId, Steps: list, NextToken: next}, err
}
