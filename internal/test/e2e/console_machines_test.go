package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// signInByLink begins a session that has machine access.
func (b *Browser) signInByLink() {
	b.m.t.Helper()
	b.FollowLink(b.m.CLI("console-login"))
}

// linkOwner returns the operator's browser, with machine access.
func linkOwner(t *testing.T, m *Mica) *owner {
	o := &owner{Browser: m.Browser(), t: t}
	o.signInByLink()
	return o
}

func TestConsoleMachineAccessAndSettings(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)

	for word, page := range map[string]string{
		"ceph": "/ceph", "proxmox": "/import", "upgrade": "/maintenance/upgrade", "self-test": "/maintenance/self-test", "pool": "/pools", "zfs": "/pools",
	} {
		o.Do(chromedp.Navigate(o.At("/find?q="+word)), chromedp.WaitVisible(chromedp.CSS(`#page a[href="`+page+`"]`)))
	}

	o.open("Settings")
	o.ClickInRow("cpu-credits", "Change…")
	o.Submit("Value", "Slow the instance down")
	if got := m.CLI("cloud-setting", "show", "cpu-credits"); !strings.Contains(got, "is enforce") {
		t.Errorf("the setting is: %s", got)
	}
	o.Click("Send a test mail…")
	o.Refused("is not an email address", "To", "nobody")
	o.ClickInRow("machine-access", "Change…")
	o.Sees("mica console-login")
	o.Refused("still has no machine access")

	// The setting opens the session that has just been refused.
	o.open("Ceph")
	o.Sees("This session has no machine access")
	m.CLI("cloud-setting", "set", "machine-access", "any")
	o.Click("Set up Ceph…")
	o.Refused("it is simulated", "Device", "/dev/sdb")

	m.CLI("cloud-setting", "set", "machine-access", "link")
	o.signInByLink()
	o.open("Pools")
	o.Click("Add pool…")
	o.Refused("cannot have pools", "Name", "bulk", "Directory", "/mnt/hdd")
	o.lacks("no machine access")

	o.open("Settings")
	o.ClickInRow("machine-access", "Change…")
	o.Submit("Value", "Every session")
	o.Sees("Every session of the operator")
}

// TestConsoleConfirmsAnErasure replaces the server's preview, because simulated hosts have no disks. The lab tests Ceph itself.
func TestConsoleConfirmsAnErasure(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := linkOwner(t, Start(t, Options{Sim: true}))
	o.Do(browserkit.Execute(`{
		const real = fetch;
		window.accepted = [];
		window.fetch = async (url, init) => {
			if (!url.endsWith("operator/ceph") || init.method !== "POST") return real(url, init);
			const change = JSON.parse(init.body);
			if (change.accept) accepted.push(change.new_disk + " " + change.accept);
			return Response.json({erases: change.new_disk, contents: ["a file system"], digest: "seen"});
		};
	}; 0`))

	o.open("Ceph")
	o.Click("Set up Ceph…")
	o.Submit("Device", "/dev/sdb")
	o.Sees("a file system")
	if refusal := o.send([]string{"Type /dev/sdb", "/dev/sda"}); !strings.Contains(refusal, "Nothing was changed") {
		t.Fatalf("another disk's name is answered with %q", refusal)
	}
	o.Submit("Type /dev/sdb", "/dev/sdb")

	o.until("only the confirmed change", `() => accepted.join() === "/dev/sdb seen"`)
}

// TestConsoleFormsWaitForTheHosts opens forms before the first listing of the hosts has been answered.
func TestConsoleFormsWaitForTheHosts(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := linkOwner(t, Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "2"}}))
	o.Do(browserkit.OnEachPage(`{
		const real = fetch, released = new Promise((resolve) => (window.releaseHosts = resolve));
		window.fetch = async (url, init) => {
			if (url.endsWith("operator/hosts")) await released;
			return real(url, init);
		};
	}`))

	for _, form := range []struct{ page, button string }{
		{"/pools", "Add pool…"},
		{"/pools", "Move a volume…"},
		{"/ceph", "Set up Ceph…"},
		{"/devices", "Add device…"},
	} {
		o.Do(chromedp.Navigate(o.At(form.page)))
		o.Click(form.button)
		o.Do(chromedp.WaitVisible("dialog[open]"), browserkit.Execute(`releaseHosts(); 0`))
		o.Set("Host", "sim-002")
	}
}

// TestConsoleSelfTest has simulated hosts, whose checks are all skipped. TestSelfTest has the real checks.
func TestConsoleSelfTest(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	t.Setenv("MICA_CACHE", filepath.Dir(guestimg.Tiny(t)))
	o := linkOwner(t, Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "2"}}))
	downloads := o.Saves()

	o.open("Maintenance")
	o.Click("Self-test")
	o.Click("Start a self-test…")
	o.Submit("Test all hosts", "off", "sim-002", "on")
	o.Sees("Self-test of sim-002")
	o.Sees("the host is simulated")
	o.Click("Download report")
	o.Inspect("page self-test with results")

	text := o.downloaded(filepath.Join(downloads, "mica-self-test.json"))
	var report selftest.Report
	require.NoError(t, json.Unmarshal([]byte(text), &report))
	if len(report.Hosts) != 1 || len(report.Results) == 0 || strings.Contains(text, "sim-002") {
		t.Errorf("the report is %s", text)
	}
}

