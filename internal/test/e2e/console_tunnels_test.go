package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

func TestConsoleEncryption(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "2"}}))
	o.open("Cluster")
	o.Click("Turn on encryption…")
	o.Submit("Replace keys after (days)", "7")
	o.Sees("is encrypted with WireGuard. Keys are replaced every 7 days.")
	if out := o.m.CLI("encryption", "status"); !strings.Contains(out, "hosts: on.") {
		t.Errorf("mica encryption status: %s", out)
	}
	o.Inspect("encryption")
	o.Click("Turn off encryption…")
	o.Submit()
	o.Sees("in the clear")
}

func TestConsoleMirroring(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	ami := m.ImportTiny()
	for _, name := range []string{"web", "sensor"} {
		const tag = "TagSpecification.1."
		m.waitState(t, m.launch(t, ami, tag+"ResourceType", "instance", tag+"Tag.1.Key", "Name", tag+"Tag.1.Value", name), "running")
	}
	o := newOwner(t, m)
	o.open("Traffic mirroring")
	o.Click("Create mirror target…")
	o.Submit("Name", "detector", "Receiver", "sensor")
	o.Click("Create mirror filter…")
	o.Submit("Name", "everything")
	o.ClickInRow("everything", "Add rule…")
	o.Submit("Action", "Do not copy", "Protocol", "TCP", "Destination port", "22")
	o.Sees("Inbound 100: Do not copy, TCP, 0.0.0.0/0 → 0.0.0.0/0 port 22")
	o.Click("Create mirror session…")
	o.Submit("Name", "watch", "Source interface", "web")
	o.Sees("watch")
	o.Inspect("mirroring")
	if out := m.CLI("explain", "path", "web", "sensor", "--port", "80"); !strings.Contains(out, "mirrors the packets of") {
		t.Errorf("mica explain path does not name the session:\n%s", out)
	}
	for _, row := range [][2]string{{"watch", "No traffic is mirrored."}, {"detector", "There are no targets."}, {"everything", "There are no filters."}} {
		o.ClickInRow(row[0], "Delete…")
		o.Submit()
		o.Sees(row[1])
	}
}
