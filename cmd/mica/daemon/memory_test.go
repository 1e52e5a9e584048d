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
