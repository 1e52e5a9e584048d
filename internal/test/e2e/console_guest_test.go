package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleWithARealGuest launches a guest with the form, logs in as the page says, takes a snapshot, changes data on
// two volumes, rolls back, clones, and backs up.
//
//testrun:covers hostagent/guest/console
func TestConsoleWithARealGuest(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := real(t)
	m.CLI("image", "import", guestimg.TinyWithSSH(t), "--name", "tiny", "--root-size", "1", "--user", "root")
	o := newOwner(t, m)
	downloads := o.Saves()
	o.Click("Launch instance")
	o.Set("Name", "web")
	o.Set("Other size", "on")
	o.Set("Instance type", "t2.small") // one vCPU: an emulated guest with several can hang
	o.Sees("t2.small")
	o.Launch()
	o.seesState("running")
	testkit.Wait(t, patience, "the private key", func() bool { return os.Chmod(filepath.Join(downloads, "web-key.pem"), 0o600) == nil })
	o.openTab("Storage")
	o.Click("Add volume…")
	o.Submit("Name", "data", "Size (GiB)", "1")
	o.volumeNamed("data", "<status>attached<")

	web := m.instanceNamed("web")
	// The guest mounts its root volume at /disk. The data volume has no file system.
	const read = "cat /disk/file; head -n 1 /dev/vdb"
	write := func(text string) {
		script := fmt.Sprintf("echo root-%s > /disk/file; echo data-%[1]s > /dev/vdb; sync; sync; %s", text, read)
		if got := o.runOverSSH(downloads, web, script); got != "root-"+text+"\ndata-"+text {
			t.Fatalf("after writing %q the volumes contain %q", text, got)
		}
	}
	write("before")
	o.Sees("chmod 600")
	o.snapshotInstance()
	write("after")
	o.rollBack()
	if got := o.runOverSSH(downloads, web, read); got != "root-before\ndata-before" {
		t.Fatalf("after the rollback the volumes contain %q", got)
	}

	write("now")
	o.Click("Clone…")
	o.Submit("Name", "web2")
	o.jobEnds("The clone web2 was created")
	o.Click("Open web2")
	o.holds(`document.querySelector("h1")?.textContent === "web2"`)
	if got := o.runOverSSH(downloads, m.instanceNamed("web2"), read); got != "root-now\ndata-now" {
		t.Errorf("the clone's volumes contain %q", got)
	}
	o.turnOnBackups()

	// The form stops the running instance, and starts it again.
	o.Do(chromedp.Navigate(o.At("/instances/" + web)))
	write("after-the-backup")
	o.openTab("Snapshots")
	o.Click("Restore from a backup…")
	o.Submit("Method", "Overwrite")
	o.Click("Done")
	if got := o.runOverSSH(downloads, web, read); got != "root-now\ndata-now" {
		t.Errorf("after the restore the volumes contain %q", got)
	}
}

func (m *Mica) publicAddress(id string) string {
	m.t.Helper()
	return member(m.must("DescribeInstances", "InstanceId.1", id), "ipAddress")
}

// sshCommand returns the command that the open instance's page shows.
func (o *owner) sshCommand(id string) (command string) {
	o.t.Helper()
	o.openTab("Overview")
	o.Sees("@" + o.m.publicAddress(id))
	o.Do(browserkit.Evaluate(`[...document.querySelectorAll(".cmd code")].map((e) => e.textContent).find((text) => text.includes("ssh "))`, &command))
	return command
}

// runOverSSH runs the login command of the open instance's page in a directory, and sends it a script once the guest has
// booted and has its data volume. It adds only the options that replace a person's answers.
func (o *owner) runOverSSH(dir, id, script string) string {
	o.t.Helper()
	login := o.sshCommand(id)
	address := o.m.publicAddress(id)
	testkit.Wait(o.t, patience, "a local route to "+address, func() bool {
		routes, _ := exec.Command("ip", "route", "show", "match", address).Output() // no output means no route
		return slices.ContainsFunc(strings.Split(string(routes), "\n"), func(r string) bool { return r != "" && !strings.HasPrefix(r, "default") })
	})
	run := func(script string) (string, error) {
		const unattended = `ssh() { command ssh -T -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR ` +
			`-o BatchMode=yes -o ConnectTimeout=30 "$@" sh -e; }; `
		cmd := exec.CommandContext(o.t.Context(), "sh", "-c", unattended+login)
		cmd.Dir, cmd.Stdin = dir, strings.NewReader(script+"\n")
		out, err := cmd.Output()
		if failed, ok := errors.AsType[*exec.ExitError](err); ok {
			err = fmt.Errorf("%w: %s", err, failed.Stderr)
		}
		return strings.TrimSpace(string(out)), err
	}
	testkit.Wait(o.t, 3*patience, login, func() bool {
		_, err := run("test -b /dev/vdb; grep -qx " + id + " /www/index.html")
		return err == nil
	})
	out, err := run(script)
	if err != nil {
		o.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return out
}
