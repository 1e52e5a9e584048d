package e2e

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsole signs in, and launches, watches and terminates an instance in a browser. Other users' changes appear
// without a reload, names are never rendered as HTML, and a user without a permission sees the refusal.
func TestConsole(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.ImportTiny()
	b := m.Browser()
	b.Click("Access key")
	b.Fill("Access key", m.Keys.Access)
	b.Fill("Secret key", "wrong")
	b.Click("Sign in")
	b.Sees("The access key or secret key is incorrect")
	b.Do(chromedp.Reload())
	b.SignIn()
	b.Sees("No instances yet")
	b.Click("Launch instance")
	const name = `<img src=x onerror=alert(1)> "a" & 'b'`
	b.Fill("Name", name)
	b.toggle("Allow SSH (port 22) from any address")
	saved := b.Saves()
	b.Launch()
	b.seesState("running")
	b.Sees(name)
	m.knowsKey(saved)
	var out struct{ Reservations []struct{ Instances []Guest } }
	m.MustAWS(&out, "ec2", "describe-instances")
	id := out.Reservations[0].Instances[0].InstanceID
	m.MustAWS(nil, "ec2", "stop-instances", "--instance-ids", id)
	b.seesState("stopped")
	b.Click("Start")
	b.seesState("running")
	b.opensAPort()
	b.hasDisks(m, id)
	b.lists(id)
	b.Click("Terminate…")
	b.Click("Terminate 1 instance")
	m.WaitState(id, "terminated")
	b.Sees("0 matches")
	var images int
	b.Do(browserkit.Evaluate("document.images.length", &images))
	if images > 0 {
		t.Error("a name became markup")
	}

	// This user may read, but may not launch.
	m.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	m.MustAWS(nil, "iam", "attach-user-policy", "--user-name", "amy", "--policy-arn", "arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess")
	b.open("Users")
	b.Click("amy")
	b.Click("Create access key…")
	b.Submit()
	b.Sees("The secret key is shown only once")
	b.Click("Done")
	var made struct {
		AccessKey struct{ AccessKeyID, SecretAccessKey string }
	}
	m.MustAWS(&made, "iam", "create-access-key", "--user-name", "amy")
	b.SignOut()
	amy := *m
	amy.Keys.Access, amy.Keys.Secret = made.AccessKey.AccessKeyID, made.AccessKey.SecretAccessKey
	b.m = &amy
	b.SignIn()
	b.Do(chromedp.Navigate(b.At("/launch")))
	b.Launch()
	b.Sees("is not authorized to perform: ec2:CreateSecurityGroup")
	b.toggle("Create a security group for this launch")
	b.Launch()
	b.Sees("is not authorized to perform: ec2:RunInstances")
	b.SignOut()
	b.m = m
	b.allows("amy")

	// Sign in with a password that must be changed first.
	m.MustAWS(nil, "iam", "create-login-profile", "--user-name", "amy", "--password", "Correct-horse-1", "--password-reset-required")
	b.Fill("Account", m.Keys.Account)
	b.Fill("User", "amy")
	b.Fill("Password", "Correct-horse-1")
	b.Click("Sign in")
	b.Fill("New password", "Battery-staple-2")
	b.Click("Sign in")
	b.Do(chromedp.WaitVisible("#page"))
	b.SignOut()

	// Sign in with the one-time link that `mica console-login` prints.
	_, code, ok := strings.Cut(strings.TrimSpace(m.CLI("console-login")), "/#code=")
	if !ok {
		t.Fatalf("console-login printed %q", code)
	}
	b.Do(chromedp.Navigate("about:blank"), chromedp.Navigate(b.At("/#code="+code)))
	b.Sees("Hosts")
	b.SignOut()
	b.Do(chromedp.Navigate("about:blank"), chromedp.Navigate(b.At("/#code="+code)))
	b.Sees("Password")
	for _, s := range b.Trouble {
		t.Error(s)
	}

	// A cross-site request is refused, with or without a session.
	resp, err := http.Post("http://"+m.HTTP+"/console/api/"+Region+"/ec2/", "application/x-www-form-urlencoded", strings.NewReader("Action=DescribeVpcs&Version=2016-11-15"))
	require.NoError(t, err)
	resp.Body.Close()
	if resp.StatusCode != http.StatusForbidden {
		t.Errorf("a call without the console's header: %s", resp.Status)
	}
}

