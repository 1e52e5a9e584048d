package e2e

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleHandlesATenantsGuest finds the guest that slows a host, migrates it, stops it, and then removes the host.
func TestConsoleHandlesATenantsGuest(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	cluster := testkit.FreeAddress(t)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "1", "--cluster-listen", cluster}})
	m.joinMigratingHost(cluster, "first", "Haswell", "--sim-load")
	tenant, image := m.NewAccount("tenant"), m.ImportTiny()
	launch := func(name, cpu string) string {
		return member(tenant.must("RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
			"Placement.AvailabilityZone", Region+"b", "DisableApiTermination", "true", "DisableApiStop", "true",
			"UserData", base64.StdEncoding.EncodeToString([]byte("#mica-sim-load cpu="+cpu+" memory=50")),
			"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", name,
		), "instanceId")
	}
	launch("calm", "5")
	miner := launch("miner", "95")
	m.joinMigratingHost(cluster, "second", "Haswell")

	o := newOwner(t, m)
	first := askAdmin[adminapi.HostView](o, "/v1/hosts/first")
	o.Do(chromedp.Navigate(o.At("/hosts?host=" + first.ID)))
	o.Sees("I/O wait")
	o.Do(chromedp.Click(`.tabs a[href$="/instances"]`))
	o.until("the busiest guest to be first", `() => /miner.*tenant.*95%/s.test(document.querySelector("table.guests tbody tr")?.innerText)`)
	o.Inspect("page host with guests")

	o.ClickInRow("miner", "Migrate…")
	o.Sees("moves from first to second while it runs")
	o.Submit("Host", "second")
	o.open("Jobs")
	o.until("the migration to succeed", `() => /Migration of “miner”.*from first to second.*succeeded/s.test(document.querySelector("tbody")?.innerText)`)

	o.open("All instances")
	o.ClickInRow("miner", "Terminate…")
	o.Refused("may not be terminated")
	o.ClickInRow("miner", "Stop…")
	o.Refused("may not be stopped")
	o.ClickInRow("miner", "Stop…")
	o.Submit("Reason", "It slows the host", "Stop it even if", "on")
	o.Sees("stopped by the operator")
	tenant.until("The operator stopped the instance: It slows the host", "DescribeInstances", "InstanceId.1", miner)
	if got := tenant.must("DescribeInstanceAttribute", "InstanceId", miner, "Attribute", "disableApiStop"); !strings.Contains(got, "true") {
		t.Errorf("the instance has lost its stop protection: %s", got)
	}
	m.CLI("instance", "admin", "start", "miner")
	tenant.until("<name>running</name>", "DescribeInstances", "InstanceId.1", miner)

	// The removal's dialog leads to the retirement, after which nothing is lost.
	o.Do(chromedp.Navigate(o.At("/hosts/" + first.ID)))
	o.Click("Remove…")
	o.Do(chromedp.Click("dialog .safer button"))
	o.Sees("1 instance will migrate")
	o.Submit()
	o.Sees("The host is empty")
	o.Click("Remove…")
	o.Sees("No data is lost")
	o.Submit()
	o.Sees("2 hosts up")
}
