package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleShowsWhatInputCovers checks the forms whose input can cover more or less than the user expects.
func TestConsoleShowsWhatInputCovers(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	launched := m.must("RunInstances", "ImageId", m.ImportTiny(), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
	m.must("CreateTags", "ResourceId.1", member(launched, "instanceId"),
		"Tag.1.Key", "env", "Tag.1.Value", "prod", "Tag.2.Key", "Name", "Tag.2.Value", "web")
	o := newOwner(t, m)

	group := member(m.must("CreateSecurityGroup", "GroupName", "closed", "GroupDescription", "test"), "groupId")
	o.Do(chromedp.Navigate(o.At("/network/"+group)), chromedp.SendKeys(`form input[name="ports"]`, "0-65535\r"))
	o.Sees("allows all TCP ports from any address")
	if strings.Contains(m.must("DescribeSecurityGroups"), ">65535<") {
		t.Error("all ports were opened before the user confirmed")
	}
	o.Submit()
	o.Sees("on TCP ports 0 to 65535")

	acl := member(m.must("DescribeNetworkAcls"), "networkAclId")
	o.Do(chromedp.Navigate(o.At("/network/"+acl)), chromedp.SendKeys(`form input[name="number"]`, "7"),
		chromedp.SendKeys(`form input[name="peer"]`, "10.1.2.3"), chromedp.SendKeys(`form input[name="ports"]`, "22\r"))
	o.Sees("10.1.2.3/32 on TCP port 22")

	o.open("Backup plans")
	o.Click("Create backup plan…")
	o.Set("Name", "daily")
	o.Set("Tag key", "env")
	o.Set("Tag value", "Prod")
	o.Sees("No resource matches now.")
	o.Sees("1 resource with the similar tag “env=prod”")
	o.Click("Cancel")

	o.open("Maintenance windows")
	o.Click("Create maintenance window…")
	o.Set("Name", "patches")
	o.Set("Tag key", "env")
	o.Set("Tag value", "prod")
	o.Sees("Matches 1 instance now: web.")
	o.Sees("1 instance cannot be patched")
	o.Click("Cancel")

	o.open("File systems")
	o.Click("Create file system…")
	o.Submit("Name", "shared", "web", "on")
	source := member(launched, "privateIpAddress") + "/32"
	if len(o.described("DescribeSecurityGroups", "groupId", "ip-permission.to-port", "2049", "ip-permission.cidr", source)) != 1 {
		t.Errorf("no security group opens port 2049 to %s", source)
	}
	o.Click("shared")
	o.ClickInRow("available", "Delete")
	o.Submit()
	if left := o.described("DescribeSecurityGroups", "groupId", "ip-permission.to-port", "2049"); len(left) > 0 {
		t.Errorf("the groups %v outlive their mount target", left)
	}
}
