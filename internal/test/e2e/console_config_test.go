package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleConfig learns that port 22 was opened to the world, sees the change, and has the port closed automatically.
func TestConsoleConfig(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	var group string
	o.m.MustAWS(&group, "ec2", "create-security-group", "--group-name", "web", "--description", "web", "--query", "GroupId")
	o.openToWorld(group, "443", "443")

	o.startRecording()
	o.addConfigRules()
	o.remediateSSH(group)
	o.readLongHistory(group)
	o.interruptRecording()
}

const sshRuleName = "incoming-ssh-disabled"

func (o *owner) openToWorld(group, from, to string) {
	o.t.Helper()
	o.m.must("AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", from, "ToPort", to, "CidrIp", "0.0.0.0/0")
}

func (o *owner) startRecording() {
	o.open("Config rules")
	o.Click("Add rule…")
	o.Refused("Turn on recording")
	o.Click("Turn on…")
	o.Refused("InvalidBucketName", "Bucket", "Not_Valid")
	o.prints("[]", "configservice describe-configuration-recorders", "ConfigurationRecorders")

	o.Click("Turn on…")
	o.Submit("Bucket", "history")
	o.seesRow("history", "On")
	o.prints("true", "s3api get-bucket-policy --bucket history", "contains(Policy, 'config.amazonaws.com')")
}

func (o *owner) addConfigRules() {
	o.Click("Add rule…")
	o.Submit()
	o.Sees("aws configservice put-config-rule")
	o.seesRow(sshRuleName, "Compliant")
	o.Click("Add rule…")
	o.Refused("already exists")

	o.Click("Add rule…")
	o.Set("Managed rule", "approved types")
	o.holds(`!document.querySelector("dialog[open] form").checkValidity()`)
	o.Submit("Name", "small", "instanceType", "t3.nano")
	o.prints(`[{"instanceType":"t3.nano"}]`, "configservice describe-config-rules", "ConfigRules[].InputParameters")
	o.seesRow("Unknown", "applies to no resource")

	o.Click("Add rule…")
	o.Submit("Managed rule", "The root user has MFA")
	o.Click("root-account-mfa-enabled")
	o.seesRow("Noncompliant", "no MFA device")
	o.lacks("Remediate automatically")
}

func (o *owner) remediateSSH(group string) {
	inspect := func(name string) {
		o.Inspect(name)
		o.fitsLaptop(name)
	}
	o.open("Config rules")
	o.seesRow(sshRuleName, "Compliant")
	o.openToWorld(group, "22", "22")
	o.seesRow(sshRuleName, "Noncompliant")
	inspect("config rules")

	o.Click(sshRuleName)
	o.Click("Remediate automatically…")
	o.Submit()
	o.seesRow("web", "Succeeded")
	o.prints("[443]", "ec2 describe-security-groups --group-ids "+group, "SecurityGroups[0].IpPermissions[].FromPort")

	o.Click("web")
	const ssh = `{fromPort: 22, ipProtocol: "tcp", ipRanges: [{cidrIp: "0.0.0.0/0"}], toPort: 22}`
	o.until("the closing and the opening", `(want) => [...document.querySelectorAll(".comparison td")].map((e) => e.textContent).join() === want`,
		strings.Join([]string{"ipPermissions", ssh, "", "ipPermissions", "", ssh}, ","))
	inspect("config history")

	o.Click(sshRuleName)
	o.openToWorld(group, "20", "25")
	o.seesRow("Failed", "must be changed by hand")
	inspect("config rule")
	o.Click("Remove remediation…")
	o.Submit()
	o.Click("Remediate automatically…")
	o.Submit()
}

func (o *owner) readLongHistory(group string) {
	o.Do(chromedp.SendKeys(".find", "web\r"))
	o.ClickInRow("resource history", "web")
	for n := range 7 {
		o.m.must("CreateTags", "ResourceId.1", group, "Tag.1.Key", "release", "Tag.1.Value", fmt.Sprint(n))
		o.seesRow("tags.release", fmt.Sprint(n))
	}
	o.lacks("First recorded")
	o.Click("Show older changes")
	o.Sees("First recorded")

	o.m.must("DeleteSecurityGroup", "GroupId", group)
	o.Sees("Deleted")
	o.open("Resource history")
	o.seesRow("web", "AWS::EC2::SecurityGroup")
	o.Inspect("config resources")
	o.fitsLaptop("config resources")
}

// interruptRecording blocks the delivery, turns recording off, and continues in another bucket.
func (o *owner) interruptRecording() {
	o.m.MustAWS(nil, "s3api", "put-bucket-policy", "--bucket", "history", "--policy",
		`{"Statement":{"Effect":"Deny","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::history/*"}}`)
	o.seesRow("Failing", "cannot write to the bucket")
	o.Click("web")
	o.Sees("Recent changes may be missing")

	o.open("Config rules")
	o.Click("Turn off")
	o.Submit()
	o.seesRow(sshRuleName, "Unknown")
	o.seesRow(sshRuleName, "The recorder is not running.")
	o.Click("Turn on…")
	o.Refused("cannot write to the bucket")
	o.Click("Turn on…")
	o.Submit("Bucket", "second")
	o.seesRow("second", "On")

	o.seesRow(sshRuleName, "Automatic")
	o.ClickInRow(sshRuleName, "Delete")
	o.Submit()
	o.prints("[root-account-mfa-enabled small]", "configservice describe-config-rules", "ConfigRules[].ConfigRuleName")
}
