package nodes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxWindowTasks = 20
	commandTask    = "RUN_COMMAND"
)

func findTask(c *action.Call, window, id string) (*model.WindowTask, error) {
	switch t := store.WindowTasks.Get(c, id); {
	case t == nil || t.Owned != c.Owner() || t.Window != window:
		return nil, doesNotExist("window task", id)
	case store.Closed(t.Invocation) || store.Closed(t.Parameters):
		return nil, errSealed
	default:
		return new(*t), nil
	}
}

// delegateTask gives a task its role's permissions, or the caller's. A service-linked role has none here, so it counts as no role.
func (s *service) delegateTask(c *action.Call, w *model.MaintenanceWindow, t *model.WindowTask) (err error) {
	role := t.Role
	if strings.Contains(role, ":role/aws-service-role/") {
		role = ""
	}
	t.ActsFor, err = s.env.Delegate(c, principal, role, w.ARN())
	return err
}

// taskInstances returns the instances that a task's targets name or select, sorted.
func taskInstances(r store.Reader, w *model.MaintenanceWindow, t *model.WindowTask) (all []string, err error) {
	for _, x := range t.Targets {
		switch {
		case byID(x) && !w.AnyTarget:
			return nil, invalid("The window does not allow unassociated targets. Register a target, and name it with WindowTargetIds.")
		case byID(x):
			own := []model.NodeTarget{x}
			all, err = append(all, matching(r, w.Owned, own)...), cmp.Or(err, checkRun(model.RunRequest{Targets: own}))
			continue
		case x.Key != "WindowTargetIds":
			return nil, invalid("A task's target must have the key WindowTargetIds or InstanceIds.")
		}

		for _, id := range x.Values {
			target, err := targetIn(w, id)
			if err != nil {
				return nil, err
			}
			all = append(all, matching(r, w.Owned, target.Targets)...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all), err
}

// taskValues returns the values of the placeholders in one run of a task.
func taskValues(t *model.WindowTask, opening, run string) value.Map {
	return value.Map{"WINDOW_ID": t.Window, "WINDOW_TASK_ID": t.ID, "WINDOW_EXECUTION_ID": opening, "TASK_EXECUTION_ID": run, "INVOCATION_ID": run}
}

// checkTaskPlaceholders refuses parameters with a placeholder that a run of the task would not replace.
func checkTaskPlaceholders(t *model.WindowTask, given ssm.MaintenanceWindowTaskInvocationParameters) error {
	newer, known := ptr.Val(given.RunCommand).Parameters, taskValues(t, "", "")
	if t.Type != commandTask {
		newer = ptr.Val(given.Automation).Parameters
		if len(t.Targets) > 0 {
			known["RESOURCE_ID"], known["TARGET_ID"] = "", ""
		}
	}

	err := runbook.CheckPlaceholders(value.Of(taskParameters(t, newer, nil)), func(name string) bool { return known[name] != nil })
	if err != nil {
		return invalid("The parameters are not valid: %v. This task can use %s.", err, strings.Join(known.Names(), ", "))
	}
	return nil
}

// taskParameters returns the parameters of a task's document, with the placeholders of an opening filled in.
func taskParameters(t *model.WindowTask, newer map[string][]string, known value.Map) map[string][]string {
	all := value.Map{}
	for name, x := range taskOf(t).TaskParameters {
		all[name] = value.Of(ptr.Val(x).Values)
	}
	for name, values := range newer {
		all[name] = value.Of(values)
	}
	f := runbook.Filler{Find: func(name string) (any, error) { return known[name], nil }}
	return textLists(f.Fill(all).(value.Map))
}

// taskCommand returns a task's command for some instances, and checks the caller's permission for its document.
func (s *service) taskCommand(c *action.Call, t *model.WindowTask, instances []string, known value.Map) (*model.Command, []document.Step, error) {
	in := ptr.Val(ptr.Val(taskOf(t).TaskInvocationParameters).RunCommand)
	cmd := &model.Command{
		Comment: ptr.Val(in.Comment), Delivery: time.Duration(ptr.Or(in.TimeoutSeconds, defaultDelivery)) * time.Second,
		RunRequest: model.RunRequest{
			Document: documentName(c, t.Document), DocumentVersion: cmp.Or(ptr.Val(in.DocumentVersion), "$DEFAULT"), InstanceIDs: instances,
			Parameters: kit.Pack(taskParameters(t, in.Parameters, known)), MaxConcurrency: t.MaxConcurrency, MaxErrors: t.MaxErrors,
		},
	}
	if to := in.CloudWatchOutputConfig; to != nil && ptr.Val(to.CloudWatchOutputEnabled) {
		cmd.LogGroup = ptr.Or(to.CloudWatchLogGroupName, "/aws/ssm/"+cmd.Document)
	}
	steps, err := s.plan(c, cmd.RunRequest, ptr.Val(in.DocumentHash))
	return cmd, steps, cmp.Or(s.require(c, "ssm:SendCommand", documentResource(c, cmd.Document)), err)
}

// taskAutomation is taskCommand for a runbook.
func (s *service) taskAutomation(c *action.Call, t *model.WindowTask, instances []string, known value.Map) (automationRequest, error) {
	in := ptr.Val(ptr.Val(taskOf(t).TaskInvocationParameters).Automation)
	r := automationRequest{document: t.Document, version: ptr.Val(in.DocumentVersion), parameters: taskParameters(t, in.Parameters, known)}
	if len(t.Targets) > 0 {
		r.spread, r.targets = &runbook.Spread{MaxConcurrency: t.MaxConcurrency, MaxErrors: t.MaxErrors}, instances
	}
	return r, s.require(c, "ssm:StartAutomationExecution", runbookResources(c, r.document, r.version)...)
}

// checkTask finds errors now, before the task runs unattended. The task's role may get its policies later, so the
// document and its parameters are checked with the caller's permissions.
func (s *service) checkTask(c *action.Call, w *model.MaintenanceWindow, t *model.WindowTask) error {
	example, given := []string{"i-00000000000000000"}, ptr.Val(taskOf(t).TaskInvocationParameters)
	_, err := taskInstances(c, w, t)
	err = cmp.Or(err, checkTaskPlaceholders(t, given))
	switch err = cmp.Or(err, checkRun(model.RunRequest{InstanceIDs: example, MaxConcurrency: t.MaxConcurrency, MaxErrors: t.MaxErrors})); {
	case err != nil:
		return err
	case len(t.Targets) > 0 && (t.MaxConcurrency == "" || t.MaxErrors == ""):
		return invalid("A task with targets needs MaxConcurrency and MaxErrors.")
	case (t.Type == commandTask && given.Automation != nil) || (t.Type != commandTask && given.RunCommand != nil):
		return invalid("TaskInvocationParameters do not match the task type %s.", t.Type)
	case t.Type == commandTask && len(t.Targets) == 0:
		return invalid("A RUN_COMMAND task needs targets.")
	case t.Type == commandTask:
		_, _, err = s.taskCommand(c, t, example, nil)
		return err
	}

	r, err := s.taskAutomation(c, t, example, nil)
	if err == nil {
		_, _, err = s.planAutomation(c, r)
	}
	return err
}

func (s *service) saveTask(c *action.Call, t *model.WindowTask, in *ssm.UpdateMaintenanceWindowTaskRequest) error {
	w, err := findWindow(c, t.Window)
	if err != nil {
		return err
	}
	t.Name, t.Description, t.Priority = ptr.Or(in.Name, t.Name), ptr.Or(in.Description, t.Description), ptr.Or(in.Priority, t.Priority)
	t.Document, t.Role = ptr.Or(in.TaskArn, t.Document), ptr.Or(in.ServiceRoleArn, t.Role)
	t.MaxConcurrency, t.MaxErrors = ptr.Or(in.MaxConcurrency, t.MaxConcurrency), ptr.Or(in.MaxErrors, t.MaxErrors)
	t.CutoffBehavior = ptr.Or(in.CutoffBehavior, t.CutoffBehavior)
	if in.Targets != nil {
		t.Targets = targetsOf(in.Targets)
	}
	if in.TaskInvocationParameters != nil {
		t.Invocation = kit.Pack(in.TaskInvocationParameters)
	}
	if in.TaskParameters != nil {
		t.Parameters = kit.Pack(in.TaskParameters)
	}

	if len(t.Invocation)+len(t.Parameters) > document.MaxSize {
		return invalid("The parameters of a task can have at most %d KiB.", document.MaxSize>>10)
	}
	if err := s.delegateTask(c, w, t); err != nil {
		return err
	}
	if err := s.checkTask(c, w, t); err != nil {
		return err
	}
	return store.WindowTasks.Put(c.Tx, t)
}

func (s *service) registerTask(c *action.Call, in *ssm.RegisterTaskWithMaintenanceWindowRequest) (*ssm.RegisterTaskWithMaintenanceWindowResult, error) {
	t := &model.WindowTask{ID: ids.UUID(), Owned: c.Owner(), Window: *in.WindowId, Type: *in.TaskType}
	err := s.saveTask(c, t, kit.Alike[ssm.UpdateMaintenanceWindowTaskRequest](in))
	if err == nil && store.WindowTasksByWindow.Count(c, t.Window) > maxWindowTasks {
		err = apierr.New("ResourceLimitExceededException", "A window can have at most %d tasks.", maxWindowTasks)
	}
	return &ssm.RegisterTaskWithMaintenanceWindowResult{WindowTaskId: &t.ID}, err
}

func (s *service) updateTask(c *action.Call, in *ssm.UpdateMaintenanceWindowTaskRequest) (*ssm.UpdateMaintenanceWindowTaskResult, error) {
	t, err := findTask(c, *in.WindowId, *in.WindowTaskId)
	if err != nil {
		return nil, err
	}
	if ptr.Val(in.Replace) {
		t = &model.WindowTask{ID: t.ID, Owned: t.Owned, Window: t.Window, Type: t.Type}
	}
	err = s.saveTask(c, t, in)
	return kit.Alike[ssm.UpdateMaintenanceWindowTaskResult](taskOf(t)), err
}

func deregisterTask(c *action.Call, in *ssm.DeregisterTaskFromMaintenanceWindowRequest) (*ssm.DeregisterTaskFromMaintenanceWindowResult, error) {
	t, err := findTask(c, *in.WindowId, *in.WindowTaskId)
	if err != nil {
		return nil, err
	}
	return &ssm.DeregisterTaskFromMaintenanceWindowResult{WindowId: &t.Window, WindowTaskId: &t.ID}, store.WindowTasks.Delete(c.Tx, t.ID)
}

func taskOf(t *model.WindowTask) *ssm.GetMaintenanceWindowTaskResult {
	return &ssm.GetMaintenanceWindowTaskResult{
		WindowId: &t.Window, WindowTaskId: &t.ID, Name: optional(t.Name), Description: optional(t.Description), Priority: &t.Priority,
		TaskType: &t.Type, TaskArn: &t.Document, ServiceRoleArn: optional(t.Role), Targets: targetList(t.Targets),
		MaxConcurrency: optional(t.MaxConcurrency), MaxErrors: optional(t.MaxErrors), CutoffBehavior: optional(t.CutoffBehavior),
		TaskInvocationParameters: *kit.Unpack[*ssm.MaintenanceWindowTaskInvocationParameters](t.Invocation),
		TaskParameters:           *kit.Unpack[map[string]*ssm.MaintenanceWindowTaskParameterValueExpression](cmp.Or(t.Parameters, "{}")),
	}
}

func getTask(c *action.Call, in *ssm.GetMaintenanceWindowTaskRequest) (*ssm.GetMaintenanceWindowTaskResult, error) {
	t, err := findTask(c, *in.WindowId, *in.WindowTaskId)
	if err != nil {
		return nil, err
	}
	return taskOf(t), nil
}

func describeTasks(c *action.Call, in *ssm.DescribeMaintenanceWindowTasksRequest) (*ssm.DescribeMaintenanceWindowTasksResult, error) {
	type row = *model.WindowTask
	w, err := findWindow(c, *in.WindowId)
	if err != nil {
		return nil, err
	}

	id := func(t row) string { return t.ID }
	f := filter[row]{fields: map[string]func(row) string{
		"WindowTaskId": id, "TaskArn": func(t row) string { return t.Document }, "TaskType": func(t row) string { return t.Type },
		"Priority": func(t row) string { return *decimal(t.Priority) },
	}}
	rows, next, err := f.with(in.Filters).page(c, in.MaxResults, in.NextToken,
		kit.Listing[row]{Name: "DescribeMaintenanceWindowTasks", Rows: store.WindowTasksByWindow.All(c, w.ID), Key: id})
	return &ssm.DescribeMaintenanceWindowTasksResult{NextToken: next, Tasks: kit.Map(rows, func(t row) *ssm.MaintenanceWindowTask {
		out := kit.Alike[ssm.MaintenanceWindowTask](taskOf(t))
		out.Type = &t.Type
		return out
	})}, err
}
