package e2e

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"golang.org/x/crypto/bcrypt"
	cryptossh "golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const consolePassword = "correct horse $1"

// launch launches "web" from the image "tiny" with a custom size, a pasted key and a console password.
func (o *owner) launch() {
	o.t.Helper()
	key, err := cryptossh.NewPublicKey(ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, ed25519.SeedSize)).Public())
	require.NoError(o.t, err)
	line := string(cryptossh.MarshalAuthorizedKey(key))
	o.open("Instances")
	o.Click("Launch instance")
	o.Set("tiny", "on")
	o.Set("Name", "web")
	o.Set("Other size", "on")
	o.Set("vCPUs", "3")
	o.Set("Memory (GiB)", "1.5")
	o.Set("Key pair", "Paste a public key")
	o.Set("SSH public key", line)
	o.Set("Console password", consolePassword)
	o.Sees("--instance-type custom.3cpu-1536mib")
	o.Sees("The security groups let anyone connect to port 22.")
	o.lacks(consolePassword)
	o.Inspect("launch form")
	o.Click("Launch 1 instance Ctrl ⏎")
	o.seesState("running")

	web := o.describeNamed("web")
	o.wantMembers(web, "name", "running", "instanceType", "custom.3cpu-1536mib")
	if keys := o.m.must("DescribeKeyPairs", "KeyName.1", member(web, "keyName"), "IncludePublicKey", "true"); !strings.Contains(keys, strings.Fields(line)[1]) {
		o.t.Errorf("the instance does not have the pasted key: %s", keys)
	}
	o.wantMembers(o.m.must("DescribeKeyPairs", "KeyName.1", member(web, "keyName")), "key", "mica:imported")
	data := o.userDataOf("web")
	hash := regexp.MustCompile(`\$2a\$[^"]+`).FindString(data)
	if err := bcrypt.CompareHashAndPassword([]byte(hash), []byte(consolePassword)); err != nil || strings.Contains(data, consolePassword) {
		o.t.Errorf("%v in the user data:\n%s", err, data)
	}
}

// connect finds the SSH command of "web", and opens its serial console and screen. Simulated guests have neither, so
// the page must get past the API's authorization and show the host's reason.
func (o *owner) connect() {
	o.t.Helper()
	o.openInstance("web")
	o.Sees("@" + member(o.describeNamed("web"), "ipAddress"))
	o.lacks("Port 22 is closed", "not authorized")
	o.Inspect("instance")
	o.openTab("Console")
	o.Sees("This output is read-only.")
	o.lacks("not authorized")
	o.Click("Screen")
	o.Sees("Reconnect")
	o.lacks("not authorized", "The screen was disconnected")
	o.Inspect("screen")
}

// resize gives the running instance "web" 4 vCPUs and 3 GiB.
func (o *owner) resize() {
	o.t.Helper()
	o.openInstance("web")
	o.Click("Change size…")
	o.Sees("web will shut down and start again")
	o.lacks("Keep this page open")
	o.Submit("vCPUs", "4", "Memory (GiB)", "3G")
	o.Sees("Resized to custom.4cpu-3gib")
	o.Click("Dismiss")
	o.Sees("4 vCPUs, 3 GiB")
	o.wantMembers(o.describeNamed("web"), "name", "running", "instanceType", "custom.4cpu-3gib")
}

// describeNamed returns the API's description of the instance with a name.
func (o *owner) describeNamed(name string) string {
	o.t.Helper()
	out := o.m.must("DescribeInstances", "Filter.1.Name", "tag:Name", "Filter.1.Value.1", name,
		"Filter.2.Name", "instance-state-name", "Filter.2.Value.1", "pending", "Filter.2.Value.2", "running", "Filter.2.Value.3", "stopped")
	if n := strings.Count(out, "<instanceId>"); n != 1 {
		o.t.Fatalf("%d instances are named %s", n, name)
	}
	return out
}

// wantMembers checks an answer against pairs of member and value.
func (o *owner) wantMembers(answer string, pairs ...string) {
	o.t.Helper()
	for n := 0; n < len(pairs); n += 2 {
		if !strings.Contains(answer, "<"+pairs[n]+">"+pairs[n+1]+"<") {
			o.t.Errorf("no %s is %q in %s", pairs[n], pairs[n+1], answer)
		}
	}
}

// userDataOf returns the user data of the instance with a name.
func (o *owner) userDataOf(name string) string {
	o.t.Helper()
	answer := o.m.must("DescribeInstanceAttribute", "InstanceId", member(o.describeNamed(name), "instanceId"), "Attribute", "userData")
	data, err := base64.StdEncoding.DecodeString(member(answer, "value"))
	require.NoError(o.t, err)
	return string(data)
}

// TestConsoleLaunchFaults checks numbered names, copied launches, failed changes, and the serial console's policy.
func TestConsoleLaunchFaults(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)
	o.Do(chromedp.Navigate(o.At("/launch")))
	o.Sees("You have no images in this region yet. Get an image")
	image := m.ImportTiny()
	m.webRole()
	o.launchNumbered(image)
	o.changeSettings()
	o.checkSerialPolicy()
}

