package e2e

import (
	"encoding/base64"
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/test/testkit"
)

// joinMigratingHost adds a simulated host of 4 CPUs to zone b, which can migrate guests.
func (m *Mica) joinMigratingHost(cluster, name, processor string, flags ...string) {
	m.t.Helper()
	dir, token := filepath.Join(m.Dir, name), strings.TrimSpace(m.CLI("token", "create", "--role", "agent"))
	_, port, _ := net.SplitHostPort(testkit.FreeAddress(m.t))
	args := []string{
		"agent", "--join", "https://" + cluster, "--token", token, "--hypervisor", "sim", "--zone", "b",
		"--host-name", name, "--data-dir", dir, "--run-dir", dir + "-run",
		"--sim-vcpus", "4", "--sim-cpu-models", processor, "--underlay", "127.0.0.1", "--migration-port", port,
	}
	m.startProgram(exec.Command(m.Bin, append(args, flags...)...))
	m.waitForHost(name)
}

// TestConsoleRebalancing sets a zone's CPU model, and lets rebalancing move a guest between two different processors.
func TestConsoleRebalancing(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	cluster := testkit.FreeAddress(t)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "1", "--cluster-listen", cluster}})
	m.joinMigratingHost(cluster, "icelake", "Icelake-Server")
	m.joinMigratingHost(cluster, "haswell", "Haswell")
	m.CLI("host", "cordon", "haswell")
	o := newOwner(t, m)
	o.open("Cluster")
	o.Sees("Host haswell limits guests to x86-64-v3")
	o.Inspect("page hosts with a limited CPU model")
	o.ClickInRow("limits guests", "Change…")
	o.Refused("bogus", "CPU model", "Nehalem", "Additional features", "bogus")
	o.ClickInRow("limits guests", "Change…")
	o.Submit("CPU model", "Keep the present model")
	o.Sees("set by the operator")

	m.must("RunInstances", "ImageId", m.ImportTiny(), "InstanceType", "t3.nano", "MinCount", "2", "MaxCount", "2",
		"Placement.AvailabilityZone", Region+"b", "UserData", base64.StdEncoding.EncodeToString([]byte("#mica-sim-load cpu=95 memory=50")),
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "<b>worker</b>")
	o.Click("Turn on…")
	o.Submit("Period (minutes)", "0.5")
	o.Sees("No instance was moved in the last week")
	testkit.Wait(t, 5*time.Minute, "only the cordon to keep the guests in place", func() bool {
		return strings.Contains(m.CLI("rebalance", "plan"), "no available host")
	})
	o.Click("Turn off")
	o.Sees("Off. When it is on")
	m.CLI("host", "uncordon", "haswell")
	o.Click("Dry run")
	o.Sees("from icelake to haswell.")
	o.Inspect("rebalancing dry run")
	o.Click("Close")
	if moves := askAdmin[adminapi.Rebalancing](o, adminapi.PathRebalancing).Moves; len(moves) > 0 {
		t.Fatalf("the dry run moved %+v", moves)
	}

	o.Click("Turn on…")
	o.Submit()
	o.until("the move's row", `() => [...document.querySelectorAll("table.moves tbody tr")].some((row) =>
		["<b>worker</b>", "moved", "from icelake to haswell", "icelake used 95% of its CPU"].every((text) => row.innerText.includes(text)))`)
	o.Inspect("page hosts with a move")
	if h := askAdmin[adminapi.HostView](o, "/v1/hosts/haswell"); h.Guests != 1 {
		t.Errorf("haswell has %d guests", h.Guests)
	}
}
