package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/browserkit"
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

// TestConsoleRunningWindow inspects the widest row of a window's history, which has a button while its execution is in progress.
func TestConsoleRunningWindow(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	var id string
	m.MustAWS(nil, "ssm", "create-document", "--name", "wait", "--document-type", "Automation", "--content",
		`{"schemaVersion": "0.3", "mainSteps": [{"name": "ask", "action": "aws:approve", "inputs": {"Approvers": ["ada"]}}]}`)
	m.MustAWS(&id, "ssm", "create-maintenance-window", "--name", "waiting", "--schedule", "at(2099-01-31T22:00:00)",
		"--duration", "1", "--cutoff", "0", "--allow-unassociated-targets", "--query", "WindowId")
	m.MustAWS(nil, "ssm", "register-task-with-maintenance-window", "--window-id", id, "--task-type", "AUTOMATION", "--task-arn", "wait")

	o := newOwner(t, m)
	o.open("Maintenance windows")
	o.Click("waiting")
	o.openWindowSoon(id)
	o.seesRow("InProgress", "Cancel execution")
	o.Inspect("running maintenance window")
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
	o.Do(browserkit.Evaluate(`location.pathname.split("/").at(-1)`, &id))
	o.prints("[cron(5 23 ? * SUN *)]", "ssm describe-maintenance-windows", "WindowIdentities[].Schedule")
	o.m.MustAWS(&task, "ssm", "describe-maintenance-window-tasks", "--window-id", id, "--query", "Tasks[0].WindowTaskId")
	o.prints("[1 0 map[Operation:[Install] RebootOption:[RebootIfNeeded]]]",
		"ssm get-maintenance-window-task --window-id "+id+" --window-task-id "+task,
		"[MaxConcurrency, MaxErrors, TaskInvocationParameters.RunCommand.Parameters]")
	return id
}

// openWindowSoon schedules one execution. The API refuses a time that has passed, so a slow machine tries a later time.
func (o *owner) openWindowSoon(id string) {
	o.m.Python(fmt.Sprintf(`
import time
ssm = boto3.client("ssm", endpoint_url=os.environ["MICA_ENDPOINT"])
for lead in (2, 8, 32):
    try:
        ssm.update_maintenance_window(WindowId=%q, ScheduleTimezone="UTC", Schedule=time.strftime("at(%%FT%%T)", time.gmtime(time.time() + lead)))
        break
    except ssm.exceptions.ClientError as e:
        if lead == 32 or "would never open" not in str(e):
            raise
`, id))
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
	o.Submit("Day", "Custom schedule", "Time zone", "Asia/Tokyo", "Schedule", "at(2099-01-31T22:00:00)")
	o.Click("web-2")
	o.seesRow("startInstances", "Success")

	o.open("Maintenance windows")
	o.ClickInRow("patch-web", "Enable")
	o.seesRow("Asia/Tokyo", "31 Jan 2099, 22:00")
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
