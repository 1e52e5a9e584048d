package nodes_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// window creates $window, which opens every day for two hours, and its $target for the team "a".
func (f *fleet) window() {
	f.Vars["window"] = f.Do(`CreateMaintenanceWindow {"Name":"nightly","Schedule":"rate(1 day)","Duration":3,"Cutoff":1,
		"AllowUnassociatedTargets":false}`).Get("WindowId")
	f.Vars["target"] = f.Do(`RegisterTargetWithMaintenanceWindow {"WindowId":"$window","ResourceType":"INSTANCE",
		"Targets":[{"Key":"tag:team","Values":["a"]}]}`).Get("WindowTargetId")
}

const (
	task = `RegisterTaskWithMaintenanceWindow {"WindowId":"$window","TaskType":"RUN_COMMAND","MaxConcurrency":"1","MaxErrors":"0",
		"Targets":[{"Key":"WindowTargetIds","Values":["$target"]}],`
	shellTask = task + `"TaskArn":"AWS-RunShellScript","Priority":%d,"CutoffBehavior":"CANCEL_TASK",
		"TaskInvocationParameters":{"RunCommand":{"Parameters":{"commands":[%q]}}}}`
)

// at runs a loop as if it were the given time.
func (f *fleet) at(now time.Time, loop string) {
	f.ahead = time.Until(now)
	defer func() { f.ahead = 0 }()
	f.loop(loop)
}

// open runs the schedule some time after the next opening, whose time it returns.
func (f *fleet) open(late time.Duration) time.Time {
	due, all := store.MaintenanceWindows.Get(f.DB.Stale(), f.Vars["window"]).Due, f.Env.Loops()
	loop := all[slices.IndexFunc(all, func(l reconcile.Loop) bool { return l.Name == "ssm-windows" })]
	_, err := loop.Do(f.t.Context(), f.DB, f.Vars["window"], due.Add(late))
	require.NoError(f.t, err)
	f.loop("ssm-window-tasks")
	return due
}

func (f *fleet) wantOpening(n int, status, details string) {
	f.t.Helper()
	testkit.Wait(f.t, patience, "the window to close", func() bool { return f.poll()+f.loop("ssm-window-tasks") == 0 })
	path := fmt.Sprintf("WindowExecutions.%d.Status", n)
	got := f.Do(`DescribeMaintenanceWindowExecutions {"WindowId":"$window"}`).Want(path, status).Get(path + "Details")
	if !strings.Contains(got, details) {
		f.t.Errorf("the details are %q, want %q", got, details)
	}
}