// allows gives a user a policy. The first attempt has a mistake in the policy.
func (b *Browser) allows(user string) {
	b.m.t.Helper()
	b.SignIn()
	b.open("Users")
	b.Click(user)
	b.Sees("AmazonEC2ReadOnlyAccess")
	const statement = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "ec2:RunInstances"`
	b.Click("Add inline policy…")
	b.Refused("malformed at line 1, column", "Policy name", "launch", "Policy document", statement+`}]}`)
	b.Click("Add inline policy…")
	b.Submit("Policy name", "launch", "Policy document", "\ufeff"+statement+`, "Resource": "*"}]}`)
	if got := b.m.query("PolicyDocument.Statement[0].Action", "iam", "get-user-policy", "--user-name", user, "--policy-name", "launch"); strings.TrimSpace(got) != "ec2:RunInstances" {
		b.m.t.Errorf("the policy allows %q", got)
	}
	b.SignOut()
}

// knowsKey checks that the private key that the browser saved belongs to the cloud's key pair.
func (m *Mica) knowsKey(dir string) {
	m.t.Helper()
	var files []string
	testkit.Wait(m.t, patience, "the browser to save the key", func() bool {
		files, _ = filepath.Glob(filepath.Join(dir, "*.pem"))
		return len(files) == 1
	})
	require.NoError(m.t, os.Chmod(files[0], 0o600))
	out, err := exec.Command("ssh-keygen", "-y", "-f", files[0]).CombinedOutput()
	has := m.query("KeyPairs[0].PublicKey", "ec2", "describe-key-pairs", "--include-public-key")
	if want := strings.Fields(string(out)); err != nil || len(want) < 2 || !strings.Contains(has, want[1]) {
		m.t.Errorf("%v: the file has %s, and the cloud %s", err, out, has)
	}
}

// opensAPort checks that a packet is blocked with a reason, and passes after its port is opened.
func (b *Browser) opensAPort() {
	b.m.t.Helper()
	b.openTab("Network")
	b.Click("Test reachability")
	try := func() { b.m.t.Helper(); b.Click("Test") }
	try()
	b.Sees("The security groups have no rules")
	b.Do(chromedp.SendKeys(`form input[placeholder="Port"]`, "22"))
	b.Click("Open port")
	b.Sees("on TCP port 22, in security group launch-")
	try()
	b.Sees("Reachable")
}

// hasDisks adds a volume and enlarges it.
func (b *Browser) hasDisks(m *Mica, id string) {
	b.m.t.Helper()
	b.openTab("Storage")
	b.Click("Add volume…")
	b.Submit()
	b.Sees("/dev/sdf, 8 GiB")
	b.Do(chromedp.Click(`//li[contains(., "/dev/sdf")]//button[.="Resize…"]`))
	b.Fill("New size (GiB)", "12")
	b.Click("Resize volume")
	b.Sees("/dev/sdf, 12 GiB")
	if got := strings.Fields(m.query("Volumes[].VolumeId", "ec2", "describe-volumes", "--filters", "Name=attachment.instance-id,Values="+id)); len(got) != 2 {
		b.m.t.Errorf("it has %v", got)
	}
}

// network checks that the console shows which instances reach each other, and marks a redundant rule.
func (b *Browser) network() {
	b.m.t.Helper()
	b.open("Reachability")
	b.Do(chromedp.WaitVisible(`.matrix td.yes a[aria-label$="Internet: reachable"]`))
	b.open("Security groups")
	b.Do(chromedp.Click(`//a[starts-with(@href, "/network/sg-")][contains(., "launch-")]`))
	b.Do(chromedp.SendKeys(`.halves .part:first-child [name=ports]`, "20-30"), chromedp.Click(`.halves .part:first-child form .btn`))
	b.Sees("Redundant: covered by “Any address on TCP ports 20 to 30”")
	b.Do(chromedp.Click(`//a[contains(@href, "/network/rules")]`))
}

// lists checks the lists of resources other than instances, and creates and deletes a snapshot there.
func (b *Browser) lists(id string) {
	b.m.t.Helper()
	b.open("Network map")
	b.Sees("172.31.0.0/20")
	b.Sees("igw-")
	b.network()
	b.open("AMIs")
	b.Sees("tiny")
	b.open("Volumes")
	b.Sees("in-use")
	const rows = `//section[header/h1="Volume snapshots"]//tbody/tr`
	snapshots := func(n int) {
		b.m.t.Helper()
		b.Do(chromedp.Poll[chromedp.Void](fmt.Sprintf(`document.evaluate('count(%s[td="completed"])', document).numberValue === %d`, rows, n), chromedp.WithPollingTimeout(0)))
	}
	b.Click("Create snapshot")
	b.Sees("create-snapshot")
	b.open("Volume snapshots")
	snapshots(2) // including the image's snapshot
	b.ClickInRow("/dev/", "Delete")
	b.Submit()
	snapshots(1)
	b.open("Event history")
	b.Sees("RunInstances")
	b.open("Sessions")
	b.Sees("Current session")
	b.Do(chromedp.Navigate(b.At("/instances/" + id)))
}

