package e2e

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/internal/guest/cpuset"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// dedicatedTypes returns the flags for a dedicated type d1.tiny, and for the ordinary types m1.tiny and t1.tiny.
func dedicatedTypes(t *testing.T) []string {
	file := filepath.Join(t.TempDir(), "types.yaml")
	const types = `types:
  - {name: d1.tiny, vcpus: 1, memory_mib: 256, dedicated: true}
  - {name: m1.tiny, vcpus: 1, memory_mib: 256}
  - {name: t1.tiny, vcpus: 1, memory_mib: 256, burstable: true}
`
	require.NoError(t, os.WriteFile(file, []byte(types), 0o600))
	return []string{"--instance-types", file}
}

// lacksCores checks that a launch of d1.tiny is refused for a reason.
func (m *Mica) lacksCores(ami, reason string) {
	m.t.Helper()
	_, err := harness.Launch(m.t.Context(), m.API(), ami, "InstanceType", "d1.tiny")
	if err == nil || !strings.Contains(err.Error(), reason) {
		m.t.Errorf("the launch returned %v, want a refusal with %q", err, reason)
	}
}

// showsHost waits until `mica host show` prints some texts.
func (m *Mica) showsHost(texts ...string) {
	m.t.Helper()
	for _, text := range texts {
		testkit.Wait(m.t, patience, text+" in mica host show", func() bool {
			return strings.Contains(m.CLI("host", "show", m.busy().ID), text)
		})
	}
}

// A simulated host is killed and comes back with another setting. No core gets a second guest.
func TestDedicatedCoresOfASimulatedHost(t *testing.T) {
	m := Start(t, Options{Sim: true, Flags: append(dedicatedTypes(t), "--sim-vcpus", "8", "--sim-memory", "8G")})
	ami := m.ImportTiny()
	m.launch(t, ami)
	m.lacksCores(ami, "without dedicated cores")
	m.Kill()
	m.Up("--dedicated-cpus", "2-3,5")
	m.showsHost("2 used on 6 CPUs", "512 of 6144 MiB", "dedicated 2-3, 0 of 1 cores used", "sibling threads 4 are not in the list")
	first := m.launch(t, ami, "InstanceType", "d1.tiny")
	m.waitState(t, first, "running")
	m.showsHost(first+" to CPUs 2-3, with 256 MiB", "2 used on 6 CPUs", "huge pages 256 of 2048 MiB used")
	m.lacksCores(ami, "enough free dedicated cores")

	m.Kill()
	m.Up("--dedicated-cpus", "2-5")
	m.showsHost("dedicated 4-5")
	second := m.launch(t, ami, "InstanceType", "d1.tiny")
	m.waitState(t, second, "running")
	m.showsHost(first+" to CPUs 2-3", second+" to CPUs 4-5")
	if list := m.CLI("host", "list"); !strings.Contains(list, "2 of 2 dedicated cores") {
		t.Errorf("mica host list:\n%s", list)
	}
}

func TestConsoleShowsDedicatedCores(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: append(dedicatedTypes(t), "--sim-vcpus", "16", "--sim-memory", "32G", "--dedicated-cpus", "4-7,9-15")})
	ami := m.ImportTiny()
	id := m.launch(t, ami, "InstanceType", "d1.tiny")
	m.waitState(t, id, "running")
	o := newOwner(t, m)
	o.Do(chromedp.Navigate(o.At("/launch?image=" + ami + "&region=" + Region)))
	o.Sees("--image-id " + ami)
	o.Set("Other size", "on")
	o.until("the dedicated type", `() => [...document.querySelectorAll("option")].some((o) => /^d1.tiny: .*dedicated cores/.test(o.textContent))`)
	o.open("Hosts")
	o.Sees("sibling threads 8 are not in the list")
	o.ClickInRow("sim-001", "sim-001")
	o.Click("Devices and cores")
	o.Sees("Dedicated cores")
	o.Sees(id + " on CPUs 4-5")
	o.Sees("256 of 8,192 MiB")
	o.Inspect("hosts with dedicated cores")
}

// qemuProc returns a guest's folder in /proc.
func (m *Mica) qemuProc(id string) string {
	m.t.Helper()
	pid, err := os.ReadFile("/run/libvirt/qemu/" + m.Prefix + "-" + id + ".pid")
	require.NoError(m.t, err)
	return "/proc/" + strings.TrimSpace(string(pid))
}

var allowedCPUs = regexp.MustCompile(`Cpus_allowed_list:\s+(\S+)`)

