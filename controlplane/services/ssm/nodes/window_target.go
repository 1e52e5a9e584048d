package nodes

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxWindowTargets     = 100
	maxWindowTargetBytes = 128 << 10 // of all targets, which are in the window's row
)

func targetIn(w *model.MaintenanceWindow, id string) (*model.WindowTarget, error) {
	if n := slices.IndexFunc(w.Targets, func(t model.WindowTarget) bool { return t.ID == id }); n >= 0 {
		return &w.Targets[n], nil
	}
	return nil, doesNotExist("window target", id)
}

func findTarget(c *action.Call, window, id string) (*model.MaintenanceWindow, *model.WindowTarget, error) {
	w, err := findWindow(c, window)
	if err != nil {
		return nil, nil, err
	}
	t, err := targetIn(w, id)
	return w, t, err
}

func saveTarget(c *action.Call, w *model.MaintenanceWindow, t *model.WindowTarget, in *ssm.UpdateMaintenanceWindowTargetRequest) error {
	t.Name, t.Description = ptr.Or(in.Name, t.Name), ptr.Or(in.Description, t.Description)
	t.OwnerInformation = ptr.Or(in.OwnerInformation, t.OwnerInformation)
	if len(in.Targets) > 0 {
		t.Targets = targetsOf(in.Targets)
	}

	if err := checkRun(model.RunRequest{Targets: t.Targets}); err != nil {
		return err
	}
	if len(w.Targets) > maxWindowTargets || len(kit.Pack(w.Targets)) > maxWindowTargetBytes {
		return apierr.New("ResourceLimitExceededException", "A window can have %d targets of %d KiB in total.", maxWindowTargets, maxWindowTargetBytes>>10)
	}
	return store.MaintenanceWindows.Put(c.Tx, w)
}

func registerTarget(c *action.Call, in *ssm.RegisterTargetWithMaintenanceWindowRequest) (*ssm.RegisterTargetWithMaintenanceWindowResult, error) {
	w, err := findWindow(c, *in.WindowId)
	if err != nil {
		return nil, err
	}
	w.Targets = append(w.Targets, model.WindowTarget{ID: ids.UUID()})
	t := &w.Targets[len(w.Targets)-1]
	err = saveTarget(c, w, t, kit.Alike[ssm.UpdateMaintenanceWindowTargetRequest](in))
	return &ssm.RegisterTargetWithMaintenanceWindowResult{WindowTargetId: &t.ID}, err
}

// tasksOn returns the tasks that use a window's target.
func tasksOn(r store.Reader, window, target string) []*model.WindowTask {
	return slices.DeleteFunc(slices.Collect(store.WindowTasksByWindow.All(r, window)), func(t *model.WindowTask) bool {
		return !slices.ContainsFunc(t.Targets, func(x model.NodeTarget) bool { return slices.Contains(x.Values, target) })
	})
}

func (s *service) updateTarget(c *action.Call, in *ssm.UpdateMaintenanceWindowTargetRequest) (*ssm.UpdateMaintenanceWindowTargetResult, error) {
	w, t, err := findTarget(c, *in.WindowId, *in.WindowTargetId)
	if err != nil {
		return nil, err
	}
	if ptr.Val(in.Replace) {
		*t = model.WindowTarget{ID: t.ID}
	}

	// The caller must not aim another user's permissions at other instances.
	if len(in.Targets) > 0 {
		for _, task := range tasksOn(c, w.ID, t.ID) {
			next := *task
			if err := s.delegateTask(c, w, &next); err != nil {
				return nil, err
			}
			if err := store.WindowTasks.Put(c.Tx, &next); err != nil {
				return nil, err
			}
		}
	}
	err = saveTarget(c, w, t, in)
	return kit.Alike[ssm.UpdateMaintenanceWindowTargetResult](windowTargetOf(w, *t)), err
}

func deregisterTarget(c *action.Call, in *ssm.DeregisterTargetFromMaintenanceWindowRequest) (*ssm.DeregisterTargetFromMaintenanceWindowResult, error) {
	id := *in.WindowTargetId
	w, _, err := findTarget(c, *in.WindowId, id)
	if err != nil {
		return nil, err
	}
	if tasks := tasksOn(c, w.ID, id); len(tasks) > 0 && ptr.Val(in.Safe) {
		return nil, apierr.New("TargetInUseException", "The task %s uses the target.", tasks[0].ID)
	}

	w.Targets = slices.DeleteFunc(w.Targets, func(t model.WindowTarget) bool { return t.ID == id })
	return &ssm.DeregisterTargetFromMaintenanceWindowResult{WindowId: &w.ID, WindowTargetId: &id}, store.MaintenanceWindows.Put(c.Tx, w)
}

func windowTargetOf(w *model.MaintenanceWindow, t model.WindowTarget) *ssm.MaintenanceWindowTarget {
	return &ssm.MaintenanceWindowTarget{
		WindowId: &w.ID, WindowTargetId: &t.ID, ResourceType: new("INSTANCE"), Targets: targetList(t.Targets),
		Name: optional(t.Name), Description: optional(t.Description), OwnerInformation: optional(t.OwnerInformation),
	}
}

func describeTargets(c *action.Call, in *ssm.DescribeMaintenanceWindowTargetsRequest) (*ssm.DescribeMaintenanceWindowTargetsResult, error) {
	type row = model.WindowTarget
	w, err := findWindow(c, *in.WindowId)
	if err != nil {
		return nil, err
	}

	id := func(t row) string { return t.ID }
	f := filter[row]{fields: map[string]func(row) string{
		"WindowTargetId": id, "OwnerInformation": func(t row) string { return t.OwnerInformation }, "Type": func(row) string { return "INSTANCE" },
	}}
	rows, next, err := f.with(in.Filters).page(c, in.MaxResults, in.NextToken, kit.Sorted("DescribeMaintenanceWindowTargets", w.Targets, id))
	list := kit.Map(rows, func(t row) *ssm.MaintenanceWindowTarget { return windowTargetOf(w, t) })
	return &ssm.DescribeMaintenanceWindowTargetsResult{Targets: list, NextToken: next}, err
}
