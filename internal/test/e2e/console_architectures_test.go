package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleWithBothArchitectures gets a catalog image for arm64 in a cloud that has hosts of both architectures, and launches it.
func TestConsoleWithBothArchitectures(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	site := newImageSite(t)
	o := newOwner(t, Start(t, Options{Sim: true, Flags: append(site.Flags, "--sim-hosts", "2", "--sim-arm64-hosts", "1")}))
	o.open("Hosts")
	o.Sees("arm64")
	o.open("AMIs")
	o.Click("Get from catalog…")
	o.Submit("System", "Demo Linux 1")
	o.m.awaitImage("demo-1")
	o.Click("Get from catalog…")
	o.Submit("System", "Demo Linux 2", "Architecture", "arm64")
	o.m.awaitImage("demo-2")
	o.Sees("uefi")
	o.Inspect("images of both architectures")

	o.open("Instances")
	o.Click("Launch instance")
	o.Set("Name", "graviton")
	o.Set("demo-1", "on")
	o.Sees("--instance-type custom.2cpu-1gib")
	o.Set("demo-2", "on")
	o.Sees("--instance-type customg.2cpu-1gib")
	o.Inspect("launch form with both architectures")
	o.Click("Launch 1 instance Ctrl ⏎")
	o.seesState("running")
	o.wantMembers(o.describeNamed("graviton"), "architecture", "arm64", "instanceType", "customg.2cpu-1gib", "currentInstanceBootMode", "uefi")
}
