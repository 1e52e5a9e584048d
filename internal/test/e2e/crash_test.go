package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Points at which the process is killed, as internal/base/failpoint names them.
var (
	launchPoints = []string{
		"server.committed.RunInstances", "agent.assigned", "network.before", "network.after",
		"boot.before.accept", "boot.after.accept", "boot.after.image", "boot.before.volume", "boot.after.volume",
		"boot.after.tap", "boot.before.start", "boot.after.start", "boot.after.network", "boot.before.attach", "boot.after.attach",
		"boot.before.resume", "boot.after.resume",
	}
	terminatePoints = []string{
		"server.committed.TerminateInstances", "boot.before.destroy", "boot.after.destroy", "boot.before.end", "boot.after.end",
		"boot.after.forget", "boot.before.delete-tap", "boot.after.delete-tap", "boot.after.release", "volume.before", "volume.after",
	}
	// alwaysTested are the points that `make test` covers.
	alwaysTested = []string{"server.committed.RunInstances", "boot.after.start", "boot.after.destroy", "volume.before"}
)

// TestKilledAtEveryPoint ends mica with SIGKILL at 28 points of launching and terminating. After each restart, mica
// must finish the work: a token has one reservation, only one guest ever runs, and nothing is left behind.
//
//testrun:takes 5m
//testrun:covers hostagent/agent/assigned internal/base/failpoint internal/base/filelock
func TestKilledAtEveryPoint(t *testing.T) {
	m := real(t)
	ami := m.ImportTiny()
	// Another instance keeps the VPC on the host. Otherwise, deleting the namespace would hide the tested instance's
	// leftovers.
	other := m.Run("--image-id", ami, "--instance-type", "t3.nano")
	m.WaitState(other, "running")
	for _, point := range launchPoints {
		t.Run("launch/"+point, func(t *testing.T) {
			if !slices.Contains(alwaysTested, point) {
				testkit.Long(t, testkit.GroupGuests)
			}
			m.Stop()
			m.arm(t, point)
			token := "token-" + strings.ReplaceAll(point, ".", "-")
			first, callErr := harness.Launch(t.Context(), m.API(), ami, "ClientToken", token)
			m.WaitDeath()
			m.disarm(t)
			id := m.launch(t, ami, "ClientToken", token)
			if callErr == nil && !slices.Equal(first.Instances, []string{id}) {
				t.Errorf("the token gave %s first, and %s after the crash", first.Instances, id)
			}
			m.waitState(t, id, "running")
			if n := m.processes(t, id); n != 1 {
				t.Errorf("%d QEMU processes for one instance", n)
			}
			if strings.HasSuffix(point, "resume") { // it may have run before the crash
				m.WaitConsole(id, "MICA-TINY: ready", patience)
				if n := strings.Count(m.Console(id), "MICA-TINY: init"); n != 1 {
					t.Errorf("the guest booted %d times", n)
				}
			}
			m.gone(t, id)
		})
	}
	for _, point := range terminatePoints {
		t.Run("terminate/"+point, func(t *testing.T) {
			if !slices.Contains(alwaysTested, point) {
				testkit.Long(t, testkit.GroupGuests)
			}
			id := m.launch(t, ami)
			m.waitState(t, id, "running")
			m.Stop()
			m.arm(t, point)
			_, _ = m.Call("TerminateInstances", "InstanceId.1", id) // its answer may be lost
			if strings.HasSuffix(point, "delete-tap") && !m.diesFirst(t, id) {
				t.Log("the network's own look removed the tap before the boot did")
				m.Stop()
			} else {
				m.WaitDeath()
			}
			m.disarm(t)
			m.gone(t, id)
		})
	}
	if g := m.Guest(other); g.State.Name != "running" {
		t.Errorf("the other guest is %s", g.State.Name)
	}
	if n := m.processes(t, other); n != 1 {
		t.Errorf("the other guest has %d processes", n)
	}
}

