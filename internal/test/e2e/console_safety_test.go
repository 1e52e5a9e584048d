package e2e

import (
	"crypto/ed25519"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	cryptossh "golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// simulatedGaps supplies, in the page, what a simulated cloud lacks. A snapshot whose ID is in sessionStorage.failed has
// failed, and the serial console prints a long line after SeaBIOS's escape sequences.
const simulatedGaps = `{
	const real = fetch;
	window.fetch = async (url, init) => {
		const answer = await real(url, init), {failed} = sessionStorage;
		if (!answer.ok || !/^Action=DescribeSnapshots&/.test(String(init?.body))) return answer;
		let text = await answer.text();
		const id = "<snapshotId>" + failed + "</snapshotId>";
		text = text.replace(/<snapshotSet>.*<\/snapshotSet>/s, (set) => set.replace(/<item>.*?<\/item>/gs, (item) => !item.includes(id) ? item :
			item.replace(/<status>\w+<\/status>/, "<status>error</status><statusMessage>the repository does not exist</statusMessage>")));
		return new Response(text);
	};
	window.WebSocket = class {
		constructor() {
			queueMicrotask(() => {
				this.onopen();
				this.onmessage({data: new TextEncoder().encode("\x1bc\x1b[?7l\x1b[2J" + "x".repeat(400) + "\x1b[38;2;1;200;3mend-of-line").buffer});
			});
		}
		close() {}
	};
}`

// TestConsoleSafety checks that the console asks before it does harm, shows failures with their reasons, keeps typed
// text, and launches an instance that SSH can reach.
func TestConsoleSafety(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "1"}})
	image := m.ImportTiny()
	b := m.Browser()
	b.Sees("The account's name or 12-digit ID")
	b.Do(browserkit.OnEachPage(simulatedGaps), chromedp.Navigate("about:blank"), chromedp.Navigate(b.At("/#code=USED")))
	b.Sees("this link has expired or was already used")
	b.SignIn()

	id := b.launchWithPastedKey()
	b.checkInstancePage(id)
	b.checkFailedSnapshot(id)
	b.checkSharedGroup(image)

	b.Do(chromedp.Navigate(b.At("/hosts")))
	b.Click("Drain…")
	b.Sees("0 instances will migrate, and 3 will be stopped")
	b.fitsPhone()
	b.Click("Cancel")
	if got := m.CLI("host", "list"); strings.Contains(got, "draining") {
		t.Errorf("the host drains after Cancel:\n%s", got)
	}
	b.Click("Drain…")
	b.Do(chromedp.Click("dialog .danger"))
	m.until("<name>stopped</name>", "DescribeInstances", "InstanceId.1", id)

	// A user without permissions sees the refusal, not an empty cloud.
	var made struct {
		AccessKey struct{ AccessKeyID, SecretAccessKey string }
	}
	m.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	m.MustAWS(&made, "iam", "create-access-key", "--user-name", "amy")
	b.SignOut()
	amy := *m
	amy.Keys.Access, amy.Keys.Secret = made.AccessKey.AccessKeyID, made.AccessKey.SecretAccessKey
	b.m = &amy
	b.SignIn()
	for _, path := range []string{"/", "/instances", "/network"} {
		b.Do(chromedp.Navigate(b.At(path)))
		b.Sees("is not authorized to perform: ec2:DescribeInstances")
		b.lacks("0 instances", "No failures", "0 matches", "No instances yet")
		b.fitsPhone()
	}
	for _, s := range b.Trouble {
		t.Error(s)
	}
}

// launchWithPastedKey launches with the form's defaults and a pasted key, and returns the instance's ID.
func (b *Browser) launchWithPastedKey() string {
	m := b.m
	m.t.Helper()
	vpc := member(m.must("CreateVpc", "CidrBlock", "10.9.0.0/16"), "vpcId")
	m.must("CreateSecurityGroup", "VpcId", vpc, "GroupName", "elsewhere", "GroupDescription", "in another VPC")
	key, err := cryptossh.NewPublicKey(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)).Public())
	require.NoError(m.t, err)
	line := strings.TrimSpace(string(cryptossh.MarshalAuthorizedKey(key)))

	b.Click("Launch instance")
	b.Do(chromedp.WaitVisible(".plan .main:enabled"))
	b.holds(`document.querySelector("select[multiple]").textContent === "default"`)
	b.Fill("Name", "web")
	b.Fill("Key pair", "P")
	b.Fill("SSH public key", "PRIVATE KEY")
	b.fitsPhone()
	b.Click("Launch 1 instance Ctrl ⏎")
	b.Sees("This is a private key")
	b.Do(browserkit.Execute(`document.querySelector("#f-ssh-public-key").select()`))
	b.Fill("SSH public key", line)
	b.Click("Launch 1 instance Ctrl ⏎")
	b.seesState("running")
	b.openTab("Network")
	b.Sees("on TCP port 22, in security group launch-web-")
	b.openTab("Overview")
	m.until(strings.Fields(line)[1], "DescribeKeyPairs", "IncludePublicKey", "true")
	return member(m.must("DescribeInstances"), "instanceId")
}

