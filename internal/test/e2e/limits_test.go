package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

func TestAutoStopAndAdviceCommands(t *testing.T) {
	testkit.NotShort(t)
	m := Start(t, Options{Sim: true})
	succeeds := func(command string, texts ...string) { m.checkCommand(true, strings.Fields(command), texts...) }
	fails := func(command string, texts ...string) { m.checkCommand(false, strings.Fields(command), texts...) }
	succeeds("launch " + m.ImportTiny() + " web --idle-stop 90min --max-run-time 2d")
	succeeds("account auto-stop root --max-run-time 8h --idle-stop 1h")
	succeeds("account auto-stop root --idle-stop none", "8h", "none")
	fails("account auto-stop root --idle-stop 1m", "from 10m to 7d")
	fails("auto-stop web --expires soon", "--expires", "such as 3d")
	succeeds("auto-stop web", "1h30m", "2d", "8h")

	id := m.instanceNamed("web")
	testkit.Wait(t, patience, "an expiry time that is still in the future when it arrives", func() bool {
		_, err := m.asUser("auto-stop", "web", "--expires", "2s")
		return err == nil
	})
	m.Kill()
	m.Up()
	m.until("Client.InstanceExpired", "DescribeInstances", "InstanceId.1", id)
	m.WaitState(id, "stopped")
	fails("start web", "mica:expires-at")
	succeeds("auto-stop web --expires none")
	succeeds("start web")

	succeeds("advice", "No advice")
	volume := member(m.NewAccount("lab").must("CreateVolume", "AvailabilityZone", Region+"a", "Size", "100"), "volumeId")
	succeeds("advice", "lab", volume, "not attached", "8.00 USD a month")
	succeeds("advice root", "No advice")
	fails("advice nobody", "does not exist")
}

//testrun:covers controlplane/compute/runlimit controlplane/services/costoptimizationhub controlplane/tenancy/billing
func TestConsoleLimitsAndAdvice(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.ImportTiny()
	o := newOwner(t, m)
	o.open("Accounts")
	o.ClickInRow("root", "Quotas…")
	o.Submit("Memory quota", "7", "Storage quota", "200")
	o.Sees("0 of 7")
	o.ClickInRow("root", "Automatic stop…")
	o.Refused("with a unit", "Maximum run time", "8")
	o.ClickInRow("root", "Automatic stop…")
	o.Submit("Maximum run time", "8 hours")
	o.Inspect("page accounts with limits")

	o.Saves() // the new key pair
	o.Do(chromedp.Navigate(o.At("/launch")))
	o.Sees("The operator stops this account's instances 8h after each start.")
	o.Sees("tiny")
	o.Set("Name", "web")
	o.Set("Stop when idle for", "30m")
	o.Inspect("page launch with limits")
	o.Click("Launch 1 instance Ctrl ⏎")
	o.Sees("Stops when idle for 30m.")
	o.Click("Change automatic stop…")
	o.Refused("in the future", "Expires at", "2020-06-15T12:00")
	o.Click("Change automatic stop…")
	o.Submit("Expires at", "2099-06-15T12:00", "Stop when idle for", "")
	o.Sees("Stops at")
	o.Inspect("page details with limits")
	if got := o.describeNamed("web"); !strings.Contains(got, "2099-06-1") || strings.Contains(got, "mica:idle-stop") {
		t.Errorf("the instance should have only an expiry time: %s", got)
	}

	m.must("CreateVolume", "AvailabilityZone", Region+"a", "Size", "100", "TagSpecification.1.ResourceType", "volume",
		"TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "<b>old</b>")
	m.NewAccount("lab").must("AllocateAddress")
	o.Do(chromedp.Navigate(o.At("/costs/advice")))
	o.Sees("Possible saving: 11.65 USD a month")
	o.Inspect("page advice")

	m.iamCall("CreateUser", "UserName", "reader")
	m.iamCall("CreateLoginProfile", "UserName", "reader", "Password", "Only-for-this-test-1")
	m.iamCall("AttachUserPolicy", "UserName", "reader", "PolicyArn", "arn:aws:iam::aws:policy/ReadOnlyAccess")
	o.SignOut()
	o.enterPassword("reader", "Only-for-this-test-1")
	o.signedInAs("reader")
	o.Do(chromedp.Navigate(o.At("/costs/advice")))
	o.Sees("Possible saving: 8.00 USD a month")
	o.Sees("<b>old</b>")
}