// launchNumbered launches web-24, and then two more like it.
func (o *owner) launchNumbered(image string) {
	o.Do(chromedp.Navigate(o.At("/launch?image=" + image)))
	o.Set("IAM instance profile", "web")
	o.Set("Name", "web-24")
	o.Set("Key pair", "No key pair")
	o.Set("Other size", "on")
	o.Set("Memory (GiB)", "512 MiB")
	o.Sees("--instance-type custom.2cpu-512mib")
	o.Set("More ports to open", "80, http")
	o.Sees("“http” is not a port")
	o.Set("More ports to open", "22 8000 - 8100, 53/UDP")
	o.Set("User data", "#cloud-config\npacakge_update: true # grün\n")
	o.Sees("Did you mean package_update?")
	o.Click("Launch 1 instance Ctrl ⏎")
	o.seesState("running")

	first := o.describeNamed("web-24")
	hidden := member(o.m.must("CreateImage", "InstanceId", member(first, "instanceId"), "Name", "a-snapshot", "NoReboot", "true"), "imageId")
	o.m.must("CreateTags", "ResourceId.1", hidden, "Tag.1.Key", "mica:snapshot-of", "Tag.1.Value", member(first, "instanceId"))
	o.m.until("<imageState>available<", "DescribeImages", "ImageId.1", hidden)
	o.Click("Launch one like this")
	o.Sees("Settings copied from web-24")
	o.lacks("a-snapshot")
	o.Set("Count", "2")
	o.Sees("web-25, web-26")
	o.Inspect("launch like")
	o.Click("Launch 2 instances Ctrl ⏎")
	o.Sees("3 matches")
	o.describeNamed("web-25")
	last := o.describeNamed("web-26")
	o.wantMembers(last, "instanceType", "custom.2cpu-512mib", "arn", "arn:aws:iam::"+Account+":instance-profile/web")
	o.wantMembers(o.m.must("DescribeSecurityGroups", "GroupId.1", member(last, "groupId")), "toPort", "22", "toPort", "8100", "ipProtocol", "udp")
	if member(last, "groupId") == member(first, "groupId") || !strings.Contains(o.userDataOf("web-26"), "grün") {
		o.t.Errorf("the copy shares the original's security group, or lacks its user data: %s", last)
	}
}

// changeSettings checks that web-24 keeps running after sizes that fail, and changes its role and user data.
func (o *owner) changeSettings() {
	o.openInstance("web-24")
	o.Click("Change size…")
	o.Refused("1 to 192 vCPUs", "vCPUs", "500")
	o.Click("Change size…")
	o.Refused("capacity", "Memory (GiB)", "1500")
	o.wantMembers(o.describeNamed("web-24"), "name", "running", "instanceType", "custom.2cpu-512mib")

	o.Click("Change role…")
	o.Submit("IAM role", "None")
	if got := o.describeNamed("web-24"); strings.Contains(got, "instance-profile/web") {
		o.t.Errorf("the instance still has its role: %s", got)
	}
	o.Click("Edit user data…")
	o.Submit("User data", "#!/bin/sh\necho changed\n")
	o.Click("Show")
	o.Sees("echo changed")
	o.Inspect("instance with user data")
}

// checkSerialPolicy checks that a user without the permission reads the refusal, until a policy allows the serial console.
func (o *owner) checkSerialPolicy() {
	const action = "ec2-instance-connect:SendSerialConsoleSSHPublicKey"
	root, amy := o.m, *o.m
	page := o.At("/instances/" + member(o.describeNamed("web-24"), "instanceId"))
	var made struct {
		AccessKey struct{ AccessKeyID, SecretAccessKey string }
	}
	root.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	root.MustAWS(nil, "iam", "attach-user-policy", "--user-name", "amy", "--policy-arn", "arn:aws:iam::aws:policy/AmazonEC2FullAccess")
	root.MustAWS(&made, "iam", "create-access-key", "--user-name", "amy")
	amy.Keys.Access, amy.Keys.Secret = made.AccessKey.AccessKeyID, made.AccessKey.SecretAccessKey
	o.SignOut()
	o.m = &amy
	o.SignIn()
	for _, path := range []string{"/screen", "/console"} {
		o.Do(chromedp.Navigate(page + path))
		o.Sees("is not authorized to perform: " + action)
	}
	o.Inspect("serial console denied")
	root.MustAWS(nil, "iam", "put-user-policy", "--user-name", "amy", "--policy-name", "no-output", "--policy-document",
		`{"Version":"2012-10-17","Statement":{"Effect":"Deny","Action":"ec2:GetConsoleOutput","Resource":"*"}}`)
	o.Do(chromedp.Reload())
	o.Sees("ec2:GetConsoleOutput")
	root.MustAWS(nil, "iam", "attach-user-policy", "--user-name", "amy", "--policy-arn", "arn:aws:iam::aws:policy/AdministratorAccess")
	o.Do(chromedp.Reload())
	o.Click("Screen")
	o.Sees("Reconnect")
}