func TestWindowsFollowDaylightSaving(t *testing.T) {
	f := newFleet(t)
	f.window()
	for _, c := range []struct{ zone, schedule, from, want string }{
		{"Europe/Berlin", "30 2 ? * SUN", "2037-03-21", "03-22 01:30, 03-29 01:30, 04-05 00:30"}, // 02:30 is skipped
		{"Europe/Berlin", "30 2 ? * SUN", "2037-10-17", "10-18 00:30, 10-25 01:30, 11-01 01:30"}, // 02:30 is repeated
		{"America/New_York", "30 2 * * ?", "2037-03-07", "03-07 07:30, 03-08 07:30, 03-09 06:30"},
		{"America/New_York", "30 1 * * ?", "2037-10-31", "10-31 05:30, 11-01 05:30, 11-02 06:30"},
	} {
		f.Do(`UpdateMaintenanceWindow {"WindowId":"$window","Schedule":"cron(%s *)","ScheduleTimezone":%q,"StartDate":%q}`, c.schedule, c.zone, c.from)
		var got []string
		for range 3 {
			got = append(got, f.open(0).Format("01-02 15:04"))
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}

	f.Do(`UpdateMaintenanceWindow {"WindowId":"$window","Schedule":"cron(0 0 22 ? * TUE#2 *)","ScheduleOffset":2,"StartDate":"2037-03-11"}`)
	f.Do(`GetMaintenanceWindow {"WindowId":"$window"}`).Want("NextExecutionTime", "2037-03-12T22:00-04:00")
	f.Refused("ValidationException: never open", `UpdateMaintenanceWindow {"WindowId":"$window","Schedule":"cron(0 0 1 1 ? 2020)"}`)
}

func TestAWindowRunsTasksByPriorityAndNeverLate(t *testing.T) {
	f := newFleet(t)
	f.window()
	f.Do(shellTask, 2, "echo second >>~/order")
	f.Do(shellTask, 1, "sleep 0.3; echo {{WINDOW_ID}} >>~/order")
	f.open(0)
	f.wantOpening(0, "FAILED", "no running, managed instance")

	f.launch("a")
	f.launch("b")
	f.open(time.Hour)
	f.wantOpening(0, "FAILED", "missed")
	f.open(time.Minute)
	f.open(0)
	f.wantOpening(0, "SKIPPED_OVERLAPPING", "")
	f.wantOpening(1, "SUCCESS", "")
	f.wantFile("order", f.Vars["window"]+"\nsecond\n")

	f.down = errors.New("no guest agent")
	unmanaged := f.launch("a")
	f.down = nil
	f.open(0)
	f.wantOpening(0, "FAILED", unmanaged+" (not managed)")
}

func TestATaskWithAMistypedPlaceholderIsRefused(t *testing.T) {
	const restart = `RegisterTaskWithMaintenanceWindow {"WindowId":"$window","TaskType":"AUTOMATION","TaskArn":"AWS-RestartEC2Instance",%s
		"TaskInvocationParameters":{"Automation":{"Parameters":{"InstanceId":[%q]}}}}`
	const targets = `"MaxConcurrency":"1","MaxErrors":"0","Targets":[{"Key":"WindowTargetIds","Values":["$target"]}],`
	f := newFleet(t)
	f.window()
	f.Refused("ValidationException: {{ RESOURCEID }}", restart, targets, "{{RESOURCEID}}")
	f.Refused("ValidationException: {{ RESOURCE_ID }}", restart, "", "{{RESOURCE_ID}}") // a task without targets has no such value
	f.Do(restart, targets, "{{ TARGET_ID }}")
	f.Do(shellTask, 1, "{{ line_of_a_template }}")
}

func TestTheCutoffAndARestoreEndAWindow(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.window()
	f.Do(shellTask, 1, countAndWait)
	f.Do(shellTask, 2, "echo ran >~/late")
	f.at(f.open(0).Add(2*time.Hour), "ssm-window-tasks")
	f.wantOpening(0, "CANCELLED", "")

	f.open(0)
	for _, step := range backup.StopOperations(f.DB.Stale()) {
		f.Update(step)
	}
	f.wantOpening(0, "CANCELLED", "")
	f.wantFile("late", "")
}

func TestChangingATargetDoesNotBorrowPermissions(t *testing.T) {
	f := newFleet(t)
	f.launch("b")
	f.window()
	f.Do(shellTask, 1, "echo ran >~/runs")
	planner := f.User(`{"Effect":"Allow","Action":"ssm:*MaintenanceWindow*","Resource":"*"}`)
	planner.Denied(shellTask, 1, "true")
	planner.Do(`UpdateMaintenanceWindowTarget {"WindowId":"$window","WindowTargetId":"$target","Targets":[{"Key":"tag:team","Values":["b"]}]}`)
	f.open(0)
	f.wantOpening(0, "FAILED", "ssm:SendCommand")
	f.wantFile("runs", "")
}

func TestARollingStartWaitsForTargetHealth(t *testing.T) {
	f := newFleet(t)
	first, second := f.launch("a"), f.launch("a")
	f.putBehindBalancer(first)
	id := f.Do(`StartAutomationExecution {"DocumentName":"AWS-StartEC2Instance","TargetParameterName":"InstanceId","MaxConcurrency":"1",
		"Targets":[{"Key":"ParameterValues","Values":[%q,%q]}]}`, first, second).Get("AutomationExecutionId")

	for _, status := range []string{"Pending", "Success"} {
		for range 10 {
			f.loop("ssm-automations")
		}
		f.Do(`DescribeAutomationStepExecutions {"AutomationExecutionId":%q}`, id).Want("StepExecutions.1.StepStatus", status)
		f.Do(`elasticloadbalancing:DeregisterTargets {"TargetGroupArn":"$group","Targets":[{"Id":%q}]}`, first)
	}
}
