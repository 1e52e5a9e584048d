package topology

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/guest/cpuset"
	"github.com/micacloud/mica/internal/test/require"
)

func sysfs(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	for name, content := range files {
		file := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(content+"\n"), 0o644))
	}
	return root
}

// twoSockets has two nodes of two cores, numbered as on Intel servers: CPU n+4 is the sibling of CPU n. Node 2 has only memory.
func twoSockets() map[string]string {
	files := map[string]string{
		cpuDir + "/online": "0-7", cpuDir + "/isolated": "", nodeDir + "/online": "0-2",
		nodeDir + "/node0/cpulist": "0-1,4-5", nodeDir + "/node1/cpulist": "2-3,6-7", nodeDir + "/node2/cpulist": "",
	}
	for cpu := range 8 {
		files[fmt.Sprintf("%s/cpu%d/topology/thread_siblings_list", cpuDir, cpu)] = fmt.Sprintf("%d,%d", cpu%4, cpu%4+4)
	}
	pool := func(node, kib int, all, surplus string) {
		dir := fmt.Sprintf("%s/node%d/hugepages/hugepages-%dkB/", nodeDir, node, kib)
		files[dir+"nr_hugepages"], files[dir+"surplus_hugepages"] = all, surplus
	}
	pool(0, 2048, "0", "0")
	pool(1, 2048, "520", "8")
	pool(1, 1048576, "2", "0")
	return files
}

func mustRead(t *testing.T, files map[string]string) Host {
	t.Helper()
	h, err := Read(sysfs(t, files))
	require.NoError(t, err)
	return h
}

func TestRead(t *testing.T) {
	files := twoSockets()
	h := mustRead(t, files)
	if got := fmt.Sprint(h.Nodes); got != "[{0 [0,4 1,5] []} {1 [2,6 3,7] [{2048 512} {1048576 2}]} {2 [] []}]" || h.HugeMiB() != 3072 {
		t.Errorf("the nodes are %s, with %d MiB in huge pages", got, h.HugeMiB())
	}
	files[cpuDir+"/online"] = "0-5,7"
	delete(files, cpuDir+"/cpu6/topology/thread_siblings_list")
	if got := fmt.Sprint(mustRead(t, files).Nodes[1].Cores); got != "[2 3,7]" {
		t.Errorf("with CPU 6 offline, the cores are %s", got)
	}
	delete(files, nodeDir+"/online")
	files["kernel/mm/hugepages/hugepages-2048kB/nr_hugepages"], files["kernel/mm/hugepages/hugepages-2048kB/surplus_hugepages"] = "4", "0"
	if got := fmt.Sprint(mustRead(t, files).Nodes); got != "[{0 [0,4 1,5 2 3,7] [{2048 4}]}]" {
		t.Errorf("without NUMA support, the nodes are %s", got)
	}
	if _, err := Read(t.TempDir()); err == nil {
		t.Error("an empty folder has a topology")
	}
}

func TestReadThisMachine(t *testing.T) {
	h, err := Read("/sys")
	if err != nil || len(h.Online()) < runtime.NumCPU() {
		t.Errorf("the online CPUs are %v, and this process has %d: %v", h.Online(), runtime.NumCPU(), err)
	}
}

func TestDefaultShares(t *testing.T) {
	for _, c := range []struct {
		file, content string
		want          int
	}{
		{"cgroup.controllers", "cpuset cpu io memory hugetlb pids", 100},
		{"cgroup.controllers", "cpuset io memory", 0},
		{"cpu/cpu.shares", "1024", 1024},
		{"memory/tasks", "", 0},
	} {
		files := twoSockets()
		files["fs/cgroup/"+c.file] = c.content
		if got := mustRead(t, files).DefaultShares; got != c.want {
			t.Errorf("%s with %q: %d, want %d", c.file, c.content, got, c.want)
		}
	}
}

func TestDedicate(t *testing.T) {
	for _, c := range []struct{ wanted, isolated, dedicated, shared, problem string }{
		{"", "3,7", "", "0-7", ""},
		{"2-3,6-7", "", "2-3,6-7", "0-1,4-5", ""},
		{"2,6", "2-3,6-7", "2,6", "0-1,4-5", ""},
		{"2-3,6", "", "2,6", "0-1,3-5,7", "the CPUs 3 are not dedicated, because their sibling threads 7"},
		{"3,7-9", "", "3,7", "0-2,4-6", "the CPUs 8-9 are not among"},
		{"0-7", "", "", "0-7", "none would be left"},
		{"1-3,5-7", "0,4", "", "0-7", "none would be left"},
	} {
		files := twoSockets()
		files[cpuDir+"/isolated"] = c.isolated
		wanted, _ := cpuset.Parse(c.wanted)
		h := mustRead(t, files).Dedicate(wanted)
		if h.Dedicated.String() != c.dedicated || h.Shared(nil).String() != c.shared ||
			!strings.Contains(h.Problem(), c.problem) || (c.problem == "") != (h.Problem() == "") {
			t.Errorf("%+v: dedicated %v, shared %v, problem %q", c, h.Dedicated, h.Shared(nil), h.Problem())
		}
	}
	big := mustRead(t, twoSockets()).Only(cpuset.Of(2, 3, 6, 7)).Dedicate(cpuset.Of(1, 5, 3, 7))
	if big.Dedicated.String() != "3,7" || big.Shared(nil).String() != "2,6" {
		t.Errorf("with one kind of core, dedicated are %v and shared %v", big.Dedicated, big.Shared(nil))
	}
}