// TestConsoleByKeyboard signs in, launches, finds an instance, opens a port and terminates, all without a mouse.
func TestConsoleByKeyboard(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.ImportTiny()
	m.MustAWS(nil, "ec2", "create-key-pair", "--key-name", "me")
	b := m.Browser()
	b.Sees("Sign in")
	b.Tab("Access key")
	b.Keys("\r")
	b.Tab("Access key") // the input field
	b.Keys(m.Keys.Access)
	b.Tab("Secret key")
	b.Keys(m.Keys.Secret + "\r")
	b.Sees("No instances yet")
	b.Keys("n")
	b.Sees("Summary")
	b.Do(chromedp.WaitVisible(".plan .main:enabled"))
	b.Tab("Name")
	b.Keys("web\r")
	b.seesState("running")
	b.Keys("gi")
	b.Sees("1 match")
	b.Keys("j\r")
	b.seesState("running")
	b.Tab("Open ports")
	b.Keys("\r")
	b.Sees("Inbound rules")
	b.Tab("Port")
	b.Keys("8080\r")
	b.Sees("on TCP port 8080")
	b.Tab("Open port")                   // the search key does not work in a field
	b.Keys("/" + kb.Backspace + "web\r") // chromedp also types the slash
	b.Sees("Termination protection")
	terminate := func() {
		b.Tab("Actions")
		b.Keys("\r" + kb.ArrowUp + "\r") // the menu's last item
	}
	terminate()
	b.Sees("This cannot be undone")
	b.Keys(kb.Escape)
	b.Do(chromedp.WaitNotPresent("dialog"))
	terminate()
	b.Sees("This cannot be undone")
	b.Tab("Terminate 1 instance")
	b.Keys("\r")
	b.Sees("0 matches")
	for _, s := range b.Trouble {
		t.Error(s)
	}
}

// TestConsoleTypes types into a real guest's serial console.
func TestConsoleTypes(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := real(t)
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano")
	m.WaitConsole(id, "MICA-TINY: ready", patience)
	b := m.Browser()
	b.SignIn()
	b.Do(chromedp.Navigate(b.At("/instances/" + id)))
	b.Click("Console")
	b.Sees("connected")
	b.Do(chromedp.Click(".term .xterm"), chromedp.KeyEvent("echo $((6*7))-typed\r"))
	b.Sees("42-typed")

	// The screen has its own keyboard. A program started on the serial console reads the text that is typed on the
	// screen.
	b.Do(chromedp.KeyEvent("read -r line </dev/tty1; echo \"screen: $line\"\r"))
	b.Click("Screen")
	b.Do(chromedp.Poll[chromedp.Void](`(document.querySelector(".screen canvas")?.width ?? 0) > 100`, chromedp.WithPollingTimeout(0)))
	b.Click("Paste")
	b.Do(chromedp.SendKeys(".paste textarea", "Hello, World! {42} ~/a_B"))
	b.Click("Send text")
	b.Do(chromedp.WaitNotPresent(".paste"), chromedp.KeyEvent("\r"))
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		b.Do(browserkit.Execute(`scrollTo(0, 0)`))
		b.Shot(filepath.Join(dir, "console-screen.png"), 1300, 785, false)
	}
	b.Click("Serial console")
	b.Sees("screen: Hello, World! {42} ~/a_B")
	b.openTab("Metrics")
	b.Sees("peak ")
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		b.Do(chromedp.Sleep(50 * time.Second))
		b.Shot(filepath.Join(dir, "graphs.png"), 1440, 900, false)
	}
	b.Click("Under the hood")
	b.Sees("ec2:RunInstances") // the log's entries
	b.Sees("<domain type=")
	b.Sees("ip netns exec " + m.Prefix + "-vpc-")
	var missing int
	b.Do(browserkit.Evaluate(`document.querySelectorAll(".seen .mark.failed").length`, &missing))
	if missing > 0 {
		t.Errorf("%d parts of the guest's network are not there:\n%s", missing, b.text())
	}
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		b.Shot(filepath.Join(dir, "hood.png"), 1440, 1800, false)
	}

	// In the list, its screen has light text on black.
	b.Do(chromedp.Navigate(b.At("/instances")))
	b.seesCell("CPU", `^\d+%$`)
	b.Click("Columns")
	var light float64
	b.Do(chromedp.Click(`//label[.="Screen"]`), chromedp.Poll[chromedp.Void](`(document.querySelector(".shot img")?.naturalWidth ?? 0) > 100`, chromedp.WithPollingTimeout(0)), browserkit.Evaluate(`(() => {
		const img = document.querySelector(".shot img"), c = new OffscreenCanvas(img.naturalWidth, img.naturalHeight).getContext("2d");
		c.drawImage(img, 0, 0);
		return c.getImageData(0, 0, img.naturalWidth, img.naturalHeight).data.filter((v, n) => n % 4 === 0 && v > 100).length / img.naturalWidth / img.naturalHeight;
	})()`, &light))
	if light == 0 || light > 0.5 {
		t.Errorf("%.1f%% of the screenshot are light", 100*light)
	}
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		b.Shot(filepath.Join(dir, "screenshots.png"), 1440, 500, false)
	}
	b.Do(chromedp.Navigate(b.At("/hosts")))
	b.Click("Check")
	b.Sees("checks passed")
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		b.Shot(filepath.Join(dir, "doctor.png"), 1440, 900, false)
	}
	for _, s := range b.Trouble {
		t.Error(s)
	}
}
