package e2e

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// ownLibvirtd starts a Mica on a libvirtd that the test may stop and start.
func ownLibvirtd(t *testing.T) (*Mica, *testkit.Libvirtd) {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "qemu-system-x86_64", "ipset", "iptables", "ebtables")
	d := testkit.NewLibvirtd(t)
	return Start(t, Options{Socket: d.Socket(), Flags: []string{"--accel", guestimg.Accel(t), "--cpu-overcommit", "16"}}), d
}

// launch runs a tiny guest and returns its id at once.
func (m *Mica) launch(t *testing.T, ami string, more ...string) string {
	t.Helper()
	launched, err := harness.Launch(context.Background(), m.API(), ami, more...)
	if err != nil || len(launched.Instances) != 1 {
		t.Fatalf("launched %v: %v", launched.Instances, err)
	}
	return launched.Instances[0]
}

// soon polls rapidly, to catch the moment at which a fault is to be injected.
func soon(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !ok(); <-time.After(200 * time.Microsecond) {
		if time.Now().After(deadline) {
			t.Fatalf("waited in vain for %s", what)
		}
	}
}

// left lists an instance's QEMU processes, domains and volumes on the host, and the taps that were not moved into a
// namespace.
func (m *Mica) left(t *testing.T, id string) []string {
	t.Helper()
	var out []string
	name := m.Prefix + "-" + id
	if n := m.processes(t, id); n > 0 {
		out = append(out, fmt.Sprintf("%d QEMU processes of %s", n, name))
	}
	domains, err := exec.Command("virsh", "-c", "qemu+unix:///system?socket="+m.opt.Socket, "list", "--all", "--name").CombinedOutput()
	if err != nil {
		t.Fatalf("%v %s", err, domains)
	}
	if strings.Contains(string(domains), name) {
		out = append(out, "domain "+name)
	}
	links, err := exec.Command("ip", "-br", "link").Output()
	require.NoError(t, err)
	for line := range strings.Lines(string(links)) {
		if strings.HasPrefix(line, m.Prefix+"t") {
			out = append(out, "tap "+line)
		}
	}
	return out
}

// volumes counts the files of volumes.
func (m *Mica) volumes() int {
	files, _ := filepath.Glob(filepath.Join(m.Dir, "data", "volumes", "vol-*"))
	return len(files)
}

// echo is a session with the echo service of a tiny guest.
type echo struct {
	t    *testing.T
	conn net.Conn
}

func (m *Mica) echo(t *testing.T, address string) *echo {
	t.Helper()
	e := &echo{t: t}
	testkit.Wait(t, patience, "the echo service", func() (ok bool) {
		var err error
		e.conn, err = net.DialTimeout("tcp", address+":7", 5*time.Second)
		return err == nil
	})
	t.Cleanup(func() { e.conn.Close() })
	return e
}

func (e *echo) say(s string) {
	e.t.Helper()
	_ = e.conn.SetDeadline(time.Now().Add(patience))
	if _, err := io.WriteString(e.conn, s+"\n"); err != nil {
		e.t.Fatal(err)
	}
	buf := make([]byte, len(s)+1)
	if _, err := io.ReadFull(e.conn, buf); err != nil || string(buf) != s+"\n" {
		e.t.Fatalf("echo of %q: %q %v", s, buf, err)
	}
}

