package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleAndCommandChooseTheSameType enters the same sizes in the launch form and in `mica launch`.
func TestConsoleAndCommandChooseTheSameType(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "3"}})
	image := m.ImportTiny()
	server, o := serverTerminal(t, m), newOwner(t, m)
	o.Do(chromedp.Navigate(o.At("/launch?image=" + image + "&region=" + Region)))
	o.Sees("--image-id " + image)
	o.Set("Other size", "on")
	for _, s := range []struct{ name, cpus, memory, want string }{
		{"odd", "3", "6G", "custom.3cpu-6gib"},
		{"not-burstable", "1", "512M", "custom.1cpu-512mib"},
		{"fraction", "1", "1.5G", "custom.1cpu-1536mib"},
		{"newest", "1", "4G", "m7a.medium"},
		{"plain", "2", "4G", "c7a.large"},
	} {
		server.run("launch", image, s.name, "--cpus", s.cpus, "--memory", s.memory)
		if got := server.instances()[s.name]; got.Type != s.want || got.State != "running" {
			t.Errorf("mica launched %+v, want a running %s", got, s.want)
		}
		o.Set("vCPUs", s.cpus)
		o.Set("Memory (GiB)", s.memory)
		o.Sees("--instance-type " + s.want)
	}
	const tooManyCPUs = "more vCPUs than any available host has CPUs"
	server.fails(tooManyCPUs, "launch", image, "wide", "--cpus", "190")
	o.Set("vCPUs", "190")
	o.Sees(tooManyCPUs)
	o.saveTemplateWithEnter()
	o.checkViewIsNotLatest("odd")

	uefi := member(m.must("RegisterImage", "Name", "uefi", "Architecture", "x86_64", "BootMode", "uefi", "RootDeviceName", "/dev/xvda",
		"BlockDeviceMapping.1.DeviceName", "/dev/xvda",
		"BlockDeviceMapping.1.Ebs.SnapshotId", member(m.must("DescribeImages", "ImageId.1", image), "snapshotId")), "imageId")
	server.prints("custom.1cpu-1gib", "launch", uefi, "uefi", "--json")
	o.Do(chromedp.Navigate(o.At("/launch?image=" + uefi)))
	o.Sees("--image-id " + uefi)
	o.Set("Other size", "on")
	o.Set("vCPUs", "1")
	o.Sees("--instance-type custom.1cpu-1gib")
}

// saveTemplateWithEnter checks that Enter in the template's name saves the template. It must not submit the launch form.
func (o *owner) saveTemplateWithEnter() {
	o.Set("vCPUs", "2")
	o.Set("Name", "template")
	o.Set("Key pair", "No key pair")
	o.Click("Save as launch template")
	o.Do(chromedp.SendKeys(".plan input", "\r"))
	o.Sees("Saved ")
	o.wantMembers(o.m.must("DescribeLaunchTemplates"), "launchTemplateName", "template")
	countIn(o.t, o.m, 0, "<instanceId>", "DescribeInstances", named("template")...)
}

// checkViewIsNotLatest checks that the audit trail records the view of an instance, and that the home page leaves it out.
func (o *owner) checkViewIsNotLatest(name string) {
	const action = "SendSerialConsoleSSHPublicKey"
	o.openInstance(name)
	o.openTab("Console")
	testkit.Wait(o.t, patience, "the audit event", func() bool {
		return strings.Contains(o.m.query("Events[].EventName", "cloudtrail", "lookup-events"), action)
	})
	o.open("Home")
	o.Sees("root created launch template")
	o.lacks("serial console")
}
