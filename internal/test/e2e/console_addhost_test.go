package e2e

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// addHost adds a simulated host named "second" to a cloud that was started without --cluster-listen.
func (o *owner) addHost() {
	o.t.Helper()
	running := func() int {
		return strings.Count(o.m.must("DescribeInstances", "Filter.1.Name", "instance-state-name", "Filter.1.Value.1", "running"), "<instanceId>")
	}
	before := running()
	_, port, _ := net.SplitHostPort(testkit.FreeAddress(o.t))
	o.open("Hosts")
	o.Click("Add host")
	o.Submit("Server address", "127.0.0.1", "Port", port)
	o.Sees("Waiting for the host to join")
	o.Inspect("add host waiting")
	var command string
	o.Do(browserkit.Evaluate(`[...document.querySelectorAll("dialog[open] code")].map((e) => e.textContent).find((c) => c.startsWith("mica agent"))`, &command))
	o.m.startAgent(strings.Fields(command)[1:]...)
	o.Sees("second has joined and is up.")
	o.Inspect("add host joined")
	o.Click("Done")
	o.until("the new host's row", `() => [...document.querySelectorAll("table.hosts tr")].some((r) => r.innerText.includes("second"))`)
	o.m.waitForHost("second")
	if after := running(); after < before {
		o.t.Errorf("%d instances ran before the restart, and %d run now", before, after)
	}
}

// startAgent runs the simulated host "second" until the test ends.
func (m *Mica) startAgent(args ...string) {
	m.t.Helper()
	dir := filepath.Join(m.Dir, "second")
	m.startProgram(exec.Command(m.Bin, append(args, "--hypervisor", "sim", "--host-name", "second", "--data-dir", dir, "--run-dir", dir+"-run")...))
}

// startProgram runs a program until the test ends, and shows its output if the test fails.
func (m *Mica) startProgram(cmd *exec.Cmd) {
	m.t.Helper()
	log := filepath.Join(m.t.TempDir(), "log")
	p, err := harness.Start(cmd, log)
	require.NoError(m.t, err)
	m.t.Cleanup(func() {
		if err := p.End(syscall.SIGTERM, patience); err != nil || m.t.Failed() {
			m.t.Logf("%s: %v\n%s", cmd.Path, err, harness.Tail(log, 4000))
		}
	})
}

func (m *Mica) waitForHost(name string) {
	m.t.Helper()
	testkit.Wait(m.t, patience, "the host "+name+" to be up", func() bool {
		out, _ := m.tryCLI("host", "show", name)
		return strings.Contains(out, `"`+name+`": up since`)
	})
}

func TestTokenOpensTheClusterPort(t *testing.T) {
	m := Start(t, Options{Sim: true})
	refused := func(want string, flags ...string) {
		t.Helper()
		if out, err := m.tryCLI(append([]string{"token", "create", "--role", "agent"}, flags...)...); err == nil || !strings.Contains(out, want) {
			t.Errorf("%v: got %v, %q; want %q", flags, err, out, want)
		}
	}
	address := testkit.FreeAddress(t)
	refused("add --cluster-listen")
	refused("already in use", "--cluster-listen", m.HTTP)
	refused("no network interface", "--cluster-listen", "203.0.113.77")
	refused("one IPv4 address", "--cluster-listen", "0.0.0.0")

	config := filepath.Join(m.Dir, "mica.yaml")
	write := func(text string) {
		require.NoError(t, os.WriteFile(config, []byte(text), 0o600))
	}
	write("")
	m.Stop()
	m.Up("--config", config)
	write("audit-keep: 90\n")
	refused("would not restart", "--cluster-listen", address)
	write("cluster-listen: ''\n")
	refused("change it there", "--cluster-listen", address)
	write("")

	// Only a server with a cluster port reads this file, so the checks pass and the restart fails.
	certificate := writePrivateFile(t, filepath.Join(m.Dir, "data", "pki", "member.pem"), []byte("damaged"))
	refused("has closed the port again", "--cluster-listen", address)
	refused("add --cluster-listen") // the cloud is back
	require.NoError(t, os.Remove(certificate))

	token := strings.TrimSpace(m.CLI("token", "create", "--role", "agent", "--cluster-listen", address))
	refused("already open", "--cluster-listen", testkit.FreeAddress(t))
	m.Stop()
	m.Up() // the port stays open without a flag
	m.startAgent("agent", "--join", "https://"+address, "--token", token)
	m.waitForHost("second")
}
