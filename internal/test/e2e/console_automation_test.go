package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleAutomation schedules work on two web servers, and runs a runbook that needs approval. Simulated guests are never
// managed, so the patch task fails, and the results for each instance come from a second task.
func TestConsoleAutomation(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image, server := m.ImportTiny(), ""
	for _, name := range []string{"web-1", "web-2"} {
		server = m.Run("--image-id", image, "--instance-type", "t3.nano",
			"--tag-specifications", "ResourceType=instance,Tags=[{Key=role,Value=web},{Key=Name,Value="+name+"}]")
		m.WaitState(server, "running")
	}

	o := newOwner(t, m)
	o.runWindow(o.createWindow())
	o.runRunbook(server)
}

// prints checks the result of an `aws` command with a query.
func (o *owner) prints(want, command, query string) {
	o.t.Helper()
	var got any
	o.m.MustAWS(&got, append(strings.Fields(command), "--query", query)...)
	if fmt.Sprint(got) != want {
		o.t.Errorf("%s: got %v, want %s", command, got, want)
	}
}

// seesRow waits for a table row that has both texts.
func (o *owner) seesRow(name, status string) {
	o.t.Helper()
	o.holds(fmt.Sprintf(`[...document.querySelectorAll("tr")].some((r) => r.innerText.includes(%q) && r.innerText.includes(%q))`, name, status))
}

func (o *owner) createWindow() (id string) {
	form := []string{"Name", "patch-web", "Time", "23:05", "Time zone", "Europe/Berlin", "Tag key", "role", "Tag value", "web"}
	o.open("Maintenance windows")
	o.Click("Create maintenance window…")
	o.Refused("MaxConcurrency", append(form, "Instances at once", "few")...)
	o.Click("Create maintenance window…")
	o.Sees("Time zone")
	o.Inspect("new maintenance window")
	o.Submit(form...)
	o.Sees("Sunday 23:05, Europe/Berlin")
	o.seesRow("Install security updates", "tag:role=web")

	// The refused form has left no window behind, and the defaults patch one instance at a time.
	var task string
	o.Do(chromedp.Evaluate(`location.pathname.split("/").at(-1)`, &id))
	o.prints("[cron(5 23 ? * SUN *)]", "ssm describe-maintenance-windows", "WindowIdentities[].Schedule")
	o.m.MustAWS(&task, "ssm", "describe-maintenance-window-tasks", "--window-id", id, "--query", "Tasks[0].WindowTaskId")
	o.prints("[1 0 map[Operation:[Install] RebootOption:[RebootIfNeeded]]]",
		"ssm get-maintenance-window-task --window-id "+id+" --window-task-id "+task,
		"[MaxConcurrency, MaxErrors, TaskInvocationParameters.RunCommand.Parameters]")
	return id
}

// openWindowSoon schedules one execution, and tries a later time if the first had passed before the form was saved.
func (o *owner) openWindowSoon(id string) {
	for lead, due, ran := 3*time.Second, false, false; !due && !ran; lead *= 2 {
		o.Click("Edit window…")
		o.Submit("Day", "Custom schedule", "Time zone", "UTC", "Schedule", time.Now().UTC().Add(lead).Format("at(2006-01-02T15:04:05)"))
		o.m.MustAWS(&due, "ssm", "get-maintenance-window", "--window-id", id, "--query", "!!NextExecutionTime")
		o.m.MustAWS(&ran, "ssm", "describe-maintenance-window-executions", "--window-id", id, "--query", "!!WindowExecutions")
	}
}

func (o *owner) runWindow(id string) {
	add := func(task string, pairs ...string) {
		o.Click("Add task…")
		o.Submit(append([]string{"Task", task, "Tag key", "role", "Tag value", "web"}, pairs...)...)
	}
	add("Stop and start instances")
	add("Scan for security updates")
	add("Run shell commands", "Commands", "uptime")
	add("Create images")
	for _, task := range []string{"Scan for security updates", "Run shell commands", "Create images"} {
		o.ClickInRow(task, "Remove")
		o.Submit()
	}
	o.prints("[1 2]", "ssm describe-maintenance-window-tasks --window-id "+id, "sort(Tasks[].Priority)")
	o.prints("2", "ssm describe-maintenance-window-targets --window-id "+id, "length(Targets)")

	o.openWindowSoon(id)
	o.Sees("(not managed)")
	o.open("Maintenance windows")
	o.ClickInRow("patch-web", "Disable")
	o.seesRow("patch-web", "Disabled")
	o.Inspect("maintenance windows")
	o.fitsLaptop("maintenance windows")

	o.Click("patch-web")
	o.click(`(//section[.//h2="History"]//td//a)[last()]`)
	o.seesRow("AWS-RunPatchBaseline", "Failed")
	o.seesRow("web-1", "Success")
	o.seesRow("web-2", "Success")
	o.Inspect("maintenance window")
	o.fitsLaptop("maintenance window")
	o.Click("Edit window…")
	o.Submit("Schedule", "at(2099-01-31T22:00:00)")
	o.Click("web-2")
	o.seesRow("startInstances", "Success")

	o.open("Maintenance windows")
	o.ClickInRow("patch-web", "Enable")
	o.Sees("2099-01-31 22:00")
	o.Sees("aws ssm update-maintenance-window")
	o.ClickInRow("patch-web", "Delete")
	o.Submit()
	o.Sees("No maintenance windows.")
}

func (o *owner) runRunbook(server string) {
	var me string
	o.m.MustAWS(&me, "sts", "get-caller-identity", "--query", "Arn")
	o.open("Automation")
	o.Click("Create runbook…")
	o.Submit("Name", "ask-and-stop")
	start := func(runbook string, pairs ...string) {
		o.open("Automation")
		o.ClickInRow(runbook, "Start…")
		o.Submit(pairs...)
	}

	start("ask-and-stop", "InstanceId", server, "Approver", "ada")
	o.Sees("May the instances be stopped?")
	o.Inspect("automation that waits")
	o.Click("Approve…")
	o.Refused("is not among the approvers")
	o.Click("Stop execution…")
	o.Submit()
	o.seesRow("aws:approve", "Cancelled")

	start("ask-and-stop", "InstanceId", server, "Approver", me)
	o.Click("Reject…")
	o.Submit("Comment", "not today")
	o.seesRow("aws:approve", "Failed")
	o.Sees("not today")
	o.Inspect("rejected automation")

	start("ask-and-stop", "InstanceId", server, "Approver", me)
	o.Click("Approve…")
	o.Submit()
	o.m.WaitState(server, "stopped")

	start("AWS-StartEC2Instance", "Run once for each instance with a tag", "on", "Tag key", "role", "Tag value", "web")
	o.m.WaitState(server, "running")
	o.seesRow("web-2", "aws:executeAutomation")
	o.open("Automation")
	o.seesRow("ask-and-stop", "Success")
	o.Inspect("automations")
	o.fitsLaptop("automations")
}
