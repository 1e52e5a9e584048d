package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleMaintenance has two hosts with room to spare, between which no guest can migrate.
func TestConsoleMaintenance(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "2", "--zones", "a"}})
	m.CLI("host", "cordon", "sim-002")
	launched, err := harness.Launch(t.Context(), m.API(), m.ImportTiny(),
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "<b>web")
	require.NoError(t, err)
	m.until("<name>running</name>", "DescribeInstances", "InstanceId.1", launched.Instances[0])
	m.CLI("host", "uncordon", "sim-002")

	b := m.Browser()
	b.SignIn()
	b.Do(chromedp.Navigate(b.At("/hosts")))
	b.ClickInRow("sim-001", "Drain…")
	b.Sees("0 instances will migrate, and 1 will be stopped")
	b.Sees("<b>web")
	b.Sees("cannot connect to other hosts")
	b.Inspect("dialog drain with a stop")
	b.Click("Cancel")

	b.open("Maintenance")
	b.Click("Maintain hosts…")
	b.Sees("Blocked: 1 instance cannot migrate")
	b.lacks("--allow-stop")
	b.Refused("nothing was changed")

	b.Click("Maintain hosts…")
	b.Submit("Stop and restart", "on", "Notice", "60")
	b.Sees("is announced for")
	b.Inspect("page hosts in maintenance")
	b.Click("End the job…")
	b.Submit()
	b.Sees("canceled")
	b.lacks("failed")

	b.Click("Maintain hosts…")
	b.Submit("Hosts", "sim-001", "Stop and restart", "on", "Notice", "0")
	b.Sees("sim-001: started " + launched.Instances[0])
	got := m.MustAWS(nil, "cloudtrail", "lookup-events", "--lookup-attributes", "AttributeKey=EventName,AttributeValue=MaintainHosts")
	if !strings.Contains(got, "allow_stop") {
		t.Errorf("the audit trail has %s", got)
	}
}
