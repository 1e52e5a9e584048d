package daemon

import (
	"testing"
	"testing/fstest"
)

func TestMemoryLimit(t *testing.T) {
	const machine = "MemTotal:        4194304 kB\nMemFree:          100000 kB\n"
	for name, c := range map[string]struct {
		files map[string]string
		want  int64
	}{
		"no cgroup": {nil, 4 << 30},
		"a limit on the slice": {map[string]string{
			"proc/self/cgroup": "0::/system.slice/mica.service\n",
			"sys/fs/cgroup/system.slice/mica.service/memory.max": "max\n",
			"sys/fs/cgroup/system.slice/memory.max":              "2147483648\n",
		}, 2 << 30},
		"a container": {map[string]string{"proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.high": "1073741824\n"}, 1 << 30},
		"version 1": {map[string]string{
			"proc/self/cgroup": "5:cpu:/\n4:memory:/a\n",
			"sys/fs/cgroup/memory/a/memory.limit_in_bytes": "536870912\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes":   "9223372036854771712\n",
		}, 512 << 20},
	} {
		root := fstest.MapFS{"proc/meminfo": {Data: []byte(machine)}}
		for file, text := range c.files {
			root[file] = &fstest.MapFile{Data: []byte(text)}
		}
		if got := memoryLimit(root); got != c.want {
			t.Errorf("%s: %d MiB, want %d", name, got>>20, c.want>>20)
		}
	}
}

func TestGarbagePercent(t *testing.T) {
	const MiB = 1 << 20
	for name, c := range map[string]struct {
		live, scanned, memory int64
		want                  int
	}{
		"a new cloud":                 {40 * MiB, 10 * MiB, 16384 * MiB, 200},
		"a small cloud":               {128 * MiB, 100 * MiB, 16384 * MiB, 125},
		"mostly stored rows":          {1500 * MiB, 50 * MiB, 16384 * MiB, 75},
		"the leader of many hosts":    {500 * MiB, 400 * MiB, 16384 * MiB, 300},
		"the same with little memory": {500 * MiB, 400 * MiB, 2048 * MiB, 75},
		"unknown memory":              {500 * MiB, 400 * MiB, 0, 75},
	} {
		if got := garbagePercent(c.live, c.scanned, c.memory); got != c.want {
			t.Errorf("%s: GOGC is %d, want %d", name, got, c.want)
		}
	}
}