// TestKilledWhileAnInterfaceComesAndGoes kills mica at points of attaching and detaching an interface. After each
// restart, mica must report the outcome.
func TestKilledWhileAnInterfaceComesAndGoes(t *testing.T) {
	m := Start(t, Options{Sim: true})
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano")
	g := m.WaitState(id, "running")
	eni := m.made("NetworkInterface.NetworkInterfaceId", "create-network-interface", "--subnet-id", g.Subnet)
	state := regexp.MustCompile("<status>(.*?)</status>")
	until := func(want string) string {
		t.Helper()
		shown := ""
		testkit.Wait(t, time.Minute, "the interface to be "+want, func() bool {
			shown = m.must("DescribeNetworkInterfaces", "NetworkInterfaceId.1", eni)
			return strings.Contains(shown, "<status>"+want+"</status>")
		})
		return shown
	}
	killed := func(point, action string, params ...string) {
		t.Helper()
		m.Stop()
		m.arm(t, point)
		_, err := m.Call(action, params...) // its answer may be lost
		m.WaitDeath()
		m.disarm(t)
		if err != nil && !strings.HasPrefix(point, "server.committed") { // mica may have died before it received the call
			_, _ = m.Call(action, params...)
		}
	}
	attach := []string{"NetworkInterfaceId", eni, "InstanceId", id, "DeviceIndex", "1"}
	attachPoints := []string{"server.committed.AttachNetworkInterface", "agent.assigned", "boot.before.record-device", "boot.after.tap", "boot.after.plug", "boot.after.link"}
	detachPoints := []string{"server.committed.DetachNetworkInterface", "agent.assigned", "boot.before.unplug", "boot.after.unplug", "boot.before.forget-device", "boot.after.forget-device"}
	for n := range attachPoints {
		killed(attachPoints[n], "AttachNetworkInterface", attach...)
		attachment := member(until("attached"), "attachmentId")
		killed(detachPoints[n], "DetachNetworkInterface", "AttachmentId", attachment)
		if left := until("available"); len(state.FindAllString(left, -1)) != 1 {
			t.Errorf("detached it is %s", left)
		}
	}
	if got := m.Guest(id); got.State.Name != "running" || len(got.Interfaces) != 1 {
		t.Errorf("in the end the instance is %+v", got)
	}
}

// diesFirst waits until mica has killed itself or an instance is terminated, and reports whether mica died first.
func (m *Mica) diesFirst(t *testing.T, id string) (died bool) {
	t.Helper()
	testkit.Wait(t, patience, "mica to end itself, or "+id+" to be terminated", func() bool {
		if died = m.process.Exited(); died {
			return true
		}
		body, err := m.Call("DescribeInstances", "InstanceId.1", id)
		return err == nil && strings.Contains(string(body), "<name>terminated</name>")
	})
	return died
}

// arm starts mica so that it kills itself the next time it reaches a failpoint.
func (m *Mica) arm(t *testing.T, point string) {
	t.Helper()
	file := filepath.Join(m.Dir, "armed")
	m.Extra["MICA_FAILPOINT"] = point + "@" + file
	m.Up()
	require.NoError(t, os.WriteFile(file, nil, 0o600))
}

// disarm restarts mica without a failpoint.
func (m *Mica) disarm(t *testing.T) {
	t.Helper()
	delete(m.Extra, "MICA_FAILPOINT")
	require.NoError(t, os.Remove(filepath.Join(m.Dir, "armed")))
	m.Up()
}

// waitState is WaitState without the description, and fails the subtest t.
func (m *Mica) waitState(t *testing.T, id, want string) {
	t.Helper()
	in := m.in(t)
	testkit.Wait(t, patience, id+" to be "+want, func() bool { return in.state(id) == want })
}

// in returns the same Mica for calls that report to the subtest t.
func (m *Mica) in(t *testing.T) *Mica {
	sub := *m
	sub.t = t
	return &sub
}

// processes counts an instance's QEMUs, whatever libvirt believes.
func (m *Mica) processes(t *testing.T, id string) int {
	t.Helper()
	out, _ := exec.Command("pgrep", "-fc", "guest="+m.Prefix+"-"+id+",").Output()
	var n int
	if _, err := fmt.Sscan(string(out), &n); err != nil {
		t.Fatalf("pgrep: %q %v", out, err)
	}
	return n
}

// gone terminates an instance and waits until nothing of it is on the host.
func (m *Mica) gone(t *testing.T, id string) {
	t.Helper()
	before, _ := harness.Describe(t.Context(), m.API(), id) // only to learn its address, if it still has one
	m.in(t).must("TerminateInstances", "InstanceId.1", id)
	m.waitState(t, id, "terminated")
	testkit.Wait(t, patience, "the host to have nothing of "+id, func() bool {
		domains, err := exec.Command("virsh", "-c", "qemu:///system", "list", "--all", "--name").Output()
		require.NoError(t, err)
		volumes, _ := filepath.Glob(filepath.Join(m.Dir, "data", "volumes", "vol-*"))
		taps := 0
		for _, line := range HostObjects(t) {
			if strings.HasPrefix(line, "ip: "+m.Prefix+"t") {
				taps++ // a tap is in the host's namespace only until it is moved
			}
		}
		for _, i := range before {
			if i.Private != "" && m.knows(t, i.Private) {
				return false
			}
		}
		return !strings.Contains(string(domains), id) && len(volumes) == 1 && taps == 0 && m.processes(t, id) == 0
	})
}

// knows reports whether an address is still a member of any of this Mica's ipsets.
func (m *Mica) knows(t *testing.T, ip string) bool {
	t.Helper()
	spaces, err := os.ReadDir("/run/netns")
	require.NoError(t, err)
	for _, ns := range spaces {
		if strings.HasPrefix(ns.Name(), m.Prefix+"-") {
			out, err := exec.Command("ip", "netns", "exec", ns.Name(), "ipset", "save").Output()
			if err == nil && strings.Contains(string(out), " "+ip+"\n") {
				return true
			}
		}
	}
	return false
}
