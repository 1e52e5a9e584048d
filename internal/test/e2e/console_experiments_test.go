package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleExperiments creates templates, previews one, and starts and stops an experiment.
//
//testrun:covers controlplane/services/fis
func TestConsoleExperiments(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	id := m.launch(t, m.ImportTiny())
	m.must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", "shop-1")
	m.WaitState(id, "running")
	o := newOwner(t, m)
	o.open("Experiments")
	o.Click("Create template…")
	o.Submit("Name", "<b>outage", "Tag value", "shop-1", "Duration in minutes", "60")
	o.ClickInRow("<b>outage", "Edit…")
	o.Submit()
	o.ClickInRow("<b>outage", "Preview")
	o.Sees("only previews its targets")
	o.Sees("shop-1")

	o.open("Experiments")
	o.ClickInRow("ALL of Name=shop-1", "Start…")
	o.Submit()
	m.WaitState(id, "stopped")
	o.Sees("The experiment is running.")
	o.Inspect("experiment")
	o.Click("Stop experiment")
	o.Sees("A user stopped the experiment.")
	m.WaitState(id, "running")

	o.open("Experiments")
	o.Click("Create template…")
	o.Submit("Name", "listed", "Fault", "Reboot", "Select resources", "From a list", "shop-1", "on")
	o.Sees("Reboot instances: ALL of " + id)
	o.Click("Create from JSON…")
	o.Submit("Template in JSON", `{"description": "Only wait", "roleArn": "arn:aws:iam::`+Account+`:role/mica-experiments",
		"stopConditions": [{"source": "none"}], "actions": {"wait": {"actionId": "aws:fis:wait", "parameters": {"duration": "PT1M"}}}}`)
	o.Sees("Only wait")
	o.Inspect("experiments")
	o.ClickInRow("Only wait", "Preview")
	o.holds(`document.querySelector("h1")?.textContent.includes("Only wait")`) // the template has no name
	o.open("Experiments")
	o.ClickInRow("Only wait", "Delete")
	o.Submit()
	if out := m.CLI("experiment", "templates"); strings.Contains(out, "Only wait") {
		t.Errorf("the template was not deleted:\n%s", out)
	}
}
