package e2e

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// webService starts a web server now and at each boot.
const webService = `
cat >/etc/systemd/system/web.service <<END
[Service]
ExecStart=python3 -m http.server -d /srv 80
[Install]
WantedBy=multi-user.target
END
systemctl enable --now web`

// inspectRunbook prints the version of securityRepository's package, and the ID of the guest's boot.
const inspectRunbook = `
schemaVersion: "0.3"
parameters:
  InstanceId: {type: String}
outputs: [inspect.Output]
mainSteps:
  - name: inspect
    action: aws:runCommand
    inputs:
      DocumentName: AWS-RunShellScript
      InstanceIds: ["{{ InstanceId }}"]
      Parameters:
        commands: [dpkg-query -W leaky, cat /proc/sys/kernel/random/boot_id]`

// TestPatchWindow patches and reboots two web servers in a maintenance window. One of them must always accept connections.
//
//testrun:takes 11m
//testrun:covers controlplane/services/ssm
func TestPatchWindow(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	debian := withSavedDebian(t)
	m := debian.Mica
	launch := []string{
		m.managedProfile(), "--security-group-ids", m.Group("web", TCP(80)), "--user-data", UserData(securityRepository + webService),
		"--tag-specifications", "ResourceType=instance,Tags=[{Key=team,Value=web}]",
	}
	servers := []Guest{m.Guest(debian.run(launch...)), m.Guest(debian.run(launch...))}
	testkit.Wait(t, 3*patience, "both web servers", func() bool { return len(unreachableServers(servers)) == 0 })
	testkit.Wait(t, patience, "both guests to be online", func() bool {
		return m.ssm("InstanceInformationList[].PingStatus", "describe-instance-information") == "Online\tOnline"
	})

	window := openPatchWindow(m)
	status := func() string {
		return m.ssm("WindowExecutions[].[Status,StatusDetails]", "describe-maintenance-window-executions", "--window-id", window)
	}

	// Each change in the set of unreachable servers is recorded. Mica is killed in the first outage, and must still wait afterwards.
	changes := []string{""}
	testkit.Wait(t, 5*patience, "two outages to end", func() bool {
		down := strings.Join(unreachableServers(servers), " and ")
		if down != changes[len(changes)-1] {
			t.Logf("%s: unreachable: %q", time.Now().Format(time.TimeOnly), down)
			if changes = append(changes, down); len(changes) == 2 {
				m.Kill()
				m.Up()
			}
		}
		return down == "" && !strings.HasPrefix(status(), "IN_PROGRESS")
	})
	a, b := servers[0].InstanceID, servers[1].InstanceID
	if !slices.Equal(changes, []string{"", a, "", b, ""}) && !slices.Equal(changes, []string{"", b, "", a, ""}) {
		t.Errorf("the unreachable servers were %q, want one after the other", changes)
	}

	if got := status(); got != "SUCCESS\tNone" {
		t.Fatalf("the window's execution is %q\n%s", got, m.ssm("@", "list-command-invocations", "--details"))
	}
	for _, id := range []string{a, b} {
		if got := m.ssm("Patches[].[Title,State]", "describe-instance-patches", "--instance-id", id); got != "leaky:2\tINSTALLED" {
			t.Errorf("the patches of %s are %q", id, got)
		}
	}
	checkRunbooks(t, m, a)
}

func unreachableServers(servers []Guest) (ids []string) {
	for _, s := range servers {
		if !Reachable(s.PublicIP, 80) {
			ids = append(ids, s.InstanceID)
		}
	}
	return ids
}

// openPatchWindow creates a window that patches the web servers, and returns its ID when it has opened.
func openPatchWindow(m *Mica) string {
	in := func(d time.Duration) string { return time.Now().UTC().Add(d).Format("at(2006-01-02T15:04:05)") }
	window := m.ssm("WindowId", "create-maintenance-window", "--name", "sunday", "--schedule", in(24*time.Hour),
		"--duration", "2", "--cutoff", "1", "--no-allow-unassociated-targets")
	target := m.ssm("WindowTargetId", "register-target-with-maintenance-window", "--window-id", window,
		"--resource-type", "INSTANCE", "--targets", "Key=tag:team,Values=web")
	m.ssm("WindowTaskId", "register-task-with-maintenance-window", "--window-id", window, "--targets", "Key=WindowTargetIds,Values="+target,
		"--task-type", "RUN_COMMAND", "--task-arn", "AWS-RunPatchBaseline", "--max-concurrency", "1", "--max-errors", "0",
		"--task-invocation-parameters", `{"RunCommand":{"Parameters":{"Operation":["Install"]}}}`)

	// On a busy machine, the time can pass before the request arrives. The window is then scheduled again.
	testkit.Wait(m.t, patience, "the window to open", func() bool {
		next := m.ssm("NextExecutionTime", "get-maintenance-window", "--window-id", window)
		if m.ssm("length(WindowExecutions)", "describe-maintenance-window-executions", "--window-id", window) != "0" {
			return true
		}
		if at, err := time.Parse("2006-01-02T15:04Z07:00", next); err != nil || time.Until(at) > time.Hour {
			_, _ = m.AWS("ssm", "update-maintenance-window", "--window-id", window, "--schedule", in(5*time.Second))
		}
		return false
	})
	return window
}

// checkRunbooks restarts a patched guest with a built-in runbook, and inspects it before and after with inspectRunbook.
func checkRunbooks(t *testing.T, m *Mica, id string) {
	run := func(document string) string {
		execution := m.ssm("AutomationExecutionId", "start-automation-execution", "--document-name", document, "--parameters", "InstanceId="+id)
		get := func(member string) string {
			return m.ssm("AutomationExecution."+member, "get-automation-execution", "--automation-execution-id", execution)
		}
		testkit.Wait(t, 3*patience, document+" to end", func() bool { return get("ExecutionEndTime") != "None" })
		if status := get("AutomationExecutionStatus"); status != "Success" {
			t.Fatalf("%s has the status %s: %s", document, status, get("FailureMessage"))
		}
		return get(`Outputs."inspect.Output"`)
	}

	m.ssm("@", "create-document", "--name", "inspect", "--document-type", "Automation", "--document-format", "YAML", "--content", inspectRunbook)
	before := run("inspect")
	run("AWS-RestartEC2Instance")
	if got := m.ssm("InstanceInformationList[].PingStatus", "describe-instance-information"); got != "Online\tOnline" {
		t.Errorf("after the restart, the guests are %q", got)
	}
	if after := run("inspect"); after == before || !strings.HasPrefix(before, "leaky\t2\n") || !strings.HasPrefix(after, "leaky\t2\n") {
		t.Errorf("the runbook printed %q and then %q, want version 2 and different boot IDs", before, after)
	}
}
