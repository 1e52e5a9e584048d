package e2e

import (
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// seesCell waits until the first row of the list of instances has a matching text in a column.
func (b *Browser) seesCell(column, pattern string) {
	b.m.t.Helper()
	b.until(column+" to match "+pattern, `(column, pattern) => {
		const heading = [...document.querySelectorAll(".rows th")].find((th) => th.textContent === column);
		return new RegExp(pattern).test(document.querySelector(".rows tbody tr[aria-rowindex]")?.cells[heading?.cellIndex]?.textContent ?? "");
	}`, column, pattern)
}

// TestConsoleShowsALostHost kills the agent of an instance's host. The account sees that, but not the host's name.
func TestConsoleShowsALostHost(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	address := testkit.FreeAddress(t)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "1", "--cluster-listen", address}})
	m.CLI("host", "cordon", "sim-001")
	token, dir := strings.TrimSpace(m.CLI("token", "create", "--role", "agent")), filepath.Join(m.Dir, "second")
	agent, err := harness.Start(exec.Command(m.Bin, "agent", "--join", "https://"+address, "--token", token,
		"--hypervisor", "sim", "--host-name", "second", "--data-dir", dir, "--run-dir", dir+"-run"), dir+".log")
	require.NoError(t, err)
	t.Cleanup(func() { _ = agent.End(syscall.SIGKILL, patience) }) // the test has usually ended it
	m.waitForHost("second")

	image := m.ImportTiny()
	m.must("ModifyImageAttribute", "ImageId", image, "LaunchPermission.Add.1.Group", "all")
	amy := m.NewAccount("amy")
	amy.WaitState(amy.Run("--image-id", image, "--instance-type", "t3.nano"), "running")
	b := amy.Browser()
	b.SignIn()
	b.open("Instances")
	b.seesCell("State", "^running$")
	o := newOwner(t, m)
	o.open("All instances")
	o.seesCell("Host", "^second$")

	_ = agent.End(syscall.SIGKILL, patience) // it ends with that signal
	b.seesCell("State", "^host lost$")
	o.seesCell("State", "host lost")
	b.holds(`![...document.querySelectorAll("th")].some((th) => th.textContent === "Host")`)
	b.Inspect("instances on a lost host")
	b.open("Home")
	b.Sees("is unreachable")
	b.Sees("0 instances running")
	b.Sees("Its host does not respond")
}

// TestConsoleSortsByValue sorts sizes with different units, and addresses.
func TestConsoleSortsByValue(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.createOneOfEverything()
	o := newOwner(t, m)
	o.Do(chromedp.Navigate(o.At("/buckets/demo")))
	o.Click("Size")
	o.holds(`/small.txt[^]*large.bin[^]*photos/.test(document.querySelector("tbody").innerText)`)

	o.open("Instances")
	o.Click("State")
	o.Click("State")
	o.seesCell("Name", "staging")
	o.Click("Name")
	o.seesCell("Name", "copy")
	o.seesCell("Host", "^sim-")

	o.open("Jobs")
	o.until("the clone's job", `() => /Clone “copy”\s+succeeded/.test(document.querySelector("tbody")?.innerText)`)
}
