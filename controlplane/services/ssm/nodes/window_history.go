package nodes

import (
	"cmp"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func findOpening(c *action.Call, id string) (*model.WindowOpening, error) {
	if o := store.WindowOpenings.Get(c, id); o != nil && o.Owned == c.Owner() {
		return o, nil
	}
	return nil, doesNotExist("window execution", id)
}

// cancelOpening lets the running tasks finish, as AWS does.
func cancelOpening(c *action.Call, in *ssm.CancelMaintenanceWindowExecutionRequest) (*ssm.CancelMaintenanceWindowExecutionResult, error) {
	o, err := findOpening(c, *in.WindowExecutionId)
	if err == nil && o.Ended.IsZero() {
		next := *o
		next.Status = windowCancelling
		err = saveOpening(c.Tx, &next)
	}
	return &ssm.CancelMaintenanceWindowExecutionResult{WindowExecutionId: in.WindowExecutionId}, err
}

func openingOf(o *model.WindowOpening) *ssm.MaintenanceWindowExecution {
	return &ssm.MaintenanceWindowExecution{
		WindowId: &o.Window, WindowExecutionId: &o.ID, Status: &o.Status, StatusDetails: optional(o.Details),
		StartTime: &o.Started, EndTime: optional(o.Ended),
	}
}

func getOpening(c *action.Call, in *ssm.GetMaintenanceWindowExecutionRequest) (*ssm.GetMaintenanceWindowExecutionResult, error) {
	o, err := findOpening(c, *in.WindowExecutionId)
	if err != nil {
		return nil, err
	}
	out := kit.Alike[ssm.GetMaintenanceWindowExecutionResult](openingOf(o))
	out.TaskIds = kit.Map(o.Tasks, func(t model.WindowTaskRun) string { return t.ID })
	return out, nil
}

func describeOpenings(c *action.Call, in *ssm.DescribeMaintenanceWindowExecutionsRequest) (*ssm.DescribeMaintenanceWindowExecutionsResult, error) {
	type row = *model.WindowOpening
	w, err := findWindow(c, *in.WindowId)
	if err != nil {
		return nil, err
	}
	f := filter[row]{time: func(o row) time.Time { return o.Started }}
	rows, next, err := f.with(in.Filters).page(c, in.MaxResults, in.NextToken,
		kit.Sorted("DescribeMaintenanceWindowExecutions", openings(c, w), func(o row) string { return store.NewestFirst(o.Started, o.ID) }))
	return &ssm.DescribeMaintenanceWindowExecutionsResult{WindowExecutions: kit.Map(rows, openingOf), NextToken: next}, err
}

func findTaskRun(c *action.Call, opening, id string) (model.WindowTaskRun, error) {
	o, err := findOpening(c, opening)
	for _, t := range ptr.Val(o).Tasks {
		if t.ID == id {
			return t, nil
		}
	}
	return model.WindowTaskRun{}, cmp.Or(err, doesNotExist("task execution", id))
}

func taskRunOf(opening *string, t model.WindowTaskRun) *ssm.MaintenanceWindowExecutionTaskIdentity {
	return &ssm.MaintenanceWindowExecutionTaskIdentity{
		WindowExecutionId: opening, TaskExecutionId: &t.ID, TaskArn: &t.Document, TaskType: &t.Type,
		Status: &t.Status, StatusDetails: optional(t.Details), StartTime: optional(t.Started), EndTime: optional(t.Ended),
	}
}

func getTaskRun(c *action.Call, in *ssm.GetMaintenanceWindowExecutionTaskRequest) (*ssm.GetMaintenanceWindowExecutionTaskResult, error) {
	t, err := findTaskRun(c, *in.WindowExecutionId, *in.TaskId)
	out := kit.Alike[ssm.GetMaintenanceWindowExecutionTaskResult](taskRunOf(in.WindowExecutionId, t))
	out.Type, out.Priority = &t.Type, &t.Priority
	return out, err
}

func pageOfRuns(c *action.Call, all []model.WindowTaskRun, filters []*ssm.MaintenanceWindowFilter,
	size *int64, token *string) ([]model.WindowTaskRun, *string, error) {
	type row = model.WindowTaskRun
	f := filter[row]{fields: map[string]func(row) string{"STATUS": func(t row) string { return t.Status }}}
	return f.with(filters).page(c, size, token, kit.Sorted("WindowTasks", all, func(t row) string { return fmt.Sprintf("%020d%s", t.Priority, t.ID) }))
}

func describeTaskRuns(c *action.Call, in *ssm.DescribeMaintenanceWindowExecutionTasksRequest) (*ssm.DescribeMaintenanceWindowExecutionTasksResult, error) {
	o, err := findOpening(c, *in.WindowExecutionId)
	if err != nil {
		return nil, err
	}
	rows, next, err := pageOfRuns(c, o.Tasks, in.Filters, in.MaxResults, in.NextToken)
	list := kit.Map(rows, func(t model.WindowTaskRun) *ssm.MaintenanceWindowExecutionTaskIdentity { return taskRunOf(&o.ID, t) })
	return &ssm.DescribeMaintenanceWindowExecutionTasksResult{WindowExecutionTaskIdentities: list, NextToken: next}, err
}

// taskInvocationOf returns a task's only invocation, which has the task's ID.
func taskInvocationOf(opening *string, t model.WindowTaskRun) *ssm.MaintenanceWindowExecutionTaskInvocationIdentity {
	out := kit.Alike[ssm.MaintenanceWindowExecutionTaskInvocationIdentity](taskRunOf(opening, t))
	out.InvocationId, out.ExecutionId = &t.ID, optional(t.Execution)
	return out
}

func getTaskInvocation(c *action.Call,
	in *ssm.GetMaintenanceWindowExecutionTaskInvocationRequest) (*ssm.GetMaintenanceWindowExecutionTaskInvocationResult, error) {
	t, err := findTaskRun(c, *in.WindowExecutionId, *in.TaskId)
	if err != nil || t.ID != *in.InvocationId {
		return nil, cmp.Or(err, doesNotExist("invocation", *in.InvocationId))
	}
	return kit.Alike[ssm.GetMaintenanceWindowExecutionTaskInvocationResult](taskInvocationOf(in.WindowExecutionId, t)), nil
}

func describeTaskInvocations(c *action.Call,
	in *ssm.DescribeMaintenanceWindowExecutionTaskInvocationsRequest) (*ssm.DescribeMaintenanceWindowExecutionTaskInvocationsResult, error) {
	t, err := findTaskRun(c, *in.WindowExecutionId, *in.TaskId)
	if err != nil {
		return nil, err
	}
	rows, _, err := pageOfRuns(c, []model.WindowTaskRun{t}, in.Filters, in.MaxResults, in.NextToken)
	list := kit.Map(rows, func(t model.WindowTaskRun) *ssm.MaintenanceWindowExecutionTaskInvocationIdentity {
		return taskInvocationOf(in.WindowExecutionId, t)
	})
	return &ssm.DescribeMaintenanceWindowExecutionTaskInvocationsResult{WindowExecutionTaskInvocationIdentities: list}, err
}
