package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// seesState waits until an instance's page shows a state.
func (b *Browser) seesState(state string) {
	b.m.t.Helper()
	b.until("the state "+state, `(state) => document.querySelector(".instance-head .state")?.textContent === state`, state)
}

// openTab opens a tab of an instance's page.
func (b *Browser) openTab(name string) {
	b.m.t.Helper()
	b.until("the tab "+name, `(name) => {
		const tab = [...document.querySelectorAll(".instance-head ~ .tabs a")].find((a) => a.textContent === name);
		if (tab?.ariaCurrent === "page") return true;
		tab?.click();
		return false;
	}`, name)
}

// TestConsoleInstances launches from the catalog with a draft that was left, and then uses notes, a mixed selection
// and protection.
func TestConsoleInstances(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true, Flags: append(newImageSite(t).Flags, "--sim-vcpus", "4")}))
	id := o.launchFromCatalog()
	o.writeNotes(id)
	o.actOnMixedSelection(id)
	o.terminateProtected(id)

	// Another account cannot see the hosts, but its sizes fit them too.
	amy := o.m.NewAccount("amy").Browser()
	amy.SignIn()
	amy.Click("Launch")
	amy.holds(`[...document.querySelectorAll(".sizes b")].map((b) => parseInt(b.textContent)).join() === "1,2,2,2,4,NaN"`)
}

func (o *owner) launchFromCatalog() (id string) {
	o.Click("Launch")
	o.Sees("Select an image.")
	o.Set("Name", "web")
	o.Set("Key pair", "No key pair")
	o.Set("User data", "#!/bin/sh\necho kept\n")
	o.Set("Console password", consolePassword)
	o.Set("Damaged", "on")
	o.Launch()
	o.Sees("The import of Damaged failed")

	o.open("Instances")
	o.Click("Launch")
	o.Sees("Your earlier input was restored.")
	o.Sees("Damaged (Catalog)")
	o.Set("Demo Linux 1", "on")
	o.Sees("Demo Linux 1 (Catalog)")
	o.Inspect("launch form with the catalog")
	o.Launch()
	o.seesState("running")
	o.Sees("demo-1")
	if data := o.userDataOf("web"); data != "#!/bin/sh\necho kept\n" {
		o.t.Errorf("the user data should be kept, without the password: %q", data)
	}

	o.Click("Launch")
	o.Sees("demo-1 (Your account)")
	o.lacks("restored", "Demo Linux 1")
	return o.m.instanceNamed("web")
}

// writeNotes writes notes that need all their tags, and finds them in `mica show` of a clone.
func (o *owner) writeNotes(id string) {
	long := strings.Repeat("grün 😀 ", 280) + "end"
	o.openInstance("web")
	o.Click("Edit notes…")
	o.Refused("longer than", "Notes", long+long)
	o.Click("Edit notes…")
	o.Submit("Notes", "first line\n"+long)
	o.Sees("first line\n" + long[:len("grün")])

	o.Click("Clone…")
	o.Submit("Name", "copy")
	o.jobEnds("The clone copy was created")
	if shown := o.m.CLI("show", "copy"); !strings.Contains(shown, " "+long+"\n") || strings.Contains(shown, "mica:notes") {
		o.t.Errorf("mica show does not join the clone's notes:\n%s", shown)
	}

	o.Click("Change size…")
	o.Submit("vCPUs", "1")
	o.Sees("Resized to")
	o.lacks("The clone copy was created")

	o.Click("Edit notes…")
	o.Submit("Notes", "short")
	countIn(o.t, o.m, 1, "mica:notes", "DescribeInstances", "InstanceId.1", id)
}

func (o *owner) actOnMixedSelection(id string) {
	o.Click("Stop…")
	o.Submit()
	o.seesState("stopped")
	o.openTab("Console")
	o.Sees("Last console output")

	o.open("Instances")
	o.seesCell("RAM", "^1 GiB$")
	selectBoth := func() {
		o.Do(chromedp.Click(`[aria-label="Select web"]`), chromedp.Click(`[aria-label="Select copy"]`))
	}
	selectionEnds := func() { o.holds(`document.querySelector(".rows :checked") === null`) }

	selectBoth()
	o.Click("Reboot 1 of 2…")
	o.Sees("does not apply to web (stopped)")
	o.Submit()
	selectionEnds()

	selectBoth()
	o.Click("Start 1 of 2")
	selectionEnds()
	o.m.WaitState(id, "running")
}

func (o *owner) terminateProtected(id string) {
	o.openInstance("web")
	o.Click("Change protection…")
	o.Set("Termination protection", "on")
	o.m.must("ModifyInstanceAttribute", "InstanceId", id, "DisableApiStop.Value", "true") // the open form must not undo this
	o.Submit("Automatic recovery", "off")
	o.holds(`/Termination protection\s+On\s+Stop protection\s+On\s+Automatic recovery\s+Off/.test(document.body.innerText)`)

	const want = "termination protection yes stop protection yes automatic recovery no"
	if shown := strings.Join(strings.Fields(o.m.CLI("show", id)), " "); !strings.Contains(shown, want) {
		o.t.Errorf("mica show lacks %q: %s", want, shown)
	}

	o.Click("Terminate…")
	o.Sees("web has termination protection")
	o.Refused("To continue, select")
	o.seesState("running")

	o.Click("Terminate…")
	o.Submit("Turn off termination protection", "on")
	o.m.WaitState(id, "terminated")
}
