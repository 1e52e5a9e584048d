package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// startWithDevices starts a simulated cloud whose hosts have one GPU, USB stick and disk each. It returns a host's name.
func startWithDevices(t *testing.T) (m *Mica, host string) {
	types := filepath.Join(t.TempDir(), "types.yaml")
	const gpuType = "types: [{name: g4dn.nano, vcpus: 2, memory_mib: 512, devices: {gpu: 1}, gpu: {name: T4, manufacturer: NVIDIA, memory_mib: 16384}}]"
	require.NoError(t, os.WriteFile(types, []byte(gpuType), 0o644))
	m = Start(t, Options{Sim: true, Flags: []string{"--sim-devices", "1", "--instance-types", types}})
	testkit.Wait(t, patience, "a host to report its devices", func() bool { return len(m.hostDevices()) > 0 })
	return m, m.hostDevices()[0].HostName
}

func (m *Mica) hostDevices() (all []adminapi.DeviceView) {
	m.t.Helper()
	require.NoError(m.t, json.Unmarshal([]byte(m.CLI("host", "device", "ls", "--json")), &all))
	return all
}

// waitDevice waits until the device of a class is in a state.
func (m *Mica) waitDevice(class, state string) (d adminapi.DeviceView) {
	m.t.Helper()
	testkit.Wait(m.t, patience, class+" to be "+state, func() bool {
		return slices.ContainsFunc(m.hostDevices(), func(v adminapi.DeviceView) bool { d = v; return v.Class == class && v.State == state })
	})
	return d
}

// TestDeviceCommands takes a GPU and a granted disk through their states with the mica command.
func TestDeviceCommands(t *testing.T) {
	m, host := startWithDevices(t)
	image := m.ImportTiny()
	m.CLI("host", "device", "add", host, "--class", "gpu", "--pci", "0000:01:00")
	m.CLI("host", "device", "add", host, "--class", "archive", "--disk", "/dev/sim1", "--account", m.Keys.Account)
	serverTerminal(t, m).withEchoSSH().run("launch", image, "nas", "--type", "g4dn.nano", "--device", "archive")
	id := m.waitDevice("gpu", adminapi.DeviceInUse).Instance
	if got := m.waitDevice("archive", adminapi.DeviceInUse).Instance; got != id {
		t.Errorf("%s has the GPU, and %s the disk", id, got)
	}
	m.must("StopInstances", "InstanceId.1", id)
	m.waitDevice("archive", adminapi.DeviceKept)
	m.waitDevice("gpu", adminapi.DeviceNeedsWipe)
	m.CLI("host", "device", "disable", host, "gpu")
	m.waitDevice("gpu", adminapi.DeviceDisabled)
	m.CLI("host", "device", "enable", host, "0000:01:00.0", "--wiped")
	m.waitDevice("gpu", adminapi.DeviceFree)
	m.CLI("host", "device", "rm", host, "/dev/sim1")
	if got := m.CLI("host", "device", "ls", host); strings.Contains(got, "archive") || !strings.Contains(got, "Simulated disk") {
		t.Errorf("after the disk was removed, the list is\n%s", got)
	}
}

// TestConsoleDevices adds devices, launches an instance with them, and gives them back, in a browser.
func TestConsoleDevices(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m, host := startWithDevices(t)
	m.ImportTiny()
	b := m.Browser()
	b.SignIn()
	b.Do(chromedp.Navigate(b.At("/devices")))
	b.Sees("No devices are offered")
	b.Click("Add device…")
	b.Submit("Host", host, "Device", "Simulated GPU", "Class", "gpu")
	b.Click("Add device…")
	b.Submit("Host", host, "Device", "Simulated USB stick", "Class", "zigbee", "Offer it to", "Only the account")
	b.Sees("granted to")

	b.Do(chromedp.Navigate(b.At("/launch")))
	b.Sees("zigbee")
	b.Fill("Name", "home")
	b.Set("Key pair", "No key")
	b.Set("Other size", "on")
	b.Set("Instance type", "g4dn.nano")
	b.toggle("zigbee")
	b.Sees("mica:devices")
	b.Inspect("page launch with devices")
	b.Launch()
	b.seesState("running")
	b.Sees("1 × NVIDIA T4")
	b.Inspect("page instance with devices")
	id := m.waitDevice("zigbee", adminapi.DeviceInUse).Instance
	m.must("StopInstances", "InstanceId.1", id)
	m.waitDevice("zigbee", adminapi.DeviceKept)
	b.Click("Change devices…")
	b.Submit("zigbee", "off")
	m.waitDevice("zigbee", adminapi.DeviceFree)

	b.Do(chromedp.Navigate(b.At("/devices")))
	b.Sees("needs a wipe")
	b.Inspect("page hosts with devices")
	b.Click("Mark as wiped…")
	b.Submit()
	m.waitDevice("gpu", adminapi.DeviceFree)
	b.ClickInRow("Simulated GPU", "Disable")
	m.waitDevice("gpu", adminapi.DeviceDisabled)
	b.ClickInRow("Simulated GPU", "Remove…")
	b.Submit()
	if slices.ContainsFunc(m.hostDevices(), func(d adminapi.DeviceView) bool { return d.Class == "gpu" }) {
		t.Error("the GPU is still in the inventory")
	}
	for _, s := range b.Trouble {
		t.Error(s)
	}
}