// TestConsoleUploadsAPackage ends at the plan, because no package has installed this Mica.
func TestConsoleUploadsAPackage(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	other := filepath.Join(t.TempDir(), "other.deb")
	require.NoError(t, os.WriteFile(other, []byte("no package"), 0o600))
	m := Start(t, Options{Sim: true})
	o := linkOwner(t, m)

	o.open("Maintenance")
	o.Click("Upgrade")
	o.Sees("sim-001")
	o.Click("Upgrade Mica…")
	o.Refused("cannot read the file as a Debian package", "Package", other)
	o.Click("Upgrade Mica…")
	o.Submit("Package", upkeeptest.Build(t, "99", "/bin/sh"))
	o.Sees("Upgrade to 99")
	o.Refused("is blocked")

	if kept, _ := filepath.Glob(filepath.Join(m.Dir, "data/upkeep/packages/*")); len(kept) != 1 {
		t.Errorf("the server keeps %q", kept)
	}
}

// TestConsoleAddsPoolsAndBackups needs a real host, but starts no guest.
func TestConsoleAddsPoolsAndBackups(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	c := &poolCloud{Mica: real(t), t: t}
	mount := c.mountDisk("hdd", "10g")
	c.WaitState(c.Run("--image-id", c.ImportTiny(), "--instance-type", "t3.nano"), "running")
	volume := member(c.must("DescribeVolumes"), "volumeId")
	o := linkOwner(t, c.Mica)

	o.open("Pools")
	o.Click("Add pool…")
	o.Submit("Name", "bulk", "Directory", mount, "st1", "on")
	o.ClickInRow("bulk on", "Change…")
	o.Submit("sc1", "on")
	o.Sees("sc1, st1")

	// A pool with a volume cannot be removed.
	move := func(pool string) {
		o.Click("Move a volume…")
		o.Submit("Volume", volume, "Destination", "Pool "+pool)
		testkit.Wait(t, patience, "the move to "+pool, func() bool {
			place := askAdmin[adminapi.VolumePlace](o, "/v1/volumes/"+volume+"/move")
			return place.Pool == pool && place.ToPool == ""
		})
	}
	move("bulk")
	o.ClickInRow("bulk on", "Remove…")
	o.Refused("still has 1 volume")
	move("default")
	o.ClickInRow("bulk on", "Remove…")
	o.Submit()
	o.until("the pool to go", `() => !document.querySelector("#page").innerText.includes("bulk on")`)

	o.open("Backups")
	o.Click("Turn on backups…")
	o.Submit("Directory or bucket", filepath.Join(c.Dir, "backups"))
	o.Sees(strings.TrimSpace(c.CLI("backup", "key")))
	o.Click("Done")
	o.Click("Keep a second copy…")
	o.Submit("Directory or bucket", filepath.Join(c.Dir, "offsite"))
	o.Sees("offsite")
}

// TestConsoleImportsFromProxmox also kills the command during its copy, restarts the server, and resumes.
// TestImportFromAProxmoxStandIn compares the disks, which needs a real host.
//
//testrun:covers controlplane/importrun cmd/mica/cli/machine
func TestConsoleImportsFromProxmox(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "qemu-nbd")
	m := Start(t, Options{Sim: true})
	p := &plainMachine{t: t, dir: t.TempDir()}
	p.sh(`cp "$1" root.qcow2; cp /usr/share/OVMF/OVMF_VARS_4M.fd vars.fd; head -c 3M /dev/urandom > data`, guestimg.Tiny(t))
	p.sh(`printf %s "$1" > qm; chmod +x qm; ln qm pct; ln qm pvesm`, proxmoxCommands)
	address, _ := p.serveSSH()
	host, port, _ := strings.Cut(address, ":")
	m.Stop()
	m.Extra["MICA_FAILPOINT"] = "import.checkpoint@/dev/null"
	m.Up()
	o := linkOwner(t, m)

	o.open("Import machines")
	o.Click("Choose a source…")
	o.Submit("Host", host, "SSH port", port)
	o.Sees(strings.Fields(p.sh("ssh-keygen -lf host.pub"))[1])
	if refusal := o.send([]string{"The fingerprint matches", "on"}); !strings.Contains(refusal, "Permission denied") {
		t.Fatalf("before the server's key is authorized: %q", refusal)
	}

	var shown string
	o.Do(browserkit.Into(&shown, chromedp.Text(chromedp.CSS("dialog[open] .cmd code"))))
	p.sh(`printf '%s\n' "$1" >> user.pub`, strings.Split(shown, "'")[1])
	o.Submit()
	o.Sees("the machine is running")
	o.ClickInRow("web", "Import…")
	o.Sees("scsi1: 1 GiB on virtio-scsi")
	o.Submit()
	o.Sees("ended unexpectedly")
	o.Inspect("page import with a failure")

	m.Stop()
	delete(m.Extra, "MICA_FAILPOINT")
	m.Up()
	o.Click("Resume…")
	o.Submit()
	o.Sees("Open the instance")
	o.Click("Output")
	o.Sees("Continuing job-")
	m.importedInstance("web")
}