// TestLibvirtdKilled kills libvirtd with SIGKILL at several points of a launch or termination, while another guest
// runs. The running guest is unaffected, the launch finishes or fails with a reason, and the terminated guest is gone.
func TestLibvirtdKilled(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m, d := ownLibvirtd(t)
	ami := m.ImportTiny()
	group := m.Group("open", TCP(7))
	still := m.launch(t, ami, "SecurityGroupId.1", group)
	m.WaitConsole(still, "MICA-TINY: ready", patience)
	session := m.echo(t, m.describe(t, still)[0].Public)
	pid := d.Guests()[m.Prefix+"-"+still]
	if pid == 0 {
		t.Fatalf("the guest has no QEMU among %v", d.Guests())
	}
	// libvirtd has recorded the process. It first writes the file without a pid, and a kill at that moment leaves a domain
	// that libvirt itself cannot destroy (docs/reference/limits.md).
	status := func(id string) bool {
		b, err := os.ReadFile(filepath.Join(filepath.Dir(d.Socket()), "qemu", m.Prefix+"-"+id+".xml"))
		return err == nil && strings.Contains(string(b), " pid='") && !strings.Contains(string(b), "reason='starting up' pid='0'")
	}
	for _, at := range []struct {
		name string
		when func(id string) bool
	}{
		{"process", func(id string) bool { return m.processes(t, id) > 0 }},
		{"status", status},
		{"started", func(id string) bool { return strings.Contains(m.CLI("explain", "instance", id), "domain-started") }},
	} {
		t.Run(at.name, func(t *testing.T) {
			id := m.launch(t, ami)
			soon(t, at.name, func() bool { return at.when(id) })
			d.Kill()
			session.say("without libvirtd, launching")
			d.Start()
			var g harness.Instance
			testkit.Wait(t, patience, id+" to run or to have failed", func() bool {
				g = m.describe(t, id)[0]
				return g.State == "running" || g.State == "terminated"
			})
			if g.State == "running" {
				m.WaitConsole(id, "MICA-TINY: init", patience)
			} else if g.Reason == "" {
				t.Errorf("it failed and does not say why: %+v", g)
			}
			if n := m.processes(t, id); g.State == "running" && n != 1 {
				t.Errorf("%d QEMU processes for one instance", n)
			}
			m.in(t).must("TerminateInstances", "InstanceId.1", id)
			if at.name == "process" { // one kill is slightly delayed
				soon(t, "the guest to be on its way down", func() bool { return m.describe(t, id)[0].State == "shutting-down" || m.processes(t, id) == 0 })
			}
			d.Kill()
			session.say("without libvirtd, terminating")
			d.Start()
			m.waitState(t, id, "terminated")
			testkit.Wait(t, patience, "nothing to be left of "+id, func() bool { return len(m.left(t, id)) == 0 && m.volumes() == 1 })
		})
	}
	session.say("in the end")
	if now := d.Guests()[m.Prefix+"-"+still]; now != pid || m.describe(t, still)[0].State != "running" {
		t.Errorf("the guest that ran has QEMU %d, and had %d; it is %s", now, pid, m.describe(t, still)[0].State)
	}
}

// TestHypervisorAway checks that Mica accepts calls while the hypervisor does not respond, and carries them out when it
// returns, even if mica is killed and restarted meanwhile.
func TestHypervisorAway(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m, d := ownLibvirtd(t)
	ami := m.ImportTiny()
	ids := map[string]string{}
	for _, name := range []string{"stays", "stops", "starts", "goes", "reboots"} {
		ids[name] = m.launch(t, ami)
	}
	for _, id := range ids {
		m.WaitConsole(id, "MICA-TINY: ready", patience)
	}
	call := func(action, name string, more ...string) {
		t.Helper()
		m.must(action, append(more, "InstanceId.1", ids[name])...)
	}
	call("StopInstances", "starts", "Force", "true")
	m.waitState(t, ids["starts"], "stopped")
	pid := d.Guests()[m.Prefix+"-"+ids["stays"]]

	d.Signal(syscall.SIGSTOP)
	call("StopInstances", "stops", "Force", "true")
	call("TerminateInstances", "goes")
	call("StartInstances", "starts")
	ids["new"] = m.launch(t, ami)
	for name, want := range map[string]string{"stays": "running", "stops": "stopping", "goes": "shutting-down", "starts": "pending", "new": "pending"} {
		if g := m.describe(t, ids[name])[0]; g.State != want {
			t.Errorf("while libvirtd hangs %s is %s, want %s", name, g.State, want)
		}
	}
	m.Kill()
	d.Kill()
	m.Up() // without libvirtd, Mica still starts, reports its state and accepts calls
	call("RebootInstances", "reboots")
	call("TerminateInstances", "new")
	if g := m.describe(t, ids["stays"])[0]; g.State != "running" {
		t.Errorf("without libvirtd the guest that runs is %s", g.State)
	}
	d.Start()
	for name, want := range map[string]string{"stays": "running", "stops": "stopped", "goes": "terminated", "starts": "running", "new": "terminated", "reboots": "running"} {
		m.waitState(t, ids[name], want)
	}
	m.WaitConsole(ids["starts"], "disk boots=2(?s:.*)MICA-TINY: ready", patience)
	m.WaitConsole(ids["reboots"], "disk boots=2(?s:.*)MICA-TINY: ready", patience)
	for _, name := range []string{"goes", "new"} {
		testkit.Wait(t, patience, "nothing to be left of "+name, func() bool { return len(m.left(t, ids[name])) == 0 })
	}
	testkit.Wait(t, patience, "their volumes to go", func() bool { return m.volumes() == 4 })
	guests := d.Guests()
	if guests[m.Prefix+"-"+ids["stays"]] != pid || len(guests) != 3 {
		t.Errorf("the QEMUs are %v; %d was to stay", guests, pid)
	}
	if n := strings.Count(m.Console(ids["stays"]), "MICA-TINY: init"); n != 1 {
		t.Errorf("the guest that stayed booted %d times", n)
	}
}
