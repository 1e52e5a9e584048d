package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/internal/guest/cpuset"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestDedicatedGuestMigrates moves a guest between hosts that have set different cores of this machine aside. The lab's
// hosts have no cgroups, so the burstable guests that it starts with also show that a host needs no cpu controller.
func TestDedicatedGuestMigrates(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	need(t)
	host, err := topology.Read("/sys")
	if err != nil || len(host.Nodes[0].Cores) < 2 || len(host.Isolated) > 0 {
		testkit.Skip(t, fmt.Sprintf("needs two cores in the first NUMA node, and no isolated CPUs: %v", err))
	}
	cores := map[string]cpuset.Set{"h1": host.Nodes[0].Cores[0], "h2": host.Nodes[0].Cores[1]}
	testkit.ReserveHugePages(t, host.Nodes[0].ID, 128)
	c := new(cluster)
	t.Cleanup(func() {
		if err := c.end(); err != nil {
			t.Error(err)
		}
	})
	err = c.raise(t, 2, time.Minute, func(s *lab.Spec) {
		s.Servers, s.Shared = 1, false
		s.NodeFlags = map[string][]string{"h1": {"--dedicated-cpus", cores["h1"].String()}, "h2": {"--dedicated-cpus", cores["h2"].String()}}
		types := "types: [{name: d1.tiny, vcpus: 1, memory_mib: 128, dedicated: true}]\n"
		require.NoError(t, os.WriteFile(filepath.Join(c.tmp, "types.yaml"), []byte(types), 0o644))
	})
	c.logsOf(t)
	require.NoError(t, err)
	out := c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", "d1.tiny", "MinCount", "1", "MaxCount", "1",
		"SecurityGroupId.1", c.group, "ClientToken", t.Name())
	g := c.settled(t, ids(out)[0])
	wantPinned(t, g, cores[g.Host][0])
	connection, there := echo(t, g.Address), c.other(g.Host)
	require.NoError(t, connection.say())
	c.migrate(t, g.ID, there)
	testkit.Wait(t, deadline, "the guest to be only on "+there, func() bool { return c.onlyOn(t, g.ID) == there })
	if err := connection.say(); err != nil {
		t.Errorf("the connection did not survive: %v", err)
	}
	wantPinned(t, c.settled(t, g.ID), cores[there][0])
}

// wantPinned checks that a guest's vCPU thread can run only on one CPU, and that its memory is 64 huge pages.
func wantPinned(t *testing.T, g guest, cpu int) {
	t.Helper()
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/status", g.Pid))
	vcpu := ""
	for _, file := range threads {
		if status, _ := os.ReadFile(file); strings.HasPrefix(string(status), "Name:\tCPU ") {
			_, vcpu, _ = strings.Cut(string(status), "Cpus_allowed_list:\t")
			vcpu, _, _ = strings.Cut(vcpu, "\n")
		}
	}
	memory, _ := os.ReadFile(fmt.Sprintf("/proc/%d/numa_maps", g.Pid))
	if huge := strings.Contains(string(memory), "=64 kernelpagesize_kB=2048"); vcpu != fmt.Sprint(cpu) || !huge {
		t.Errorf("on %s the vCPU runs on %q, want %d; in huge pages: %t", g.Host, vcpu, cpu, huge)
	}
}