// runsOn waits until the kernel confines a guest's vCPU threads and all of its other threads to some CPUs.
func (m *Mica) runsOn(id string, vcpus, others cpuset.Set) {
	m.t.Helper()
	want, got := map[string]bool{"vCPU on " + vcpus.String(): true, "other on " + others.String(): true}, map[string]bool{}
	defer func() {
		if m.t.Failed() {
			m.t.Logf("the threads of %s: %v", id, got)
		}
	}()
	testkit.Wait(m.t, patience, fmt.Sprint("the threads ", want), func() bool {
		clear(got)
		threads, _ := filepath.Glob(m.qemuProc(id) + "/task/*/status")
		for _, file := range threads {
			status, _ := os.ReadFile(file)
			if list := allowedCPUs.FindSubmatch(status); list != nil && strings.HasPrefix(string(status), "Name:\tCPU ") {
				got["vCPU on "+string(list[1])] = true
			} else if list != nil { // else the thread has ended
				got["other on "+string(list[1])] = true
			}
		}
		return maps.Equal(got, want)
	})
}

// weightOf returns the CPU weight of a guest's cgroup, under either version.
func (m *Mica) weightOf(id string) int {
	m.t.Helper()
	groups, _ := os.ReadFile(m.qemuProc(id) + "/cgroup")
	file := ""
	if v1 := regexp.MustCompile(`:cpu(?:,cpuacct)?:(\S+?)(?:/libvirt)?/emulator`).FindSubmatch(groups); v1 != nil {
		file = "/sys/fs/cgroup/cpu" + string(v1[1]) + "/cpu.shares"
	} else if v2 := regexp.MustCompile(`0::(\S+?)(?:/libvirt)?/emulator`).FindSubmatch(groups); v2 != nil {
		file = "/sys/fs/cgroup" + string(v2[1]) + "/cpu.weight"
	}
	text, err := os.ReadFile(file)
	weight, _ := strconv.Atoi(strings.TrimSpace(string(text)))
	if err != nil {
		m.t.Fatalf("%v; the guest's cgroups are\n%s", err, groups)
	}
	return weight
}

// TestDedicatedCores checks in /proc where real guests run, while Mica is killed and its setting changes.
//
//testrun:covers internal/aws/customtype
func TestDedicatedCores(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	testkit.NeedRoot(t)
	host, err := topology.Read("/sys")
	if err != nil || len(host.Nodes[0].Cores) < 2 || len(host.Isolated) > 0 {
		testkit.Skip(t, fmt.Sprintf("needs two cores in the first NUMA node, and no isolated CPUs: %v", err))
	}
	node, all := host.Nodes[0], host.Online()
	core := node.Cores[len(node.Cores)-1]
	shared, near := all.Minus(core), node.CPUs().Minus(core)
	testkit.ReserveHugePages(t, node.ID, 128)
	m := real(t, dedicatedTypes(t)...)
	ami := m.ImportTiny()

	older := m.launch(t, ami, "InstanceType", "m1.tiny")
	m.WaitConsole(older, "disk boots=1", patience)
	m.runsOn(older, all, all)
	m.Kill()
	m.Up("--dedicated-cpus", core.String())
	m.showsHost("0 of 1 cores used")
	id := m.launch(t, ami, m.withShell("InstanceType", "d1.tiny", "HibernationOptions.Configured", "true")...)
	m.sh(t, id, "echo remembered > /tmp/memory")
	isDedicated := func() {
		t.Helper()
		m.runsOn(id, core[:1], near)
		memory, _ := os.ReadFile(m.qemuProc(id) + "/numa_maps")
		if !regexp.MustCompile(fmt.Sprintf(`huge .*N%d=128 kernelpagesize_kB=2048`, node.ID)).Match(memory) {
			t.Errorf("the guest does not have 128 huge pages of node %d:\n%s", node.ID, memory)
		}
	}
	isDedicated()
	m.runsOn(older, shared, shared)
	m.lacksCores(ami, "enough free dedicated cores")

	m.stopped(id, "Hibernate", "true")
	m.must("StartInstances", "InstanceId.1", id)
	if got := m.sh(t, id, "cat /tmp/memory"); got != "remembered" {
		t.Errorf("after hibernation the guest has %q\n%s", got, m.CLI("explain", "instance", id))
	}
	isDedicated()

	m.Kill()
	m.Up() // the guest keeps its core without the setting, until it ends
	burstable := m.launch(t, ami, "InstanceType", "t1.tiny")
	m.waitState(t, burstable, "running")
	m.runsOn(burstable, shared, shared)
	m.runsOn(older, shared, shared)
	isDedicated()
	if host.DefaultShares > 0 {
		if low, usual := m.weightOf(burstable), m.weightOf(older); 4*low != usual {
			t.Errorf("the CPU weight of the burstable guest is %d, and that of the other guest %d", low, usual)
		}
	}
	m.must("TerminateInstances", "InstanceId.1", id)
	m.runsOn(burstable, all, all)
	m.runsOn(older, all, all)
}
