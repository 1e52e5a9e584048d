package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleCommands creates a document, runs it, associates it and deletes it, by clicking. Simulated guests are never
// managed, so the command selects no instance.
//
//testrun:covers controlplane/services/ssm
func TestConsoleCommands(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("Commands")
	o.Sees("qemu-guest-agent")
	o.Click("Create document…")
	o.Submit("Name", "greet")
	o.ClickInRow("greet", "Schedule…")
	o.Submit("Run on", "All managed instances", "Schedule", "rate(2 hours)")
	o.Sees("rate(2 hours)")
	o.Inspect("commands")

	o.Click("Run command…")
	o.Submit("Run on", "Instances with a tag", "Tag key", "team", "Tag value", "a", "commands", "echo '<b>'")
	o.Sees("echo '<b>'")
	o.Sees("its targets selected no running, managed instance")
	o.Inspect("command")

	o.open("Commands")
	o.ClickInRow("rate(2 hours)", "Delete")
	o.Submit()
	o.Sees("No associations.")
}