// checkInstancePage checks the SSH command, the serial console, typed text, and the page's questions.
func (b *Browser) checkInstancePage(id string) {
	m := b.m
	m.t.Helper()
	b.Sees("ssh USER@")
	b.m.CLI("image", "alias", "tiny", "--as", "ubuntu/24.04", "--user", "ubuntu")
	b.Do(chromedp.Reload())
	b.Sees("ssh ubuntu@")
	b.openTab("Console")
	b.holds(`document.querySelector(".xterm-rows")?.textContent.includes("x".repeat(400) + "end-of-line")`)
	b.holds(`[...document.querySelectorAll(".xterm-rows span")].some((e) => getComputedStyle(e).color === "rgb(1, 200, 3)")`)
	b.openTab("Network")
	b.Sees("on TCP port 22")
	b.lacks("Port 22 is closed")
	b.Click("Remove")
	b.Click("Remove rule")
	b.Sees("Port 22 is closed")

	b.Click("Test reachability")
	b.Fill("Source", "half")
	m.must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", "live-update")
	b.Sees("live-update")
	b.holds(`document.activeElement.value === "half"`)
	b.openTab("Storage")
	b.Click("Add volume…")
	b.Set("Size (GiB)", "21")
	m.must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", "second-update")
	b.Sees("second-update")
	b.holds(`document.querySelector("#form-size").value === "21"`)
	b.Click("Cancel")

	b.Click("Resize…")
	b.Sees("cannot shrink")
	b.Fill("New size (GiB)", "13")
	b.fitsPhone()
	b.Click("Resize volume")
	b.Sees(", 13 GiB")
	for button, text := range map[string]string{"Stop…": "second-update will shut down", "Reboot…": "second-update will restart"} {
		b.Click(button)
		b.Sees(text)
		b.Click("Cancel")
		b.Do(chromedp.WaitNotPresent("dialog"))
	}
	if got := m.must("DescribeInstances"); !strings.Contains(got, "<name>running</name>") {
		m.t.Errorf("the instance does not run after Cancel: %s", got)
	}
}

// checkFailedSnapshot checks that a failure is shown on two pages, and that the earlier snapshot can be restored.
func (b *Browser) checkFailedSnapshot(id string) {
	m := b.m
	m.t.Helper()
	volume := member(m.must("DescribeVolumes"), "volumeId")
	snapshot := func() string {
		made := member(m.must("CreateSnapshot", "VolumeId", volume), "snapshotId")
		m.until("completed", "DescribeSnapshots", "SnapshotId.1", made)
		return made
	}
	good, failed := snapshot(), snapshot()
	b.Do(browserkit.Execute(fmt.Sprintf("sessionStorage.failed = %q", failed)))
	for _, path := range []string{"/storage/snapshots", "/instances/" + id + "/storage"} {
		b.Do(chromedp.Navigate(b.At(path)))
		b.Sees("the repository does not exist")
		b.lacks("No failures", "Snapshot in progress")
		b.fitsPhone()
	}
	b.Click("Restore as a new volume…")
	b.Submit()
	m.until(good, "DescribeVolumes")
}

// checkSharedGroup opens a port for one of two instances in the default group.
func (b *Browser) checkSharedGroup(image string) {
	m := b.m
	m.t.Helper()
	id := member(m.must("RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "2", "MaxCount", "2"), "instanceId")
	b.Do(chromedp.Navigate(b.At("/instances/"+id+"/network")), chromedp.SendKeys(`form input[placeholder="Port"]`, "5432\r"))
	b.Sees("which 1 other instance uses")
	if strings.Contains(m.must("DescribeSecurityGroups"), ">5432<") {
		m.t.Error("the port was opened before the user confirmed")
	}
	b.Click("Open port for all members")
	b.Sees("on TCP port 5432, in security group default")
}

// toggle clicks the checkbox with a label.
func (b *Browser) toggle(label string) {
	b.m.t.Helper()
	b.Do(chromedp.Click(fmt.Sprintf(`//label[.=%q]/input`, label)))
}

// holds waits until a JavaScript condition is true.
func (b *Browser) holds(condition string) {
	b.m.t.Helper()
	b.Do(chromedp.Poll[chromedp.Void](condition, chromedp.WithPollingTimeout(0)))
}

// lacks fails if the page shows one of the texts now.
func (b *Browser) lacks(texts ...string) {
	b.m.t.Helper()
	shown := b.text()
	for _, text := range texts {
		if strings.Contains(shown, text) {
			b.m.t.Errorf("the page shows %q:\n%s", text, shown)
		}
	}
}

// fitsPhone fails if the page or an open dialog scrolls sideways on a phone.
func (b *Browser) fitsPhone() {
	b.m.t.Helper()
	var over int
	b.Do(chromedp.EmulateViewport(390, 844),
		browserkit.Evaluate(`Math.max(...[...document.querySelectorAll("html, dialog")].map(e => e.scrollWidth - e.clientWidth))`, &over),
		chromedp.EmulateViewport(1440, 900))
	if over > 0 {
		b.m.t.Errorf("the page is %d pixels wider than a phone:\n%s", over, b.text())
	}
}
