package doctor

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// twoCores is a host whose CPUs 0 and 2 are one core, and 1 and 3 the other.
func twoCores(t *testing.T, hugePages string) *host {
	const system, pool = "sys/devices/system/", "node/node0/hugepages/hugepages-2048kB/"
	files := map[string]string{
		system + "cpu/online": "0-3\n", system + "node/online": "0\n", system + "node/node0/cpulist": "0-3\n",
		system + pool + "nr_hugepages": hugePages + "\n", system + pool + "surplus_hugepages": "0\n",
	}
	for cpu := range 4 {
		files[fmt.Sprintf("%scpu/cpu%d/topology/thread_siblings_list", system, cpu)] = fmt.Sprintf("%d,%d\n", cpu%2, cpu%2+2)
	}
	return sick(t, files, nil)
}

func TestDedicatedCores(t *testing.T) {
	for _, c := range []struct {
		list, pages string
		want        Status
		detail, fix string
	}{
		{"", "0", Pass, "none are set aside", ""},
		{"", "8", Pass, "guests cannot use the 16 MiB", ""},
		{"1,3", "512", Pass, "the shared CPUs are 0,2", ""},
		{"1,3", "100", Warn, "200 MiB in huge pages, which is less than", "echo 512 > /sys/devices/system/node/node0/"},
		{"1,3", "0", Fail, "no guest can use those CPUs", "nr_hugepages"},
		{"1", "512", Fail, "sibling threads 3", "add the CPUs 3 to --dedicated-cpus"},
		{"0-3", "512", Fail, "none would be left for the host", "leave at least one core"},
		{"1,3,9", "100", Fail, "the CPUs 9 are not among", "remove them"},
	} {
		got := twoCores(t, c.pages).dedicatedCores(t.Context(), Config{DataDir: t.TempDir(), DedicatedCPUs: c.list})
		if got.Status != c.want || !strings.Contains(got.Detail, c.detail) || !strings.Contains(got.Fix, c.fix) {
			t.Errorf("%q with %s pages: %+v", c.list, c.pages, got)
		}
	}
}

func TestDedicatedCoresOfTheAgent(t *testing.T) {
	data := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(data, "agent"), 0o700))
	for _, c := range []struct {
		list string
		want Status
	}{{"1", Fail}, {"", Pass}} {
		require.NoError(t, RecordDedicatedCPUs(data, c.list))
		if got := twoCores(t, "0").dedicatedCores(t.Context(), Config{DataDir: data}); got.Status != c.want {
			t.Errorf("the agent runs with %q: %+v", c.list, got)
		}
	}
}

func TestCPUWeight(t *testing.T) {
	if got := twoCores(t, "0").cpuWeight(t.Context(), Config{}); got.Status != Warn {
		t.Errorf("without the cpu controller: %+v", got)
	}
}
